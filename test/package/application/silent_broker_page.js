// A page that produces through `kafka-wire tunnel` while the leader of partition 0 is silent.

import { connectBroker, connectProducer } from "kafka-wire";
import { webSocketDialer } from "kafka-wire/client-parts";

const { tunnel, bootstrapServers, leader, silent } = Object.fromEntries(
  new URLSearchParams(location.search),
);
const events = [];
const silentDial = Promise.withResolvers();

class ObservedSocket extends WebSocket {
  constructor(url) {
    super(url);
    if (!url.endsWith(silent)) return;
    silentDial.resolve();
    this.addEventListener("close", () => events.push("gave up on the silent broker"));
  }
}

const dialer = webSocketDialer(ObservedSocket, ({ host, port }) => {
  const address = `${host}:${port}`;
  return `${tunnel}/${address === leader ? silent : address}`;
});

// The timeouts are long, so that even on a busy machine the records arrive before the producer gives
// up on the silent broker, unless they have to wait for that.
const producer = await connectProducer({
  dialer,
  bootstrapServers,
  connectTimeoutMs: 30_000,
  socketConnectionSetupTimeoutMs: 30_000,
  enableIdempotence: false, // Otherwise the producer might ask the silent broker for its ID.
});
const send = (partition) => producer.send({ topic: "orders", partition, value: "hello" });
send(0).catch(() => {});
await silentDial.promise;
for (const partition of [1, 2]) {
  await send(partition);
  events.push(`sent to ${partition}`);
}

const [host, port] = silent.split(":");
const plainDialer = webSocketDialer(WebSocket, () => `${tunnel}/${silent}`);
await connectBroker({ dialer: plainDialer, host, port: Number(port), connectTimeoutMs: 200 })
  .catch(({ reason }) => events.push(reason));
await fetch("/result", { method: "POST", body: JSON.stringify(events) });
