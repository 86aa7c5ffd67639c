import { type Command, CONNECTION_OPTIONS } from "../command.ts";

/** `kafka-wire call` sends one request to a cluster and prints the response. */
export const callCommand: Command = {
  description: `Usage: kafka-wire call -b HOST:PORT [OPTIONS] API [JSON]
       kafka-wire call API --help
       kafka-wire call --list

Sends one request and prints the response as JSON. API is a name such as DescribeCluster. With
--help, it describes the API and the fields of its request.

JSON is the request, or - to read it from standard input. It defaults to {}. Bytes are base64, and
an int64 is a number or a string.

The request goes to the leader, coordinator or controller that it implies, so its partitions must
have the same leader. Any other request goes to a bootstrap server.

Examples:
  kafka-wire call -b localhost:9092 DescribeCluster
  kafka-wire call -b localhost:9092 DescribeGroups '{"groups": ["billing"]}'`,
  options: [
    {
      name: "bootstrap-controller",
      value: "HOST:PORT",
      description: "Call the active controller instead of a broker (KIP-919).",
    },
    { name: "node", value: "ID", description: "Send the request to the node with this ID." },
    {
      name: "api-version",
      value: "N",
      description:
        "Use this version. Default: the highest stable one that suits the broker and request.",
    },
    {
      name: "timeout",
      value: "MS",
      description: "The time limit for the call, including retries. Default: 30000.",
    },
    { name: "no-redact", description: "Show secrets in the response, such as delegation tokens." },
    { name: "list", description: "List all APIs." },
    ...CONNECTION_OPTIONS,
  ],
  epilogue: `Exit status:
  0  The response contains no error code.
  1  No response arrived, or standard input could not be read.
  2  The arguments or the request are invalid.
  3  The response contains error codes, which are also listed on standard error.`,
  run: async (args, io, output) => (await import("../call/run_call.ts")).runCall(args, io, output),
  formatOperandHelp: async (name) => (await import("../call/api_help.ts")).formatApiHelp(name),
};
