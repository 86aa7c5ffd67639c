import { describe, expect, it } from "vitest";
import { OptionsError, parseRedirector } from "kafka-wire";
import { Cluster, type ClusterOptions } from "kafka-wire/client-parts";
import { parseBootstrapList } from "../../../codec/client/cluster/bootstrap.ts";
import { resolveClusterOptions } from "../../../codec/client/cluster/options.ts";
import { toOptions } from "../../support/properties.ts";

const MAX = 2_147_483_647;
const BASE: ClusterOptions = { bootstrapServers: "b1:9092", seed: 1 };

function findIssues(action: () => unknown): OptionsError["issues"] {
  try {
    action();
  } catch (error) {
    if (error instanceof OptionsError) return error.issues;
    throw error;
  }
  return [];
}

/** Returns the issues of the options as "setting CODE". */
function check(options: object): string[] {
  return findIssues(() => new Cluster({ ...BASE, ...options }))
    .map(({ setting, code }) => `${setting} ${code}`);
}

const NOT_INT32 = [1.5, NaN, Infinity, "1", true, {}, MAX + 1];
const NOT_POSITIVE = [-1, 0, ...NOT_INT32];
const NOT_A_COUNT = [null, -1, ...NOT_INT32];

const PROPERTIES: [name: string, valid: unknown[], invalid: unknown[]][] = [
  ["connect.timeout.ms", [null, 1, 5_000], NOT_POSITIVE],
  ["connect.timeout.max.ms", [5_000, MAX], [4_999, 1.5, "1", MAX + 1]],
  ["socket.connection.setup.timeout.ms", [1, MAX], [null, ...NOT_POSITIVE]],
  ["socket.connection.setup.timeout.max.ms", [1, MAX], [null, ...NOT_POSITIVE]],
  ["request.timeout.ms", [1, MAX], [null, ...NOT_POSITIVE]],
  ["connections.max.idle.ms", [-1, 1, MAX], [null, -2, 0, ...NOT_INT32]],
  ["reconnect.backoff.ms", [0, MAX], NOT_A_COUNT],
  ["reconnect.backoff.max.ms", [0, MAX], NOT_A_COUNT],
  ["max.in.flight.requests.per.connection", [1, MAX], [null, ...NOT_POSITIVE]],
  ["receive.max.frame.bytes", [4, MAX], [null, 3, ...NOT_POSITIVE]],
  ["address.family", ["first", 4, 6], [5, "4", null]],
  ["metadata.max.age.ms", [0, MAX], NOT_A_COUNT],
  ["metadata.max.idle.ms", [0, MAX], NOT_A_COUNT],
  ["metadata.recovery.strategy", ["none"], ["NONE"]],
  ["metadata.recovery.rebootstrap.trigger.ms", [0, MAX], NOT_A_COUNT],
  ["metadata.cluster.check.enable", [false], [0, "true"]],
  ["retry.backoff.ms", [0, MAX], NOT_A_COUNT],
  ["retry.backoff.max.ms", [0, MAX], NOT_A_COUNT],
  ["default.api.timeout.ms", [1, MAX], [null, ...NOT_POSITIVE]],
];

