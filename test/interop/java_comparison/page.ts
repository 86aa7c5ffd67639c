// Reads the tables in docs/reference that list how the clients differ from Java's.

import { readFileSync } from "node:fs";
import type { ClientKind } from "./properties.ts";

const PAGES = ["java_clients", "properties"]
  .map((name) => readFileSync(`docs/reference/${name}.md`, "utf8")).join("\n");

function listRows(text: string): string[][] {
  return text.split("\n").filter((line) => line.startsWith("| "))
    .map((line) => line.slice(2, -2).split(" | "));
}

/** Returns how many rows start with this text. */
export function countRows(start: string): number {
  return listRows(PAGES).filter(([difference]) => difference!.startsWith(start)).length;
}

/** Returns the properties that the reference lists as ignored by a client. A name can end in `*`. */
export function listIgnoredProperties(kind: ClientKind): string[] {
  const section = PAGES.split("\n## ").find((it) => it.startsWith("Properties that are ignored"))!;
  return listRows(section)
    .filter(([, clients]) => clients === "All" || clients!.toLowerCase().split(", ").includes(kind))
    .flatMap(([names]) => [...names!.matchAll(/`(.+?)`/g)].map(([, name]) => name!));
}
