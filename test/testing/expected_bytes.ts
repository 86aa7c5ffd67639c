// Encodes metadata records and responses as hex by hand, so that tests do not rely on the codecs.

import { fromHex, toHex } from "../support/hex.ts";
import { varint as varintBytes } from "../support/varint.ts";

/** The end offset of a new metadata log: three control records and eight bootstrap records. */
export const BOOTSTRAP_END_OFFSET = 11;

/** A big-endian integer of `size` bytes. */
function int(value: number | bigint, size: number): string {
  const bits = BigInt.asUintN(size * 8, BigInt(value));
  return bits.toString(16).padStart(size * 2, "0");
}

function uvarint(value: number): string {
  return toHex(Uint8Array.from(varintBytes(value)));
}

/** The zigzag encoding of a non-negative number. */
function varint(value: number): string {
  return uvarint(value * 2);
}

function utf8Hex(text: string): string {
  return Array.from(new TextEncoder().encode(text), (byte) => int(byte, 1)).join("");
}

/** A compact nullable string. */
function text(value: string | null): string {
  if (value === null) return "00";
  const hex = utf8Hex(value);
  return uvarint(hex.length / 2 + 1) + hex;
}

function uuid(base64url: string): string {
  const base64 = base64url.replaceAll("-", "+").replaceAll("_", "/");
  return Array.from(atob(base64 + "=="), (c) => int(c.charCodeAt(0), 1)).join("");
}

function array<T>(items: readonly T[], element: (item: T) => string): string {
  return uvarint(items.length + 1) + items.map(element).join("");
}

/** A tagged field section. Fields without a payload are omitted. */
function tags(fields: readonly (readonly [tag: number, payload: string | undefined])[]): string {
  const sent = fields.filter(([, payload]) => payload !== undefined);
  const entries = sent.map(([tag, payload]) =>
    uvarint(tag) + uvarint(payload!.length / 2) + payload
  );
  return uvarint(sent.length) + entries.join("");
}

/** A tagged field section with the pod. A null pod is omitted, but an empty one is not. */
function podTag(tag: number, pod: string | null): string {
  return tags([[tag, pod === null ? undefined : text(pod)]]);
}

/** A bitwise CRC-32C. */
function crc32c(bytes: Uint8Array): number {
  let crc = 0xffffffff;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? crc >>> 1 ^ 0x82f63b78 : crc >>> 1;
  }
  return (crc ^ 0xffffffff) >>> 0;
}

function record(value: string, offsetDelta: number): string {
  const body = `0000${varint(offsetDelta)}01${varint(value.length / 2)}${value}00`; // null key, no headers
  return varint(body.length / 2) + body;
}

/** A record batch with these values, as a controller writes it. */
export function batch(
  baseOffset: number,
  leaderEpoch: number,
  time: number,
  values: readonly string[],
): string {
  const covered = int(0, 2) + int(values.length - 1, 4) + int(time, 8) + int(time, 8) +
    int(-1, 8) + int(-1, 2) + int(-1, 4) + int(values.length, 4) + values.map(record).join("");
  const checked = `02${int(crc32c(fromHex(covered)), 4)}${covered}`;
  return int(baseOffset, 8) + int(checked.length / 2 + 4, 4) + int(leaderEpoch, 4) + checked;
}

/** The fields of a RegisterBrokerRecord. */
export interface Registration {
  readonly brokerId: number;
  readonly incarnationId: string;
  readonly epoch: number;
  readonly host: string;
  readonly port: number;
  readonly features: readonly {
    name: string;
    minSupportedVersion: number;
    maxSupportedVersion: number;
  }[];
  readonly rack: string | null;
  readonly fenced: boolean;
  readonly logDirs: readonly string[];
  readonly pod: string | null;
}

