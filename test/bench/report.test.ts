import { describe, expect, it } from "vitest";
import type { Result, Row } from "./measure.ts";
import { formatPage } from "./report.ts";

function paired(library: string, cpuMicros: number): Result {
  return { library, isPaired: true, samples: [{ cpuMicros }] };
}

function row(section: Row["section"], controlMicros?: number): Row {
  const control = controlMicros ? paired("control", controlMicros) : undefined;
  return { section, name: "", runtime: "Node", results: [paired("kafka-wire", 100)], control };
}

describe("the performance page", () => {
  it("shows the spread of the control for codecs and for commands", () => {
    const rows = [row("messages", 92), row("batches", 103), row("captures", 98), row("tools")];
    expect(formatPage("{{control}}", rows, "").split("\n").slice(2)).toEqual([
      "| Codecs | 2 | 1 | 0.92× | 1.03× |",
      "| Commands | 1 | 1 | 0.98× | 0.98× |",
    ]);
  });

  it("is not written from the results of a run that was not paired", () => {
    expect(() => formatPage("{{control}}", [row("messages")], "")).toThrow("needs a control");
  });
});
