import { expect, it } from "vitest";
import { Connection } from "kafka-wire";
import { toOptions } from "../../support/properties.ts";
import { createSite, listStrings } from "./fixtures.ts";

it("a Connection has no property that leads to the password", () => {
  const sasl = { mechanism: "PLAIN", username: "alice", password: "hunter2" };
  const connection = new Connection({ host: "b", port: 1, seed: 1, tls: false, sasl });
  expect(listStrings(connection)).not.toContain("hunter2");
});

it("connectBroker rejects a host with credentials, and does not quote it", async () => {
  const error = await createSite().connectBroker({ host: "alice:hunter2@b" }).catch((e) => e);
  expect(error.name).toBe("OptionsError");
  expect(error.message).not.toContain("hunter2");
});

for (const name of ["client.id", "request.timeout.ms", "security.protocol", "bootstrap.servers"]) {
  it(`${name} is rejected and not quoted if it has swallowed any other property`, () => {
    for (const next of ["basic.auth.user.info=key:hunter2", "bearer.auth.token = hunter2"]) {
      const parse = () => toOptions({ [name]: `1${next}` });
      expect(parse).toThrow(`Invalid ${name}: its value contains another setting`);
      expect(parse).not.toThrow("hunter2");
    }
  });
}

it("a password that has swallowed security.protocol does not turn off TLS", () => {
  expect(() => toOptions({ "ssl.truststore.password": "xsecurity.protocol=SSL" }))
    .toThrow("its value contains another setting");
});

it("properties that the client does not read may contain a password", () => {
  expect(toOptions({
    "connection.url": "jdbc:postgresql://db/orders?user=alice&password=hunter2",
    "sasl.oauthbearer.config": "principal=alice password=hunter2",
  })).toEqual({});
});

it("a property of Java's type long may exceed 32 bits", () => {
  expect(toOptions({ "connections.max.idle.ms": "9223372036854775807" }))
    .toEqual({ connectionsMaxIdleMs: 2 ** 31 - 1 });
});
