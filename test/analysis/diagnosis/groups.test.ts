import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer, type ConsumerOptions, type JoinOptions } from "./consumer.ts";
import { BROKER, every, ONE, Scenario } from "./scenario.ts";

interface Stay {
  readonly client: string;
  readonly from: number;
  readonly to: number;
  /** How the stay ends. The default is that the member leaves. */
  readonly end?: "crashed" | "been fenced";
}

/** Stages a KIP-848 group in which every join and departure starts a new epoch. */
function stageConsumerGroup(stays: readonly Stay[]): Scenario {
  const scenario = new Scenario();
  const changes = stays.flatMap(({ from, to }) => [from, to]);
  const getEpoch = (time: number) => changes.filter((change) => change <= time).length;
  for (const [index, { client, from, to, end }] of stays.entries()) {
    const link = scenario.connect(from - 0.1, BROKER, { client });
    const heartbeat = (time: number, memberEpoch: number, errorCode = 0) =>
      link.call(time, "ConsumerGroupHeartbeat", 1, {
        groupId: "g",
        memberId: `m${index}`,
        memberEpoch,
      }, {
        throttleTimeMs: 0,
        errorCode,
        memberEpoch: getEpoch(time),
        heartbeatIntervalMs: 2_000,
      });
    for (let time = from; time < to; time += 2) heartbeat(time, time === from ? 0 : getEpoch(time));
    if (end === "been fenced") heartbeat(to, 1, ErrorCode.UNKNOWN_MEMBER_ID);
    else if (end === undefined) heartbeat(to, -1);
  }
  return scenario;
}

/** Stages a classic group with one visible member, which joins at each of the times. */
function stageClassicGroup(times: readonly number[], isEvicted: boolean): Scenario {
  const scenario = new Scenario();
  const link = scenario.connect(0, BROKER);
  for (const [index, time] of times.entries()) {
    const memberId = isEvicted ? `m${index}` : "m";
    const member = {
      groupId: "g",
      groupInstanceId: "pod-0",
      generationId: 2 * index + 1,
      memberId,
    };
    const request = { sessionTimeoutMs: 6_000, protocolType: "consumer", protocols: [] };
    link.call(
      time,
      "JoinGroup",
      5,
      { ...member, ...request, memberId: isEvicted || index === 0 ? "" : memberId },
      { ...member, errorCode: 0, protocolName: "range", leader: "other", members: [] },
    );
    const errorCode = isEvicted ? ErrorCode.UNKNOWN_MEMBER_ID : ErrorCode.NONE;
    link.call(time + 8, "Heartbeat", 3, member, { errorCode });
  }
  return scenario;
}

describe("rebalance-storm", () => {
  const steady = { client: "steady", from: 1, to: 60 };

  for (const end of [undefined, "crashed", "been fenced"] as const) {
    it(`names a KIP-848 member that returns after it has ${end ?? "left"}`, async () => {
      const flapping = every(10, 4, 5)
        .map((from) => ({ client: "slow", from, to: from + 7, ...end && { end } }));
      expect(await stageConsumerGroup([steady, ...flapping]).findProblems()).toMatchObject([
        { kind: "rebalance-storm", title: expect.stringMatching(/^Group g .* client slow$/) },
      ]);
    });
  }

  it("follows a member whose client ID changes each time", async () => {
    const flapping = every(10, 4, 5).map((from) => ({ client: `c${from}`, from, to: from + 7 }));
    const [finding] = await stageConsumerGroup([steady, ...flapping]).findProblems();
    expect(finding!.title).toContain("clients c5, c15, c25 and c35");
  });

  it("accepts scaling up, a rolling restart and a shutdown under one client ID", async () => {
    const stays = every(1, 5).flatMap((i) => [
      { client: "rdkafka", from: 1 + i, to: 10 + 5 * i },
      { client: "rdkafka", from: 12 + 5 * i, to: 50 + i },
    ]);
    expect(await stageConsumerGroup(stays).findProblems()).toEqual([]);
  });

  it("names a static member whose session keeps expiring", async () => {
    expect(await stageClassicGroup(every(10, 3, 1), true).findProblems()).toMatchObject([
      {
        title: expect.stringContaining("pod-0"),
        advice: expect.stringContaining("session.timeout"),
        detail: expect.stringContaining("Related: Client app received UNKNOWN_MEMBER_ID 3 times"),
      },
    ]);
  });

  it("names a member that keeps starting rebalances", async () => {
    expect(await stageClassicGroup(every(10, 5, 1), false).findProblems())
      .toMatchObject([{
        detail: expect.stringContaining("started a rebalance of the stable group"),
      }]);
  });
});

