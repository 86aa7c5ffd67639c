// Creates a dialer with the TLS options in its argument, which checks the certificates and the key.

import process from "node:process";
import { socketDialer } from "../../../codec/client/dialers/socket_dialer.ts";

socketDialer(JSON.parse(process.argv[2]!));
console.log("accepted");
