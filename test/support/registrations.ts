import { registry } from "../../codec/protocol/catalog/registry.ts";
import { replayRegistrations } from "../../codec/protocol/records/broker_history.ts";
import { type ByteSource, readSegment } from "../../codec/protocol/records/mod.ts";

/** Returns the history of every broker in a segment or snapshot of the metadata log. */
export function readRegistrations(source: ByteSource) {
  return replayRegistrations(readSegment(source, { registry, topic: "__cluster_metadata" }));
}
