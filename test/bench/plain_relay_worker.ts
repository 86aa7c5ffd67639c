// Copies bytes between its clients and the broker at HOST:PORT. Prints its own address, and after
// Ctrl-C the number of bytes.

import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import process from "node:process";

const [host, port] = process.argv[2]!.split(":");
let bytes = 0;

function forward(from: Socket, to: Socket): void {
  from.on("data", (chunk) => bytes += chunk.length).on("error", () => to.destroy());
  from.setNoDelay().pipe(to);
}

const server = createServer((client) => {
  const broker = connect(Number(port), host!);
  forward(client, broker);
  forward(broker, client);
});
server.listen(0, "127.0.0.1", () => {
  console.log(`127.0.0.1:${(server.address() as AddressInfo).port}`);
});
process.on("SIGINT", () => process.stdout.write(`${bytes} bytes\n`, () => process.exit()));
