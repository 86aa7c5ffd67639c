import { formatString } from "../../../analysis/text/strings.ts";
import { hasResponse } from "../../../client/connection/calls.ts";
import { SOFTWARE } from "../../../client/connection/version_negotiator.ts";
import { findFailures } from "../../../client/toolkit/response_errors.ts";
import {
  ClientError,
  type ClusterClientOptions,
  connectCluster,
  OptionsError,
  readClientProperties,
  type Route,
} from "../../../../mod.ts";
import { clientApis } from "../../../protocol/catalog/client_apis.ts";
import { ApiKey } from "../../../protocol/catalog/constants.ts";
import { findShape } from "../../../protocol/catalog/shapes.ts";
import { formatPath } from "../../../protocol/wire/errors.ts";
import { type Api, DecodeError, EncodeError } from "../../../protocol/wire/mod.ts";
import { type Arguments, describeUnknown } from "../arguments.ts";
import { CliError, ExitStatus } from "../errors.ts";
import type { CliIo } from "../io.ts";
import type { Output } from "../output.ts";
import { readText } from "../read_text.ts";
import { formatApiList, formatFields } from "./fields.ts";
import { parseRequest } from "./request.ts";
import { formatResponse } from "./response.ts";
import { listRoutedTopics, selectRoute } from "./route.ts";

const DEFAULT_TIMEOUT_MS = 30_000;
const MAX_INT32 = 2_147_483_647;
/** Enough for the base64 of a request of Kafka's default maximum size, 100 MiB. */
const MAX_INPUT_MIB = 150;
const MAX_LISTED_ERRORS = 20;

/** Runs `kafka-wire call` and returns its exit status. */
export async function runCall(args: Arguments, io: CliIo, output: Output): Promise<number> {
  const [name, json = "{}", ...extra] = args.files;
  if (extra.length > 0) throw args.usageError("Too many arguments. Put the JSON in single quotes.");
  if (args.has("fields")) {
    await output.print(
      name === undefined
        ? formatApiList(clientApis)
        : formatFields(findShape(`${findApi(name).name}Request`)!),
    );
    return ExitStatus.SUCCESS;
  }
  if (name === undefined) throw args.usageError("Missing API.");
  const api = findApi(name);
  const [version] = args.getIntegers("api-version", api.minVersion, api.maxVersion);
  const [node] = args.getIntegers("node", 0, MAX_INT32);
  const [timeoutMs] = args.getIntegers("timeout", 1, MAX_INT32);
  const options = readClientOptions(args, timeoutMs);
  const text = json === "-" ? await readStandardInput(io) : json;
  const message = parseRequest(findShape(`${api.name}Request`)!, text);
  // Brokers reject ApiVersions without a software name.
  if (api.key === ApiKey.ApiVersions) Object.assign(message, { ...SOFTWARE, ...message });

  const topics = node === undefined ? listRoutedTopics(api, message) : [];
  const client = await connectCluster({ ...options, topics }).catch(rethrowAsCliError);
  try {
    let route: Route = "controller";
    if (node !== undefined) route = { node };
    else if (!options.bootstrapControllers) route = selectRoute(api, message, client.view());
    const callOptions = {
      route,
      ...(version !== undefined && { version }),
      ...(timeoutMs !== undefined && { timeoutMs }),
    };
    if (!hasResponse(api, message)) {
      await client.send(api, message, callOptions).catch(rethrowAsCliError);
      return ExitStatus.SUCCESS;
    }
    let usedVersion = 0;
    const observedApi: Api<object, object> = {
      ...api,
      decodeResponse: (body, version, options) =>
        api.decodeResponse(body, usedVersion = version, options),
    };
    const response = await client.call(observedApi, message, callOptions).catch(rethrowAsCliError);
    const shape = findShape(`${api.name}Response`)!;
    await output.print(formatResponse(shape, response, usedVersion, !args.has("no-redact")));
    return reportErrors(response, output);
  } finally {
    await client.close({ drainTimeoutMs: hasResponse(api, message) ? 0 : 1_000 });
  }
}

/** Accepts `DescribeCluster`, `describe-cluster`, `DESCRIBE_CLUSTER` or the API key. */
function findApi(name: string): Api<object, object> {
  const normalized = name.toLowerCase().replace(/[-_]|request$/g, "");
  const api = clientApis.find((api) => [api.name.toLowerCase(), `${api.key}`].includes(normalized));
  if (api) return api;
  // The argument may be a misplaced request, which can contain passwords.
  const problem = /^[\w-]*$/.test(name)
    ? describeUnknown("API", name, clientApis.map(({ name }) => name))
    : "The first argument must be the name of an API.";
  throw new CliError(`${problem} Run "kafka-wire call --fields" for a list.`, ExitStatus.USAGE);
}

