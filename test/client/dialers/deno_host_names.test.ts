import { describe, expect, it } from "vitest";
import { openAnyAddress } from "../../../codec/client/dialers/deno_host_names.ts";
import { nextTurn } from "../../support/promises.ts";

function createSocket() {
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>();
  return {
    readable,
    writable,
    isClosed: false,
    setNoDelay() {},
    setKeepAlive() {},
    close() {
      this.isClosed = true;
    },
  };
}

describe("connecting by host name on Deno", () => {
  it("aborts the slower attempt, and closes its socket if it opens all the same", async () => {
    const [slow, fast] = [createSocket(), createSocket()];
    const winner = await openAnyAddress(
      { connect: () => Promise.resolve(fast) },
      (_, signal) => new Promise((open) => signal.addEventListener("abort", () => open(slow))),
      { host: "broker", address: null, port: 9092 },
      new AbortController().signal,
    );
    await nextTurn();
    expect(winner).toBe(fast);
    expect([slow.isClosed, fast.isClosed]).toEqual([true, false]);
  });
});
