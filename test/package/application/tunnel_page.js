// A page that reaches the brokers through `kafka-wire tunnel`. Its URL has both addresses.

import { webSocketDialer } from "kafka-wire/client-parts";
import { checkRoundTrip } from "./checks.js";

const { tunnel, bootstrapServers } = Object.fromEntries(new URLSearchParams(location.search));
const dialer = webSocketDialer(WebSocket, ({ host, port }) => `${tunnel}/${host}:${port}`);
const records = await checkRoundTrip({ dialer, bootstrapServers });
await fetch("/result", { method: "POST", body: JSON.stringify(records) });
