import type { CaptureEvent } from "../../capture/event.ts";
import { aString, required, validateOptions } from "../../protocol/options/validate.ts";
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
 * {@linkcode filterFields} and {@linkcode filterKeywords} list the fields and keywords. A field
 * without an operator matches events that have the field, except that `error` matches only non-zero
 * error codes. A path without an operator matches values other than `null`, `false`, 0 and empty
 * ones.
 *
 * An operand can have several values, such as the topics of a request. A comparison matches if any
 * value does, but `!=` matches only if no value is equal. An event without the operand matches no
 * comparison, so `topic!=a` skips events without topics while `!(topic==a)` includes them.
 *
 * `~` tests for a substring and ignores case, as do the names of fields, keywords, APIs and error
 * codes. Other text is compared exactly. `null`, `true` and `false` are written without quotes.
 * Inside quotes, a backslash escapes a quote or another backslash.
 *
 * The predicate is stateful: it learns `client`, `server` and `port` from earlier events on the
 * same connection. Create one for each capture, and call it with every event in order. It never
 * throws.
 *
 * @throws {OptionsError} If the expression is invalid. `issues[0].column` is the position of the
 * problem.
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
 */
export function parseFilter(expression: string): (event: CaptureEvent) => boolean {
  validateOptions({ expression }, { expression: required(aString) });
  const predicate = new FilterParser(expression).parse();
  const connections = new ConnectionTable();
  return (event) => predicate(event, connections.update(event));
}