interface Returns {
  /** The seconds for which each member stays, and until the next one joins. */
  readonly stay?: number;
  readonly pause?: number;
  readonly isAlone?: boolean;
  readonly keepsConnection?: boolean;
  readonly changesClientId?: boolean;
  /** The reason in LeaveGroup, or the error code with which the member is removed. */
  readonly end?: string | number;
}

/** A member joins `count` times, and stays the last time. */
function rejoin(count: number, options: Returns = {}): Stage {
  const { stay = 4, pause = 1, end = "" } = options;
  return (s) => {
    const link = s.connect(0, BROKER);
    for (const [i, time] of every(stay + pause, count, 1).entries()) {
      const [memberId, client] = [`m${i}`, options.changesClientId ? `c${i}` : "app"];
      const members = { ...!options.isAlone && { other: [1] }, [memberId]: [0] };
      const member = new Consumer(options.keepsConnection ? link : s, { time, client, memberId })
        .join(time + 0.1, i + 1, { members });
      if (i === count - 1) break;
      member.heartbeat(time + stay - 0.1);
      if (typeof end === "string") member.leave(time + stay, end);
      else member.heartbeat(time + stay, end);
    }
  };
}

/** A static member restarts twice. Each restart leads to the given generation. */
function restartStatic(...generations: number[]): Stage {
  return (s) =>
    generations.map((generation, i) =>
      new Consumer(s, { time: 3 * i, memberId: `m${i}`, instanceId: "pod-0" })
        .join(3 * i + 1, generation)
    );
}

/** A member that stays sends JoinGroup at each of the times. */
function request(times: number[], options: (i: number) => JoinOptions = () => ({})): Stage {
  return (s) =>
    times.reduce((member, time, i) => member.join(time, i + 1, options(i)), new Consumer(s));
}

/** A member has to rejoin `count` times, for no visible reason. */
function follow(count: number, interval: number): Stage {
  return (s) => {
    const member = new Consumer(s).join(0.5);
    for (const [i, time] of every(interval, count, 1).entries()) {
      member.heartbeat(time, ErrorCode.REBALANCE_IN_PROGRESS).join(time + 0.1, i + 2);
    }
  };
}

function fallBehind(s: Scenario): Consumer {
  const consumer = new Consumer(s).fetchOffset(0.5, 0);
  return every(1, 3).reduce(
    (c, i) => c.fetch(1 + 6 * i, i, i + 1, { end: 100 * i + 1 }).commit(1.1 + 6 * i, i + 1),
    consumer,
  );
}

function startOver(s: Scenario): Consumer {
  return [2, 7, 12].reduce((c, time) => c.fetch(time, 0, 5), new Consumer(s).fetchOffset(1, 0));
}

const STORM = "warning rebalance-storm: Group g rebalanced";
const CLOSED = "the consumer is being closed";

