// Sends requests directly to a fake broker's session, without a client or a transport.

import { type Api, decodeResponseFrame, encodeRequestFrame } from "kafka-wire";
import type { FakeBroker, FakeSession } from "kafka-wire/testing";
import type { FakeAction } from "../../codec/testing/faults/faults.ts";
import { toHex } from "../support/hex.ts";

/** Has the most bytes that the protocol allows, so an error message cannot quote it in full. */
export const LONGEST_STRING = "€".repeat(10_922) + "x";

const HEADER = { correlationId: 7, clientId: "test" };

/** Sends a request with correlation ID 7 and returns the resulting actions. */
export function send<Req>(
  target: FakeBroker | FakeSession,
  api: Api<Req, unknown>,
  message: Req,
  version: number = api.maxVersion,
): readonly FakeAction[] {
  const session = "accept" in target ? target.accept() : target;
  return session.receive(encodeRequestFrame(api, HEADER, message, version));
}

/** Sends a request and returns the decoded response. A request that waits runs to its deadline. */
export function call<Req, Res>(
  target: FakeBroker | FakeSession,
  api: Api<Req, Res>,
  message: Req,
  version: number = api.maxVersion,
): Res {
  const session = "accept" in target ? target.accept() : target;
  const [action = session.resume(session.deadlineMs)[0]] = send(session, api, message, version);
  if (action?.type !== "send") throw new Error(`Expected a response, found ${action?.type}`);
  const { header, body } = decodeResponseFrame(api, action.bytes, version);
  if (header.correlationId !== HEADER.correlationId) throw new Error("Wrong correlation ID");
  return body;
}

/** Returns the bytes of the first action as hex, or `undefined` if it is not a response. */
export function responseHex([action]: readonly FakeAction[]): string | undefined {
  return action?.type === "send" ? toHex(action.bytes) : undefined;
}