/** Returns the client's options. Command-line options override the `--command-config` file. */
function readClientOptions(args: Arguments, timeoutMs: number | undefined): ClusterClientOptions {
  args.rejectCombination("bootstrap-server", "bootstrap-controller");
  const path = args.get("command-config");
  let file: ClusterClientOptions = {};
  try {
    if (path !== undefined) file = readClientProperties(path);
  } catch (error) {
    rethrowAsCliError(error);
  }
  const { bootstrapServers, bootstrapControllers, ...settings } = file;
  const isGiven = args.has("bootstrap-server") || args.has("bootstrap-controller");
  const servers = isGiven ? args.get("bootstrap-server") : bootstrapServers;
  const controllers = isGiven ? args.get("bootstrap-controller") : bootstrapControllers;
  if ((servers ?? controllers) === undefined) throw args.usageError("Missing --bootstrap-server.");
  const [connectTimeoutMs] = args.getIntegers("connect-timeout", 1, MAX_INT32);
  return {
    clientId: "kafka-wire",
    defaultApiTimeoutMs: DEFAULT_TIMEOUT_MS,
    // The setup timeout includes the connect timeout, and must not cut a longer one short.
    ...(connectTimeoutMs !== undefined && {
      socketConnectionSetupTimeoutMs: Math.min(connectTimeoutMs + 10_000, MAX_INT32),
    }),
    ...settings,
    ...(servers !== undefined && { bootstrapServers: servers }),
    ...(controllers !== undefined && { bootstrapControllers: controllers }),
    ...(connectTimeoutMs !== undefined && { connectTimeoutMs }),
    ...(timeoutMs !== undefined && { defaultApiTimeoutMs: timeoutMs }),
    ...(args.has("redirect") && { redirector: args.getAll("redirect").join("\n") }),
  };
}

async function readStandardInput(io: CliIo): Promise<string> {
  try {
    return await readText(io, "-", MAX_INPUT_MIB);
  } catch (error) {
    throw new CliError(`Cannot read standard input: ${(error as Error).message}`, ExitStatus.USAGE);
  }
}

/** Replaces the library's option names in error messages with the options of this command. */
const OPTION_NAMES: readonly (readonly [RegExp, string])[] = [
  [/\bconnectTimeoutMs\b/g, "--connect-timeout"],
  [
    /\bthe (?:tls and sasl options|tls option|sasl option)\b/g,
    "security.protocol in --command-config",
  ],
  [/\btls\.ca\b/g, "ssl.truststore.location"],
  [/\bsocketConnectionSetupTimeoutMs\b/g, "--connect-timeout"],
  [/\btls\.cert\b/g, "ssl.keystore.certificate.chain"],
  [/\btls\.key\b/g, "ssl.keystore.key"],
  [/\btls\.passphrase\b/g, "ssl.key.password"],
  [/\breceiveMaxFrameBytes\b/g, "receive.max.frame.bytes in --command-config"],
  [/, or pass a token provider .*/, ""],
  [/\badd a redirect rule\b/g, "add a --redirect rule"],
  [/\bthe redirector option\b/g, "--redirect"],
  [/\bincrease (?:the timeout|requestTimeoutMs)\b/g, "increase --timeout"],
  [/\bbootstrapServers\b/g, "--bootstrap-server"],
  [/\bbootstrapControllers\b/g, "--bootstrap-controller"],
  [/Check the route against client\.view\(\)\./, "Check --node."],
  [/ If it is safe to repeat, pass idempotent.*/, ""],
];

function rethrowAsCliError(error: unknown): never {
  if (error instanceof EncodeError) throw new CliError(error.message, ExitStatus.USAGE);
  if (error instanceof DecodeError) throw new CliError(error.message);
  if (!(error instanceof ClientError || error instanceof OptionsError)) throw error;
  for (const [pattern, name] of OPTION_NAMES) error.message = error.message.replace(pattern, name);
  throw error instanceof ClientError ? new CliError(error.message) : error;
}

/** Lists the error codes of a response on standard error, and returns the exit status. */
function reportErrors(response: object, output: Output): number {
  const errors = findFailures(response);
  for (const { code, name, message, path, ...subject } of errors.slice(0, MAX_LISTED_ERRORS)) {
    const details = (["group", "topic", "partition", "resource"] as const).flatMap((key) =>
      subject[key] === undefined ? [] : `${key} ${formatString(`${subject[key]}`)}`
    );
    const location = details.length > 0 ? `for ${details.join(", ")}` : `in ${formatPath(path)}`;
    output.printError(`${name} (${code}) ${location}${message ? `: ${message}` : ""}`);
  }
  if (errors.length > MAX_LISTED_ERRORS) {
    output.printError(`… and ${errors.length - MAX_LISTED_ERRORS} more`);
  }
  return errors.length > 0 ? ExitStatus.ERROR_RESPONSE : ExitStatus.SUCCESS;
}
