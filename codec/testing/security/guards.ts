// The permissions that each API requires. A guard runs before the API's handler if the broker has
// an authorizer. It rejects the whole request, or passes on the permitted part of it and adds errors
// for the rest.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import {
  AclOperation,
  AclResourceType,
  ConfigResourceType,
  CoordinatorType,
} from "../../protocol/enums.ts";
import { AddOffsetsToTxnServer } from "../../protocol/messages/add-offsets-to-txn.ts";
import { AddPartitionsToTxnServer } from "../../protocol/messages/add-partitions-to-txn.ts";
import { AlterClientQuotasServer } from "../../protocol/messages/alter-client-quotas.ts";
import {
  type AlterConfigsRequest,
  type AlterConfigsResponseInit,
  AlterConfigsServer,
} from "../../protocol/messages/alter-configs.ts";
import { AlterPartitionReassignmentsServer } from "../../protocol/messages/alter-partition-reassignments.ts";
import { AlterReplicaLogDirsServer } from "../../protocol/messages/alter-replica-log-dirs.ts";
import { AlterUserScramCredentialsServer } from "../../protocol/messages/alter-user-scram-credentials.ts";
import { BrokerHeartbeatServer } from "../../protocol/messages/broker-heartbeat.ts";
import { BrokerRegistrationServer } from "../../protocol/messages/broker-registration.ts";
import { ConsumerGroupDescribeServer } from "../../protocol/messages/consumer-group-describe.ts";
import { ConsumerGroupHeartbeatServer } from "../../protocol/messages/consumer-group-heartbeat.ts";
import { CreateAclsServer } from "../../protocol/messages/create-acls.ts";
import { CreatePartitionsServer } from "../../protocol/messages/create-partitions.ts";
import { CreateTopicsServer } from "../../protocol/messages/create-topics.ts";
import { DeleteAclsServer } from "../../protocol/messages/delete-acls.ts";
import { DeleteGroupsServer } from "../../protocol/messages/delete-groups.ts";
import { DeleteRecordsServer } from "../../protocol/messages/delete-records.ts";
import { DeleteTopicsServer } from "../../protocol/messages/delete-topics.ts";
import { DescribeAclsServer } from "../../protocol/messages/describe-acls.ts";
import { DescribeClientQuotasServer } from "../../protocol/messages/describe-client-quotas.ts";
import { DescribeClusterServer } from "../../protocol/messages/describe-cluster.ts";
import { DescribeConfigsServer } from "../../protocol/messages/describe-configs.ts";
import { DescribeGroupsServer } from "../../protocol/messages/describe-groups.ts";
import { DescribeLogDirsServer } from "../../protocol/messages/describe-log-dirs.ts";
import { DescribeProducersServer } from "../../protocol/messages/describe-producers.ts";
import { DescribeQuorumServer } from "../../protocol/messages/describe-quorum.ts";
import { DescribeTopicPartitionsServer } from "../../protocol/messages/describe-topic-partitions.ts";
import { DescribeTransactionsServer } from "../../protocol/messages/describe-transactions.ts";
import { DescribeUserScramCredentialsServer } from "../../protocol/messages/describe-user-scram-credentials.ts";
import { ElectLeadersServer } from "../../protocol/messages/elect-leaders.ts";
import { EndTxnServer } from "../../protocol/messages/end-txn.ts";
import { FetchServer } from "../../protocol/messages/fetch.ts";
import { FindCoordinatorServer } from "../../protocol/messages/find-coordinator.ts";
import { HeartbeatServer } from "../../protocol/messages/heartbeat.ts";
import { IncrementalAlterConfigsServer } from "../../protocol/messages/incremental-alter-configs.ts";
import { InitProducerIdServer } from "../../protocol/messages/init-producer-id.ts";
import { JoinGroupServer } from "../../protocol/messages/join-group.ts";
import { LeaveGroupServer } from "../../protocol/messages/leave-group.ts";
import { ListConfigResourcesServer } from "../../protocol/messages/list-config-resources.ts";
import { ListGroupsServer } from "../../protocol/messages/list-groups.ts";
import { ListOffsetsServer } from "../../protocol/messages/list-offsets.ts";
import { ListPartitionReassignmentsServer } from "../../protocol/messages/list-partition-reassignments.ts";
import { ListTransactionsServer } from "../../protocol/messages/list-transactions.ts";
import { MetadataServer } from "../../protocol/messages/metadata.ts";
import { OffsetCommitServer } from "../../protocol/messages/offset-commit.ts";
import { OffsetDeleteServer } from "../../protocol/messages/offset-delete.ts";
import { OffsetFetchServer } from "../../protocol/messages/offset-fetch.ts";
import { OffsetForLeaderEpochServer } from "../../protocol/messages/offset-for-leader-epoch.ts";
import { ProduceServer } from "../../protocol/messages/produce.ts";
import { SyncGroupServer } from "../../protocol/messages/sync-group.ts";
import { TxnOffsetCommitServer } from "../../protocol/messages/txn-offset-commit.ts";
import { UnregisterBrokerServer } from "../../protocol/messages/unregister-broker.ts";
import type { ServerApi } from "../../protocol/wire/api.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import type { ApiError } from "../metadata/cluster_state.ts";
import { createJoinError } from "../groups/classic_group.ts";
import { createHeartbeatError } from "../groups/consumer_group.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "../handlers/handler.ts";
import { getTopicsToDelete } from "../handlers/delete_topics.ts";
import { NO_TRANSACTION } from "../handlers/describe_transactions.ts";
import { failElections } from "../handlers/elect_leaders.ts";
import { getReplicaId } from "../handlers/fetch.ts";
import { adaptJoinResponse } from "../handlers/join_group.ts";
import { getRequestedTopics } from "../handlers/metadata.ts";
import { type Access, CLUSTER_NAME, findAccess } from "./access.ts";

