// Opens the site that `npm run docs` has built in Chromium, from disk and without a network.

/// <reference lib="dom" />

import { readdirSync, readFileSync } from "node:fs";
import process from "node:process";
import { pathToFileURL } from "node:url";
import * as library from "kafka-wire";
import { chromium, type Page } from "playwright";
import { describe, expect, it } from "vitest";

const MESSAGES = [
  "BrokerRegistration",
  "RegisterBrokerRecord",
  "Metadata",
  "DescribeCluster",
  "DescribeConfigs",
];

/** It exits with the process of these tests. */
const browser = await chromium.launch({
  executablePath: process.env["CHROMIUM"] ?? "/usr/bin/chromium-headless-shell",
});
const page = await browser.newPage({ offline: true });
page.setDefaultTimeout(120_000);
// This page never searches, and would spend seconds on the index after each navigation.
await page.route("**/assets/search.js*", (route) => route.abort());

function open(file: string): Promise<unknown> {
  return page.goto(pathToFileURL(`docs/api/${file}`).href);
}

/** The index takes a while to load, so the tests of the search share a page. */
const searchPage = await browser.newPage({ offline: true });
searchPage.setDefaultTimeout(120_000);
await searchPage.goto(pathToFileURL("docs/api/index.html").href);
await openSearch(searchPage);

async function openSearch(target: Page): Promise<void> {
  await target.locator("#tsd-search-status:empty").waitFor({ state: "attached" });
  await target.getByRole("button", { name: "Search" }).click();
}

/** Returns the first result for each query. Its fields are empty if nothing was found. */
function findFirst(queries: readonly string[], target: Page = searchPage) {
  return target.locator("#tsd-search-input").evaluate(async (input: HTMLInputElement, queries) => {
    // TypeDoc waits 200 ms for more keys, which adds up over a few hundred queries.
    Object.assign(globalThis, { setTimeout: (callback: () => void) => callback() });
    const results = [];
    for (const query of queries) {
      input.value = query;
      input.dispatchEvent(new Event("input"));
      await Promise.resolve(); // Lets the page's mutation observers run.
      const link = document.querySelector("#tsd-search-results a");
      link?.querySelector(".parent")?.remove();
      results.push({ title: link?.textContent ?? "", href: link?.getAttribute("href") ?? "" });
    }
    return results;
  }, queries);
}

/** Returns the title of the first result for each query, or the empty string. */
async function search(queries: readonly string[], target: Page = searchPage): Promise<string[]> {
  return (await findFirst(queries, target)).map(({ title }) => title);
}

function readTitle(file: string): string {
  return /^# (.+)/m.exec(readFileSync(file, "utf8"))![1]!;
}

async function listMembers(type: string): Promise<string[]> {
  await open(`interfaces/${type}.html`);
  return await page.locator(".tsd-index-link").allTextContents();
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
      redirect: "connecting",
      timeout: "connecting",
      pods: "proposals",
      proxy: "proxy",
      compression: "producing",
      test: "testing",
      "dead letter": "service",
      "advertised.listeners": "connecting",
      "KIP-932": "work-queue",
      "KIP-1095": "proposals",
      "how to commit": "consuming",
      "state machine": "state-machines",
      encode: "messages",
      producer: "producing",
      transaction: "transactions",
      SSL: "security",
    };
    const titles = Object.values(guides).map((name) => readTitle(`docs/guide/${name}.md`));
    expect(await search(Object.keys(guides))).toEqual(titles);
  });

  it("finds a symbol first for its name", async () => {
    const names = ["connectProducer", "ProduceRequest", "lingerMs", "createTopics", "groupState"];
    expect(await search(names)).toEqual(names);
  });

  it("finds the page of an export first, even if many other names contain its name", async () => {
    const files = ["classes", "functions", "interfaces", "types", "variables"]
      .flatMap((kind) => readdirSync(`docs/api/${kind}`));
    const toName = (path: string) => /(\w+)(?:-\d)?\.html$/.exec(path)?.[1] ?? path;
    // All 3,000 names would take minutes. Short names have the most rivals.
    const names = [...files.map(toName).filter((name) => name.length <= 10), ...MESSAGES];
    expect(names).toEqual(expect.arrayContaining(["Connection", "Cluster", "Producer"]));
    expect((await findFirst(names)).map(({ href }) => toName(href))).toEqual(names);
  });

  it("finds an option first for its Kafka property", async () => {
    const folders = ["connection", "cluster", "producer", "consumer"];
    const tables = folders.map((name) => readFileSync(`codec/client/${name}/options.ts`, "utf8"));
    const options = [...tables.join("").matchAll(/(\w+): property\(\s*"(.+?)"/g)];
    expect(options.map(([, , property]) => property)).toContain("max.poll.interval.ms");
    expect(await search(options.map(([, , property]) => property!)))
      .toEqual(options.map(([, option]) => option));
  });

  it("finds every other property that a guide names", async () => {
    const guides = readdirSync("docs/guide").filter((file) => file.endsWith(".md"))
      .map((file) => readFileSync(`docs/guide/${file}`, "utf8"));
    const names = [...new Set(guides.join("").match(/(?<=`)[a-z]+(\.[a-z]+)+(?=`)/g))];
    expect(names).toContain("broker.pod");
    const titles = await search(names);
    expect(names.filter((_, index) => !titles[index])).toEqual([]);
  });

  it("finds the table of names for a class of a proposal", async () => {
    const names = ["PodReplicaPlacer", "DynamicProducerConfig", "CanarySpec"];
    expect(await search(names)).toEqual(names.map(() => readTitle("docs/reference/protocol.md")));
  });

  it("finds the type that explains an error's reason", async () => {
    const types = {
      QUEUE_FULL: "ClientErrorReason",
      DELIVERY_TIMEOUT: "ClientErrorReason",
      DNS_FAILED: "FailureReason",
      "length-out-of-range": "DecodeReason",
    };
    expect(await search(Object.keys(types))).toEqual(Object.values(types));
  });

  it("finds error codes", async () => {
    const names = Object.keys(library.ErrorCode).filter((_, index) => index % 10 === 7);
    expect(await search(names)).toEqual(names);
  });

  it("ignores punctuation", async () => {
    const queries = [
      "connectProducer()",
      "reason: 'QUEUE_FULL'",
      "--from-beginning",
      "`linger.ms`",
    ];
    expect(await search(queries))
      .toEqual([
        "connectProducer",
        "ClientErrorReason",
        readTitle("docs/guide/cli.md"),
        "lingerMs",
      ]);
  });
});

