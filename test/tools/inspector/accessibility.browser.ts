/// <reference lib="dom" />

import axe from "axe-core";
import { expect } from "vitest";
import { metadataLog, partition, registerBroker, topic } from "../cli/pod_fixtures.ts";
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

/** A metadata log with misplaced replicas, only some of which can be moved. */
const MISPLACED_LOG = metadataLog(
  registerBroker(1, "main", "r1"),
  registerBroker(2, "canary-broker"),
  registerBroker(3, null, null, true),
  topic("a", "orders"),
  partition("a", 0, 1, 3),
  partition("a", 1, 1),
  partition("a", 3, 1, 3, 2),
);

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
      await inspector.selectRow("BrokerRegistration v4");
      await inspector.field("rack").click();
      await inspector.field("rack").hover();
    }],
    ["menu", async (inspector) => {
      await inspector.page.click("#filter-by");
      await inspector.page.locator("#menu [role=menuitem]").first().waitFor();
    }],
    ["link", async (inspector) => {
      await inspector.page.keyboard.press("Escape");
      await inspector.page.click("text=Link…");
      await inspector.page.locator("#link-dialog[open]").waitFor();
    }],
    ["invalid filter", async (inspector) => {
      await inspector.page.click("#link-close");
      await inspector.applyFilter("api=");
    }],
    ["connections", async ({ page }) => {
      await page.click("#tab-connections");
      await page.locator("#connections [data-index='0']").waitFor();
      await page.click("#connections .sort:text-is('Requests')");
    }],
    ["summary", async ({ page }) => {
      await page.click("#tab-summary");
      await page.locator("#panel-summary caption").first().waitFor();
    }],
    ["pods", async ({ page }) => {
      await page.click("#tab-pods");
      await page.locator("#pods table").waitFor();
    }],
    ["invalid canary settings", async ({ page }) => {
      await page.fill("#canary-interval", "x");
      await page.press("#canary-interval", "Enter");
      await page.locator("#canary-interval-error:not(:empty)").waitFor();
    }],
    ["audit and plan", async (inspector) => {
      await inspector.drop({ name: "log", bytes: MISPLACED_LOG });
      await inspector.waitUntilRead();
      await inspector.submit("#canary-interval", "2");
      await inspector.page.locator("#pods textarea").waitFor();
    }],
    ["malformed frame", async (inspector) => {
      await inspector.open(`${CAPTURES}/errors.pcap`);
      await inspector.page.click("#tab-events");
      await inspector.applyFilter("malformed");
      await inspector.page.locator("#notices pre").waitFor();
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
    ["log", async (inspector) => {
      await inspector.open(SNAPSHOT);
      await inspector.page.locator("#tree [role=treeitem]").first().waitFor();
    }],
    ["findings and timeline", async (inspector) => {
      await inspector.drop("test/fixtures/captures/incidents/rebalance-storm.pcap.gz");
      await inspector.page.locator(".finding > button").first().click();
      await inspector.waitForText("#period", " s to ");
      await inspector.page.locator("#charts .u-over").first().hover();
    }],
    ["groups", async ({ page }) => {
      await page.click("#tab-groups");
      await page.locator("#panel-groups table").waitFor();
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
  "The events, fields, bytes and connections can be used with the keyboard alone",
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

    await tabTo("tab-events");
    await keyboard.press("ArrowRight");
    expect(await focused()).toBe("tab-connections");
    await tabTo("connections");
    await page.locator("#connections [aria-selected=true]").waitFor();
    await keyboard.press("ArrowDown");
    await keyboard.press("Enter");
    await page.locator("#events:focus").waitFor();
    await inspector.waitUntilRead();
    expect(await page.inputValue("#filter")).toBe("connection==1");
  },
);

browserTest("Transitions are disabled when the user prefers reduced motion", async () => {
  const inspector = await openInspector({ reducedMotion: "reduce" });
  const duration = await inspector.page.evaluate(() =>
    getComputedStyle(document.querySelector("button")!).transitionDuration
  );
  expect(duration).toBe("0s");
});
