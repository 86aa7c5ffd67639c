import { describe, expect, it } from "vitest";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer, loseGroupMessages, requestNoOffsets } from "./consumer.ts";
import { BROKER, diagnose, every, type Link, ONE, Scenario } from "./scenario.ts";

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
