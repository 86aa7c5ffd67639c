import { describe, expect, it } from "vitest";
import { connectBroker } from "kafka-wire";
import {
  ApiVersions,
  DescribeCluster,
  LeaderAndIsrServer,
  ListGroups,
  ListGroupsServer,
  Metadata,
  MetadataServer,
  UpdateFeatures,
  UpdateFeaturesServer,
} from "kafka-wire/messages";
import { FakeBroker, FakeBrokerError, memoryDial, type RequestContext } from "kafka-wire/testing";
import { call, send } from "./requests.ts";

const closed = [{ type: "close", afterMs: 0 }];

describe("FakeBroker.on()", () => {
  it("serves and advertises an API that is not built in", () => {
    const broker = new FakeBroker();
    expect(send(broker, UpdateFeatures, { featureUpdates: [] })).toEqual(closed);
    broker.on(
      UpdateFeaturesServer,
      () => ({ throttleTimeMs: 0, errorCode: 31, errorMessage: null }),
    );
    expect(call(broker, UpdateFeatures, { featureUpdates: [] }).errorCode).toBe(31);
    expect(broker.supportedApis.map(({ apiKey }) => apiKey)).toContain(UpdateFeatures.key);
  });
  it("lets a handler call the one it replaced with next()", () => {
    const broker = new FakeBroker({ topics: [{ name: "orders" }] })
      .on(MetadataServer, (request, context) => {
        const response = context.next(request)!;
        return {
          ...response,
          topics: response.topics.map((topic) => ({ ...topic, errorCode: 29 })),
        };
      })
      .on(MetadataServer, (request, context) => ({ ...context.next(request)!, controllerId: 5 }));
    const { controllerId, topics } = call(broker, Metadata, { topics: null });
    expect([controllerId, topics[0]?.name, topics[0]?.errorCode]).toEqual([5, "orders", 29]);
  });
  it("passes the header fields, node and cluster to the handler", () => {
    const seen: unknown[] = [];
    const broker = new FakeBroker({ nodeId: 4 }).on(ListGroupsServer, (request, context) => {
      const { apiVersion, correlationId, clientId, node, cluster, sasl } = context;
      seen.push(request.statesFilter, apiVersion, correlationId, clientId, node.nodeId);
      seen.push(cluster.topics.length, sasl.principal, context.supportedApis.length);
      return { errorCode: 0, groups: [] };
    });
    call(broker, ListGroups, { statesFilter: ["Stable"] }, 4);
    expect(seen).toEqual([["Stable"], 4, 7, "test", 4, 0, null, broker.supportedApis.length]);
  });
  const RESPONSE = { errorCode: 0, groups: [] };
  type Handle = (request: unknown, context: RequestContext) => typeof RESPONSE | null;
  const rows: [what: string, handle: Handle, actions: [string, number][]][] = [
    ["closes the connection after its response", (_, context) => {
      context.close("enough");
      return RESPONSE;
    }, [["send", 0], ["close", 0]]],
    ["sends no response", () => null, []],
    ["closes after a delay without a response", (_, context) => {
      context.close("enough", 15);
      return null;
    }, [["close", 15]]],
  ];
  for (const [what, handle, expected] of rows) {
    it(`supports a handler that ${what}`, () => {
      const broker = new FakeBroker().on(ListGroupsServer, handle);
      const actions = send(broker, ListGroups, {});
      expect(actions.map(({ type, afterMs }) => [type, afterMs])).toEqual(expected);
      expect(broker.closeReasons).toEqual(
        expected.some(([type]) => type === "close") ? ["enough"] : [],
      );
    });
  }
  it("advertises all versions of an API that Kafka 4 removed", () => {
    const broker = new FakeBroker().on(LeaderAndIsrServer, () => null);
    expect(broker.supportedApis).toContainEqual({ apiKey: 4, minVersion: 0, maxVersion: 7 });
  });
});

