import { describe, expect, it } from "vitest";
import { connectBroker, connectCluster } from "../../../mod.ts";
import { Metadata } from "../../../codec/protocol/messages/metadata.ts";
import { OptionsError } from "../../../codec/protocol/options/options_error.ts";
import { EncodeError } from "../../../codec/protocol/wire/mod.ts";
import { FakeBroker, memoryDial } from "../../../codec/testing/mod.ts";
import { getRejection } from "./kit.ts";

const bootstrapServers = "localhost:9092";
const openBroker = () =>
  connectBroker({ dialer: memoryDial(new FakeBroker()), host: "localhost", port: 9092 });
const openCluster = (options: object = {}) =>
  connectCluster({ dialer: memoryDial(new FakeBroker()), bootstrapServers, ...options });

for (const [name, open] of [["broker", openBroker], ["cluster", openCluster]] as const) {
  describe(`a ${name} client`, () => {
    it("rejects an invalid route with an OptionsError", async () => {
      const client = await open();
      const routes = [null, 1, "leader", { node: -1 }, { nodeId: 1 }, { leader: "orders" }];
      const errors = await Promise.all(
        routes.map((route) =>
          client.call(Metadata, { topics: [] }, { route } as never).catch((error) => error)
        ),
      );
      await client.close();
      for (const error of errors) expect(error).toBeInstanceOf(OptionsError);
    });

    it("rejects a message that is not an object with an EncodeError", async () => {
      const client = await open();
      const errors = await Promise.all(
        [undefined, null, 1].map((it) => getRejection(client.call(Metadata, it as never))),
      );
      await client.close();
      for (const error of errors) expect(error).toBeInstanceOf(EncodeError);
    });

    it("passes a message of any type to the encoder of a custom API", async () => {
      const client = await open();
      const DescribeTopic = {
        ...Metadata,
        encodeRequest: (name: string, version: number) =>
          Metadata.encodeRequest({ topics: [{ name }] }, version),
      };
      const { topics } = await client.call(DescribeTopic, "orders").finally(() => client.close());
      expect(topics.map(({ name }) => name)).toEqual(["orders"]);
    });
  });
}

describe("a cluster client", () => {
  it("rejects an invalid redirector with an OptionsError", async () => {
    const client = await openCluster();
    await client.close();
    expect(() => client.setRedirector(5 as never)).toThrow(OptionsError);
  });

  it("rejects a topic name that cannot be encoded with an OptionsError", async () => {
    const client = await openCluster();
    await client.close();
    expect(() => client.useTopics(["\ud800"])).toThrow(OptionsError);
    expect(await getRejection(openCluster({ topics: ["\ud800"] }))).toBeInstanceOf(OptionsError);
  });
});
