import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { CaptureFile } from "../../../codec/tools/cli/proxy/capture_file.ts";

it("the proxy's recording separates connections that use the same port in turn", async () => {
  const directory = mkdtempSync(join(tmpdir(), "kafka-wire-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, "reused.pcapng");
  const client = { address: "127.0.0.1", port: 49_152 };
  const ends = [client, { ...client, port: 9_092 }] as const;
  const file = new CaptureFile(path, true);
  for (const number of [0, 1, 2, 3]) {
    const time = { seconds: number, nanoseconds: 0 };
    if (number < 2) {
      file.fail({ number, ends }, time, time, true);
    } else {
      file.open({ number, ends }, time, time);
      const event = { kind: "connection", id: number, connection: number, time } as const;
      file.add({ ...event, state: "closed", closedBy: "client" });
    }
  }
  file.close();

  const states = [];
  for await (const event of decodeCapture(readFileSync(path), registry)) {
    if (event.kind === "connection") states.push(`${event.connection} ${event.state}`);
  }
  expect(states).toEqual(["0 refused", "1 refused", "2 open", "2 closed", "3 open", "3 closed"]);
});
