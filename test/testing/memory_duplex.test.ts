import { describe, expect, it } from "vitest";
import { memoryDuplex } from "../../codec/testing/network/memory.ts";

describe("memoryDuplex", () => {
  it("delivers bytes in both directions until the broker closes", async () => {
    const received: string[] = [];
    const { readable, writable, close } = memoryDuplex((end) => ({
      receive(bytes) {
        received.push(`${bytes}`);
        end.send(Uint8Array.of(...bytes).reverse());
        if (bytes.length === 0) end.close();
      },
      closed: () => void received.push("closed"),
    }));
    const writer = writable.getWriter();
    const reader = readable.getReader();
    await writer.write(Uint8Array.of(1, 2));
    expect(await reader.read()).toEqual({ done: false, value: Uint8Array.of(2, 1) });
    await writer.write(new Uint8Array(0));
    expect(await reader.read()).toEqual({ done: false, value: new Uint8Array(0) });
    expect(await reader.read()).toEqual({ done: true, value: undefined });
    await writer.write(Uint8Array.of(3)); // Dropped, because the broker has closed.
    close!();
    expect(received).toEqual(["1,2", ""]);
  });

  it("notifies the broker once, however the client closes", async () => {
    const ends: ((duplex: ReturnType<typeof memoryDuplex>) => unknown)[] = [
      ({ close }) => close!(),
      ({ readable }) => readable.cancel(),
      ({ writable }) => writable.close(),
      ({ writable }) => writable.abort(),
    ];
    for (const end of ends) {
      let closed = 0;
      const duplex = memoryDuplex(() => ({ receive() {}, closed: () => void closed++ }));
      await end(duplex);
      duplex.close!();
      expect(closed).toBe(1);
    }
  });

  it("fails both streams when the broker fails the connection", async () => {
    let fail = (_error: Error) => {};
    let closed = 0;
    const { readable, writable } = memoryDuplex((end) => {
      fail = end.fail;
      return { receive() {}, closed: () => void closed++ };
    });
    const error = new Error("ECONNRESET");
    fail(error);
    await expect(readable.getReader().read()).rejects.toBe(error);
    await expect(writable.getWriter().write(new Uint8Array(1))).rejects.toBe(error);
    expect(closed).toBe(0);
  });
});
