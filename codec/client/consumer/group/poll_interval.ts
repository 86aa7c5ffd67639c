import { ADVICE } from "../../errors/advice.ts";
import { ClientError } from "../../errors/client_error.ts";
import type { Delivery } from "../delivery/delivery.ts";
import type { ConsumerContext } from "../options.ts";
import { LEAVE_TIMEOUT_MS } from "../shared/shutdown.ts";
import type { Committer } from "./committer.ts";
import type { Membership } from "./membership.ts";
import type { Rebalancer } from "./rebalancer.ts";

/**
 * The consumer fails instead of joining again when it has exceeded `maxPollIntervalMs` this many
 * times at the same point, such as the same record.
 */
const MAX_POLL_TIMEOUTS = 3;

interface Components {
  readonly context: ConsumerContext;
  readonly delivery: Delivery;
  readonly rebalancer: Rebalancer;
  readonly membership: Membership;
  readonly committer: Committer;
  /** Throws if an acknowledgement is overdue. */
  checkAcknowledgements(): void;
}

/**
 * Enforces `maxPollIntervalMs`. Heartbeats are sent in the background, so a member whose
 * application is stuck would otherwise keep its partitions for ever. This task leaves the group, so
 * that other members take the partitions, and joins again when the application has continued.
 */
export async function enforceMaxPollInterval(components: Components): Promise<void> {
  const { context, delivery, rebalancer, membership, committer } = components;
  const { clock, settings: { maxPollIntervalMs } } = context;
  const getRemainingMs = () =>
    Math.min(delivery.busySinceMs, rebalancer.listenerSinceMs) + maxPollIntervalMs -
    clock.nowMs();
  const timeouts = new Map<string, number>();
  for (;;) {
    await context.tasks.sleep(getRemainingMs());
    if (delivery.isStopped) return;
    if (getRemainingMs() > 0) continue;
    // A record that was never acknowledged reaches its time limit at the same moment. Check for
    // that first, because its error tells the user more.
    components.checkAcknowledgements();
    const isInListener = rebalancer.listenerSinceMs !== Infinity;
    const busy = isInListener ? undefined : delivery.findBusiest();
    // The error names the stuck record, unless its partition has been lost already or is looking up
    // a new position. In both cases the partition has no buffer.
    const record = busy?.owner.buffer && `offset ${busy.offset} of ${busy.owner.key}`;
    const what = isInListener
      ? "a rebalance listener has not returned"
      : record
      ? `${record} has not been processed`
      : "the application has requested no record";
    const why = `${what} within ${maxPollIntervalMs} ms`;
    const advice = isInListener || busy ? ADVICE.pollTimeout : ADVICE.startLoop;
    // Commit before leaving, unless a rebalance listener is what is stuck. The listener might not
    // have stored the results of the finished records yet. After a commit, nobody would process
    // those records again, so their results could be lost.
    if (!isInListener) {
      await context.tasks.waitFor(committer.flush(), clock.nowMs() + LEAVE_TIMEOUT_MS);
    }
    membership.lose(why, undefined, { reason: "MAX_POLL_EXCEEDED", advice });
    // Give up if the same record keeps timing out. The member would receive it again after each
    // join, and hold up the group every time. If there is no record to blame, count the timeouts
    // since the loop was last active.
    const work = record ?? `${delivery.lastActiveMs}`;
    timeouts.set(work, (timeouts.get(work) ?? 0) + 1);
    if (timeouts.get(work) === MAX_POLL_TIMEOUTS) {
      const problem = `${why}, ${MAX_POLL_TIMEOUTS} times`;
      throw new ClientError(problem, { reason: "MAX_POLL_EXCEEDED", action: "continue", advice });
    }
    await membership.leave(clock.nowMs() + LEAVE_TIMEOUT_MS);
    // Report the consumer as stalled while it is outside the group. Otherwise a health check could
    // not notice an application whose loop has ended for good.
    const stall = new ClientError(why, {
      reason: "STALLED",
      action: "stay in the group",
      advice,
    });
    const unwatch = context.client.stalls.watch(() => stall);
    await context.tasks.waitUntil(() => getRemainingMs() > 0 && !delivery.isStopped);
    unwatch();
    membership.resume();
  }
}
