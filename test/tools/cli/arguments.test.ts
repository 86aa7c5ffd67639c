import { describe, expect, it } from "vitest";
import { filterFields, filterKeywords } from "../../../codec/analysis/filter/fields.ts";
import { Arguments } from "../../../codec/tools/cli/arguments.ts";
import { parseBrokerHints } from "../../../codec/tools/cli/command.ts";
import { consumeCommand } from "../../../codec/tools/cli/commands/consume.ts";
import { decodeCommand } from "../../../codec/tools/cli/commands/decode.ts";
import { COMMANDS } from "../../../codec/tools/cli/command_list.ts";
import manifest from "../../../package.json" with { type: "json" };
import { runCli, splitLines } from "./run_cli.ts";

const parse = (line: string) => new Arguments("decode", decodeCommand.options, line.split(" "));

describe("CLI argument parsing", () => {
  it("accepts options before and after files, with or without an equals sign", () => {
    const args = parse("--filter api==Fetch a - --details=all --headers");
    expect([args.files, args.get("filter"), args.get("details")]).toEqual([
      ["a", "-"],
      "api==Fetch",
      "all",
    ]);
    expect([args.has("headers"), args.has("ndjson")]).toEqual([true, false]);
  });

  it("accepts -b and -t wherever their options exist", () => {
    const line = "-b b1:9092 -t a --topic b -tc".split(" ");
    const args = new Arguments("consume", consumeCommand.options, line);
    expect([args.get("bootstrap-server"), args.getAll("topic")])
      .toEqual(["b1:9092", ["a", "b", "c"]]);
    expect(() => parse("-b b1:9092")).toThrow("Unknown option -b.");
  });

  it("treats every argument after -- as a file", () => {
    const args = parse("-- --ndjson -");
    expect([args.files, args.has("ndjson")]).toEqual([["--ndjson", "-"], false]);
  });

  it("spells an IPv6 address in a broker hint as events do", () => {
    const servers = ["2001:0db8:0:0:0:0:0:1", "[0:0:0:0:0:0:0:1]:9092", "::ffff:a00:2"];
    expect(parseBrokerHints(parse(`--server ${servers.join(" --server ")}`)).servers)
      .toEqual(["2001:db8::1", "[::1]:9092", "::ffff:10.0.0.2"]);
  });

  it("collects repeated broker hints and normalises IPv6 addresses", () => {
    const servers = ["10.0.0.2", "10.0.0.3:9092", "[::1]:9092", "FE80::1", "[::1]"];
    expect(parseBrokerHints(parse(`--port 65535 --port=1 --server ${servers.join(" --server ")}`)))
      .toEqual({
        ports: [65535, 1],
        servers: ["10.0.0.2", "10.0.0.3:9092", "[::1]:9092", "fe80::1", "::1"],
      });
  });
});

