// Vitest's global setup for the tests with real brokers.
//
// A file starts its brokers as it loads and stops them in `afterAll`. Vitest does not run that hook
// if loading then fails, or if a filter leaves the file without tests.

import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import process from "node:process";

/** Creates the folder for the brokers' data. The teardown stops any broker that is still running. */
export default function setup(): () => void {
  const folder = mkdtempSync(join(tmpdir(), "kafka-wire-"));
  process.env["KAFKA_STATES"] = folder;
  return () => {
    for (const name of readdirSync(folder)) {
      const env = { ...process.env, KAFKA_STATE: join(folder, name) };
      // Each script acts only on a directory that it has set up.
      for (const script of ["broker.sh", "old_broker.sh"]) {
        spawnSync("bash", [`test/interop/${script}`, "down"], { env });
      }
    }
    rmSync(folder, { recursive: true });
  };
}
