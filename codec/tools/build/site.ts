// `npm run docs`: writes the documentation site to docs/api/, and exits with status 1 if TypeDoc
// reports a warning. The pages are the repository's Markdown files, which need no front matter.

import * as esbuild from "esbuild";
import { copyFileSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import process from "node:process";
import {
  Application,
  CommentTag,
  Converter,
  DocumentReflection,
  IndexEvent,
  JSX,
  MinimalSourceFile,
  normalizePath,
  type ProjectReflection,
  ReflectionKind,
} from "typedoc";
import { buildInspector } from "./inspector.ts";

const INDEX = "docs/README.md";
const INSPECTOR = "inspector/index.html";
const MERMAID = "assets/mermaid.js";
const MDN_GLOBALS = "https://developer.mozilla.org/docs/Web/JavaScript/Reference/Global_Objects";
const LINK = /(?<!!)\[([^\]]+)\]\(([^)#:]+)(?:#[^)]*)?\)/g;
/** The groups of pages in the sidebar. A link to a group's directory leads to its list of pages. */
const SECTIONS = [
  { title: "Guides", directory: "docs/guide", files: listFiles("docs/guide", ".md") },
  { title: "Examples", directory: "docs/examples", files: listFiles("docs/examples", ".ts") },
  { title: "Reference", directory: "docs/reference", files: listFiles("docs/reference", ".md") },
  {
    title: "The project",
    directory: "docs",
    files: [
      "docs/design.md",
      "docs/contributing.md",
      "docs/changelog.md",
      "schemas/README.md",
      "test/bench/README.md",
      "codec/tools/cli/example.md",
      "LICENSE",
    ],
  },
];
const PAGES = new Set([
  INDEX,
  ...SECTIONS.flatMap(({ directory, files }) => [directory, ...files]),
]);

const app = await Application.bootstrap({
  options: "docs/typedoc.json",
  // Mermaid draws the elements of this class when the page has loaded.
  markdownItLoader({ renderer: { rules }, utils }) {
    const renderCode = rules.fence!;
    rules.fence = (
      tokens: { info: string; content: string }[],
      index: number,
      ...rest: unknown[]
    ) =>
      tokens[index]!.info === "mermaid"
        ? `<div class="mermaid">${utils.escapeHtml(tokens[index]!.content)}</div>`
        : renderCode(tokens, index, ...rest);
  },
});
app.converter.on(Converter.EVENT_BEGIN, ({ project }) => addPages(project));
app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => nameModules(project));
app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => keepFieldOrder(project));
app.converter.on(Converter.EVENT_RESOLVE_END, ({ project }) => linkThrownTypes(project));
app.renderer.on(IndexEvent.PREPARE_INDEX, indexKeywords);
// Mermaid has 2 MB, so only the pages with a diagram load it.
app.renderer.hooks.on("body.end", ({ page: { model }, relativeURL }) => {
  const hasDiagram = model instanceof DocumentReflection &&
    model.content.some(({ text }) => text.startsWith("```mermaid"));
  return hasDiagram
    ? JSX.createElement("script", { defer: true, src: relativeURL(MERMAID) })
    : JSX.createElement(JSX.Fragment, null);
});
// TypeDoc's `sidebarLinks` option would use the same relative URL in every directory.
app.renderer.hooks.on("sidebar.begin", (context) => {
  const href = context.relativeURL(INSPECTOR);
  const link = JSX.createElement("a", { href }, "Open the inspector");
  return JSX.createElement("nav", { class: "tsd-navigation" }, link);
});

const project = await app.convert();
if (!project) process.exit(1);
app.validate(project);
await app.generateOutputs(project);
const out = app.options.getValue("out");
copyFileSync("node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js", join(out, MERMAID));
await buildInspector(join(out, INSPECTOR));
await esbuild.stop();
if (app.logger.hasErrors() || app.logger.hasWarnings()) process.exitCode = 1;

/** Names each module by the path that users import it from. */
function nameModules(project: ProjectReflection): void {
  const { exports } = JSON.parse(readFileSync("deno.json", "utf8"));
  const subpaths = new Map(Object.keys(exports).map((key) => [resolve(exports[key]), key]));
  for (const module of project.children ?? []) {
    const subpath = subpaths.get(resolve(project.files.getReflectionPath(module)!))!;
    module.name = `kafka-wire${subpath.slice(1)}`;
  }
}

/** Lists members in source order, which is a message's on the wire. `sort` would affect modules too. */
function keepFieldOrder(project: ProjectReflection): void {
  for (const reflection of project.getReflectionsByKind(ReflectionKind.Interface)) {
    const tag = new CommentTag("@sortStrategy", [{ kind: "text", text: "source-order" }]);
    tag.skipRendering = true;
    reflection.comment?.blockTags.push(tag);
  }
}

