import { describe, expect, it } from "vitest";
import type { DynamicConfigEvent } from "../../../codec/client/cluster_client/config_event.ts";
import { toConfigEvent } from "../../../codec/client/dynamic_config/events.ts";

describe("The message of a dynamicConfig event", () => {
  const cases: [detail: DynamicConfigEvent, text: string][] = [
    [
      { type: "ignored", key: "acks", reason: "source" },
      "acks is ignored, because it is set neither for this client ID nor as the default",
    ],
    [
      { type: "rejected", candidate: { "session.timeout.ms": 1 }, reason: "join-rejected" },
      "session.timeout.ms=1 was rejected, because the group coordinator does not allow",
    ],
    [
      { type: "disabled", reason: "other-resource" },
      "polling has stopped, because the broker has described a resource that was not requested.",
    ],
  ];
  for (const [detail, text] of cases) {
    it(`says why something is ${detail.type}`, () => {
      expect(toConfigEvent(detail)).toMatchObject({ message: expect.stringContaining(text) });
    });
  }
});
