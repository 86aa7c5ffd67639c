// Plays a scenario on one side. All waiting is here, so that both sides wait for the same things.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { eventually } from "../../support/eventually.ts";
import {
  type AssignedPartition,
  ClientFailure,
  type Driver,
  type GroupOffset,
  type ListenerCall,
  type ReceivedRecord,
  type SendResult,
} from "./driver.ts";
import {
  formatAssignment,
  formatDeliveries,
  formatListenerCalls,
  formatMetadata,
  formatRecords,
  formatSendResults,
} from "./format.ts";
import type { Stage } from "./stage.ts";
import type { Command, Place, Properties, Scenario, Step } from "./steps.ts";

/** What a step has shown. Only `text` is compared. */
export interface Observation {
  readonly text: string;
  readonly errorMessage?: string;
}

type FullStep<Name = Step["do"]> = Step & Required<Place> & { readonly do: Name; by: string };

interface OpenClient {
  readonly kind: "openProducer" | "openConsumer" | "openShareConsumer" | "openAdmin";
  readonly properties: Properties;
  readonly isSubscribed: boolean;
  /** The last successful step that has changed its topics. */
  readonly change?: FullStep<"subscribe">;
}

/** The driver of the side that is playing, and that of the other side. */
export interface Drivers {
  readonly own: Driver;
  readonly other: Driver;
}

const POLL_MS = 100;
/** A step that takes longer fails the test, even if it does so on both sides. */
const STEP_LIMIT_MS = 60_000;

const PRODUCER_STEPS: readonly Step["do"][] = [
  "openProducer",
  "send",
  "startSending",
  "awaitSent",
  "flush",
  "beginTransaction",
  "commitTransaction",
  "abortTransaction",
];

const ADMIN_STEPS: readonly Step["do"][] = [
  "openAdmin",
  "listOffset",
  "resetOffset",
  "describeOffset",
];

/** The properties of a client, unless its step sets them. */
const DEFAULTS: { readonly [kind in OpenClient["kind"]]: Properties } = {
  openProducer: {},
  openAdmin: {},
  openConsumer: {
    "group.id": "~group",
    "auto.offset.reset": "earliest",
    "isolation.level": "read_committed",
    "enable.auto.commit": false,
    // When an automatic commit happens must not depend on the speed of the machine.
    "auto.commit.interval.ms": 3_600_000,
    "max.poll.records": 1,
    "fetch.max.wait.ms": POLL_MS,
  },
  openShareConsumer: { "group.id": "~group", "fetch.max.wait.ms": POLL_MS },
};

/** Returns what each step has shown. `prefix` replaces the `~` of the scenario. */
export async function play(
  scenario: Scenario,
  drivers: Drivers,
  stage: Stage,
  prefix: string,
): Promise<Observation[]> {
  const { records = [0], steps } = scenario;
  const topic = `${prefix}orders`;
  await stage.createTopic(topic, records.length);
  for (const [partition, count] of records.entries()) {
    await stage.write({ topic, partition }, count);
  }

  const interpreter = new Interpreter(drivers, stage, prefix);
  const observations: Observation[] = [];
  try {
    for (const step of steps) {
      const { text, ...details } = await interpreter.observe(step).catch((cause) => {
        const name = `${observations.length + 1} (${step.do})`;
        throw new Error(`Step ${name} has not completed for ${prefix}: ${cause}`, { cause });
      });
      observations.push({ text: text.replaceAll(prefix, ""), ...details });
    }
  } finally {
    await interpreter.closeClients();
  }
  return observations;
}

function getDefaultClient(step: Step): string {
  if (PRODUCER_STEPS.includes(step.do)) return "producer";
  return ADMIN_STEPS.includes(step.do) ? "admin" : "consumer";
}

/** Returns whether these are the topics of a step. Those of a pattern only have to match it. */
function isResultOf(
  { topics, pattern }: FullStep<"subscribe">,
  actual: readonly string[],
): boolean {
  if (pattern) return actual.every((topic) => new RegExp(pattern).test(topic));
  return isDeepStrictEqual(new Set(topics), new Set(actual));
}

