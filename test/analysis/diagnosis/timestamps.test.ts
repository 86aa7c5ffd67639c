import { expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { readItems, selectPackets } from "../../capture/files/read_items.ts";
import { pcapFile, timeAt } from "../../support/capture_writer.ts";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import { diagnose, type ProduceOptions, Scenario } from "./scenario.ts";

/** When a scenario starts, in seconds since the epoch. */
const NOW = timeAt(0).seconds;
const DAY = 86_400;
const FOUND = 'timestamps-in-seconds: Records of topic "orders" have timestamps from 1970';

function send(timestampMs: number, options?: ProduceOptions): Stage {
  return (s) => s.bootstrap().produce(1, { timestampMs, ...options });
}

/** Reads up to 110, and then has to continue at `offset`, because the log starts at 500. */
function skipTo(offset: number, timestampMs: number): Stage {
  return (s) =>
    new Consumer(s, { client: "reader" }).join(0.1).fetchOffset(0.2, 100)
      .fetch(2, 100, 110, { timestampMs })
      .fetch(3, 110, 110, { errorCode: ErrorCode.OFFSET_OUT_OF_RANGE })
      .fetch(4, offset, offset, { start: 500, end: 900 });
}

describeCases("timestamps-in-seconds", {
  "reports a producer that passes the current time in seconds": [
    send(NOW),
    `warning ${FOUND}…Client "app" sent timestamps such as 1,700,000,000.…1970-01-20.…2023-11-14.`,
  ],
  "reports seconds from some months ago": [send(NOW - 300 * DAY), `warning ${FOUND}`],
  "only notes them with acks=0": [send(NOW, { acks: 0 }), `info ${FOUND}…With acks=0`],
  "warns if only some of them are sent with acks=0": [
    all(send(NOW, { acks: 0 }), send(NOW)),
    `warning ${FOUND}`,
  ],
  "accepts the current time in milliseconds": [send(NOW * 1_000)],
  "accepts old records that are mirrored": [send((NOW - 5_000 * DAY) * 1_000)],
  "accepts records without a timestamp": [send(-1)],
  "accepts a timestamp of 0": [send(0)],
  "accepts small, made-up timestamps": [all(send(1_000), send(1_234_567_890))],
  "accepts a topic with LogAppendTime": [send(NOW, { logAppendTimeMs: NOW * 1_000 })],
  "leaves rejected records to the error": [
    send(NOW, { errorCode: ErrorCode.INVALID_TIMESTAMP }),
    "error error-responses",
  ],
  "explains skipped records, even without the producer's traffic": [
    skipTo(900, NOW),
    `error ${FOUND}…Client "reader" fetched…Related: Group "g" skipped 790 offsets on orders-0.…| Make`,
  ],
});

it("accepts small timestamps in a capture whose own clock starts in 1970", async () => {
  const scenario = new Scenario();
  send(1_000)(scenario);
  const packets = selectPackets(readItems(scenario.toFile()))
    .map((packet) => ({ ...packet, t: { ...packet.t!, seconds: packet.t!.seconds - NOW } }));
  expect((await diagnose(pcapFile(packets))).read()).toEqual([]);
});

describeCases("the advice for records that retention has deleted", {
  "has a reset if the consumer has also skipped records that are left": [
    skipTo(900, NOW * 1_000),
    "error skipped-records…| Reset the group's offsets…Keep records",
  ],
  "has no reset if the consumer continues at the start of the log": [
    skipTo(500, NOW * 1_000),
    "error skipped-records…| Keep records for longer",
    "info consumer-lag",
  ],
});
