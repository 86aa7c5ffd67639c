import { describe, expect, it } from "vitest";
import { ClientError } from "kafka-wire";
import type { SaslExchange } from "../../../codec/client/connection/sasl_authenticator.ts";
import { startExchange } from "../../../codec/client/sasl/mechanisms.ts";
import { startScram } from "../../../codec/client/sasl/scram.ts";
import { collectTexts, leaks, SECRET } from "../../fuzz/hostile/secrets.ts";
import { encode, type Exchange, exchanges, respond, rfc7677 } from "./exchanges.ts";

const { nonce, serverFirst, serverFinal } = rfc7677;

describe("scram", () => {
  for (const expected of exchanges) {
    it(`reproduces a reference exchange (${expected.source})`, async () => {
      const exchange = startScram(expected, expected.nonce);
      expect(await exchange.respond(null))
        .toEqual({ token: encode(expected.clientFirst), done: false });
      expect(await exchange.respond(encode(expected.serverFirst)))
        .toEqual({ token: encode(expected.clientFinal), done: false });
      expect(await exchange.respond(encode(expected.serverFinal)))
        .toEqual({ token: new Uint8Array(), done: true });
    });
  }

  it("uses a fresh nonce and the current credentials for each exchange", async () => {
    const credentials = { mechanism: "SCRAM-SHA-512" as const, username: "a", password: "p" };
    const { signal } = new AbortController();
    const first = await respond(startExchange(credentials, signal), null);
    credentials.username = "b";
    const second = await respond(startExchange(credentials, signal), null);
    expect(first).toMatch(/^n,,n=a,r=[\da-f-]{36}$/);
    expect(second).toMatch(/^n,,n=b,r=[\da-f-]{36}$/);
    expect(second.slice(-36)).not.toBe(first.slice(-36));
  });

  it("escapes every comma and equals sign in a user name", async () => {
    const exchange = startScram({ ...rfc7677, username: "CN=a,OU=b,O=c" }, "abc");
    expect(await respond(exchange, null)).toBe("n,,n=CN=3Da=2COU=3Db=2CO=3Dc,r=abc");
  });

  it("marks a delegation token with the tokenauth extension", async () => {
    const exchange = startScram({ ...rfc7677, delegationToken: true }, "abc");
    expect(await respond(exchange, null)).toBe("n,,n=user,r=abc,tokenauth=true");
  });

  it("tolerates, like the Java client, an unchanged nonce and unused bits in the salt", async () => {
    expect(await respond(await start(), `r=${nonce},s=AB==,i=4096`)).toContain(`r=${nonce},p=`);
  });

  it("reports the reason of a server error", async () => {
    await expect(respond(await start(), "e=unknown-user")).rejects.toThrow(": unknown-user.");
  });

  it("rejects further challenges after success or failure, even the correct signature", async () => {
    for (const challenges of [["r=,"], [serverFirst, "v=AAAA"], [serverFirst, serverFinal]]) {
      const exchange = await start();
      for (const challenge of challenges) await respond(exchange, challenge).catch(() => {});
      expect(await getCode(respond(exchange, serverFinal))).toBe("SCRAM_FINISHED");
    }
  });

  it("keeps credentials and server messages out of its errors", async () => {
    const valid = `r=${SECRET}0,s=${btoa(SECRET)},i=4096`;
    for (
      const [first, final = ""] of [
        [`r=${SECRET}0,${SECRET}`],
        [`r=${SECRET}0,s=${SECRET},i=4096`],
        [`${valid}9999`],
        [valid.replace("r=", "r=0")],
        [`m=${SECRET},${valid}`],
        [`e=${SECRET}`],
        [valid, `v=${SECRET}`],
        [valid, `e=${SECRET}`],
        [valid, `m=${SECRET}`],
      ]
    ) {
      const exchange = await start({ username: SECRET, password: SECRET, nonce: SECRET });
      const error = await respond(exchange, first!).then(() => respond(exchange, final))
        .catch((error) => error);
      expect(error).toBeInstanceOf(ClientError);
      expect([...collectTexts(error), ...collectTexts(exchange)].filter(leaks)).toEqual([]);
    }
  });
});

