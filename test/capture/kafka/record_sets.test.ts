import { encodeRequestFrame } from "kafka-wire";
import { KafkaTracker, openBatches } from "kafka-wire/capture";
import { Produce, registry } from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { describe, expect, it } from "vitest";

describe("openBatches", () => {
  it("reveals record values only if redact is exactly false", async () => {
    const value = Uint8Array.of(1, 2, 3);
    const records = encodePlainBatch({ records: [{ value, timestamp: 0n }] });
    const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
    const request = { acks: 1, timeoutMs: 1_000, topicData };
    const frame = encodeRequestFrame(Produce, { correlationId: 1, clientId: "app" }, request, 9);
    const tracker = new KafkaTracker(registry);
    const events = [...tracker.push(0, "request", undefined, frame), ...tracker.end()];
    const event = events.find((event) => event.kind === "message")!;

    const readValue = async (redact: unknown) => {
      const opened = await openBatches(event, registry, { redact: redact as boolean });
      return opened.records?.[0]?.batches[0]?.records?.[0]?.value;
    };
    expect(await readValue(false)).toEqual(value);
    for (const redact of [undefined, true, null, 0, ""]) {
      expect(await readValue(redact)).toBe("«3 bytes»");
    }
  });
});
