// Converts Kafka's `security.*`, `sasl.*` and `ssl.*` properties to the `sasl` and `tls` options.
// Ignoring one of them could leave a connection less protected than the user expects, so each is
// either applied, known to have no effect, or reported. Messages never contain a property's value
// unless it is a keyword or a file name.

import type { OptionIssue } from "../../protocol/options/options_error.ts";
import { invalidOption, oneOf } from "../../protocol/options/validate.ts";
import { escapeControls } from "../../protocol/wire/escape.ts";
import type { TlsOptions } from "../dialers/tls.ts";
import { settingError } from "../machine/options.ts";
import { readFile } from "./file.ts";
import { getProperty, hasPlaceholder, NO_CONFIG_PROVIDERS, type Properties } from "./properties.ts";
import type { SaslOptions } from "../connection/sasl_options.ts";
import { parseJaasConfig } from "./jaas.ts";

/** The options that security properties convert to. */
export interface SecurityOptions {
  readonly tls?: boolean | TlsOptions;
  readonly sasl?: SaslOptions;
}

/** A key store or trust store that is not PEM. */
export interface BinaryStore {
  readonly kind: "keystore" | "truststore";
  /** The file as ISO 8859-1 text. */
  readonly contents: string;
  readonly password: string | undefined;
  readonly keyPassword: string | undefined;
}

/** What the caller of {@linkcode parseSecurityProperties} can supply. */
export interface SecurityContext {
  /** Returns a JKS or PKCS12 store as PEM, or throws an error that explains why it cannot. */
  readonly convertStore?: (store: BinaryStore) => string;
  /** Replaces the `sasl.*` properties. */
  readonly sasl?: SaslOptions | undefined;
}

const PROTOCOLS = ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"];
const TLS_VERSIONS = ["TLSv1.2", "TLSv1.3"] as const;
export const JKS_MAGIC = "\xFE\xED\xFE\xED";
const LOGIN_MODULE =
  /\borg\.apache\.kafka\.common\.security\.(plain\.Plain|scram\.Scram)LoginModule$/;

/** Properties that have no effect on PEM stores, PLAIN or SCRAM. */
const WITHOUT_EFFECT =
  /^sasl\.(kerberos|oauthbearer|login\.(refresh|retry|connect|read))\.|^ssl\.(key|trust)store\.(type|password)$|^ssl\.(key|trust)manager\.algorithm$/;

/** Converts the security properties, and adds an issue for each one that cannot be applied. */
export function parseSecurityProperties(
  properties: Properties,
  issues: OptionIssue[],
  context: SecurityContext,
): SecurityOptions {
  const reader = new SecurityProperties(properties, issues, context);
  const text = reader.takeRaw("security.protocol");
  const protocol = text?.toUpperCase();
  if (protocol === undefined) {
    const [name] = reader.listUnused(/^(security|sasl|ssl)\./);
    if (name) reader.reject("security.protocol", `it is required because ${name} is set`);
    return context.sasl ? { sasl: context.sasl } : {};
  }
  if (!PROTOCOLS.includes(protocol)) {
    issues.push(invalidOption("security.protocol", oneOf(...PROTOCOLS).expected, text));
    return {};
  }
  if (context.sasl && !protocol.startsWith("SASL")) {
    const problem =
      `${protocol} has no login, but the sasl option is set. Use SASL_SSL or SASL_PLAINTEXT`;
    reader.reject("security.protocol", problem);
    return {};
  }
  // As in the Java client, the settings of a layer that the protocol excludes are ignored.
  const tls = protocol.endsWith("SSL") && parseTls(reader);
  const sasl = context.sasl ?? (protocol.startsWith("SASL") ? parseSasl(reader) : undefined);
  if (protocol !== "PLAINTEXT") reader.rejectUnused(/^security\./);
  return { tls, ...(sasl && { sasl }) };
}

