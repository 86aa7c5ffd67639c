// Tests of the generated types. The type checker verifies `Same` and the expected errors, and the
// assertions verify the matching run-time behaviour.

import { describe, expect, it } from "vitest";
import type { Api, MessageCodec, TaggedField } from "kafka-wire";
import {
  type BeginQuorumEpochRequestInit,
  type BeginQuorumEpochRequestLeaderEndpointInit,
  decodeBeginQuorumEpochRequest,
  encodeBeginQuorumEpochRequest,
} from "kafka-wire/messages/begin-quorum-epoch";
import { DescribeConfigs } from "kafka-wire/messages/describe-configs";
import {
  decodeFetchRequest,
  encodeFetchRequest,
  type FetchRequest,
  type FetchRequestInit,
} from "kafka-wire/messages/fetch";
import {
  decodeMetadataResponse,
  encodeMetadataResponse,
  Metadata,
  type MetadataRequestInit,
  type MetadataResponse,
  MetadataResponseCodec,
  type MetadataResponseInit,
  MetadataServer,
} from "kafka-wire/messages/metadata";
import {
  decodeRegisterBrokerRecord,
  encodeRegisterBrokerRecord,
  type RegisterBrokerRecord,
  type RegisterBrokerRecordInit,
} from "kafka-wire/messages/register-broker-record";

/** `true` if the types are identical, not merely assignable. */
type Same<A, B> = (<T>() => T extends A ? 1 : 2) extends (<T>() => T extends B ? 1 : 2) ? true
  : false;

/** The keys of the required properties. */
type Required<T> = { [K in keyof T]-?: undefined extends T[K] ? never : K }[keyof T];

describe("Init types", () => {
  it("require a field that exists in all versions and has no default", () => {
    const same: Same<
      Required<RegisterBrokerRecordInit>,
      "brokerId" | "incarnationId" | "brokerEpoch" | "endPoints" | "features" | "rack"
    > = true;
    const record: RegisterBrokerRecordInit = {
      brokerId: 1,
      incarnationId: "AAECAwQFBgcICQoLDA0ODw",
      brokerEpoch: 7n,
      endPoints: [],
      features: [],
      rack: null,
    };
    // @ts-expect-error: a nullable field is still required
    const withoutRack: RegisterBrokerRecordInit = { ...record, rack: undefined };
    expect(same).toBe(true);
    expect(decodeRegisterBrokerRecord(encodeRegisterBrokerRecord(record, 0), 0).fenced).toBe(true);
    expect(() => encodeRegisterBrokerRecord(withoutRack, 0)).toThrow("RegisterBrokerRecord.rack");
  });

  it("make a field optional if it was added later, has a default or is tagged", () => {
    const same: Same<Required<FetchRequestInit>, "maxWaitMs" | "minBytes" | "topics"> = true;
    const request: FetchRequestInit = { maxWaitMs: 500, minBytes: 1, topics: [] };
    const decoded = decodeFetchRequest(encodeFetchRequest(request, 18), 18);
    expect(same).toBe(true);
    expect([decoded.maxBytes, decoded.clusterId, decoded.replicaState.replicaId]).toEqual([
      2147483647,
      null,
      -1,
    ]);
  });

  it("accept undefined for an optional field", () => {
    const response: MetadataResponseInit = { brokers: [], topics: [], clusterId: undefined };
    expect(decodeMetadataResponse(encodeMetadataResponse(response, 12), 12).clusterId).toBe(null);
  });

  it("require a field that exists in all versions of its struct", () => {
    const same: Same<
      Required<BeginQuorumEpochRequestLeaderEndpointInit>,
      "name" | "host" | "port"
    > = true;
    const request: BeginQuorumEpochRequestInit = {
      topics: [],
      leaderEndpoints: [{ name: "CONTROLLER", host: "h", port: 9093 }],
    };
    // @ts-expect-error: without a host
    const endpoint: BeginQuorumEpochRequestLeaderEndpointInit = { name: "CONTROLLER", port: 9093 };
    const decoded = decodeBeginQuorumEpochRequest(encodeBeginQuorumEpochRequest(request, 1), 1);
    expect(same).toBe(true);
    expect(decoded.leaderEndpoints[0]!.host).toBe("h");
    expect(() => encodeBeginQuorumEpochRequest({ topics: [], leaderEndpoints: [endpoint] }, 1))
      .toThrow("BeginQuorumEpochRequest.leaderEndpoints[0].host");
  });

  it("take either the name or the ID of a topic in a Metadata request", () => {
    const request: MetadataRequestInit = {
      topics: [{ name: "t" }, { topicId: "AAECAwQFBgcICQoLDA0ODw" }],
    };
    expect(MetadataServer.decodeRequest(Metadata.encodeRequest(request, 12), 12).topics).toEqual([
      { topicId: "AAAAAAAAAAAAAAAAAAAAAA", name: "t" },
      { topicId: "AAECAwQFBgcICQoLDA0ODw", name: null },
    ]);
    expect(() => Metadata.encodeRequest(request, 9)).toThrow("MetadataRequest.topics[1].name");
  });

  it("reject unknown fields and values of the wrong type", () => {
    // @ts-expect-error: no such field
    const misspelt: MetadataResponseInit = { brokers: [], topics: [], clusterID: "c" };
    // @ts-expect-error: int64 is a bigint
    const epoch: Pick<RegisterBrokerRecordInit, "brokerEpoch"> = { brokerEpoch: 7 };
    expect(Object.keys({ ...misspelt, ...epoch }).length).toBe(4);
  });
});

