import type { Program } from "../../support/program.ts";
import { startTool } from "../clients.ts";
import { ClientFailure, type Driver, type FullCommand } from "./driver.ts";

interface Reply {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: string;
  readonly message?: string;
}

/** Passes commands to Driver.java, which runs the clients of all scenarios in one JVM. */
export class JavaDriver implements Driver {
  readonly #program: Program = startTool("test/interop/java_comparison/Driver.java");
  readonly #waiting = new Map<number, (reply: Reply) => void>();
  #nextId = 0;

  constructor() {
    this.#program.onLine = (line) => {
      const reply: Reply = JSON.parse(line);
      this.#waiting.get(reply.id)!(reply);
    };
  }

  run(client: string, command: FullCommand): Promise<unknown> {
    return this.#request({ ...command, client });
  }

  /** Returns the names in Kafka's `ProducerConfig` and `ConsumerConfig`. */
  async listProperties(): Promise<{ producer: string[]; consumer: string[] }> {
    return Object(await this.#request({ do: "listProperties", client: "" }));
  }

  async stop(): Promise<void> {
    await this.#program.finish();
  }

  async #request(command: object): Promise<unknown> {
    const id = this.#nextId++;
    const reply = await new Promise<Reply>((resolve, reject) => {
      const watchdog = setInterval(() => {
        try {
          this.#program.throwIfFailed();
        } catch (error) {
          clearInterval(watchdog);
          reject(error);
        }
      }, 1_000);
      this.#waiting.set(id, (reply) => {
        clearInterval(watchdog);
        this.#waiting.delete(id);
        resolve(reply);
      });
      this.#program.write([JSON.stringify({ ...command, id })]);
    });
    if (reply.error) throw new ClientFailure(reply.error, reply.message!);
    return reply.result;
  }
}
