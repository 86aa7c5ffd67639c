// Drives the built inspector in Chromium.

/// <reference lib="dom" />

import { readFileSync } from "node:fs";
import { basename, resolve } from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";
import {
  type Browser,
  type BrowserContextOptions,
  chromium,
  type Download,
  type Locator,
  type Page,
} from "playwright";
import { expect, it } from "vitest";
import type { ExportFormat } from "../../../codec/tools/inspector/protocol.ts";

/** The tests build their own copy, so that they do not depend on `npm run build`. */
export const PAGE_FILE = "build/inspector/index.html";
/** Captures of a Kafka 4.4 cluster. */
export const CAPTURES = "test/fixtures/captures/broker-4.4";
export const REGISTRATION_CAPTURE = `${CAPTURES}/pod-registration.pcap`;
export const LOGS = "test/fixtures/captures/logs";
export const SNAPSHOT = `${LOGS}/__cluster_metadata-0/00000000000000000441-0000000001.checkpoint`;
export const ORDERS_LOG = `${LOGS}/orders-none-0/00000000000000000000.log`;
/** A file in no known format. */
export const JUNK_FILE = {
  name: "junk.bin",
  bytes: Uint8Array.from({ length: 99 }, (_, i) => 255 - i),
};

const CHROMIUM_FLAGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--enable-precise-memory-info",
];

/** Shared by the tests of a process. It exits with that process. */
let browser: Promise<Browser> | undefined;

/** The pages that the current test has opened. */
const openPages: InspectorPage[] = [];

/**
 * Defines a test and closes its pages afterwards. The test fails if a page logs an error or makes a
 * network request, unless `allowErrors` is set.
 */
export function browserTest(
  name: string,
  body: () => unknown,
  { allowErrors = false }: { allowErrors?: boolean } = {},
): void {
  it(name, async () => {
    try {
      await body();
      for (const { errors, requestedUrls, page } of allowErrors ? [] : openPages) {
        expect(errors).toEqual([]);
        expect([...requestedUrls]).toEqual([page.url().split("#")[0]]);
      }
    } finally {
      await Promise.all(openPages.splice(0).map(({ page }) => page.context().close()));
    }
  });
}

/** Opens the inspector in a new browser context. Call it from a {@linkcode browserTest}. */
export async function openInspector(
  options: BrowserContextOptions & { url?: string } = {},
): Promise<InspectorPage> {
  const { url = pathToFileURL(resolve(PAGE_FILE)).href, ...contextOptions } = options;
  // The full browser would open a window for each context, which doubles the time of most tests.
  const executablePath = process.env["CHROMIUM"] ?? "/usr/bin/chromium-headless-shell";
  browser ??= chromium.launch({ executablePath, args: CHROMIUM_FLAGS });
  const viewport = { width: 1360, height: 850 };
  const context = await (await browser).newContext({ viewport, ...contextOptions });
  const inspector = new InspectorPage(await context.newPage());
  openPages.push(inspector);
  await inspector.page.goto(url);
  return inspector;
}

/** A page object for the inspector. */
export class InspectorPage {
  readonly page: Page;
  readonly requestedUrls = new Set<string>();
  /** Uncaught exceptions and console errors. */
  readonly errors: string[] = [];

  constructor(page: Page) {
    this.page = page;
    page.on("request", (request) => {
      const url = request.url();
      if (!/^(?:blob|data):/.test(url)) this.requestedUrls.add(url.split("#")[0]!);
    });
    page.on("pageerror", (error) => this.errors.push(error.message));
    page.on("console", (message) => {
      if (message.type() === "error") this.errors.push(message.text());
    });
  }

  /** Opens a file with the file picker and waits until it has been read and diagnosed. */
  async open(path: string): Promise<void> {
    await this.page.setInputFiles("#file", path);
    // Until the file is listed, the progress and the verdict are those of the previous source.
    await this.page.locator("#source :checked", { hasText: basename(path) }).waitFor({
      state: "attached",
    });
    await this.waitUntilRead();
    await this.page.locator("#verdict", { hasNotText: /^$|^Loading|^The findings appear/ }).waitFor(
      {
        state: "attached",
      },
    );
  }

