import { type Command, LINK_CONNECTION_OPTIONS } from "../command.ts";

/** `kafka-wire tunnel` relays WebSockets to brokers, for clients in a browser. */
export const tunnelCommand: Command = {
  description: `Usage: kafka-wire tunnel --allow-origin URL --allow-broker HOST:PORT [OPTIONS]

Relays ws://127.0.0.1:8080/HOST:PORT to the broker at HOST:PORT, for webSocketDialer. It runs until
it is interrupted.

With --command-config, the tunnel uses TLS to the brokers, and logs in if there are SASL settings.

The WebSockets have no authentication or encryption. The tunnel checks origins so that other web
pages cannot use it, but any program that can reach its port can forge an origin.`,
  options: [
    {
      name: "allow-origin",
      value: "URL",
      isRepeatable: true,
      description: 'Accept pages from this origin, such as "http://localhost:5173" or ' +
        '"tauri://localhost". The value "none" accepts programs that send no Origin header.',
    },
    {
      name: "allow-broker",
      value: "HOST:PORT",
      isRepeatable: true,
      description: "Relay to these brokers, separated by commas. List the bootstrap and the " +
        "advertised addresses.",
    },
    {
      name: "listen",
      value: "[HOST:]PORT",
      description: "The address to listen on. Port 0 selects a free port. Default: 127.0.0.1:8080.",
    },
    ...LINK_CONNECTION_OPTIONS.filter(({ name }) => name !== "bootstrap-server"),
  ],
  run: async (args, _io, output) =>
    (await import("../tunnel/run_tunnel.ts")).runTunnel(args, output),
};
