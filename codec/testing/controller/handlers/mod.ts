import type { ApiHandler } from "../../handlers/handler.ts";
import type { Quorum } from "../quorum.ts";
import { apiVersionsHandler } from "./api_versions.ts";
import { brokerHeartbeatHandler } from "./broker_heartbeat.ts";
import { brokerRegistrationHandler } from "./broker_registration.ts";
import { createTopicsHandler } from "./create_topics.ts";
import { deleteTopicsHandler } from "./delete_topics.ts";
import { describeClusterHandler } from "./describe_cluster.ts";
import { describeQuorumHandler } from "./describe_quorum.ts";
import { fetchHandler } from "./fetch.ts";
import { unregisterBrokerHandler } from "./unregister_broker.ts";

/** Factories for the handlers that a controller installs on top of those of a broker. */
export const CONTROLLER_HANDLERS: readonly ((quorum: Quorum) => ApiHandler)[] = [
  apiVersionsHandler,
  brokerHeartbeatHandler,
  brokerRegistrationHandler,
  createTopicsHandler,
  deleteTopicsHandler,
  describeClusterHandler,
  describeQuorumHandler,
  fetchHandler,
  unregisterBrokerHandler,
];
