import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { ENTRY_POINTS } from "../support/alias.ts";
import { listFiles } from "../support/quick_files.ts";

const { scripts } = JSON.parse(readFileSync("package.json", "utf8"));
const pages = [
  "README.md",
  ...["docs", "codec", "schemas", "test"].flatMap(listFiles)
    .filter((file) => file.endsWith(".md") && !/^docs.api/.test(file)),
];

/** Returns `page: match` for each match of `pattern` whose first group is not valid. */
function findInvalid(pattern: RegExp, isValid: (text: string, page: string) => boolean): string[] {
  return pages.flatMap((page) =>
    [...readFileSync(page, "utf8").matchAll(pattern)]
      .filter(([, text]) => !isValid(text!, page))
      .map(([match]) => `${page}: ${match}`)
  );
}

function toAnchor(heading: string): string {
  return heading.toLowerCase().replace(/[^\w -]/g, "").replaceAll(" ", "-");
}

function listAnchors(page: string): string[] {
  return readFileSync(page, "utf8").match(/(?<=^#+ ).*/gm)?.map(toAnchor) ?? [];
}

describe("the Markdown pages", () => {
  it("link only to files and headings that exist", () => {
    expect(pages.length).toBeGreaterThan(20);
    // In an example, `log[level](message)` is a call.
    expect(findInvalid(/(?<!\w\[[\w.]+)\]\((?!https?:)([^)\s]+)\)/g, (link, page) => {
      const [path, anchor] = link.split("#");
      const target = path ? join(dirname(page), path) : page;
      return existsSync(target) && (!anchor || listAnchors(target).includes(anchor));
    })).toEqual([]);
  });

  it("include a design that names only paths, classes and functions that exist", () => {
    const sources = ["codec", "schemas"].flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: "utf8" })
        .filter((name) => name.endsWith(".ts"))
        .map((name) => readFileSync(join(folder, name), "utf8"))
    ).join("\n").replace(/\/\*[^]*?\*\/|\/\/ .*/g, "");
    const words = new Set([...sources.match(/\w+/g)!, ...readdirSync("codec/client")]);
    const design = pages.filter((page) => /^docs.design/.test(page))
      .map((page) => readFileSync(page, "utf8")).join("\n");
    const paths = design.match(/(?<=`)(codec|schemas|test)\/[^`]*/g)!;
    const names = design.match(/(?<=`)\w+(?=`)/g)!;
    expect(paths.filter((path) => !existsSync(path))).toEqual([]);
    expect(names.filter((name) => !words.has(name))).toEqual([]);
  });

  it("include an index that lists every page and example", () => {
    const index = readFileSync("docs/README.md", "utf8");
    const files = ["guide", "examples", "reference", "design"].flatMap((folder) =>
      readdirSync(`docs/${folder}`, { recursive: true, encoding: "utf8" })
        .filter((name) => /\.(md|ts)$/.test(name)).map((name) => `${folder}/${name}`)
    );
    expect(files.filter((file) => !index.includes(`(${file})`))).toEqual([]);
  });

  it("name only npm scripts that exist", () => {
    expect(findInvalid(/npm run ([a-z:-]+)/g, (name) => name in scripts)).toEqual([]);
  });

  it("import only entry points that exist", () => {
    expect(findInvalid(/from "(kafka-wire[^"]*)"/g, (entry) => entry in ENTRY_POINTS)).toEqual([]);
  });
});
