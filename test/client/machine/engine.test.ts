import { describe, expect, it } from "vitest";
import { Engine } from "../../../codec/client/machine/engine.ts";

type Effect = { readonly type: string; readonly seq: number };

function createEngine(...types: readonly string[]): Engine<Effect, never> {
  const engine = new Engine<Effect, never>([], 1);
  for (const type of types) engine.emit({ type });
  return engine;
}

const format = (effects: readonly Effect[]) => effects.map(({ type, seq }) => `${type} ${seq}`);

describe("Engine", () => {
  it("numbers effects and keeps them in order until they are polled", () => {
    const engine = createEngine("a", "b", "c");
    expect(format(engine.peekAfter(-1))).toEqual(["a 0", "b 1", "c 2"]);
    expect(engine.poll()).toEqual({ type: "a", seq: 0 });
    expect(format(engine.peekAfter(-1))).toEqual(["b 1", "c 2"]);
    engine.emit({ type: "d" });
    expect(format(engine.peekAfter(-1))).toEqual(["b 1", "c 2", "d 3"]);
    expect(format(engine.peekAfter(2))).toEqual(["d 3"]);
    while (engine.poll());
    expect(engine.peekAfter(-1)).toEqual([]);
  });
  it("withdraws matching effects and keeps the others in order", () => {
    const engine = createEngine("a", "b", "a", "c");
    engine.poll();
    expect(format(engine.withdraw(({ type }) => type === "a"))).toEqual(["a 2"]);
    expect(format(engine.peekAfter(-1))).toEqual(["b 1", "c 3"]);
  });
});