describeCases("a member that leaves and returns", {
  "is a storm the second time, if the group has others": [
    rejoin(3),
    `${STORM} 2 times in 6.1 s because of client app | Client app on 10.0.0.99 left the group and ` +
    "joined again 2 times. The returns were on new connections, as they are when a process " +
    "restarts. | Find out why the application restarts",
  ],
  "is accepted once": [rejoin(2)],
  "is accepted twice if it was closed": [rejoin(3, { end: CLOSED })],
  "is a storm the third time if it was closed": [
    rejoin(4, { end: CLOSED }),
    `${STORM}…The reason was "${CLOSED}".`,
  ],
  "is accepted twice if it is alone": [rejoin(3, { isAlone: true })],
  "may be a job if it is alone": [rejoin(4, { isAlone: true }), "info rebalance-storm…a job"],
  "may be a job that closes its consumer on one connection": [
    rejoin(4, { isAlone: true, keepsConnection: true, end: CLOSED }),
    "info rebalance-storm…a job",
  ],
  "is no job if it keeps running": [
    rejoin(4, { isAlone: true, keepsConnection: true }),
    `${STORM}…same connection…The consumer has max.poll.interval.ms=300000 and ` +
    "session.timeout.ms=45000. | A consumer leaves when",
  ],
  "is a storm the second time if it exceeds its poll interval": [
    rejoin(3, { isAlone: true, keepsConnection: true, end: "poll timeout" }),
    STORM,
  ],
  "is a storm the second time if it is removed": [
    rejoin(3, { isAlone: true, end: ErrorCode.FENCED_MEMBER_EPOCH }),
    `${STORM}…dropped out of the group…crashes, out-of-memory`,
  ],
  "is reported for one eviction": [
    rejoin(2, { end: "poll timeout" }),
    "warning rebalance-storm: Group g evicted client app once…| A consumer leaves when",
  ],
  "is reported for one expired session": [
    rejoin(2, { end: ErrorCode.UNKNOWN_MEMBER_ID }),
    "warning rebalance-storm: Group g evicted…| A member is removed when",
  ],
  "is a storm if it stays for less than 15 minutes": [rejoin(3, { stay: 890 }), STORM],
  "is accepted if it stays for longer": [rejoin(3, { stay: 910 })],
  "is accepted if it returns after more than 15 minutes": [rejoin(3, { pause: 910 })],
  "is accepted twice under new client IDs": [rejoin(3, { changesClientId: true })],
  "is a storm the third time under new client IDs": [rejoin(4, { changesClientId: true }), STORM],
  "is a note under new client IDs if it is alone": [
    rejoin(4, { changesClientId: true, isAlone: true, end: ErrorCode.FENCED_MEMBER_EPOCH }),
    "info rebalance-storm",
  ],
  "is accepted if it is static, and its restarts cause no rebalance": [restartStatic(1, 1, 1, 1)],
  "is accepted if one rebalance falls among the restarts": [restartStatic(1, 1, 2, 2)],
  "is a storm if its restarts cause two": [restartStatic(1, 1, 2, 3), `${STORM}…client pod-0`],
  ...Object.fromEntries([7.5, 8.5].map((silence) => [
    `${silence < 8 ? "is still running" : "has crashed"} after ${silence} s without a heartbeat`,
    [(s: Scenario) => {
      for (const [i, time] of [1, 20, 40].entries()) {
        const memberId = `m${i}`;
        new Consumer(s, { time, memberId })
          .join(time + 0.1, i + 1, { members: { other: [1], [memberId]: [0] } });
      }
      new Consumer(s, { time: 41, memberId: "m3" }).join(41.1, 4, {
        members: { other: [1], m3: [0] },
      });
      s.lastUntil(40.12 + silence);
    }, `${STORM}…joined again ${silence < 8 ? 2 : 3} times`] as const,
  ])),
  "is accepted if only its first stay was short": [(s) => {
    rejoin(2)(s);
    new Consumer(s, { time: 900, memberId: "m1" }).leave(950);
    new Consumer(s, { time: 951, memberId: "m2" }).join(952, 3, {
      members: { other: [1], m2: [0] },
    });
  }],
  "explains a consumer that starts over because it is evicted": [(s) => {
    rejoin(3, { keepsConnection: true, end: "poll timeout" })(s);
    startOver(s);
  }, "error rebalance-storm…Related: Group g makes no progress"],
  "does not explain that by restarts": [
    all(rejoin(3), startOver),
    "error stuck-consumer…Related: Group g rebalanced",
  ],
  "blames both members that keep returning": [(s) => {
    for (const [i, time] of every(2, 6, 1).entries()) {
      const [client, memberId] = [i % 2 ? "b" : "a", `m${i}`];
      new Consumer(s, { time, client, memberId }).join(time + 0.1, i + 1, {
        members: { other: [1], [memberId]: [0] },
      })
        .leave(time + 3);
    }
  }, `${STORM}…because of clients a and b | …joined again 4 times`],
  "does not blame a member that returns once": [(s) => {
    rejoin(3)(s);
    new Consumer(s, { client: "once" }).leave(0.5);
  }, `${STORM}…because of client app |`],
  "explains the lag that its restarts cause": [
    all(rejoin(3), fallBehind),
    `${STORM}…Related: Group g is falling behind`,
  ],
  "does not account for lag if it may be a job": [
    all(rejoin(4, { isAlone: true }), fallBehind),
    "warning consumer-lag",
    "info rebalance-storm",
  ],
  "has dropped out unless most of its departures were announced": [(s) => {
    const join = (i: number) =>
      new Consumer(s, { time: 5 * i, memberId: `m${i}` }).join(5 * i + 1, i + 1, {
        members: { other: [1], [`m${i}`]: [0] },
      });
    join(0).leave(4);
    join(1).heartbeat(9, ErrorCode.FENCED_MEMBER_EPOCH);
    join(2);
  }, `${STORM}…dropped out of the group`],
  "has no reason if only the leader's list shows that it is gone": [(s) => {
    const leader = new Consumer(s, { client: "leader" });
    for (const i of every(1, 3)) {
      const members = { leader: [1], [`m${i}`]: [0] };
      new Consumer(s, { time: 5 * i, memberId: `m${i}` }).join(5 * i + 1, i + 1, { members });
      leader.join(5 * i + 1.001, i + 1, { members });
    }
  }, `${STORM}…when a process restarts. |`],
  "is not a new member that joins after another has rejoined": [(s) => {
    for (const i of every(1, 4)) {
      const [memberId, members] = [`m${i}`, { other: [1] }];
      new Consumer(s, { memberId }).join(2 * i + 1, 2 * i + 1, { members })
        .join(2 * i + 1.5, 2 * i + 2, { members });
    }
  }],
  "is not a series of members that unsubscribe": [all(
    follow(4, 2),
    (s) =>
      every(1, 4).map((i) =>
        new Consumer(s, { client: "old", memberId: `m${i}` }).leave(2 * i + 0.9, "unsubscribed")
      ),
  )],
  "does not explain by its restarts that another member is stuck": [
    all(
      rejoin(3),
      (s) =>
        new Consumer(s, { client: "b" }).fetchOffset(0.5, 0).fetch(1, 0, 5).commit(5, 0).commit(
          11,
          0,
        ),
    ),
    STORM,
    "warning stuck-consumer",
  ],
});

