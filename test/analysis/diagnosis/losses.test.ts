import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { all, describeCases, describeVerdicts, type Stage } from "./cases.ts";
import { Consumer, loseGroupMessages, requestNoOffsets } from "./consumer.ts";
import { BROKER, diagnose, every, type Link, ONE, Scenario, SECOND_BROKER } from "./scenario.ts";

const LOSS = "info incomplete-capture";
const SKIP = 'warning skipped-records: Group "g" skipped 5 offsets';

/** Returns the connection on which a member of group `g` fetches, beside that to its coordinator. */
function start(s: Scenario, committed = 100): Consumer {
  new Consumer(s).join(0.1).fetchOffset(0.2, committed);
  return new Consumer(s);
}

/** Fetches ten records every half second from offset 100, and damages the third exchange. */
function read(damage: (link: Link, time: number) => unknown, skipsAt = Infinity): Stage {
  return (s) => {
    const consumer = start(s);
    for (const [i, time] of every(0.5, 8, 1).entries()) {
      consumer.fetch(time, 100 + 10 * i + (i === skipsAt ? 5 : 0), 110 + 10 * i);
      if (i === 2) damage(consumer.link, time + 0.002);
    }
  };
}

/** Leaves the last bytes of the latest response out of the capture. */
function truncate(link: Link, time: number): Link {
  const response = link.takeBack();
  return link.write(time, "server", response.subarray(0, -10))
    .write(time, "server", response.subarray(-10)).lose(1);
}

describeCases("a consumer whose fetches are not all captured", {
  "has not skipped the records of a lost response": [read((link) => link.lose(1)), LOSS],
  "has not skipped those of a lost request": [read((link) => link.loseRequest()), LOSS],
  "has not skipped those of a truncated response": [read(truncate), LOSS],
  "has not skipped those of a truncated response that is reported late": [(s) => {
    const consumer = start(s).fetch(1, 100, 110);
    const response = consumer.link.takeBack();
    consumer.link.write(1, "server", response.subarray(0, 50))
      .write(1, "server", response.subarray(50, 60)).lose(1).write(
        1,
        "server",
        response.subarray(60),
      )
      .send(1.4, "client").send(1.5, "server");
    s.bootstrap().ping(1.2);
    consumer.fetch(2, 110, 120);
  }, LOSS],
  "has not skipped those of a response that was captured before its request": [
    read((link, time) => link.write(time - 0.003, "server", link.takeBack())),
  ],
  "has skipped records just before the gap": [read((link) => link.lose(1), 1), SKIP, LOSS],
  "has skipped records just after the gap": [read((link) => link.lose(1), 5), SKIP, LOSS],
  "has not started at the end, if the first fetch of a new group is lost": [(s) => {
    const consumer = start(s, -1).listOffset(0.5, 0, { timestamp: -2n }).fetch(1, 0, 50);
    consumer.link.lose(2);
    consumer.fetch(2, 50, 60).fetch(3, 60, 70);
  }, LOSS],
  "has not started at the end, if the start of its connection is lost as well": [(s) => {
    new Consumer(s).join(0.1).fetchOffset(0.2, -1).listOffset(0.5, 0, { timestamp: -2n });
    new Consumer(s.resume()).fetch(2, 50, 60).fetch(3, 60, 70);
  }],
  "has started at the end, if it looked up that offset": [
    (s) => new Consumer(start(s, -1).link.addLoss(0.3)).listOffset(0.5, 50).fetch(1, 50, 60),
    "info skipped-records",
    LOSS,
  ],
  "has not sought the end, if it may have read up to it": [(s) => {
    const consumer = start(s).listOffset(0.5, 150).fetch(1, 100, 150);
    consumer.link.lose(2);
    consumer.fetch(2, 150, 160).fetch(3, 160, 170);
  }, LOSS],
  "is in no busy loop if its responses are truncated": [(s) => {
    const consumer = start(s);
    for (const [i, time] of every(0.025, 220, 1).entries()) {
      consumer.fetch(time, 100 + i, 101 + i, { request: { maxWaitMs: 0 } });
      truncate(consumer.link, time + 0.002);
    }
  }, LOSS],
  "does not commit too often if it does so after each truncated response": [(s) => {
    const [member, fetcher] = [new Consumer(s).join(0.1), new Consumer(s)];
    for (const [i, time] of every(0.1, 60, 1).entries()) {
      truncate(fetcher.fetch(time, i, i + 1).link, time + 0.002);
      member.commit(time + 0.05, i + 1);
    }
  }, LOSS],
});

