import { describe, expect, it } from "vitest";
import { ClientError, connectBroker, encodeRequestFrame } from "kafka-wire";
import { ApiVersions, Metadata, SaslAuthenticate, SaslHandshake } from "kafka-wire/messages";
import {
  FakeBroker,
  type FakeBrokerOptions,
  type FakeSession,
  memoryDial,
  VirtualClock,
} from "kafka-wire/testing";
import { fromHex, toHex } from "../support/hex.ts";
import { call, responseHex, send } from "./requests.ts";

const sasl = { users: { alice: "alice-secret", admin: "admin-secret" } };
const MECHANISMS = ["PLAIN", "SCRAM-SHA-512", "SCRAM-SHA-256"] as const;
const FAILURE_DELAY_MS = 300;

const token = (text: string) => new TextEncoder().encode(text);
const ALICE = token("\0alice\0alice-secret");

function afterHandshake(options: FakeBrokerOptions = { sasl }, version = 1): FakeSession {
  const session = new FakeBroker(options).accept();
  expect(call(session, SaslHandshake, { mechanism: "PLAIN" }, version).errorCode).toBe(0);
  return session;
}

function authenticated(options: FakeBrokerOptions = { sasl }): FakeSession {
  const session = afterHandshake(options);
  expect(call(session, SaslAuthenticate, { authBytes: ALICE }).errorCode).toBe(0);
  return session;
}

const versionsRequest = { clientSoftwareName: "test", clientSoftwareVersion: "1" };
const closed = [{ type: "close", afterMs: 0 }];

/** Checks that a delayed response is followed by a close, and returns the response as hex. */
function getDelayedResponse(actions: ReturnType<FakeSession["receive"]>): string {
  expect(actions.map(({ type, afterMs }) => [type, afterMs])).toEqual([
    ["send", FAILURE_DELAY_MS],
    ["close", 0],
  ]);
  const [action] = actions;
  return action?.type === "send" ? toHex(action.bytes) : "";
}

describe("FakeBroker with SASL", () => {
  it("accepts any request after ApiVersions, SaslHandshake and SaslAuthenticate", () => {
    const session = new FakeBroker({ sasl }).accept();
    expect(call(session, ApiVersions, versionsRequest).errorCode).toBe(0);
    expect(call(session, SaslHandshake, { mechanism: "PLAIN" })).toEqual({
      errorCode: 0,
      mechanisms: MECHANISMS,
    });
    const frame = encodeRequestFrame(
      SaslAuthenticate,
      { correlationId: 3 },
      { authBytes: ALICE },
      2,
    );
    const actions = session.receive(frame);
    expect(responseHex(actions)).toBe(
      // The error message is empty instead of null, as in sasl.pcap.
      "00000012" + "00000003" + "00" + "0000" + "01" + "01" + "0000000000000000" + "00",
    );
    expect(call(session, Metadata, { topics: [] }).brokers.length).toBe(1);
    expect(call(session, ApiVersions, versionsRequest).errorCode).toBe(0);
  });
  it("allows a second ApiVersions after UNSUPPORTED_VERSION", () => {
    const session = new FakeBroker({ sasl }).accept();
    session.receive(fromHex("0000000d 0012 0063 00000007 ffff 00 01 01"));
    expect(call(session, ApiVersions, versionsRequest).errorCode).toBe(0);
  });
  const violations: [what: string, session: () => FakeSession, act: (s: FakeSession) => unknown][] =
    [
      ["a second ApiVersions before the handshake", () => {
        const session = new FakeBroker({ sasl }).accept();
        call(session, ApiVersions, versionsRequest);
        return session;
      }, (s) => send(s, ApiVersions, versionsRequest)],
      [
        "Metadata before SASL",
        () => new FakeBroker({ sasl }).accept(),
        (s) => send(s, Metadata, { topics: [] }),
      ],
      [
        "SaslAuthenticate without a handshake",
        () => new FakeBroker({ sasl }).accept(),
        (s) => send(s, SaslAuthenticate, { authBytes: ALICE }),
      ],
      [
        "a raw GSSAPI token",
        () => new FakeBroker({ sasl }).accept(),
        (s) => s.receive(fromHex("00000008 6082000000000000")),
      ],
      [
        "a token over 524,288 bytes",
        () => afterHandshake(),
        (s) => send(s, SaslAuthenticate, { authBytes: new Uint8Array(524_288) }),
      ],
      [
        "Metadata between handshake and token",
        () => afterHandshake(),
        (s) => send(s, Metadata, { topics: [] }),
      ],
    ];
  for (const [what, session, act] of violations) {
    it(`closes the connection for ${what}`, () => {
      expect(act(session())).toEqual(closed);
    });
  }
  it("returns ILLEGAL_SASL_STATE for a second handshake, then closes", () => {
    const response = getDelayedResponse(
      send(afterHandshake(), SaslHandshake, { mechanism: "PLAIN" }),
    );
    expect(response).toBe("0000000a" + "00000007" + "0022" + "00000000");
  });
  it("returns ILLEGAL_SASL_STATE for ApiVersions after the handshake, then closes", () => {
    const response = getDelayedResponse(send(afterHandshake(), ApiVersions, versionsRequest, 0));
    expect(response).toBe("0000000a" + "00000007" + "0022" + "00000000");
  });
  for (const version of [0, 1]) {
    it(`lists its mechanisms when SaslHandshake v${version} requests an unknown one, then closes`, () => {
      const session = new FakeBroker({ sasl }).accept();
      const response = getDelayedResponse(
        send(session, SaslHandshake, { mechanism: "GSSAPI" }, version),
      );
      expect(response).toBe(
        "0000002f" + "00000007" + "0021" + "00000003" +
          toHex(token("\0\x05PLAIN\0\x0dSCRAM-SHA-512\0\x0dSCRAM-SHA-256")),
      );
    });
  }
  it("rejects a user name that is a property of Object.prototype", () => {
    const session = afterHandshake();
    const response = getDelayedResponse(
      send(session, SaslAuthenticate, { authBytes: token("\0constructor\0x") }),
    );
    expect(response.slice(18, 22)).toBe("003a");
  });
});

