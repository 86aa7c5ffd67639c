// Fails if the library names a global outside ECMAScript and this list. It type-checks with no
// web library at all and reads the names that the compiler misses.
const allowed = new Set([
  "Blob",
  "CompressionStream",
  "DecompressionStream",
  "ReadableStream",
  "TextDecoder",
  "TextEncoder",
]);
/** Only the driver waits, gives up and streams. */
const driver = new Set([
  "AbortController",
  "AbortSignal",
  "ReadableStreamDefaultController",
  "ReadableStreamDefaultReader",
  "WritableStream",
  "WritableStreamDefaultController",
  "WritableStreamDefaultWriter",
  "clearTimeout",
  "performance",
  "setTimeout",
]);
const run = new Deno.Command("node_modules/.bin/tsc", {
  args: ["-p", ".", "--lib", "es2022", "--noImplicitAny", "false", "--pretty", "false"],
});
const text = new TextDecoder().decode((await run.output()).stdout);
const seen = new Map<string, number>();
let bad = 0;
for (const line of text.split("\n")) {
  if (!/error TS/.test(line)) continue;
  const name = /Cannot find name '(\w+)'/.exec(line)?.[1];
  const isDriver = line.startsWith("codec/client/promises/");
  if (isDriver && !name) continue; // what follows from a type that is missing
  if (name && (allowed.has(name) || isDriver && driver.has(name))) {
    seen.set(name, (seen.get(name) ?? 0) + 1);
  } else {
    bad++;
    console.log(line);
  }
}
console.log([...seen].map(([n, k]) => `${n} x${k}`).join(", "));
if (!seen.size) bad++; // the check itself would be broken
console.log(`1 passed, ${bad} failed`.replace(/^1(?= passed, [1-9])/, "0"));
Deno.exit(bad ? 1 : 0);
