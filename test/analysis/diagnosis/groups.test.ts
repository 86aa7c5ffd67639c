import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer, type ConsumerOptions, type JoinOptions, loseGroupMessages } from "./consumer.ts";
import { BROKER, every, type Link, ONE, Scenario } from "./scenario.ts";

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
        { kind: "rebalance-storm", title: expect.stringMatching(/^Group "g" .* client "slow"$/) },
      ]);
    });
  }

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
        related: [expect.stringContaining('Client "app" received UNKNOWN_MEMBER_ID 3 times')],
      },
    ]);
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

function startOver(s: Scenario): Consumer {
  return [2, 7, 12].reduce((c, time) => c.fetch(time, 0, 5), new Consumer(s).fetchOffset(1, 0));
}

const STORM = 'warning rebalance-storm: Group "g" rebalanced';
const CLOSED = "the consumer is being closed";

describeCases("a member that leaves and returns", {
  "is a storm the third time": [
    rejoin(4),
    `${STORM}…because of client "app" | Client "app" on 10.0.0.99 restarted.`,
  ],
  "is accepted once": [rejoin(2)],
  "is only noted twice, as in two deployments": [
    rejoin(3, { end: CLOSED }),
    'info rebalance-storm: Group "g" rebalanced 2 times because of client "app"',
  ],
  "is a storm the third time if it was closed": [
    rejoin(4, { end: CLOSED }),
    `${STORM}…The reason was "${CLOSED}".`,
  ],
  "may be a job if it is alone": [rejoin(4, { isAlone: true }), "info rebalance-storm…a job"],
  "is no job if it keeps its connection": [
    rejoin(4, { isAlone: true, keepsConnection: true, end: CLOSED }),
    STORM,
  ],
  "is a storm the second time if it exceeds its poll interval": [
    rejoin(3, { isAlone: true, keepsConnection: true, end: "poll timeout" }),
    'warning rebalance-storm: Group "g" keeps rebalancing because client "app" exceeded the poll interval',
  ],
  "is a storm the second time if it is removed": [
    rejoin(3, { isAlone: true, end: ErrorCode.FENCED_MEMBER_EPOCH }),
    'warning rebalance-storm: Group "g" rebalanced 2 times because of client "app"',
  ],
  "is reported for one eviction": [
    rejoin(2, { end: "poll timeout" }),
    'warning rebalance-storm: Group "g" rebalanced because client "app" exceeded the poll interval',
  ],
  "is reported if it is removed once, and its punctual heartbeats are not blamed": [
    rejoin(2, { end: ErrorCode.UNKNOWN_MEMBER_ID }),
    'warning rebalance-storm: Group "g" evicted…heartbeats were on time…| A member is also removed',
  ],
  "is accepted if it stays for longer": [rejoin(3, { stay: 910 })],
  "is accepted if it returns after more than 15 minutes": [rejoin(3, { pause: 910 })],
  "is accepted twice under new client IDs": [rejoin(3, { changesClientId: true })],
  "is accepted if it is static, and its restarts cause no rebalance": [restartStatic(1, 1, 1, 1)],
  "is accepted if one rebalance falls among the restarts": [restartStatic(1, 1, 2, 2)],
  "is a storm if its restarts cause two": [restartStatic(1, 1, 2, 3), `${STORM}…client "pod-0"`],
  "explains a consumer that starts over because it is evicted": [(s) => {
    rejoin(3, { keepsConnection: true, end: "poll timeout" })(s);
    startOver(s);
  }, 'error rebalance-storm…Related: Group "g" is stuck at'],
  "does not explain that by restarts": [
    all(rejoin(3), startOver),
    'error stuck-consumer…Related: Group "g" rebalanced',
  ],
  "is not a series of members that unsubscribe": [all(
    follow(4, 2),
    (s) =>
      every(1, 4).map((i) =>
        new Consumer(s, { client: "old", memberId: `m${i}` }).leave(2 * i + 0.9, "unsubscribed")
      ),
  )],
});

/** Joins as a member with a session timeout of 6 s. */
function joinAs(link: Link, time: number, version: number, rebalanceTimeoutMs: number): Consumer {
  const [memberId, generationId] = [`m${time}`, Math.ceil(time)];
  const group = { groupId: "g", protocolType: "consumer", protocols: [], members: [] };
  const request = { ...group, memberId: "", sessionTimeoutMs: 6_000, rebalanceTimeoutMs };
  const response = {
    ...group,
    errorCode: 0,
    generationId,
    protocolName: "",
    leader: "x",
    memberId,
  };
  return new Consumer(link.call(time, "JoinGroup", version, request, response, 0), { memberId });
}

