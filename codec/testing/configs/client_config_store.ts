import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { ConfigOperation, ConfigType } from "../../protocol/enums.ts";
import type {
  DescribeConfigsRequestResource,
  DescribeConfigsResponseResourceResultInit,
  DescribeConfigsResponseResultInit,
} from "../../protocol/messages/describe-configs.ts";
import type {
  IncrementalAlterConfigsRequestAlterableConfig,
  IncrementalAlterConfigsRequestAlterConfigsResource,
  IncrementalAlterConfigsResponseAlterConfigsResourceResponseInit,
} from "../../protocol/messages/incremental-alter-configs.ts";
import { anInteger, validateOptions } from "../../protocol/options/validate.ts";
import { escapeControls } from "../../protocol/wire/escape.ts";
import {
  CONFIG_KEYS,
  HEARTBEAT_INTERVAL,
  isConfigKey,
  parseInt32,
  SOURCE_CLIENT,
  SOURCE_CLIENT_DEFAULT,
} from "../../client/dynamic_config/keys.ts";

const ACKS_VALUES = ["all", "-1", "0", "1"];

/**
 * The broker side of KIP-649. It stores configs by client ID, with
 * the default for all clients under the empty name. {@linkcode enableClientConfigs}
 * attaches one to a fake cluster.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { ClientConfigStore } from "kafka-wire/testing";
 *
 * const store = new ClientConfigStore();
 * store.put("", "acks", "all");
 * const resource = { resourceType: 9, resourceName: "shop", configurationKeys: null };
 * const { configs } = store.describe(resource, { includeSynonyms: false });
 * assert.equal(configs[0]?.value, "all");
 * ```
 *
 * @experimental
 */
export class ClientConfigStore {
  readonly #configsByClient: Map<string, Map<string, string>> = new Map();
  readonly #minSessionTimeoutMs: number;
  readonly #maxSessionTimeoutMs: number;

  /**
   * Creates an empty store.
   *
   * @param options The broker's `group.min.session.timeout.ms` (default 6,000) and
   *   `group.max.session.timeout.ms` (default 1,800,000).
   * @throws {OptionsError} If an option is unknown or invalid.
   */
  constructor(
    options: {
      readonly minSessionTimeoutMs?: number | undefined;
      readonly maxSessionTimeoutMs?: number | undefined;
    } = {},
  ) {
    const aTimeout = anInteger(0);
    validateOptions(options, { minSessionTimeoutMs: aTimeout, maxSessionTimeoutMs: aTimeout });
    this.#minSessionTimeoutMs = options.minSessionTimeoutMs ?? 6_000;
    this.#maxSessionTimeoutMs = options.maxSessionTimeoutMs ?? 1_800_000;
  }

  /**
   * Returns the DescribeConfigs result for one resource: the client's own values, and the defaults
   * for the other keys. An unknown client ID is not an error.
   *
   * @param request The request's `includeSynonyms`.
   */
  describe(
    resource: DescribeConfigsRequestResource,
    request: { readonly includeSynonyms: boolean },
  ): DescribeConfigsResponseResultInit {
    const { resourceType, resourceName, configurationKeys } = resource;

    const configs: DescribeConfigsResponseResourceResultInit[] = [];
    for (const name of CONFIG_KEYS) {
      if (configurationKeys?.length && !configurationKeys.includes(name)) continue;
      const synonyms = (resourceName === "" ? [""] : [resourceName, ""]).flatMap((clientId) => {
        const value = this.#configsByClient.get(clientId)?.get(name);
        const source = clientId === "" ? SOURCE_CLIENT_DEFAULT : SOURCE_CLIENT;
        return value === undefined ? [] : [{ name, value, source }];
      });
      if (synonyms[0] === undefined) continue;
      configs.push({
        name,
        value: synonyms[0].value,
        readOnly: false,
        configSource: synonyms[0].source,
        isSensitive: false,
        synonyms: request.includeSynonyms ? synonyms : [],
        configType: name === "acks" ? ConfigType.STRING : ConfigType.INT,
        documentation: null,
      });
    }
    return { errorCode: ErrorCode.NONE, errorMessage: "", resourceType, resourceName, configs };
  }

  /**
   * Applies IncrementalAlterConfigs to one resource and returns its result. If any change is
   * invalid, the result is `INVALID_REQUEST` and nothing is stored.
   *
   * @param request The request's `validateOnly`.
   */
  alter(
    resource: IncrementalAlterConfigsRequestAlterConfigsResource,
    request: { readonly validateOnly: boolean },
  ): IncrementalAlterConfigsResponseAlterConfigsResourceResponseInit {
    const { resourceType, resourceName, configs } = resource;

    const errorMessage = new Set(configs.map(({ name }) => name)).size < configs.length
      ? "The request contains duplicate config keys"
      : configs.map((config) => this.#checkChange(config)).find((error) => error !== undefined);
    if (errorMessage !== undefined) {
      return { errorCode: ErrorCode.INVALID_REQUEST, errorMessage, resourceType, resourceName };
    }
    if (!request.validateOnly) {
      for (const { name, configOperation, value } of configs) {
        this.put(resourceName, name, configOperation === ConfigOperation.DELETE ? null : value);
      }
    }
    return { errorCode: ErrorCode.NONE, errorMessage: null, resourceType, resourceName };
  }

  /** Returns the client IDs that have configs. The empty ID stands for the default. */
  listClientIds(): string[] {
    return [...this.#configsByClient.keys()];
  }

  /** Stores a value without validation, or deletes it if `value` is `null`. */
  put(clientId: string, name: string, value: string | null): void {
    const configs = this.#configsByClient.get(clientId) ?? new Map<string, string>();
    if (value === null) configs.delete(name);
    else configs.set(name, value);
    if (configs.size > 0) this.#configsByClient.set(clientId, configs);
    else this.#configsByClient.delete(clientId);
  }

  /**
   * Returns the error message for an invalid change. Each key is checked alone; comparing the
   * heartbeat interval with the session timeout is left to clients.
   */
  #checkChange(change: IncrementalAlterConfigsRequestAlterableConfig): string | undefined {
    const { name, configOperation, value } = change;
    if (!isConfigKey(name)) return `Unknown client config ${escapeControls(name.slice(0, 99))}`;
    if (configOperation === ConfigOperation.DELETE) return undefined;
    if (configOperation !== ConfigOperation.SET) {
      return `Unsupported operation ${configOperation} for ${name}. Use SET or DELETE.`;
    }
    if (value === null) return `Cannot set ${name} to null. Use DELETE to remove it.`;
    const mustBe = (expected: string) =>
      `${name} must be ${expected}, but is '${escapeControls(value.slice(0, 99))}'`;
    if (name === "acks") {
      return ACKS_VALUES.includes(value) ? undefined : mustBe("one of all, -1, 0, 1");
    }
    const timeMs = parseInt32(value);
    if (name === HEARTBEAT_INTERVAL) {
      return timeMs === undefined ? mustBe("a 32-bit integer") : undefined;
    }
    const [min, max] = [this.#minSessionTimeoutMs, this.#maxSessionTimeoutMs];
    const isInRange = timeMs !== undefined && timeMs >= min && timeMs <= max;
    return isInRange ? undefined : mustBe(`an integer from ${min} to ${max}`);
  }
}
