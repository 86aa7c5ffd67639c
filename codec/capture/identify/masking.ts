// Decides what a reading must not show, beyond what its own message masks.
//
// A guess can be wrong, and its fields may then be the secret of the true message. Damage can make
// that message unreadable, so looking for it is not enough. A guess therefore shows its fields only
// if nothing about it is odd, and if no other reading takes those bytes for a secret.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { MessageCodec } from "../../protocol/wire/mod.ts";
import { NO_HEADER } from "../kafka/header.ts";
import { findSecrets } from "../kafka/redaction.ts";
import { hasOnlySizeMistake, isVouchedFor } from "./candidate.ts";
import type { Probe, Range } from "./probe.ts";
import type { Match, Search } from "./search.ts";

/** What to hide of a reading. */
export interface Caution {
  /** If the reading would show a byte of these ranges, it gets no fields. */
  readonly secrets: readonly Range[];
  /** Whether to mask its text, as in a damaged frame. */
  readonly isDoubtful?: boolean;
}

/** A string is believed if the others add up to this many bytes. Fewer can be there by chance. */
const MIN_OTHER_TEXT_BYTES = 4;

const EVERYTHING: Caution = { secrets: [[0, Infinity]] };
const NOTHING: Caution = { secrets: [] };

/** @param named The message that the user has named, if any. */
export function chooseCaution(
  { probe, source }: Match,
  named: MessageCodec | undefined,
  search: Search,
): Caution {
  const { codec, framing, fits, headerVersion, hasDenseNumbers } = probe;
  // A wrong API key turns a binary secret into numbers, which a damaged frame would show.
  if (source !== "user" && !fits && hasDenseNumbers) return EVERYTHING;
  if (source === "user") {
    // The name is believed, but a header in the wrong place could overlap the secret.
    const isMisplaced = headerVersion !== NO_HEADER && framing.mistake !== undefined;
    return isMisplaced && hasSecrets(codec) && !isVouchedFor(probe) ? EVERYTHING : NOTHING;
  }
  // Most responses start like a Produce request, so its header says nothing.
  const mayBeSecretRequest = search.listStated().some((stated) =>
    (source === "guess" || stated.framing !== framing) && stated.codec.apiKey !== ApiKey.Produce &&
    hasSecrets(stated.codec)
  );
  if (mayBeSecretRequest || hasSecrets(named)) return EVERYTHING;
  if (source === "header") {
    if (framing.request!.isNamed && fits) return NOTHING;
    // Its API key may be wrong or, without a client ID, be part of a response's correlation ID.
    return hideRivals(
      search,
      (rival) => rival.fits && rival.codec !== codec && rival.mistakes.length <= 1,
    );
  }
  // As in a capture, a request with a client ID is believed to have the right API key.
  if (isVouchedFor(probe) && !hasSecrets(codec) && !hasDenseNumbers) return NOTHING;
  if (isOdd(probe)) return EVERYTHING;
  const rivals = hideRivals(search, (rival) => rival.fits || isCutMessage(rival));
  return { ...rivals, isDoubtful: isWeak(probe) };
}

/** One altered length can turn a secret into a bytes field, a UUID or a lone string. */
function isWeak({ hasOpaqueBytes, hasUuid, textBytes, longestText }: Probe): boolean {
  const hasEvidence = textBytes - longestText >= MIN_OTHER_TEXT_BYTES;
  return hasOpaqueBytes || !hasEvidence && (hasUuid || textBytes > 0);
}

function hideRivals(search: Search, isRival: (probe: Probe) => boolean): Caution {
  const probes = search.probeAll();
  if (search.isExhausted) return EVERYTHING;
  return { secrets: probes.filter(isRival).flatMap(({ secrets }) => secrets) };
}

function hasSecrets(codec: MessageCodec | undefined): boolean {
  return codec !== undefined && findSecrets(codec) !== null;
}

function isOdd({ fits, isPlausible, hasUnknownTags, hasDenseNumbers, mistakes }: Probe): boolean {
  return !fits || !isPlausible || hasUnknownTags || hasDenseNumbers || mistakes.length > 0;
}

/** Returns whether the bytes are the start of this message, with the header that it needs. */
function isCutMessage(probe: Probe): boolean {
  return probe.isCut && probe.isPlausible && hasOnlySizeMistake(probe);
}
