// What a controller answers to those who should have asked the active one.

import { BrokerHeartbeatServer } from "../../protocol/messages/broker-heartbeat.ts";
import { BrokerRegistrationServer } from "../../protocol/messages/broker-registration.ts";
import { CreateTopicsServer } from "../../protocol/messages/create-topics.ts";
import { DeleteTopicsServer } from "../../protocol/messages/delete-topics.ts";
import { UnregisterBrokerServer } from "../../protocol/messages/unregister-broker.ts";
import { ZERO_UUID } from "../../protocol/wire/mod.ts";
import { entry, type HandlerEntry } from "../handler.ts";
import { NOT_CONTROLLER as errorCode } from "../handlers/error_codes.ts";

/** Broker facts 5: error 41, wherever an API has room for it. */
export const notController: readonly HandlerEntry[] = [
  entry(BrokerRegistrationServer, () => ({ throttleTimeMs: 0, errorCode, brokerEpoch: -1n })),
  entry(BrokerHeartbeatServer, () => ({
    throttleTimeMs: 0,
    errorCode,
    isCaughtUp: false,
    isFenced: true,
    shouldShutDown: false,
  })),
  entry(UnregisterBrokerServer, () => ({ throttleTimeMs: 0, errorCode, errorMessage: null })),
  entry(CreateTopicsServer, ({ topics }) => ({
    topics: topics.map(({ name }) => ({ name, topicId: ZERO_UUID, errorCode, configs: [] })),
  })),
  entry(DeleteTopicsServer, ({ topics, topicNames }) => ({
    responses: [...topicNames.map((name) => ({ name, topicId: ZERO_UUID })), ...topics]
      .map(({ name, topicId }) => ({ name, topicId, errorCode })),
  })),
];
