// Converts the arguments of the commands that connect to a cluster to the options of a client.

import { parseBootstrapList } from "../../../client/cluster/bootstrap.ts";
import { CLUSTER_OPTIONS } from "../../../client/cluster/options.ts";
import { CLIENT_OPTIONS } from "../../../client/cluster_client/options.ts";
import { type AnyTable, pickOptions } from "../../../client/machine/options.ts";
import type { Properties } from "../../../client/properties/properties.ts";
import {
  type ClientProperties,
  readPropertiesFile,
  toClientOptions,
} from "../../../client/properties/read.ts";
import type { CanaryOptions } from "../../../proposals/pods/canary.ts";
import { throwOnErrors } from "../../../protocol/options/validate.ts";
import { LINK_OPTIONS, type LinkSettings, PROXY_OPTIONS } from "../../../proxy/options.ts";
import { type Arguments, describeUnknown, MAX_INT32 } from "../arguments.ts";
import { CONFIG_VARIABLE, SERVERS_VARIABLE } from "../environment.ts";
import type { CliError } from "../errors.ts";
import type { Output } from "../output.ts";
import { convertStore } from "./stores/convert.ts";

const DEFAULT_TIMEOUT_MS = 30_000;

/** Matches the security properties. The library itself reports those that it does not support. */
const SECURITY_PROPERTY = /^(?:security|sasl|ssl)\./;

/**
 * The properties with which a command would take an application's partitions, commit for it or
 * fence it.
 */
const IDENTITY_PROPERTIES = ["group.id", "group.instance.id", "transactional.id"];

/**
 * Returns the client's options. Other arguments override `--command-property`, which overrides the
 * `--command-config` file. Whatever the arguments name overrides the environment, so that a file for
 * one cluster is not used with the brokers of another that the user has forgotten about.
 *
 * @param table The options of this command's kind of client.
 */
export function readClientOptions(
  args: Arguments,
  table: AnyTable = CLIENT_OPTIONS,
): ClientProperties {
  const entries = Object.entries(readConfigVariable(args))
    .filter(([name]) => !IDENTITY_PROPERTIES.includes(name));
  return readClusterOptions(args, table, Object.fromEntries(entries));
}

/** Like {@linkcode readClientOptions}, for `check`, which only examines an application's settings. */
export function readApplicationOptions(args: Arguments, table: AnyTable): ClientProperties {
  // Other commands reject a file without the protocol. This one shows what Java's client does.
  const defaults = { "security.protocol": "PLAINTEXT", ...readConfigVariable(args) };
  return readClusterOptions(args, table, defaults);
}

function readClusterOptions(
  args: Arguments,
  table: AnyTable,
  defaults: Properties,
): ClientProperties {
  const options = readOptions(args, { ...CLUSTER_OPTIONS, ...table }, defaults);
  if ((options.bootstrapServers ?? options.bootstrapControllers) !== undefined) return options;
  throw createMissingServersError(args);
}

export function createMissingServersError(args: Arguments): CliError {
  const permission = "Deno" in globalThis ? ", which Deno reads only with --allow-env" : "";
  return args.usageError(`Missing --bootstrap-server or ${SERVERS_VARIABLE}${permission}.`);
}

/** What a command that forwards requests prints if other machines can reach it. */
export const EXPOSURE_WARNING = "Warning: anyone who can reach this address can use the brokers " +
  "with this command's credentials and network access. The traffic to it is not encrypted.";

/**
 * Like {@linkcode readClientOptions}, for the commands that forward the requests of other clients.
 * They lend their credentials to whoever connects, so only an argument can name the file.
 */