const { ALTER, ALTER_CONFIGS, CLUSTER_ACTION, CREATE, DELETE, DESCRIBE, DESCRIBE_CONFIGS } =
  AclOperation;
const { IDEMPOTENT_WRITE, READ, WRITE } = AclOperation;
const { CLUSTER, GROUP, TOPIC } = AclResourceType;

const MESSAGES: Readonly<Record<number, string>> = {
  [ErrorCode.CLUSTER_AUTHORIZATION_FAILED]: "Cluster authorization failed.",
  [ErrorCode.GROUP_AUTHORIZATION_FAILED]: "Group authorization failed.",
  [ErrorCode.TOPIC_AUTHORIZATION_FAILED]: "Topic authorization failed.",
  [ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED]: "Transactional Id authorization failed.",
};
const EMPTY = new Uint8Array(0);
const NO_NODE = { nodeId: -1, host: "", port: -1 };
const NO_PRODUCER = { producerId: -1n, producerEpoch: -1 };
const NO_OFFSET = { committedOffset: -1n, committedLeaderEpoch: -1, metadata: "" };
const NO_CONSUMER_GROUP = {
  groupState: "",
  groupEpoch: 0,
  assignmentEpoch: 0,
  assignorName: "",
  members: [],
};

const recordGuards = [
  guard(ProduceServer, (request, access, context) => {
    const { transactionalId, topicData } = request;
    const [allowed, denied] = split(
      topicData,
      (topic) =>
        (transactionalId === null ? 0 : access.checkTransaction(WRITE, transactionalId)) ||
        checkTopic(access, WRITE, topic, context),
    );
    const response = context.next({ ...request, topicData: allowed });
    if (!response) {
      if (denied[0]) {
        context.close(`Produce with acks=0 failed with error code ${denied[0].errorCode}`);
      }
      return null;
    }
    const errors = denied.map(({ name, topicId, partitionData, errorCode }) => ({
      name,
      topicId,
      partitionResponses: partitionData.map(({ index }) => ({ index, errorCode, baseOffset: -1n })),
    }));
    return { ...response, responses: [...response.responses, ...errors] };
  }),
  guard(FetchServer, (request, access, context) => {
    const isFollower = getReplicaId(request) >= 0;
    const [topics, denied] = split(
      request.topics,
      ({ topic: name, topicId }) =>
        isFollower
          ? access.checkCluster(CLUSTER_ACTION) && ErrorCode.TOPIC_AUTHORIZATION_FAILED
          : checkTopic(access, READ, { name, topicId }, context),
    );
    const response = context.next({ ...request, topics })!;
    const errors = denied.map(({ topic, topicId, partitions, errorCode }) => ({
      topic,
      topicId,
      partitions: partitions.map(({ partition: partitionIndex }) => (
        { partitionIndex, errorCode, highWatermark: -1n, abortedTransactions: [], records: EMPTY }
      )),
    }));
    return { ...response, responses: [...response.responses, ...errors] };
  }),
  guard(ListOffsetsServer, (request, access, context) => {
    const [topics, denied] = split(request.topics, ({ name }) => access.checkTopic(DESCRIBE, name));
    const response = context.next({ ...request, topics })!;
    return { ...response, topics: [...response.topics, ...failPartitions(denied, {})] };
  }),
  guard(OffsetForLeaderEpochServer, (request, access, context) => {
    const [topics, denied] = split(
      request.topics,
      ({ topic }) => access.checkCluster(CLUSTER_ACTION) && access.checkTopic(DESCRIBE, topic),
    );
    const errors = denied.map(({ topic, partitions, errorCode }) => (
      { topic, partitions: partitions.map(({ partition }) => ({ partition, errorCode })) }
    ));
    return { topics: [...context.next({ ...request, topics })!.topics, ...errors] };
  }),
  guard(DeleteRecordsServer, (request, access, context) => {
    const [topics, denied] = split(request.topics, ({ name }) => access.checkTopic(DELETE, name));
    const response = context.next({ ...request, topics })!;
    const errors = failPartitions(denied, { lowWatermark: -1n });
    return { ...response, topics: [...response.topics, ...errors] };
  }),
  guard(DescribeProducersServer, (request, access, context) => {
    const [topics, denied] = split(request.topics, ({ name }) => access.checkTopic(READ, name));
    const response = context.next({ topics })!;
    const errors = denied.map(({ name, partitionIndexes, errorCode }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => (
        { partitionIndex, ...toError(errorCode), activeProducers: [] }
      )),
    }));
    return { ...response, topics: [...response.topics, ...errors] };
  }),
];

