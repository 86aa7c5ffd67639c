import { ADVICE } from "../../errors/advice.ts";
import { ClientError } from "../../errors/client_error.ts";
import type { Delivery } from "../delivery/delivery.ts";
import type { ConsumerContext } from "../options.ts";
import { LEAVE_TIMEOUT_MS } from "../shared/shutdown.ts";
import type { Committer } from "./committer.ts";
import type { Membership } from "./membership.ts";
import type { Rebalancer } from "./rebalancer.ts";

/** How often the same work may exceed `maxPollIntervalMs` before the consumer fails. */
const MAX_POLL_TIMEOUTS = 3;

interface Parts {
  readonly context: ConsumerContext;
  readonly delivery: Delivery;
  readonly rebalancer: Rebalancer;
  readonly membership: Membership;
  readonly committer: Committer;
  /** Throws if an acknowledgement is overdue. */
  checkAcknowledgements(): void;
}

/** Leaves the group while the application is stuck, so that other members take its partitions. */
export async function enforceMaxPollInterval(parts: Parts): Promise<void> {
  const { context, delivery, rebalancer, membership, committer } = parts;
  const { clock, settings: { maxPollIntervalMs } } = context;
  const getRemainingMs = () =>
    Math.min(delivery.busySinceMs, rebalancer.listenerSinceMs) + maxPollIntervalMs -
    clock.nowMs();
  const timeouts = new Map<string, number>();
  for (;;) {
    await context.tasks.sleep(getRemainingMs());
    if (delivery.isStopped) return;
    if (getRemainingMs() > 0) continue;
    // A missing acknowledgement expires at the same time, and is the better explanation.
    parts.checkAcknowledgements();
    const isInListener = rebalancer.listenerSinceMs !== Infinity;
    const busy = isInListener ? undefined : delivery.findBusiest();
    // A partition without a buffer has been lost already, or is being moved.
    const record = busy?.owner.buffer && `offset ${busy.offset} of ${busy.owner.key}`;
    const what = isInListener
      ? "a rebalance listener has not returned"
      : record
      ? `${record} has not been processed`
      : "the application has requested no record";
    const why = `${what} within ${maxPollIntervalMs} ms`;
    const advice = isInListener || busy ? ADVICE.pollTimeout : ADVICE.startLoop;
    // Nothing is committed during a listener, which may not have stored the results of the finished
    // records yet.
    if (!isInListener) {
      await context.tasks.waitFor(committer.flush(), clock.nowMs() + LEAVE_TIMEOUT_MS);
    }
    membership.lose(why, undefined, { reason: "MAX_POLL_EXCEEDED", advice });
    // Joining again would only repeat the same work, and hold up the group each time.
    const work = record ?? `${delivery.lastActiveMs}`;
    timeouts.set(work, (timeouts.get(work) ?? 0) + 1);
    if (timeouts.get(work) === MAX_POLL_TIMEOUTS) {
      const problem = `${why}, ${MAX_POLL_TIMEOUTS} times`;
      throw new ClientError(problem, { reason: "MAX_POLL_EXCEEDED", action: "continue", advice });
    }
    await membership.leave(clock.nowMs() + LEAVE_TIMEOUT_MS);
    // Report a stall, or a health check could not see that the application's loop has ended for
    // good.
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
