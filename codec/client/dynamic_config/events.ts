import type { DynamicConfigEvent } from "../cluster_client/config_event.ts";
import type { NewEvent } from "../cluster_client/events.ts";

/** Explains each `reason` of an event, in words that follow "because". */
const REASONS: Record<Extract<DynamicConfigEvent, { reason: string }>["reason"], string> = {
  "unknown": "KIP-649 does not define it",
  "sensitive": "the broker has hidden its value",
  "null": "it has no value",
  "source": "it is set neither for this client ID nor as the default for all clients",
  "parse": "the cluster has an invalid value",
  "locked": "enable.idempotence is true",
  "broker-managed": "the broker controls it when group.protocol is consumer",
  "heartbeat-not-positive": "the heartbeat interval must be positive",
  "heartbeat-not-below-session": "the heartbeat interval must be less than the session timeout",
  "join-rejected": "the group coordinator does not allow this session timeout",
  "unsupported": "the broker does not support KIP-649",
  "denied": "the broker has denied the ListConfigResources request",
  "other-resource": "the broker has described a resource that was not requested",
};

/** Returns the event that tells the application about `detail`. */
export function toConfigEvent(detail: DynamicConfigEvent): NewEvent {
  const [level, text] = describe(detail);
  const why = "reason" in detail ? `, because ${REASONS[detail.reason]}` : "";
  return { type: "dynamicConfig", level, message: `Dynamic configuration: ${text}${why}.`, detail };
}

function describe(event: DynamicConfigEvent): [level: NewEvent["level"], text: string] {
  switch (event.type) {
    case "applied": {
      const format = (value: number) => value === -1 ? "all" : value;
      const changes = event.changes.map(({ key, oldValue, newValue }) =>
        `${key} has changed from ${format(oldValue)} to ${format(newValue)}`
      );
      return ["info", changes.join(", and ")];
    }
    case "ignored":
      return [event.reason === "locked" ? "info" : "debug", `${event.key} is ignored`];
    case "rejected": {
      const values = Object.entries(event.candidate).map((entry) => entry.join("="));
      return ["warn", `${values.join(" with ")} was rejected`];
    }
    case "reverted":
      return ["debug", `the static values of ${event.keys.join(" and ")} apply again`];
    case "rejoin":
      return ["debug", "the new session timeout needs a rebalance"];
    case "disabled":
      return ["debug", "polling has stopped"];
    case "warning":
      return ["warn", event.detail];
  }
}
