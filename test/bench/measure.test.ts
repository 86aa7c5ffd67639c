import { describe, expect, it } from "vitest";
import {
  ClientFailure,
  compare,
  type Contender,
  type Library,
  type Result,
  runContest,
  type Sample,
} from "./measure.ts";

function result(library: Library, ...times: number[]): Result {
  return { library, samples: times.map((cpuMicros) => ({ cpuMicros })) };
}

/** Returns a contender with a sample or an error for each run. The last is repeated. */
function contender(library: Library, ...runs: (Sample | Error)[]): Contender {
  return {
    library,
    usage: "",
    run() {
      const next = runs.length > 1 ? runs.shift()! : runs[0]!;
      return next instanceof Error ? Promise.reject(next) : Promise.resolve([next]);
    },
  };
}

async function countRuns(...contenders: Contender[]): Promise<number[]> {
  return (await runContest(5, contenders)).flat().map(({ samples }) => samples.length);
}

describe("compare", () => {
  const own = result("kafka-wire", 12, 8, 10);

  it("divides the best median of the peers by kafka-wire's", () => {
    const rival = result("kafka-ts", 18, 22);
    expect(compare([own, result("kafkajs", 30), rival], "cpuMicros"))
      .toEqual({ rival, ratio: 2, lowest: 1.5, highest: 2.75, verdict: "ahead" });
  });

  it("claims no lead if any round of any peer was as good as kafka-wire's worst", () => {
    const results = [own, result("kafkajs", 12, 30, 30), result("kafka-ts", 20, 20, 20)];
    expect(compare(results, "cpuMicros")).toMatchObject({ ratio: 2, verdict: "unclear" });
  });

  it("claims no lead over a rival that has run only once", () => {
    expect(compare([own, result("kafkajs", 30)], "cpuMicros")?.verdict).toBe("unclear");
  });

  it("claims no lead for a usage of kafka-wire that has run only once", () => {
    const lucky = result("kafka-wire", 5);
    expect(compare([own, lucky, result("kafkajs", 30, 30)], "cpuMicros", "peers", lucky))
      .toMatchObject({ ratio: 6, verdict: "unclear" });
  });

  it("applies the spread to a loss too", () => {
    expect(compare([own, result("kafkajs", 5, 9)], "cpuMicros")?.verdict).toBe("unclear");
  });

  it("compares each optional client separately", () => {
    const results = [own, result("kafkajs", 30), result("Java", 5)];
    expect(compare(results, "cpuMicros")).toMatchObject({ ratio: 3 });
    expect(compare(results, "cpuMicros", "Java")).toMatchObject({ ratio: 0.5, verdict: "behind" });
    expect(compare(results, "cpuMicros", "Confluent")).toBeUndefined();
  });

  it("compares with one peer although another is better", () => {
    const results = [own, result("kafkajs", 30, 30), result("kafka-ts", 5, 5)];
    expect(compare(results, "cpuMicros", "kafkajs")).toMatchObject({ ratio: 3, verdict: "ahead" });
  });
});

describe("compare, with paired samples", () => {
  const paired = (library: Library, ...times: number[]) => (
    { ...result(library, ...times), isPaired: true }
  );
  const own = paired("kafka-wire", 10, 20, 40);

  it("finds a lead although the machine's speed has changed by more", () => {
    const rival = paired("kafka-ts", 12.5, 22, 48);
    expect(compare([own, paired("kafkajs", 30, 21.5, 80), rival], "cpuMicros"))
      .toEqual({ rival, ratio: 1.2, lowest: 1.075, highest: 1.25, verdict: "ahead" });
  });

  it("calls a difference unclear if two processes of one build could have it", () => {
    for (const times of [[10.3, 20.6, 41.2], [9.7, 19.4, 38.8]]) {
      expect(compare([own, paired("kafka-ts", ...times)], "cpuMicros")?.verdict).toBe("unclear");
    }
  });
});

describe("runContest", () => {
  const own = contender("kafka-wire", { cpuMicros: 100, wallMicros: 100 });

  it("repeats kafka-wire and the best of each group by each metric", async () => {
    expect(
      await countRuns(
        own,
        contender("kafkajs", { cpuMicros: 1, wallMicros: 9 }),
        contender("kafkajs", { cpuMicros: 5, wallMicros: 5 }),
        contender("kafka-ts", { cpuMicros: 9, wallMicros: 1 }),
        contender("Confluent", { cpuMicros: 50, wallMicros: 50 }),
      ),
    ).toEqual([5, 5, 1, 5, 5]);
  });

  it("repeats kafka-wire's defaults although another usage is far better", async () => {
    const others = [10, 50].map((it) => contender("kafka-wire", { cpuMicros: it, wallMicros: it }));
    expect(await countRuns(own, ...others)).toEqual([5, 5, 1]);
  });

  it("repeats the best usage of a slow peer that is a group of its own", async () => {
    const kafkajs = [10, 50].map((cpuMicros) => contender("kafkajs", { cpuMicros }));
    const rivals = [contender("kafka-ts", { cpuMicros: 1 }), ...kafkajs];
    const [results] = await runContest(5, [own, ...rivals], ["peers", "kafkajs"]);
    expect(results!.map(({ samples }) => samples.length)).toEqual([5, 5, 5, 1]);
  });

  it("finds the best rival although its first round was bad", async () => {
    const unlucky = contender("kafka-ts", { cpuMicros: 12 }, { cpuMicros: 7 });
    expect(await countRuns(own, contender("kafkajs", { cpuMicros: 10 }), unlucky)).toEqual([
      5,
      2,
      5,
    ]);
  });

  it("reports the failure of a rival, and discards its samples", async () => {
    const rival = contender("kafkajs", { cpuMicros: 1 }, new ClientFailure("lost a record"));
    const [results] = await runContest(3, [own, rival]);
    expect(results![1]).toMatchObject({ samples: [], failure: "lost a record" });
  });

  it("lets another contender start each round, and keeps the phases apart", async () => {
    let turn = 0;
    const run = () => Promise.resolve([{ cpuMicros: ++turn }, { cpuMicros: 10 * turn }]);
    expect(await runContest(2, [{ ...own, run }, { ...contender("kafkajs"), run }])).toMatchObject([
      [result("kafka-wire", 1, 4), result("kafkajs", 2, 3)],
      [result("kafka-wire", 10, 40), result("kafkajs", 20, 30)],
    ]);
  });

  it("does not blame a rival for an error of the benchmark", async () => {
    const error = new Error("The run was interrupted");
    await expect(runContest(1, [own, contender("kafkajs", error)])).rejects.toBe(error);
  });

  it("rejects if kafka-wire fails", async () => {
    const failure = new ClientFailure("lost a record");
    await expect(runContest(1, [contender("kafka-wire", failure)])).rejects.toBe(failure);
  });
});
