import { formatString } from "../../../analysis/text/strings.ts";
import { hasResponse } from "../../../client/connection/calls.ts";
import { SOFTWARE } from "../../../client/connection/version_negotiator.ts";
import { findFailures } from "../../../client/errors/response_errors.ts";
import type { Route } from "../../../client/cluster/inputs.ts";
import { connectCluster } from "../../../client/cluster_client/cluster_client.ts";
import { ApiKey } from "../../../protocol/catalog/constants.ts";
import { findShape } from "../../../protocol/catalog/shapes.ts";
import { formatPath } from "../../../protocol/wire/errors.ts";
import type { Api } from "../../../protocol/wire/mod.ts";
import { type Arguments, MAX_INT32 } from "../arguments.ts";
import { readClientOptions } from "../client/options.ts";
import { Session } from "../client/session.ts";
import { ExitStatus } from "../errors.ts";
import { readText } from "../files.ts";
import type { CliIo } from "../io.ts";
import type { Output } from "../output.ts";
import { findApi, formatApiList } from "./apis.ts";
import { parseRequest } from "./request.ts";
import { formatResponse } from "./response.ts";
import { listRoutedTopics, selectRoute } from "./route.ts";

/** Enough for the base64 of a request of Kafka's default maximum size, 100 MiB. */
const MAX_INPUT_MIB = 150;
const MAX_LISTED_ERRORS = 20;

/** Runs `kafka-wire call` and returns its exit status. */
export async function runCall(args: Arguments, io: CliIo, output: Output): Promise<number> {
  const [name, json = "{}", ...extra] = args.files;
  if (extra.length > 0) throw args.usageError("Too many arguments. Put the JSON in single quotes.");
  if (args.has("list")) {
    await output.print(formatApiList());
    return ExitStatus.SUCCESS;
  }
  if (name === undefined) throw args.usageError("Missing API.");
  const api = findApi(name);
  const [version] = args.getIntegers("api-version", api.minVersion, api.maxVersion);
  const [node] = args.getIntegers("node", 0, MAX_INT32);
  const [timeoutMs] = args.getIntegers("timeout", 1, MAX_INT32);
  const options = readClientOptions(args);
  const text = json === "-" ? await readText(io, "-", MAX_INPUT_MIB) : json;
  const message = parseRequest(findShape(`${api.name}Request`)!, text);
  // Brokers reject ApiVersions without a software name.
  if (api.key === ApiKey.ApiVersions) Object.assign(message, { ...SOFTWARE, ...message });

  const topics = node === undefined ? listRoutedTopics(api, message) : [];
  const client = await new Session(io, output).connect(connectCluster, { ...options, topics });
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
      await client.send(api, message, callOptions);
      return ExitStatus.SUCCESS;
    }
    let usedVersion = 0;
    const observedApi: Api<object, object> = {
      ...api,
      decodeResponse: (body, version, options) => {
        usedVersion = version;
        return api.decodeResponse(body, version, options);
      },
    };
    const response = await client.call(observedApi, message, callOptions);
    const shape = findShape(`${api.name}Response`)!;
    await output.print(formatResponse(shape, response, usedVersion, !args.has("no-redact")));
    return reportErrors(response, output);
  } finally {
    await client.close({ timeoutMs: hasResponse(api, message) ? 0 : 1_000 });
  }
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
