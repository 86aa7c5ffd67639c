import { describe, expect, it } from "vitest";
import type { ClusterClient } from "kafka-wire";
import { DescribeCluster } from "kafka-wire/messages/describe-cluster";
import { Metadata } from "kafka-wire/messages/metadata";
import type { Api } from "kafka-wire/runtime";
import { catchRejection, track } from "../../support/promises.ts";
import { ClusterWorld } from "./worlds.ts";

const DESCRIBE_CLUSTER = { includeClusterAuthorizedOperations: false };
const REENTRANCY_ERROR =
  "Error: Cannot use a client from inside its own encoder, decoder or redirector. Defer the call with queueMicrotask().";

const METHODS: Record<string, (client: ClusterClient) => unknown> = {
  call: (client) => client.call(Metadata, { topics: [] }),
  refreshMetadata: (client) => client.refreshMetadata(),
  useTopics: (client) => client.useTopics(null),
  setRedirector: (client) => client.setRedirector(() => null),
};

/** Returns the result or the error as text. */
async function settle(act: () => unknown): Promise<string> {
  try {
    return `${await act()}`;
  } catch (error) {
    return `${error}`;
  }
}

/** Returns an API that runs hooks before it encodes and decodes. */
function withHooks(
  before: { encoding?(): void; decoding?(): void },
): Api<typeof DESCRIBE_CLUSTER, unknown> {
  return {
    ...DescribeCluster,
    encodeRequest(message, version) {
      before.encoding?.();
      return DescribeCluster.encodeRequest(message, version);
    },
    decodeResponse(body, version) {
      before.decoding?.();
      return DescribeCluster.decodeResponse(body, version);
    },
  };
}

for (const [method, act] of Object.entries(METHODS)) {
  describe(`an encoder, decoder or redirector that calls ClusterClient.${method}`, () => {
    it("gets an error and leaves the client working", async () => {
      const world = new ClusterWorld();
      const outcomes: Promise<string>[] = [];
      const reenter = () => void outcomes.push(settle(() => act(world.client)));
      let isOn = false;
      await world.begin({
        redirector: () => {
          if (isOn) reenter();
          return null;
        },
      });
      isOn = true;
      const api = withHooks({ encoding: reenter, decoding: reenter });
      await world.run(world.client.call(api, DESCRIBE_CLUSTER, { route: { node: 2 } }));
      await world.run(world.client.call(api, DESCRIBE_CLUSTER, { route: { node: 3 } }));
      expect(outcomes.length).toBeGreaterThanOrEqual(5);
      expect(new Set(await Promise.all(outcomes))).toEqual(new Set([REENTRANCY_ERROR]));
      isOn = false;
      await world.run(world.client.call(Metadata, { topics: [] }));
      await world.end();
    });
  });
}

describe("a custom encoder on a ClusterClient", () => {
  it("can close the client", async () => {
    const world = await new ClusterWorld().begin();
    let closing: Promise<void> | undefined;
    const api = withHooks({ encoding: () => void (closing ??= world.client.close()) });
    expect(await world.run(catchRejection(world.client.call(api, DESCRIBE_CLUSTER))))
      .toMatchObject({ reason: "CLOSED" });
    await world.run(closing!);
    await world.end();
  });

  it("fails only its own call if it throws", async () => {
    const world = await new ClusterWorld().begin();
    const { client } = world;
    const api = withHooks({ encoding: () => client.useTopics(null) });
    const route = { node: 2 };
    const [own, other] = await Promise.all([
      catchRejection(world.run(client.call(api, DESCRIBE_CLUSTER, { route }))),
      world.run(client.call(Metadata, { topics: [] }, { route })),
    ]);
    expect(`${own}`).toBe(REENTRANCY_ERROR);
    expect(other.brokers.length).toBe(3);
    await world.end();
  });

  it("can abort its call, too late to keep the request from being sent", async () => {
    const world = await new ClusterWorld().begin();
    const controller = new AbortController();
    const { signal } = controller;
    const api = withHooks({ encoding: () => controller.abort(new Error("enough")) });
    const call = track(world.client.call(api, DESCRIBE_CLUSTER, { signal }));
    await world.clock.advance(0);
    expect(call.error).toMatchObject({ reason: "ABORTED", sent: "maybe" });
    await world.end();
  });
});
