// Renders the code blocks of the site.
//
// TypeDoc's highlighter gives up on a line after 500 ms, and the first line of a build includes the
// time to compile the grammar. On a slow machine, the first example of the front page then has whole
// lines in one colour. TypeDoc has no option for that limit, so the site calls Shiki itself.

import * as shiki from "@gerrit0/mini-shiki";
import { JSX } from "typedoc";

const THEMES = { light: "github-light-default", dark: "github-dark-default" } as const;
const LANGUAGES = [
  "c",
  "go",
  "js",
  "json",
  "jsonc",
  "properties",
  "sh",
  "sql",
  "ts",
  "yaml",
] as const;

await shiki.loadBuiltinWasm();
const highlighter = await shiki.createShikiInternal({
  engine: await shiki.createOnigurumaEngine(),
  themes: Object.values(THEMES).map((name) => shiki.bundledThemes[name]),
  langs: LANGUAGES.map((name) => shiki.bundledLanguages[name]),
});

/** Returns the HTML of a code block. It throws if `language` is not in the list above. */
export function renderCode(code: string, language: string): string {
  // Mermaid draws the elements of this class when the page has loaded.
  if (language === "mermaid") {
    return JSX.renderElement(JSX.createElement("div", { class: "mermaid" }, code));
  }
  const text = code.trimEnd();
  const content = language === "text" ? [text] : highlight(text, language);
  return JSX.renderElement(JSX.createElement(
    "pre",
    null,
    JSX.createElement("code", { class: language }, ...content),
    JSX.createElement("button", { type: "button" }, "Copy"), // TypeDoc's script handles the click.
  ));
}

function highlight(code: string, lang: string): JSX.Children[] {
  const options = { lang, themes: THEMES, tokenizeTimeLimit: 0 };
  return shiki.codeToTokensWithThemes(highlighter, code, options).map((tokens, index) => [
    index > 0 ? "\n" : "",
    tokens.map(({ content, variants: { light, dark } }) => {
      const style = `color:light-dark(${light!.color},${dark!.color})`;
      return JSX.createElement("span", { style }, content);
    }),
  ]);
}
