// Runs probeBroker on Deno. It takes its arguments and prints its results as JSON.

import { connectBroker } from "../../../mod.ts";
import { probeBroker } from "./probe.ts";

const { listeners, topic } = JSON.parse(Deno.args[0]!);
console.log(JSON.stringify(await probeBroker(connectBroker, listeners, topic, "deno")));
