// A broker rejects a record batch that exceeds the topic's limit or its segment size.

import { formatCount, formatNumber } from "../../../capture/format.ts";
import { ApiKey, ErrorCode } from "../../../protocol/catalog/constants.ts";
import { formatName } from "../../text/strings.ts";
import { Evidence, Names, Table } from "../evidence.ts";
import type { Observations, Report, Rule } from "../rule.ts";
import type { Connection, ProducedBatch, Response } from "../traffic.ts";
import { joinSentences } from "../wording.ts";

/** Returns whether this rule reports an error code. */
export function isSizeError(apiKey: number | undefined, code: number): boolean {
  return apiKey === ApiKey.Produce &&
    (code === ErrorCode.MESSAGE_TOO_LARGE || code === ErrorCode.RECORD_LIST_TOO_LARGE);
}

class Rejections {
  readonly evidence = new Evidence();
  readonly clients = new Names();
  readonly errors = new Names();
  largest: ProducedBatch | undefined;
  exceedsSegment = false;
  /** Whether a batch may have had only one record, which a lower batch.size does not help. */
  hasLargeRecord = false;
}

export class MessageTooLarge implements Rule {
  readonly #topics: Table<string, Rejections>;

  constructor({ budget }: Observations) {
    this.#topics = new Table(budget);
  }

  onResponse({ client }: Connection, response: Response): void {
    const { errors, request, event } = response;
    for (const { code, name, topic: rawTopic = "", partition } of errors) {
      if (!isSizeError(event.apiKey, code)) continue;
      const topic = formatName(rawTopic);
      const state = this.#topics.getOrAdd(topic, () => new Rejections());
      if (request) state.evidence.cite(request.id);
      state.evidence.add(response);
      state.clients.add(client);
      state.errors.add(name);
      state.exceedsSegment ||= code === ErrorCode.RECORD_LIST_TOO_LARGE;
      const batch = request?.batches.find((b) => b.partition === partition && b.topic === topic);
      if (batch && batch.bytes > (state.largest?.bytes ?? 0)) state.largest = batch;
      state.hasLargeRecord ||= (batch?.records ?? 1) === 1;
    }
  }

  read(): Report[] {
    return [...this.#topics].map(([topic, state]) => {
      const { evidence, clients, errors, largest, exceedsSegment, hasLargeRecord } = state;
      const size = largest
        ? ` of ${evidence.count > 1 ? "up to " : ""}${formatNumber(largest.bytes)} bytes`
        : "";
      const batches = formatCount(evidence.count, "record batch", "es");
      return {
        kind: "message-too-large",
        severity: "error",
        title: `Topic ${topic} rejected ${batches}${size} as too large`,
        detail: joinSentences(
          `${clients.after("client")} received ${errors}.`,
          largest
            ? `The largest batch had ${formatCount(largest.records, "record")}.`
            : "The size is unknown, because the requests were not captured completely.",
          "Rejected records are not written, unless the producer splits the batch and retries.",
        ),
        advice: `Raise the topic's ${exceedsSegment ? "segment.bytes" : "max.message.bytes"}, or ` +
          (hasLargeRecord ? "compress or split the records." : "lower the producer's batch.size."),
        ...evidence.read(),
      };
    });
  }
}
