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
import { enableClientConfigs, FakeBroker } from "kafka-wire/testing";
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