/** A member is silent for each of the `pauses`. Each time, it is then removed and joins again. */
function evict(pauses: number[], version = 1, rebalanceTimeoutMs = 2_000): Stage {
  return (s) => {
    const link = s.connect(0, BROKER);
    for (const [i, pause] of pauses.entries()) {
      const time = 1 + 10 * i;
      joinAs(link, time, version, rebalanceTimeoutMs).heartbeat(time).heartbeat(time + pause)
        .heartbeat(time + pause + 1, ErrorCode.UNKNOWN_MEMBER_ID);
    }
    joinAs(link, 1 + 10 * pauses.length, version, rebalanceTimeoutMs);
  };
}

const EVICTED = 'warning rebalance-storm: Group "g" evicted client "app" |';

describeCases("a member that is removed", {
  "has missed the rebalance timeout if its heartbeats were within the session timeout": [
    evict([5.9]),
    `${EVICTED}…heartbeats were on time.…A member may take at most 2.0 s between polls.`,
  ],
  "has missed the session timeout if one of them was later": [
    evict([6.1]),
    `${EVICTED}…It sent no heartbeat for 6.1 s…| A member is removed when it sends no heartbeat`,
  ],
  "is not known to be punctual if only the rejected heartbeat was captured": [
    (s) =>
      new Consumer(new Consumer(s).join(0.1).link, { memberId: "m" }).heartbeat(
        1,
        ErrorCode.UNKNOWN_MEMBER_ID,
      ),
    `${EVICTED}…| A member is removed when it sends no heartbeat`,
  ],
  "is not known to be punctual if its session timeout was not captured": [(s) => {
    new Consumer(s, { memberId: "m" }).heartbeat(1).heartbeat(2, ErrorCode.UNKNOWN_MEMBER_ID);
    new Consumer(s).join(3, 3);
  }, `${EVICTED}…| A member is removed when it sends no heartbeat`],
  "has missed the session timeout if it was silent until the next generation lacked it": [(s) => {
    const members = { other: [1], m: [0] };
    new Consumer(s, { client: "other" }).join(1, 1, { members }).stay(2, 49).join(50, 2).join(
      60,
      3,
      { members: { other: [1], n: [0] } },
    ).stay(61, 109).join(110, 4);
    const { link } = new Consumer(s, { memberId: "m" }).join(1, 1, { members }).heartbeat(2);
    new Consumer(link, { memberId: "n" }).join(60, 3, { members: { other: [1], n: [0] } })
      .heartbeat(61);
    new Consumer(link, { memberId: "o" }).join(120, 5, { members: { other: [1], o: [0] } });
  }, "warning rebalance-storm…| A member is removed when it sends no heartbeat"],
  "is not called punctual if it was late one of two times": [
    evict([1, 7]),
    "warning rebalance-storm…| A member is removed when it sends no heartbeat",
  ],
  "is not called punctual if only its joins were seen": [(s) => {
    const link = s.connect(0, BROKER);
    for (const time of every(10, 5, 1)) joinAs(link, time, 1, 2_000).heartbeat(time + 1);
  }, "warning rebalance-storm…| A member is removed when it sends no heartbeat"],
  "is never waited for with a rebalance timeout of -1": [
    evict([1], 1, -1),
    `${EVICTED}…The rebalance timeout is -1 ms, so the coordinator waits for no member.`,
  ],
  "is not suspected of pauses if it was punctual with version 0 of JoinGroup": [
    evict([5], 0),
    `${EVICTED}…heartbeats were on time.…| A member is also removed…with JoinGroup v0.`,
  ],
  "has missed the session timeout of version 0 of JoinGroup": [
    evict([6.1], 0),
    `${EVICTED}…It sent no heartbeat for 6.1 s…| A member is removed when it sends no heartbeat`,
  ],
  "has no rebalance timeout in version 0 of JoinGroup": [
    evict([1], 0),
    `${EVICTED}…timed out". |`,
  ],
});

describeCases("a member that sends a rebalance timeout of -1", {
  "keeps its earlier poll interval with KIP-848": [(s) => {
    const link = s.connect(0, BROKER);
    for (
      const [time, memberEpoch, rebalanceTimeoutMs] of [
        [1, 0, 2_000],
        [4, -1, -1],
        [5, 0, -1],
      ] as const
    ) {
      const request = { groupId: "g", memberId: "m", memberEpoch, rebalanceTimeoutMs };
      const response = {
        throttleTimeMs: 0,
        errorCode: 0,
        memberEpoch: time,
        heartbeatIntervalMs: 5_000,
      };
      link.call(time, "ConsumerGroupHeartbeat", 1, request, response);
    }
  }, "warning rebalance-storm…exceeded the poll interval"],
  "has not exceeded its poll interval in a classic group": [(s) => {
    const link = s.connect(0, BROKER);
    joinAs(link, 1, 1, -1).leave(2);
    joinAs(link, 3, 1, -1);
  }],
});