const topicGuards = [
  guard(MetadataServer, (request, access, context) => {
    const requested = getRequestedTopics(request, context.apiVersion);
    const createsTopics = request.allowAutoTopicCreation &&
      context.cluster.configs.broker(context.node.nodeId).getBoolean("auto.create.topics.enable");
    const [allowed, denied] = split(requested ?? [], (topic) => {
      const isNew = createsTopics && topic.name !== null && !context.cluster.topic(topic.name);
      return checkTopic(access, DESCRIBE, topic, context) ||
        (isNew ? checkCreate(access, topic.name!) : 0);
    });
    const response = context.next({ ...request, topics: requested && allowed })!;
    // In version 0, an empty list returns all topics, even if it is empty because all were denied.
    const topics = (!requested || allowed.length > 0 ? response.topics : [])
      .filter(({ name }) => !name || !access.checkTopic(DESCRIBE, name))
      .map((topic) => maskTopicOperations(topic, access));
    const errors = denied.map(({ name, topicId, errorCode }) => (
      { name, topicId, errorCode, isInternal: false, partitions: [] }
    ));
    return { ...maskClusterOperations(response, access), topics: [...topics, ...errors] };
  }),
  guard(DescribeTopicPartitionsServer, (request, access, context) => {
    const requested = request.topics.length > 0 ? request.topics : context.cluster.topics;
    const [allowed, denied] = split<{ name: string }>(
      requested,
      ({ name }) => access.checkTopic(DESCRIBE, name),
    );
    const response = allowed.length > 0
      ? context.next({ ...request, topics: allowed })!
      : { throttleTimeMs: 0, topics: [], nextCursor: null };
    const topics = response.topics.map((topic) => maskTopicOperations(topic, access));
    const errors = (request.topics.length > 0 ? denied : []).map(({ name, errorCode }) => (
      { name, topicId: ZERO_UUID, errorCode, isInternal: false, partitions: [] }
    ));
    return { ...response, topics: [...topics, ...errors] };
  }),
  guard(CreateTopicsServer, (request, access, context) => {
    const [allowed, denied] = split(request.topics, ({ name }) => checkCreate(access, name));
    const topics = context.next({ ...request, topics: allowed })!.topics.map((topic) => {
      const topicConfigErrorCode = access.checkTopic(DESCRIBE_CONFIGS, topic.name);
      if (topic.errorCode || !topicConfigErrorCode) return topic;
      return {
        ...topic,
        topicConfigErrorCode,
        numPartitions: -1,
        replicationFactor: -1,
        configs: [],
      };
    });
    const errors = denied.map(({ name, errorCode }) => (
      { name, topicId: ZERO_UUID, errorCode, errorMessage: "Authorization failed.", configs: [] }
    ));
    return { topics: [...topics, ...errors] };
  }),
  guard(CreatePartitionsServer, (request, access, context) => {
    const [topics, denied] = split(request.topics, ({ name }) => access.checkTopic(ALTER, name));
    const response = context.next({ ...request, topics })!;
    const errors = denied.map(({ name, errorCode }) => ({ name, errorCode }));
    return { ...response, results: [...errors, ...response.results] };
  }),
  guard(DeleteTopicsServer, (request, access, context) => {
    const [topics, denied] = split(getTopicsToDelete(request), (topic) => {
      // A client that can describe a topic may learn that it does not exist.
      const isUnknown = topic.name !== null && !context.cluster.topic(topic.name);
      return access.checkCluster(DELETE) &&
        checkTopic(access, isUnknown ? DESCRIBE : DELETE, topic, context);
    });
    const response = context.next({ ...request, topicNames: [], topics })!;
    const errors = denied.map(({ name, topicId, errorCode }) => {
      name ??= context.cluster.topicById(topicId)!.name;
      const isHidden = topicId !== ZERO_UUID && access.checkTopic(DESCRIBE, name);
      return { name: isHidden ? null : name, topicId, ...toError(errorCode) };
    });
    return { ...response, responses: [...response.responses, ...errors] };
  }),
];

