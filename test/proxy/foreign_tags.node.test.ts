import { expect, it } from "vitest";
import { decodeResponseFrame, Metadata } from "kafka-wire";
import { exchange, request, response, startScriptedProxy } from "./scripted_proxy.ts";

it("the proxy replaces an address, and keeps another field under the tag of pod", async () => {
  const unknownTaggedFields = [{ tag: 0, data: Uint8Array.of(0, 0, 0, 5) }];
  const brokers = [{ nodeId: 1, host: "b.internal", port: 9092, unknownTaggedFields }];
  const { connect } = await startScriptedProxy();
  const [, frame] = await exchange(await connect(), request(1), response(1, { brokers }));
  expect(decodeResponseFrame(Metadata, frame!, 12).body.brokers)
    .toMatchObject([{ host: "127.0.0.1", pod: null, unknownTaggedFields }]);
});