describe("FakeBroker without SASL", () => {
  it("returns ILLEGAL_SASL_STATE for SaslHandshake and stays open", () => {
    const session = new FakeBroker().accept();
    const frame = encodeRequestFrame(
      SaslHandshake,
      { correlationId: 2 },
      { mechanism: "PLAIN" },
      1,
    );
    const actions = session.receive(frame);
    expect(responseHex(actions)).toBe(
      "0000000a000000020022" + "00000000",
    );
    expect(call(session, Metadata, { topics: [] }).brokers.length).toBe(1);
  });
});

describe("FakeBroker re-authentication", () => {
  const expiring = { sasl, configs: { "connections.max.reauth.ms": "3000" } };
  it("returns ILLEGAL_SASL_STATE and stays open if sessions do not expire", () => {
    const session = authenticated();
    expect(call(session, SaslHandshake, { mechanism: "PLAIN" })).toEqual({
      errorCode: 34,
      mechanisms: [],
    });
    expect(call(session, Metadata, { topics: [] }).brokers.length).toBe(1);
  });
  it("succeeds and reports the session lifetime", () => {
    const session = authenticated(expiring);
    expect(call(session, SaslHandshake, { mechanism: "PLAIN" }).errorCode).toBe(0);
    const { sessionLifetimeMs } = call(session, SaslAuthenticate, { authBytes: ALICE });
    expect(sessionLifetimeMs).toBe(3000n);
    expect(call(session, Metadata, { topics: [] }).brokers.length).toBe(1);
  });
  it("must happen before the first request after the session has expired", () => {
    const metadata = encodeRequestFrame(Metadata, { correlationId: 1 }, { topics: [] }, 12);
    const [late, renewed] = [authenticated(expiring), authenticated(expiring)];
    expect(late.receive(metadata, 3000)).toMatchObject([{ type: "send" }]);
    expect(late.receive(metadata, 3001)).toEqual(closed);
    expect(late.closeReason).toBe("The SASL session expired before a Metadata request");

    const header = { correlationId: 1 };
    renewed.receive(encodeRequestFrame(SaslHandshake, header, { mechanism: "PLAIN" }, 1), 9000);
    renewed.receive(encodeRequestFrame(SaslAuthenticate, header, { authBytes: ALICE }, 2), 9000);
    expect(renewed.receive(metadata, 12_000)).toMatchObject([{ type: "send" }]);
  });
  it("closes the connection if the user changes", () => {
    const broker = new FakeBroker(expiring);
    const session = broker.accept();
    for (const authBytes of [ALICE, token("\0admin\0admin-secret")]) {
      call(session, SaslHandshake, { mechanism: "PLAIN" });
      session.receive(encodeRequestFrame(SaslAuthenticate, { correlationId: 1 }, { authBytes }, 2));
    }
    expect(broker.closeReasons).toEqual([
      "Cannot change principals during re-authentication from User.alice: User.admin",
    ]);
  });
  it("closes the connection if another request interrupts it", () => {
    const session = authenticated(expiring);
    call(session, SaslHandshake, { mechanism: "PLAIN" });
    expect(send(session, Metadata, { topics: [] })).toEqual(closed);
  });
});

