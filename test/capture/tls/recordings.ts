// The TLS recordings, and the frames that other programs decrypted from them.

import { readRepoFile } from "../../support/read_file.ts";

export const TLS_CAPTURES = "test/fixtures/captures/tls";

const compressed = new Blob([await readRepoFile(`${TLS_CAPTURES}/frames.json.gz`)]).stream();

/**
 * The frames of each capture, as `connection direction apiKey version correlationId size sha256`.
 * They are ordered by connection and direction.
 */
export const EXPECTED_FRAMES: Readonly<Record<string, readonly string[]>> = await new Response(
  compressed.pipeThrough(new DecompressionStream("gzip")),
).json();

/** Returns a capture and its key log. The key log of a pcapng file is inside it. */
export async function readTlsRecording(
  name: string,
): Promise<{ capture: Uint8Array<ArrayBuffer>; keyLog: string }> {
  const capture = await readRepoFile(`${TLS_CAPTURES}/${name}`);
  if (name.endsWith(".pcapng")) return { capture, keyLog: "" };
  const keyLog = await readRepoFile(`${TLS_CAPTURES}/${name.replace(/pcap$/, "keylog")}`);
  return { capture, keyLog: new TextDecoder().decode(keyLog) };
}

/** Returns the expected frames of a capture without their hashes, sorted. */
export function listExpectedHeaders(name: string): string[] {
  return EXPECTED_FRAMES[name]!.map((line) => line.replace(/ \w+$/, "")).sort();
}

/** Describes the frames in the output of `decode --ndjson` like {@linkcode listExpectedHeaders}. */
export function listPrintedHeaders(ndjson: string): string[] {
  return ndjson.trimEnd().split("\n").map((line) => JSON.parse(line))
    .filter(({ kind }) => kind === "message")
    .map(({ connection, direction, apiKey, version, header, range }) =>
      [connection, direction, apiKey, version, header.correlationId, range.length].join(" ")
    ).sort();
}

/** Returns the secrets of a key log that appear in a text, in hex or base64. */
export function findLeakedSecrets(keyLog: string, text: string): string[] {
  const secrets = keyLog.match(/[0-9a-f]{64,96}(?=\r?$)/gim) ?? [];
  const withoutSpaces = text.replace(/\s/g, "");
  const lowerCase = withoutSpaces.toLowerCase();
  return secrets.filter((secret) => {
    const start = secret.slice(0, 24).toLowerCase();
    const base64 = btoa(start.replace(/../g, (hex) => String.fromCharCode(parseInt(hex, 16))));
    return lowerCase.includes(start) || withoutSpaces.includes(base64);
  });
}
