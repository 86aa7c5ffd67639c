/// <reference lib="dom" />

import axe from "axe-core";
import { expect } from "vitest";
import { metadataLog, registerBroker } from "../cli/pod_fixtures.ts";
import {
  browserTest,
  CAPTURES,
  type InspectorPage,
  JUNK_FILE,
  openInspector,
  REGISTRATION_CAPTURE,
  SNAPSHOT,
} from "./inspector_page.ts";
import { createErrorCapture, createRecordCapture } from "./record_capture.ts";

const POD_LOG = metadataLog(registerBroker(1, "main", "r1"), registerBroker(2, "canary-broker"));
const INCIDENTS = "test/fixtures/captures/incidents";

/** Returns the rule, element and explanation of each violation that axe reports. */
async function findViolations({ page }: InspectorPage, options: axe.RunOptions): Promise<string[]> {
  const { violations } = await page.evaluate(
    (options) => (globalThis as unknown as { axe: typeof axe }).axe.run(document, options),
    { ...options, resultTypes: ["violations" as const] },
  );
  return violations.flatMap(({ id, nodes }) =>
    nodes.map(({ target, failureSummary }) => `${id}: ${target} ${failureSummary}`)
  );
}

/** The states of the page. Each step continues from the previous one. */
const STATES:
  readonly (readonly [name: string, enter: (inspector: InspectorPage) => Promise<void>])[] = [
    ["start", async () => {}],
    ["shortcuts", async ({ page }) => await page.click("#show-help")],
    ["unreadable file", async (inspector) => {
      await inspector.page.click("#show-help");
      await inspector.drop(JUNK_FILE);
      await inspector.waitForText("#alert", /./);
    }],
    ["selected field", async (inspector) => {
      await inspector.open(REGISTRATION_CAPTURE);
      await inspector.showEvents();
      await inspector.selectRow("BrokerRegistration v4");
      await inspector.field("rack").click();
      await inspector.field("rack").hover();
    }],
    ["menu", async (inspector) => {
      await inspector.page.press("#tree", "f");
      await inspector.page.locator("#menu [role=menuitem]").first().waitFor();
    }],
    ["invalid filter", async (inspector) => {
      await inspector.page.keyboard.press("Escape");
      await inspector.applyFilter("api=");
    }],
    ["summary", async ({ page }) => {
      await page.click("#tab-summary");
      await page.locator("#panel-summary pre").first().waitFor();
    }],
    ["pods", async (inspector) => {
      await inspector.drop({ name: "log", bytes: POD_LOG });
      await inspector.page.click("#tab-pods");
      await inspector.waitForText("#panel-pods", "canary-broker");
    }],
    ["malformed frame", async (inspector) => {
      await inspector.open(`${CAPTURES}/errors.pcap`);
      await inspector.page.click("#tab-events");
      await inspector.applyFilter("malformed");
      await inspector.selectRow("malformed");
      await inspector.page.locator("#notices button").waitFor();
    }],
    [
      "no matching events",
      async (inspector) => await inspector.applyFilter("api==Metadata && api==Fetch"),
    ],
    ["hidden record", async (inspector) => {
      await inspector.drop({ name: "records.pcap", bytes: await createRecordCapture() });
      await inspector.selectRow("Produce v9");
      await inspector.page.click("text=View records…");
      await inspector.page.locator("#record-reveal").waitFor();
    }],
    ["record", async ({ page }) => {
      await page.click("#record-reveal");
      await page.locator("#record-parts textarea").first().waitFor();
    }],
    ["errors", async (inspector) => {
      await inspector.page.click("#record-close");
      await inspector.drop({ name: "errors.pcap", bytes: createErrorCapture() });
      await inspector.selectRow("TOPIC_AUTHORIZATION_FAILED");
    }],
    ["unknown message name", async (inspector) => {
      await inspector.page.click("#toggle-start");
      await inspector.paste("0000000a 00000007 00000000 001b");
      await inspector.submit("#read-as", "Heartbeat");
      await inspector.waitForText("#read-as-error", /./);
    }],
    ["log", async (inspector) => {
      await inspector.open(SNAPSHOT);
      await inspector.page.locator("#tree [role=treeitem]").first().waitFor();
    }],
    ["warning and timeline", async (inspector) => {
      await inspector.drop(`${INCIDENTS}/rebalance-storm.pcap.gz`);
      await inspector.page.click("text=Zoom in on");
      await inspector.waitForText("#period", " s to ");
      await inspector.page.locator("#charts .u-over").first().hover();
    }],
    ["error and missed heartbeats", async (inspector) => {
      await inspector.drop(`${INCIDENTS}/slow-handler.pcapng.gz`);
      await inspector.waitForText(".member-line", "without a heartbeat");
    }],
    ["visible secrets", async (inspector) => {
      await inspector.page.click("#toggle-start");
      await inspector.page.check("#show-secrets");
      await inspector.open(`${CAPTURES}/sasl.pcap`);
      await inspector.page.locator("#secrets-sign").waitFor();
    }],
  ];