describe("Cluster options", () => {
  for (const [property, valid, invalid] of PROPERTIES) {
    const option = property.replace(/\.(\w)/g, (_, letter: string) => letter.toUpperCase());
    it(`${option} is validated, and is parsed from ${property}`, () => {
      for (const value of [...valid, undefined]) expect(check({ [option]: value })).toEqual([]);
      for (const value of valid) {
        expect(toOptions({ [property]: ` ${value} ` })).toEqual({ [option]: value });
      }
      for (const value of invalid) expect(check({ [option]: value })).toEqual([`${option} RANGE`]);
    });
  }

  for (
    const [options, expected] of [
      [{ connectTimeoutMs: 7_000 }, { connectTimeoutMaxMs: 7_000 }],
      [{ reconnectBackoffMs: 2_000 }, { reconnectBackoffMaxMs: 2_000 }],
      [{ reconnectBackoffMs: 0 }, { reconnectBackoffMaxMs: 0 }],
      [{ retryBackoffMs: 2_000 }, { retryBackoffMaxMs: 2_000 }],
      [{ retryBackoffMs: 50 }, { retryBackoffMaxMs: 1_000 }],
      [{ retryBackoffMs: 2_000, retryBackoffMaxMs: 500 }, { retryBackoffMaxMs: 500 }],
      [{ requestTimeoutMs: 90_000 }, { defaultApiTimeoutMs: 90_000 }],
    ] as const
  ) {
    it(`${JSON.stringify(options)} results in ${JSON.stringify(expected)}`, () =>
      expect(resolveClusterOptions({ ...BASE, ...options })).toMatchObject(expected));
  }

  it("connectTimeoutMaxMs must be at least connectTimeoutMs, if there is one", () => {
    expect(() => new Cluster({ ...BASE, connectTimeoutMs: 2, connectTimeoutMaxMs: 1 }))
      .toThrow("Invalid connectTimeoutMaxMs: expected at least the connect timeout (2), found 1");
    expect(check({ connectTimeoutMs: null, connectTimeoutMaxMs: 10 })).toEqual([]);
  });

  it("Cluster requires exactly one of bootstrapServers and bootstrapControllers", () => {
    expect(() => new Cluster({ seed: 1 } as never)).toThrow("set either bootstrapServers or");
    expect(() => new Cluster({ ...BASE, bootstrapControllers: "c1:9093" })).toThrow("set only one");
    expect(resolveClusterOptions({ seed: 1, bootstrapControllers: ["c1:9093"] })).toMatchObject({
      usesControllers: true,
      bootstrapAddresses: [{ host: "c1", port: 9093 }],
    });
  });

  it("Cluster rejects options that are not an object, and a bootstrap list that is not text", () => {
    expect(() => new Cluster(null as never)).toThrow(OptionsError);
    for (const bootstrapServers of [7, null]) {
      expect(check({ bootstrapServers })).toEqual(["bootstrapServers RANGE"]);
    }
    expect(check({ bootstrapServers: ["b1:1", { host: "b2" }] }))
      .toEqual(["bootstrapServers[1] RANGE"]);
  });

  it("Cluster rejects unknown options, including those that identify one broker", () => {
    expect(() => new Cluster({ ...BASE, retryBackofMs: 1 } as never)).toThrow('"retryBackoffMs"?');
    expect(check({ clusterId: 5, host: "b1" })).toEqual([
      "clusterId UNKNOWN",
      "host UNKNOWN",
    ]);
  });

  it("Cluster rejects redirect rules that its transport cannot apply before it connects", () => {
    const options = {
      redirector: parseRedirector("b1 => proxy.example"),
      transport: { tlsNames: false },
    };
    expect(check(options)).toEqual([]);
    expect(check({ ...options, tls: true }).join()).toContain(
      "TLS_NAMES_UNSUPPORTED",
    );
  });

  it("Cluster reports all invalid options in one error", () => {
    const options = {
      bootstrapServers: "b1, b2:0",
      metadataMaxAgeMs: -1,
      seed: "s",
      sasl: { mechanism: "X" },
    };
    expect(check(options)).toEqual([
      "seed RANGE",
      "metadataMaxAgeMs RANGE",
      "bootstrapServers NO_PORT",
      "bootstrapServers BAD_PORT",
      "tls REQUIRED",
    ]);
  });
});

describe("The properties of a cluster", () => {
  it("reads the SASL, redirect and timeout properties of a connection", () => {
    const properties = {
      "security.protocol": "sasl_ssl",
      "sasl.mechanism": "PLAIN",
      "sasl.username": "alice",
      "sasl.password": "alice-secret",
      "client.id": "shop",
      "connect.timeout.ms": "null",
    };
    expect(toOptions(properties)).toEqual({
      tls: true,
      sasl: { mechanism: "PLAIN", username: "alice", password: "alice-secret" },
      clientId: "shop",
      connectTimeoutMs: null,
    });
    const { redirector } = toOptions({ "broker.redirector": "* => keep" });
    expect(redirector).toMatchObject({ rules: [{ to: "keep" }] });
  });

  it("ignores unrelated and inherited properties, and those that identify one broker", () => {
    expect(toOptions({ seed: "x", "expect.node.id": "x" })).toEqual({});
    expect(toOptions(Object.create({ "bootstrap.servers": "b1" }))).toEqual({});
  });

  it("reads client.id as text", () => {
    for (const clientId of ["c1", "7", "null", "TRUE", ""]) {
      expect(toOptions({ "client.id": clientId })).toEqual({ clientId });
    }
  });

  it("reports all invalid values under their property names", () => {
    const properties = {
      "bootstrap.servers": "b1:9092,b2",
      "bootstrap.controllers": "",
      "broker.redirector": "* => b:0",
      "connect.timeout.ms": "5s",
      "request.timeout.ms": "null",
      "receive.max.frame.bytes": "3",
      "metadata.max.age.ms": "",
    };
    const issues = findIssues(() => toOptions(properties));
    expect(issues.map(({ setting }) => setting)).toEqual(Object.keys(properties));
    expect(issues[3]?.message)
      .toBe('expected an integer from 1 to 2147483647, or null, found "5s"');
  });
});

