// Converts the properties of OAuth's client credentials flow, in Java's (KIP-768, KIP-1139) or
// librdkafka's names, to the `sasl` option.

import { findOptionIssues } from "../../protocol/options/validate.ts";
import {
  CLIENT_CREDENTIALS,
  type OAuthClientCredentialsOptions,
} from "../connection/sasl_options.ts";
import { parseJaasConfig } from "./jaas.ts";
import type { SecurityProperties } from "./security_properties.ts";

const PACKAGE = "org.apache.kafka.common.security.oauthbearer";
const JAAS = "sasl.jaas.config";
export const ENDPOINT = "sasl.oauthbearer.token.endpoint.url";
const EXTENSIONS = "sasl.oauthbearer.extensions";
const URLENCODE = "sasl.oauthbearer.header.urlencode";

/**
 * The properties that select how a client gets its token. Each is listed with the values that mean
 * the client credentials flow, which is the only flow that is built in. Any other value is
 * rejected.
 */
const FLOW_PROPERTIES = /* @__PURE__ */ (() => ({
  "sasl.login.callback.handler.class": [
    `${PACKAGE}.OAuthBearerLoginCallbackHandler`,
    `${PACKAGE}.secured.OAuthBearerLoginCallbackHandler`, // Before Kafka 4.0
  ],
  "sasl.oauthbearer.jwt.retriever.class": [
    `${PACKAGE}.DefaultJwtRetriever`,
    `${PACKAGE}.ClientCredentialsJwtRetriever`,
  ],
  "sasl.oauthbearer.jwt.validator.class": [
    `${PACKAGE}.DefaultJwtValidator`,
    `${PACKAGE}.ClientJwtValidator`,
  ],
  "sasl.oauthbearer.assertion.file": [],
  "sasl.oauthbearer.assertion.claim.iss": [],
  // The rest are librdkafka's.
  "sasl.oauthbearer.method": ["oidc"],
  "sasl.oauthbearer.grant.type": ["client_credentials"],
  "sasl.oauthbearer.metadata.authentication.type": ["none"],
  "enable.sasl.oauthbearer.unsecure.jwt": ["false"],
}))();

const ONLY_FLOW = "only the client credentials flow with a client secret is built in";
const USE_FUNCTION = "pass a token function to readClientProperties(path, { sasl })";

/** Returns the `sasl` option for OAUTHBEARER, or adds the issues that prevent it. */
export function parseOAuth(reader: SecurityProperties): OAuthClientCredentialsOptions | undefined {
  // Check the flow first, and stop if it is not supported. Errors about its other properties would
  // only be confusing.
  for (const [name, values] of Object.entries<readonly string[]>(FLOW_PROPERTIES)) {
    const text = reader.take(name)?.toLowerCase();
    if (text === undefined || values.some((value) => value.toLowerCase() === text)) continue;
    const advice = values[0] ? `Set the property to ${values[0]}` : "Remove the property";
    return reader.reject(name, `${ONLY_FLOW}. ${advice} to use that flow`, USE_FUNCTION);
  }
  const tokenEndpointUrl = reader.take(ENDPOINT);
  if (!tokenEndpointUrl || /^file:/i.test(tokenEndpointUrl)) {
    const problem = `${ONLY_FLOW}. Set the property to the HTTPS URL of the token endpoint`;
    return reader.reject(ENDPOINT, problem, USE_FUNCTION);
  }
  const jaas = readJaasOptions(reader);
  if (!jaas) return undefined;
  rejectEndpointTls(reader, jaas);

  // For each option, the property to name in an error: the property that has set the option or, if
  // it is missing, the property that should have set it.
  const sources: { [option: string]: string } = { tokenEndpointUrl: ENDPOINT };
  // As in Java, a property has priority over the JAAS option.
  const take = (option: string, ...names: readonly string[]) => {
    const [name] = names.filter((name) => reader.take(name) !== undefined);
    // If none of `names` is set, guess which property an error should name. A file for Java always
    // has a JAAS config, so name that. A file without one is for librdkafka, whose property is the
    // last of `names`.
    sources[option] = name ?? (reader.take(JAAS) ? JAAS : names.at(-1)!);
    return name ? reader.take(name) : jaas.get(option)?.trim() || undefined;
  };
  const java = "sasl.oauthbearer.client.credentials.client";
  const clientId = take("clientId", `${java}.id`, "sasl.oauthbearer.client.id");
  const clientSecret = take("clientSecret", `${java}.secret`, "sasl.oauthbearer.client.secret");
  const scope = take("scope", "sasl.oauthbearer.scope");
  const extensions = readExtensions(reader, jaas);
  sources["extensions"] = reader.take(EXTENSIONS) ? EXTENSIONS : JAAS;
  const urlencode = reader.take(URLENCODE)?.toLowerCase() ?? "false";
  if (!["true", "false"].includes(urlencode)) reader.reject(URLENCODE, "expected true or false");
  reader.rejectUnused(/^sasl\./);

  const sasl = {
    mechanism: "OAUTHBEARER",
    tokenEndpointUrl,
    clientId,
    clientSecret,
    ...(scope && { scope }),
    ...(urlencode === "true" && { headerUrlencode: true }),
    ...(extensions.length > 0 && { extensions: Object.fromEntries(extensions) }),
  };
  for (const { setting } of findOptionIssues(sasl, CLIENT_CREDENTIALS)) {
    reader.reject(sources[setting]!, describeInvalidOption(setting));
  }
  return sasl as OAuthClientCredentialsOptions;
}

