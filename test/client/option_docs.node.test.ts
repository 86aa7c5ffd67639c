import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { CLUSTER_OPTIONS } from "../../codec/client/cluster/options.ts";
import { CLIENT_OPTIONS } from "../../codec/client/cluster_client/options.ts";
import { CONNECTION_OPTIONS } from "../../codec/client/connection/options.ts";
import { CONSUMER_OPTIONS } from "../../codec/client/consumer/options.ts";
import { COMMON_OPTIONS } from "../../codec/client/context/options.ts";
import { FOLLOW_OPTIONS, STATIC_CONFIG } from "../../codec/client/dynamic_config/options.ts";
import type { AnyTable } from "../../codec/client/machine/options.ts";
import { PRODUCER_OPTIONS } from "../../codec/client/producer/options.ts";

const TABLES: [folder: string, type: string, table: AnyTable][] = [
  ["connection", "ConnectionOptions", CONNECTION_OPTIONS],
  ["cluster", "ClusterOptions", CLUSTER_OPTIONS],
  ["cluster_client", "ClientOptions", CLIENT_OPTIONS],
  ["dynamic_config", "FollowConfigOptions", FOLLOW_OPTIONS],
  ["dynamic_config", "StaticConfig", STATIC_CONFIG],
  ["context", "CommonOptions", COMMON_OPTIONS],
  ["consumer", "ConsumerOptions", CONSUMER_OPTIONS],
  ["producer", "ProducerOptions", PRODUCER_OPTIONS],
];

/** Returns the name and the docstring of each option that an interface declares itself. */
function readDocstrings(folder: string, type: string): [name: string, text: string][] {
  const source = readFileSync(`codec/client/${folder}/options.ts`, "utf8");
  const [body] = new RegExp(`^export interface ${type}\\b.*?^}`, "ms").exec(source)!;
  return [...body.matchAll(/\/\*\*(.*?)\*\/\s*readonly (\w+)/gs)]
    .map(([, text, name]) => [name!, text!.replace(/\s*\n\s*\*?/g, "")]);
}

/** Returns the value in `Default 5`, `Defaults to 5`, `The default is 5` or `5 (the default)`. */
function parseDefault(text: string): unknown {
  const value = "(`[^`]+`|-?\\d+(?:,\\d{3})*(?: MiB)?)";
  const match =
    new RegExp(`(?:Default|Defaults to|The default is|The default,) ${value}`).exec(text) ??
      new RegExp(`${value}(?: \\((?:or -1, )?|, )the default`).exec(text);
  const literal = match?.[1]?.replace(/`|(?<=\d),/g, "");
  if (literal?.endsWith("MiB")) return parseInt(literal) << 20;
  return literal && JSON.parse(literal);
}

/** Returns an option's value if no option is set. One computed default can depend on another. */
function getDefault(table: AnyTable, name: string): unknown {
  const defaultValue = table[name]?.defaultValue;
  const settings = new Proxy({}, { get: (_, other: string) => getDefault(table, other) });
  return typeof defaultValue === "function" ? defaultValue(settings, {}) : defaultValue;
}

for (const [folder, type, table] of TABLES) {
  describe(`the docstrings of ${type}`, () => {
    const docstrings = readDocstrings(folder, type);

    it("state the defaults in the table", () => {
      expect(docstrings.length).toBeGreaterThan(1);
      for (const [name, text] of docstrings) {
        const { defaultValue } = table[name]!;
        const documented = parseDefault(text);
        const isEmpty = defaultValue === null || JSON.stringify(defaultValue) === "[]";
        if (isEmpty && documented === undefined) continue;
        // A default that depends on other options is documented for the case that none is set.
        if (typeof defaultValue !== "function") {
          expect([name, documented]).toEqual([name, defaultValue]);
        } else if (documented !== undefined) {
          expect([name, documented]).toEqual([name, getDefault(table, name)]);
        }
      }
    });

    it("name each property that is not the option's name with dots", () => {
      for (const [name, text] of docstrings) {
        const dotted = name.replace(/[A-Z]/g, (letter) => `.${letter.toLowerCase()}`);
        const documented = /`([a-z]+(?:\.[a-z]+)+)`/.exec(text)?.[1] ?? dotted;
        expect([name, table[name]!.property ?? documented]).toEqual([name, documented]);
      }
    });
  });
}