describeCases("a member that starts rebalances", {
  "is a storm the third time after the group is stable": [
    request(every(2, 5, 1), () => ({ reason: "enforced" })),
    `${STORM}…stable group 3 times. The reason was enforced. | …enforceRebalance()`,
  ],
  "is accepted twice": [request(every(2, 4, 1))],
  "is a storm every 110 s": [request(every(110, 5, 1)), `${STORM}…3 times. |`],
  "is accepted every 130 s": [request(every(130, 5, 1))],
  "may rejoin within 1 s of a rebalance": [request(every(0.9, 6, 1))],
  "is a storm if it rejoins later": [request(every(1.1, 5, 1)), STORM],
  "may rejoin after it has revoked partitions": [
    request(every(2, 6, 1), () => ({ reason: "revoked" })),
  ],
  "is a storm if it keeps changing its subscription": [
    request(every(0.5, 4, 1), (i) => ({ topic: `t${i}` })),
    `${STORM}…changed its subscription`,
  ],
  "may rejoin once after each change of membership": [(s) => {
    const members = { unseen: [0] };
    const member = new Consumer(s).join(1, 1, { members });
    for (const i of every(1, 4, 1)) {
      new Consumer(s, { client: `c${i}` }).join(10 * i, 2 * i, { members }).stay(10 * i + 1, 42);
      member.join(10 * i + 2, 2 * i + 1, { members });
    }
  }],
});

describeCases("rebalances without a visible cause", {
  "are noted if there are five more than changes": [
    follow(6, 2),
    "info rebalance-storm: Group g rebalanced 6 times in 10.0 s | …only 1 change",
  ],
  "are accepted if there are fewer": [follow(5, 2)],
});

/** Member `app` waits for a rebalance from 20 s on. `stage` adds what member `slow` does. */
function wait(seconds: number, stage: (slow: Consumer) => unknown = () => {}): Stage {
  return (s) => {
    const members = { app: [0], slow: [1] };
    new Consumer(s).join(1, 1, { members }).join(20, 2, { wait: seconds });
    stage(new Consumer(s, { client: "slow" }).join(1, 1, { members }));
  };
}

const SLOW = "warning slow-rebalance: A rebalance of group g took";

