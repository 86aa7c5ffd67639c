import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { ZERO_UUID } from "../../../codec/protocol/wire/uuid.ts";
import { Scenario } from "../../analysis/diagnosis/scenario.ts";
import { runCli } from "./run_cli.ts";

function register(
  scenario: Scenario,
  brokerId: number,
  errorCode = 0,
  pod: string | null = "blue",
) {
  const request = {
    brokerId,
    clusterId: "c",
    incarnationId: ZERO_UUID,
    listeners: [],
    features: [],
    rack: null,
    pod,
  };
  return scenario.connect(brokerId, "10.0.0.9:9093")
    .call(brokerId + 0.1, "BrokerRegistration", 4, request, { errorCode });
}

const runPods = async (scenario: Scenario, ...flags: string[]) =>
  (await runCli(["pods", ...flags, "f"], { f: scenario.toFile() })).out;

describe("kafka-wire pods with the registrations in a capture", () => {
  it("shows those that were accepted, as fenced until a heartbeat says otherwise", async () => {
    const scenario = new Scenario();
    const heartbeat = {
      brokerId: 1,
      currentMetadataOffset: 0n,
      wantFence: false,
      wantShutDown: false,
    };
    register(scenario, 1).call(1.5, "BrokerHeartbeat", 1, heartbeat, {
      isFenced: false,
      shouldShutDown: false,
    });
    register(scenario, 2);
    register(scenario, 3, ErrorCode.INVALID_REGISTRATION);
    const out = await runPods(scenario);
    expect(out).toMatch(/^blue +1-2 +2 /m);
    expect(out).not.toContain("reported none");
  });

  it("forgets the pod of a broker that registers again without one", async () => {
    const scenario = new Scenario();
    register(scenario, 1);
    register(scenario, 1, ErrorCode.NONE, null);
    register(scenario, 2);
    expect(await runPods(scenario)).toMatch(/^blue +2 /m);
  });

  it("ignores the response to a heartbeat that has failed", async () => {
    const scenario = new Scenario();
    const heartbeat = {
      brokerId: 1,
      currentMetadataOffset: 0n,
      wantFence: false,
      wantShutDown: false,
    };
    const respond = (errorCode: number) => ({
      errorCode,
      isFenced: errorCode !== 0,
      shouldShutDown: false,
    });
    const link = register(scenario, 1).call(
      2,
      "BrokerHeartbeat",
      1,
      heartbeat,
      respond(ErrorCode.NONE),
    );
    const before = await runPods(scenario);
    link.call(3, "BrokerHeartbeat", 1, heartbeat, respond(ErrorCode.NOT_CONTROLLER));
    expect(await runPods(scenario)).toBe(before);
  });

  it("no longer doubts a pod that --pod confirms", async () => {
    const scenario = new Scenario();
    const response = { clusterId: "c", brokers: [{ nodeId: 1, host: "a", port: 1 }], topics: [] };
    register(scenario, 1).call(3, "Metadata", 12, { topics: [] }, response);
    expect(await runPods(scenario, "--canary-interval=2")).toContain("POD_UNKNOWN");
    expect(await runPods(scenario, "--canary-interval=2", "--pod=blue=1")).not.toContain(
      "POD_UNKNOWN",
    );
  });

  it("says if the cluster later reports no pod, and prefers one that it does report", async () => {
    const scenario = new Scenario();
    const brokers = [
      { nodeId: 1, host: "a", port: 1 },
      { nodeId: 2, host: "b", port: 1, pod: "red" },
    ];
    register(scenario, 1);
    register(scenario, 2).call(
      3,
      "Metadata",
      12,
      { topics: [] },
      { clusterId: "c", brokers, topics: [] },
    );
    expect(await runPods(scenario)).toMatch(/^blue +1 .*^red +2 .*later reported none: 1\./ms);
  });
});
