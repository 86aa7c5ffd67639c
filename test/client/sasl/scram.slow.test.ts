import { expect, it } from "vitest";
import { startScram } from "../../../codec/client/sasl/scram.ts";
import { encode, rfc7677 } from "./exchanges.ts";

const { serverFirst, serverFinal } = rfc7677;

it("scram rejects an exchange in which any one bit of the server-first-message is flipped", async () => {
  for (let bit = 0; bit < serverFirst.length * 8; bit++) {
    expect(await getErrorCode(flipBit(serverFirst, bit), encode(serverFinal)))
      .toMatch(/^SCRAM_(MALFORMED|EXTENSION|NONCE|ITERATIONS|SIGNATURE)$/);
  }
});

it("scram rejects a server-final-message in which any one bit is flipped", async () => {
  for (let bit = 0; bit < serverFinal.length * 8; bit++) {
    expect(await getErrorCode(encode(serverFirst), flipBit(serverFinal, bit)))
      .toBe("SCRAM_SIGNATURE");
  }
});

async function getErrorCode(first: Uint8Array, final: Uint8Array): Promise<string> {
  const exchange = startScram(rfc7677, rfc7677.nonce);
  await exchange.respond(null);
  return await exchange.respond(first).then(() => exchange.respond(final))
    .then(() => "no error", ({ code }) => code);
}

function flipBit(text: string, bit: number): Uint8Array {
  const bytes = encode(text);
  bytes[bit >> 3]! ^= 1 << (bit & 7);
  return bytes;
}