class Interpreter {
  readonly #drivers: Drivers;
  readonly #stage: Stage;
  readonly #prefix: string;
  readonly #groupId: string;
  readonly #clients = new Map<string, OpenClient>();
  /** The names of the clients that the other side's driver runs. */
  readonly #guests = new Set<string>();
  /** The records of the current step. An error does not hide those that came before it. */
  #records: ReceivedRecord[] = [];
  #deadlineMs = 0;

  constructor(drivers: Drivers, stage: Stage, prefix: string) {
    this.#drivers = drivers;
    this.#stage = stage;
    this.#prefix = prefix;
    this.#groupId = `${prefix}group`;
  }

  async observe(step: Step): Promise<Observation> {
    this.#records = [];
    this.#deadlineMs = Date.now() + STEP_LIMIT_MS;
    const by = step.by ?? getDefaultClient(step);
    try {
      return { text: await this.#perform({ ...this.#complete(step), by }) ?? "ok" };
    } catch (error) {
      if (!(error instanceof ClientFailure)) throw error;
      const before = this.#records.length > 0 ? `${formatRecords(this.#records)}, then ` : "";
      return { text: `${before}error ${error.kind}`, errorMessage: error.message };
    }
  }

  async closeClients(): Promise<void> {
    const closing = [...this.#clients.keys()]
      .map((by) => this.#run(by, { do: "close", timeoutMs: 1_000 }));
    await Promise.allSettled(closing);
  }

  async #perform(step: FullStep): Promise<string | void> {
    const stage = this.#stage;
    const { by } = step;
    switch (step.do) {
      case "createTopic":
        return await stage.createTopic(step.topic, step.partitions ?? 1, step.configs);
      case "deleteTopic":
        return await stage.admin.deleteTopics([step.topic]);
      case "addPartition":
        return await stage.addPartition(step.topic);
      case "write":
        return await stage.write(step, step.count);
      case "deleteRecords":
        return await stage.deleteRecords(step, step.before);
      case "configureGroup":
        return await stage.configureGroup(this.#groupId, step.configs);
      case "deny":
        return await stage.deny(
          step.resource,
          step.resource === "TOPIC" ? step.topic : this.#groupId,
        );
      case "removeMember":
        return await stage.removeMember(this.#groupId, by);
      case "awaitEmptyGroup":
        return await eventually(async () => assert.deepEqual(await this.#listMembers(), []));
      case "sleep":
        return await sleep(step.ms);
      case "members":
        return (await this.#listMembers()).join(", ") || "none";
      case "groupState":
        return (await stage.admin.describeGroup(this.#groupId)).state;
      case "log":
        await stage.awaitMarkers(this.#prefix);
        return await stage.formatLog(step);
      case "groupOffsets":
        await stage.awaitMarkers(this.#prefix);
        return await stage.formatGroupOffsets(this.#groupId, step.epochs);

      case "openProducer":
      case "openConsumer":
      case "openShareConsumer":
      case "openAdmin":
        return await this.#open(step);
      case "subscribe": {
        await this.#run(by, step);
        const client = this.#clients.get(by);
        if (client) this.#clients.set(by, { ...client, change: step });
        return;
      }
      case "close":
        this.#clients.delete(by);
        return void await this.#run(by, step);
      case "send":
        await this.#perform({ ...step, do: "startSending" });
        return await this.#perform({ ...step, do: "awaitSent" });
      case "startSending": {
        const records = step.records.map((record) => ({ topic: step.topic, ...record }));
        return void await this.#run(by, { ...step, records });
      }
      case "awaitSent":
        return formatSendResults(await this.#run<SendResult[]>(by, step));
      case "beginTransaction":
        return void await this.#run(by, step.input ? { ...step, input: `~${step.input}` } : step);
      case "take":
        while (this.#records.length === 0) await this.#poll(by);
        return this.#clients.get(by)?.kind === "openShareConsumer"
          ? formatDeliveries(this.#records)
          : formatRecords(this.#records);
      case "poll":
        return formatRecords(await this.#run<ReceivedRecord[]>(by, step));
      case "read":
        return await this.#read(step);
      case "drain":
        return await this.#drain(step);
      case "beginRebalance":
        return await this.#beginRebalance(by);
      case "rebalance":
        return await this.#rebalance(step);
      case "assignment":
        return formatAssignment(await this.#run<AssignedPartition[]>(by, step));
      case "listenerCalls": {
        const calls = await this.#run<ListenerCall[]>(by, step);
        return formatListenerCalls(calls.filter((it) => step.includeEmpty || it.partitions[0]));
      }
      case "position":
      case "committed":
      case "listOffset":
      case "lag":
        return `${await this.#run(by, step) ?? "none"}`;
      case "metadata":
        return formatMetadata(await this.#run<string | null>(by, step));
      case "resetOffset":
        return void await this.#run(by, { group: "~group", ...step });
      case "describeOffset": {
        const found = await this.#run<GroupOffset | null>(by, { group: "~group", ...step });
        return found ? `${found.offset} ${formatMetadata(found.metadata)}` : "none";
      }
      default:
        return void await this.#run(by, step);
    }
  }

  async #open(step: FullStep<OpenClient["kind"]>): Promise<void> {
    const { ports } = this.#stage;
    const given = step.properties ?? {};
    const isClassic = step.do === "openConsumer" && given["group.protocol"] !== "consumer";
    const properties = Object.fromEntries(
      Object.entries({
        "bootstrap.servers": `127.0.0.1:${given["sasl.mechanism"] ? ports.sasl : ports.plaintext}`,
        "client.id": step.by,
        ...DEFAULTS[step.do],
        ...isClassic && { "heartbeat.interval.ms": 200 },
        ...given,
      }).filter(([, value]) => value !== null),
    );
    let command: Command = { ...step, properties };
    if (command.do === "openConsumer") {
      if (command.isFromOtherSide) this.#guests.add(step.by);
      const listeners = Object.entries(command.listeners ?? {})
        .map(([name, commands]) => [name, commands.map((it) => this.#complete(it))]);
      command = { topics: [step.topic], ...command, listeners: Object.fromEntries(listeners) };
    }
    await this.#run(step.by, command);
    const isSubscribed = step.do === "openConsumer" && !step.partitions;
    this.#clients.set(step.by, { kind: step.do, properties, isSubscribed });
  }

  async #read({ by, count, contents }: FullStep<"read">): Promise<string> {
    await this.#stage.awaitMarkers(this.#prefix);
    if (count === undefined) {
      // The last poll is always an empty one, which would show a record too many.
      while ((await this.#poll(by)).length > 0 || !await this.#isAtEnd(by));
    } else {
      while (this.#records.length < count) await this.#poll(by);
    }
    await this.#run(by, { do: "finish" });
    return formatRecords(this.#records, contents);
  }

  async #isAtEnd(by: string): Promise<boolean> {
    const isReadCommitted =
      this.#clients.get(by)?.properties["isolation.level"] === "read_committed";
    const assignment = await this.#run<AssignedPartition[]>(by, { do: "assignment" });
    for (const { topic, partition } of assignment.filter((it) => !it.isPaused)) {
      const position = await this.#run(by, {
        do: "position",
        topic,
        partition,
        timeoutMs: POLL_MS,
      });
      if (position !== await this.#stage.findEnd({ topic, partition }, isReadCommitted)) {
        return false;
      }
    }
    return assignment.length > 0;
  }

  async #drain({ by, topic, outcomes = {}, contents }: FullStep<"drain">): Promise<string> {
    await this.#stage.awaitMarkers(this.#prefix);
    const isExplicit =
      this.#clients.get(by)?.properties["share.acknowledgement.mode"] === "explicit";
    for (;;) {
      const records = await this.#poll(by);
      for (const { offset, deliveryCount } of isExplicit ? records : []) {
        const outcome = outcomes[offset]?.[deliveryCount - 1] ?? "accept";
        await this.#run(by, { do: "acknowledge", offset, outcome });
      }
      if (records.length > 0) continue;
      const offsets = (await this.#describeGroup())?.offsets.filter((it) => it.topic === topic) ??
        [];
      if (offsets.length > 0 && offsets.every(({ lag }) => lag === 0n)) break;
    }
    return formatDeliveries(this.#records, contents);
  }

  async #beginRebalance(by: string): Promise<void> {
    while (!(await this.#listMembers()).includes(by)) {
      this.#checkDeadline();
      await this.#run(by, { do: "idle" });
    }
  }

  async #rebalance({ topic }: FullStep): Promise<void> {
    const names = [...this.#clients].filter(([, it]) => it.isSubscribed).map(([name]) => name);
    // Java's members must poll at the same time, because each waits for the others to join.
    const idle = () => Promise.all(names.map((by) => this.#run(by, { do: "idle" })));
    do {
      this.#checkDeadline();
      await idle();
    } while (!await this.#isBalanced(names, topic));
    // A listener can still be due when the assignment is already visible.
    await idle();
  }

  /** Returns whether the coordinator and the members agree on an assignment of all partitions. */
  async #isBalanced(names: readonly string[], requiredTopic: string): Promise<boolean> {
    const group = await this.#describeGroup();
    if (group?.state !== "Stable" || group.members.length !== names.length) return false;
    // After `subscribe`, the group is stable with the old topics until it learns of the new ones.
    for (const { clientId, topics } of group.members) {
      const change = this.#clients.get(clientId)?.change;
      if (change && !isResultOf(change, topics)) return false;
    }
    const format = (partitions: readonly Required<Place>[]) =>
      formatAssignment(partitions.map((it) => ({ ...it, isPaused: false })));
    let unassigned = 0;
    for (const topic of new Set([requiredTopic, ...group.members.flatMap((it) => it.topics)])) {
      unassigned += await this.#stage.countPartitions(topic);
    }
    for (const { clientId, partitions } of group.members) {
      if (!names.includes(clientId)) return false;
      const own = await this.#run<AssignedPartition[]>(clientId, { do: "assignment" });
      if (format(own) !== format(partitions)) return false;
      unassigned -= partitions.length;
    }
    return unassigned === 0;
  }

  async #listMembers(): Promise<string[]> {
    const { members } = await this.#stage.admin.describeGroup(this.#groupId);
    return members.map(({ clientId }) => clientId).sort();
  }

  /** Returns `undefined` until the first member has created the group. */
  #describeGroup() {
    return this.#stage.admin.describeGroup(this.#groupId).catch(() => undefined);
  }

  async #poll(by: string): Promise<ReceivedRecord[]> {
    this.#checkDeadline();
    const records = await this.#run<ReceivedRecord[]>(by, { do: "poll", timeoutMs: POLL_MS });
    this.#records.push(...records);
    return records;
  }

  #checkDeadline(): void {
    if (Date.now() < this.#deadlineMs) return;
    throw new Error(`it is still waiting, and has received ${formatRecords(this.#records)}`);
  }

  async #run<Result>(by: string, command: Command): Promise<Result> {
    const driver = this.#drivers[this.#guests.has(by) ? "other" : "own"];
    // The clients of all scenarios share a driver, so their names have the prefix too.
    return await driver.run(this.#prefix + by, this.#complete(command)) as Result;
  }

  /** Fills in the default topic and partition, and the prefix. */
  #complete<Given extends Place>(step: Given): Given & Required<Place> {
    const json = JSON.stringify({ topic: "~orders", partition: 0, ...step });
    return JSON.parse(json.replaceAll("~", this.#prefix));
  }
}
