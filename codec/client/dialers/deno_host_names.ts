// Connects by host name on Deno, where `--allow-net=broker:9092` allows a name but not its addresses.
//
// With such a permission, `node:net` can reach only the name's first address. Its `autoSelectFamily`
// gives up on that address after 500 ms, and then ends the process, because it has no permission for
// the second. `Deno.connect` can reach them all, from Deno 2.9 on. It is only the fallback, because
// its sockets have no setting for when keepalives start, and its bytes must pass through web streams.

import type { DenoNamespace } from "../../platform/sockets.ts";
import type { Dial, DialTarget, Duplex } from "./dialer.ts";

/** How long the first address is tried alone. RFC 8305, section 5, recommends this value. */
const HEAD_START_MS = 250;

/**
 * Returns the first connection that opens to any address of a host. No address is given up before
 * `signal` aborts. If all fail, this rejects with the error of the first address.
 */
export async function openAnyAddress(
  deno: DenoNamespace,
  openFirstAddress: Dial,
  target: DialTarget,
  signal: AbortSignal,
): Promise<Duplex> {
  const race = new AbortController();
  const ended = AbortSignal.any([signal, race.signal]);
  const first = openFirstAddress(target, ended);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const fallback = new Promise((start) => {
    timer = setTimeout(start, HEAD_START_MS);
    first.catch(start);
  }).then(() => connect(deno, target, ended));
  try {
    const winner = await Promise.any([first, fallback]).catch(() => first);
    for (const attempt of [first, fallback]) {
      attempt.then((duplex) => duplex !== winner && duplex.close?.(), () => {});
    }
    return winner;
  } finally {
    clearTimeout(timer);
    race.abort();
  }
}

async function connect(
  deno: DenoNamespace,
  { host, port }: DialTarget,
  signal: AbortSignal,
): Promise<Duplex> {
  const socket = await deno.connect({ hostname: host, port, signal });
  socket.setNoDelay(true);
  socket.setKeepAlive(true);
  return socket;
}