function describeInvalidOption(option: string): string {
  if (option === "tokenEndpointUrl") return `expected ${CLIENT_CREDENTIALS[option].expected}`;
  if (option !== "extensions") return `OAUTHBEARER requires a ${option}`;
  return 'each extension needs a name of letters other than "auth", and a value of ASCII text';
}

function readJaasOptions(reader: SecurityProperties): ReadonlyMap<string, string> | undefined {
  const config = reader.take(JAAS);
  if (config === undefined) return new Map();
  const loginModule = `${PACKAGE}.OAuthBearerLoginModule`;
  const entry = parseJaasConfig(config);
  if (entry?.loginModule.endsWith(loginModule)) return entry.options;
  return reader.reject(
    JAAS,
    `expected one entry of the form ${loginModule} required clientId="..." clientSecret="...";`,
  );
}

/**
 * Rejects TLS settings for the token endpoint. The token is requested with `fetch`, which has no
 * portable way to accept a client certificate or a certificate authority.
 */
function rejectEndpointTls(reader: SecurityProperties, jaas: ReadonlyMap<string, string>): void {
  const names = reader.listUnused(/^https\.ca\./);
  if ([...jaas.keys()].some((name) => name.startsWith("ssl."))) names.push(JAAS);
  for (const name of names) {
    const problem = "TLS settings for the token endpoint are not supported. Remove " +
      `${name === JAAS ? "the ssl.* options" : "the property"}, and name a private authority's ` +
      "PEM file in the environment variable NODE_EXTRA_CA_CERTS, or DENO_CERT on Deno";
    reader.reject(name, problem);
  }
}

/**
 * Returns the SASL extensions (KIP-342). Java has them as JAAS options such as
 * `extension_name="value"`, and librdkafka as one property with a list of `name=value`.
 */
function readExtensions(
  reader: SecurityProperties,
  jaas: ReadonlyMap<string, string>,
): (readonly [name: string, value: string])[] {
  const options = [...jaas].filter(([name]) => name.startsWith("extension_"))
    .map(([name, value]) => [name.slice("extension_".length), value] as const);
  const list = (reader.take(EXTENSIONS)?.split(",") ?? []).map((pair) => {
    const [name, ...value] = pair.trim().split("=");
    return [name!, value.join("=")] as const;
  });
  return [...options, ...list];
}
