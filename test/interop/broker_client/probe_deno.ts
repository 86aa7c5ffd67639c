// What Deno sees: ports, topic and certificate come as JSON, and what is seen goes as JSON.

import { connectBroker } from "../../../codec/client/promises/mod.ts";
import { denoDialer } from "../../../codec/deno.ts";
import { observeAll } from "../driver/observe_all.ts";

const { ports, topic, ca } = JSON.parse(Deno.args[0]!);
const dialer = denoDialer({ ca });
const sights = await observeAll((options) => connectBroker(dialer, options), ports, topic, "deno");
console.log(JSON.stringify(sights));
