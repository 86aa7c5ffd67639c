import type { ApiHandler } from "../handler.ts";
import { apiVersionsHandler } from "./api_versions.ts";
import { createTopicsHandler } from "./create_topics.ts";
import { deleteTopicsHandler } from "./delete_topics.ts";
import { describeClusterHandler } from "./describe_cluster.ts";
import { describeConfigsHandler } from "./describe_configs.ts";
import { fetchHandler } from "./fetch.ts";
import { findCoordinatorHandler } from "./find_coordinator.ts";
import { incrementalAlterConfigsHandler } from "./incremental_alter_configs.ts";
import { listOffsetsHandler } from "./list_offsets.ts";
import { metadataHandler } from "./metadata.ts";
import { produceHandler } from "./produce.ts";
import { saslAuthenticateHandler } from "./sasl_authenticate.ts";
import { saslHandshakeHandler } from "./sasl_handshake.ts";

/**
 * The built-in handlers of a fake broker. To add an API, write a handler file and list it here.
 * Controllers inherit these handlers, except for those in `BROKER_ONLY_APIS`.
 */
export const BROKER_HANDLERS: readonly ApiHandler[] = [
  apiVersionsHandler,
  createTopicsHandler,
  deleteTopicsHandler,
  describeClusterHandler,
  describeConfigsHandler,
  fetchHandler,
  findCoordinatorHandler,
  incrementalAlterConfigsHandler,
  listOffsetsHandler,
  metadataHandler,
  produceHandler,
  saslAuthenticateHandler,
  saslHandshakeHandler,
];
