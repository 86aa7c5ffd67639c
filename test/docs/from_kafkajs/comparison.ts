import { connectAdmin, connectProducer } from "kafka-wire";
import { describe, expect, it } from "vitest";
import { Side } from "./side.ts";

type Outcome = Record<string, unknown>;

/** A scenario that runs once as a user of kafkajs would write it, and once as the guide instructs. */
export interface Comparison {
  readonly name: string;
  /** Quotations of the instructions that it follows. */
  readonly covers: readonly string[];
  /** Creates the topics, in the same way for both libraries. */
  prepare(side: Side): Promise<unknown>;
  kafkajs(side: Side): Promise<Outcome>;
  kafkaWire(side: Side): Promise<Outcome>;
  /** Part of kafkajs's outcome, which shows that the scenario does what its name says. */
  readonly expected: Outcome;
  /** Where the guide says that kafka-wire's outcome differs. The rest must equal kafkajs's. */
  readonly differences?: Outcome;
}

/** Declares a test for each comparison. They run concurrently on one cluster. */
export async function describeComparisons(
  comparisons: readonly Comparison[],
  bootstrapServers: string,
): Promise<void> {
  const admin = await connectAdmin({ bootstrapServers });
  const producer = await connectProducer({ bootstrapServers, lingerMs: 0 });
  const environment = { bootstrapServers, admin, producer };

  describe.concurrent("following the guide has the same outcome as kafkajs:", () => {
    for (const comparison of comparisons) {
      const run = async (side: Side, scenario: Comparison["kafkajs"]) => {
        try {
          await comparison.prepare(side);
          return await scenario(side);
        } finally {
          await side.stop();
        }
      };
      it(comparison.name, async () => {
        const [theirs, ours] = await Promise.all([
          run(new Side("kafkajs", environment), comparison.kafkajs),
          run(new Side("kafka-wire", environment), comparison.kafkaWire),
        ]);
        expect(theirs, "the outcome with kafkajs").toMatchObject(comparison.expected);
        expect(ours).toEqual({ ...theirs, ...comparison.differences });
      });
    }
  });

  it("the shared clients close", () => Promise.all([admin.close(), producer.close()]));
}

/** Returns whether a function throws or rejects. */
export async function isRejected(run: () => unknown): Promise<boolean> {
  try {
    await run();
    return false;
  } catch {
    return true;
  }
}
