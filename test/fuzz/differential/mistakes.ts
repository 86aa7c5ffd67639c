// The mistakes that people make when they write a Kafka codec.

import { lateTags } from "../../../codec/protocol/catalog/field_locations.ts";
import { type Span, traceMessage } from "../../../codec/protocol/inspect/mod.ts";
import { computeChecksum, V2_HEADER_SIZE } from "../../../codec/protocol/records/layout.ts";
import { toDataView } from "../../../codec/protocol/wire/bytes.ts";
import { concat } from "../../support/bytes.ts";
import type { MessageVersion } from "../../support/plan.ts";
import type { Random } from "../../support/random.ts";
import { varint } from "../../support/varint.ts";
import { splice } from "../hostile/mutations.ts";

/** The parts of a valid frame. */
export interface Sample {
  readonly target: MessageVersion;
  readonly header: Uint8Array;
  readonly hasHeaderTags: boolean;
  readonly body: Uint8Array;
}

/** Returns a frame with the mistake, or `undefined` if the sample has no place for it. */
type Mistake = (sample: Sample, random: Random) => Uint8Array | undefined;

/** Encodes a big-endian integer. */
export function int(width: number, value: number | bigint): number[] {
  return Array.from({ length: width }, (_, i) => Number(BigInt(value) >> BigInt(8 * i) & 255n))
    .reverse();
}

export function toFrame({ header, body }: Pick<Sample, "header" | "body">): Uint8Array {
  return concat(int(4, header.length + body.length), header, body);
}

function inSize(edit: (size: number) => number[]): Mistake {
  return ({ header, body }) => concat(edit(header.length + body.length), header, body);
}

function inRequestHeader(edit: (header: Uint8Array, random: Random) => Uint8Array): Mistake {
  return ({ target, header, body }, random) =>
    target.codec.type === "request" ? toFrame({ header: edit(header, random), body }) : undefined;
}

/** Replaces one of the spans for which `edit` returns bytes. */
function inBody(
  edit: (span: Span, bytes: number[], parent: Span, target: MessageVersion) => number[] | false,
): Mistake {
  return ({ target, header, body }, random) => {
    const { spans } = traceMessage(target.codec, body, target.version);
    const edits = spans.slice(1).flatMap((span) => {
      const bytes = edit(
        span,
        [...body.subarray(span.start, span.end)],
        spans[span.parent]!,
        target,
      );
      return bytes ? [{ ...span, bytes }] : [];
    });
    if (edits.length === 0) return undefined;
    const { start, end, bytes } = random.one(edits);
    return toFrame({ header, body: splice(body, start, end - start, bytes) });
  };
}

/** Replaces the length of a string, bytes field or array. `width` is its size in the classic form. */
function inLength(isCompact: boolean, edit: (n: number, width: number) => number[] | false) {
  return inBody(({ role, start, end }, bytes, { type }) => {
    if (role !== "length" && role !== "count" || type === "tagged fields") return false;
    if (type.startsWith("compact") !== isCompact) return false;
    const n = isCompact
      ? bytes.reduceRight((sum, byte) => 128 * sum + byte % 128, 0) - 1
      : Number(BigInt.asIntN(8 * (end - start), bytes.reduce((a, b) => a << 8n | BigInt(b), 0n)));
    return edit(n, type.endsWith("string") ? 2 : 4);
  });
}

/** Edits a batch of a Produce request, and then corrects its checksum unless that was edited. */
function inBatch(offset: number, width: number, edit: (old: number) => number): Mistake {
  return inBody(({ role, type }, bytes, _, { codec }) => {
    if (codec.name !== "ProduceRequest" || role !== "data" || !type.endsWith("records")) {
      return false;
    }
    if (bytes.length <= V2_HEADER_SIZE) return false;
    const old = bytes.slice(offset, offset + width).reduce((sum, byte) => 256 * sum + byte);
    const batch = splice(Uint8Array.from(bytes), offset, width, int(width, edit(old)));
    if (offset > CRC_OFFSET) toDataView(batch).setUint32(CRC_OFFSET, computeChecksum(batch));
    return [...batch];
  });
}

const CRC_OFFSET = 17;
const isInteger = ({ type, role }: Span) => role === "field" && /^u?int(16|32|64)$/.test(type);
const isTags = ({ type, role }: Span) => role === "field" && type === "tagged fields";
const isField = (span: Span) => span.role === "field" && !isTags(span);

export const MISTAKES: Readonly<Record<string, Mistake>> = {
  "no size prefix": inSize(() => []),
  "size prefix counts itself": inSize((size) => int(4, size + 4)),
  "size prefix too small": inSize((size) => int(4, size - 1)),
  "little-endian size prefix": inSize((size) => int(4, size).reverse()),
  "wrong header version": ({ header, hasHeaderTags, body }) =>
    toFrame({ header: hasHeaderTags ? header.subarray(0, -1) : concat(header, [0]), body }),
  "compact client ID": inRequestHeader((header) =>
    splice(header, 8, 2, varint(toDataView(header).getInt16(8) + 1))
  ),
  "wrong API version": inRequestHeader((header, random) =>
    splice(header, 2, 2, int(2, header[3]! + random.one(header[3] ? [-1, 1] : [1])))
  ),
  "no tagged fields": inBody((span) => isTags(span) && []),
  "extra tagged fields": inBody((span, bytes) => span.type === "struct" && [...bytes, 0]),
  "tag of a later version": inBody((span, _, __, { codec, version }) => {
    const path = span.path.slice(0, -1).filter((key) => typeof key === "string").join();
    const late = lateTags.find((late) =>
      late.message === codec.name && version < late.from && late.path.slice(0, -1).join() === path
    );
    return isTags(span) && late !== undefined && [1, late.tag, 1, 1];
  }),
  "compact length without +1": inLength(true, (n) => n >= 0 && varint(n)),
  "classic instead of compact length": inLength(true, (n, width) => int(width, n)),
  "compact instead of classic length": inLength(false, (n) => varint(n + 1)),
  "integer too narrow": inBody((span, bytes) => isInteger(span) && bytes.slice(bytes.length / 2)),
  "integer too wide": inBody((span, bytes) => isInteger(span) && [...bytes.map(() => 0), ...bytes]),
  "little-endian length": inLength(false, (n, width) => n > 0 && int(width, n).reverse()),
  "missing field": inBody((span) => isField(span) && []),
  "extra field": inBody((span, bytes) => isField(span) && [...int(4, 1), ...bytes]),
  "null": inBody((span) =>
    isField(span) && span.value !== null && /string|bytes|array/.test(span.type) &&
    (span.type.startsWith("compact") ? [0] : int(span.type === "string" ? 2 : 4, -1))
  ),
  "cut frame": (sample, random) => {
    const frame = toFrame(sample);
    return frame.subarray(0, frame.length - 1 - random.below(sample.body.length));
  },
  "cut body": ({ header, body }, random) =>
    toFrame({ header, body: body.subarray(0, random.below(body.length)) }),
  "batch: no checksum": inBatch(CRC_OFFSET, 4, () => 0),
  "batch: length counts the offset and itself": inBatch(8, 4, (length) => length + 12),
  "batch: length too small": inBatch(8, 4, (length) => length - 4),
  "batch: count too large": inBatch(V2_HEADER_SIZE - 4, 4, (count) => count + 1),
  "batch: count too small": inBatch(V2_HEADER_SIZE - 4, 4, (count) => count - 1),
  "batch: varint without zigzag": inBatch(V2_HEADER_SIZE, 1, (length) => length >> 1),
};
