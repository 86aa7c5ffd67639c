import { expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { response } from "../../capture/support/frames.ts";
import { concat } from "../../support/bytes.ts";
import { createBatch, toFetched, toProduced, withWrongChecksum } from "../batches.ts";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import { BROKER, diagnose, every, type Link, Scenario } from "./scenario.ts";

const VALID = createBatch(100);
const CORRUPT = withWrongChecksum(VALID);
const FETCHED = "error corrupt-batch: Broker 1 at 10.0.0.1:9092 sent a corrupt batch in orders-0 " +
  "at offset 100 | It cannot be read: wrong checksum.";
const PRODUCED = 'error corrupt-batch: Client "app" sent a corrupt batch in orders-0 | ';
const INCOMPLETE = "info incomplete-capture";

function fetch(link: Link, time: number, records: Uint8Array, fetchOffset = 100n): Link {
  const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1_000 }];
  const request = { maxWaitMs: 500, minBytes: 1, topics: [{ topic: "orders", partitions }] };
  return link.call(time, "Fetch", 11, request, toFetched(records));
}

function produce(link: Link, time: number, records: Uint8Array, errorCode: number): Link {
  const responses = [{
    name: "orders",
    partitionResponses: [{ index: 0, errorCode, baseOffset: -1n }],
  }];
  return link.call(time, "Produce", 7, toProduced(records), { responses });
}

/** A consumer starts over at offset 100 every 3 s. */
function loop(records: Uint8Array, group = "g"): Stage {
  return (s) => {
    const { link } = new Consumer(s, { group, client: group }).fetchOffset(1, 100);
    for (const time of every(3, 10, 2)) fetch(link, time, records);
  };
}

const bootstrap: Stage = (s) => s.bootstrap();

describeCases("a corrupt batch in a Fetch response", {
  "is reported with its place and its sender": [
    (s) => fetch(s.bootstrap(), 1, CORRUPT),
    `${FETCHED} It was sent to client "app" in a Fetch v11 response. | Verify the checksums`,
  ],
  "explains a consumer that is stuck at it": [
    all(bootstrap, loop(CORRUPT)),
    `${FETCHED}…10 times. Related: Group "g" is stuck at offset 100 of orders-0. | Verify`,
  ],
  "explains a consumer that is stuck at its last record": [
    (s) => {
      const { link } = new Consumer(s.bootstrap()).fetchOffset(1, 102);
      const batch = withWrongChecksum(createBatch(100, 3));
      for (const time of every(3, 10, 2)) fetch(link, time, batch, 102n);
    },
    `${FETCHED}…Related: Group "g" is stuck at offset 102`,
  ],
  "is reported after a gap": [
    (s) => fetch(s.bootstrap().addLoss(0.5), 1, CORRUPT),
    FETCHED,
    INCOMPLETE,
  ],
  "does not explain a group that has received a valid copy": [
    all(bootstrap, loop(CORRUPT), loop(VALID, "h")),
    FETCHED,
    'error stuck-consumer: Group "h"',
  ],
  "does not explain a group that has committed past it": [
    (s) => {
      const consumer = new Consumer(s.bootstrap()).fetchOffset(0.5, 100);
      fetch(consumer.link, 1, CORRUPT);
      consumer.commit(1.5, 101);
      for (const time of every(3, 10, 2)) consumer.fetch(time, 101, 105);
    },
    FETCHED,
    'error stuck-consumer: Group "g" is stuck at offset 101',
  ],
});

describeCases("a consumer that cannot get past a corrupt batch", {
  "is not advised to make its handler faster": [
    (s) => {
      const consumer = new Consumer(s.bootstrap()).fetchOffset(0.5, 100);
      fetch(consumer.link, 1, CORRUPT);
      consumer.fetch(2, 101, 110, { end: 900 });
    },
    `${FETCHED}…Related: Group "g"…behind…| Verify the checksums`,
  ],
});

describeCases("a corrupt batch in a Produce request", {
  "explains CORRUPT_MESSAGE": [
    (s) => produce(s.bootstrap(), 1, CORRUPT, ErrorCode.CORRUPT_MESSAGE),
    `${PRODUCED}It cannot be read: wrong checksum.…Related: …CORRUPT_MESSAGE…| Check how…checksum`,
  ],
  "explains INVALID_RECORD": [
    (s) => produce(s.bootstrap(), 1, VALID.subarray(0, -5), ErrorCode.INVALID_RECORD),
    `${PRODUCED}It cannot be read: the batch ends…Related: …INVALID_RECORD`,
  ],
  "is reported if the broker drops it in silence, after a valid one": [
    (s) => produce(s.bootstrap(), 1, concat(VALID, VALID.subarray(0, -5)), ErrorCode.NONE),
    PRODUCED,
  ],
  "explains connections that are closed with acks=0": [
    (s) =>
      every(2, 3, 1).map((time) =>
        s.connect(time, BROKER).call(time + 0.1, "Produce", 7, toProduced(CORRUPT, 0))
          .close(time + 0.2, "server")
      ),
    `${PRODUCED}…Related: Connections…are closed after Produce requests with acks=0`,
  ],
  "does not explain the errors of another producer": [
    (s) => {
      produce(s.bootstrap(), 1, CORRUPT, ErrorCode.NONE);
      produce(s.bootstrap(), 2, VALID, ErrorCode.INVALID_RECORD);
    },
    PRODUCED,
    "error error-responses…| A compacted topic needs a key",
  ],
  "is the first advice for CORRUPT_MESSAGE, even if the capture has it intact": [
    (s) => produce(s.bootstrap(), 1, VALID, ErrorCode.CORRUPT_MESSAGE),
    "error error-responses…| A batch has a wrong checksum",
  ],
});