function parseSasl(reader: SecurityProperties): SaslOptions | undefined {
  const alias = reader.take("sasl.mechanisms"); // librdkafka accepts both names.
  const mechanism = reader.take("sasl.mechanism") ?? alias ?? "GSSAPI";
  if (alias !== undefined && alias !== mechanism) {
    return reader.reject("sasl.mechanisms", "it differs from sasl.mechanism. Remove one of them");
  }
  if (mechanism !== "PLAIN" && mechanism !== "SCRAM-SHA-256" && mechanism !== "SCRAM-SHA-512") {
    const problem = mechanism === "GSSAPI"
      ? "GSSAPI (Kerberos), which is Kafka's default, is not built in"
      : `${JSON.stringify(mechanism)} cannot be configured with properties`;
    return reader.reject(
      "sasl.mechanism",
      `${problem}. Use PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512`,
      "pass a token provider or a mechanism of your own to readClientProperties(path, { sasl })",
    );
  }
  // librdkafka has these two properties instead of JAAS.
  let username = reader.take("sasl.username");
  let password = reader.take("sasl.password");
  let delegationToken = false;
  const config = reader.take("sasl.jaas.config");
  reader.rejectUnused(/^sasl\./);
  if (config !== undefined) {
    const entry = parseJaasConfig(config);
    if (!entry || !LOGIN_MODULE.test(entry.loginModule)) {
      const module = mechanism === "PLAIN" ? "plain.Plain" : "scram.Scram";
      return reader.reject(
        "sasl.jaas.config",
        `expected one entry of the form org.apache.kafka.common.security.${module}LoginModule ` +
          'required username="..." password="...";',
      );
    }
    username = entry.options.get("username");
    password = entry.options.get("password");
    delegationToken = entry.options.get("tokenauth")?.toLowerCase() === "true";
  }
  if (!username || !password) {
    return reader.reject("sasl.jaas.config", `${mechanism} requires a username and a password`);
  }
  if (delegationToken && mechanism === "PLAIN") {
    return reader.reject("sasl.jaas.config", "tokenauth requires a SCRAM mechanism");
  }
  return { mechanism, username, password, ...(delegationToken && { delegationToken }) };
}

function parseTls(reader: SecurityProperties): true | TlsOptions {
  // Each list has the Java client's names first and librdkafka's last.
  const ca = reader.takePem("CERTIFICATE", [
    "ssl.truststore.certificates",
    "ssl.truststore.location",
    "ssl.ca.pem",
    "ssl.ca.location",
  ]);
  const cert = reader.takePem("CERTIFICATE", [
    "ssl.keystore.certificate.chain",
    "ssl.keystore.location",
    "ssl.certificate.pem",
    "ssl.certificate.location",
  ]);
  const key = reader.takePem("PRIVATE KEY", [
    "ssl.keystore.key",
    "ssl.keystore.location",
    "ssl.key.pem",
    "ssl.key.location",
  ]);
  const passphrase = reader.take("ssl.key.password");
  const options = {
    ...(ca && { ca }),
    ...(cert && { cert }),
    ...(key && { key, ...(passphrase && { passphrase }) }),
    ...parseHostnameCheck(reader),
    ...parseVersions(reader),
  };
  reader.rejectUnused(/^ssl\./);
  if (reader.take("enable.ssl.certificate.verification")?.toLowerCase() === "false") {
    reader.reject(
      "enable.ssl.certificate.verification",
      "verification cannot be turned off. Set ssl.ca.location to the broker's certificate",
    );
  }
  return Object.keys(options).length === 0 || options;
}

function parseHostnameCheck(reader: SecurityProperties): TlsOptions {
  const name = "ssl.endpoint.identification.algorithm";
  const algorithm = reader.takeRaw(name)?.toLowerCase() ?? "https";
  if (algorithm === "" || algorithm === "none") return { verifyHostname: false };
  if (algorithm !== "https") reader.reject(name, 'expected "https", or nothing to skip the check');
  return {};
}

function parseVersions(reader: SecurityProperties): TlsOptions {
  const newest = reader.take("ssl.protocol") ?? "TLS";
  if (!["TLS", ...TLS_VERSIONS].includes(newest)) {
    reader.reject("ssl.protocol", "only TLSv1.2 and TLSv1.3 are supported");
  }
  const enabled = reader.take("ssl.enabled.protocols")?.split(",").map((name) => name.trim()) ??
    (newest === "TLSv1.2" ? [newest] : TLS_VERSIONS);
  const [first, second] = TLS_VERSIONS.filter((version) => enabled.includes(version));
  if (!first) reader.reject("ssl.enabled.protocols", "it must include TLSv1.2 or TLSv1.3");
  return first && !second ? { minVersion: first, maxVersion: first } : {};
}

/** Reads properties and tracks which ones were read, so that the others can be reported. */
class SecurityProperties {
  readonly #properties: Properties;
  readonly #issues: OptionIssue[];
  readonly #context: SecurityContext;
  readonly #used = new Set<string>();
  /** The PEM text for each location property, because a key store is used twice. */
  readonly #files = new Map<string, string | undefined>();

  constructor(properties: Properties, issues: OptionIssue[], context: SecurityContext) {
    this.#properties = properties;
    this.#issues = issues;
    this.#context = context;
  }

