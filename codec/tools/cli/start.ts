// The entry point of `npm start`: the CLI if there are arguments, and otherwise a tour.

import process from "node:process";

if (process.argv.length > 2) await import("./main.ts");
else await import("./tour.ts");