const configGuards = [
  guard(DescribeConfigsServer, (request, access, context) => {
    const [resources, denied] = split(
      request.resources,
      (it) => checkConfigs(access, DESCRIBE_CONFIGS, it),
    );
    const response = context.next({ ...request, resources })!;
    const errors = denied.map(({ resourceType, resourceName, errorCode }) => (
      { resourceType, resourceName, ...toError(errorCode), configs: [] }
    ));
    return { ...response, results: [...response.results, ...errors] };
  }),
  guardAlterConfigs(AlterConfigsServer),
  guardAlterConfigs(IncrementalAlterConfigsServer),
];

const groupGuards = [
  guard(FindCoordinatorServer, (request, access, context) => {
    const check = (key: string) => {
      if (request.keyType === CoordinatorType.GROUP) return access.checkGroup(DESCRIBE, key);
      if (request.keyType === CoordinatorType.SHARE) return access.checkCluster(CLUSTER_ACTION);
      return access.checkTransaction(DESCRIBE, key);
    };
    const response = context.next(request)!;
    if (!response.coordinators) {
      const errorCode = check(request.key);
      return errorCode ? { ...toError(errorCode), ...NO_NODE } : response;
    }
    const coordinators = response.coordinators
      .map((it) => check(it.key) ? { ...it, errorCode: check(it.key), ...NO_NODE } : it);
    return { coordinators };
  }),
  guard(JoinGroupServer, (request, access, context) => {
    const errorCode = access.checkGroup(READ, request.groupId);
    return errorCode
      ? adaptJoinResponse(createJoinError(errorCode, ""), context.apiVersion)
      : context.next(request);
  }),
  guardMember(SyncGroupServer, { assignment: EMPTY }),
  guardMember(HeartbeatServer, {}),
  guardMember(LeaveGroupServer, {}),
  guard(ConsumerGroupHeartbeatServer, (request, access, context) => {
    const errorCode = access.checkGroup(READ, request.groupId) ||
      request.subscribedTopicNames?.map((name) => access.checkTopic(DESCRIBE, name)).find(Boolean);
    return errorCode ? createHeartbeatError(errorCode, null) : context.next(request);
  }),
  guard(ListGroupsServer, (request, access, context) => {
    const response = context.next(request)!;
    if (!access.checkCluster(DESCRIBE)) return response;
    const groups = response.groups.filter(({ groupId }) => !access.checkGroup(DESCRIBE, groupId));
    return { ...response, groups };
  }),
  guard(DescribeGroupsServer, (request, access, context) => {
    const [groups, denied] = split(
      context.next(request)!.groups,
      ({ groupId }) => access.checkGroup(DESCRIBE, groupId),
    );
    const errors = denied.map(({ groupId, errorCode }) => (
      { groupId, errorCode, groupState: "", protocolType: "", protocolData: "", members: [] }
    ));
    return { groups: [...errors, ...groups.map((group) => maskGroupOperations(group, access))] };
  }),
  guard(ConsumerGroupDescribeServer, (request, access, context) => {
    const response = context.next(request)!;
    const [allowed, denied] = split(
      response.groups,
      ({ groupId }) => access.checkGroup(DESCRIBE, groupId),
    );
    const groups = allowed.map((group) => {
      const topics = group.members.flatMap((
        it,
      ) => [...it.assignment.topicPartitions, ...it.targetAssignment.topicPartitions]);
      const [, [hidden]] = split(topics, ({ topicName }) => access.checkTopic(DESCRIBE, topicName));
      if (!hidden) return maskGroupOperations(group, access);
      const errorMessage =
        "The group has described topic(s) that the client is not authorized to describe.";
      return {
        groupId: group.groupId,
        errorCode: hidden.errorCode,
        errorMessage,
        ...NO_CONSUMER_GROUP,
      };
    });
    const errors = denied.map(({ groupId, errorCode }) => ({
      groupId,
      errorCode,
      ...NO_CONSUMER_GROUP,
    }));
    return { ...response, groups: [...errors, ...groups] };
  }),
  guard(DeleteGroupsServer, (request, access, context) => {
    const groups = request.groupsNames.map((groupId) => ({ groupId }));
    const [allowed, denied] = split(groups, ({ groupId }) => access.checkGroup(DELETE, groupId));
    const response = context.next({ groupsNames: allowed.map(({ groupId }) => groupId) })!;
    return { ...response, results: [...response.results, ...denied] };
  }),
];

