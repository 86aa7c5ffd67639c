// The servers, databases and child processes on which the Postgres examples are tested.
// Importing this file starts a broker and a Postgres server.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import process from "node:process";
import pg from "pg";
import { expect, onTestFinished } from "vitest";
import { connectAdmin } from "../../../mod.ts";
import { Program } from "../../support/program.ts";
import { Broker } from "../broker.ts";
import { eventually } from "../../support/eventually.ts";
import { PostgresProxy } from "./proxy.ts";
import { Postgres } from "./server.ts";

const EXAMPLES = "docs/examples/postgres";
export const SESSION_TIMEOUT_MS = 4_000;
export const HEARTBEAT_INTERVAL_MS = 300;

const postgres = await Postgres.start();
const broker = await Broker.start({
  KAFKA_EXTRA: [
    `group.min.session.timeout.ms=${SESSION_TIMEOUT_MS}`,
    `group.consumer.min.session.timeout.ms=${SESSION_TIMEOUT_MS}`,
    `group.consumer.session.timeout.ms=${SESSION_TIMEOUT_MS}`,
    `group.consumer.min.heartbeat.interval.ms=${HEARTBEAT_INTERVAL_MS}`,
    `group.consumer.heartbeat.interval.ms=${HEARTBEAT_INTERVAL_MS}`,
  ].join("\n"),
});
const bootstrapServers = `127.0.0.1:${broker.port}`;
const admin = await connectAdmin({ bootstrapServers });
/** The programs of the current test, by name. */
const programs = new Map<string, Program>();
let nameCount = 0;

export async function stopServers(): Promise<void> {
  await admin.close();
  await Promise.all([postgres.stop(), broker.stop()]);
  expect([postgres.directory, broker.directory].filter(existsSync)).toEqual([]);
}

/** Like `eventually`, with enough time for the examples' own timeouts on a busy machine. */
export async function until<T>(check: () => T | Promise<T>): Promise<T> {
  try {
    return await eventually(check, 60_000);
  } catch (error) {
    for (const [name, { stderr }] of programs) console.log(`${name} has printed:\n${stderr}`);
    throw error;
  }
}

/** An example program, and the proxy through which it reaches Postgres. */
export interface Instance {
  /** Its `client.id` and its `application_name`. */
  readonly name: string;
  readonly program: Program;
  readonly proxy: PostgresProxy;
}

interface StartOptions {
  /** More lines for its `client.properties`. */
  readonly properties?: readonly string[];
  readonly args?: readonly string[];
  /** Settings of pg for its `DATABASE_URL`, which override those in its code. */
  readonly parameters?: Readonly<Record<string, string>>;
}

/** One test's database. What it starts is stopped when the test has finished. */
export class Stage {
  /** The name of the database, which the test also uses for its topic and its group. */
  readonly name = `test${++nameCount}`;
  readonly admin = admin;
  readonly broker = broker;
  readonly bootstrapServers = bootstrapServers;
  readonly #pool = new pg.Pool({ connectionString: postgres.getUrl(this.name) });

  static async create(schema: string): Promise<Stage> {
    const stage = new Stage();
    await postgres.run(`CREATE DATABASE ${stage.name}`);
    onTestFinished(() => stage.#pool.end());
    await stage.query(readFileSync(join(EXAMPLES, schema), "utf8"));
    return stage;
  }

  get url(): string {
    return postgres.getUrl(this.name);
  }

  async query(sql: string, ...values: unknown[]): Promise<pg.QueryResultRow[]> {
    return (await this.#pool.query(sql, values)).rows;
  }

  /** Begins a transaction on a connection of its own. */
  async begin(): Promise<pg.Client> {
    const client = new pg.Client({ connectionString: this.url, application_name: "test" });
    await client.connect();
    onTestFinished(() => client.end());
    await client.query("BEGIN");
    return client;
  }

  /** Waits until a session with this `application_name` is waiting for a lock. */
  untilBlocked(name: string): Promise<void> {
    const sql = "SELECT FROM pg_stat_activity WHERE application_name = $1 AND wait_event_type = $2";
    return until(async () => expect(await this.query(sql, name, "Lock")).toHaveLength(1));
  }

  /** Makes Postgres end a program's sessions, as it does when it shuts down. */
  async disconnect({ name }: Instance): Promise<void> {
    const sql =
      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = $1";
    expect(await this.query(sql, name)).not.toEqual([]);
  }

  /** Starts an example. It makes its first query only after the caller has continued. */
  async start(file: string, options: StartOptions = {}): Promise<Instance> {
    const { properties = [], args = [], parameters } = options;
    const name = `program${++nameCount}`;
    const proxy = new PostgresProxy(postgres.port);
    const url = postgres.getUrl(this.name, await proxy.listen());
    const config = join(broker.directory, `${name}.properties`);
    const common = [`bootstrap.servers=${this.bootstrapServers}`, `client.id=${name}`];
    writeFileSync(config, [...common, ...properties].join("\n"));
    const hooks = "--import=./test/support/register_hooks.mjs";
    const program = new Program(process.execPath, [hooks, join(EXAMPLES, file), ...args], {
      DATABASE_URL: `${url}?${new URLSearchParams({ application_name: name, ...parameters })}`,
      KAFKA_CONFIG: config,
      GROUP_ID: this.name,
      TOPIC: this.name,
    });
    programs.set(name, program);
    onTestFinished(async () => {
      await program.kill("SIGKILL");
      proxy.close();
      programs.delete(name);
    });
    return { name, program, proxy };
  }
}

/** Sends SIGTERM, and checks that the programs were still running and exit successfully. */
export async function stop(...instances: Instance[]): Promise<void> {
  await Promise.all(instances.map(async ({ program }) => {
    await program.kill("SIGTERM");
    await program.finish();
  }));
}

/** Waits until a program has exited with an error. */
export function untilFailed({ program }: Instance, error: RegExp): Promise<void> {
  return until(() => expect(() => program.throwIfFailed()).toThrow(error));
}