describeCases("a producer whose requests are not all captured", {
  "has lost no records if a request behind a hole is reported after a later one": [(s) => {
    const link = s.bootstrap().produce(1, { latency: 0.3 }).loseRequest();
    link.produce(1.1, { latency: 0.5 }).send(1.5, "client");
    s.bootstrap(ONE, "other").produce(1.2);
  }, LOSS],
  "has not given up a connection whose request is reported long after its response": [(s) => {
    for (const time of every(20, 3, 1)) {
      const link = s.connect(time, BROKER).produce(time + 1, { recordBytes: 200 });
      const [response, request] = [link.takeBack(), link.takeBack()];
      link.write(time + 1, "client", request.subarray(0, 100))
        .write(time + 1, "client", request.subarray(100)).lose(1)
        .write(time + 1.002, "server", response);
      s.bootstrap().ping(time + 5);
      link.produce(time + 9).close(time + 15, "client");
    }
  }, LOSS],
  "has lost records just before the gap": [
    (s) => s.bootstrap().produce(1, { offset: 100 }).produce(1.1, { offset: 40 }).addLoss(1.2),
    "error lost-records",
    LOSS,
  ],
  "has lost records just after the gap": [
    (s) =>
      s.bootstrap().addLoss(0.8).ping(0.9).produce(1, { offset: 100 }).produce(1.1, { offset: 40 }),
    "error lost-records",
    LOSS,
  ],
});

describeCases("a transactional producer whose EndTxn response is lost", {
  "does not move its group back when the next transaction ends": [(s) => {
    const consumer = start(s);
    const coordinator = s.bootstrap().endTransaction(0.5, "t");
    consumer.fetch(1, 100, 110).commit(1.1, 110, { txn: "t" });
    coordinator.endTransaction(1.2, "t").lose(1).ping(1.3).ping(1.5);
    new Consumer(s, { client: "exporter" }).fetchOffset(2, 120);
    coordinator.endTransaction(3, "t");
  }, LOSS],
});

/** The consumer commits on partition 1 for 30 s. Records arrive on partition 0 until `time`. */
function stallUntil(time: number): Stage {
  return (s) => {
    const [member, fetcher] = [new Consumer(s).fetchOffset(0.2, 0), new Consumer(s)];
    member.fetchOffset(0.3, 0, { partition: 1 });
    for (const i of every(1, 30)) {
      if (i <= time) fetcher.fetch(i + 1, i, i + 1);
      fetcher.fetch(i + 1.1, i, i + 1, { partition: 1 });
      member.commit(i + 1.2, i + 1, { partition: 1 });
    }
    loseGroupMessages(5)(s);
  };
}

describeCases("a partition without commits, while a message of its group is lost", {
  "is not stuck if that message could have covered all its records": [stallUntil(3), LOSS],
  "is stuck if records keep arriving": [stallUntil(30), "warning stuck-consumer", LOSS],
});

/** The consumer seeks. That may have been right, if a message of its group is missing. */
function skipAt(time: number): Stage {
  return (s) => {
    new Consumer(s).fetchOffset(0.2, 100);
    new Consumer(s).fetch(time - 1, 100, 100).fetch(time, 105, 105);
  };
}

/** Messages of the group are lost 25 times, at 20 s and every 20 s after it. */
const loseOften = all(...every(20, 25, 20).map((time) => loseGroupMessages(time)));

