import { describe, expect, it } from "vitest";
import { toSocket } from "../../../codec/client/dialers/socket_streams.ts";
import { nextTurn } from "../../support/promises.ts";

describe("a socket around a dialer's own streams", () => {
  it("ends when the broker closes the connection", async () => {
    const readable = new ReadableStream({ start: (controller) => controller.close() });
    const socket = toSocket({ readable, writable: new WritableStream() });
    await new Promise((resolve) => socket.on("end", resolve).resume());
  });

  it("releases both streams when it is destroyed", async () => {
    const released: string[] = [];
    toSocket({
      readable: new ReadableStream({ cancel: () => void released.push("readable") }),
      writable: new WritableStream({ abort: () => void released.push("writable") }),
    }).destroy();
    await nextTurn();
    expect(released.sort()).toEqual(["readable", "writable"]);
  });
});
