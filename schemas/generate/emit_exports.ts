// The exports of both manifests: JSR and bundler-less users need every entry by name.

import { compare } from "./code.ts";
import type { Unit } from "./emit_api.ts";
import { kebabCase } from "./names.ts";

/** Entries that are written by hand, with their files. */
const ROOMS: readonly (readonly [entry: string, file: string])[] = [
  [".", "mod.ts"],
  ["./cluster", "codec/client/cluster/mod.ts"],
  ["./command", "codec/tools/cli/mod.ts"],
  ["./capture", "codec/capture/mod.ts"],
  ["./connection", "codec/client/connection/mod.ts"],
  ["./driver", "codec/client/promises/mod.ts"],
  ["./dynamic-config", "codec/proposals/dynamic_config/mod.ts"],
  ["./frame", "codec/protocol/frame/mod.ts"],
  ["./inspect", "codec/protocol/inspect/mod.ts"],
  ["./json", "codec/protocol/json/mod.ts"],
  ["./json/shapes", "codec/protocol/json/shapes/mod.ts"],
  ["./machine", "codec/client/machine/mod.ts"],
  ["./messages", "codec/protocol/catalog/mod.ts"],
  ["./messages/error-codes", "codec/protocol/catalog/error_codes.ts"],
  ["./messages/registry", "codec/protocol/catalog/registry.ts"],
  ["./messages/places", "codec/protocol/catalog/places.ts"],
  ["./messages/secrets", "codec/protocol/catalog/secrets.ts"],
  ["./pods", "codec/proposals/pods/mod.ts"],
  ["./records", "codec/protocol/records/mod.ts"],
  ["./records/metadata-log", "codec/protocol/records/metadata_log.ts"],
  ["./redirect", "codec/client/redirect/mod.ts"],
  ["./sasl", "codec/client/sasl/mod.ts"],
  ["./testing", "codec/testing/mod.ts"],
];

type Entries = readonly (readonly [entry: string, file: string])[];

function entriesOf(units: readonly Unit[]): Entries {
  const generated = units.flatMap(({ name, file }) => [
    [`./messages/${kebabCase(name)}`, `codec/protocol/messages/${file}.ts`] as const,
    [`./json/${kebabCase(name)}`, `codec/protocol/json/shapes/${file}.ts`] as const,
  ]);
  return [...ROOMS, ...generated].sort((a, b) => compare(a[0], b[0]));
}

/** `deno.json` with its `exports`, and the `imports` that resolve the package's own name to its sources. */
export function emitDenoJson(text: string, units: readonly Unit[]): string {
  const manifest = JSON.parse(text);
  const entries = entriesOf(units);
  manifest.exports = Object.fromEntries(entries.map(([entry, file]) => [entry, `./${file}`]));
  const own = Object.entries<string>(manifest.imports)
    .filter(([name]) => name !== manifestName && !name.startsWith(`${manifestName}/`));
  const imports = entries.map(([entry, file]) => [entry.replace(/^\./, manifestName), `./${file}`]);
  manifest.imports = Object.fromEntries([...own, ...imports]);
  return JSON.stringify(manifest, null, 2) + "\n";
}

const manifestName = "kafka-wire";

/** `package.json` with its `exports`. */
export function emitPackageJson(text: string, units: readonly Unit[]): string {
  const manifest = JSON.parse(text);
  const built = entriesOf(units).map(([entry, file]) => {
    const path = `./dist/${file.replace(/\.ts$/, "")}`;
    return [entry, { types: `${path}.d.ts`, default: `${path}.js` }];
  });
  manifest.exports = {
    ...Object.fromEntries(built),
    "./package.json": "./package.json",
  };
  return JSON.stringify(manifest, null, 2) + "\n";
}
