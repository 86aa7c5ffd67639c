import { describe, expect, it } from "vitest";
import {
  AclOperation,
  AclPatternType,
  AclPermissionType,
  AclResourceType,
  ConfigOperation,
} from "../../codec/protocol/enums.ts";
import {
  CreateAcls,
  DescribeConfigs,
  ErrorCode,
  IncrementalAlterConfigs,
  ListConfigResources,
} from "kafka-wire/messages";
import { CLIENT_RESOURCE_TYPE } from "kafka-wire/dynamic-config";
import {
  ClientConfigStore,
  enableClientConfigs,
  FakeBroker,
  FakeCluster,
} from "kafka-wire/testing";
import { call } from "./requests.ts";

const { NONE, CLUSTER_AUTHORIZATION_FAILED: DENIED } = ErrorCode;

/** Returns a broker on which everyone is allowed only this operation on the cluster. */
function createBroker(operation: number): FakeBroker {
  const broker = new FakeBroker({
    defaultConfigs: {
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "allow.everyone.if.no.acl.found": "true",
    },
  });
  const acl = {
    resourceType: AclResourceType.CLUSTER,
    resourceName: "kafka-cluster",
    resourcePatternType: AclPatternType.LITERAL,
    principal: "User:*",
    host: "*",
    operation,
    permissionType: AclPermissionType.ALLOW,
  };
  call(broker, CreateAcls, { creations: [acl] });
  return broker;
}

describe("enableClientConfigs", () => {
  const resources = [{
    resourceType: CLIENT_RESOURCE_TYPE,
    resourceName: "shop",
    configurationKeys: null,
  }];
  const readAcks = (broker: FakeBroker) =>
    call(broker, DescribeConfigs, { resources }).results[0]!.configs[0]?.value;
  const targets = {
    "the cluster": (cluster: FakeCluster) => cluster,
    "one broker": (cluster: FakeCluster) => cluster.broker(2),
  };
  for (const [name, getTarget] of Object.entries(targets)) {
    it(`enables all brokers, and later ones, if it is given ${name}`, () => {
      const cluster = new FakeCluster({ brokers: 3 });
      enableClientConfigs(getTarget(cluster)).put("shop", "acks", "0");
      cluster.addBroker();
      expect(cluster.brokers.map(readAcks)).toEqual(["0", "0", "0", "0"]);
    });
  }

  it("keeps the configs if it is called again", () => {
    const cluster = new FakeCluster({ brokers: 2 });
    enableClientConfigs(cluster.broker(1)).put("shop", "acks", "0");
    enableClientConfigs(cluster.broker(2));
    expect(cluster.brokers.map(readAcks)).toEqual(["0", "0"]);
  });

  it("serves the configs of a store that it is given", () => {
    const [broker, store] = [new FakeBroker(), new ClientConfigStore()];
    enableClientConfigs(broker, { store });
    store.put("shop", "acks", "0");
    expect(readAcks(broker)).toBe("0");
  });

  it("says what it needs if it is given something else", () => {
    for (const target of [undefined, {}, new FakeCluster().brokers]) {
      expect(() => enableClientConfigs(target as never)).toThrow("a FakeCluster or a FakeBroker");
    }
  });
});

describe("enableClientConfigs with an authorizer", () => {
  const CASES = [
    ["ALTER", "neither reading nor changing", DENIED, DENIED],
    ["DESCRIBE_CONFIGS", "only reading", NONE, DENIED],
    ["ALTER_CONFIGS", "reading and changing", NONE, NONE],
  ] as const;
  for (const [operation, allowed, readError, changeError] of CASES) {
    it(`allows ${allowed} with ${operation} on the cluster`, () => {
      const broker = createBroker(AclOperation[operation]);
      const store = enableClientConfigs(broker);
      store.put("", "acks", "1");
      const shop = { resourceType: 9, resourceName: "shop" };

      expect(call(broker, ListConfigResources, { resourceTypes: [9] }))
        .toMatchObject({
          errorCode: readError,
          configResources: readError ? [] : [{ resourceName: "" }],
        });
      const resources = [{ ...shop, configurationKeys: null }];
      expect(call(broker, DescribeConfigs, { resources }).results)
        .toMatchObject([{
          ...shop,
          errorCode: readError,
          configs: readError ? [] : [{ value: "1" }],
        }]);

      const configs = [{ name: "acks", configOperation: ConfigOperation.SET, value: "0" }];
      const change = { resources: [{ ...shop, configs }], validateOnly: false };
      expect(call(broker, IncrementalAlterConfigs, change).responses)
        .toMatchObject([{ ...shop, errorCode: changeError }]);
      expect(store.listClientIds()).toEqual(changeError ? [""] : ["", "shop"]);
    });
  }
});
