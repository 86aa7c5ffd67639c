import { describe, expect, it } from "vitest";
import { toClientOptions } from "../../../codec/client/properties/read.ts";
import { catchIssues } from "../../../codec/client/machine/options.ts";

const PACKAGE = "org.apache.kafka.common.security.oauthbearer";
const JAAS = "sasl.jaas.config";
const HANDLER = "sasl.login.callback.handler.class";
const ENDPOINT = "sasl.oauthbearer.token.endpoint.url";
const CREDENTIALS = "clientId='orders' clientSecret='s3cret~+/='";

const jaas = (options: string) => ({
  [JAAS]: `${PACKAGE}.OAuthBearerLoginModule required ${options};`,
});
const read = (properties: { [name: string]: string }) =>
  toClientOptions({
    "security.protocol": "SASL_SSL",
    "sasl.mechanism": "OAUTHBEARER",
    [ENDPOINT]: "https://login.example.com/token",
    ...properties,
  }).sasl;

const JAVA = { [HANDLER]: `${PACKAGE}.OAuthBearerLoginCallbackHandler`, ...jaas(CREDENTIALS) };
const LIBRDKAFKA = {
  "sasl.oauthbearer.method": "OIDC",
  "sasl.oauthbearer.client.id": "orders",
  "sasl.oauthbearer.client.secret": "s3cret~+/=",
};
const SASL = {
  mechanism: "OAUTHBEARER",
  tokenEndpointUrl: "https://login.example.com/token",
  clientId: "orders",
  clientSecret: "s3cret~+/=",
};

describe("the properties of OAuth", () => {
  const extensions = { logicalCluster: "lkc-1", identityPoolId: "a=b" };

  it("are read from JAAS options, with the handler's name before Kafka 4.0", () => {
    expect(read({
      [HANDLER]: `${PACKAGE}.secured.OAuthBearerLoginCallbackHandler`,
      ...jaas(
        `${CREDENTIALS} scope='' extension_logicalCluster=lkc-1 extension_identityPoolId='a=b'`,
      ),
    })).toEqual({ ...SASL, extensions });
  });

  it("are read from the properties of KIP-1139, which have priority over JAAS options", () => {
    expect(read({
      ...JAVA,
      ...jaas("clientId=old clientSecret=old scope=old"),
      "sasl.oauthbearer.jwt.retriever.class": `${PACKAGE}.ClientCredentialsJwtRetriever`,
      "sasl.oauthbearer.client.credentials.client.id": "orders",
      "sasl.oauthbearer.client.credentials.client.secret": "s3cret~+/=",
      "sasl.oauthbearer.scope": "read write",
      "sasl.oauthbearer.header.urlencode": "true",
      "sasl.oauthbearer.expected.audience": "kafka",
      "sasl.login.connect.timeout.ms": "15000",
    })).toEqual({ ...SASL, scope: "read write", headerUrlencode: true });
  });

  it("are read in librdkafka's names", () => {
    const list = "logicalCluster=lkc-1, identityPoolId=a=b";
    expect(read({ ...LIBRDKAFKA, "sasl.oauthbearer.extensions": list }))
      .toEqual({ ...SASL, extensions });
  });

  it("have no effect on another mechanism", () => {
    const plain = { "sasl.mechanism": "PLAIN", "sasl.username": "a", "sasl.password": "b" };
    expect(read({ ...LIBRDKAFKA, ...plain })?.mechanism).toBe("PLAIN");
  });

  const OTHER_FLOW = "only the client credentials flow";
  const ERRORS: [setting: string, value: string, text: string][] = [
    [HANDLER, "software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler", OTHER_FLOW],
    ["sasl.oauthbearer.jwt.retriever.class", `${PACKAGE}.JwtBearerJwtRetriever`, OTHER_FLOW],
    ["sasl.oauthbearer.assertion.file", "s3cret.jwt", OTHER_FLOW],
    ["sasl.oauthbearer.metadata.authentication.type", "azure_imds", OTHER_FLOW],
    ["sasl.oauthbearer.method", "default", OTHER_FLOW],
    ["enable.sasl.oauthbearer.unsecure.jwt", "true", OTHER_FLOW],
    [ENDPOINT, "", OTHER_FLOW],
    [ENDPOINT, "file:/run/s3cret", OTHER_FLOW],
    [ENDPOINT, "https://orders:s3cret@login.example.com", "without a user name"],
    [JAAS, jaas("clientId=orders")[JAAS], "requires a clientSecret"],
    [JAAS, jaas("clientId=orders clientSecret='s3cret")[JAAS], "expected one entry"],
    [JAAS, jaas(`${CREDENTIALS} extension_a1=s3cret`)[JAAS], "each extension"],
    [JAAS, jaas(`${CREDENTIALS} ssl.truststore.password=s3cret`)[JAAS], "NODE_EXTRA_CA_CERTS"],
    ["https.ca.location", "ca.pem", "NODE_EXTRA_CA_CERTS"],
    ["sasl.oauthbearer.extensions", "s3cret", "each extension"],
    ["sasl.oauthbearer.header.urlencode", "yes", "true or false"],
    ["sasl.oauthbearer.scopes", "read", "not supported"],
  ];
  for (const [setting, value, text] of ERRORS) {
    it(`reject ${setting}=${value.slice(-30)} with "${text}"`, () => {
      const issues = catchIssues(() => read({ ...JAVA, [setting]: value }));
      expect(issues).toMatchObject([{ setting }]);
      expect(issues[0]!.message).toContain(text);
      expect(JSON.stringify(issues)).not.toContain("s3cret");
    });
  }

  it("name a missing secret in librdkafka's terms if the ID is in those", () => {
    expect(catchIssues(() => read({ "sasl.oauthbearer.client.id": "orders" })))
      .toMatchObject([{ setting: "sasl.oauthbearer.client.secret" }]);
  });
});
