// What operators and applications change during a run. Unlike an incident, a change can last for ever.

import { ErrorCode } from "../../../codec/protocol/catalog/constants.ts";
import {
  AclOperation,
  AclPatternType,
  AclPermissionType,
  AclResourceType,
} from "../../../codec/protocol/enums.ts";
import type { Obstacle } from "../history/history.ts";
import { INCIDENTS } from "./incidents.ts";
import { GROUP, INPUT, OTHER, OUTPUT, type Role, type World } from "./world.ts";

const { ALL, READ, WRITE } = AclOperation;
const READERS = ["consumer", "copier"] as const;
const EVERYONE = ["producer", ...READERS] as const;
const USERS = { [INPUT]: EVERYONE, [OUTPUT]: ["copier"], [OTHER]: ["producer"] } as const;

/** A client waits at least this long for a login that has worked before, or for a topic it reads. */
const GRACE_MS = 10_000;
/** Earlier, a permanent change would leave little to check. */
const FIRST_PERMANENT_MS = 10_000;

type Block = Omit<Obstacle, "id"> & {
  /** The roles that cannot go on even if they have no work to do, and so must report an error. */
  readonly stops?: readonly Role[];
};

/** Puts an obstacle in the clients' way. `start` does that, and returns how to remove it. */
async function block(
  world: World,
  { stops = [], ...obstacle }: Block,
  duration: "temporary" | "permanent",
  start: () => () => unknown,
  durationsMs = [1, 500, 3_000, 8_000, 20_000],
): Promise<void> {
  const { random, clock } = world;
  const isPermanent = duration === "permanent";
  if (isPermanent && (world.permanent || clock.nowMs() < FIRST_PERMANENT_MS)) return;
  const id = world.createId("obstacle");
  world.record({ type: "blocked", id, ...obstacle });
  const end = start();
  if (isPermanent) return void (world.permanent = { id, stops });
  await world.sleep(random.one(durationsMs));
  await end();
  world.record({ type: "unblocked", id });
}

function deleteTopic(world: World, duration: "temporary" | "permanent") {
  const { cluster, random } = world;
  const topic = random.one([INPUT, INPUT, INPUT, OUTPUT, OTHER] as const);
  const count = cluster.topic(topic)?.partitions.length;
  if (count === undefined || topic === INPUT && !world.mayDeleteInput) return;
  const causes = [ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, ErrorCode.UNKNOWN_TOPIC_ID];
  const stops = topic === INPUT ? READERS : [];
  const obstacle = { clients: USERS[topic], topic, causes, stops, graceMs: { loop: GRACE_MS } };
  return block(world, obstacle, duration, () => {
    world.deleteTopic(topic);
    return async () => {
      while (cluster.liveNodes.length === 0) await world.sleep(1_000);
      world.createTopic(topic, random.chance(50) ? count : 1 + random.below(4));
      if (topic === INPUT && random.chance(60)) refill(world);
    };
  }, [1, 1, 1, 500, 3_000, 20_000]);
}

/** Writes to the new input topic at once, so that a position in the old one is not out of range. */
function refill(world: World): void {
  for (const { index: partition } of world.cluster.topic(INPUT)!.partitions) {
    world.append(partition, world.random.below(20));
  }
}

