import { formatRange } from "../../../analysis/text/strings.ts";
import { formatTable } from "../../../analysis/text/table.ts";
import { clientApis } from "../../../protocol/catalog/client_apis.ts";
import type { Api } from "../../../protocol/wire/mod.ts";
import { describeUnknown } from "../arguments.ts";
import { CliError, ExitStatus } from "../errors.ts";

/** Accepts `DescribeCluster`, `describe-cluster`, `DESCRIBE_CLUSTER` or the API key. */
export function findApi(name: string): Api<object, object> {
  const normalized = name.toLowerCase().replace(/[-_]|request$/g, "");
  const api = clientApis.find((api) => [api.name.toLowerCase(), `${api.key}`].includes(normalized));
  if (api) return api;
  // The argument may be a misplaced request, which can contain passwords.
  const problem = /^[\w-]*$/.test(name)
    ? describeUnknown("API", name, clientApis.map(({ name }) => name))
    : "The first argument must be the name of an API.";
  throw new CliError(`${problem} Run "kafka-wire call --list" for a list.`, ExitStatus.USAGE);
}

/** Returns the output of `kafka-wire call --list`. */
export function formatApiList(): string[] {
  const rows = clientApis.map(({ name, key, minVersion, maxVersion }) => [
    name,
    `${key}`,
    formatRange(minVersion, maxVersion),
  ]);
  return formatTable(rows, "lrl", ["API", "key", "versions"]);
}