  /** Returns the text of a property, even if it is empty. */
  takeRaw(name: string): string | undefined {
    this.#used.add(name);
    const text = getProperty(this.#properties, name);
    if (text && hasPlaceholder(this.#properties, text)) this.reject(name, NO_CONFIG_PROVIDERS);
    return text;
  }

  /** Returns the text of a property, unless it is missing or empty. */
  take(name: string): string | undefined {
    return this.takeRaw(name) || undefined;
  }

  /** Returns the PEM blocks with this label from the one of `names` that is set. */
  takePem(label: "CERTIFICATE" | "PRIVATE KEY", names: readonly string[]): string | undefined {
    const [name, other] = names.filter((name) => this.take(name) !== undefined);
    if (name === undefined) return undefined;
    if (other !== undefined) return this.reject(other, `it cannot be combined with ${name}`);
    const isFile = name.endsWith(".location");
    if (isFile && !this.#files.has(name)) this.#files.set(name, this.#readPem(name));
    const text = isFile ? this.#files.get(name) : this.take(name);
    if (text === undefined) return undefined;
    return extractPem(text, label) ||
      this.reject(name, `it contains no ${label.toLowerCase()} in PEM format`);
  }

  #readPem(name: string): string | undefined {
    const { convertStore } = this.#context;
    const path = this.take(name)!;
    const kind = name.split(".")[1];
    try {
      const contents = readFile(path);
      if (!contents.includes("\0")) return contents;
      const isStore = kind === "keystore" || kind === "truststore";
      if (!convertStore || !isStore) {
        return this.reject(name, explainConversion(name, path, contents));
      }
      const password = this.take(`ssl.${kind}.password`);
      return convertStore({ kind, contents, password, keyPassword: this.take("ssl.key.password") });
    } catch (error) {
      return this.reject(name, (error as Error).message);
    }
  }

  /** Lists the matching properties that are set, have an effect and have not been read. */
  listUnused(pattern: RegExp): string[] {
    return Object.keys(this.#properties).filter((name) =>
      pattern.test(name) && !this.#used.has(name) && !WITHOUT_EFFECT.test(name) &&
      getProperty(this.#properties, name)
    );
  }

  rejectUnused(pattern: RegExp): void {
    for (const name of this.listUnused(pattern)) {
      this.reject(name, "this security setting is not supported. Remove it to connect without it");
    }
  }

  /** Adds an issue, unless the property has one already. */
  reject(name: string, message: string, alternative?: string): undefined {
    const issue = {
      ...settingError("UNSUPPORTED", escapeControls(name), escapeControls(message)),
      ...(alternative && { alternative }),
    };
    if (!this.#issues.some(({ setting }) => setting === issue.setting)) this.#issues.push(issue);
    return undefined;
  }
}

/** Returns the blocks with this label, with the line breaks that a properties file removes. */
function extractPem(text: string, label: string): string {
  const block = new RegExp(
    `-----BEGIN ([A-Z ]*${label})-----([^-]*|\\s*Proc-Type[^]*?)-----END`,
    "g",
  );
  return [...text.matchAll(block)].map(([, type, body]) => {
    // OpenSSL's traditional encrypted keys have headers, which Java cannot read inline either.
    const lines = body!.includes(":") ? [body!.trim()] : body!.replace(/\s/g, "").match(/.{1,64}/g);
    return [`-----BEGIN ${type}-----`, ...lines ?? [], `-----END ${type}-----\n`].join("\n");
  }).join("");
}

/** Returns the commands that convert a JKS or PKCS12 store to PEM. */
function explainConversion(name: string, path: string, contents: string): string {
  const isJks = contents.startsWith(JKS_MAGIC);
  const file = `'${path.replaceAll("'", "'\\''")}'`;
  const problem = `${file} is not a PEM file, and ${isJks ? "JKS" : "PKCS12"} is not supported.`;
  if (name !== "ssl.keystore.location") {
    return `${problem} Run \`keytool -list -rfc -keystore ${file} > ca.pem\`, ` +
      `then set ${name}=ca.pem and ssl.truststore.type=PEM`;
  }
  const toPkcs12 = `\`keytool -importkeystore -srckeystore ${file} -destkeystore client.p12 ` +
    "-deststoretype PKCS12` and ";
  return `${problem} Run ${isJks ? toPkcs12 : ""}` +
    `\`openssl pkcs12 -in ${isJks ? "client.p12" : file} -out client.pem\`, then set ` +
    `${name}=client.pem, ssl.keystore.type=PEM and ssl.key.password to the PEM pass phrase`;
}
