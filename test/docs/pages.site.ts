// Opens the site that `npm run docs` has built in Chromium, from disk and without a network.

/// <reference lib="dom" />

import { readdirSync, readFileSync } from "node:fs";
import process from "node:process";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright";
import { describe, expect, it } from "vitest";

/** It exits with the process of these tests. */
const browser = await chromium.launch({
  executablePath: process.env["CHROMIUM"] ?? "/usr/bin/chromium",
});
const page = await browser.newPage({ offline: true });
page.setDefaultTimeout(120_000);

function open(file: string): Promise<unknown> {
  return page.goto(pathToFileURL(`docs/api/${file}`).href);
}

/** Returns the title of the first result for each query. */
async function search(queries: readonly string[]): Promise<string[]> {
  await open("index.html");
  await page.locator("#tsd-search-status:empty").waitFor({ state: "attached" });
  await page.getByRole("button", { name: "Search" }).click();
  const titles: string[] = [];
  for (const query of queries) {
    await page.locator("#tsd-search-results").evaluate((list) => list.replaceChildren());
    await page.locator("#tsd-search-input").fill(query);
    const title = await page.locator("#tsd-search-results .text").first().evaluate((result) => {
      result.querySelector(".parent")?.remove();
      return result.textContent;
    });
    titles.push(title);
  }
  return titles;
}

describe("the site's search", () => {
  it("has keywords for every guide", () => {
    const keywords = JSON.parse(readFileSync("docs/keywords.json", "utf8"));
    const files = readdirSync("docs/guide").filter((file) => file.endsWith(".md"));
    expect(Object.keys(keywords).map((name) => `${name}.md`).sort()).toEqual(files.sort());
  });

  it("finds the guide to a concept first", async () => {
    const guides = {
      transactions: "transactions",
      TLS: "security",
      SASL: "security",
      rebalance: "consuming",
      commit: "consuming",
      redirect: "redirect",
      timeout: "timeouts",
      pods: "pods",
      proxy: "proxy",
      compression: "producing",
      test: "testing",
    };
    const titles = Object.values(guides)
      .map((name) => /^# (.+)/.exec(readFileSync(`docs/guide/${name}.md`, "utf8"))![1]);
    expect(await search(Object.keys(guides))).toEqual(titles);
  });

  it("finds a symbol first for its name", async () => {
    const names = ["connectProducer", "ProduceRequest", "lingerMs"];
    expect(await search(names)).toEqual(names);
  });
});

describe("a page of the site", () => {
  it("links the types that a function throws", async () => {
    await open("functions/kafka-wire.connectProducer.html");
    await page.locator(".tsd-tag-throws").getByRole("link", { name: "OptionsError" }).click();
    await page.waitForURL(/classes/);
    expect(await page.title()).toMatch(/^OptionsError /);
  });

  it("lists a message's fields in their order on the wire", async () => {
    await open("interfaces/kafka-wire_messages.ProduceRequest.html");
    const fields = await page.locator(".tsd-index-link").allTextContents();
    expect(fields.slice(0, 4)).toEqual(["transactionalId", "acks", "timeoutMs", "topicData"]);
  });

  it("draws its diagrams", async () => {
    const files = readdirSync("docs/api/documents")
      .map((file) => `documents/${file}`)
      .filter((file) => /class="mermaid"/.test(readFileSync(`docs/api/${file}`, "utf8")));
    expect(files).not.toEqual([]);
    for (const file of files) {
      await open(file);
      for (const diagram of await page.locator(".mermaid").all()) {
        const picture = diagram.locator("svg[aria-roledescription]");
        expect(await picture.getAttribute("aria-roledescription"), file).not.toBe("error");
        expect((await picture.boundingBox())?.height, file).toBeGreaterThan(50);
      }
    }
  });
});
