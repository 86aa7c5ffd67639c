import { type Command, HOST_OPTIONS, inSection, LOG_OPTIONS } from "../command.ts";
import { POD_OPTION } from "../pods/pod_option.ts";

/** `kafka-wire serve` runs a fake cluster. */
export const serveCommand: Command = {
  description: `Usage: kafka-wire serve [OPTIONS]

Runs a fake Kafka cluster until it is interrupted. Any Kafka client can produce to it and consume
from it. The data is in memory only.

When the cluster is ready, its bootstrap servers are printed as the first line of standard output.

Examples:
  kafka-wire serve --brokers 3 --topic orders:6
  kafka-wire serve --host 0.0.0.0 --advertised-host host.docker.internal --log`,
  options: [
    {
      name: "port",
      value: "N",
      description: "The port of broker 1. The other brokers use the following ports. 0 selects " +
        "free ports. Default: 9092.",
    },
    { name: "brokers", value: "N", description: "The number of brokers. Default: 1." },
    {
      name: "topic",
      value: "NAME[:N[:R]]",
      isRepeatable: true,
      description: "Create a topic with N partitions (default: 1) and R replicas (default: one " +
        "per broker, up to 3). Other topics are created on first use.",
    },
    {
      name: "config",
      value: "NAME=VALUE",
      isRepeatable: true,
      description: "Set a config of all brokers, such as num.partitions=3 or " +
        "auto.create.topics.enable=false.",
    },
    ...HOST_OPTIONS,
    {
      name: "user",
      value: "NAME:PASSWORD",
      isRepeatable: true,
      description: "Require SASL (PLAIN or SCRAM), and accept this user.",
    },
    {
      name: "tls-cert",
      value: "FILE",
      description: "Accept only TLS, with this certificate chain in PEM format.",
    },
    {
      name: "tls-key",
      value: "FILE",
      description: "The certificate's private key, in PEM format.",
    },
    ...inSection("Logging", LOG_OPTIONS),
    ...inSection("Proposed features", [
      POD_OPTION,
      {
        name: "canary-interval",
        value: "N",
        description: 'Place every Nth partition in the pod "canary-broker" (KIP-1095).',
      },
      { name: "client-configs", description: "Support dynamic client configuration (KIP-649)." },
    ]),
  ],
  run: async (args, io, output) =>
    (await import("../serve/run_serve.ts")).runServe(args, io, output),
};