describeCases("a finding that needs every message of its group", {
  "is withheld up to 5 s before a loss": [all(skipAt(15.5), loseGroupMessages(20)), LOSS],
  "is reported before that": [all(skipAt(14.5), loseGroupMessages(20)), SKIP, LOSS],
  "is withheld up to 5 s after a loss": [all(skipAt(24.5), loseGroupMessages(20)), LOSS],
  "is reported after that": [all(skipAt(25.5), loseGroupMessages(20)), SKIP, LOSS],
  "is withheld for the whole silence before a gap shows": [
    all(skipAt(20), (s) => requestNoOffsets(s.bootstrap(), 1, "g").ping(2).lose(2).ping(40)),
    LOSS,
  ],
  "is withheld after a hole inside a frame": [
    all(skipAt(20), (s) => truncate(requestNoOffsets(s.bootstrap(), 19, "g"), 19.002).ping(19.1)),
    LOSS,
  ],
  "is withheld if the connection names the group only after the loss": [
    all(skipAt(20), (s) => requestNoOffsets(s.bootstrap().addLoss(19), 40, "g")),
    LOSS,
  ],
  "is reported if another group lost messages": [
    all(skipAt(20), loseGroupMessages(20, "h")),
    SKIP,
    LOSS,
  ],
  "is reported if the consumer lost packets on a connection for records": [
    all(skipAt(20), (s) => s.bootstrap().fetch(18, 500).addLoss(20)),
    SKIP,
    LOSS,
  ],
  "is reported if the capture only starts inside a frame of the group": [
    all(skipAt(3), (s) => {
      const link = s.resume(BROKER, "tool").write(1, "client", new Uint8Array(30).fill(200));
      requestNoOffsets(link, 1.1, "g");
    }),
    SKIP,
  ],
  "is reported between two losses": [all(skipAt(50), loseOften), SKIP, LOSS],
  "is withheld between them, once there are too many to remember": [
    all(skipAt(470), loseOften),
    LOSS,
  ],
  "is reported after the last of many": [all(skipAt(510), loseOften), SKIP, LOSS],
  "is reported after a long run of losses, and before another": [
    all(skipAt(50), ...[...every(1, 25, 1), 80].map((time) => loseGroupMessages(time))),
    SKIP,
    LOSS,
  ],
});

/** A job runs four times, alone in its group. `end` ends its second run. */
function runJob(end: (member: Consumer, time: number) => unknown): Stage {
  return (s) => {
    for (const [i, time] of every(5, 4, 1).entries()) {
      const member = new Consumer(s, { time, memberId: `m${i}` }).join(time + 0.1, i + 1)
        .heartbeat(time + 3);
      if (i === 1) end(member, time + 4);
      else member.leave(time + 4).link.close(time + 4.1, "client");
    }
  };
}

describeCases("a job that was not seen to leave its group", {
  "is no storm if its connection has a gap": [
    runJob((member, time) => member.leave(time).link.lose(2).close(time + 0.1, "client")),
    "info rebalance-storm",
    LOSS,
  ],
  "is no storm if the end of its connection is missing": [
    runJob((member, time) => member.leave(time).link.close(time + 0.1, "client").lose(4)),
    "info rebalance-storm",
  ],
  "is a storm if its whole connection was captured": [
    runJob((member, time) => member.link.close(time, "client")),
    "warning rebalance-storm",
  ],
});

/** The consumer is at offset 110. After a gap, it is at 150, and the log starts at `logStart`. */
function passUnseen(logStart: number): (s: Scenario) => Consumer {
  return (s) => {
    const consumer = start(s).fetch(1, 100, 110).fetch(1.5, 110, 150);
    consumer.link.lose(2).ping(1.6).ping(1.7);
    return consumer.fetch(2, 150, 160, { start: logStart });
  };
}

const OVERTAKEN = "offsets of…: retention deleted records that it was not seen to receive";

