// The broker's authorizer denied a request. The error code specifies the type of the resource.

import { ApiKey, ErrorCode } from "../../../protocol/catalog/constants.ts";
import type { ResponseError } from "../../../protocol/response/find_errors.ts";
import { formatName } from "../../text/strings.ts";
import { Evidence, Names, Table } from "../evidence.ts";
import type { Observations, Report, Rule } from "../rule.ts";
import type { Connection, Response } from "../traffic.ts";
import { formatTimes, joinSentences } from "../wording.ts";

/** The type of resource that each error code refers to. */
export const AUTHORIZATION_ERRORS: ReadonlyMap<number, string> = new Map([
  [ErrorCode.TOPIC_AUTHORIZATION_FAILED, "topic"],
  [ErrorCode.GROUP_AUTHORIZATION_FAILED, "group"],
  [ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, "transactional ID"],
  [ErrorCode.CLUSTER_AUTHORIZATION_FAILED, "cluster"],
  [ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED, "delegation token"],
]);

interface Denials {
  readonly client: string;
  readonly type: string;
  readonly error: string;
  readonly evidence: Evidence;
  readonly resources: Names;
  readonly apis: Names;
  readonly hosts: Names;
  needsProducerId?: boolean;
}

export class AuthorizationFailure implements Rule {
  readonly #denials: Table<string, Denials>;

  constructor({ budget }: Observations) {
    this.#denials = new Table(budget);
  }

  onResponse({ client, host }: Connection, response: Response): void {
    const { errors, event, request } = response;
    if (request?.isConfigProbe) return; // The client continues with its own configuration.
    let counted: Denials | undefined;
    for (const error of errors) {
      const type = AUTHORIZATION_ERRORS.get(error.code);
      if (type === undefined) continue;
      const state = this.#denials.getOrAdd(`${type} ${client}`, () => ({
        client,
        type,
        error: error.name,
        evidence: new Evidence(),
        resources: new Names(),
        apis: new Names(),
        hosts: new Names(),
      }));
      if (state !== counted) state.evidence.add(response);
      counted = state;
      state.apis.add(event.apiName ?? "unknown");
      if (host) state.hosts.add(host);
      for (const name of findResources(error, response)) state.resources.add(formatName(name));
      state.needsProducerId ||= type === "cluster" && event.apiKey === ApiKey.InitProducerId;
    }
  }

  read(): Report[] {
    return [...this.#denials.values()].map((state) => {
      const { client, type, error, evidence, resources, apis, hosts } = state;
      const resource = resources.isEmpty
        ? `${type === "cluster" ? "the" : "a"} ${type}`
        : resources.after(type);
      return {
        kind: "authorization-failure",
        severity: "error",
        title: `Client ${client} is not authorized to access ${resource}`,
        detail: joinSentences(
          `It received ${error} ${formatTimes(evidence.count)}, in response to ${apis}.`,
          !hosts.isEmpty && `It connected from ${hosts}.`,
        ),
        advice: joinSentences(
          "Check the ACLs with kafka-acls.sh --list. The broker's kafka-authorizer.log names the " +
            "principal and the operation that were denied.",
          state.needsProducerId &&
            "An idempotent producer needs Write on a topic, or IdempotentWrite on the cluster.",
        ),
        ...evidence.read(),
        explains: [`client ${client}`],
      };
    });
  }
}

function findResources(error: ResponseError, { event }: Response): readonly string[] {
  const { topics = [], groups = [], transactionalId } = event.request ?? {};
  switch (error.code) {
    case ErrorCode.TOPIC_AUTHORIZATION_FAILED:
      return error.topic === undefined ? topics : [error.topic];
    case ErrorCode.GROUP_AUTHORIZATION_FAILED:
      return error.group === undefined ? groups : [error.group];
    case ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED: {
      const id = transactionalId ?? error.resource;
      return id === undefined ? [] : [id];
    }
    default:
      return [];
  }
}