describe("parseBootstrapList", () => {
  const parse = (list: string | readonly string[]) => {
    const { addresses, issues } = parseBootstrapList(list, "bootstrap.servers");
    return { addresses: addresses.map(({ host, port }) => `${host} ${port}`), issues };
  };

  for (
    const [list, ...addresses] of [
      ["b1.internal.:9092", "b1.internal. 9092"],
      ["B1.Internal:1", "B1.Internal 1"],
      ["my_broker-1:65535", "my_broker-1 65535"],
      ["bücher.example:9092", "xn--bcher-kva.example 9092"],
      ["10.0.0.1:09092", "10.0.0.1 9092"],
      ["[2001:DB8::1]:9092", "2001:DB8::1 9092"],
      ["[::ffff:10.0.0.1]:9092", "::ffff:10.0.0.1 9092"],
      ["SASL_SSL://[::1]:9092", "::1 9092"],
      ["EXTERNAL-1.a://b1:9092", "b1 9092"],
      [" b1:9092 ,,\n\t[::1]:9093 ,", "b1 9092", "::1 9093"],
      [["b1:9092", " [::1]:9093", "b3:1,b4:2"], "b1 9092", "::1 9093", "b3 1", "b4 2"],
      ["b1:9092,b2:9092,b1:9092,B1:9092,b1:9093", "B1 9092", "b2 9092", "b1 9093"],
      ["[fe80::1%a]:1,[fe80::1%b]:1", "fe80::1%a 1", "fe80::1%b 1"],
    ] as const
  ) {
    it(`accepts ${JSON.stringify(list)}`, () =>
      expect(parse(list)).toEqual({ addresses, issues: [] }));
  }

  for (
    const [code, lists] of Object.entries({
      NO_PORT: ["b1", "PLAINTEXT://b1", "[::1]", "::1:9092", "[::1:9092", "b1:9092:9093"],
      BAD_PORT: ["b1:", "b1:0", "b1:65536", "b1:-1", "b1: 9092", "b1:9092/", "b1:kafka"],
      EMPTY_HOST: [":9092"],
      BAD_HOST: ["[]:9092", "[b1]:9092", "[1::2::3]:9092", "b 1:9092", "b..1:9092", "b1;b2:9092"],
      BAD_IPV4: ["256.0.0.1:9092", "10.1:9092"],
      REQUIRED: ["", " , ,", []],
    })
  ) {
    it(`reports ${code} for lists such as ${JSON.stringify(lists[0])}`, () => {
      for (const list of lists) {
        expect(parse(list)).toMatchObject({ addresses: [], issues: [{ code }] });
      }
    });
  }

  it("names each invalid entry by its position, because its text could be a secret", () => {
    const { issues } = parse(["b1:1,alice:sec,ret@b2:1", "Endpoint=sb://b3/;Key=secret", "secret"]);
    const credentials =
      "looks like a connection string or a URL with credentials; use only host:port";
    expect(issues.map(({ message }) => message)).toEqual([
      "entry 2 of 5 needs a port from 1 to 65535",
      `entry 3 of 5 ${credentials}`,
      `entry 4 of 5 ${credentials}`,
      "entry 5 of 5 is not of the form host:port or [IPv6 address]:port",
    ]);
  });
});

it("Cluster says which bootstrap server has an invalid host", () => {
  const create = (bootstrapServers: string) => () => new Cluster({ bootstrapServers, seed: 1 });
  expect(create("10.0.0.256:9092")).toThrow("the value has no valid IPv4 address");
  expect(create("b1:9092,b 2:9092")).toThrow("entry 2 of 2 has no valid host name");
});
