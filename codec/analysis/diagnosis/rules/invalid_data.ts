// A client or a broker sends a corrupt record batch or a malformed message.
//
// Batches are usually not opened, so a right checksum does not prove that their records are valid.
// That is why this rule has no check to pass.

import { type BatchLocation, type Defect, findDefects } from "../../../capture/defects.ts";
import type { Direction } from "../../../capture/event.ts";
import { toArgument } from "../../../platform/shell.ts";
import { type FrameEvent, getTopicNameOrId } from "../../event_fields.ts";
import { nameCorruptBatch } from "../../text/records.ts";
import { quoteName } from "../../text/strings.ts";
import type { Response } from "../../traffic/connections.ts";
import { type Connection, Evidence, type Moment, type Request } from "../../traffic/evidence.ts";
import { formatDecodeCommand } from "../advice.ts";
import { type Link, type Report, Rule } from "../rule.ts";
import { formatTimes, joinSentences } from "../wording.ts";

const BATCH_ADVICE: Readonly<Record<Direction, string>> = {
  request: "Check how the producer's library computes the checksum and the length of a batch, " +
    "and any proxy that changes batches.",
  response: "Verify the checksums on the broker, by passing the partition's directory to " +
    "kafka-wire decode --filter malformed. If the log is corrupt, check the disk, and move " +
    "the leadership to an intact replica. Otherwise, suspect a proxy or the network.",
};
const MESSAGE_ADVICE = "Check the sender's encoder, and any proxy that changes messages.";

/** The first defect in the batches of one partition, or in one type of message, and its repeats. */
interface Observation extends Defect {
  readonly direction: Direction;
  /** Such as `Fetch v11 response`. */
  readonly message: string;
  readonly server: Connection["server"];
  readonly evidence: Evidence;
  /** Where the latest of the corrupt batches ends, if that is known. */
  lastOffset?: bigint | undefined;
  /** Whether it is a single response after a gap, which may be paired with the wrong request. */
  isDoubtful?: boolean;
}

export class InvalidData extends Rule {
  readonly check = undefined;
  readonly #observations = this.createTable<string, Observation>();

  onRequest(_connection: Connection, request: Request, event: FrameEvent): void {
    this.#add(event, request);
  }

  onResponse(_connection: Connection, response: Response): void {
    this.#add(response.event, response);
  }

  read(): Report[] {
    return [...this.#observations.values()].filter(({ isDoubtful }) => !isDoubtful)
      .map((observation) => this.#describe(observation));
  }

  #add(event: FrameEvent, moment: Required<Moment>): void {
    const { apiName, version, direction } = event;
    const { server } = moment.connection;
    for (const { problem, batch } of findDefects(event)) {
      const message = `${apiName} v${version} ${direction}`;
      const subject = batch
        ? `${quoteName(batch.topicId ?? batch.topic ?? "")} ${batch.partition}`
        : message;
      const observation = this.#observations.getOrAdd(
        `${server.name} ${direction} ${subject}`,
        () => ({ problem, batch, direction, message, server, evidence: new Evidence() }),
      );
      observation.evidence.add(moment);
      observation.lastOffset = batch?.lastOffset;
      observation.isDoubtful = !batch && direction === "response" &&
        observation.evidence.count === 1 && this.traffic.losses.hasGap(moment.connection);
    }
  }

  #describe(observation: Observation): Report {
    const { problem, batch, direction, message, server, evidence } = observation;
    const clients = evidence.clients.after("client");
    const broker = this.traffic.cluster.describe(server);
    const [sender, receiver] = direction === "request" ? [clients, broker] : [broker, clients];
    const subject = batch
      ? nameCorruptBatch({ ...batch, topic: this.#findName(batch) })
      : `malformed ${message}`;
    const filter = toArgument`id==${evidence.read().events[0]!}`;
    return {
      kind: batch ? "corrupt-batch" : "malformed-message",
      // A message can also look malformed because a fork of Kafka has changed its schema.
      severity: batch ? "error" : "warning",
      title: joinSentences(`${sender} sent a ${subject}`),
      detail: joinSentences(
        `It cannot be read: ${problem}.`,
        `It was sent to ${receiver}${batch ? ` in a ${message}` : ""}.`,
        evidence.count > 1 && `That happened ${formatTimes(evidence.count)}.`,
      ),
      advice: `${
        batch ? BATCH_ADVICE[direction] : MESSAGE_ADVICE
      } This command prints the message.`,
      command: formatDecodeCommand(this.context.input, { filter, details: "all" }),
      evidence,
      refutableBy: [],
      explains: direction === "request" ? ["rejections"] : this.#listEffects(observation),
    };
  }

  /** The capture may have revealed the name only after the batch. */
  #findName({ topic, topicId }: BatchLocation): string | undefined {
    const name = topic ?? this.traffic.topicIds.resolve(topicId ?? "");
    return name === topicId ? undefined : name;
  }

  /** Links a fetched batch to the consumers that received it and have not committed past it. */
  #listEffects({ batch = {}, lastOffset, evidence }: Observation): Link[] {
    const { offsets, topicIds } = this.traffic;
    const log = offsets.findLog(
      topicIds.resolve(getTopicNameOrId(batch) ?? ""),
      batch.partition ?? -1,
    );
    const clients = [...evidence.connections].map(({ clientKey }) => clientKey);
    return [...log?.consumers.values() ?? []].flatMap(
      ({ client, committed = 0, group }): Link[] => {
        if (!clients.includes(client?.key!) || committed > (lastOffset ?? Infinity)) return [];
        if (group === undefined) return ["connections"];
        return ["connections", `group ${quoteName(group)}`, `restarts ${quoteName(group)}`];
      },
    );
  }
}
