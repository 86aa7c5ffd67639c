// The example in the guide to custom schemas, which tests run as it is written.

import { readFileSync } from "node:fs";

const guide = readFileSync("docs/guide/custom-schemas.md", "utf8");

function findBlocks(language: string): string[] {
  return [...guide.matchAll(/^```(\w+).*\n([^]*?)^```/gm)]
    .filter((match) => match[1] === language).map((match) => match[2]!);
}

const [request, response, secrets, overlay] = findBlocks("jsonc");

/** The files of the Lease API, by name. */
export const LEASE_SCHEMAS: Readonly<Record<string, string>> = {
  "LeaseRequest.json": request!,
  "LeaseResponse.json": response!,
  "secrets.json": secrets!,
};

/** Adds the field `Zone` to the brokers of MetadataResponse. */
export const ZONE_OVERLAY: string = overlay!;

/** Adds the Lease API to the types of a capture's events. */
export const DECLARATION: string = /^declare module [^]*?^}/m.exec(guide)![0];

/** Serves and calls the Lease API. */
export const PROGRAM: string = findBlocks("ts")[0]!;
