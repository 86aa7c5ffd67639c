// On call, a capture starts after the problem has, and may be short. It must never give an all-clear.

import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { elapsedMs } from "../../../codec/capture/time.ts";
import { readItems, selectPackets } from "../../capture/files/read_items.ts";
import { pcapFile } from "../../support/capture_writer.ts";
import { INCIDENTS, readCapture } from "./captures.ts";
import { diagnose } from "./scenario.ts";

/** The check that covers each kind of finding. */
const CHECKS: Readonly<Record<string, string>> = {
  "unreachable-advertised-listener": "advertised address",
  "protocol-mismatch": "logins",
  "authentication-failure": "logins",
  "broker-down": "availability",
  "unresponsive-broker": "responsiveness",
  "under-replicated": "replicas",
  "authorization-failure": "error codes",
  "message-too-large": "error codes",
  "error-responses": "error codes",
  "throttled": "quotas",
  "high-latency": "latency",
  "dropped-connections": "connections",
  "packet-loss": "packet loss",
  "fenced-producer": "transactions",
  "open-transaction": "transactions",
  "lost-records": "offsets",
  "skipped-records": "offsets",
  "rebalance-storm": "rebalances",
  "slow-rebalance": "assignment",
  "uneven-assignment": "assignment",
  "stuck-consumer": "progress",
  "consumer-lag": "progress",
  "producer-lag": "send delay",
  "inefficient-client": "efficiency",
  "hot-partition": "partition balance",
};

/** The start and the end of each cut, as shares of the incident. */
const CUTS = [[0, 0.4], [0.15, 0.85], [0.4, 0.7], [0.6, 1]] as const;
/** An incident that is over sooner than this is only cut around. */
const MIN_SECONDS = 4;

describe("Diagnosis of a part of an incident", () => {
  for (const [name, { kind, during }] of INCIDENTS) {
    if (during === undefined) continue;
    it(`reports ${kind} or that it could not check it, for ${name}`, async () => {
      const file = await readCapture(`incidents/${name}`);
      const packets = selectPackets(readItems(name.endsWith(".gz") ? gunzipSync(file) : file));
      const [start, end] = during;
      const cuts = end - start < MIN_SECONDS
        ? [[start - 0.5, end + 0.5], [start - 2, end + 5], [start - 0.5, Infinity]]
        : CUTS.map((shares) => shares.map((share) => start + share * (end - start)));
      const title = (await diagnose(file)).read()[0]?.title.toLowerCase() ?? "";
      const allClears = [];
      for (const [from, to] of cuts) {
        const part = packets.filter(({ t }) => {
          const seconds = elapsedMs(packets[0]!.t!, t!) / 1_000;
          return seconds >= from! && seconds <= to!;
        });
        const diagnosis = await diagnose(pcapFile(part, { linkType: packets[0]!.linkType }));
        const findings = diagnosis.read();
        expect(JSON.stringify(findings)).not.toMatch(/undefined|NaN|Infinity/);
        // A consumer that is seen during its incident is never said to keep up.
        const isCleared = diagnosis.verdict === "healthy" &&
          diagnosis.examined.scope.some((one) =>
            title.includes(one.toLowerCase().split(" ", 2).join(" "))
          );
        if (isCleared) allClears.push(`${from!.toFixed(1)} s to ${to!.toFixed(1)} s is healthy`);
        if (findings.some((finding) => CHECKS[finding.kind] === CHECKS[kind])) continue;
        const { checked, unchecked } = diagnosis.examined;
        // Other subjects may pass, but not those that the whole capture has in its finding.
        const passed = checked.filter(({ name }) => name === CHECKS[kind])
          .flatMap(({ subjects }) => subjects).filter((subject) => title.includes(`${subject} `));
        if (passed.length > 0 || !unchecked.some(({ name }) => name === CHECKS[kind])) {
          allClears.push(`${from!.toFixed(1)} s to ${to!.toFixed(1)} s ${passed}`);
        }
      }
      expect(allClears).toEqual([]);
    });
  }
});