describeVerdicts("a consumer that has passed offsets unseen", {
  "has not been overtaken if the log still has them": [passUnseen(110)],
  "may have been overtaken if the first of them is deleted": [passUnseen(111), OVERTAKEN],
  "has not been overtaken if the log deletes only later what it has received": [
    (s) => passUnseen(0)(s).fetch(3, 160, 170, { start: 165 }),
  ],
  "stays in doubt after another gap that hides nothing": [(s) => {
    const consumer = passUnseen(111)(s).fetch(2.5, 160, 170);
    consumer.link.lose(2).ping(2.6).ping(2.7);
    consumer.fetch(3, 170, 180, { start: 111 });
  }, OVERTAKEN],
  "may have been overtaken in the first of two gaps": [(s) => {
    const consumer = start(s).fetch(1, 100, 110);
    consumer.link.lose(1).ping(1.1).ping(1.2);
    consumer.fetch(1.5, 110, 150).link.lose(1).ping(1.6).ping(1.7);
    consumer.fetch(2, 150, 160, { start: 105 });
  }, OVERTAKEN],
  "may have been overtaken since its committed offset": [
    (s) => start(s).fetch(1, 150, 160, { start: 101 }),
    OVERTAKEN,
  ],
  "may have been overtaken if others have its client ID": [(s) => {
    const [a, b] = [new Consumer(s), new Consumer(s)];
    a.fetch(1, 10, 10).fetch(1.2, 10, 10);
    b.fetch(1.1, 20, 20).fetch(2, 150, 160, { start: 150 });
  }, OVERTAKEN],
  "is not judged in a capture of several clusters": [(s) => {
    for (const clusterId of ["a", "b"]) s.bootstrap({ ...ONE, clusterId });
    passUnseen(111)(s);
  }],
});

/** The broker rejects offset 110 as out of range. A gap hides any jump to `to`. */
function rejectOffset(rackId: string, to: number, logStart = 0): (s: Scenario) => Consumer {
  return (s) => {
    const request = { rackId };
    const consumer = start(s).fetch(1, 100, 110, { request })
      .fetch(1.5, 110, 110, { request, errorCode: ErrorCode.OFFSET_OUT_OF_RANGE });
    if (to !== 110) consumer.fetch(2, to, to, { request }).link.lose(2).ping(2.1).ping(2.2);
    return consumer.fetch(2.5, to, to, { request, start: logStart });
  };
}

const OUT_OF_RANGE = "warning error-responses…OFFSET_OUT_OF_RANGE…then applies its reset policy";

describeVerdicts("OFFSET_OUT_OF_RANGE", {
  "is reported if the consumer goes on at the same offset": [rejectOffset("", 110), OUT_OF_RANGE],
  "is reported if a gap hides the jump": [rejectOffset("", 500, 500), OUT_OF_RANGE, OVERTAKEN],
  "does not explain why the client's records are sent later and later": [
    (s) => {
      const { link } = rejectOffset("", 110)(s);
      for (const time of every(8, 3, 3)) {
        link.produce(time, { partition: 1, timestampMs: 1e12 + 500 * time });
      }
    },
    OUT_OF_RANGE,
    "warning producer-lag",
  ],
  "is accepted for a consumer with a rack that goes on": [rejectOffset("a", 110)],
  "leaves a doubt for such a consumer if a gap may hide a jump": [
    rejectOffset("a", 500, 500),
    OVERTAKEN,
  ],
  "is reported for such a consumer if it stops": [
    (s) =>
      start(s).fetch(1, 100, 100, {
        request: { rackId: "a" },
        errorCode: ErrorCode.OFFSET_OUT_OF_RANGE,
      }),
    "error error-responses…in responses to Fetch. |",
  ],
});

