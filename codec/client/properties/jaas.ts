/** One login module of a JAAS configuration. */
export interface JaasEntry {
  readonly loginModule: string;
  readonly options: ReadonlyMap<string, string>;
}

/** A comment, a quoted string, a word or any other character. */
const TOKEN = /\/\/.*|\/\*[^]*?(?:\*\/|$)|"(?:\\.|[^\\"\n])*"|'(?:\\.|[^\\'\n])*'|[^\s=;"']+|\S/g;
const CONTROL_FLAG = /^(required|requisite|sufficient|optional)$/i;
const ESCAPES: { readonly [letter: string]: string } = {
  a: "\x07",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
};

/**
 * Parses `LoginModule required name="value" ...;` like Kafka's `JaasConfig`. Returns `undefined`
 * unless the text is exactly one such entry.
 */
export function parseJaasConfig(text: string): JaasEntry | undefined {
  const tokens = (text.match(TOKEN) ?? []).filter((token) => !/^\/[/*]/.test(token));
  const [loginModule = "", flag = "", ...rest] = tokens;
  if (!/^[\w.$]+$/.test(loginModule) || !CONTROL_FLAG.test(flag) || rest.pop() !== ";") {
    return undefined;
  }
  const options = new Map<string, string>();
  for (let i = 0; i < rest.length; i += 3) {
    const [name, equals, value = ";"] = rest.slice(i, i + 3);
    if (equals !== "=" || /^[=;"']$/.test(value)) return undefined;
    options.set(unquote(name!), unquote(value));
  }
  return { loginModule, options };
}

/** Applies the escapes of `java.io.StreamTokenizer`. */
function unquote(token: string): string {
  if (!/^["']/.test(token)) return token;
  return token.slice(1, -1).replace(
    /\\(?:([0-3][0-7]{2}|[0-7]{1,2})|(.))/g,
    (_, octal?: string, letter?: string) =>
      octal ? String.fromCharCode(parseInt(octal, 8)) : ESCAPES[letter!] ?? letter!,
  );
}