/** RegisterBrokerRecord v4. Tag 0 is the log directories and tag 2 is the pod. */
export function registerBroker(r: Registration): string {
  const endPoint = `${text("PLAINTEXT")}${text(r.host)}${int(r.port, 2)}${int(0, 2)}00`;
  return "010004" + int(r.brokerId, 4) + "00" + uuid(r.incarnationId) + int(r.epoch, 8) +
    "02" + endPoint +
    array(
      r.features,
      ({ name, minSupportedVersion: min, maxSupportedVersion: max }) =>
        `${text(name)}${int(min, 2)}${int(max, 2)}00`,
    ) +
    text(r.rack) + (r.fenced ? "01" : "00") + "00" +
    tags([[0, array(r.logDirs, uuid)], [2, r.pod === null ? undefined : text(r.pod)]]);
}

/** BrokerRegistrationChangeRecord v0. 1 fences the broker and -1 unfences it. */
export function fencing(brokerId: number, epoch: number, fenced: 1 | -1): string {
  return `011100${int(brokerId, 4)}${int(epoch, 8)}${tags([[0, int(fenced, 1)]])}`;
}

/** TopicRecord v0. */
export function topic(name: string, topicId: string): string {
  return `010200${text(name)}${uuid(topicId)}00`;
}

/** PartitionRecord v2 for a new partition whose replicas are all in sync. */
export function partition(
  topicId: string,
  index: number,
  replicas: readonly number[],
  directories: readonly string[],
): string {
  const ids = array(replicas, (id) => int(id, 4));
  return `010302${int(index, 4)}${uuid(topicId)}${ids}${ids}0101${int(replicas[0]!, 4)}` +
    `${int(0, 4)}${int(0, 4)}${array(directories, uuid)}00`;
}

/** A broker in a Metadata or DescribeCluster response. */
interface Broker {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  readonly pod: string | null;
}

/** A response frame with header v1 and correlation ID 7. */
function frame(body: string): string {
  return int(body.length / 2 + 5, 4) + int(7, 4) + "00" + body;
}

/** A Metadata response (v9 to v13) without topics. From v11, tag 0 of a broker is its pod. */
export function metadata(
  version: number,
  clusterId: string,
  controllerId: number,
  brokers: readonly Broker[],
): string {
  const broker = ({ nodeId, host, port, rack, pod }: Broker) =>
    int(nodeId, 4) + text(host) + int(port, 4) + text(rack) + podTag(0, version < 11 ? null : pod);
  const operations = version < 11 ? int(-2147483648, 4) : "";
  const errorCode = version < 13 ? "" : int(0, 2);
  return frame(
    int(0, 4) + array(brokers, broker) + text(clusterId) + int(controllerId, 4) + "01" +
      operations +
      errorCode + "00",
  );
}

/** A DescribeCluster response. In every version, tag 0 of a broker is its pod. */
export function describeCluster(
  version: number,
  clusterId: string,
  controllerId: number,
  brokers: readonly Broker[],
): string {
  const broker = ({ nodeId, host, port, rack, pod }: Broker) =>
    int(nodeId, 4) + text(host) + int(port, 4) + text(rack) + (version < 2 ? "" : "00") +
    podTag(0, pod);
  const endpointType = version < 1 ? "" : "01";
  return frame(
    int(0, 4) + int(0, 2) + "00" + endpointType + text(clusterId) + int(controllerId, 4) +
      array(brokers, broker) + int(-2147483648, 4) + "00",
  );
}

/**
 * Adds a pod to a batch that contains one RegisterBrokerRecord v4 with one directory and no pod.
 * Its tagged fields are the last 20 bytes of the value, which is followed by the header count.
 */
export function withPod(hex: string, pod: string): string {
  const offset = Number.parseInt(hex.slice(0, 16), 16);
  const time = Number.parseInt(hex.slice(54, 70), 16);
  const tagged = hex.slice(-42, -2);
  const start = hex.indexOf("010004", 122);
  const value = hex.slice(start, -42) + `02${tagged.slice(2)}` + podTag(2, pod).slice(2);
  return batch(offset, Number.parseInt(hex.slice(24, 32), 16), time, [value]);
}