describe("scram rejects a server-first-message", () => {
  const withSalt = (salt: string) => `r=${nonce}0,s=${salt},i=4096`;
  const withCount = (count: string) => `r=${nonce}0,s=W22ZaJ0SNY4=,i=${count}`;
  const withNonce = (nonce: string) => `r=${nonce},s=W22ZaJ0SNY4=,i=4096`;
  const cases: [description: string, code: string, messages: (string | Uint8Array | null)[]][] = [
    ["with missing, misplaced or misspelled attributes", "MALFORMED", [
      null,
      "",
      "a=b,c=d,e=f",
      `r=${nonce}0,i=4096`,
      `r=${nonce}0,s=W22ZaJ0SNY4=`,
      `r=${nonce}0,i=4096,s=W22ZaJ0SNY4=`,
      `r=${nonce}0,s=W22ZaJ0SNY4=, i=4096`,
      `r=${nonce}0,x=y,s=W22ZaJ0SNY4=,i=4096`,
      `R=${nonce}0,S=W22ZaJ0SNY4=,I=4096`,
    ]],
    ["that is not UTF-8 or is very long", "MALFORMED", [
      Uint8Array.of(0xff, 0xfe),
      new Uint8Array(524_288).fill(0x41),
    ]],
    [
      "whose salt is not base64",
      "MALFORMED",
      "A,A=,AA,AA=,AA==A,AAA,AAA==,AAAA=,A===,====,AA==AA==,AA-_,AA*A, AAA,AAA\n,AAA\u0141"
        .split(",").map(withSalt),
    ],
    [
      "whose iteration count is not a decimal integer",
      "MALFORMED",
      ",-4096,+4096,4096.5,4096 ,4e3,0x1000,4_096,NaN,\u0664".split(",").map(withCount),
    ],
    [
      "whose iteration count is out of range (CVE-2026-10143)",
      "ITERATIONS",
      ["0", "1", "4095", "1000001", "2147483647", "4294971392", "9".repeat(400)].map(withCount),
    ],
    [
      "whose nonce does not start with the client's",
      "NONCE",
      [nonce.slice(1), `0${nonce}`, `${nonce.toUpperCase()}0`, ""].map(withNonce),
    ],
    ["that requires an extension", "EXTENSION", [`m=x,${serverFirst}`, `${serverFirst},m=x`]],
    ["that reports an error", "SERVER_ERROR", ["e=unknown-user"]],
  ];
  for (const [description, code, messages] of cases) {
    it(`${description}, before it derives a key`, async () => {
      for (const message of messages) {
        const challenge = typeof message === "string" ? encode(message) : message;
        const responding = withoutKeyDerivation(async () => (await start()).respond(challenge));
        expect(await getCode(responding)).toBe(`SCRAM_${code}`);
      }
    });
  }

  it("only if its iteration count is outside the range of 4,096 to 1,000,000", async () => {
    for (const message of ["4096", "1000000"].map(withCount)) {
      const responding = withoutKeyDerivation(async () => respond(await start(), message));
      await expect(responding).rejects.toThrow("key derivation started");
    }
  });
});

describe("scram rejects a server-final-message", () => {
  const finish = async (message: Uint8Array, options?: Partial<Exchange>) => {
    const exchange = await start(options);
    await respond(exchange, serverFirst);
    return await getCode(exchange.respond(message));
  };

  it("with a missing, truncated, padded or reflected signature", async () => {
    const reflected = `v=${rfc7677.clientFinal.split(",p=")[1]}`;
    const truncated = serverFinal.slice(0, -1);
    for (const text of ["", "v=", truncated, `${serverFinal}=`, `x=y,${serverFinal}`, reflected]) {
      expect(await finish(encode(text))).toBe("SCRAM_SIGNATURE");
    }
  });

  it("that reports an error or requires an extension", async () => {
    expect(await finish(encode("e=invalid-proof"))).toBe("SCRAM_SERVER_ERROR");
    expect(await finish(encode(`${serverFinal},m=x`))).toBe("SCRAM_EXTENSION");
  });

  it("from a server that knows a different password", async () => {
    expect(await finish(encode(serverFinal), { password: "Pencil" })).toBe("SCRAM_SIGNATURE");
  });
});

/** Returns the exchange of RFC 7677 after its first round. */
async function start(overrides: Partial<Exchange> = {}): Promise<SaslExchange> {
  const options = { ...rfc7677, ...overrides };
  const exchange = startScram(options, options.nonce);
  await exchange.respond(null);
  return exchange;
}

async function withoutKeyDerivation<T>(action: () => Promise<T>): Promise<T> {
  crypto.subtle.deriveBits = () => Promise.reject(new Error("key derivation started"));
  try {
    return await action();
  } finally {
    Reflect.deleteProperty(crypto.subtle, "deriveBits");
  }
}

/** Returns the code of the authentication error that a promise rejects with. */
async function getCode(promise: PromiseLike<unknown>): Promise<string | undefined> {
  const error = await promise.then(() => new Error("Expected a rejection."), (error) => error);
  if (!(error instanceof ClientError)) throw error;
  expect(error.reason).toBe("AUTH_FAILED");
  return error.code;
}
