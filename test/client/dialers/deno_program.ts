// Probes socketDialer and prints the results as JSON, for deno_dialer.slow.test.ts.

import { socketDialer } from "kafka-wire/client-parts";
import { getFailure } from "./outcomes.ts";
import { LOCALHOST, type Ports, Probe } from "./probe.ts";

const [ports, ca] = JSON.parse(Deno.args[0]!) as [Ports, string];
const probe = new Probe(socketDialer({ ca }), ports);
const withoutCa = new Probe(socketDialer(), ports);
const overStreams = new Probe({
  open: ({ host, port }) => Deno.connect({ hostname: host, port }),
  secure: socketDialer({ ca }).secure,
}, ports);
const otherName = { serverName: "other.example", verifyName: "other.example" };

console.log(JSON.stringify({
  echo: await probe.echo(),
  cannotOpen: [await getFailure(probe.open("closed")), await probe.unknownHost()],
  tls: [
    await probe.echoOverTls(LOCALHOST),
    await probe.echoOverTls({ serverName: null, verifyName: "127.0.0.1" }),
  ],
  twoNames: await probe.echoOverTls({ ...LOCALHOST, serverName: "router.example" }),
  badCertificates: [
    await getFailure(probe.openTls("tls", otherName)),
    await getFailure(withoutCa.openTls("tls")),
    await getFailure(probe.openTls("expired")),
  ],
  notTls: [
    await getFailure(probe.openTls("http")),
    await getFailure(probe.openTls("hangup")),
    await getFailure(probe.openTls("reset")),
  ],
  aborts: [...await probe.abortOpen(), await probe.abortHandshake(), await probe.openConnections()],
  halfClose: await probe.writeAfterHalfClose(),
  reset: await probe.useAfterReset(),
  write: await probe.writeToSlowReader(),
  read: await probe.readSlowly(),
  readTls: [await probe.readSlowly({ tls: true }), await overStreams.readSlowly({ tls: true })],
  close: [await probe.closeDuringWrite(), await probe.closeGracefully()],
  connectFailures: [
    await probe.connectFailure("closed"),
    await probe.connectFailure("closed", { host: "no-such-host.invalid" }),
    await withoutCa.connectFailure("tls", { tls: true }),
    await probe.wrongHostFailure(),
    (await probe.connectFailure("http", { tls: true }))[0],
  ],
  open: await probe.openConnections(),
}));
