import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { followConfig } from "kafka-wire/dynamic-config";
import { EventHub } from "../../../codec/client/driver/event_hub.ts";

it("followConfig does not keep the response in the client's last event", async () => {
  setFlagsFromString("--expose-gc");
  const hub = new EventHub<{ seq: number; type: string; body: Uint8Array }>();
  const client = { call: () => new Promise<never>(() => {}), events: () => hub.subscribe() };
  const follower = followConfig(client, { clientId: "shop", role: "producer", config: {} });
  const emitResponse = () => {
    const body = new Uint8Array(1024);
    hub.emit({ seq: 0, type: "response", body });
    return new WeakRef(body);
  };
  const bodies = [emitResponse(), emitResponse()];
  await setImmediate();
  runInNewContext("gc()");
  expect(bodies.filter((body) => body.deref())).toHaveLength(0);
  follower.stop();
});