function deny(world: World, duration: "temporary" | "permanent") {
  const { GROUP_AUTHORIZATION_FAILED, TRANSACTIONAL_ID_AUTHORIZATION_FAILED } = ErrorCode;
  const onTopic = (topic: string, operation: number, clients: readonly Role[]) => ({
    acl: { resourceType: AclResourceType.TOPIC, resourceName: topic, operation },
    obstacle: { clients, topic, causes: [ErrorCode.TOPIC_AUTHORIZATION_FAILED] },
  });
  const denials = {
    write: onTopic(INPUT, WRITE, ["producer"]),
    read: onTopic(INPUT, READ, READERS),
    describe: onTopic(INPUT, ALL, EVERYONE),
    output: onTopic(OUTPUT, WRITE, ["copier"]),
    other: onTopic(OTHER, world.random.one([ALL, WRITE]), ["producer"]),
    group: {
      acl: { resourceType: AclResourceType.GROUP, resourceName: GROUP, operation: ALL },
      obstacle: { clients: READERS, causes: [GROUP_AUTHORIZATION_FAILED] },
    },
    transactions: {
      acl: { resourceType: AclResourceType.TRANSACTIONAL_ID, resourceName: "*", operation: ALL },
      obstacle: { clients: EVERYONE, causes: [TRANSACTIONAL_ID_AUTHORIZATION_FAILED] },
    },
  };
  const names = Object.keys(denials) as (keyof typeof denials)[];
  const name = world.choose("denied", [...names, "read"]);
  const { acl, obstacle } = denials[name];
  const stops = ["read", "describe", "group"].includes(name) ? READERS : [];
  return block(world, { ...obstacle, stops }, duration, () => {
    const { acls } = world.cluster;
    const key = world.createId("acl");
    const entry = { principal: "User:*", host: "*", patternType: AclPatternType.LITERAL, ...acl };
    // A resource that has an ACL is closed to all whom no ACL allows.
    acls.set(key, { ...entry, permissionType: AclPermissionType.DENY });
    acls.set(`${key}+`, { ...entry, permissionType: AclPermissionType.ALLOW, operation: ALL });
    return () => acls.delete(key) && acls.delete(`${key}+`);
  });
}

function rejectLogins(world: World, duration: "temporary" | "permanent") {
  const { random, passwords } = world;
  const role = random.one([...world.processes])?.role;
  if (!role || !passwords[role]) return;
  const obstacle = {
    clients: [role],
    causes: ["AUTH_FAILED", ErrorCode.SASL_AUTHENTICATION_FAILED],
    graceMs: { send: GRACE_MS, loop: GRACE_MS },
    stops: [role],
  };
  return block(world, obstacle, duration, () => {
    const password = passwords[role]!;
    delete passwords[role];
    for (const { network } of [...world.processes].filter((it) => it.role === role)) {
      for (const socket of network.listOpenSockets()) {
        if (duration === "permanent" || random.chance(70)) socket.cut("ECONNRESET");
      }
    }
    return () => passwords[role] = password;
  });
}

/** Changes how the applications behave for a while. */
function setHabit(habit: "seeks" | "invalidRecords" | "slowReaders", ms: number) {
  return (world: World) => world.habitsUntilMs[habit] = world.clock.nowMs() + ms;
}

export const CHANGES: Readonly<Record<string, (world: World) => unknown>> = {
  async recreatedTopic(world) {
    // Otherwise few records of the old topic would be buffered or in progress.
    if (world.random.chance(40)) {
      setHabit("slowReaders", 3_000)(world);
      await world.sleep(3_000);
    }
    await deleteTopic(world, "temporary");
  },
  deletedTopic: (world) => deleteTopic(world, "permanent"),
  temporaryDenial: (world) => deny(world, "temporary"),
  permanentDenial: (world) => deny(world, "permanent"),
  rejectedLogins: (world) => rejectLogins(world, "temporary"),
  removedUser: (world) => rejectLogins(world, "permanent"),
  addedPartitions({ cluster, random }) {
    const name = random.one([INPUT, INPUT, OUTPUT]);
    const replicationFactor = cluster.liveNodes.length;
    if (!cluster.topic(name) || replicationFactor === 0) return;
    cluster.addPartitions({ name, partitions: 1 + random.below(2), replicationFactor }, false);
  },
  changedSizeLimit(world) {
    const topic = world.random.one([INPUT, INPUT, OUTPUT]);
    if (world.cluster.topic(topic)) world.limit(topic, world.random.one([150, 150, 300, 100_000]));
  },
  seeks(world) {
    setHabit("seeks", 8_000)(world);
    // A loop without records does not seek.
    return world.unevenWork ? world.unevenWork.appendBacklog() : INCIDENTS["busyGroup"]!(world);
  },
  invalidRecords: setHabit("invalidRecords", 8_000),
  slowReaders: setHabit("slowReaders", 15_000),
};
