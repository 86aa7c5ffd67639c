// Starts a real Postgres server on the loopback interface.

import { type ChildProcess, execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chownSync, existsSync, mkdtempSync, readdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import process from "node:process";
import { promisify } from "node:util";
import pg from "pg";
import { findFreePort } from "../../support/ports.ts";
import { eventually } from "../../support/eventually.ts";

const DEBIAN_FOLDER = "/usr/lib/postgresql";
/** Runs the server until standard input ends, so that it cannot outlive the test's process. */
const SCRIPT = `
  "$0" -D data -h 127.0.0.1 -p "$1" -k "" -c fsync=off &
  read -r line
  kill -QUIT $!
  wait
  rm -r "$PWD"`;

/** Debian does not put the server's programs on the PATH. */
function findProgram(name: string): string {
  const versions = existsSync(DEBIAN_FOLDER) ? readdirSync(DEBIAN_FOLDER) : [];
  const folders = versions.sort((a, b) => Number(b) - Number(a))
    .map((version) => join(DEBIAN_FOLDER, version, "bin"))
    .concat(process.env["PATH"]!.split(":"));
  const folder = folders.find((it) => existsSync(join(it, "initdb")));
  if (!folder) throw new Error("Postgres is not installed. Put its initdb on the PATH.");
  return join(folder, name);
}

/** Postgres refuses to run as root, so root runs it as nobody. */
function findUser(): { uid: number; gid: number } | undefined {
  if (process.getuid!() !== 0) return undefined;
  const readId = (flag: string) => Number(execFileSync("id", [flag, "nobody"]));
  return { uid: readId("-u"), gid: readId("-g") };
}

export class Postgres {
  readonly port: number;
  readonly directory: string;
  readonly #child: ChildProcess;
  readonly #closed: Promise<unknown>;
  #output = "";

  static async start(): Promise<Postgres> {
    const initdb = findProgram("initdb");
    const user = findUser();
    const cwd = mkdtempSync(join(tmpdir(), "kafka-wire-postgres-"));
    if (user) chownSync(cwd, user.uid, user.gid);
    const args = ["-D", "data", "-U", "test", "-A", "trust", "-E", "UTF8", "--locale=C", "-N"];
    await promisify(execFile)(initdb, args, { cwd, ...user });
    const server = new Postgres(cwd, await findFreePort());
    try {
      await eventually(() => server.run("SELECT 1"));
    } catch (cause) {
      await server.stop();
      throw new Error(`Postgres has not started:\n${server.#output}`, { cause });
    }
    return server;
  }

  private constructor(directory: string, port: number) {
    this.directory = directory;
    this.port = port;
    const args = ["-c", SCRIPT, findProgram("postgres"), `${port}`];
    this.#child = spawn("sh", args, { cwd: directory, detached: true, ...findUser() });
    this.#child.stderr!.on("data", (text) => this.#output += text);
    this.#closed = once(this.#child, "close");
  }

  /** Returns the URL of a database, directly or through the proxy that has `port`. */
  getUrl(database: string, port = this.port): string {
    return `postgres://test@127.0.0.1:${port}/${database}`;
  }

  /** Runs a statement outside the databases of the tests. */
  async run(sql: string): Promise<void> {
    const client = new pg.Client(this.getUrl("postgres"));
    await client.connect();
    await client.query(sql).finally(() => client.end());
  }

  /** Shuts the server down and deletes its directory. */
  async stop(): Promise<void> {
    this.#child.stdin!.end();
    await this.#closed;
  }
}
