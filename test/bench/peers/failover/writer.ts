// Controls a producer_process.ts from the parent process.

import { fork } from "node:child_process";
import type { ProducerReport, Task } from "./producer_process.ts";

type Child = ReturnType<typeof fork>;

/** A running producer process. */
export class Writer {
  readonly #child: Child;

  /** Starts the process and waits until its first send has completed. */
  static async start(task: Task): Promise<Writer> {
    const child = fork("test/bench/peers/build/failover_client.js", [JSON.stringify(task)]);
    await receiveMessage(child);
    return new Writer(child);
  }

  private constructor(child: Child) {
    this.#child = child;
  }

  /** Stops the process and returns its report. */
  async end(): Promise<ProducerReport> {
    const report = receiveMessage(this.#child);
    this.#child.send("stop");
    return await report as ProducerReport;
  }
}

function receiveMessage(child: Child): Promise<unknown> {
  return new Promise((resolve, reject) => {
    child.once("message", resolve);
    child.once(
      "exit",
      (code) => reject(new Error(`A producer process exited with code ${code}`)),
    );
  });
}
