import { type CaptureSummary, Summary } from "../../codec/analysis/mod.ts";
import { decodeCapture } from "../../codec/capture/mod.ts";
import { registry } from "../../codec/protocol/catalog/mod.ts";
import { readRepoFile } from "../support/read_file.ts";

/** Returns the summary of a file in `test/fixtures/captures`. */
export async function summarizeFixture(path: string, filter = ""): Promise<CaptureSummary> {
  const events = decodeCapture(await readRepoFile(`test/fixtures/captures/${path}`), registry);
  const summary = new Summary(events, { filter });
  for await (const _event of events);
  return summary.read();
}