const offsetGuards = [
  guard(OffsetCommitServer, (request, access, context) => {
    const [topics, denied] = split(
      request.topics,
      (topic) =>
        access.checkGroup(READ, request.groupId) || checkTopic(access, READ, topic, context),
    );
    return {
      topics: [...failPartitions(denied, {}), ...context.next({ ...request, topics })!.topics],
    };
  }),
  guard(TxnOffsetCommitServer, (request, access, context) => {
    const [topics, denied] = split(
      request.topics,
      (topic) =>
        access.checkTransaction(WRITE, request.transactionalId) ||
        access.checkGroup(READ, request.groupId) || checkTopic(access, READ, topic, context),
    );
    const response = context.next({ ...request, topics })!;
    return { ...response, topics: [...failPartitions(denied, {}), ...response.topics] };
  }),
  guard(OffsetDeleteServer, (request, access, context) => {
    const errorCode = access.checkGroup(DELETE, request.groupId);
    if (errorCode) return { throttleTimeMs: 0, errorCode, topics: [] };
    const [topics, denied] = split(request.topics, ({ name }) => access.checkTopic(READ, name));
    const response = context.next({ ...request, topics })!;
    if (response.errorCode) return response;
    return { ...response, topics: [...failPartitions(denied, {}), ...response.topics] };
  }),
  guard(OffsetFetchServer, (request, access, context) => {
    type Topic = { name?: string | undefined; partitions: readonly { partitionIndex: number }[] };
    /** A request for all topics omits those that the client cannot describe. */
    function hide<T extends Topic>(groupId: string, topics: readonly T[], isAll: boolean) {
      const [allowed, denied] = split(
        topics,
        (topic) =>
          access.checkGroup(DESCRIBE, groupId) || checkTopic(access, DESCRIBE, topic, context),
      );
      return [...allowed, ...failPartitions(isAll ? [] : denied, NO_OFFSET)];
    }
    const response = context.next(request)!;
    if (!response.groups) {
      const errorCode = access.checkGroup(DESCRIBE, request.groupId);
      if (errorCode && "errorCode" in response) return { errorCode, topics: [] };
      return { ...response, topics: hide(request.groupId, response.topics!, !request.topics) };
    }
    const wantsAll = new Set(
      request.groups.flatMap(({ groupId, topics }) => topics ? [] : groupId),
    );
    const groups = response.groups.map(({ groupId, topics, errorCode }) => {
      errorCode = access.checkGroup(DESCRIBE, groupId) || errorCode;
      return {
        groupId,
        errorCode,
        topics: errorCode ? [] : hide(groupId, topics, wantsAll.has(groupId)),
      };
    });
    return { groups };
  }),
];

