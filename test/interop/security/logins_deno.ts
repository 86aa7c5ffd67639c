// Runs the logins with kafka-wire/deno and prints the report as JSON.

import * as platform from "../../../mod.ts";
import { runLogins } from "./logins.ts";

console.log(JSON.stringify(await runLogins(platform, JSON.parse(Deno.args[0]!))));
