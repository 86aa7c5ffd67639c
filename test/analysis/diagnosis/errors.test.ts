import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { errorCodes } from "../../../codec/protocol/catalog/error_codes.ts";
import { encodePlainBatch } from "kafka-wire/records";
import { getErrorFamily } from "../../../codec/analysis/error_impact.ts";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import { BROKER, every, type Link, ONE, type ProduceOptions, type Scenario } from "./scenario.ts";

describe("getErrorFamily", () => {
  const unknown = getErrorFamily(12_345);

  it("has a decision for each of Kafka's error codes, and advice unless it is routine", () => {
    expect(errorCodes.length).toBeGreaterThan(130);
    for (const { code, name } of errorCodes) {
      const family = getErrorFamily(code);
      expect(family, name).not.toBe(unknown);
      expect(family.advice === "", name).toBe(family.impact === "routine");
    }
  });

  it("advises kafka-wire check first for a transaction that holds a group's offsets", () => {
    expect(getErrorFamily(ErrorCode.UNSTABLE_OFFSET_COMMIT).advice)
      .toMatch(/kafka-wire check --topic __consumer_offsets.* kafka-transactions\.sh/);
  });

  it("treats an unknown code as fatal", () => {
    expect(unknown.impact).toBe("fatal");
  });

  it("follows what clients do, where that differs from Kafka's retriable flag", () => {
    expect(getErrorFamily(ErrorCode.UNKNOWN_MEMBER_ID).impact).toBe("retriable");
    expect(getErrorFamily(ErrorCode.CORRUPT_MESSAGE).impact).toBe("fatal");
    expect(getErrorFamily(ErrorCode.REBALANCE_IN_PROGRESS).impact).toBe("routine");
  });
});

const { NOT_LEADER_OR_FOLLOWER: NOT_LEADER, NOT_ENOUGH_REPLICAS } = ErrorCode;

/** Produce requests fail at the times in `failures`, and succeed at those in `successes`. */
function fail(errorCode: number, failures: number[], successes: number[] = [], state = ONE) {
  return (s: Scenario) => {
    const link = s.bootstrap(state);
    for (const time of failures) link.produce(time, { errorCode });
    return successes.reduce((link, time) => link.produce(time), link);
  };
}

/** Sends more requests at once than are tracked, and then one with `options`. */
function overflow(link: Link, time: number, options: ProduceOptions = {}): Link {
  for (let i = 0; i < 256; i++) link.endTransaction(time, "t");
  return link.produce(time, options);
}

function flap(count: number, interval: number): Stage {
  return fail(NOT_LEADER, every(interval, count, 1), every(interval, count, 1.1));
}

function lookUp(link: Link, time: number, name: string, errorCode: number): Link {
  const topics = [{ name, errorCode, partitions: [] }];
  return link.call(time, "Metadata", 4, { topics }, { brokers: [], topics });
}

