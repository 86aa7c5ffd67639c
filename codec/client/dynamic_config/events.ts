import type { DynamicConfigEvent } from "../cluster_client/config_event.ts";
import type { NewEvent } from "../cluster_client/events.ts";

/** Returns the event that tells the application about `detail`. */
export function toConfigEvent(detail: DynamicConfigEvent): NewEvent {
  const [level, text] = describe(detail);
  return { type: "dynamicConfig", level, message: `Dynamic configuration: ${text}.`, detail };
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
      return event.reason === "locked"
        ? ["info", `${event.key} is ignored, because enable.idempotence is true`]
        : ["debug", `${event.key} is ignored (${event.reason})`];
    case "rejected": {
      const values = Object.entries(event.candidate).map((entry) => entry.join("="));
      return ["warn", `${values.join(" with ")} was rejected`];
    }
    case "reverted":
      return ["debug", `the static values of ${event.keys.join(" and ")} apply again`];
    case "rejoin":
      return ["debug", "the new session timeout needs a rebalance"];
    case "disabled":
      return ["debug", `polling has stopped (${event.reason})`];
    case "warning":
      return ["warn", event.detail];
  }
}
