import { ConsumerGroupDescribe } from "../../../codec/protocol/messages/consumer-group-describe.ts";
import { ConsumerGroupHeartbeat } from "../../../codec/protocol/messages/consumer-group-heartbeat.ts";
import { DeleteGroups } from "../../../codec/protocol/messages/delete-groups.ts";
import { DescribeGroups } from "../../../codec/protocol/messages/describe-groups.ts";
import { Heartbeat } from "../../../codec/protocol/messages/heartbeat.ts";
import { JoinGroup } from "../../../codec/protocol/messages/join-group.ts";
import { LeaveGroup } from "../../../codec/protocol/messages/leave-group.ts";
import { ListGroups } from "../../../codec/protocol/messages/list-groups.ts";
import { OffsetCommit } from "../../../codec/protocol/messages/offset-commit.ts";
import { OffsetDelete } from "../../../codec/protocol/messages/offset-delete.ts";
import { OffsetFetch } from "../../../codec/protocol/messages/offset-fetch.ts";
import { SyncGroup } from "../../../codec/protocol/messages/sync-group.ts";
import type { Api } from "../../../codec/protocol/wire/api.ts";

export const GROUP_APIS: readonly Api<never, unknown>[] = [
  ConsumerGroupDescribe,
  ConsumerGroupHeartbeat,
  DeleteGroups,
  DescribeGroups,
  Heartbeat,
  JoinGroup,
  LeaveGroup,
  ListGroups,
  OffsetCommit,
  OffsetDelete,
  OffsetFetch,
  SyncGroup,
];
