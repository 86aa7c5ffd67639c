import { expect } from "vitest";
import {
  ConfigOperation,
  ConfigResourceType,
  CoordinatorType,
  EndpointType,
} from "../../../codec/protocol/enums.ts";
import { ApiVersions } from "../../../codec/protocol/messages/api-versions.ts";
import { DescribeCluster } from "../../../codec/protocol/messages/describe-cluster.ts";
import { DescribeConfigs } from "../../../codec/protocol/messages/describe-configs.ts";
import { FindCoordinator } from "../../../codec/protocol/messages/find-coordinator.ts";
import { IncrementalAlterConfigs } from "../../../codec/protocol/messages/incremental-alter-configs.ts";
import { ListConfigResources } from "../../../codec/protocol/messages/list-config-resources.ts";
import { Metadata } from "../../../codec/protocol/messages/metadata.ts";
import { eventually } from "../../support/eventually.ts";
import { listVersions, type Scenarios } from "./side.ts";
import { Topic } from "./helpers/topic.ts";

const SOFTWARE = { clientSoftwareName: "kafka-wire", clientSoftwareVersion: "1.0" };

export const clusterScenarios: Scenarios = {
  async "advertises the same version ranges and features in every version"(side) {
    for (const version of listVersions(ApiVersions)) {
      await side.call(ApiVersions, SOFTWARE, version);
    }
    const invalid = { ...SOFTWARE, clientSoftwareName: "not valid" };
    await side.fails("INVALID_REQUEST", side.call(ApiVersions, invalid));
    const misrouted = { ...SOFTWARE, clusterId: "other", nodeId: 1 };
    await side.fails("REBOOTSTRAP_REQUIRED", side.call(ApiVersions, misrouted));
  },

  async "responds to an unsupported version only for ApiVersions"(side) {
    const futureApiVersions: typeof ApiVersions = {
      ...ApiVersions,
      maxVersion: 99,
      encodeRequest: (request) => ApiVersions.encodeRequest(request, 3),
      decodeResponse: (body) => ApiVersions.decodeResponse(body, 0),
    };
    const client = await side.connect();
    await side.fails("UNSUPPORTED_VERSION", side.call(futureApiVersions, SOFTWARE, 99, client));
    await side.call(ApiVersions, SOFTWARE, 3, client);
    const futureMetadata = { ...Metadata, maxVersion: 99, encodeRequest: () => new Uint8Array(4) };
    await side.fails("NETWORK_EXCEPTION", side.call(futureMetadata, { topics: [] }, 99, client));
  },

  async "describes the cluster in every version"(side) {
    const describe = (endpointType: number, version?: number) =>
      side.call(
        DescribeCluster,
        { includeClusterAuthorizedOperations: true, endpointType },
        version,
      );
    for (const version of listVersions(DescribeCluster)) {
      await describe(EndpointType.BROKER, version);
    }
    await side.fails("MISMATCHED_ENDPOINT_TYPE", describe(EndpointType.CONTROLLER));
    await side.fails("UNSUPPORTED_ENDPOINT_TYPE", describe(EndpointType.UNKNOWN));
  },

  async "finds coordinators in every version"(side) {
    const find = (keyType: number, version: number) => {
      const keys = version < 4 ? { key: "a" } : { coordinatorKeys: ["a", "b"] };
      return side.call(FindCoordinator, { keyType, ...keys }, version);
    };
    for (const version of listVersions(FindCoordinator)) {
      await find(CoordinatorType.GROUP, version);
      if (version === 0) continue;
      await find(CoordinatorType.TRANSACTION, version);
      await side.fails("INVALID_REQUEST", find(9, version));
    }
  },

  async "returns metadata in every version"(side) {
    const topic = await Topic.create(side, 2);
    const unknown = Topic.unknown(side);
    const byName = (name: string) => ({ topics: [{ name }] });
    const byId = ({ topicId }: Topic) => ({ topics: [{ name: null, topicId }] });
    for (const version of listVersions(Metadata)) {
      await side.call(Metadata, {
        ...byName(topic.name),
        includeTopicAuthorizedOperations: version >= 8,
        includeClusterAuthorizedOperations: version >= 8 && version <= 10,
      }, version);
      await side.call(Metadata, { topics: [] }, version);
      if (version > 0) await side.call(Metadata, { topics: null }, version);
      const missing = side.call(Metadata, byName(unknown.name), version);
      await side.fails("UNKNOWN_TOPIC_OR_PARTITION", missing);
    }
    await side.fails("INVALID_TOPIC_EXCEPTION", side.call(Metadata, byName("not valid")));
    await side.call(Metadata, byId(topic));
    await side.fails("UNKNOWN_TOPIC_ID", side.call(Metadata, byId(unknown)));
    await side.fails("INVALID_REQUEST", side.call(Metadata, byId(topic), 11));
  },

  async "lists config resources in every version"(side) {
    const { BROKER, BROKER_LOGGER, CLIENT_METRICS } = ConfigResourceType;
    await side.call(ListConfigResources, {}, 0);
    await side.call(ListConfigResources, {
      resourceTypes: [BROKER, BROKER_LOGGER, CLIENT_METRICS],
    });
    for (const resourceTypes of [[9], [BROKER, 9]]) {
      await side.fails("UNSUPPORTED_VERSION", side.call(ListConfigResources, { resourceTypes }));
    }
  },

  async "alters and describes configs in every version"(side) {
    const topic = await Topic.create(side);
    const name = "retention.ms";
    const resource = { resourceType: ConfigResourceType.TOPIC, resourceName: topic.name };
    const describing = (fields = {}) => ({
      resources: [{ ...resource, configurationKeys: [name], ...fields }],
    });
    const alter = (value: string, fields = {}, validateOnly = false, version?: number) => {
      const configs = [{ name, configOperation: ConfigOperation.SET, value }];
      const resources = [{ ...resource, configs, ...fields }];
      return side.call(IncrementalAlterConfigs, { resources, validateOnly }, version);
    };
    for (const version of listVersions(IncrementalAlterConfigs)) {
      await alter(`100${version}`, {}, false, version);
    }
    await alter("5", {}, true);
    await eventually(async () => {
      const { results } = await side.probe(DescribeConfigs, describing());
      expect(results[0]!.configs[0]!.value).toBe("1001");
    });
    for (const version of listVersions(DescribeConfigs)) {
      await side.call(DescribeConfigs, describing(), version);
    }
    for (
      const [error, fields] of [
        ["UNKNOWN_TOPIC_OR_PARTITION", { resourceName: side.name("unknown") }],
        ["INVALID_REQUEST", { resourceType: ConfigResourceType.BROKER, resourceName: "9" }],
        ["INVALID_REQUEST", { resourceType: 99 }],
      ] as const
    ) {
      await side.fails(error, side.call(DescribeConfigs, describing(fields)));
      await side.fails(error, alter("5", fields));
    }
  },
};