/** Member `app` waits for a rebalance from 20 s on. `stage` adds what member `slow` does. */
function wait(seconds: number, stage: (slow: Consumer) => unknown = () => {}): Stage {
  return (s) => {
    const members = { app: [0], slow: [1] };
    new Consumer(s).join(1, 1, { members }).join(20, 2, { wait: seconds });
    stage(new Consumer(s, { client: "slow" }).join(1, 1, { members }));
  };
}

const SLOW = 'warning slow-rebalance: A rebalance of group "g" took';

describeCases("slow-rebalance", {
  "accepts less than 10 s": [wait(9.9)],
  "reports a wait that has not ended": [
    all(wait(Infinity), (s) => s.lastUntil(35)),
    `${SLOW} 15.0 s`,
  ],
  "reports the longest wait": [
    request([1, 20, 40], (i) => ({ wait: [11, 13, 12][i]! })),
    'warning slow-rebalance: A rebalance of group "g" took 13.0 s',
  ],
  "is still a warning if messages of the group were lost": [
    all(wait(11), loseGroupMessages(21)),
    SLOW,
    "info incomplete-capture",
  ],
  "does not wait for a lost response once another member has joined": [
    all(wait(Infinity), (s) => new Consumer(s, { client: "other" }).join(21, 2).stay(22, 35)),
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
    'warning uneven-assignment: No member of group "g" consumes orders-1',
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
    'info uneven-assignment: Group "g" has 1 idle member…Client "spare" got none. | If the idle member is another application, it needs its own group…only stands by',
  ],
  "is an error if a member has partitions of a topic that it does not read": [
    all(assign({ app: [0], audit: [1] }, 10.5, { audit: "logs" }), reassign),
    'error uneven-assignment: No member of group "g" consumes orders-1',
  ],
  "is still a warning if another client lost packets": [
    all(assign({ app: [0] }), (s) => s.addLoss(5)),
    "warning uneven-assignment",
    "info incomplete-capture",
  ],
  "is not reported if a heartbeat shows that a later assignment was lost": [
    all(assign({ app: [0] }), (s) => {
      const request = { groupId: "g", memberId: "app", generationId: 2 };
      s.bootstrap().addLoss(10).call(11.2, "Heartbeat", 3, request, { errorCode: 0 });
    }),
    "info incomplete-capture",
  ],
  "has no idle member if a message of the group was lost": [
    all(assign({ app: [0, 1], spare: [] }), loseGroupMessages(5)),
    "info incomplete-capture",
  ],
  "has no idle member if the response with its new epoch was lost long before": [
    (s) => {
      const link = s.connect(0, BROKER);
      const heartbeat = (time: number, from: number, to: number, topicPartitions?: object[]) =>
        link.call(time, "ConsumerGroupHeartbeat", 1, {
          groupId: "g",
          memberId: "m",
          memberEpoch: from,
        }, {
          throttleTimeMs: 0,
          errorCode: 0,
          memberEpoch: to,
          heartbeatIntervalMs: 5_000,
          assignment: topicPartitions ? { topicPartitions } : null,
        });
      heartbeat(1, 0, 1, []);
      heartbeat(2, 1, 2).lose(1).ping(2.1).ping(2.5);
      for (const time of every(5, 4, 10)) heartbeat(time, 2, 2);
    },
    "info stuck-consumer…does not fetch",
    "info incomplete-capture",
  ],
  "knows the subscriptions of static members, even if they share a client ID": [
    assign({ a: [0], b: [1] }, 10.5, { b: "logs" }, (id) => ({ memberId: id, instanceId: id })),
    'error uneven-assignment…consumes orders-1…Client "a" subscribed to "orders". Client "b" subscribed to "logs".',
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
  }, "error mismatched-responses"], // The heartbeat has overtaken the JoinGroup.
});

describeCases("a member that waits for a rebalance", {
  "is not silent during that time": [(s) => {
    new Consumer(s).join(1, 1, { wait: 50 }).leave(53, "consumer poll timeout has expired.");
  }, "warning rebalance-storm…A member may take at most 300.0 s between polls."],
});
