// Reads the tables of docs/reference/java_clients.md.

import { readFileSync } from "node:fs";
import type { ClientKind } from "./properties.ts";

const PAGE = readFileSync("docs/reference/java_clients.md", "utf8");

function listRows(text: string): string[][] {
  return text.split("\n").filter((line) => line.startsWith("| "))
    .map((line) => line.slice(2, -2).split(" | "));
}

/** Returns how many rows start with this text. */
export function countRows(start: string): number {
  return listRows(PAGE).filter(([difference]) => difference!.startsWith(start)).length;
}

/** Returns the properties that the page lists as ignored by a client. A name can end in `*`. */
export function listIgnoredProperties(kind: ClientKind): string[] {
  const section = PAGE.split("\n## ").find((it) => it.startsWith("Properties that are ignored"))!;
  return listRows(section)
    .filter(([, clients]) => clients === "All" || clients!.toLowerCase().split(", ").includes(kind))
    .flatMap(([names]) => [...names!.matchAll(/`(.+?)`/g)].map(([, name]) => name!));
}
