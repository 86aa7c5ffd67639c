import { describe, expect, it } from "vitest";
import { ascii, conversation, pcapFile } from "../../support/capture_writer.ts";
import { readRepoFile } from "../../support/read_file.ts";
import { TWO_EXCHANGES } from "../../capture/support/scenarios.ts";
import { readExample, runCli, splitLines } from "./run_cli.ts";

const readFixture = (path: string) => readRepoFile(`test/fixtures/captures/${path}`);
const packets = conversation(TWO_EXCHANGES);

async function decode(file: Uint8Array, ...options: string[]) {
  return await runCli(["decode", "a", ...options], { a: file });
}

describe("kafka-wire decode with tunnelled traffic", () => {
  for (const name of ["erspan1", "erspan2", "ipip", "vxlan4789", "vxlan8472", "nflog", "pktap"]) {
    it(`prints the same messages for ${name} as without it`, async () => {
      const { out, err } = await decode(await readFixture(`tunnels/${name}.pcap`));
      expect(out.match(/Metadata v1/g)).toHaveLength(4);
      expect([out, err]).toEqual([(await decode(await readFixture("tunnels/plain.pcap"))).out, ""]);
    });
  }
});

describe("kafka-wire decode with an empty result", () => {
  for (const name of ["pktmon-raw", "pktmon-wifi"]) {
    it(`explains that ${name} has no IP packets`, async () => {
      const { status, out, err } = await decode(await readFixture(`tunnels/${name}.pcap`));
      expect([status, out]).toEqual([0, ""]);
      expect(err).toMatch(/^Found no Kafka messages in \d+ packets.\n.*not IP.\n.*wrong link type/);
    });
  }

  it("explains a capture without packets", async () => {
    expect((await decode(pcapFile([]))).err).toContain("The capture has no TCP traffic.");
  });

  it("counts the bytes of another protocol, and suggests --port", async () => {
    const server = { address: "10.0.0.2", port: 7 };
    const file = pcapFile(conversation({ server, requests: [ascii("0123456789abcdef")] }));
    const { out, err } = await decode(file, "--summary");
    expect(out).toContain("16 bytes skipped: encrypted or not Kafka");
    expect(err).toMatch(/1 connection: unknown protocol.*set --port/s);
  });

  it("reports a filter that matched nothing", async () => {
    expect(await decode(await readExample(), "--filter", "api==Vote && error==1")).toMatchObject({
      out: "",
      err: "The filter matched none of the 58 events.\n",
    });
  });
});

it("kafka-wire decode prints one line for each frame that the snap length truncates", async () => {
  const file = pcapFile(
    packets.map(({ t, data }) => ({ t, data: data.subarray(0, 70), origLen: data.length })),
  );
  const lines = splitLines((await decode(file)).out).slice(1, -1);
  expect(lines).toHaveLength(4);
  for (const line of lines) expect(line).toMatch(/Metadata v12.*truncated by the snap length/);
});

describe("kafka-wire decode with several files", () => {
  it("reads rotated captures as one", async () => {
    const [a, b, c] = [packets.slice(0, 4), packets.slice(6), packets.slice(4, 6)];
    const files = { a: pcapFile(a), b: pcapFile(b), c: pcapFile(c) };
    expect((await runCli(["decode", "a", "b", "c"], files)).out)
      .toBe((await decode(pcapFile(packets))).out);
  });

  it("does not mistake two log segments for the directions of a connection", async () => {
    const log = await readFixture("logs/payments-0/00000000000000000000.log");
    const { status, out } = await runCli(["decode", "--ndjson", "a", "b"], { a: log, b: log });
    expect([status, out.includes('"kind":"batch"'), out.includes("direction")]).toEqual([
      0,
      true,
      false,
    ]);
  });
});

describe("kafka-wire decode with a live pipe", () => {
  /** Sends a few hundred bytes, and presses Ctrl-C when the CLI waits for more. */
  async function runUntilInterrupt(bytes: Uint8Array, ...options: string[]) {
    let interrupt = () => {};
    let printed = "";
    let beforeInterrupt = "";
    async function* source() {
      yield bytes;
      beforeInterrupt = printed;
      interrupt();
      await new Promise(() => {});
    }
    await runCli(
      ["decode", "-", ...options],
      { "-": { source: source() } },
      {
        onInterrupt: (listener) => interrupt = listener,
        writeOutput: (bytes) => Promise.resolve(void (printed += new TextDecoder().decode(bytes))),
      },
    );
    return { beforeInterrupt, printed };
  }

  it("prints each event of a capture or a byte stream before it waits", async () => {
    for (const bytes of [pcapFile(packets.slice(0, 4)), TWO_EXCHANGES.requests![0]!]) {
      expect((await runUntilInterrupt(bytes)).beforeInterrupt).toContain("Metadata v12");
    }
  });

  it("prints the summary after Ctrl-C", async () => {
    const { printed } = await runUntilInterrupt(pcapFile(packets.slice(0, 5)), "--summary");
    expect(printed).toContain("1 request, 1 response");
  });
});

describe("Ctrl-C in the middle of an intact file", () => {
  async function runUntilHalf(file: string | Uint8Array, ...args: string[]) {
    const bytes = typeof file === "string" ? await readFixture(file) : file;
    let interrupt = () => {};
    async function* source() {
      yield bytes.subarray(0, (bytes.length >> 1) + 1);
      interrupt();
      await new Promise(() => {});
    }
    const { out, err } = await runCli([...args, "f"], {
      f: { source: source(), size: bytes.length },
    }, {
      onInterrupt: (listener) => interrupt = listener,
    });
    return (out + err).replace(/\s+/g, " ");
  }

  it("is no mistake in a text that it has cut inside a byte", async () => {
    const text = await runUntilHalf(new TextEncoder().encode("00 12 ".repeat(2_000)), "decode");
    expect(text).toMatch(/reading was stopped/);
    expect(text).not.toContain("hexadecimal");
  });

  for (
    const path of [
      "broker-4.4/describe.pcap",
      "incidents/poison-pill.pcap.gz",
      "logs/orders-none-0/00000000000000000000.log",
    ]
  ) {
    for (const command of ["decode", "decode --summary", "diagnose"]) {
      it(`is no damage for ${command} ${path}`, async () => {
        const text = await runUntilHalf(path, ...command.split(" "));
        expect(text).toMatch(/reading was stopped/i);
        expect(text).not.toMatch(/truncated|corrupt|damaged|incomplete batch|No problems/);
      });
    }
  }

  it("lets no check of diagnose pass", async () => {
    expect(await runUntilHalf("broker-4.4/describe.pcap", "diagnose"))
      .toContain("No check can pass: reading was stopped");
  });
});

describe("kafka-wire decode with a log segment outside its directory", () => {
  const read = (directory: string) => readFixture(`logs/${directory}/00000000000000000000.log`);

  for (
    const directory of [
      "__consumer_offsets-1",
      "__transaction_state-2",
      "__share_group_state-0",
      "payments-0",
    ]
  ) {
    it(`detects the format of ${directory}`, async () => {
      const log = await read(directory);
      const { out } = await decode(log, "--ndjson");
      expect(out.includes('"coordinator":')).toBe(directory.startsWith("__"));
      const topic = directory.replace(/-\d+$/, "");
      expect(out).toBe((await decode(log, "--ndjson", "--topic", topic)).out);
    });
  }

  it("lets --topic override the detected format", async () => {
    const { out } = await decode(await read("__consumer_offsets-1"), "--ndjson", "--topic", "a");
    expect(out).not.toContain('"coordinator":');
  });
});
