// `npm run docs`: writes the documentation site to docs/api/, and exits with status 1 if TypeDoc
// reports a warning. The pages are the repository's Markdown files, which need no front matter.

import * as esbuild from "esbuild";
import { copyFileSync, existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import process from "node:process";
import {
  Application,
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
import { renderCode } from "./site_code.ts";
import { groupExports } from "./site_groups.ts";
import { shortenMaxApiVersions, sortMembers } from "./site_members.ts";
import { indexVocabulary } from "./site_search.ts";
import { describeVariants } from "./site_unions.ts";

const INDEX = "docs/README.md";
const INSPECTOR = "inspector/index.html";
const MERMAID = "assets/mermaid.js";
const MDN_GLOBALS = "https://developer.mozilla.org/docs/Web/JavaScript/Reference/Global_Objects";
const LINK = /(?<!!)\[([^\]]+)\]\(([^)#:]+)(?:#[^)]*)?\)/g;
/** The groups of pages in the sidebar, which are the sections of the index. */
const SECTIONS = readFileSync(INDEX, "utf8").split(/^## /m).slice(1).map((text) => ({
  title: text.slice(0, text.indexOf("\n")),
  text: `# ${text}`,
  // A link to a heading is a cross-reference, and does not put its page into the section.
  files: [...text.matchAll(/\]\(([^)#:]+)\)/g)].map(([, path]) => join(dirname(INDEX), path!)),
}));
const PAGES = new Set([INDEX, ...SECTIONS.flatMap(({ files }) => files)]);
/** TypeDoc groups and sorts members with priority -100. */
const AFTER_GROUPING = -200;

const app = await Application.bootstrapWithPlugins({
  options: "docs/typedoc.json",
  markdownItLoader({ renderer: { rules } }) {
    rules.fence = (tokens: { info: string; content: string }[], index: number) => {
      const { info, content } = tokens[index]!;
      return renderCode(content, info.split(" ")[0] || "text");
    };
  },
});
app.converter.on(Converter.EVENT_BEGIN, ({ project }) => addPages(project));
app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => nameModules(project));
app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => shortenMaxApiVersions(project));
app.converter.on(Converter.EVENT_RESOLVE_BEGIN, describeVariants);
app.converter.on(Converter.EVENT_RESOLVE_END, ({ project }) => linkThrownTypes(project));
app.converter.on(
  Converter.EVENT_RESOLVE_END,
  ({ project }) => sortMembers(project),
  AFTER_GROUPING,
);
app.converter.on(Converter.EVENT_RESOLVE_END, groupExports, AFTER_GROUPING);
app.renderer.on(IndexEvent.PREPARE_INDEX, indexVocabulary);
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

function addPages(project: ProjectReflection): void {
  addPage(project, INDEX, readPage(INDEX));
  for (const { title, text, files } of SECTIONS) {
    const section = addDocument(project, INDEX, { title, text });
    for (const file of files) addPage(section, file, readPage(file));
  }
}

interface Page {
  title: string;
  /** Markdown, with links that are relative to the page's file. */
  text: string;
}

/** Adds a page, and makes it the target of all links to `file`. */
function addPage(parent: ProjectReflection | DocumentReflection, file: string, page: Page): void {
  const document = addDocument(parent, file, page);
  // Boost the guides, or symbols would fill the first search results.
  if (file.endsWith(".md")) document.relevanceBoost = 20;
  parent.project.files.registerReflection(normalizePath(resolve(file)), document);
}

/** Adds a page whose text is from `file`. */
function addDocument(parent: ProjectReflection | DocumentReflection, file: string, page: Page) {
  const { project } = parent;
  const source = new MinimalSourceFile(page.text, normalizePath(resolve(file)));
  const { content } = app.converter.parseRawComment(source, project.files);
  const document = new DocumentReflection(page.title, parent, content, {});
  parent.addChild(document);
  project.registerReflection(document, undefined, undefined);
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
