import { ApiVersionsServer } from "../../protocol/messages/api-versions.ts";
import { CreateTopicsServer } from "../../protocol/messages/create-topics.ts";
import { DeleteTopicsServer } from "../../protocol/messages/delete-topics.ts";
import { DescribeClusterServer } from "../../protocol/messages/describe-cluster.ts";
import { DescribeConfigsServer } from "../../protocol/messages/describe-configs.ts";
import { FetchServer } from "../../protocol/messages/fetch.ts";
import { FindCoordinatorServer } from "../../protocol/messages/find-coordinator.ts";
import { IncrementalAlterConfigsServer } from "../../protocol/messages/incremental-alter-configs.ts";
import { ListOffsetsServer } from "../../protocol/messages/list-offsets.ts";
import { MetadataServer } from "../../protocol/messages/metadata.ts";
import { ProduceServer } from "../../protocol/messages/produce.ts";
import { SaslAuthenticateServer } from "../../protocol/messages/sasl-authenticate.ts";
import { SaslHandshakeServer } from "../../protocol/messages/sasl-handshake.ts";
import { entry, type HandlerEntry } from "../handler.ts";
import { apiVersions } from "./api_versions.ts";
import { describeCluster } from "./describe_cluster.ts";
import { describeConfigs } from "./describe_configs.ts";
import { fetch } from "./fetch.ts";
import { findCoordinator } from "./find_coordinator.ts";
import { incrementalAlterConfigs } from "./incremental_alter_configs.ts";
import { listOffsets } from "./list_offsets.ts";
import { metadata } from "./metadata.ts";
import { produce } from "./produce.ts";
import { saslAuthenticate, saslHandshake } from "./sasl.ts";
import { createTopics, deleteTopics } from "./topics.ts";

/** What every broker is born with. */
export const builtIn: readonly HandlerEntry[] = [
  entry(ProduceServer, produce),
  entry(FetchServer, fetch),
  entry(ListOffsetsServer, listOffsets),
  entry(MetadataServer, metadata),
  entry(FindCoordinatorServer, findCoordinator),
  entry(SaslHandshakeServer, saslHandshake),
  entry(ApiVersionsServer, apiVersions),
  entry(CreateTopicsServer, createTopics),
  entry(DeleteTopicsServer, deleteTopics),
  entry(DescribeConfigsServer, describeConfigs),
  entry(SaslAuthenticateServer, saslAuthenticate),
  entry(IncrementalAlterConfigsServer, incrementalAlterConfigs),
  entry(DescribeClusterServer, describeCluster),
];