describeVerdicts("an error in a response that may be misread", {
  "leaves a doubt if it is fatal": [
    (s) => s.bootstrap().endTransaction(1, "t", ErrorCode.INVALID_TXN_STATE).pad("server"),
    'error codes of client "app": a response seems to have INVALID_TXN_STATE, but may be misread',
  ],
  "is accepted if clients retry it": [
    (s) => s.bootstrap().endTransaction(1, "t", ErrorCode.NOT_COORDINATOR).pad("server"),
  ],
  "is accepted for an API whose errors do not count": [(s) => {
    const response = { errorCode: ErrorCode.GROUP_AUTHORIZATION_FAILED };
    s.bootstrap().call(1, "LeaveGroup", 0, { groupId: "g", memberId: "m" }, response).pad("server");
  }],
});

/** The capture lacks all that a connection has carried for some seconds after 10 s. */
function blackOut(seconds: number, server = BROKER): (s: Scenario) => Link {
  return (s) => s.connect(0, server).ping(10, 0).ping(10.1).lose(2).ping(10 + seconds, 0);
}

function keepResponding(from: number, to: number): Stage {
  return (s) => every(1, to - from + 1, from).reduce((link, t) => link.ping(t), s.bootstrap());
}

const NO_FRAME = new Uint8Array(30).fill(200);
const BLACKOUT = "responsiveness of…: packets are missing where there may be a problem";

describeVerdicts("a broker whose packets are missing", {
  "may have stalled in 3 s": [blackOut(3), BLACKOUT],
  "has not stalled in a shorter time": [blackOut(2.9)],
  "has not stalled if it responds on another connection": [all(blackOut(9), keepResponding(9, 20))],
  "has not stalled if that leaves less than 3 s at each end": [
    all(blackOut(9), keepResponding(12, 17)),
  ],
  "may have stalled if that leaves more": [all(blackOut(9), keepResponding(9, 15)), BLACKOUT],
  "need not respond to a producer with acks=0": [(s) => {
    s.bootstrap().produce(1, { acks: 0 }).produce(2, { acks: 0 }).lose(1).produce(9, { acks: 0 });
  }],
  "may have stalled on a request that is missing": [
    (s) => s.bootstrap().ping(1).ping(2, 7).loseRequest().ping(9.1),
    BLACKOUT,
  ],
  "may have stalled after a gap that nothing follows": [
    (s) => truncate(s.lastUntil(9).bootstrap().ping(1), 1.002).send(1.1, "client"),
    BLACKOUT,
  ],
  "may have stalled after a missing request that nothing follows": [
    (s) =>
      s.lastUntil(9).bootstrap().ping(1, Infinity).lose(1).send(1.1, "server").send(1.2, "client"),
    BLACKOUT,
  ],
  "may have stalled after bytes of a response in which no frame is found": [
    (s) => s.lastUntil(9).bootstrap().write(1, "server", NO_FRAME),
    BLACKOUT,
  ],
  "has not stalled after such bytes from a client": [
    (s) => s.lastUntil(9).bootstrap().write(1, "client", NO_FRAME),
  ],
  "may have stalled since the oldest request whose response is missing": [
    (s) => s.bootstrap().ping(1, 4).lose(1).ping(4, 1.1).ping(5.2),
    BLACKOUT,
  ],
  "has not stalled if it is only idle after a short gap that shows late": [(s) => {
    s.bootstrap().ping(1).lose(1).write(1.1, "server", NO_FRAME).ping(9.1);
    s.bootstrap().ping(9);
  }],
  "has not stalled if the connection is closed after the gap": [
    (s) => truncate(s.lastUntil(9).bootstrap().ping(1), 1.002).close(1.1, "client"),
  ],
  "has not stalled if the connection is idle after a later exchange": [
    (s) => s.lastUntil(9).bootstrap().addLoss(1),
  ],
  "withholds a finding about any group, because that may have lost a connection": [
    all(skipAt(17.5), blackOut(3, SECOND_BROKER)),
    BLACKOUT,
    'offsets of group "g": packets are missing',
  ],
  "does not withhold a finding more than 5 s later": [
    all(skipAt(18.5), blackOut(3, SECOND_BROKER)),
    SKIP,
    BLACKOUT,
  ],
});

