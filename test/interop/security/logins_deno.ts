// Runs the logins on Deno and prints the report as JSON.

import { runLogins } from "./logins.ts";

console.log(JSON.stringify(await runLogins(JSON.parse(Deno.args[0]!))));