describeCases("slow-rebalance", {
  "names a member that has gone silent": [
    wait(10.1, (slow) => slow.heartbeat(24.9)),
    `${SLOW} 10.1 s | Client app could not join for that long. The coordinator was waiting for ` +
    "slow, which sent nothing more (session.timeout.ms=45000).",
  ],
  "names a member that keeps running": [
    wait(10.1, (slow) => slow.heartbeat(25.1)),
    `${SLOW}…waiting for slow, which kept running without rejoining (max.poll.interval.ms=300000).`,
  ],
  "accepts less than 10 s": [wait(9.9)],
  "reports a wait that has not ended": [
    all(wait(Infinity), (s) => s.lastUntil(35)),
    `${SLOW} 15.0 s`,
  ],
  "reports the longest wait": [
    request([1, 20, 40], (i) => ({ wait: [11, 13, 12][i]! })),
    `${SLOW} 13.0 s…does not show the member`,
  ],
  "names a silent member with the client ID of one that waits": [(s) => {
    const members = { app: [0], twin: [1] };
    new Consumer(s).join(1, 1, { members }).join(20, 2, { wait: 11 });
    new Consumer(s, { memberId: "twin" }).join(1, 1, { members }).heartbeat(18.5);
  }, `${SLOW}…waiting for app, which sent nothing more`],
  "accepts a connection of which only the requests were captured": [
    (s) =>
      new Consumer(s.lastUntil(20).resume(), { instanceId: "a" }).join(1, 1, { wait: Infinity }),
    "info incomplete-capture",
  ],
  "is only a note if packets were lost": [
    all(wait(11), (s) => s.addLoss(21)),
    "info slow-rebalance",
    "info incomplete-capture",
  ],
  "does not name the members of another group": [
    all((s) => new Consumer(s, { client: "x", group: "h" }).join(0.5), wait(11)),
    `${SLOW}…waiting for slow,`,
  ],
  "does not name a member that began to wait just before": [(s) => {
    wait(11, (slow) => slow.join(19.5, 2, { wait: 10.5, members: { app: [0], slow: [1] } }))(s);
  }, `${SLOW}…Clients…does not show the member`],
  "does not name a member that began to wait up to 1 s before": [
    wait(12, (slow) => slow.join(19.2, 2, { wait: Infinity }).link.close(30, "client")),
    `${SLOW} 12.0 s…does not show the member`,
  ],
  "is the broker's fault after the rebalance timeout": [
    (s) => new Consumer(s).join(1, 1, { wait: 304 }),
    "warning unresponsive-broker…Related: A rebalance",
  ],
});

/** The topic has two partitions. Each of the members joins, and `app` is the leader if it is first. */
function assign(
  members: Record<string, number[]>,
  seconds = 10.5,
  topics: Record<string, string> = {},
  getOptions = (client: string): ConsumerOptions => ({ client }),
): Stage {
  return (s) => {
    s.lastUntil(1 + seconds).bootstrap({ ...ONE, leaders: [1, 1] });
    for (const name of Object.keys(members).filter((name) => name !== "unseen")) {
      new Consumer(s, getOptions(name)).join(1, 1, { members, topic: topics[name] ?? "orders" });
    }
  };
}

function reassign(s: Scenario): unknown {
  return new Consumer(s, { client: "new" }).join(12, 2, { members: { new: [0, 1] } });
}

describeCases("uneven-assignment", {
  "reports a partition that has had no member for 10 s": [
    assign({ app: [0] }),
    "warning uneven-assignment: No member of group g consumes orders-1 | The capture shows 1 " +
    "member with 1 partition in all. | …metadata.max.age.ms",
  ],
  "accepts that for a shorter time": [assign({ app: [0] }, 9.5)],
  "accepts it if a later generation follows": [all(assign({ app: [0] }), reassign)],
  "accepts it if the leader's view was not captured": [assign({ unseen: [1], app: [0] })],
  "reports it if the leader has no client ID": [
    (s) => {
      s.lastUntil(12).bootstrap({ ...ONE, leaders: [1, 1] });
      new Consumer(s, { client: "", memberId: "m" }).join(1);
    },
    "warning uneven-assignment",
  ],
  "notes a member without partitions": [
    assign({ app: [0, 1], spare: [] }),
    "info uneven-assignment: Group g has 1 idle member…Client spare got none. | …only stand by",
  ],
  "is an error if a member has partitions of a topic that it does not read": [
    all(assign({ app: [0], audit: [1] }, 10.5, { audit: "logs" }), reassign),
    "error uneven-assignment: No member of group g consumes orders-1…Client app subscribed to " +
    "orders. Client audit subscribed to logs. | …their own group.id",
  ],
  "is only a note if packets were lost": [
    all(assign({ app: [0] }), (s) => s.addLoss(5)),
    "info uneven-assignment",
    "info incomplete-capture",
  ],
  "knows the subscriptions of static members, even if they share a client ID": [
    assign({ a: [0], b: [1] }, 10.5, { b: "logs" }, (id) => ({ memberId: id, instanceId: id })),
    "error uneven-assignment…consumes orders-1…Client a subscribed to orders. Client b subscribed to logs.",
  ],
  "does not take the topics of a commit for the subscription": [(s) => {
    const topics = [{ name: "logs", partitions: [] }];
    assign({ app: [0, 1] })(s);
    s.bootstrap().call(2, "OffsetCommit", 8, { groupId: "g", memberId: "app", topics }, { topics });
  }],
  "does not take the subscription of another group on the same connection": [(s) => {
    const link = s.connect(0, BROKER);
    assign({ app: [0, 1] })(s);
    new Consumer(link, { group: "h", instanceId: "a" }).join(2, 1, {
      topic: "logs",
      wait: Infinity,
    });
    new Consumer(link).heartbeat(3).link.close(3.1, "client");
  }],
});