const transactionGuards = [
  guard(InitProducerIdServer, (request, access, context) => {
    const errorCode = request.transactionalId !== null
      ? access.checkTransaction(WRITE, request.transactionalId)
      : !access.canWriteAnyTopic() && access.checkCluster(IDEMPOTENT_WRITE);
    return errorCode ? { throttleTimeMs: 0, errorCode, ...NO_PRODUCER } : context.next(request);
  }),
  guard(AddPartitionsToTxnServer, (request, access, context) => {
    if (request.transactions.length > 0) {
      const errorCode = access.checkCluster(CLUSTER_ACTION);
      return errorCode ? { throttleTimeMs: 0, errorCode } : context.next(request);
    }
    const check = (name: string) =>
      access.checkTransaction(WRITE, request.v3AndBelowTransactionalId) ||
      access.checkTopic(WRITE, name);
    if (!request.v3AndBelowTopics.some(({ name }) => check(name))) return context.next(request);
    const resultsByTopicV3AndBelow = request.v3AndBelowTopics.map(({ name, partitions }) => ({
      name,
      resultsByPartition: partitions.map((partitionIndex) => (
        { partitionIndex, partitionErrorCode: check(name) || ErrorCode.OPERATION_NOT_ATTEMPTED }
      )),
    }));
    return { throttleTimeMs: 0, resultsByTopicV3AndBelow };
  }),
  guard(AddOffsetsToTxnServer, (request, access, context) => {
    const errorCode = access.checkTransaction(WRITE, request.transactionalId) ||
      access.checkGroup(READ, request.groupId);
    return errorCode ? { throttleTimeMs: 0, errorCode } : context.next(request);
  }),
  guard(EndTxnServer, (request, access, context) => {
    const errorCode = access.checkTransaction(WRITE, request.transactionalId);
    return errorCode ? { throttleTimeMs: 0, errorCode } : context.next(request);
  }),
  guard(ListTransactionsServer, (request, access, context) => {
    const response = context.next(request)!;
    const transactionStates = response.transactionStates
      .filter((it) => !access.checkTransaction(DESCRIBE, it.transactionalId));
    return { ...response, transactionStates };
  }),
  guard(DescribeTransactionsServer, (request, access, context) => {
    const response = context.next(request)!;
    const transactionStates = response.transactionStates.map((state) => {
      const errorCode = access.checkTransaction(DESCRIBE, state.transactionalId);
      const topics = state.topics.filter(({ topic }) => !access.checkTopic(DESCRIBE, topic));
      return errorCode ? { ...state, ...NO_TRANSACTION, errorCode } : { ...state, topics };
    });
    return { ...response, transactionStates };
  }),
];