describe("the site", () => {
  it("groups its guides as the index does", async () => {
    await open("documents/Find_a_problem.html");
    const groups = page.locator("#tsd-nav-container > li");
    await groups.first().waitFor();
    const headings = readFileSync("docs/README.md", "utf8").match(/(?<=^## ).+/gm)!;
    const titles = await groups.locator("> details > summary").allTextContents();
    expect(titles.slice(0, headings.length)).toEqual(headings);
    // An earlier section of the index links to a heading of this guide.
    const parents = groups.filter({ hasText: readTitle("docs/guide/proxy.md") });
    expect(await parents.locator("summary").allTextContents()).toEqual(["Find a problem"]);
  });

  it("lists the codecs, then the state machine, the clients and the generated types", async () => {
    await open("modules/kafka-wire.html");
    const entries = page.locator("#tsd-nav-container > li", { hasText: /^kafka-wire/ });
    await entries.first().waitFor();
    const names = await entries.locator("> details > summary").allTextContents();
    expect(names.slice(0, 2)).toEqual(["kafka-wire", "kafka-wire/messages"]);

    const inSidebar = await entries.first().locator("li summary").allTextContents();
    expect(inSidebar.slice(0, 7)).toEqual([
      "Encode and decode messages",
      "Read and write frames",
      "Drive the Connection machine",
      "Redirect connections",
      "Produce records",
      "Consume records",
      "Administer topics, groups and configs",
    ]);
    expect(inSidebar.at(-1)).toBe("Generated from the schemas");
    const groups = page.locator(".col-content .tsd-member-group");
    expect(await groups.locator("h2").allTextContents()).toEqual(inSidebar);
  });

  it("starts the main entry with the five messages and their encoders and decoders", async () => {
    await open("modules/kafka-wire.html");
    const group = page.locator(".col-content .tsd-member-group").first();
    const names = await group.locator("dt").allTextContents();
    const functions = Object.keys(library).filter((name) => /^(en|de)code(?!.*Frame$)/.test(name));
    const expected = [...MESSAGES, ...functions];
    expect(names.slice(0, expected.length).sort()).toEqual(expected.sort());
  });

  it("links to both state machines from the introduction of the main entry", async () => {
    for (const name of ["Connection", "Cluster"]) {
      await open("modules/kafka-wire.html");
      await page.locator("section.tsd-comment").getByRole("link", { name, exact: true }).click();
      await page.waitForURL(`**/classes/*.${name}.html`);
    }
  });

  it("works under a path, and loads nothing from elsewhere", async () => {
    const base = "https://example.test/kafka-wire/";
    const hosted = await browser.newPage();
    const outside: string[] = [];
    await hosted.route("**", (route) => {
      const url = route.request().url();
      if (url.startsWith(base)) {
        return route.fulfill({ path: `docs/api/${url.slice(base.length).split("?")[0]}` });
      }
      outside.push(url);
      return route.abort();
    });
    await hosted.goto(`${base}index.html`);
    const widths = await hosted.locator(".col-content img")
      .evaluateAll((images: HTMLImageElement[]) => images.map((it) => it.naturalWidth));
    expect(widths).toHaveLength(2);
    expect(widths).not.toContain(0);
    await openSearch(hosted);
    await search(["linger.ms"], hosted);
    await hosted.locator("#tsd-search-results a").first().click();
    await hosted.waitForURL(`${base}interfaces/kafka-wire.ProducerOptions.html#lingerms`);
    expect(outside).toEqual([]);
    await hosted.close();
  });

  it("fits the width of a phone", async () => {
    const phone = await browser.newPage({ viewport: { width: 375, height: 800 } });
    const files = [
      "index.html",
      "documents/Produce_and_consume.Consume_records.html",
      "documents/Reference.Performance.html",
      "interfaces/kafka-wire.ConsumerOptions.html",
    ];
    for (const file of files) {
      await phone.goto(pathToFileURL(`docs/api/${file}`).href);
      await phone.locator(".col-content").waitFor();
      expect(await phone.evaluate(() => document.documentElement.scrollWidth), file).toBe(375);
    }
    await phone.close();
  });
});

describe("a page of the site", () => {
  it("links the types that a function throws", async () => {
    await open("functions/kafka-wire.connectProducer.html");
    await page.locator(".tsd-tag-throws").getByRole("link", { name: "OptionsError" }).click();
    await page.waitForURL(/classes/);
    expect(await page.title()).toMatch(/^OptionsError /);
  });

  it("says whether a function is experimental", async () => {
    const tag = page.locator(".col-content .tsd-tag", { hasText: "Experimental" });
    await open("functions/kafka-wire.connectShareConsumer.html");
    expect(await tag.count()).toBeGreaterThan(0);
    await open("functions/kafka-wire.connectConsumer.html");
    expect(await tag.count()).toBe(0);
  });

  it("lists a message's fields in their order on the wire", async () => {
    for (const type of ["ProduceRequest", "ProduceRequestInit"]) {
      const fields = await listMembers(`kafka-wire_messages.${type}`);
      expect(fields.slice(0, 4).map((field) => field.replace("?", "")))
        .toEqual(["transactionalId", "acks", "timeoutMs", "topicData"]);
    }
  });

  it("lists required options first, then a type's own in the order of the source", async () => {
    const source = /interface ConsumerOptions .*?^}/ms
      .exec(readFileSync("codec/client/consumer/options.ts", "utf8"))![0];
    const own = source.match(/(?<=^ {2}readonly )\w+\?/gm)!;
    const optional = (await listMembers("kafka-wire.ConsumerOptions")).filter((it) =>
      it.endsWith("?")
    );
    expect(optional.slice(0, own.length)).toEqual(own);

    const isOptional = (await listMembers("kafka-wire.ConnectionOptions"))
      .map((option) => option.endsWith("?"));
    expect(isOptional).toContain(false);
    expect(isOptional.lastIndexOf(false)).toBe(isOptional.indexOf(true) - 1);
  });

  it("shows each variant of a public union with its comment", () => {
    // A comment before a `|`, and the variant's tag, such as `type: "ready"`, if it has one.
    const commentedVariant =
      /\/\*\*((?:(?!\*\/).)+)\*\/\s+\|[\s({]+(?:readonly )?((?:\w+: )?"\w+")?/gs;
    const files = readdirSync("docs/api", { recursive: true, encoding: "utf8" });
    const declarations = readdirSync("codec", { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".ts"))
      .flatMap((file) => readFileSync(`codec/${file}`, "utf8").split(/\n\n(?=\S)/));
    const toWords = (text: string) => text.replace(/@link\w*|\W/g, "");
    const checked = [];
    for (const source of declarations) {
      const variants = [...source.matchAll(commentedVariant)];
      if (variants.length === 0) continue;
      const name = /^export (?:async )?\w+ (\w+)/m.exec(source)?.[1];
      const file = files.find((it) => it.endsWith(`.${name}.html`));
      if (!file) continue;
      // Opening each page would take much longer than reading its list items. An item that starts a
      // line belongs to a list within a comment.
      const items = readFileSync(`docs/api/${file}`, "utf8").split(/(?<!\n)<li>/)
        .map((html) => toWords(html.replace(/<.*?>|&#?\w+;/g, "")));
      const missing = variants.filter(([, comment, tag = ""]) =>
        !items.some((it) => it.includes(toWords(comment!)) && it.includes(toWords(tag)))
      );
      expect(missing.map(([text]) => text), name).toEqual([]);
      checked.push(name);
    }
    expect(checked).toEqual(
      expect.arrayContaining(["ConnectionEvent", "CallFailedEvent", "Route"]),
    );
  });

  it("shows maxApiVersions without a line for each API", async () => {
    await open("interfaces/kafka-wire.ConsumerOptions.html");
    expect(await page.locator(".col-content").textContent()).not.toContain("AddOffsetsToTxn");
  });

  it("highlights the first example in both colour schemes", async () => {
    await open("index.html");
    const readColors = async (colorScheme: "light" | "dark") => {
      await page.emulateMedia({ colorScheme });
      const example = page.locator("pre", { hasText: "import {" }).first();
      return await Promise.all(
        ["import", '"kafka-wire"', "decodeMetadataResponse"].map((text) =>
          example.getByText(text, { exact: true }).last().evaluate((token) =>
            getComputedStyle(token).color
          )
        ),
      );
    };
    expect(new Set([...await readColors("dark"), ...await readColors("light")]).size).toBe(6);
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
