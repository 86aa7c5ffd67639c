// Recognises other protocols from the first bytes of a connection.

import type { OtherProtocol } from "../event.ts";
import type { Warning } from "./event_queue.ts";

const HTTP_START = /^(?:(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|CONNECT) |HTTP\/|PRI \* HT)/;

/** Identifies a stream that starts like HTTP or SSH. */
export function identifyOtherProtocol(bytes: Uint8Array): "http" | "ssh" | undefined {
  if (!bytes[0]) return undefined; // Most streams start with the size of a Kafka frame.
  const start = String.fromCharCode(...bytes.subarray(0, 8));
  if (HTTP_START.test(start)) return "http";
  return start.startsWith("SSH-") ? "ssh" : undefined;
}

/** Returns the warning for a server that is not a broker. */
export function createOtherProtocolWarning(protocol: OtherProtocol): Warning {
  const name = protocol === "unknown" ? "another protocol" : protocol.toUpperCase();
  return {
    code: "other-protocol",
    text: `The server responded with ${name}, so it is not a Kafka broker. Check the host and port`,
    protocol,
  };
}
