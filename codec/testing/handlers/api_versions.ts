import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { ApiVersionsServer } from "../../protocol/messages/api-versions.ts";
import { ADVERTISED_FEATURES, TRANSACTION_VERSION } from "../metadata/features.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";

const SOFTWARE_NAME_PATTERN = /^[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?$/;

export const apiVersionsHandler: ApiHandler = defineHandler(
  ApiVersionsServer,
  (request, context) => {
    const { clusterId, nodeId, clientSoftwareName, clientSoftwareVersion } = request;
    const { apiVersion, cluster, node } = context;
    // From v5, a client can specify which broker it expects to reach (KIP-1242).
    if (clusterId !== null && (clusterId !== cluster.clusterId || nodeId !== node.nodeId)) {
      return { errorCode: ErrorCode.REBOOTSTRAP_REQUIRED, apiKeys: [] };
    }
    // Kafka 4 rejects Produce v0 to v2 but still advertises them, because old clients check for them.
    const apiKeys = context.supportedApis.map((api) =>
      api.apiKey === ApiKey.Produce && api.minVersion === 3 ? { ...api, minVersion: 0 } : api
    );
    if (apiVersion < 3) return { errorCode: ErrorCode.NONE, apiKeys };

    const software = [clientSoftwareName, clientSoftwareVersion];
    if (!software.every((text) => SOFTWARE_NAME_PATTERN.test(text))) {
      return { errorCode: ErrorCode.INVALID_REQUEST, apiKeys: [] };
    }
    return {
      errorCode: ErrorCode.NONE,
      apiKeys,
      // Features with a minimum version of 0 are reported only from v4.
      supportedFeatures: ADVERTISED_FEATURES
        .filter(({ min }) => apiVersion >= 4 || min > 0)
        .map(({ name, min, max }) => ({ name, minVersion: min, maxVersion: max })),
      finalizedFeaturesEpoch: 0n,
      finalizedFeatures: ADVERTISED_FEATURES
        .map((it) =>
          it.name === TRANSACTION_VERSION ? { ...it, level: context.transactionVersion } : it
        )
        .filter(({ level }) => level > 0)
        .map(({ name, level }) => ({ name, minVersionLevel: level, maxVersionLevel: level })),
    };
  },
);