/** Replaces the `{X}` of each `@throws` tag, which TypeDoc prints as it is, with a link. */
function linkThrownTypes(project: ProjectReflection): void {
  const classes = project.getReflectionsByKind(ReflectionKind.Class);
  for (const reflection of Object.values(project.reflections)) {
    for (const tag of reflection.comment?.getTags("@throws") ?? []) {
      const name = tag.typeAnnotation?.slice(1, -1);
      if (!name) continue;
      const target = name in globalThis
        ? `${MDN_GLOBALS}/${name}`
        : classes.find((candidate) => candidate.name === name);
      if (!target) {
        app.logger.error(`${reflection.getFullName()} throws ${name}, which is not public.`);
        continue;
      }
      delete tag.typeAnnotation;
      tag.content.unshift(
        { kind: "inline-tag", tag: "@linkcode", text: name, target },
        { kind: "text", text: ": " },
      );
    }
  }
}

/**
 * Makes a guide the first result for its words in docs/keywords.json. Otherwise the many symbols with
 * "commit" or "timeout" in their names would come first.
 */
function indexKeywords({ searchResults, searchFields, searchFieldWeights }: IndexEvent): void {
  // The index divides by a field's length relative to its average, which is nearly 0 for this one.
  Object.assign(searchFieldWeights, { keywords: 1_000_000 });
  const keywords = JSON.parse(readFileSync("docs/keywords.json", "utf8"));
  searchResults.forEach((result, index) => {
    const path = result.project.files.getReflectionPath(result);
    const guide = path?.match(/\/docs\/guide\/(.+)\.md$/)?.[1];
    if (guide) Object.assign(searchFields[index]!, { keywords: keywords[guide] });
  });
}

function addPages(project: ProjectReflection): void {
  addPage(project, INDEX, readPage(INDEX));
  for (const { title, directory, files } of SECTIONS) {
    const pages = files.map((file) => ({ file, ...readPage(file) }));
    const list = pages.map((page) =>
      `- [${page.title}](${relative(dirname(directory), page.file)})`
    );
    const section = addPage(project, directory, {
      title,
      text: `# ${title}\n\n${list.join("\n")}`,
    });
    for (const page of pages) addPage(section, page.file, page);
  }
}

interface Page {
  title: string;
  /** Markdown, with links that are relative to the page's file. */
  text: string;
}

/** Adds a page, and makes it the target of all links to `file`. */
function addPage(parent: ProjectReflection | DocumentReflection, file: string, page: Page) {
  const { project } = parent;
  const path = normalizePath(resolve(file));
  const source = new MinimalSourceFile(page.text, path);
  const { content } = app.converter.parseRawComment(source, project.files);
  const document = new DocumentReflection(page.title, parent, content, {});
  document.relevanceBoost = 20; // Otherwise symbols fill the first search results.
  parent.addChild(document);
  project.registerReflection(document, undefined, path);
  return document;
}

/** Reads a Markdown file, or presents any other file as a code block. */
function readPage(file: string): Page {
  const content = readFileSync(file, "utf8");
  if (!file.endsWith(".md")) {
    const title = file.replace("docs/examples/", "");
    const fence = "````";
    const language = file.endsWith(".ts") ? "ts" : "text";
    return { title, text: `# ${title}\n\n${fence}${language}\n${content}${fence}\n` };
  }
  // Tests and sources are not part of the site, so a link to one becomes its path in a clone.
  // A link to a missing file stays, so that TypeDoc reports it.
  const text = content.replace(LINK, (link, label: string, target: string) => {
    const path = join(dirname(file), target);
    if (PAGES.has(path) || !existsSync(path)) return link;
    return path.endsWith(label.replaceAll("`", "")) ? `\`${path}\`` : `${label} (\`${path}\`)`;
  });
  // TypeDoc leaves code spans out of a heading's anchor, which would break the links to it.
  const plainHeadings = text.replace(/^##+ .*/gm, (heading) => heading.replaceAll("`", ""));
  return { title: /^# (.+)/m.exec(content)![1]!, text: plainHeadings };
}

/** Lists files in the order in which the index links to them, and otherwise by name. */
function listFiles(directory: string, extension: string): string[] {
  const index = readFileSync(INDEX, "utf8");
  const findLink = (file: string) => index.indexOf(`(${relative("docs", file)})`);
  return readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(extension))
    .map((name) => join(directory, name))
    .sort((a, b) => findLink(a) - findLink(b) || a.localeCompare(b));
}
