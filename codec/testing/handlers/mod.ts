import { ACL_HANDLERS } from "./acls.ts";
import { CLUSTER_HANDLERS } from "./cluster.ts";
import { COMMITTED_OFFSET_HANDLERS } from "./committed_offsets.ts";
import { CONFIG_HANDLERS } from "./configs.ts";
import { FETCH_HANDLERS } from "./fetch.ts";
import { GROUP_ADMIN_HANDLERS } from "./group_admin.ts";
import { GROUP_MEMBER_HANDLERS } from "./group_members.ts";
import type { ApiHandler } from "./handler.ts";
import { LOG_OFFSET_HANDLERS } from "./log_offsets.ts";
import { PRODUCE_HANDLERS } from "./produce.ts";
import { REPLICA_HANDLERS } from "./replicas.ts";
import { SASL_HANDLERS } from "./sasl.ts";
import { SHARE_FETCH_HANDLERS } from "./share_fetch.ts";
import { TOPIC_HANDLERS } from "./topics.ts";
import { TRANSACTION_HANDLERS } from "./transactions.ts";

/**
 * The built-in handlers of a fake broker. To add an API, add its handler to one of these lists, and
 * check `context.access` in it.
 */
export const BROKER_HANDLERS: readonly ApiHandler[] = [
  ...ACL_HANDLERS,
  ...CLUSTER_HANDLERS,
  ...COMMITTED_OFFSET_HANDLERS,
  ...CONFIG_HANDLERS,
  ...FETCH_HANDLERS,
  ...GROUP_ADMIN_HANDLERS,
  ...GROUP_MEMBER_HANDLERS,
  ...LOG_OFFSET_HANDLERS,
  ...PRODUCE_HANDLERS,
  ...REPLICA_HANDLERS,
  ...SASL_HANDLERS,
  ...SHARE_FETCH_HANDLERS,
  ...TOPIC_HANDLERS,
  ...TRANSACTION_HANDLERS,
];
