import { type OptionIssue, OptionsError } from "../../protocol/options/options_error.ts";
import { anyValue, throwOnErrors, validateOptions } from "../../protocol/options/validate.ts";
import { CLUSTER_OPTIONS } from "../cluster/options.ts";
import type { SaslOptions } from "../connection/sasl_options.ts";
import { CONSUMER_OPTIONS, type ConsumerOptions } from "../consumer/options.ts";
import { FILE_FILTER, type FileFilter, settingError } from "../machine/options.ts";
import { PRODUCER_OPTIONS, type ProducerOptions } from "../producer/options.ts";
import { SHARE_CONSUMER_OPTIONS } from "../share_consumer/options.ts";
import { parsePropertiesFile, readFile } from "./file.ts";
import { ASSIGNORS_PROPERTY, findUnsupportedClasses } from "./java_classes.ts";
import { parseProperties } from "./parse.ts";
import { type Properties, validateProperties } from "./properties.ts";
import { parseSecurityProperties } from "./security.ts";
import type { SecurityContext } from "./security_properties.ts";
import { findUnsupportedFeatures } from "./unsupported_features.ts";
import { VERSION_CAPS_PROPERTY } from "./version_caps.ts";

/** The options that a properties file can set, for any kind of client. */
export interface ClientProperties extends ProducerOptions, Omit<ConsumerOptions, "topics"> {
  /**
   * The file's `bootstrap.servers`. If the file has none, this is absent despite its type.
   * Connecting then throws an `OptionsError`, unless you set it yourself, as in
   * `{ ...properties, bootstrapServers }`.
   */
  readonly bootstrapServers: string | readonly string[];
  /** The file's `bootstrap.controllers`, which only `connectCluster` uses (KIP-919). */
  readonly bootstrapControllers?: string | readonly string[];
}

/**
 * Reads a Kafka `client.properties` file, and returns options to spread into `connectProducer`,
 * `connectConsumer`, `connectCluster` or `connectBroker`.
 *
 * Each client ignores the properties that are meant for other kinds of client. So an invalid
 * producer property is not reported here, but makes `connectProducer` fail, and likewise for a
 * consumer. The same goes for a property that cannot be applied and is not safe to ignore, such as
 * `partitioner.class`.
 *
 * It reads the credentials for PLAIN, SCRAM and OAuth's client credentials flow, and PEM trust
 * stores and key stores, either inline or by location (KIP-651). As in Kafka, locations are
 * relative to the working directory.
 *
 * The file is UTF-8, whereas Java reads ISO 8859-1. Both read an escape such as `\u00f3` alike.
 *
 * It is synchronous on purpose: spreading a promise by mistake would drop every security setting.
 *
 * @param options `sasl` replaces the file's `sasl.*` properties, for a mechanism that needs code.
 * @throws {OptionsError} If a file cannot be read, a connection setting is invalid, or a security
 *   setting cannot be applied, such as a JKS or PKCS12 store. Also if the value of a known property
 *   is not UTF-8, or its name has the wrong case or punctuation.
 * @example
 * ```ts ignore
 * import { connectProducer } from "kafka-wire";
 * import { readClientProperties } from "kafka-wire/client-parts";
 *
 * const producer = await connectProducer({
 *   ...readClientProperties("client.properties"),
 *   bootstrapServers: "broker-1:9093",
 * });
 * ```
 */
export function readClientProperties(
  path: string | URL,
  options: { readonly sasl?: SaslOptions | undefined } = {},
): ClientProperties {
  validateOptions(options, { sasl: anyValue });
  return toClientOptions(readPropertiesFile(path), options);
}

/** @throws {OptionsError} If the file cannot be read or parsed. */
export function readPropertiesFile(path: string | URL): Properties {
  let text: string;
  try {
    // Invalid bytes become U+FFFD, which `getProperty` rejects. So a comment can have any encoding.
    text = new TextDecoder().decode(readFile(path));
  } catch (error) {
    throw new OptionsError([settingError("FILE", "properties file", (error as Error).message)]);
  }
  return parsePropertiesFile(text);
}

/** Does what {@linkcode readClientProperties} does after it has read the file. */
export function toClientOptions(
  properties: Properties,
  context: SecurityContext = {},
): ClientProperties {
  validateProperties(properties);
  const issues: OptionIssue[] = [];
  const security = parseSecurityProperties(properties, issues, context);
  const { options, problems } = parseProperties({
    ...CLUSTER_OPTIONS,
    ...PRODUCER_OPTIONS,
    ...CONSUMER_OPTIONS,
    partitionAssignmentStrategy: ASSIGNORS_PROPERTY,
    maxApiVersions: VERSION_CAPS_PROPERTY,
  }, properties);
  for (const { option, issue } of problems) if (option! in CLUSTER_OPTIONS) issues.push(issue);
  throwOnErrors(issues);

  // The remaining problems are in properties of producers or consumers. As in Kafka, they must not
  // affect another kind of client. We do not know the client yet, so `filter` below reports them
  // later, when the options are passed to a client.
  problems.push(...findUnsupportedClasses(properties));
  // The consumer and the share consumer both have an `acknowledgementMode` option, but the property
  // `share.acknowledgement.mode` is only for the share consumer. If it were among the returned
  // options, it would affect both. So `filter` adds it for a share consumer only.
  const { acknowledgementMode } = SHARE_CONSUMER_OPTIONS;
  const share = parseProperties({ acknowledgementMode }, properties);
  const filter: FileFilter = (given, table) => {
    for (const name in options) if (!(name in table)) delete given[name];
    const isShareConsumer = table["acknowledgementMode"] === acknowledgementMode;
    if (isShareConsumer) given["acknowledgementMode"] ??= share.options["acknowledgementMode"];
    // Report a problem only if this client has the option that it concerns, and the application has
    // not set that option in code. A problem without an option, such as `interceptor.classes`,
    // concerns every client that produces or consumes records.
    const handlesRecords = "compressors" in table || "decompressors" in table;
    return [...problems, ...isShareConsumer ? share.problems : []]
      .filter(({ option }) =>
        option ? option in table && given[option] === undefined : handlesRecords
      )
      .map(({ issue }) => issue)
      .concat(findUnsupportedFeatures(properties, given));
  };
  // The cast claims that `bootstrapServers` is set, although the file may lack it. If its type were
  // optional, the compiler would not let users pass the result straight to a client.
  return { ...options, ...security, [Symbol(FILE_FILTER)]: filter } as ClientProperties;
}
