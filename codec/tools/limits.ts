// Parses the decoder's limits as users type them, for both the CLI and the inspector.

import { formatString } from "../analysis/text/strings.ts";
import { type CaptureLimits, LIMIT_NAMES } from "../capture/options.ts";
import { suggestNames } from "../protocol/options/suggest.ts";

/**
 * Parses settings such as `frameBytes=200000000`. A name may start with `limits.`, as it does in
 * warnings.
 *
 * @throws {RangeError} If a setting is invalid.
 */
export function parseLimits(settings: readonly string[]): CaptureLimits {
  return Object.fromEntries(settings.map((setting) => {
    const [, name, value] = /^(?:limits\.)?(\w+)=(\d+)$/.exec(setting) ?? [];
    if (name === undefined) {
      const found = formatString(setting);
      throw new RangeError(`Invalid limit: expected NAME=INTEGER, found ${found}.`);
    }
    if (LIMIT_NAMES.includes(name)) return [name, Number(value)];
    const [similar] = suggestNames(name, LIMIT_NAMES);
    const advice = similar
      ? `Did you mean ${similar}?`
      : `The limits are ${LIMIT_NAMES.join(", ")}.`;
    throw new RangeError(`Unknown limit ${name}. ${advice}`);
  }));
}
