import type { MessageEvent } from "../../capture/event.ts";
import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { FrameEvent } from "../event_fields.ts";
import { MemoryBudget } from "../summary/counting.ts";
import type { Request } from "../traffic/evidence.ts";
import type { TopicIds } from "../traffic/topic_ids.ts";
import { trackHeartbeat, trackJoinGroup, trackLeaveGroup, trackSyncGroup } from "./classic.ts";
import { trackGroupHeartbeat } from "./epochs.ts";
import { Group, type ResponseHandler } from "./group.ts";
import type { GroupSummary } from "./types.ts";

type RequestHandler = (group: Group, request: MessageEvent) => ResponseHandler | undefined;

const HANDLERS = new Map<number, readonly [GroupSummary["type"], RequestHandler]>([
  [ApiKey.JoinGroup, ["classic", trackJoinGroup]],
  [ApiKey.SyncGroup, ["classic", trackSyncGroup]],
  [ApiKey.Heartbeat, ["classic", trackHeartbeat]],
  [ApiKey.LeaveGroup, ["classic", trackLeaveGroup]],
  [ApiKey.ConsumerGroupHeartbeat, ["consumer", trackGroupHeartbeat]],
  [ApiKey.ShareGroupHeartbeat, ["share", trackGroupHeartbeat]],
  [ApiKey.StreamsGroupHeartbeat, ["streams", trackGroupHeartbeat]],
]);

const MAX_GROUPS = 10_000;

/** Reconstructs the generations, members and assignments of groups from their requests. */
export class GroupHistory {
  readonly #budget = new MemoryBudget();
  readonly #groups = new Map<string, Group>();
  readonly #topicIds: TopicIds;
  readonly #handlers = new WeakMap<Request, ResponseHandler | undefined>();

  constructor(topicIds: TopicIds) {
    this.#topicIds = topicIds;
  }

  /** Whether something was omitted to limit memory use. */
  get isIncomplete(): boolean {
    return this.#budget.hasOmitted;
  }

  /** Adds a request, or the response to one. */
  add(event: FrameEvent, request: Request | undefined): void {
    // In a masked message, the IDs of the group and its members are placeholders.
    if (event.kind !== "message" || event.message === undefined || event.masked) return;
    const handler = HANDLERS.get(event.apiKey);
    if (!handler || !request) return;
    if (event.direction === "response") return this.#handlers.get(request)?.(event);
    const [type, track] = handler;
    const { groupId } = event.message as { groupId: string };
    const create = () => new Group(groupId, this.#budget);
    const group = this.#budget.getOrAdd(this.#groups, groupId, create, MAX_GROUPS);
    if (group === undefined) return;
    group.type = type;
    this.#handlers.set(request, track(group, event));
  }

  /** Returns the history of each group, in the order in which the groups appeared. */
  read(): GroupSummary[] {
    return [...this.#groups.values()].map((group) => group.read(this.#topicIds))
      .filter(({ generations, changes }) => generations.length + changes.length > 0);
  }
}
