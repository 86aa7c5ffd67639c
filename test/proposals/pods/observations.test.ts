import { describe, expect, it } from "vitest";
import {
  applyPodObservations,
  auditPlacement,
  canaryRules,
  observePods,
  type PodBroker,
  type PodObservation,
} from "kafka-wire/pods";

/** Parses brokers from text such as "1=main 2=canary 3", where broker 3 has no pod. */
function parseBrokers(text: string): PodBroker[] {
  return text.split(" ").filter((one) => one !== "").map((one) => {
    const [id, pod] = one.split("=");
    return pod === undefined ? { id: Number(id) } : { id: Number(id), pod };
  });
}

/** Observes responses of [responder, brokers, time], by default one second apart. */
function observe(...responses: (readonly [number, string, number?])[]): string[] {
  let observations: readonly PodObservation[] = [];
  let nowMs = 0;
  for (const [responder, brokers, atMs] of responses) {
    nowMs = atMs ?? nowMs + 1_000;
    observations = observePods(observations, { responder, nowMs, brokers: parseBrokers(brokers) });
  }
  return observations.map(({ nodeId, pod, confidence, isListed }) =>
    `${nodeId}=${pod} ${confidence}${isListed ? "" : " unlisted"}`
  );
}

const BOTH_PODS = "1=main 2=canary";

describe("observePods", () => {
  it("marks the pods in the latest response as seen", () => {
    expect(observe([1, BOTH_PODS])).toEqual(["1=main seen", "2=canary seen"]);
    expect(observe([1, BOTH_PODS], [2, "1=other 2=canary"])).toEqual([
      "1=other seen",
      "2=canary seen",
    ]);
  });
  it("reports none for a broker whose pod was never reported", () => {
    expect(observe([1, "1 2=canary"], [2, "1 2"])).toEqual(["1=null none", "2=canary stale"]);
  });
  it("keeps a pod as stale when a different responder omits it", () => {
    expect(observe([1, BOTH_PODS], [2, "1 2"])).toEqual(["1=main stale", "2=canary stale"]);
    expect(observe([1, BOTH_PODS], [2, "1 2"], [3, "1 2"], [2, "1 2"]))
      .toEqual(["1=main stale", "2=canary stale"]);
  });
  it("drops a pod when the only responder that reported it omits it", () => {
    expect(observe([1, BOTH_PODS], [1, "1=main 2"])).toEqual(["1=main seen", "2=null none"]);
  });
  it("keeps a pod as stale when one of several responders that reported it omits it", () => {
    expect(observe([1, BOTH_PODS], [2, BOTH_PODS], [2, "1 2"])).toEqual([
      "1=main stale",
      "2=canary stale",
    ]);
    expect(observe([1, BOTH_PODS], [2, BOTH_PODS], [3, BOTH_PODS], [2, "1 2"]))
      .toEqual(["1=main stale", "2=canary stale"]);
  });
  it("keeps pods while responses from old and upgraded brokers alternate", () => {
    expect(observe([1, BOTH_PODS], [2, "1 2"], [1, BOTH_PODS], [2, "1 2"], [1, BOTH_PODS]))
      .toEqual(["1=main seen", "2=canary seen"]);
  });
  it("drops a stale pod after two responses that contain other pods omit it", () => {
    expect(observe([1, BOTH_PODS], [2, "1=main 2"])).toEqual(["1=main seen", "2=canary stale"]);
    expect(observe([1, BOTH_PODS], [2, "1=main 2"], [2, "1=main 2"]))
      .toEqual(["1=main seen", "2=null none"]);
  });
  it("neither counts nor resets omissions for a response without any pods", () => {
    const history = [[1, BOTH_PODS], [2, "1=main 2"], [3, "1 2"]] as const;
    expect(observe(...history)).toEqual(["1=main stale", "2=canary stale"]);
    expect(observe(...history, [2, "1=main 2"])).toEqual(["1=main seen", "2=null none"]);
  });
  it("resets the omission count when the pod is reported again", () => {
    expect(observe([1, BOTH_PODS], [2, "1=main 2"], [1, BOTH_PODS], [2, "1=main 2"]))
      .toEqual(["1=main seen", "2=canary stale"]);
  });
  it("drops a stale pod after twice maxAgeMs", () => {
    expect(observe([1, BOTH_PODS, 0], [2, "1 2", 600_000])).toEqual([
      "1=main stale",
      "2=canary stale",
    ]);
    expect(observe([1, BOTH_PODS, 0], [2, "1 2", 600_001])).toEqual(["1=null none", "2=null none"]);
    const first = observePods([], { responder: 1, nowMs: 0, brokers: parseBrokers(BOTH_PODS) });
    const response = { responder: 2, nowMs: 21, brokers: parseBrokers("1 2"), maxAgeMs: 10 };
    expect(observePods(first, response).map(({ pod }) => pod)).toEqual([null, null]);
  });
  it("remembers a broker that is temporarily unlisted", () => {
    expect(observe([1, BOTH_PODS], [2, "1"])).toEqual(["1=main stale", "2=canary stale unlisted"]);
    expect(observe([1, BOTH_PODS], [2, "1"], [2, "1 2"])).toEqual([
      "1=main stale",
      "2=canary stale",
    ]);
    expect(observe([1, BOTH_PODS, 0], [2, "1", 600_001])).toEqual(["1=null none"]);
  });
  it("remembers at most 1,000 unlisted brokers", () => {
    const many = Array.from({ length: 3_000 }, (_, id) => ({ id, pod: "p" }));
    const first = observePods([], { responder: 1, nowMs: 0, brokers: many });
    expect(observePods(first, { responder: 1, nowMs: 1, brokers: [] }).length).toBe(1_000);
  });
  it("treats the empty string as a pod name", () => {
    expect(observe([1, "1="], [2, "1"])).toEqual(["1= stale"]);
  });
  it("makes the audit report POD_UNKNOWN for stale pods after applyPodObservations", () => {
    const first = observePods([], { responder: 1, nowMs: 0, brokers: parseBrokers(BOTH_PODS) });
    const listed = [{ id: 1, rack: "a" }, { id: 2, rack: "a" }, { id: 3 }];
    const observations = observePods(first, { responder: 2, nowMs: 1, brokers: listed });
    const brokers = applyPodObservations(listed, observations);
    expect(brokers).toEqual([
      { id: 1, rack: "a", pod: "main", confidence: "stale" },
      { id: 2, rack: "a", pod: "canary", confidence: "stale" },
      { id: 3, pod: null, confidence: "none" },
    ]);
    expect(applyPodObservations([{ id: 9 }], observations)).toEqual([{
      id: 9,
      pod: null,
      confidence: "none",
    }]);
    const rules = canaryRules({ interval: 1, pod: "canary" });
    const { findings } = auditPlacement({ brokers, topics: [], rules });
    expect(findings).toEqual([
      { code: "POD_UNKNOWN", severity: "warning", brokers: [1, 2], pods: [] },
    ]);
  });
});