/** The themes differ only in their colours, so the other rules run once. */
const THEMES: readonly ["light" | "dark", axe.RunOptions][] = [
  ["light", {}],
  ["dark", { runOnly: ["color-contrast", "link-in-text-block"] }],
];

browserTest("axe reports no violations in any state of either theme", async () => {
  const inspector = await openInspector({ reducedMotion: "reduce" });
  await inspector.page.evaluate(axe.source);
  for (const [name, enter] of STATES) {
    await enter(inspector);
    for (const [colorScheme, options] of THEMES) {
      await inspector.page.emulateMedia({ colorScheme });
      expect(await findViolations(inspector, options), `${name}, ${colorScheme}`).toEqual([]);
    }
  }
});

for (const width of [1_360, 1_024, 640]) {
  browserTest(
    `No state scrolls horizontally at 200% zoom in a window of ${width} pixels`,
    async () => {
      const viewport = { width: width / 2, height: 400 };
      const inspector = await openInspector({ viewport, deviceScaleFactor: 2 });
      for (const [name, enter] of STATES) {
        await enter(inspector);
        const overflow = await inspector.page.evaluate(() => {
          const { scrollWidth, clientWidth } = document.scrollingElement!;
          return scrollWidth - clientWidth;
        });
        expect([name, overflow]).toEqual([name, 0]);
      }
    },
  );
}

browserTest(
  "The events, fields, bytes and tabs can be used with the keyboard alone",
  async () => {
    const inspector = await openInspector();
    const { page } = inspector;
    const { keyboard } = page;
    const focused = () => page.evaluate(() => document.activeElement!.id);
    const tabTo = async (id: string) => {
      for (let i = 0; i < 40 && await focused() !== id; i++) await keyboard.press("Tab");
      expect(await focused()).toBe(id);
    };
    await tabTo("example");
    await keyboard.press("Enter");
    await inspector.waitUntilRead();
    expect(await focused()).toBe("events");
    await inspector.waitUntilFiltered();
    await keyboard.press("Home");
    await keyboard.press("ArrowDown");
    await keyboard.press("ArrowDown");
    await inspector.waitForDetails();
    expect(await page.getAttribute("#events", "aria-activedescendant")).toBe("events-2");

    await keyboard.press("/");
    expect(await focused()).toBe("filter");
    await keyboard.type("BrokerRegistration && request");
    await keyboard.press("Enter");
    await inspector.waitUntilRead();
    await keyboard.press("Escape");
    expect(await focused()).toBe("events");
    await keyboard.press("Home");
    await inspector.waitForDetails();
    expect(await inspector.getText("#details-title")).toBe("BrokerRegistration v4 request");

    await keyboard.press("Enter");
    expect(await focused()).toBe("tree");
    const selected = page.locator("#tree [aria-selected=true]");
    await keyboard.press("ArrowDown"); // Selects the header.
    await keyboard.press("ArrowRight");
    await page.locator("#tree [aria-expanded=true]", { hasText: "header" }).waitFor();
    await keyboard.press("ArrowRight");
    await selected.filter({ hasText: "requestApiKey" }).waitFor();
    expect(await inspector.getSelectedBytes()).toEqual([4, 5]);
    await keyboard.press("ArrowLeft");
    await selected.filter({ hasText: "header" }).waitFor();
    await keyboard.press("ArrowLeft");
    await page.locator("#tree [aria-expanded=false]", { hasText: "header" }).waitFor();
    await keyboard.press("f"); // The header has no filters, so the menu shows the event's.
    await page.locator("#menu").waitFor();
    await keyboard.press("ArrowDown");
    await keyboard.press("Escape");
    expect(await focused()).toBe("tree");

    await keyboard.press("g");
    await keyboard.type("16");
    await keyboard.press("Enter");
    expect(await focused()).toBe("hex");
    await selected.filter({ hasText: "brokerId" }).waitFor();
    await keyboard.press("ArrowRight");
    await keyboard.press("ArrowDown");
    await inspector.waitForText("#status", /^byte 33 /);
    await keyboard.press("j");
    await inspector.waitForText("#details-title", /response/);

    await tabTo("tab-diagnosis");
    await keyboard.press("ArrowLeft"); // Wraps around to the last tab.
    expect(await focused()).toBe("tab-summary");
    await tabTo("panel-summary");
    await keyboard.press("/");
    await page.locator("#filter:focus").waitFor();
  },
);

browserTest("Transitions are disabled when the user prefers reduced motion", async () => {
  const inspector = await openInspector({ reducedMotion: "reduce" });
  const duration = await inspector.page.evaluate(() =>
    getComputedStyle(document.querySelector("button")!).transitionDuration
  );
  expect(duration).toBe("0s");
});