describe("decoded types", () => {
  const response: MetadataResponse = decodeMetadataResponse(new Uint8Array(8), 0);

  it("make every schema field required", () => {
    type Optional = Exclude<keyof MetadataResponse, Required<MetadataResponse>>;
    const same: Same<Optional, "unknownTaggedFields" | "invalidText"> = true;
    const fields: Same<FetchRequest["replicaState"]["replicaEpoch"], bigint> = true;
    expect([same, fields]).toEqual([true, true]);
    expect([response.errorCode, response.controllerId, response.clusterId]).toEqual([0, -1, null]);
  });

  it("are assignable to the Init types", () => {
    const whole: MetadataResponseInit = response;
    const part: MetadataResponseInit = { brokers: response.brokers, topics: response.topics };
    const record: (decoded: RegisterBrokerRecord) => RegisterBrokerRecordInit = (decoded) =>
      decoded;
    const request: (decoded: FetchRequest) => FetchRequestInit = (decoded) => decoded;
    expect(encodeMetadataResponse(whole, 0)).toEqual(encodeMetadataResponse(part, 0));
    expect([record.length, request.length]).toEqual([1, 1]);
  });

  it("have read-only arrays and writable fields", () => {
    const brokers = () => {
      // @ts-expect-error: arrays are read-only because empty ones are shared
      response.brokers.push({ nodeId: 1, host: "h", port: 9092, rack: null, pod: null });
    };
    expect(brokers).toThrow(TypeError);
    const moved = { ...response };
    moved.brokers = [{ nodeId: 1, host: "h", port: 9092, rack: null, pod: null }];
    expect([moved.brokers.length, response.brokers.length]).toEqual([1, 0]);
  });

  it("declare unknownTaggedFields as an optional TaggedField array", () => {
    const same: Same<MetadataResponse["unknownTaggedFields"], readonly TaggedField[] | undefined> =
      true;
    expect(same).toBe(true);
    expect(Object.hasOwn(response, "unknownTaggedFields")).toBe(false);
  });
});

describe("Api constants", () => {
  it("determine the request and response types", () => {
    const decodedResponse = exchange(Metadata, { topics: null }, new Uint8Array(12));
    const same: Same<typeof decodedResponse, MetadataResponse> = true;
    expect([same, decodedResponse.brokers.length]).toEqual([true, 0]);
  });

  it("reject the request of another API", () => {
    // @ts-expect-error: a MetadataRequest
    const run = () => exchange(DescribeConfigs, { topics: null }, new Uint8Array(8));
    expect(run).toThrow("DescribeConfigsRequest.resources");
  });

  it("expose the API's name, key and first flexible version", () => {
    expect([Metadata.name, Metadata.key, Metadata.flexibleFrom]).toEqual(["Metadata", 3, 9]);
    const codec: MessageCodec<MetadataResponse> = MetadataResponseCodec;
    const any: MessageCodec = codec;
    expect([any.name, any.apiKey, any.type]).toEqual(["MetadataResponse", 3, "response"]);
  });
});

/** Encodes a request and decodes a response in version 1, as a generic client would. */
function exchange<Req, Res>(
  api: Api<Req, Res>,
  request: NoInfer<Req>,
  decodedResponse: Uint8Array,
): Res {
  api.encodeRequest(request, 1);
  return api.decodeResponse(decodedResponse, 1);
}
