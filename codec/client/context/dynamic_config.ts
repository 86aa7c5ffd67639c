import { type ConfigFollower, followConfig } from "../dynamic_config/follow_config.ts";
import type { FollowConfigOptions } from "../dynamic_config/options.ts";
import type { Context } from "./context.ts";
import type { CommonSettings } from "./options.ts";

/** Follows the dynamic configuration (KIP-649) until the context closes. */
export function followDynamicConfig(
  context: Context<CommonSettings>,
  options: Pick<FollowConfigOptions, "role" | "config">,
  onEvent: () => void = () => {},
): ConfigFollower {
  const { settings, tasks } = context;
  const follower = followConfig(context.client, {
    ...options,
    clientId: settings.clientId ?? "",
    enabled: settings.enableDynamicConfig,
    requestTimeoutMs: settings.requestTimeoutMs,
    metadataMaxAgeMs: settings.metadataMaxAgeMs,
    retryBackoffMs: settings.retryBackoffMs,
    retryBackoffMaxMs: settings.retryBackoffMaxMs,
    clock: context.clock,
    seed: context.random.state,
    onEvent(event) {
      if (tasks.isClosed) return;
      context.emit(event);
      onEvent();
    },
  });
  tasks.onClose(() => follower.stop());
  return follower;
}
