import { createServer } from "node:net";

/**
 * Returns a loopback port on which nothing listens, and for which all of `offsets` are free too.
 *
 * It is below the ephemeral range. A port that was opened as port 0 and closed again would not stay
 * free, because the kernel can give it to the next server or outgoing connection of any process.
 */
export async function findFreePort(offsets: readonly number[] = []): Promise<number> {
  for (;;) {
    const port = 10_000 + Math.floor(Math.random() * 20_000);
    const ports = new Set([port, ...offsets.map((offset) => port + offset)]);
    if ((await Promise.all([...ports].map(isPortFree))).every(Boolean)) return port;
  }
}

function isPortFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
