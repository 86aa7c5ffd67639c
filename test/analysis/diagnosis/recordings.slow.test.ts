import { describe, expect, it } from "vitest";
import { findErrors } from "kafka-wire";
import { Diagnosis, formatDiagnosis, Summary } from "kafka-wire/analysis";
import { decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { connectionEvent, request, response } from "../events.ts";
import { CLEARED, HEALTHY, INCIDENTS, readCapture } from "./captures.ts";
import { divide, readPackets, toFile } from "./damage.ts";
import { diagnose, listProblems } from "./scenario.ts";

describe("Diagnosis of recorded incidents", () => {
  for (const [name, truth] of INCIDENTS) {
    const { kind, severity, mentions, omits = [], advises = [], followedBy = [], unchecked } =
      truth;
    it(`reports ${kind} for ${name}, or that it could not check it`, async () => {
      const diagnosis = await diagnose(await readCapture(`incidents/${name}`));
      const [first, ...others] = diagnosis.read();
      const list = (checks: typeof diagnosis.examined.checked) =>
        checks.flatMap(({ name, subjects }) => subjects.map((one) => `${name} of ${one}`)).join();
      if (unchecked) {
        expect(list(diagnosis.examined.unchecked)).toContain(unchecked);
        expect(list(diagnosis.examined.checked)).not.toContain(unchecked);
      }
      for (const text of truth.notPassed ?? []) {
        expect(list(diagnosis.examined.checked)).not.toContain(text);
      }
      // Planned work is harmless, and nothing shows a quota to a producer with acks=0.
      const mayBeHealthy = /^(?:healthy-|controlled-shutdown|quota-without-acks)/.test(name);
      if (!mayBeHealthy) expect(diagnosis.verdict).not.toBe("healthy");
      expect(first && [first.kind, first.severity]).toEqual(severity && [kind, severity]);
      expect(others.flatMap((other) => other.severity === "info" ? [] : other.kind)).toEqual(
        followedBy,
      );
      const { title, detail, related = [], advice } = first ?? {};
      for (const text of omits) {
        expect(`${title} ${detail} ${related} ${advice}`).not.toContain(text);
      }
      for (const text of mentions) expect(`${title} ${detail} ${related}`).toContain(text);
      for (const text of advises) expect(advice).toContain(text);
    });
  }

  for (
    const [name, command] of [
      ["quota", "check"],
      ["topic-denied", "check"],
      ["group-denied", "check"],
      ["open-transaction", "check"],
      ["disk-full", "call"],
    ]
  ) {
    it(`advises kafka-wire ${command} before any tool of Kafka for ${name}`, async () => {
      const [finding] = (await diagnose(await readCapture(`incidents/${name}.pcap.gz`))).read();
      expect(/kafka-wire \w+|[\w-]+\.(?:sh|log)\b/.exec(finding!.advice)?.[0])
        .toBe(`kafka-wire ${command}`);
    });
  }

  for (const name of ["killed-between-runs", "stopped-between-runs"]) {
    it(`is inconclusive for ${name}, in which nothing shows how the broker stopped`, async () => {
      const diagnosis = await diagnose(await readCapture(`incidents/${name}.pcap.gz`));
      expect(diagnosis.verdict).toBe("inconclusive");
      expect(diagnosis.examined.unchecked.filter(({ isRequired }) => isRequired))
        .toMatchObject([{ name: "availability", subjects: ["broker 2"] }]);
    });
  }

  for (const name of ["lagging-java", "rebalance-storm", "healthy-java"]) {
    it(`gives no all-clear for ${name} with a short snap length, and advises -s 0`, async () => {
      const packets = await readPackets(`incidents/${name}.pcap.gz`);
      for (const length of [96, 128, 160, 200]) {
        const cut = packets.map((it) => ({ ...it, data: it.data.subarray(0, length) }));
        const diagnosis = await diagnose(toFile(cut));
        const text = formatDiagnosis(diagnosis.read(), diagnosis.examined, Infinity).join("\n");
        expect(diagnosis.verdict, text).not.toBe("healthy");
        expect(text).toContain("tcpdump -s 0");
        expect(text).toContain(": the snap length has cut packets");
        expect(diagnosis.examined.checked).toEqual([]);
      }
    });
  }

  it("has the command that looks up the quotas of a throttled client's ID", async () => {
    const [finding] = (await diagnose(await readCapture("incidents/quota.pcap.gz"))).read();
    expect(finding!.command).toBe(
      'kafka-wire check --bootstrap-server 127.0.0.1:24092 --command-property "client.id=log-shipper"',
    );
  });

  it("says that the partition on which a group falls behind receives most of the records", async () => {
    const diagnosis = await diagnose(await readCapture("incidents/hot-key-lag.pcap.gz"));
    const { detail, related, advice } = diagnosis.read()[1]!;
    expect(detail).toContain("receives most of the records: 93%");
    expect(related).toEqual([expect.stringContaining("receives 93% of its records")]);
    expect(advice).toContain("dominant key");
    expect(advice).not.toContain("more members");
  });

  it("does not describe a group that a transaction blocks as healthy", async () => {
    const diagnosis = await diagnose(await readCapture("incidents/open-transaction.pcap.gz"));
    expect(diagnosis.examined.scope).toEqual([]);
  });

  it("names the record that a consumer cannot get past, within its batch", async () => {
    const diagnosis = await diagnose(await readCapture("incidents/poison-pill-in-batch.pcap.gz"));
    const { record, events } = diagnosis.read()[0]!;
    expect(record).toEqual({ event: 22, topic: "invoices", partition: 0, offset: 17 });
    expect(events).toContain(22);
  });

  for (
    const [name, text] of [
      ["max-poll-interval", "max.poll.interval.ms. Raise that or lower max.poll.records"],
      [
        "rebalance-storm",
        "max.poll.interval.ms. Raise that or lower the number of records per poll",
      ],
      ["slow-member-kafkajs", "within the session timeout"],
    ] as const
  ) {
    it(`names settings as the client in ${name} does, or in neutral words`, async () => {
      const [finding] = (await diagnose(await readCapture(`incidents/${name}.pcap.gz`))).read();
      expect(finding!.advice).toContain(text);
    });
  }

  it("gives the summary the same lag, if the capture never names a topic's ID", async () => {
    const events = decodeCapture(await readCapture("incidents/late-lag.pcap.gz"), registry);
    const summary = new Summary(events);
    for await (const _event of events);
    expect(summary.read().lags)
      .toMatchObject([{ group: "indexer", topic: "lagging", committed: 161, endOffset: 760 }]);
  });

  it("reports the time of the freeze, and the leaders that moved", async () => {
    const [freeze] = (await diagnose(await readCapture("incidents/frozen-broker.pcap.gz"))).read();
    // The broker was stopped from 3.95 s to 10.98 s.
    expect([Math.round(freeze!.start), Math.round(freeze!.end)]).toEqual([4, 11]);
    const [kill] = (await diagnose(await readCapture("incidents/leader-killed.pcap.gz"))).read();
    expect(kill!.detail).toContain("Leadership moved: orders-2 to broker 3.");
  });

  it("counts a loss once that both a producer and a consumer have noticed", async () => {
    const diagnosis = await diagnose(await readCapture("incidents/unclean-election.pcap.gz"));
    expect(diagnosis.read()[1]!.title).toContain("lost 84 records");
  });

  for (const skewMs of [undefined, -2_000, -2, 2, 2_000]) {
    const files = skewMs ? `a file for each broker, with clocks ${skewMs} ms apart` : "one file";
    it(`counts the records that an unclean election has lost, in ${files}`, async () => {
      const packets = await readPackets("incidents/unclean-one-producer.pcap.gz");
      let first: number | undefined;
      const parts = skewMs
        ? divide(packets, ({ broker }) => broker === (first ??= broker), skewMs)
        : [packets];
      const losses = (await diagnose(parts.map(toFile))).read().filter(({ kind }) =>
        kind === "lost-records"
      );
      expect(losses.map(({ title }) => title)).toEqual([
        expect.stringContaining("lost 96 records"),
      ]);
    });
  }

  it("cites the rejected requests and their responses", async () => {
    const events = decodeCapture(await readCapture("incidents/too-large.pcap.gz"), registry);
    const diagnosis = new Diagnosis(events);
    const expected = [];
    for await (const event of events) {
      if (
        event.kind !== "message" ||
        findErrors(event.message!).length === 0
      ) continue;
      expected.push(event.pairedWith, event.id);
    }
    expect(expected).toHaveLength(6);
    expect(diagnosis.read()[0]!.events).toEqual(expected);
  });

  it("recognises failed logins with raw SASL tokens", async () => {
    const problems = listProblems(await diagnose(await readCapture("broker-4.4/sasl-v0.pcap")));
    expect(problems.map(({ title }) => title)).toEqual([
      'Client "old-python-plain" failed to authenticate with SASL PLAIN',
      'Client "old-python-scram-sha-256" failed to authenticate with SASL SCRAM-SHA-256',
    ]);
  });

  it("returns the same findings if it is also read along the way", async () => {
    const file = await readCapture("incidents/frozen-broker.pcap.gz");
    const events = decodeCapture(file, registry);
    const diagnosis = new Diagnosis(events);
    for await (const _event of events) diagnosis.read();
    expect(diagnosis.read()).toEqual((await diagnose(file)).read());
  });
});

describe("Diagnosis of healthy recordings", () => {
  for (const name of HEALTHY) {
    it(`reports no problem in ${name}`, async () => {
      const diagnosis = await diagnose(await readCapture(name));
      expect(listProblems(diagnosis)).toEqual([]);
      expect(diagnosis.examined.responses).toBeGreaterThan(0);
    });
  }

  for (const [name, { mentions }] of CLEARED) {
    it(`states that the consumer in ${name} is healthy`, async () => {
      const diagnosis = await diagnose(await readCapture(`incidents/${name}`));
      expect(diagnosis.verdict).toBe("healthy");
      for (const text of mentions) expect(diagnosis.examined.scope.join(" ")).toContain(text);
    });
  }

  it("does not let encrypted traffic pass for healthy", async () => {
    const diagnosis = await diagnose(await readCapture("broker-4.4/tls.pcap"));
    const text = formatDiagnosis(diagnosis.read(), diagnosis.examined).join("\n");
    expect(text).toContain("4 TLS connections could not be decrypted.");
    expect(text).toContain("No diagnosis is possible");
  });
});

describe("Diagnosis limits", () => {
  it("keeps a bounded number of findings, and reports that it left some out", () => {
    const diagnosis = new Diagnosis();
    diagnosis.add(connectionEvent());
    const api = { apiKey: 12, apiName: "Heartbeat" };
    for (let i = 0; i < 1_500; i++) {
      const header = { correlationId: i, clientId: `client-${i}`, headerVersion: 1 };
      diagnosis.add(request({ groupId: "g", memberId: "" }, { ...api, header, id: 2 * i }));
      diagnosis.add(
        response(
          { errorCode: 0, throttleTimeMs: 900 },
          { ...api, header, id: 2 * i + 1, pairedWith: 2 * i },
        ),
      );
    }
    const findings = diagnosis.read();
    expect(findings).toHaveLength(1_001);
    expect(findings.at(-1)!.detail).toContain("left out to limit memory use");
    expect(formatDiagnosis(findings, diagnosis.examined))
      .toContain("Not shown: 995 more throttled findings. --json lists all.");
  });
});

describe("The list of what was not checked", () => {
  it("names the subject that a reason is about, even if no other passed the check", async () => {
    const diagnosis = await diagnose(await readCapture("incidents/leader-killed.pcap.gz"));
    expect(formatDiagnosis(diagnosis.read(), diagnosis.examined))
      .toContain("  responsiveness of broker 2: it refused connections");
  });
});
