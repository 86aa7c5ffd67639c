import { describe, expect, it } from "vitest";
import { decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { FLAG } from "../../support/capture_writer.ts";
import { describeCases, type Stage } from "./cases.ts";
import { BROKER, CLIENT_HELLO, diagnose, every, type Link, Scenario } from "./scenario.ts";

const SEGMENT = 1_448;
/** When TCP tries again, counted from its first attempt. */
const BACKOFF = [0.2, 0.6, 1.4, 3, 6.2];

const TO_BROKER = `packet-loss: Packets from 10.0.0.99 to broker 1 at ${BROKER}`;
const TO_CLIENT = `packet-loss: Packets from broker 1 at ${BROKER} to 10.0.0.99`;
const UNREAD = 'inefficient-client: Client "app" did not read the responses of broker 1';
const SILENT = `warning unresponsive-broker: Broker 1 at ${BROKER} did not respond`;

/** Returns a Produce request of about `bytes`, without sending it. */
function createRequest(link: Link, bytes: number): Uint8Array {
  return link.produce(0, { recordBytes: bytes, acks: 1, latency: Infinity }).takeBack();
}

/** Sends a request, and returns its response of about `bytes` without sending that. */
function ask(link: Link, time: number, bytes: number): Uint8Array {
  const response = { clusterId: "c".repeat(bytes), brokers: [], topics: [] };
  return link.call(time, "Metadata", 4, { topics: [] }, response).takeBack();
}

/** Sends bytes at 1 s, and repeats their first segment until `until`. */
function repeat(link: Link, from: "client" | "server", bytes: Uint8Array, until = 10): Link {
  link.write(1, from, bytes);
  for (const wait of BACKOFF.filter((wait) => 1 + wait <= until)) {
    link.send(1 + wait, from, { back: bytes.length }, bytes.subarray(0, SEGMENT));
  }
  return link;
}

function dropRequest(bytes: number): (s: Scenario) => Link {
  return (s) => {
    const link = s.lastUntil(10).bootstrap();
    return repeat(link, "client", createRequest(link, bytes).subarray(0, 10 * SEGMENT));
  };
}

/** The client's end of a path that passes only the last segment of a response. */
function receiveTail(link: Link): Link {
  const response = ask(link, 1, 3_000);
  return link.write(1.01, "server", response.subarray(0, -100)).lose(1)
    .write(1.01, "server", response.subarray(-100))
    .send(1.01, "client", { lacks: response.length });
}

/** The client takes the start of a response at 1 s, and the rest `seconds` later. */
function stopReading(seconds: number): (s: Scenario) => Link {
  return (s) => {
    const link = s.bootstrap();
    const response = ask(link, 0.99, 9_000);
    return link.write(1, "server", response.subarray(0, 5_000)).send(1, "client", { window: 0 })
      .send(1 + seconds, "client").write(1 + seconds, "server", response.subarray(5_000));
  };
}

/** A consumer takes the start of a Fetch response at 1 s, and the rest at `until` if ever. */
function pauseConsumer(until?: number): (s: Scenario) => void {
  return (s) => {
    const link = s.lastUntil(30).bootstrap();
    const response = link.fetch(0.9, 500, 0.1).takeBack();
    link.write(1, "server", response.subarray(0, 10)).send(1, "client", { window: 0 });
    if (until) link.send(until, "client").write(until, "server", response.subarray(10));
  };
}

/** The broker takes only the start of a request at 1 s. */
function fillWindow(link: Link): Link {
  return link.write(1, "client", createRequest(link, 9_000).subarray(0, 5_000))
    .send(1, "server", { window: 0 });
}

/** The first `bytes` of a response arrive at 1 s, and are acknowledged. */
function beginResponse(bytes: number): (s: Scenario) => Link {
  return (s) => {
    const link = s.lastUntil(10).bootstrap();
    return link.write(1, "server", ask(link, 0.99, 9_000).subarray(0, bytes)).send(1, "client");
  };
}

function stage(add: Stage): Scenario {
  const scenario = new Scenario();
  add(scenario);
  return scenario;
}

describeCases("a path that drops packets", {
  "holds up a request that is never completed": [
    dropRequest(60_000),
    `warning ${TO_BROKER} were not acknowledged for 9.0 s…both hosts…MTU`,
  ],
  "holds up a request that only the capture has received": [
    dropRequest(5_000),
    `warning ${TO_BROKER} were not acknowledged for 9.0 s`,
  ],
  "is found where sequence numbers wrap": [
    (s) => dropRequest(5_000)(Object.assign(s, { firstSequence: 2 ** 32 - 2_000 })),
    `warning ${TO_BROKER} were not acknowledged for 9.0 s`,
  ],
  "is found if the connection is reset": [
    (s) => dropRequest(5_000)(s).addSegment(8, "client", FLAG.rst),
    `warning ${TO_BROKER} were not acknowledged for 7.0 s`,
  ],
  "is found if it recovers": [(s) => {
    const link = s.bootstrap();
    const response = ask(link, 1, 10);
    repeat(link, "client", link.takeBack()).write(7.21, "server", response);
  }, `warning ${TO_BROKER} were not acknowledged for 6.2 s`],
  "does not excuse a broker that is silent long after one retransmission": [(s) => {
    const link = s.bootstrap();
    const response = ask(link, 1, 10);
    repeat(link, "client", link.takeBack(), 1.3).write(9, "server", response);
  }, `${SILENT} for 7.8 s`],
  "holds up a response, and the request behind it": [(s) => {
    const link = s.lastUntil(10).bootstrap();
    const response = ask(link, 0.99, 5_000);
    repeat(link, "server", response);
    link.send(2, "client", { lacks: response.length }, createRequest(link, 10)).send(2, "server");
  }, `warning ${TO_CLIENT} were not acknowledged for 9.0 s`],
  "leaves a hole at the receiver, which is no flaw of the capture": [
    (s) => receiveTail(s.lastUntil(10).bootstrap()),
    `warning ${TO_CLIENT} did not arrive for 9.0 s`,
  ],
  "is not blamed for a hole that the receiver acknowledges": [
    (s) => receiveTail(s.lastUntil(10).bootstrap()).send(9, "client"),
    "info incomplete-capture",
  ],
  "shows in the sequence number with which a broker acknowledges a FIN": [(s) => {
    const link = s.bootstrap();
    const response = ask(link, 1, 9_000);
    link.send(1, "server").addSegment(9, "client", FLAG.fin | FLAG.ack)
      .write(9, "server", response).lose(1).send(9, "server");
  }, `warning ${TO_CLIENT} did not arrive for 8.0 s`],
  "explains a response that had stopped before such a hole showed": [(s) => {
    const link = s.bootstrap();
    const response = ask(link, 0.99, 9_000);
    link.write(1, "server", response.subarray(0, 5_000)).send(1, "client")
      .addSegment(9, "client", FLAG.fin | FLAG.ack)
      .write(9, "server", response.subarray(5_000)).lose(1).send(9, "server");
  }, `warning ${TO_CLIENT} did not arrive for 8.0 s`],
  "is found although the capture lacks one of the packets": [
    (s) => {
      const link = s.lastUntil(10).bootstrap();
      const request = createRequest(link, 9_000);
      link.write(1, "client", request.subarray(0, 2_000))
        .write(1, "client", request.subarray(2_000, 4_000)).lose(1)
        .write(1, "client", request.subarray(4_000));
      for (const wait of BACKOFF) {
        link.send(1 + wait, "client", { back: request.length }, request.subarray(0, SEGMENT));
      }
    },
    `warning ${TO_BROKER} were not acknowledged for 9.0 s`,
    "info incomplete-capture",
  ],
  "is not hidden by a longer stall of the host's other traffic": [(s) => {
    dropRequest(5_000)(s);
    s.connect(0, "10.9.9.9:443", { handshake: false }).write(0, "client", CLIENT_HELLO).retransmit(
      5,
    );
  }, `warning ${TO_BROKER} were not acknowledged for 9.0 s`],
  "is suspected if a response stops before its first full-size packet": [
    beginResponse(75),
    `warning ${TO_CLIENT} stopped in the middle of a message for 9.0 s…never sent…stalled disk`,
  ],
  "is not ruled out by a pause in the retransmissions": [(s) => {
    const link = s.lastUntil(10).bootstrap();
    ask(link, 1, 10);
    repeat(link, "client", link.takeBack(), 2);
  }],
  "does not excuse a late response by a hole that is filled at once": [(s) => {
    const link = s.bootstrap();
    const response = ask(link, 1, 3_000);
    const start = response.subarray(0, SEGMENT);
    link.send(1, "server").write(9, "server", start).lose(1)
      .write(9, "server", response.subarray(SEGMENT)).send(9, "client", { lacks: response.length })
      .send(9.3, "server", { back: response.length }, start);
  }, `${SILENT} for 8.0 s`],
  "is reported by its longest stall, and as a warning if the broker serves others": [(s) => {
    dropRequest(5_000)(s).addSegment(5, "client", FLAG.rst);
    dropRequest(5_000)(s);
    every(0.5, 18, 1).reduce((link, time) => link.ping(time), s.bootstrap());
  }, `warning ${TO_BROKER} were not acknowledged for 9.0 s…Several connections`],
  "explains the timeouts of clients": [(s) => {
    for (const time of [5, 6, 7]) {
      const link = s.bootstrap();
      ask(link, 1, 10);
      repeat(link, "client", link.takeBack(), time).addSegment(time, "client", FLAG.rst);
    }
  }, `error ${TO_BROKER}…Related: Connections to broker 1 at ${BROKER} are given up`],
  "does not make a broker slow": [(s) => {
    const link = s.bootstrap();
    for (const time of every(1, 20, 1)) {
      link.ping(time, 0.61).retransmit(time + 0.6);
    }
  }, "warning packet-loss: Packets are lost"],
});

describeCases("a client that stops reading", {
  "is a warning after 10 s": [stopReading(10), `warning ${UNREAD}…for 10.0 s`],
  "may be normal before that": [stopReading(9), `info ${UNREAD}`],
  "may be a consumer that handles records, if it goes on": [
    pauseConsumer(29),
    `info ${UNREAD}…for 28.0 s…normal for a consumer`,
  ],
  "is a warning if a consumer does not go on": [
    pauseConsumer(),
    `warning ${UNREAD}…for 29.0 s…not seen to recover`,
  ],
  "is ignored for less than 3 s": [stopReading(2.9)],
  "holds up the requests behind the response": [
    (s) => {
      const link = stopReading(12)(s);
      const response = ask(link, 2, 10);
      link.send(2, "client", { window: 0 }, link.takeBack()).write(13.01, "server", response);
    },
    `warning ${UNREAD}…for 12.0 s`,
  ],
  "is found by the probes alone if the capture starts late": [(s) => {
    const link = s.resume();
    for (const time of [0, 4, 12]) {
      link.send(time, "server", { back: 1 }).send(time, "client", { window: 0 });
    }
  }, "warning inefficient-client: Client 10.0.0.99 did not read the responses"],
  "may be a consumer if no response can be read": [
    (s) =>
      s.resume().send(0, "server").send(0, "client").send(1, "client", { window: 0 })
        .send(20, "client"),
    "info inefficient-client: Client 10.0.0.99 did not read the responses…for 19.0 s",
  ],
  "may also stop in the middle of a request": [(s) => {
    const link = s.lastUntil(20).bootstrap();
    link.write(1, "client", createRequest(link, 9_000).subarray(0, 5_000)).send(1, "server");
  }, 'warning inefficient-client: Client "app" did not finish a request to broker 1…for 19.0 s'],
  "is not reported for a server that is no broker": [(s) => {
    s.bootstrap();
    s.connect(0, "10.9.9.9:443", { handshake: false }).send(1, "client", { window: 0 })
      .send(20, "client");
  }],
  "does not make a broker slow by reading slowly": [(s) => {
    const link = s.bootstrap();
    for (const time of every(2, 10, 1)) {
      const response = ask(link, time, 3_000);
      link.write(time + 0.002, "server", response.subarray(0, SEGMENT))
        .write(time + 1.8, "server", response.subarray(SEGMENT));
      for (let i = 0; i < 5; i++) link.ping(time + 0.001, 1.81);
    }
  }],
});

describeCases("a paused broker", {
  "stops reading a large request": [
    (s) => fillWindow(s.lastUntil(10).bootstrap()),
    `${SILENT} for 9.0 s…waited for it to read a request`,
  ],
  "stops in the middle of a large response": [
    beginResponse(5_000),
    `${SILENT} for 9.0 s…waited for the rest of a response…capture ended. | Look on the broker`,
  ],
  "is not taken for a path if the late response is small": [
    (s) => s.bootstrap().fetch(1, 500, 9),
    `${SILENT} for 8.5 s…Only one request shows this. | Look on the broker`,
  ],
  "sends the start of a response, and the rest when its disk has delivered": [(s) => {
    const link = s.bootstrap();
    const response = ask(link, 0.99, 9_000);
    link.write(1, "server", response.subarray(0, 75)).send(1, "client")
      .write(7, "server", response.subarray(75));
  }, `${SILENT} for 6.0 s…the rest of a response…looks the same…stalled disk`],
  "may be a path if nothing arrives of a response that may be large": [
    (s) => s.lastUntil(10).bootstrap().fetch(1, 500, Infinity).send(1, "server"),
    `${SILENT} for 8.5 s…a path that drops large packets looks the same`,
  ],
  "is not taken for a path if a small response is missing too": [(s) => {
    s.lastUntil(10).bootstrap().fetch(1, 500, Infinity).send(1, "server");
    s.bootstrap().call(1, "ApiVersions", 0, {}).send(1, "server");
  }, "error unresponsive-broker…capture ended. | Look on the broker"],
  "is not suspected of a closed window while it throttles": [
    (s) => fillWindow(s.lastUntil(10).bootstrap().ping(0.5, 0.002, 9_000)),
    "warning throttled",
  ],
  "is suspected if the window stays closed after that": [
    (s) => fillWindow(s.lastUntil(10).bootstrap().ping(0.498, 0.002, 4_500)),
    `${SILENT} for 5.0 s`,
    "warning throttled",
  ],
  "is not suspected if the capture lacks the response that would show a quota": [
    (s) => fillWindow(s.lastUntil(10).bootstrap().ping(0.5, 0.002, 9_000).lose(1)),
    "info incomplete-capture",
  ],
  "is not suspected if only the capture lacks the rest of a response": [(s) => {
    const link = s.bootstrap();
    const response = ask(link, 0.99, 9_000);
    link.write(1, "server", response.subarray(0, 5_000))
      .write(1, "server", response.subarray(5_000)).lose(1).send(1, "client").ping(9);
  }, "info incomplete-capture"],
  "is not suspected of leaving a response unfinished that nobody has asked for": [(s) => {
    const start = Uint8Array.of(0, 1, 0, 0, 0, 0, 0, 99, ...new Uint8Array(5_000));
    s.lastUntil(10).bootstrap().write(1, "server", start).send(1, "client");
  }],
  "is not suspected with acks=0, which hides a quota": [
    (s) => fillWindow(s.lastUntil(10).bootstrap().produce(0.5, { acks: 0 })),
  ],
  "is not suspected while it holds a long poll": [
    (s) => fillWindow(s.lastUntil(10).bootstrap().fetch(0.5, 30_000, Infinity)),
  ],
});

describe("the stalls that events report", () => {
  const data = new Uint8Array(1_000);
  /** An empty segment whose sequence number shows that earlier bytes were sent. */
  const AHEAD = { back: -1_000 };
  /** The capture misses bytes from the client, which the broker acknowledges. */
  const missBytes = (link: Link) => link.write(0.5, "client", data).lose(1).send(0.5, "server");
  /** The broker acknowledges up to a hole at 1 s. */
  const leaveHole = (link: Link) =>
    link.write(1, "client", data).lose(1).write(1, "client", data)
      .send(1, "server", { lacks: 2_000 });

  const CASES: Record<string, [(link: Link, s: Scenario) => unknown, ...string[]]> = {
    "end a closed window at new data, even without the packet that opened it": [
      (link) => link.send(1, "server", { window: 0 }).write(2, "client", data),
      "window-closed 1000",
    ],
    "do not end a closed window at a probe of one byte": [
      (link) =>
        link.send(1, "server", { window: 0 }).write(3, "client", data.subarray(0, 1))
          .send(3, "server", { window: 0, lacks: 1 }).send(6, "server"),
      "window-closed 5000",
    ],
    "omit a window that was never open or probed": [
      (_, s) => s.resume().send(1, "client").send(1, "server", { window: 0 }),
    ],
    "omit the window of a direction that was not captured": [
      (_, s) => s.resume().send(1, "client").send(2, "client", { window: 0 }),
    ],
    "omit the window in an acknowledgment that was overtaken": [
      (link) =>
        link.write(1, "client", data).send(1, "server")
          .send(1, "server", { window: 0, lacks: 1_000 }),
    ],
    "time unacknowledged bytes from the latest progress": [
      (link) =>
        link.write(1, "client", data).send(3, "server", { lacks: 500 })
          .send(3.3, "client", { back: 500 }, data.subarray(500)).send(3.4, "server"),
      "unacknowledged 400",
    ],
    "omit a packet that was captured twice": [
      (link) => link.write(1, "client", data).retransmit(1.001),
    ],
    "omit a retransmission which shows that earlier bytes were acknowledged": [
      (link) => link.write(1, "client", data).write(1, "client", data).retransmit(5),
    ],
    "end a hole when it is filled": [
      (link) => leaveHole(link).send(5, "client", { back: 2_000 }, data).send(5, "server"),
      "missing 4000",
    ],
    "omit a hole once the capture has missed other bytes": [(link) => leaveHole(missBytes(link))],
    "include a hole that an empty reply shows": [
      (link) => link.send(1, "server").send(1, "client", AHEAD),
      "missing 9000",
    ],
    "omit such a hole once the capture has missed bytes in either direction": [
      (link) => missBytes(link).send(1, "server").send(1, "client", AHEAD).send(1, "server", AHEAD),
    ],
    "omit a hole that only a keep-alive shows, and the pause before it": [(link) => {
      link.write(1, "client", createRequest(link, 9_000).subarray(0, 5_000)).send(1, "server")
        .send(5, "client", AHEAD);
    }],
    "omit a hole that no window could hold": [
      (link) => link.send(1, "server").send(1, "client", { back: -(2 ** 25) }),
    ],
  };
  for (const [name, [add, ...expected]] of Object.entries(CASES)) {
    it(name, async () => {
      const file = stage((s) => add(s.lastUntil(10).bootstrap(), s)).toFile();
      const stalls = [];
      for await (const event of decodeCapture(file, registry)) {
        if ("stalls" in event) stalls.push(...event.stalls ?? []);
      }
      expect(stalls.map(({ cause, durationMs }) => `${cause} ${durationMs}`)).toEqual(expected);
    });
  }
});

describe("a stall", () => {
  const STALLS = { dropRequest: dropRequest(5_000), stopReading: stopReading(12) };
  for (const [name, add] of Object.entries(STALLS)) {
    it(`is not seen in one direction of ${name}`, async () => {
      for (const side of ["client", "server"]) {
        expect(await stage(add).findProblems(({ from }) => from === side)).toEqual([]);
      }
    });
  }

  it("is not blamed on the broker if the capture lacks the packets without data", async () => {
    expect(await stage(stopReading(12)).findProblems(({ payload }) => payload.length > 0))
      .toEqual([]);
  });

  it("is left open if the capture ends at a hole", async () => {
    const diagnosis = await diagnose(stage((s) => receiveTail(s.bootstrap())).toFile());
    expect(diagnosis.read()).toEqual([]);
    expect(diagnosis.examined.unchecked).toContainEqual(
      expect.objectContaining({ name: "packet loss", isRequired: true }),
    );
  });

  it("is left open if a response stops while other connections work", async () => {
    const scenario = stage(beginResponse(5_000));
    every(1, 10, 1).reduce((link, time) => link.ping(time), scenario.bootstrap());
    const diagnosis = await diagnose(scenario.toFile());
    expect(diagnosis.read()).toEqual([]);
    expect(diagnosis.examined.unchecked).toContainEqual(
      expect.objectContaining({ name: "responsiveness", isRequired: true }),
    );
  });

  it("is reported with the next response, up to a limit", async () => {
    const file = stage((s) => {
      const link = stopReading(30)(s);
      for (const time of every(0.5, 40, 40)) {
        link.send(time, "client", { window: 0 }).send(time + 0.2, "client");
      }
    }).toFile();
    const events = [];
    for await (const event of decodeCapture(file, registry)) {
      if ("stalls" in event) events.push(event);
    }
    expect(events).toMatchObject([
      {
        apiName: "Metadata",
        transferMs: 30_000,
        stalls: [{ direction: "response", cause: "window-closed", durationMs: 30_000 }],
      },
      { state: "closed", stalls: { length: 8 } },
    ]);
  });
});
