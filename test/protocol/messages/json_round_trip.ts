// From Kafka's JSON back to Kafka's bytes, as far as the JSON shows them.

import { parseJson } from "../../../codec/protocol/json/mod.ts";
import type { BodyLine } from "../../support/golden.ts";
import { toHex } from "../../support/hex.ts";
import { difference, failures } from "./failures.ts";
import { known } from "./known.ts";
import { asJsonShowsIt, sameValue } from "./shown.ts";

/** What came of parsing and encoding the JSON of some lines. */
export interface Parsed {
  readonly failures: readonly string[];
  /** Lines that hold what JSON does not show; these must give the message without it, the others their bytes. */
  readonly partlyShown: number;
}

/** Parses the JSON of each line and encodes it. */
export function parsedAgain(lines: readonly BodyLine[]): Parsed {
  let partlyShown = 0;
  const label = ({ message, version }: BodyLine, i: number) => `${i + 1}, ${message} v${version}`;
  const found = failures(lines, label, ({ message, version, body, json }) => {
    const { decode, encode, shape } = known.get(message)!;
    const whole = decode(body, version);
    const shown = asJsonShowsIt(shape, whole);
    const encoded = encode(parseJson(shape, json, version), version);
    if (sameValue(whole, shown)) return difference(toHex(body), toHex(encoded));
    partlyShown++;
    return sameValue(decode(encoded, version), shown) ? "" : "another message";
  });
  return { failures: found, partlyShown };
}