/** A Metadata v1 request and a response to it, which both end in the length of their first array. */
const SHORT_REQUEST = Uint8Array.of(0, 0, 0, 11, 0, 3, 0, 1, 0, 0, 0, 9, 255, 255, 0);
const SHORT_RESPONSE = Uint8Array.of(0, 0, 0, 5, 0, 0, 0, 3, 0);

const respondBadly: Stage = (s) =>
  s.bootstrap().call(1, "Metadata", 1, { topics: [] }).write(1.1, "server", SHORT_RESPONSE);

describeCases("a malformed message", {
  "is not taken for a missing login if the broker closes the connection": [
    (s) => s.connect(0, BROKER).write(1, "client", SHORT_REQUEST).close(1.1, "server"),
    'warning malformed-message: Client "app" sent a malformed Metadata v1 request | …topics',
    INCOMPLETE,
  ],
  "is reported if the broker sent it": [
    respondBadly,
    "warning malformed-message: Broker 1 at 10.0.0.1:9092 sent a malformed Metadata v1 response",
    INCOMPLETE,
  ],
  "is reported if another connection lost packets": [
    all(respondBadly, (s) => s.addLoss(0.9)),
    "warning malformed-message",
    INCOMPLETE,
  ],
  "is not reported if it is a response after a gap, which may belong to another request": [
    (s) => {
      const link = s.bootstrap().addLoss(0.5).call(1, "Metadata", 1, { topics: [] });
      link.write(1.1, "server", response(6, Uint8Array.of(0)));
    },
    INCOMPLETE,
  ],
  "is reported if it is a response after a gap, and the next one is malformed too": [
    (s) => {
      const link = s.bootstrap().addLoss(0.5);
      for (const [time, id] of [[30, 6], [40, 7]] as const) {
        link.call(time, "Metadata", 1, { topics: [] });
        link.write(time + 0.1, "server", response(id, Uint8Array.of(0)));
      }
    },
    "warning malformed-message: Broker 1…malformed Metadata v1 response…That happened 2 times.",
    INCOMPLETE,
  ],
  "is reported if it is a request, and a frame lies between it and the gap": [
    (s) => s.bootstrap().addLoss(0.5).write(1, "client", SHORT_REQUEST),
    "warning malformed-message",
    INCOMPLETE,
  ],
});

describeCases("data that cannot be examined", {
  "includes a frame with a negative size": [
    (s) => s.bootstrap().write(1, "client", new Uint8Array(20).fill(255)),
    `${INCOMPLETE}…had a frame size that is negative`,
  ],
  "includes records that an export has masked": [
    (s) => fetch(s.bootstrap(), 1, VALID.map(() => "*".charCodeAt(0))),
    `${INCOMPLETE}…1 message had record batches that were not read.`,
  ],
  "does not include a batch that the fetch size has cut off": [
    (s) => fetch(s.bootstrap(), 1, concat(VALID, VALID.subarray(0, -5))),
  ],
});

it("notes the batches beyond a limit, and trailing bytes even without redaction", async () => {
  const scenario = new Scenario();
  fetch(scenario.bootstrap(), 1, concat(VALID, CORRUPT)).ping(2).pad("client");
  const options = { redact: false, limits: { messageRecords: 1 } };
  expect((await diagnose(scenario.toFile(), options)).read().map(({ detail }) => detail)).toEqual([
    "1 message had record batches that were not read. 1 message could not be decoded.",
  ]);
});

it("a topic that has only an ID is not given that as its name", async () => {
  const topicId = "7kfPnw39Tg2pabCvwJWT1A";
  const scenario = new Scenario();
  const partitions = [{ partitionIndex: 0, highWatermark: 101n, records: CORRUPT }];
  const request = { maxWaitMs: 500, minBytes: 1, topics: [] };
  scenario.bootstrap().call(1, "Fetch", 13, request, { responses: [{ topicId, partitions }] });
  const events = await Array.fromAsync(decodeCapture(scenario.toFile(), registry));
  const sets = events.flatMap((event) => event.kind === "message" ? event.records ?? [] : []);
  expect(sets.map((set) => [set.topic, set.topicId])).toEqual([[undefined, topicId]]);
  expect((await diagnose(scenario.toFile())).read()[0]!.title)
    .toContain(`a corrupt batch in partition 0 of topic ID ${topicId} at offset 100`);
});