describe("FakeBrokerError", () => {
  const rows: [what: string, handle: typeof callNext, message: string][] = [
    ["that throws", () => {
      throw new TypeError("handler failed");
    }, "threw TypeError: handler failed"],
    [
      "that returns undefined",
      () => undefined,
      "returned undefined. Return a response object, or null to send no response.",
    ],
    [
      "that is asynchronous",
      () => Promise.resolve(null),
      "returned a promise. Return a response object, or null to send no response.",
    ],
    [
      "that is asynchronous and throws",
      () => Promise.reject(new Error("This must not be an unhandled rejection.")),
      "returned a promise. Return a response object, or null to send no response.",
    ],
    [
      "whose response cannot be encoded",
      () => ({ errorCode: 0, errorMessage: null, throttleTimeMs: 0, results: "none" }),
      "returned an invalid response. Cannot encode UpdateFeaturesResponse.results: expected array, found string",
    ],
    [
      "that calls next() without a previous handler",
      callNext,
      "called next(), but there is no previous handler",
    ],
  ];
  for (const [what, handle, message] of rows) {
    it(`is thrown for a handler ${what}`, () => {
      const broker = new FakeBroker().on(UpdateFeaturesServer, handle as never);
      const session = broker.accept();
      expect(() => send(session, UpdateFeatures, { featureUpdates: [] }, 1))
        .toThrow(new FakeBrokerError(`The handler for UpdateFeatures v1 ${message}`));
      expect(send(session, ListGroups, {}, 5)).toEqual([]); // The session is closed.
    });
  }
  it("has the handler's exception as its cause", () => {
    const cause = new Error("mine");
    const broker = new FakeBroker().on(ListGroupsServer, () => {
      throw cause;
    });
    let thrown: unknown;
    try {
      call(broker, ListGroups, {});
    } catch (error) {
      thrown = error;
    }
    expect((thrown as Error).cause).toBe(cause);
  });
  it("is passed to onError, and the client is disconnected", async () => {
    const errors: unknown[] = [];
    const broker = new FakeBroker().on(MetadataServer, () => undefined as never);
    const dial = memoryDial(broker, { onError: (error) => errors.push(error) });
    const client = await connectBroker({ dialer: dial, host: "localhost", port: 9092 });
    const failed = await client.call(Metadata, { topics: [] }).catch((error) => error);
    expect([failed.reason, failed.code]).toEqual(["PEER_CLOSED", "FakeBrokerError"]);
    expect(errors.map(String)).toEqual([
      `FakeBrokerError: The handler for Metadata v${Metadata.maxVersion} returned undefined. Return a response object, or null to send no response.`,
    ]);
    await client.close();
    expect(broker.openConnections).toBe(0);
  });
});

function callNext(request: unknown, context: RequestContext<unknown>): unknown {
  return context.next(request);
}

describe("FakeBroker with the versions option", () => {
  const broker = new FakeBroker({
    versions: {
      Metadata: { min: 1, max: 8 },
      DescribeCluster: null,
      ApiVersions: { max: 2 },
      Produce: { min: 5 },
    },
  });
  const findRange = (key: number) => broker.supportedApis.find(({ apiKey }) => apiKey === key);
  it("advertises the overridden ranges", () => {
    expect([findRange(3), findRange(60), findRange(18)]).toEqual([
      { apiKey: 3, minVersion: 1, maxVersion: 8 },
      undefined,
      { apiKey: 18, minVersion: 0, maxVersion: 2 },
    ]);
    const { apiKeys } = call(broker, ApiVersions, SOFTWARE, 2);
    expect(apiKeys[0]).toEqual({ apiKey: 0, minVersion: 5, maxVersion: 13 });
  });
  it("closes the connection for requests outside those ranges", () => {
    expect(send(broker, Metadata, { topics: [] }, 9)).toEqual(closed);
    expect(send(broker, Metadata, { topics: [] }, 0)).toEqual(closed);
    const request = { includeClusterAuthorizedOperations: false };
    expect(send(broker, DescribeCluster, request)).toEqual(closed);
    expect(broker.closeReasons).toEqual([
      "Unsupported Metadata v9: the broker supports versions 1 to 8",
      "Unsupported Metadata v0: the broker supports versions 1 to 8",
      "Unsupported API key 60 (DescribeCluster)",
    ]);
  });
  it("rejects an unknown API name and suggests the nearest one", () => {
    expect(() => new FakeBroker({ versions: { Fech: null } }))
      .toThrow('Unknown option "versions.Fech". Did you mean "versions.Fetch"?');
  });
});

const SOFTWARE = { clientSoftwareName: "test", clientSoftwareVersion: "1" };
