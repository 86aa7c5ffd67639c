// Runs probeBroker on Deno. It takes its arguments and prints its results as JSON.

import { probeBroker } from "./probe.ts";

const [options, topic] = JSON.parse(Deno.args[0]!);
console.log(JSON.stringify(await probeBroker(options, topic)));