const clusterGuards = [
  guard(
    DescribeClusterServer,
    (request, access, context) => maskClusterOperations(context.next(request)!, access),
  ),
  guardCluster(
    ListConfigResourcesServer,
    DESCRIBE_CONFIGS,
    (_, { errorCode }) => ({ throttleTimeMs: 0, errorCode, configResources: [] }),
  ),
  guardCluster(
    CreateAclsServer,
    ALTER,
    ({ creations }, error) => ({ throttleTimeMs: 0, results: creations.map(() => error) }),
  ),
  guardCluster(
    DescribeAclsServer,
    DESCRIBE,
    (_, error) => ({ throttleTimeMs: 0, ...error, resources: [] }),
  ),
  guardCluster(DeleteAclsServer, ALTER, ({ filters }, error) => ({
    throttleTimeMs: 0,
    filterResults: filters.map(() => ({ ...error, matchingAcls: [] })),
  })),
  guardCluster(AlterClientQuotasServer, ALTER_CONFIGS, ({ entries }, error) => ({
    throttleTimeMs: 0,
    entries: entries.map(({ entity }) => ({ entity, ...error })),
  })),
  guardCluster(
    DescribeClientQuotasServer,
    DESCRIBE_CONFIGS,
    (_, error) => ({ throttleTimeMs: 0, ...error, entries: null }),
  ),
  guardCluster(AlterUserScramCredentialsServer, ALTER, ({ deletions, upsertions }, error) => ({
    throttleTimeMs: 0,
    results: [...new Set([...deletions, ...upsertions].map(({ name }) => name))].map((user) => ({
      user,
      ...error,
    })),
  })),
  guardCluster(DescribeUserScramCredentialsServer, DESCRIBE, ({ users }, error) => ({
    throttleTimeMs: 0,
    ...error,
    results: (users ?? []).map(() => ({ user: "", ...error, credentialInfos: [] })),
  })),
  guardCluster(AlterPartitionReassignmentsServer, ALTER, ({ topics }, error) => ({
    throttleTimeMs: 0,
    ...error,
    responses: topics.map(({ name, partitions }) => (
      { name, partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...error })) }
    )),
  })),
  guardCluster(
    ListPartitionReassignmentsServer,
    DESCRIBE,
    (_, error) => ({ throttleTimeMs: 0, ...error, topics: [] }),
  ),
  guardCluster(
    ElectLeadersServer,
    ALTER,
    (request, error, { apiVersion }) => failElections(request, error, apiVersion),
  ),
  guardCluster(
    DescribeLogDirsServer,
    DESCRIBE,
    (_, { errorCode }) => ({ throttleTimeMs: 0, errorCode, results: [] }),
  ),
  guardCluster(AlterReplicaLogDirsServer, ALTER, ({ dirs }, { errorCode }) => ({
    throttleTimeMs: 0,
    results: dirs.flatMap(({ topics }) => topics).map(({ name, partitions }) => (
      {
        topicName: name,
        partitions: partitions.map((partitionIndex) => ({ partitionIndex, errorCode })),
      }
    )),
  })),
];

/** The guards of a broker. Only ApiVersions and the SASL APIs have none. */
export const BROKER_GUARDS: readonly ApiHandler[] = [
  ...recordGuards,
  ...topicGuards,
  ...configGuards,
  ...groupGuards,
  ...offsetGuards,
  ...transactionGuards,
  ...clusterGuards,
];

/** The guards of the handlers that a controller adds or replaces. */
export const CONTROLLER_GUARDS: readonly ApiHandler[] = [
  guardCluster(
    BrokerRegistrationServer,
    CLUSTER_ACTION,
    (_, { errorCode }) => ({ throttleTimeMs: 0, errorCode }),
  ),
  guardCluster(
    BrokerHeartbeatServer,
    CLUSTER_ACTION,
    (_, { errorCode }) => ({ throttleTimeMs: 0, errorCode, shouldShutDown: false }),
  ),
  guardCluster(FetchServer, CLUSTER_ACTION, (_, { errorCode }) => ({ errorCode, responses: [] })),
  guardCluster(UnregisterBrokerServer, ALTER, (_, error) => ({ throttleTimeMs: 0, ...error })),
  guardCluster(DescribeQuorumServer, DESCRIBE, (_, error) => ({ ...error, topics: [] })),
  guardCluster(
    DescribeClusterServer,
    ALTER,
    (_, error) => ({ throttleTimeMs: 0, ...error, clusterId: "", brokers: [] }),
  ),
];

function guard<Req, Res>(
  api: ServerApi<Req, Res>,
  handle: (request: Req, access: Access, context: RequestContext<Req, Res>) => NoInfer<Res> | null,
): ApiHandler {
  return defineHandler(api, (request, context) => {
    const access = findAccess(context);
    return access ? handle(request, access, context) : context.next(request);
  });
}

/** Guards an API that requires one operation on the cluster. */
function guardCluster<Req, Res>(
  api: ServerApi<Req, Res>,
  operation: number,
  reject: (request: Req, error: ApiError, context: RequestContext) => NoInfer<Res>,
): ApiHandler {
  return guard(api, (request, access, context) => {
    const errorCode = access.checkCluster(operation);
    return errorCode ? reject(request, toError(errorCode), context) : context.next(request);
  });
}

