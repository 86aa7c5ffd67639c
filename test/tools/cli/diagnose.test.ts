import { describe, expect, it } from "vitest";
import { readRepoFile } from "../../support/read_file.ts";
import { runCli } from "./run_cli.ts";

async function diagnose(name: string, ...options: string[]) {
  const file = await readRepoFile(`test/fixtures/captures/incidents/${name}`);
  return await runCli(["diagnose", ...options, "-"], { "-": file });
}

describe("kafka-wire diagnose", () => {
  it("prints the diagnosis that the guide shows", async () => {
    const { status, out, err } = await diagnose("offset-out-of-range.pcap.gz");
    expect([status, err]).toEqual([0, ""]);
    expect(new TextDecoder().decode(await readRepoFile("docs/guide/troubleshooting.md"))).toContain(
      out,
    );
  });

  it("says that it is inconclusive if it could not assess a consumer, as the guide shows", async () => {
    const { out } = await diagnose("standing-backlog.pcap.gz");
    const guide = new TextDecoder().decode(await readRepoFile("docs/guide/troubleshooting.md"));
    expect(out).toContain('Inconclusive. The progress of group "jindexer" could not be checked:');
    expect(guide).toContain(out.split("Examined")[0]);
  });

  it("prints the date and time, also within sentences", async () => {
    const { out } = await diagnose("leader-killed.pcap.gz", "--time", "utc");
    expect(out).toContain("When    2026-12-26T01:44:16.949Z to 2026-12-26T01:44:39.951Z");
    expect(out).toContain("Its last response was at 2026-12-26T01:44:16.360Z.");
    expect((await diagnose("healthy.pcap.gz", "--time", "noon")).err)
      .toContain("relative, utc or local");
  });

  it("states the scope of a healthy verdict, as the guide shows", async () => {
    const { out } = await diagnose("healthy-java.pcap.gz");
    const guide = new TextDecoder().decode(await readRepoFile("docs/guide/troubleshooting.md"));
    expect(out).toMatch(/^No problems seen. Group "steady-java" keeps up on the 3 partitions/);
    expect(guide).toContain(out.split("Examined")[0]);
  });

  for (
    const [name, verdict, ...statuses] of [
      ["healthy-distant", "healthy", 0, 0, 0],
      ["hung-java-handler", "inconclusive", 0, 0, 4],
      ["quota", "problem", 0, 0, 1],
      ["too-large", "problem", 0, 1, 1],
    ] as const
  ) {
    it(`exits with ${statuses} for ${name} by default, and if it fails on errors or warnings`, async () => {
      const results = [];
      for (const options of [[], ["--fail-on", "error"], ["--fail-on", "warning"]]) {
        results.push(await diagnose(`${name}.pcap.gz`, "--json", ...options));
      }
      expect(results.map(({ status }) => status)).toEqual(statuses);
      expect(JSON.parse(results[0]!.out).verdict).toBe(verdict);
    });
  }

  it("prints the findings as JSON", async () => {
    const { findings, examined } = JSON.parse((await diagnose("quota.pcap.gz", "--json")).out);
    expect(Object.keys(findings[0]).join(" "))
      .toBe("kind severity title detail advice command start end events when");
    expect(findings[0].title).toBe('Client "log-shipper" lost 17.6 s to a quota');
    expect(examined).toMatchObject({ connections: 4, brokers: 1 });
  });
});