/** Two requests wait from 5 s until the capture ends. A third connection is damaged by `damage`. */
function waitAtEnd(damage: (link: Link) => unknown, closes = false): Stage {
  return (s) => {
    s.lastUntil(12).bootstrap().ping(5, Infinity);
    const link = s.bootstrap().ping(5, Infinity);
    if (closes) link.close(11, "client");
    damage(s.bootstrap().ping(4.5));
  };
}

const loseResponse = (link: Link) => link.ping(6).lose(1).send(6.1, "client").send(6.1, "server");
const OVERDUE = "responsiveness of…: a response was overdue at the end";
const SILENT = "error unresponsive-broker";

describeVerdicts("a broker that several clients wait for at the end", {
  "may have responded if one of its responses is missing since": [
    waitAtEnd(loseResponse),
    OVERDUE,
  ],
  "is unresponsive if one was missing before": [
    waitAtEnd((link) => link.addLoss(4.7)),
    SILENT,
  ],
  "may have responded if a request is missing, and nothing follows on that connection": [
    waitAtEnd((link) => link.ping(6, Infinity).lose(1).send(6.1, "server").send(6.1, "client")),
    OVERDUE,
  ],
  "may have responded if an earlier gap shows only after that": [
    all(
      waitAtEnd((link) => loseResponse(link).close(6.2, "client")),
      (s) => s.bootstrap().ping(4).lose(1).write(4.1, "server", NO_FRAME),
    ),
    OVERDUE,
  ],
  "is unresponsive if it has responded in the end": [(s) => {
    s.bootstrap().ping(5, 7);
    s.bootstrap().ping(5, 7).addLoss(13);
  }, SILENT],
  "is unresponsive if a client has given up": [waitAtEnd(loseResponse, true), SILENT],
});

describeVerdicts("a broker that one client waits for at the end", {
  "may have responded if any packet is missing": [
    (s) => s.addLoss(1).lastUntil(12).bootstrap().ping(5, Infinity),
    OVERDUE,
  ],
});

/** The delay of a producer's records jumps by `seconds`. */
function delay(seconds: number, hasGap: boolean): Stage {
  return (s) => {
    const link = s.bootstrap();
    for (const time of every(1, 20, 1)) {
      link.produce(time, { timestampMs: 1e12 + 1_000 * (time - (time > 18 ? seconds : 0)) });
    }
    if (hasGap) link.addLoss(5.5);
  };
}

describeVerdicts("a producer whose delay shows no trend", {
  "may fall behind if the delay has grown, and requests are missing": [
    delay(2.1, true),
    'send delay of client "app": packets are missing',
  ],
  "is accepted if the delay has grown by less than 2 s": [delay(1.9, true)],
  "is accepted if only another client's packets are missing": [
    all(delay(2.1, false), (s) => s.addLoss(5)),
  ],
});

describe("The verdict on an imperfect capture", () => {
  it("is inconclusive, with the reason, if a finding is withheld", async () => {
    const scenario = new Scenario();
    all(skipAt(20), loseGroupMessages(20))(scenario);
    const diagnosis = await diagnose(scenario.toFile());
    expect(diagnosis.verdict).toBe("inconclusive");
    expect(diagnosis.examined.unchecked).toContainEqual({
      name: "offsets",
      subjects: ['group "g"'],
      reason: "packets are missing where there may be a problem",
      isRequired: true,
    });
  });

  it("is inconclusive for responses alone, even if some of them can be read", async () => {
    const scenario = new Scenario();
    const apiKeys = [{ apiKey: 18, minVersion: 0, maxVersion: 0 }];
    const link = scenario.connect(0, BROKER, { handshake: false });
    for (const time of every(2, 15)) {
      link.call(time, "ApiVersions", 0, {}, { errorCode: 0, apiKeys });
    }
    expect((await diagnose(scenario.toFile())).verdict).toBe("healthy");
    const diagnosis = await diagnose(scenario.toFile(({ from }) => from === "server"));
    expect(diagnosis.examined.responses).toBe(15);
    expect(diagnosis.verdict).toBe("inconclusive");
  });
});