/** Guards an API for the members of a classic group. `fields` completes the error response. */
function guardMember<Req extends { groupId: string }, Res>(
  api: ServerApi<Req, Res>,
  fields: Omit<NoInfer<Res>, "errorCode">,
): ApiHandler {
  return guard(api, (request, access, context) => {
    const errorCode = access.checkGroup(READ, request.groupId);
    return errorCode ? { ...fields, errorCode } as Res : context.next(request);
  });
}

function guardAlterConfigs<Req extends AlterConfigsRequest>(
  api: ServerApi<Req, AlterConfigsResponseInit>,
): ApiHandler {
  return guard(api, (request, access, context) => {
    const [resources, denied] = split(
      request.resources,
      (it) => checkConfigs(access, ALTER_CONFIGS, it),
    );
    const response = context.next({ ...request, resources })!;
    const errors = denied.map(({ resourceType, resourceName, errorCode }) => (
      { resourceType, resourceName, ...toError(errorCode) }
    ));
    return { ...response, responses: [...response.responses, ...errors] };
  });
}

/** Separates the items for which `check` returns an error code, and adds that code to them. */
function split<T>(
  items: readonly T[],
  check: (item: T) => number,
): [allowed: T[], denied: (T & { errorCode: number })[]] {
  const allowed: T[] = [];
  const denied = items.flatMap((item) => {
    const errorCode = check(item);
    if (!errorCode) allowed.push(item);
    return errorCode ? [{ ...item, errorCode }] : [];
  });
  return [allowed, denied];
}

/** Checks a topic that has a name or an ID. An unknown ID passes, and the handler reports it. */
function checkTopic(
  access: Access,
  operation: number,
  { name, topicId = ZERO_UUID }: { name?: string | null | undefined; topicId?: string | undefined },
  { cluster }: RequestContext,
): number {
  name ||= cluster.topicById(topicId)?.name;
  return name === undefined ? ErrorCode.NONE : access.checkTopic(operation, name);
}

function checkCreate(access: Access, topic: string): number {
  return access.checkCluster(CREATE) && access.checkTopic(CREATE, topic);
}

function checkConfigs(
  access: Access,
  operation: number,
  { resourceType, resourceName }: { resourceType: number; resourceName: string },
): number {
  if (resourceType === ConfigResourceType.TOPIC) return access.checkTopic(operation, resourceName);
  if (resourceType === ConfigResourceType.GROUP) return access.checkGroup(operation, resourceName);
  return access.checkCluster(operation);
}

function toError(errorCode: number): ApiError {
  return { errorCode, errorMessage: MESSAGES[errorCode]! };
}

/** Copies the error code of each topic to its partitions, with the other `fields` of a result. */
function failPartitions<
  Topic extends { errorCode: number; partitions: readonly { partitionIndex: number }[] },
  Fields,
>(
  topics: readonly Topic[],
  fields: Fields,
) {
  return topics.map(({ partitions, errorCode, ...topic }) => ({
    ...topic,
    partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode, ...fields })),
  }));
}

// If a client requests the authorized operations (KIP-430), the handler reports all that exist for
// the type of resource. These functions remove the ones that are not allowed.

function maskTopicOperations<
  T extends { name: string | null; topicAuthorizedOperations?: number | undefined },
>(topic: T, access: Access): T {
  const all = topic.topicAuthorizedOperations;
  if (all === undefined) return topic;
  return { ...topic, topicAuthorizedOperations: all & access.getOperations(TOPIC, topic.name!) };
}

function maskGroupOperations<
  T extends { groupId: string; authorizedOperations?: number | undefined },
>(group: T, access: Access): T {
  const all = group.authorizedOperations;
  if (all === undefined) return group;
  return { ...group, authorizedOperations: all & access.getOperations(GROUP, group.groupId) };
}

function maskClusterOperations<T extends { clusterAuthorizedOperations?: number | undefined }>(
  response: T,
  access: Access,
): T {
  const all = response.clusterAuthorizedOperations;
  if (all === undefined) return response;
  const allowed = access.checkCluster(DESCRIBE) ? 0 : access.getOperations(CLUSTER, CLUSTER_NAME);
  return { ...response, clusterAuthorizedOperations: all & allowed };
}
