import { type Command, HOST_OPTIONS, LINK_CONNECTION_OPTIONS, LOG_OPTIONS } from "../command.ts";
import { POD_OPTION } from "../pods/pod_option.ts";

/** `kafka-wire proxy` forwards the traffic between any client and a cluster. */
export const proxyCommand: Command = {
  description: `Usage: kafka-wire proxy -b HOST:PORT [OPTIONS]

Forwards the traffic of any Kafka client to a cluster, until it is interrupted. Then it prints what
"kafka-wire diagnose" finds in that traffic. It is a development tool, not a gateway.

When the proxy is ready, its address is printed as the first line of standard output. Use that as
the client's bootstrap server. The proxy opens a port for each broker, and replaces the brokers'
addresses in all responses.

Clients connect without TLS. With SASL settings in --command-config, the proxy logs in for them.
Otherwise it passes their own login through.

Examples:
  kafka-wire proxy -b localhost:19092 --log --filter 'error || latency>100'
  kafka-wire proxy -b localhost:19092 --redirect 'kafka:9092 => localhost:19092'
  kafka-wire proxy -b b1:9093 --command-config client.properties --write a.pcapng`,
  options: [
    {
      name: "port",
      value: "N",
      description: "The port for bootstrapping. A broker gets this port + 1 + its node ID. 0 " +
        "selects any free ports. Default: 9092.",
    },
    ...HOST_OPTIONS,
    {
      name: "write",
      value: "FILE",
      description: "Record the traffic with the brokers as a pcapng file, without TLS. It " +
        "contains the records, but credentials are masked unless --no-redact is set.",
    },
    POD_OPTION,
    ...LOG_OPTIONS,
    ...LINK_CONNECTION_OPTIONS,
  ],
  run: async (args, _io, output) => (await import("../proxy/run_proxy.ts")).runProxy(args, output),
};