export function readLinkOptions(
  args: Arguments,
  output: Output,
): { bootstrapServers: ClientProperties["bootstrapServers"]; settings: LinkSettings } {
  if (!args.has("command-config") && args.environment.has(CONFIG_VARIABLE)) {
    output.printError(
      `${CONFIG_VARIABLE} is ignored, because any client could use its credentials through this ` +
        "command. To allow that, pass the file as --command-config.",
    );
  }
  const options = readOptions(args, PROXY_OPTIONS, {});
  return {
    bootstrapServers: options.bootstrapServers,
    settings: pickOptions(options, LINK_OPTIONS),
  };
}

/** @param defaults The properties that no argument names. */
function readOptions(args: Arguments, table: AnyTable, defaults: Properties): ClientProperties {
  args.rejectCombination("bootstrap-server", "bootstrap-controller");
  const known = Object.values(table).flatMap(({ property }) => property ?? []);
  const overrides = parseCommandProperties(args, known);
  const path = args.get("command-config");
  const named = { ...path !== undefined && readPropertiesFile(path), ...overrides };
  const properties = toClientOptions({ ...defaults, ...named }, { convertStore });
  const { bootstrapServers, bootstrapControllers, ...settings } = properties;
  const isGiven = args.has("bootstrap-server") || args.has("bootstrap-controller");
  const needsDefault = args.accepts("bootstrap-server") && !isGiven &&
    !("bootstrap.servers" in named) &&
    !("bootstrap.controllers" in named);
  const list = needsDefault ? readServersVariable(args) : args.get("bootstrap-server");
  const isReplaced = isGiven || list !== undefined;
  const servers = isReplaced ? list?.split(",").map(addDefaultPort) : bootstrapServers;
  const controllers = isReplaced ? args.get("bootstrap-controller") : bootstrapControllers;
  const [connectTimeoutMs] = args.getIntegers("connect-timeout", 1, MAX_INT32);
  const [timeoutMs] = args.getIntegers("timeout", 1, MAX_INT32);
  return {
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
  } as ClientProperties;
}

function readConfigVariable(args: Arguments): Properties {
  const path = args.has("command-config") ? undefined : args.environment.use(CONFIG_VARIABLE);
  return path === undefined ? {} : readPropertiesFile(path);
}

function readServersVariable({ environment }: Arguments): string | undefined {
  const list = environment.use(SERVERS_VARIABLE);
  if (list === undefined) return undefined;
  throwOnErrors(parseBootstrapList(list.split(",").map(addDefaultPort), SERVERS_VARIABLE).issues);
  return list;
}

/** Adds port 9092 to a server without a port, as kcat does. */
function addDefaultPort(server: string): string {
  return /^\s*([\w.-]+|\[.*\])$/.test(server) ? `${server}:9092` : server;
}

/** Parses `--command-property`. An unknown property is an error here, unlike in a shared file. */
function parseCommandProperties(args: Arguments, known: readonly string[]): Properties {
  const properties = args.getPairs("command-property", /^([\w.-]+)=(.*)$/s, "NAME=VALUE");
  for (const name of Object.keys(properties)) {
    if (known.includes(name) || SECURITY_PROPERTY.test(name)) continue;
    throw args.usageError(describeUnknown("property", name, known));
  }
  return properties;
}

/** Validates the arguments that `produce` and `consume` have in common. */
export function validateRecordArguments(args: Arguments): void {
  for (const topic of args.getAll("topic")) {
    if (/^[\w.-]{1,249}$/.test(topic)) continue;
    throw args.invalidValue("topic", topic, 'a name of letters, digits, ".", "_" and "-"');
  }
  args.rejectCombination("key-separator", "ndjson");
  if (args.get("key-separator") === "") throw args.invalidValue("key-separator", "", "some text");
  args.requireCombination("canary", "canary-interval");
}

/** Returns the options of the canary partitioner or assignor, if the arguments select it. */
export function parseCanaryOptions(args: Arguments): CanaryOptions | undefined {
  const [interval] = args.getIntegers("canary-interval", 1, MAX_INT32);
  return interval === undefined ? undefined : { interval, canary: args.has("canary") };
}
