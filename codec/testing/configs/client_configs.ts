import { CLIENT_RESOURCE_TYPE } from "../../protocol/client_resource_type.ts";
import { OptionsError } from "../../protocol/options/options_error.ts";
import {
  anInteger,
  anObject,
  invalidOption,
  validateOptions,
} from "../../protocol/options/validate.ts";
import type { FakeBroker } from "../fake_broker.ts";
import type { FakeCluster } from "../fake_cluster.ts";
import { ClusterState } from "../metadata/cluster_state.ts";
import { ClientConfigStore } from "./client_config_store.ts";

/**
 * Adds dynamic client configuration (KIP-649) to the ListConfigResources, DescribeConfigs and
 * IncrementalAlterConfigs of a fake cluster. No released broker supports this proposal.
 *
 * @param target The cluster, or any of its brokers. Either way, all brokers share the configs,
 * including brokers that are added later.
 * @param options `store` holds the configs, and defaults to the cluster's current store or a new
 * one. `resourceType` is the resource type of client configs (default 9).
 * @returns The store, in which the test can set configs.
 * @throws {OptionsError} If `target` is not a fake, or an option is unknown or invalid.
 * @example
 * ```ts
 * import { enableClientConfigs, FakeCluster } from "kafka-wire/testing";
 *
 * const store = enableClientConfigs(new FakeCluster({ brokers: 3 }));
 * store.put("checkout", "acks", "all"); // Applies to the client ID "checkout".
 * ```
 *
 * @experimental
 */
export function enableClientConfigs(
  target: FakeCluster | FakeBroker,
  options: {
    readonly store?: ClientConfigStore | undefined;
    readonly resourceType?: number | undefined;
  } = {},
): ClientConfigStore {
  const cluster = Object(target).cluster ?? target;
  if (!(cluster instanceof ClusterState)) {
    throw new OptionsError([invalidOption("target", "a FakeCluster or a FakeBroker", target)]);
  }
  validateOptions(options, { store: anObject(), resourceType: anInteger(-128, 127) });
  const store = options.store ?? cluster.clientConfigs?.store ?? new ClientConfigStore();
  cluster.clientConfigs = { store, resourceType: options.resourceType ?? CLIENT_RESOURCE_TYPE };
  return store;
}