describe("CLI usage errors", () => {
  const port = "Invalid --port: expected an integer from 1 to 65535, found";
  const interval = "Invalid --canary-interval: expected an integer from 0 to 2147483647, found";
  const cases: readonly [commandLine: string, problem: string][] = [
    ["", "Missing command."],
    ["deocde a", "Unknown command deocde. Did you mean decode?"],
    ["decode", "Missing input file."],
    ["decode - -", "Standard input (-) can be used only once."],
    ["decode a --json", "Unknown option --json. Did you mean --ndjson?"],
    ["decode a -v", "Unknown option -v."],
    ["decode a --\x1b[2J", 'Unknown option "--\\u001b[2J".'],
    ["decode a --filter", "--filter requires a value."],
    ["decode a --filter b --filter c", "--filter can be used only once."],
    ["decode a --ndjson=1", "--ndjson does not take a value."],
    ["decode a --port 0", `${port} 0.`],
    ["decode a --port 65536", `${port} 65536.`],
    ["decode a --port 1e3", `${port} 1e3.`],
    [
      "decode a --server b1",
      "Invalid --server: expected an IP address with an optional port, found b1.",
    ],
    ["decode a --details some", "Invalid --details: expected none, errors or all, found some."],
    ["decode a --request-log --ndjson", "--request-log cannot be used with --ndjson."],
    ["decode a --summary --request-log", "--request-log cannot be used with --summary."],
    ["decode a --ndjson --details all", "--details cannot be used with --ndjson."],
    ["registrations", "Missing input file."],
    ["pods", "Missing --bootstrap-server or an input file."],
    ["pods a -b b", "--bootstrap-server cannot be used with an input file."],
    ["pods -b b --port 1", "--port requires an input file."],
    ["pods a b", "Pass one file, or the files of one metadata log."],
    ["pods a --canary-interval x", `${interval} x.`],
    ["pods a --canary-interval -1", `${interval} -1.`],
    ["pods a --canary-interval 2147483648", `${interval} 2147483648.`],
    ["pods a --canary-interval=", `${interval} "".`],
    [
      "pods a --canary-interval 1 --canary-name=",
      'Invalid --canary-name: expected a pod name, found "".',
    ],
    ["pods a --canary-name c", "--canary-name requires --canary-interval."],
    ["pods a --plan", "--plan requires --canary-interval."],
    ["pods a --plan --canary-interval 2 --ndjson", "--plan cannot be used with --ndjson."],
  ];
  for (const [commandLine, problem] of cases) {
    it(`exits with status 2 and one line for ${JSON.stringify(commandLine)}`, async () => {
      const args = commandLine.split(" ").filter(Boolean);
      const command = COMMANDS.some(({ name }) => name === args[0]) ? ` ${args[0]}` : "";
      const err = `${problem} Run "kafka-wire${command} --help" for usage.\n`;
      expect(await runCli(args)).toMatchObject({ status: 2, out: "", err });
    });
  }

  it("reports an invalid filter before it opens the file", async () => {
    expect(await runCli(["decode", "missing", "--filter", "api=="])).toMatchObject({
      status: 2,
      out: "",
      err: "Invalid filter, column 6: expected a value, found the end of the filter\n",
    });
  });
});

describe("CLI help", () => {
  it("lists every command within 100 columns", async () => {
    const { status, out, err } = await runCli(["--help"]);
    expect([status, err]).toEqual([0, ""]);
    expect(COMMANDS.filter(({ name }) => !out.includes(`\n  ${name} `))).toEqual([]);
    expect(splitLines(out).filter((line) => line.length > 100)).toEqual([]);
  });

  for (const { name, load } of COMMANDS) {
    it(`lists every option of ${name} within 100 columns`, async () => {
      const { options } = await load();
      const { status, out } = await runCli([name, "--help"]);
      expect(status).toBe(0);
      expect((await runCli(["help", name])).out).toBe(out);
      expect((await runCli([name, "a", "b", "c", "-h"])).out).toBe(out);
      expect(options.filter(({ name }) => !new RegExp(`\n  (-\\w, )?--${name} `).test(out)))
        .toEqual([]);
      expect(splitLines(out).filter((line) => line.length > 100)).toEqual([]);
    });
  }

  it("starts with the everyday commands, and keeps canaries out of the first screen", async () => {
    expect((await runCli(["--help"])).out).toMatch(/^Usage: .*\n\nUse a cluster:\n +consume /);
    for (const name of ["consume", "produce", "serve"]) {
      const screen = splitLines((await runCli([name, "--help"])).out).slice(0, 24).join("\n");
      expect(screen).toContain("Examples:");
      expect(screen).not.toMatch(/canary/i);
    }
  });

  it("lists every filter field and keyword", async () => {
    const { out } = await runCli(["decode", "--help"]);
    expect(out.split("Filter keywords:")[1]!.trim().split(/\s+/)).toEqual(filterKeywords);
    expect(filterFields.filter(({ name }) => !out.includes(`\n  ${name} `))).toEqual([]);
  });

  it("prints the version from package.json for --version", async () => {
    const out = `kafka-wire ${manifest.version} (message schemas from Apache Kafka 4.4.0)\n`;
    expect(await runCli(["--version"])).toMatchObject({ status: 0, out });
  });
});
