// Runs the steps one after another, each with a time limit, and then deletes what they have created.

import { ClientError, ErrorCode } from "kafka-wire";
import type { ClientProperties } from "../../codec/client/properties/read.ts";
import { ADVICE } from "../../codec/client/errors/advice.ts";
import { hasErrorCode } from "../../codec/client/errors/client_error.ts";
import { Session, type Site } from "./session.ts";
import { STEPS } from "./steps.ts";

const PARTITION_COUNT = 3;
/** Longer than the session of a member that could not leave its group. */
const CLEAN_UP_TIMEOUT_MS = 60_000;
const CLEAN_UP_RETRY_MS = 1_000;

export interface Plan {
  readonly options: ClientProperties;
  /** The start of every name that the run makes up. */
  readonly prefix: string;
  readonly existingTopic: string | undefined;
  readonly skipped: readonly string[];
  readonly timeoutMs: number;
}

export interface Outcome {
  readonly name: string;
  readonly result: "works" | "not supported" | "failed" | "left out";
  readonly detail?: string | undefined;
}

/** Yields the outcome of each step. After `interrupt`, it only cleans up. */
export async function* runSteps(plan: Plan, interrupt: AbortSignal): AsyncGenerator<Outcome> {
  const { options, prefix, existingTopic, skipped, timeoutMs } = plan;
  const created = { topics: new Set<string>(), groups: new Set<string>() };
  const site: Site = { options, topic: existingTopic ?? prefix, partitions: [], created };
  const run = (name: string, action: Action, limitMs: number, signal?: AbortSignal) =>
    runStep(name, new Session(site, `${prefix}-${name}`), action, limitMs, signal);

  try {
    let setUp = await run("connect", connect, timeoutMs, interrupt);
    yield setUp;
    if (setUp.result === "works" && !interrupt.aborted) {
      // An interrupt does not end this step, because a creation could then overtake the deletion.
      setUp = await run("topic", existingTopic === undefined ? createTopic : findTopic, timeoutMs);
      yield setUp;
    }
    for (const { name, action, changesTopic } of STEPS) {
      let detail: string | undefined;
      if (skipped.includes(name)) detail = "--skip";
      else if (changesTopic && existingTopic !== undefined) detail = "It would change the topic.";
      else if (interrupt.aborted) detail = "Interrupted.";
      else if (setUp.result !== "works") detail = `It needs the step "${setUp.name}".`;
      yield detail
        ? { name, result: "left out", detail }
        : await run(name, action, timeoutMs, interrupt);
    }
  } finally {
    const outcome = await run("clean-up", cleanUp, Math.max(timeoutMs, CLEAN_UP_TIMEOUT_MS));
    let { result, detail } = outcome;
    if (created.groups.size > 0) detail += ` Groups that start with ${prefix} may be left.`;
    // A broker deletes an empty group by itself after some days, but never a topic.
    if (created.topics.size > 0) {
      result = "failed";
      detail += ` The topic ${prefix} may be left.`;
    }
    yield { ...outcome, result, detail };
  }
}

/** It can return a detail to print. */
type Action = (session: Session) => Promise<string | void>;

async function runStep(
  name: string,
  session: Session,
  action: Action,
  timeoutMs: number,
  interrupt?: AbortSignal,
): Promise<Outcome> {
  let stop!: (outcome: Outcome) => void;
  const stopped = new Promise<Outcome>((resolve) => stop = resolve);
  const timer = setTimeout(() => {
    const detail = `No result within ${timeoutMs / 1000} s. ${session.problem ?? ""}`.trimEnd();
    stop({ name, result: "failed", detail });
  }, timeoutMs);
  const onInterrupt = () => stop({ name, result: "left out", detail: "Interrupted." });
  interrupt?.addEventListener("abort", onInterrupt);
  const finished = action(session).then(
    (detail): Outcome => ({ name, result: "works", detail: detail ?? undefined }),
    (error): Outcome => {
      const result = isUnsupported(error) ? "not supported" : "failed";
      return { name, result, detail: error.message };
    },
  );
  const outcome = await Promise.race([finished, stopped]);
  clearTimeout(timer);
  interrupt?.removeEventListener("abort", onInterrupt);
  await session.close();
  return outcome;
}

/** Returns whether the broker lacks a feature. A cap that rules one out is the user's mistake. */
function isUnsupported(error: unknown): boolean {
  if (!(error instanceof ClientError) || error.advice === ADVICE.raiseCap) return false;
  return error.reason === "UNSUPPORTED_VERSION" ||
    error.errorCode === ErrorCode.UNSUPPORTED_VERSION;
}

async function connect(session: Session): Promise<string> {
  const { nodes } = await (await session.connectAdmin()).describeCluster();
  return `${nodes.length} ${nodes.length === 1 ? "broker" : "brokers"}`;
}

/** The replication factor and the configs are the broker's, because services restrict them. */
async function createTopic(session: Session): Promise<string> {
  const { topic: name, created } = session.site;
  const admin = await session.connectAdmin();
  created.topics.add(name);
  try {
    await admin.createTopics([{ name, partitions: PARTITION_COUNT }]);
  } catch (error) {
    const { reason, succeeded, message } = error as ClientError;
    const isRejected = reason === "ERROR_RESPONSE" || reason === "UNSUPPORTED_VERSION";
    if (isRejected && !succeeded) created.topics.delete(name);
    // Nothing else can be tested, so this is a failure even if the broker lacks the API.
    throw new Error(`${message} Use --topic to name a topic that exists.`);
  }
  await findTopic(session);
  return `Created ${name}`;
}

async function findTopic(session: Session): Promise<string> {
  const { site } = session;
  const [topic] = await (await session.connectAdmin()).describeTopics([site.topic]);
  site.partitions = topic!.partitions.slice(0, PARTITION_COUNT).map(({ partition }) => partition);
  return `Found ${site.topic}`;
}

/** Deletes only the names that this run has generated, and never what a listing returns. */
async function cleanUp(session: Session): Promise<void> {
  const { topics, groups } = session.site.created;
  if (topics.size + groups.size === 0) return;
  const admin = await session.connectAdmin();
  const remove = async (names: Set<string>, name: string, action: () => Promise<void>) => {
    for (;;) {
      try {
        await action();
        break;
      } catch (error) {
        const { GROUP_ID_NOT_FOUND, UNKNOWN_TOPIC_OR_PARTITION, NON_EMPTY_GROUP } = ErrorCode;
        if (hasErrorCode(error, GROUP_ID_NOT_FOUND, UNKNOWN_TOPIC_OR_PARTITION)) break;
        const { reason, errorCode } = error as ClientError;
        if (reason !== "OUTCOME_UNKNOWN" && errorCode !== NON_EMPTY_GROUP) throw error;
        await new Promise((resolve) => setTimeout(resolve, CLEAN_UP_RETRY_MS));
      }
    }
    names.delete(name);
  };
  const results = await Promise.allSettled([
    ...[...topics].map((name) => remove(topics, name, () => admin.deleteTopics([name]))),
    ...[...groups].map((name) => remove(groups, name, () => admin.deleteGroups([name]))),
  ]);
  for (const result of results) if (result.status === "rejected") throw result.reason;
}
