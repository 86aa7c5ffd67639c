import { OptionsError, parseRedirector, type RedirectInput } from "kafka-wire";

export type Overrides = Partial<Omit<RedirectInput, "hostKind" | "canonicalHost">>;

/** Returns a redirector's input for node 1 at b1.internal:9092, with some fields replaced. */
export function createInput(overrides: Overrides = {}): RedirectInput {
  return {
    purpose: "broker",
    nodeId: 1,
    host: "b1.internal",
    // Only a redirector function reads these two. Rules parse the host themselves.
    hostKind: "name",
    canonicalHost: "",
    port: 9092,
    rack: null,
    pod: null,
    clusterId: null,
    attempt: 1,
    setupFailures: 0,
    generation: 0,
    ...overrides,
  };
}

/** Returns the errors and warnings of rules, whether or not they are valid. */
export function findIssues(rules: unknown): OptionsError["issues"] {
  try {
    return parseRedirector(rules as string).warnings;
  } catch (error) {
    if (error instanceof OptionsError) return error.issues;
    throw error;
  }
}

/** Splits a list of test cases that is written as one string, separated by whitespace. */
export function words(text: string): string[] {
  return text.trim().split(/\s+/);
}