function miss(times: number[], until: number) {
  return (s: Scenario) =>
    times.reduce(
      (link, time) => lookUp(link, time, "order", ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
      s.lastUntil(until).bootstrap(),
    );
}

function rejectConfigs(
  api: "DescribeConfigs" | "IncrementalAlterConfigs",
  resourceType: number,
  errorMessage: string,
): Stage {
  const resources = [{ resourceType, resourceName: "app", configs: [], configurationKeys: null }];
  const results = [{ ...resources[0]!, errorCode: ErrorCode.INVALID_REQUEST, errorMessage }];
  return (s) => s.bootstrap().call(1, api, 1, { resources }, { results, responses: results });
}

/** A client creates or deletes a topic half a second into the capture. */
function change(
  api: "CreateTopics" | "DeleteTopics",
  { name = "order", client = "app", errorCode = 0 } = {},
): Stage {
  const results = [{ name, errorCode, errorMessage: null }];
  const request = { topics: [], topicNames: [name], timeoutMs: 0 };
  return (s) =>
    s.bootstrap(ONE, client).call(0.5, api, 2, request, { topics: results, responses: results });
}

function describeGroup(
  api: "ConsumerGroupDescribe" | "ShareGroupDescribe",
  errorCode: number,
): Stage {
  const group = {
    groupId: "g",
    groupState: "",
    groupEpoch: 0,
    assignmentEpoch: 0,
    assignorName: "",
    members: [],
  };
  const response = { throttleTimeMs: 0, groups: [{ ...group, errorCode }] };
  return (s) => s.bootstrap().call(1, api, 1, { groupIds: ["g"] }, response);
}

function createTopic(link: Link, time: number, errorCode: number): Link {
  const topics = [{ name: "t", errorCode, errorMessage: null }];
  return link.call(time, "CreateTopics", 2, { topics: [], timeoutMs: 0 }, { topics });
}

function describeAcls(s: Scenario, errorCode: number): Link {
  const filter = {
    resourceTypeFilter: 1,
    resourceNameFilter: null,
    principalFilter: null,
    hostFilter: null,
    operation: 1,
    permissionType: 1,
  };
  return s.bootstrap().call(1, "DescribeAcls", 1, filter, {
    throttleTimeMs: 0,
    errorCode,
    errorMessage: null,
    resources: [],
  });
}

function alterConfig(resourceType: number): Stage {
  const result = {
    errorCode: ErrorCode.INVALID_CONFIG,
    errorMessage: "hunter2",
    resourceType,
    resourceName: "1",
  };
  return (s) =>
    s.bootstrap().call(
      1,
      "AlterConfigs",
      1,
      { resources: [], validateOnly: false },
      { throttleTimeMs: 0, responses: [result] },
    );
}

const ERROR = "error error-responses";
const WARNING = "warning error-responses";

describeCases("a fatal error code", {
  "is an error the first time, even if a producer succeeds later": [
    fail(ErrorCode.INVALID_TIMESTAMP, [1], [2]),
    `${ERROR}: Client "app" received INVALID_TIMESTAMP once for topic "orders" | The error was in ` +
    "responses to Produce. | Check the producer's clock",
  ],
  "is an error for a tool": [(s) => createTopic(s.bootstrap(), 1, ErrorCode.INVALID_CONFIG), ERROR],
  "is a warning for a tool that succeeds later": [
    (s) => createTopic(createTopic(s.bootstrap(), 1, ErrorCode.INVALID_CONFIG), 2, 0),
    WARNING,
  ],
  "is counted across successes": [
    fail(ErrorCode.INVALID_RECORD, [1, 5], [2]),
    'error error-responses: Client "app" received INVALID_RECORD 2 times for topic "orders"',
  ],
  "suggests checking the records after UNKNOWN_SERVER_ERROR": [
    fail(ErrorCode.UNKNOWN_SERVER_ERROR, [1]),
    `${ERROR}…cannot be decompressed: kafka-wire decode --filter malformed`,
  ],
  "quotes why the broker rejected a record": [(s) => {
    const recordErrors = [{ batchIndex: 0, batchIndexErrorMessage: "no key" }];
    const result = { index: 0, errorCode: ErrorCode.INVALID_RECORD, baseOffset: -1n, recordErrors };
    const responses = [{ name: "orders", partitionResponses: [result, { ...result, index: 1 }] }];
    s.bootstrap().call(1, "Produce", 8, { acks: 1, timeoutMs: 0, topicData: [] }, { responses });
  }, `${ERROR}…once…The broker's message was "no key".`],
  "is accepted for a follower that repairs its log": [
    (s) =>
      new Consumer(s).fetch(1, 9, 9, {
        errorCode: ErrorCode.OFFSET_OUT_OF_RANGE,
        request: { replicaId: 2 },
      }),
  ],
  "is accepted while versions are negotiated": [
    (s) =>
      s.bootstrap().call(
        1,
        "ApiVersions",
        0,
        {},
        { errorCode: ErrorCode.UNSUPPORTED_VERSION, apiKeys: [] },
      ),
  ],
  "is an error if another request has an unsupported version": [
    fail(ErrorCode.UNSUPPORTED_VERSION, [1]),
    ERROR,
  ],
  "is accepted from a member that leaves": [
    (s) =>
      s.bootstrap().call(
        1,
        "LeaveGroup",
        1,
        { groupId: "g", memberId: "m" },
        { errorCode: ErrorCode.FENCED_INSTANCE_ID },
      ),
  ],
  "is an error for ApiVersions if it is not about the version": [
    (s) =>
      s.bootstrap().call(
        1,
        "ApiVersions",
        0,
        {},
        { errorCode: ErrorCode.INVALID_REQUEST, apiKeys: [] },
      ),
    `${ERROR}: Client "app" received INVALID_REQUEST once |`,
  ],
  "names no setting that the capture lacks": [
    (s) => new Consumer(s).heartbeat(1, ErrorCode.INVALID_SESSION_TIMEOUT),
    `${ERROR}…responses to Heartbeat. |`,
  ],
  "is accepted if a tool finds that a kind of group is turned off": [all(
    describeGroup("ConsumerGroupDescribe", ErrorCode.UNSUPPORTED_VERSION),
    describeGroup("ShareGroupDescribe", ErrorCode.UNSUPPORTED_VERSION),
  )],
  "is an error if a group cannot be described for another reason": [
    describeGroup("ShareGroupDescribe", ErrorCode.INVALID_REQUEST),
    ERROR,
  ],
  "is accepted if a tool finds that there is no authorizer": [
    (s) => describeAcls(s, ErrorCode.SECURITY_DISABLED),
  ],
  "is an error if that request fails otherwise": [
    (s) => describeAcls(s, ErrorCode.INVALID_REQUEST),
    ERROR,
  ],
  "is an error if another request needs security": [
    (s) => createTopic(s.bootstrap(), 1, ErrorCode.SECURITY_DISABLED),
    ERROR,
  ],
  "is accepted if a client finds that the broker has no configs for clients": [(s) => {
    const response = {
      throttleTimeMs: 0,
      errorCode: ErrorCode.UNSUPPORTED_VERSION,
      configResources: [],
    };
    s.bootstrap().call(1, "ListConfigResources", 1, { resourceTypes: [9] }, response);
  }],
  "says that the broker lacks KIP-649 if it cannot describe a client's configs": [
    rejectConfigs("DescribeConfigs", 9, "This most likely occurs because of a request being"),
    `${ERROR}…The broker lacks KIP-649`,
  ],
  "says that the broker lacks KIP-649 if it cannot change a client's configs": [
    rejectConfigs("IncrementalAlterConfigs", 9, "Unknown resource type 9"),
    `${ERROR}…The broker lacks KIP-649`,
  ],
  "blames the request if a broker with KIP-649 rejects a value": [
    rejectConfigs("IncrementalAlterConfigs", 9, "Invalid value for acks"),
    `${ERROR}…Correct the request`,
  ],
  "blames the request for any other unknown type of resource": [
    rejectConfigs("DescribeConfigs", 3, "Unknown resource type 3"),
    `${ERROR}…Correct the request`,
  ],
  "is an error if a consumer's offset stays out of range": [
    (s) => new Consumer(s).fetch(1, 9, 9, { errorCode: ErrorCode.OFFSET_OUT_OF_RANGE }),
    ERROR,
  ],
  "is accepted for a follower that has repaired its log": [(s) => {
    const request = { replicaId: 2 };
    new Consumer(s).fetch(1, 9, 9, { errorCode: ErrorCode.OFFSET_OUT_OF_RANGE, request }).fetch(
      2,
      0,
      0,
      { request },
    );
  }],
  "does not quote a rejected setting of a broker": [alterConfig(4), `${ERROR}…to AlterConfigs. |`],
  "quotes a rejected setting of a topic": [alterConfig(2), `${ERROR}…message was hunter2`],
  "quotes the message of another request without a topic": [
    (s) =>
      s.bootstrap().call(
        1,
        "FindCoordinator",
        1,
        { key: "t", keyType: 1 },
        {
          errorCode: ErrorCode.INVALID_REQUEST,
          errorMessage: "why",
          nodeId: -1,
          host: "",
          port: -1,
        },
      ),
    `${ERROR}…message was why`,
  ],
  "suggests no other topic if the name is invalid": [
    (s) => lookUp(s.bootstrap(), 1, "order!", ErrorCode.INVALID_TOPIC_EXCEPTION),
    `${ERROR}…to Metadata. |`,
  ],
});

describeCases("a retriable error code", {
  "is an error after three responses in 3 s without a success": [
    fail(NOT_LEADER, [1, 2, 4.1]),
    'error error-responses: Client "app" received NOT_LEADER_OR_FOLLOWER 3 times for topic "orders"',
  ],
  "is accepted for less than 3 s": [fail(NOT_LEADER, [1, 2, 3.9])],
  "is accepted twice": [fail(NOT_LEADER, [1, 9])],
  "is a warning if it ends after 10 s": [
    fail(NOT_LEADER, [1, 5, 11.1], [12]),
    `${WARNING}…Later requests succeeded.`,
  ],
  "has not ended while it lasts for one of two clients": [(s) => {
    fail(NOT_LEADER, [1, 5, 11.1], [12])(s);
    const link = s.bootstrap(ONE, "other");
    for (const time of [2, 6, 13]) link.produce(time, { errorCode: NOT_LEADER });
  }, `${ERROR}…No later request succeeded.`],
  "is accepted if it ends sooner": [fail(NOT_LEADER, [1, 5, 10.9], [12])],
  "is accepted if it ends after two responses": [fail(NOT_LEADER, [1, 12], [13])],
  "counts as one occurrence if it returns sooner": [flap(5, 1.9)],
  "is not forgotten if a brief occurrence follows a long one": [
    fail(NOT_LEADER, [1, 5, 12, 20], [13, 21]),
    `${WARNING}…4 times`,
  ],
  "does not end with a success on another partition": [
    (s) => fail(NOT_LEADER, [1, 2, 5])(s).produce(6, { partition: 1 }),
    ERROR,
  ],
  "does not end with another error": [
    (s) =>
      fail(NOT_LEADER, [1, 2, 5])(s).produce(6, { errorCode: ErrorCode.DUPLICATE_SEQUENCE_NUMBER }),
    ERROR,
  ],
  "is an error if a producer gives up for 3 s": [
    all(fail(NOT_ENOUGH_REPLICAS, [1]), (s) => s.lastUntil(4.1)),
    'error error-responses: Client "app" received NOT_ENOUGH_REPLICAS once for topic "orders"',
  ],
  "is accepted if the capture ends sooner": [
    all(fail(NOT_ENOUGH_REPLICAS, [1]), (s) => s.lastUntil(3.9)),
  ],
  "is a symptom of a replica that is offline": [
    fail(NOT_ENOUGH_REPLICAS, [1, 2, 5], [], { ...ONE, replicas: [1, 2], isr: [1] }),
    'error under-replicated: Broker 2 was offline, which left orders-0 under-replicated…Related: Client "app" received',
  ],
  "ends when a request without a topic succeeds": [(s) => {
    const member = new Consumer(s);
    for (const time of [1, 2, 5]) member.heartbeat(time, ErrorCode.NOT_COORDINATOR);
    member.heartbeat(6);
  }],
  "ends when a commit succeeds": [(s) => {
    const member = new Consumer(s);
    for (const time of [1, 2, 5]) member.commit(time, 1, { errorCode: ErrorCode.NOT_COORDINATOR });
    member.commit(6, 1);
  }],
  "names the group of a commit that it rejects": [(s) => {
    const member = new Consumer(s.bootstrap());
    for (const time of [1, 2, 5]) {
      member.commit(time, 1, { errorCode: ErrorCode.ILLEGAL_GENERATION });
    }
  }, `${ERROR}…for group "g" | …No later request succeeded. |`],
  "is an error if a tool's request times out and is not repeated": [
    (s) => createTopic(s.lastUntil(5).bootstrap(), 1, ErrorCode.REQUEST_TIMED_OUT),
    ERROR,
  ],
  "is accepted once for a tool otherwise": [
    (s) => createTopic(s.lastUntil(5).bootstrap(), 1, ErrorCode.NOT_CONTROLLER),
  ],
  "is accepted once in Metadata": [
    (s) => lookUp(s.lastUntil(5).bootstrap(), 1, "new", ErrorCode.LEADER_NOT_AVAILABLE),
  ],
  "does not end with an error for the whole request": [(s) => {
    const member = new Consumer(s);
    for (const time of [1, 2, 5]) member.fetch(time, 0, 0, { errorCode: NOT_LEADER });
    const response = { errorCode: ErrorCode.FETCH_SESSION_ID_NOT_FOUND, responses: [] };
    member.link.call(6, "Fetch", 11, { maxWaitMs: 0, minBytes: 0, topics: [] }, response);
  }, ERROR],
  "explains nothing else if a member has lost its place": [
    (s) => {
      const member = new Consumer(s).fetchOffset(0.5, 0);
      for (const time of [1, 2, 5]) {
        member.fetch(time, 0, 5).commit(time + 0.1, 5, { errorCode: ErrorCode.ILLEGAL_GENERATION });
      }
    },
    ERROR,
    "error stuck-consumer",
  ],
  "explains a consumer that cannot commit": [(s) => {
    const member = new Consumer(s).fetchOffset(0.5, 0);
    for (const time of [1, 2, 5]) {
      member.fetch(time, 0, 5).commit(time + 0.1, 5, { errorCode: ErrorCode.NOT_COORDINATOR });
    }
  }, `${ERROR}…Related: Group "g" is stuck at`],
  "is accepted if it returns every 130 s": [flap(5, 130)],
  "is accepted every 11 s, because the client may have moved to another leader": [
    fail(NOT_LEADER, [1, 12, 23]),
  ],
  "is an error every 9 s": [fail(NOT_LEADER, [1, 10, 19]), ERROR],
  "is counted across pauses if it is not about leaders": [
    fail(NOT_ENOUGH_REPLICAS, [1, 12, 23]),
    `${ERROR}…3 times`,
  ],
  "is no symptom of an eviction unless it is about the member": [
    (s) =>
      [1, 2, 5].reduce((c, time) => c.heartbeat(time, ErrorCode.NOT_COORDINATOR), new Consumer(s))
        .leave(6, "poll timeout"),
    ERROR,
    "warning rebalance-storm",
  ],
  "is accepted if it ends after two responses for too few replicas": [
    fail(NOT_ENOUGH_REPLICAS, [1, 12], [13]),
  ],
  "keeps its count after a long pause, once it is a warning": [
    fail(NOT_LEADER, [...every(3, 5, 1), 200], [...every(3, 5, 1.1), 201]),
    WARNING,
  ],
  "suggests no other topic": [
    (s) =>
      [1, 2, 5].reduce(
        (link, time) => lookUp(link, time, "order", ErrorCode.LEADER_NOT_AVAILABLE),
        s.bootstrap(),
      ),
    `${ERROR}…No later request succeeded. |`,
  ],
  "does not end with a success on another topic": [(s) => {
    const topicData = [{
      name: "logs",
      partitionData: [{
        index: 0,
        records: encodePlainBatch({ records: [{ timestamp: 0n, value: null }] }),
      }],
    }];
    fail(NOT_LEADER, [1, 2, 5])(s).call(
      6,
      "Produce",
      8,
      { acks: 1, timeoutMs: 0, topicData },
      { responses: [] },
    );
  }, ERROR],
  "does not end with a response that cannot be trusted": [
    (s) => fail(NOT_LEADER, [1, 2, 5])(s).produce(6).pad("server"),
    ERROR,
    "info incomplete-capture",
  ],
  "ends with a success whose request was not kept": [
    (s) => overflow(fail(NOT_LEADER, [1, 2, 5])(s), 6),
  ],
  "does not end for a group with an error for a partition": [(s) => {
    const member = new Consumer(s);
    const groups = [{ groupId: "g", errorCode: ErrorCode.NOT_COORDINATOR, topics: [] }];
    for (const time of [1, 2, 5]) member.link.call(time, "OffsetFetch", 8, { groups }, { groups });
    member.fetchOffset(6, -1, { errorCode: ErrorCode.UNSTABLE_OFFSET_COMMIT });
  }, ERROR],
  "ends for a whole Metadata response when the next one succeeds": [(s) => {
    const link = s.bootstrap();
    const response = { errorCode: ErrorCode.BROKER_NOT_AVAILABLE, brokers: [], topics: [] };
    for (const time of [1, 2, 5]) link.call(time, "Metadata", 13, { topics: [] }, response);
    link.ping(6);
  }],
  "states no size of the cluster without metadata": [
    (s) =>
      [1, 2, 5].reduce(
        (c, time) => c.heartbeat(time, ErrorCode.COORDINATOR_NOT_AVAILABLE),
        new Consumer(s),
      ),
    `${ERROR}…No later request succeeded. |`,
  ],
});

describeCases("a topic that does not exist", {
  "is an error if it is looked up twice": [miss([1, 2], 4.1), ERROR],
  "is accepted if the capture ends within 3 s": [miss([1, 2], 3.9)],
  "is not resolved by a lookup of another topic": [
    (s) => lookUp(miss([1, 2], 5)(s), 3, "logs", 0),
    ERROR,
  ],
  "is resolved by a lookup that succeeds": [(s) => lookUp(miss([1, 2], 5)(s), 3, "order", 0)],
  "is accepted while a client waits for the topic that it has created": [
    all(change("CreateTopics"), miss([1, 2], 5)),
  ],
  "is accepted while a client confirms that it has deleted the topic": [
    all(change("DeleteTopics"), miss([9, 10], 20)),
  ],
  "is an error if that client still looks for it 10 s later": [
    all(change("DeleteTopics"), miss([11, 12], 20)),
    ERROR,
  ],
  "is an error if another client has deleted it": [
    all(change("DeleteTopics", { client: "tool" }), miss([1, 2], 5)),
    ERROR,
  ],
  "is an error if the client has created another topic": [
    all(change("CreateTopics", { name: "logs" }), miss([1, 2], 5)),
    ERROR,
  ],
  "is an error if the client has failed to create it": [
    all(
      change("CreateTopics", { errorCode: ErrorCode.THROTTLING_QUOTA_EXCEEDED }),
      miss([1, 2], 5),
    ),
    ERROR,
  ],
  "is resolved if another client finds it": [(s) => {
    const link = s.lastUntil(9).connect(0, BROKER, { client: "early" });
    for (const time of [1, 2]) lookUp(link, time, "orders", ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    s.connect(3, BROKER).metadata(3.1, ONE);
  }],
  "is left out of an error about another topic if it is only a note": [
    (s) => lookUp(miss([1, 2], 5)(s), 1.5, "logs", ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
    `${ERROR}…2 times for topic "order" |`,
  ],
  "ends for one topic while another is still missing": [(s) => {
    const topics = [
      { name: "order", errorCode: 0, partitions: [] },
      { name: "logs", errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, partitions: [] },
    ];
    miss([1, 2], 5)(s).call(4, "Metadata", 4, { topics }, { brokers: [], topics });
  }],
  "is an error even if the response does not name it": [
    (s) =>
      [1, 2, 5].reduce(
        (c, time) => c.heartbeat(time, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
        new Consumer(s.bootstrap()),
      ),
    `${ERROR}…3 times for group "g"`,
  ],
  "is accepted once if it is looked up by its ID": [(s) => {
    const topics = [{
      name: null,
      topicId: "BBECAwQFBgcICQoLDA0ODw",
      errorCode: ErrorCode.UNKNOWN_TOPIC_ID,
      partitions: [],
    }];
    const brokers = [{ nodeId: 1, host: "10.0.0.1", port: 9092 }];
    s.bootstrap().call(1, "Metadata", 12, { topics }, { brokers, topics });
  }],
});

describeCases("message-too-large", {
  "reports the size of the batch that was rejected": [(s) => {
    const batch = (index: number, size: number) => ({
      index,
      records: encodePlainBatch({ records: [{ timestamp: 0n, value: new Uint8Array(size) }] }),
    });
    const topicData = [
      { name: "logs", partitionData: [batch(1, 30)] },
      { name: "orders", partitionData: [batch(0, 20), batch(1, 10)] },
    ];
    const partitionResponses = [{
      index: 1,
      errorCode: ErrorCode.MESSAGE_TOO_LARGE,
      baseOffset: -1n,
    }];
    s.bootstrap().call(
      1,
      "Produce",
      8,
      { acks: 1, timeoutMs: 0, topicData },
      { responses: [{ name: "orders", partitionResponses }] },
    );
  }, "error message-too-large…of 78 bytes"],
  "reports a batch whose request was not kept": [
    (s) => overflow(s.bootstrap(), 1, { errorCode: ErrorCode.MESSAGE_TOO_LARGE }),
    'error message-too-large: Topic "orders" rejected a batch as too large',
  ],
});

const DENIED = 'error authorization-failure: Client "app" is not authorized to access';

function denyListing(resourceTypes: number[]): Stage {
  const errorCode = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
  const response = { throttleTimeMs: 0, errorCode, configResources: [] };
  return (s) => s.bootstrap().call(1, "ListConfigResources", 1, { resourceTypes }, response);
}

describeCases("authorization-failure", {
  "accepts that a client may not probe for dynamic configs": [denyListing([9])],
  "counts a response once, and names only the topics that were denied": [
    (s) => {
      const errorCode = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
      const topics = [
        { name: "a", errorCode },
        { name: "b", errorCode },
        { name: "c", errorCode: 0 },
      ]
        .map((topic) => ({ ...topic, partitions: [] }));
      s.bootstrap().call(1, "Metadata", 4, { topics }, { brokers: [], topics });
    },
    'error authorization-failure: Client "app" is not authorized to access topic "a" and topic "b"',
  ],
  "names only the group that was denied": [(s) => {
    const groups = [
      { groupId: "a", errorCode: ErrorCode.GROUP_AUTHORIZATION_FAILED, topics: [] },
      { groupId: "b", topics: [] },
    ];
    s.bootstrap().call(1, "OffsetFetch", 8, { groups }, { groups });
  }, `${DENIED} group "a" |`],
  "reports a group and a transactional ID that no message names": [
    (s) =>
      s.bootstrap().initProducer(1, null, {}, ErrorCode.GROUP_AUTHORIZATION_FAILED)
        .initProducer(2, null, {}, ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED),
    'error authorization-failure: Client "app" is not authorized to access the cluster',
    'error authorization-failure: Client "app" is not authorized to access the cluster',
  ],
});

/** Starts a fetch session every 3 s, which then fails. The capture ends with such a failure. */
function loseSessions(errorCode: number, count = 6) {
  const request = { maxWaitMs: 500, minBytes: 1, topics: [] };
  return (s: Scenario) =>
    every(3, count, 1).reduce(
      (link, time) =>
        link.fetch(time, 500).call(time + 1, "Fetch", 11, request, { errorCode, responses: [] }),
      s.bootstrap(),
    );
}

describeCases("a fetch session that fails", {
  "is accepted twice": [loseSessions(ErrorCode.FETCH_SESSION_ID_NOT_FOUND, 2)],
  "is only a warning if it keeps being evicted": [
    loseSessions(ErrorCode.FETCH_SESSION_ID_NOT_FOUND),
    "warning error-responses…max.incremental.fetch.session.cache.slots",
  ],
  "has lost a request if its epoch is wrong": [
    loseSessions(ErrorCode.INVALID_FETCH_SESSION_EPOCH),
    "warning error-responses…lost or repeated",
  ],
  "has switched between names and IDs": [
    loseSessions(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR),
    "warning error-responses…between topic names and IDs",
  ],
});

/** Joins group `g` with a list of assignors. The group has chosen `range`. */
function offer(client: string, names: string[]): Stage {
  return (s) => {
    const errorCode = names.includes("range") ? 0 : ErrorCode.INCONSISTENT_GROUP_PROTOCOL;
    const protocols = names.map((name) => ({ name, metadata: new Uint8Array() }));
    const member = { groupId: "g", memberId: client, protocolType: "consumer" };
    const request = { ...member, sessionTimeoutMs: 45_000, protocols };
    const response = { ...member, errorCode, protocolName: "range", leader: "old", members: [] };
    s.resume(BROKER, client).call(1, "JoinGroup", 8, request, response);
  };
}

describeCases("members without a common assignor", {
  "are named with the assignors of each": [
    all(offer("old", ["range", "roundrobin"]), offer("new", ["cooperative-sticky"])),
    'error error-responses…Client "old" offered "range" and "roundrobin". Client "new" offered ' +
    '"cooperative-sticky". The group uses "range".',
  ],
});
