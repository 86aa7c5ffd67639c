import type { CommandEntry } from "./command.ts";

/**
 * The commands for each task, as `--help` lists them. The most common come first. Each is imported
 * on demand, because loading all of them takes longer than starting Node.
 */
export const TASKS: { readonly [task: string]: readonly CommandEntry[] } = {
  "Use a cluster": [
    {
      name: "consume",
      operands: "",
      summary: "Print the records of a topic.",
      load: async () => (await import("./commands/consume.ts")).consumeCommand,
    },
    {
      name: "produce",
      operands: "",
      summary: "Write the lines of standard input to a topic.",
      load: async () => (await import("./commands/produce.ts")).produceCommand,
    },
    {
      name: "topics",
      operands: "[NAME]",
      summary: "List the topics, or the leaders and offsets of one.",
      load: async () => (await import("./commands/topics.ts")).topicsCommand,
    },
    {
      name: "groups",
      operands: "[GROUP]",
      summary: "List the consumer groups, or the members and the lag of one.",
      load: async () => (await import("./commands/groups.ts")).groupsCommand,
    },
    {
      name: "call",
      operands: "API [JSON]",
      summary: "Send a request to a cluster and print the response as JSON.",
      load: async () => (await import("./commands/call.ts")).callCommand,
    },
  ],
  "Find a problem": [
    {
      name: "check",
      operands: "",
      summary: "Find out why a client cannot connect, produce or consume. Start here.",
      load: async () => (await import("./commands/check.ts")).checkCommand,
    },
    {
      name: "diagnose",
      operands: "FILE...",
      summary: "Report what is wrong in a capture, and what to do about it.",
      load: async () => (await import("./commands/diagnose.ts")).diagnoseCommand,
    },
    {
      name: "decode",
      operands: "FILE",
      summary: "Print the requests, responses or records in a capture or log file.",
      load: async () => (await import("./commands/decode.ts")).decodeCommand,
    },
    {
      name: "proxy",
      operands: "",
      summary: "Show, record and redirect the traffic between any client and a cluster.",
      load: async () => (await import("./commands/proxy.ts")).proxyCommand,
    },
  ],
  "Develop and test": [
    {
      name: "serve",
      operands: "",
      summary: "Run an in-memory Kafka cluster for tests and experiments.",
      load: async () => (await import("./commands/serve.ts")).serveCommand,
    },
    {
      name: "tunnel",
      operands: "",
      summary: "Relay WebSockets to brokers, for clients in a browser.",
      load: async () => (await import("./commands/tunnel.ts")).tunnelCommand,
    },
    {
      name: "generate",
      operands: "FILE...",
      summary: "Generate TypeScript codecs from your own message schemas.",
      load: async () => (await import("./commands/generate.ts")).generateCommand,
    },
  ],
  "Plan an upgrade or a rollout": [
    {
      name: "versions",
      operands: "FILE",
      summary: "List the API versions in a capture, and those removed in Kafka 4.",
      load: async () => (await import("./commands/versions.ts")).versionsCommand,
    },
    {
      name: "registrations",
      operands: "LOG...",
      summary: "Show the history of broker registrations in a KRaft metadata log.",
      load: async () => (await import("./commands/registrations.ts")).registrationsCommand,
    },
    {
      name: "pods",
      operands: "[FILE]",
      summary: "Group brokers by pod (KIP-1095), audit their replicas and plan moves.",
      load: async () => (await import("./commands/pods.ts")).podsCommand,
    },
  ],
};

/** All commands. */
export const COMMANDS: readonly CommandEntry[] = Object.values(TASKS).flat();
