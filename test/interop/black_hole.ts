import { spawn } from "node:child_process";
import { once } from "node:events";
import { connect, type Socket } from "node:net";

/** A loopback connection attempt that takes this long is assumed to hang. */
const HANG_MS = 300;
const LISTENER = `net.createServer((client) => {
  stream.pipeline(client, net.connect(Number(process.argv[3]), "127.0.0.1"), client, () => {});
}).listen(
  { host: process.argv[1], port: Number(process.argv[2]), backlog: 1 },
  function () { console.log(this.address().port) })`;

/**
 * Opens a local port on which TCP handshakes hang, as if a firewall dropped the packets. It
 * suspends a listening process and then fills that process's accept queue.
 *
 * @param targetPort Where the connections lead after `resume`.
 */
export async function openBlackHole(
  host = "127.0.0.1",
  requestedPort = 0,
  targetPort = 0,
): Promise<{ port: number; resume(): void; close(): Promise<void> }> {
  const child = spawn(
    process.execPath,
    ["-e", LISTENER, host, `${requestedPort}`, `${targetPort}`],
    {
      stdio: ["ignore", "pipe", "inherit"],
    },
  );
  const [line] = await once(child.stdout, "data");
  const port = Number(String(line));
  child.kill("SIGSTOP");
  const sockets: Socket[] = [];
  do sockets.push(connect(port, host)); while (await waitForConnect(sockets.at(-1)!));
  return {
    port,
    resume: () => void child.kill("SIGCONT"),
    async close() {
      for (const socket of sockets) socket.destroy();
      const exited = once(child, "exit");
      child.kill("SIGKILL");
      await exited;
    },
  };
}

/** Resolves to `false` if the connection attempt hangs. */
function waitForConnect(socket: Socket): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(false), HANG_MS);
    socket.once("error", () => {});
    socket.once("connect", () => {
      clearTimeout(timer);
      resolve(true);
    });
  });
}