describe("A custom SASL mechanism", () => {
  const twoRounds = () => {
    let round = 0;
    return (received: Uint8Array) =>
      round++ === 0 ? { token: Uint8Array.of(received.length) } : { principal: "bob" };
  };
  it("can take several round trips", () => {
    const options = { sasl: { mechanisms: { "X-TWO": twoRounds } } };
    const session = new FakeBroker(options).accept();
    expect(call(session, SaslHandshake, { mechanism: "X-TWO" }).mechanisms).toEqual(["X-TWO"]);
    expect(call(session, SaslAuthenticate, { authBytes: ALICE }).authBytes).toEqual(
      Uint8Array.of(19),
    );
    expect(send(session, SaslAuthenticate, { authBytes: ALICE }).length).toBe(1);
    expect(call(session, Metadata, { topics: [] }).brokers.length).toBe(1);
  });
});

describe("FakeBroker with SCRAM", () => {
  const FIRST = "n,,n=alice,r=abc";
  const rows: [what: string, messages: string[]][] = [
    ["an empty message", [""]],
    ["channel binding", ["p=tls-unique,,n=alice,r=abc"]],
    ["the authorization ID of another user", ["n,a=admin,n=alice,r=abc"]],
    ["a final message with another nonce", [FIRST, "c=biws,r=abc,p=AAAA"]],
    ["a repeated first message", [FIRST, FIRST]],
  ];
  for (const [what, messages] of rows) {
    it(`rejects ${what}`, () => {
      const session = new FakeBroker({ sasl }).accept();
      call(session, SaslHandshake, { mechanism: "SCRAM-SHA-256" });
      const errorCodes = messages
        .map((text) => call(session, SaslAuthenticate, { authBytes: token(text) }).errorCode);
      expect(errorCodes).toEqual([0, 58].slice(-messages.length));
    });
  }
});

for (const mechanism of MECHANISMS) {
  for (const max of [0, 1]) {
    describe(`A client that uses ${mechanism} after SaslHandshake v${max}`, () => {
      const connectAs = (username: string, password: string) => {
        const clock = new VirtualClock();
        const users = { "a=b,c": "secret" };
        const broker = new FakeBroker({ sasl: { users }, versions: { SaslHandshake: { max } } });
        return clock.run(connectBroker({
          dialer: memoryDial(broker, { clock }),
          host: "localhost",
          port: 9092,
          clock,
          tls: false,
          sasl: { mechanism, username, password },
        }));
      };
      it("connects with the right password", async () => {
        const client = await connectAs("a=b,c", "secret");
        expect((await client.call(Metadata, { topics: [] })).brokers.length).toBe(1);
        await client.close();
      });
      it("is rejected with a wrong password or an unknown user name", async () => {
        for (
          const [username, password] of [["a=b,c", "wrong"], ["constructor", "secret"]] as const
        ) {
          const error = await connectAs(username, password).catch((error) => error);
          expect(error).toBeInstanceOf(ClientError);
          // After v0, the broker has no way to report the failure but to close the connection.
          expect(error.reason).toBe(max === 0 ? "PEER_CLOSED" : "AUTH_FAILED");
        }
      });
    });
  }
}
