import type { CaptureEvent, CaptureStatistics } from "../../capture/event.ts";
import type { CaptureTime } from "../../capture/packet.ts";
import { shapes } from "../../protocol/catalog/shapes.ts";
import type { StructShape } from "../../protocol/json/shape.ts";
import {
  anArrayOf,
  anObject,
  aString,
  required,
  validateOptions,
} from "../../protocol/options/validate.ts";
import { ConnectionTable } from "../connection_table.ts";
import { FilterParser } from "./parser.ts";

/**
 * Compiles a filter expression, such as `api==Metadata && error!=0 && client~"etl"`, into a
 * predicate for capture events.
 *
 * ```text
 * filter   = [ or ]                       An empty filter matches every event.
 * or       = and { "||" and }
 * and      = term { "&&" term }
 * term     = "!" term | "(" or ")" | keyword | API name | operand [ operator value ]
 * operand  = field | "message." path      message.brokers.port, message.topics[0].name
 * operator = "==" | "!=" | "<" | "<=" | ">" | ">=" | "~"
 * value    = number | "text" | 'text' | text without spaces or operators
 * ```
 *
 * `kafka-wire decode --help` lists the fields and keywords. A field
 * without an operator matches events that have the field, except that `error` and `throttled`
 * match only non-zero values. A path without an operator matches values other than `null`, `false`, 0 and empty
 * ones.
 *
 * An operand can have several values, such as the topics of a request. A comparison matches if any
 * value does, but `!=` matches only if no value is equal. An event without the operand matches no
 * comparison, so `topic!=a` skips events without topics while `!(topic==a)` includes them.
 *
 * `time` is compared with seconds into the capture, or with an ISO 8601 time such as
 * `2026-01-31T12:00:00Z`. A time without a zone is local.
 *
 * `~` tests for a substring and ignores case, as do the names of fields, paths, keywords, APIs and
 * error codes. Other text is compared exactly. `null`, `true` and `false` are written without quotes.
 * Inside quotes, a backslash escapes a quote or another backslash, and `\u001b` is a UTF-16 code
 * unit.
 *
 * The predicate is stateful: it learns `client`, `server` and `port` from earlier events on the
 * same connection. Create one for each capture, and call it with every event in order. It never
 * throws.
 *
 * @throws {OptionsError} If the expression is invalid, or has a name, path or value that no event
 * can match. `issues[0].column` is the position of the problem.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { parseFilter } from "kafka-wire/analysis";
 *
 * const matches = parseFilter("warning && reason==capture-truncated");
 * const event = { kind: "warning", id: 1, code: "capture-truncated", text: "", count: 1 } as const;
 * assert.equal(matches(event), true);
 * assert.throws(() => parseFilter("versoin>3"), /Did you mean "version"\?/);
 * ```
 *
 * @experimental
 */
export function parseFilter(
  expression: string,
  options: {
    /**
     * The `statistics` of the capture. `time` then counts from its first packet instead of from the
     * first event.
     */
    readonly statistics?: Pick<CaptureStatistics, "start"> | undefined;
    /** The shapes of your own schemas, whose fields then become valid in paths. */
    readonly shapes?: readonly StructShape[] | undefined;
  } = {},
): (event: CaptureEvent) => boolean {
  validateOptions({ expression }, { expression: required(aString) });
  validateOptions(options, { statistics: anObject(), shapes: anArrayOf(anObject()) });
  if (expression === "") return () => true;
  const predicate = new FilterParser(expression, [...shapes, ...options.shapes ?? []]).parse();
  const connections = new ConnectionTable();
  let start: CaptureTime | undefined;
  return (event) => {
    if (
      start === undefined && event.kind !== "batch" && event.kind !== "record" && "time" in event
    ) {
      start = options.statistics?.start ?? event.time;
    }
    return predicate(event, { start, ...connections.update(event) });
  };
}