  /** Leaves the diagnosis and its evidence for the start of the event list. */
  async showEvents(): Promise<void> {
    await this.waitUntilFiltered();
    await this.page.click("#tab-events");
    await this.page.press("#events", "Home");
    await this.page.locator("#events [data-index='0'][aria-selected=true]").waitFor();
  }

  /** Drops files on the page. A string is a path. */
  async drop(...files: (string | { name: string; bytes: Uint8Array })[]): Promise<void> {
    const encoded = files.map((file) => {
      const { name, bytes } = typeof file === "string"
        ? { name: basename(file), bytes: readFileSync(file) }
        : file;
      return { name, base64: Buffer.from(bytes).toString("base64") };
    });
    await this.page.evaluate((encoded) => {
      const dataTransfer = new DataTransfer();
      for (const { name, base64 } of encoded) {
        const bytes = Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));
        dataTransfer.items.add(new File([bytes], name));
      }
      for (const type of ["dragenter", "dragover", "drop"]) {
        const event = new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true });
        document.querySelector("#drop")!.dispatchEvent(event);
      }
    }, encoded);
  }

  /** Pastes text and submits it. */
  async paste(text: string): Promise<void> {
    await this.page.fill("#paste", text);
    await this.page.click("text=Decode text");
  }

  /** Types into an input and presses Enter. */
  async submit(selector: string, text: string): Promise<void> {
    await this.page.fill(selector, text);
    await this.page.press(selector, "Enter");
  }

  /** Waits until an element with this text is visible. */
  async waitForText(selector: string, hasText: string | RegExp): Promise<void> {
    await this.page.locator(selector, { hasText }).first().waitFor();
  }

  async waitUntilRead(): Promise<void> {
    await this.page.waitForFunction(() => {
      const text = document.querySelector("#progress-text")!.textContent!;
      return text !== "" && !/^(?:Reading|Filtering)/.test(text);
    });
  }

  /** Selects the first rendered row with this text, and waits for its details. */
  async selectRow(hasText: string | RegExp): Promise<void> {
    await this.page.locator("#events [data-index]", { hasText }).first().click();
    await this.waitForDetails();
  }

  /** Waits until the details pane shows the selected row. */
  async waitForDetails(): Promise<void> {
    await this.page.waitForFunction(() => {
      const idCell = document.querySelector("#events [aria-selected=true]")?.firstElementChild;
      const shownId = document.querySelector<HTMLElement>("#details-title")!.dataset["event"];
      return shownId && idCell?.textContent === shownId;
    });
  }

  /** Chooses a format in the export menu, and returns the download. */
  async export(format: ExportFormat): Promise<Download> {
    const download = this.page.waitForEvent("download");
    await this.page.click("#export");
    await this.page.getByRole("menuitem", { name: format === "c" ? "C array" : format }).click();
    return await download;
  }

  async applyFilter(expression: string): Promise<void> {
    await this.submit("#filter", expression);
    await this.waitUntilFiltered();
  }

  /** Waits until the filter has been evaluated and the visible rows have loaded. */
  async waitUntilFiltered(): Promise<void> {
    await this.page.locator("#events[aria-busy=false]").waitFor();
    await this.waitUntilRead();
    await this.page.waitForFunction(() =>
      [...document.querySelectorAll("#events [data-index] .title")]
        .every((title) => title.textContent !== "")
    );
  }

  /** Returns the text of each rendered row of the event list, once they have loaded. */
  async getRows(): Promise<string[]> {
    await this.waitUntilFiltered();
    const rows = await this.page.locator("#events [data-index]").allInnerTexts();
    return rows.map(collapseWhitespace);
  }

  /** Returns the first rendered tree node with this label. */
  field(label: string): Locator {
    const has = this.page.locator(`.label:text-is("${label}")`);
    return this.page.locator("#tree [role=treeitem]", { has }).first();
  }

  /** Returns the offsets of the highlighted bytes in the hex view. */
  getSelectedBytes(): Promise<number[]> {
    return this.page.locator("#hex .pairs .selected")
      .evaluateAll((bytes) => bytes.map((byte) => Number(byte.getAttribute("data-offset"))));
  }

  async getText(selector: string): Promise<string> {
    return collapseWhitespace(await this.page.locator(selector).innerText());
  }
}

function collapseWhitespace(text: string): string {
  return text.replace(/\s+/g, " ").trim();
}
