import { readFileStart } from "../../platform/files.ts";
import { type OptionIssue, OptionsError } from "../../protocol/options/options_error.ts";
import { anyValue, validateOptions } from "../../protocol/options/validate.ts";
import { parseClusterSettings } from "../cluster/settings.ts";
import { settingError, validateProperties } from "../machine/settings.ts";
import type { ClusterClientOptions } from "../promises/cluster_client.ts";
import type { SaslOptions } from "../sasl/options.ts";
import { parsePropertiesFile } from "./file.ts";
import { parseSecurityProperties } from "./security.ts";

const MAX_FILE_BYTES = 4 << 20;

/**
 * Reads a Kafka `client.properties` file, and returns options to spread into `connectCluster` or
 * `connectBroker`.
 *
 * It reads the properties that `parseClusterProperties` reads, and PEM trust stores and key stores,
 * inline or by location (KIP-651). As in Kafka, the file is ISO 8859-1, and locations are relative
 * to the working directory.
 *
 * It is synchronous on purpose: spreading a promise by mistake would drop every security setting.
 *
 * @param options `sasl` replaces the file's `sasl.*` properties, for a mechanism that needs code.
 * @throws {OptionsError} If a file cannot be read, a value is invalid, or a security setting cannot
 *   be applied. For a JKS or PKCS12 store, the message has the commands that convert it.
 * @example
 * ```ts ignore
 * import { connectCluster, readClientProperties } from "kafka-wire";
 *
 * const client = await connectCluster({
 *   bootstrapServers: "broker-1:9093",
 *   ...readClientProperties("client.properties"),
 * });
 * ```
 */
export function readClientProperties(
  path: string | URL,
  options: { readonly sasl?: SaslOptions } = {},
): ClusterClientOptions {
  validateOptions(options, { sasl: anyValue });
  let text: string;
  try {
    text = readFile(path);
  } catch (error) {
    throw new OptionsError([settingError("FILE", "properties file", (error as Error).message)]);
  }
  const properties = parsePropertiesFile(text);
  validateProperties(properties);
  const issues: OptionIssue[] = [];
  const security = parseSecurityProperties(properties, issues, { readFile, sasl: options.sasl });
  return { ...parseClusterSettings(properties, issues), ...security };
}

/** Reads a small file or a pipe as ISO 8859-1. */
function readFile(path: string | URL): string {
  let bytes: Uint8Array;
  try {
    bytes = readFileStart(path, MAX_FILE_BYTES + 1);
    if (bytes.length > MAX_FILE_BYTES) throw new Error("it is larger than 4 MiB");
  } catch (error) {
    const { code, message } = Object(error);
    // A path of several lines is probably a key or the contents of the file.
    const name = /\n|-----/.test(String(path)) ? "the file" : JSON.stringify(String(path));
    throw new Error(`cannot read ${name}: ${code ?? message}`);
  }
  // TextDecoder's "latin1" is Windows-1252.
  return Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
}
