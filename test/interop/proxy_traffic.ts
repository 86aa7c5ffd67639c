// Collects a proxy's events and the brokers' request logs, so that a test can compare them.

import { findApi } from "../../codec/protocol/frame/mod.ts";
import type { ProxyEvent } from "../../docs/examples/proxy.ts";
import type { PassedFrame } from "../../docs/examples/proxy/conversation.ts";
import { findChangedFields } from "../docs/frame_diff.ts";

/** Summarises a proxy's events without keeping the frames. */
export class ProxyTraffic {
  /** The proxy's connections to brokers, in the format of `LoggedRequest.connection`. */
  readonly connections: Set<string> = new Set();
  /** The number of requests that the proxy modified. */
  changedRequests = 0;
  readonly #changed = new Map<string, Set<string>>();

  /** Pass this as the proxy's `onEvent` option. */
  readonly onEvent = (event: ProxyEvent): void => {
    if (event.type === "opened") this.connections.add(`${event.broker}-${event.local}`);
    if (event.type === "frame") this.#recordFrame(event.frame);
  };

  /** Returns the paths of the modified response fields by API, with array indexes removed. */
  getChangedResponseFields(): Record<string, string[]> {
    return Object.fromEntries(
      Array.from(this.#changed, ([api, paths]) => [api, [...paths].sort()]),
    );
  }

  #recordFrame({ direction, api, version, before, after }: PassedFrame): void {
    if (Buffer.compare(before, after) === 0) return;
    if (direction === "request") return void this.changedRequests++;
    const paths = this.#changed.get(api) ?? new Set();
    this.#changed.set(api, paths);
    for (const path of findChangedFields(api, version, before, after)) {
      paths.add(path.replace(/\[\d+\]/g, "[]"));
    }
  }
}

/** An entry of a broker's request log. */
export interface LoggedRequest {
  readonly api: string;
  readonly clientId: string;
  /** `broker-client`, as two addresses. A client port alone can be reused for another broker. */
  readonly connection: string;
}

/** Parses a node's request log, omitting requests that another broker forwarded (KIP-590). */
export function parseRequestLog(log: string): LoggedRequest[] {
  return log.split("\n").flatMap((line) => {
    const [, json] = /Completed request:(\{.*\})$/.exec(line) ?? [];
    if (json === undefined) return [];
    const { requestHeader: { requestApiKey, clientId }, connection, isForwarded } = JSON.parse(
      json,
    );
    if (isForwarded) return [];
    const addresses = connection.split("-", 2).join("-"); // Drops the trailing serial number.
    return [{ api: findApi(requestApiKey)!.name, clientId, connection: addresses }];
  });
}
