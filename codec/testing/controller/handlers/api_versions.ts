import { ApiVersionsServer } from "../../../protocol/messages/api-versions.ts";
import { type ApiHandler, defineHandler } from "../../handlers/handler.ts";

/** Unlike a broker, a Kafka 4.4 controller does not check the cluster and node IDs of KIP-1242. */
export function apiVersionsHandler(): ApiHandler {
  return defineHandler(
    ApiVersionsServer,
    (request, context) => context.next({ ...request, clusterId: null }),
  );
}
