import { describe, expect, it } from "vitest";
import { encryptMessages, SYNTHETIC_KEY_LOG } from "../../capture/tls/tls_writer.ts";
import { concat } from "../../support/bytes.ts";
import { ascii, pack } from "../../support/capture_writer.ts";
import { fromHex } from "../../support/hex.ts";
import { readCapture } from "./captures.ts";
import { diagnose, Scenario } from "./scenario.ts";

const SERVER = "10.0.0.1:9092";
const HTTP_RESPONSE = ascii("HTTP/1.1 400 Bad Request\r\n\r\n");
const HTTP_REQUEST = ascii("GET /metrics HTTP/1.1\r\n\r\n");
const SSH_GREETING = ascii("SSH-2.0-OpenSSH_9.6\r\n");
const HELLO = concat(fromHex("0303"), new Uint8Array(32), fromHex("00 0002 1301 0100 0000"));
const CLIENT_HELLO = pack([
  fromHex("160301"),
  [2, HELLO.length + 4],
  [2, 256],
  [2, HELLO.length],
  HELLO,
]);

/** Returns the severity and the end of the title of every finding. */
async function summarize(file: Uint8Array): Promise<string[]> {
  return (await diagnose(file)).read()
    .map(({ severity, title }) => `${severity}: ${title.split(": ").at(-1)}`);
}

function connect(scenario: Scenario, time = 0) {
  return scenario.connect(time, SERVER, { handshake: false });
}

describe("a server that is not a broker", () => {
  it("is named, and the capture is not blamed", async () => {
    expect(await summarize(await readCapture("unusual/http-response.pcap")))
      .toEqual(["error: the server responds with HTTP"]);
  });

  for (
    const [name, protocol, parts] of [
      ["HTTP in two segments", "HTTP", [HTTP_RESPONSE.subarray(0, 2), HTTP_RESPONSE.subarray(2)]],
      ["HTTP/2", "HTTP", [fromHex("000006 04 00 00000000 0003 00000064")]],
      ["SSH", "another protocol", [SSH_GREETING]],
      ["Redis", "another protocol", [ascii("-ERR unknown command\r\n")]],
    ] as const
  ) {
    it(`is reported if it responds with ${name}`, async () => {
      const scenario = new Scenario();
      const link = connect(scenario).call(0.1, "ApiVersions", 0, {});
      for (const part of parts) link.write(0.2, "server", part);
      link.close(0.3, "server");
      expect(await summarize(scenario.toFile()))
        .toEqual([`error: the server responds with ${protocol}`]);
    });
  }

  it("is reported if its greeting precedes the request", async () => {
    const scenario = new Scenario();
    connect(scenario).write(0.1, "server", SSH_GREETING).call(0.2, "ApiVersions", 0, {})
      .close(0.3, "client");
    expect(await summarize(scenario.toFile())).toEqual([
      "error: the server responds with another protocol",
    ]);
  });

  it("is reported if the client uses TLS", async () => {
    for (
      const [bytes, time, name] of [
        [HTTP_RESPONSE, 0.3, "HTTP"],
        [SSH_GREETING, 0.1, "another protocol"],
      ] as const
    ) {
      const scenario = new Scenario();
      connect(scenario).write(0.2, "client", CLIENT_HELLO).write(time, "server", bytes)
        .close(0.4, "server");
      expect(await summarize(scenario.toFile())).toEqual([
        `error: the server responds with ${name}`,
      ]);
    }
  });
});

describe("a client with another protocol", () => {
  it("is a warning if it connects to a broker", async () => {
    const scenario = new Scenario();
    scenario.connect(0, SERVER);
    connect(scenario, 1).write(1.1, "client", HTTP_REQUEST).close(1.2, "server");
    expect(await summarize(scenario.toFile())).toEqual(["warning: an HTTP client on a Kafka port"]);
  });

  it("is accepted if its protocol is unknown", async () => {
    const scenario = new Scenario();
    connect(scenario).write(0.1, "client", ascii("*1\r\n$4\r\nPING\r\n".repeat(9))).close(
      0.2,
      "server",
    );
    scenario.connect(1, SERVER);
    expect(await summarize(scenario.toFile())).toEqual([]);
  });
});

describe("a connection without a Kafka frame", () => {
  const unknown = new Uint8Array(99).fill(200);

  /** Returns the kinds of finding for the same message, sent three times with TLS. */
  async function listKinds(hasHole: boolean): Promise<string[]> {
    const [hello, first, second, third] = encryptMessages("client", [unknown, unknown, unknown]);
    const scenario = new Scenario();
    const link = connect(scenario).write(0.1, "client", hello!)
      .write(0.2, "server", encryptMessages("server", [])[0]!).write(0.3, "client", first!).write(
        0.4,
        "client",
        second!,
      );
    if (hasHole) link.lose(1);
    link.write(0.4, "client", third!).close(0.5, "client");
    return (await diagnose(scenario.toFile(), { keyLog: SYNTHETIC_KEY_LOG })).read().map((
      { kind },
    ) => kind);
  }

  it("is a mismatch if all that follows a TLS handshake was captured", async () => {
    expect(await listKinds(false)).toEqual(["protocol-mismatch"]);
  });

  it("is only incompletely captured if a hole follows the handshake", async () => {
    expect(await listKinds(true)).toEqual(["incomplete-capture"]);
  });

  it("is ignored without TLS, even if it has a hole", async () => {
    const scenario = new Scenario();
    connect(scenario).write(0.1, "client", unknown).lose(1).write(0.2, "client", unknown).close(
      0.3,
      "client",
    );
    expect(await summarize(scenario.toFile())).toEqual([]);
  });
});
