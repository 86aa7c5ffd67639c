// Decides which names may appear in a command that we propose. Any client chooses its own ID, and a
// broker can advertise any host, so such a name may have been made to run when it is pasted.
//
// Escaping is no answer, because we do not know the reader's shell: what is quoted for sh runs in
// fish or PowerShell. A command that needs any other name is left out.

/**
 * A name cannot start with `-`, which makes it an option, or with PowerShell's `@`. It has no `~` or
 * `%`, which expand, and no `,` or `=`, at which PowerShell and cmd.exe split arguments. A name that
 * was truncated, escaped or masked for display has a character that is not listed either.
 */
const NAME = /^[\w./][\w./:@+-]*$/;
const IPV6_ADDRESS = /^\[[\da-f.]*:[\da-f:.]*\]:\d+$/i;

/** Returns whether a name can run nothing in POSIX shells, fish, PowerShell and cmd.exe. */
export function isShellSafe(name: string): boolean {
  return NAME.test(name) || IPV6_ADDRESS.test(name);
}

/** An argument as it is typed. Its `text` is absent if it has a name that is not safe. */
export interface ShellArgument {
  readonly text: string | undefined;
}

/**
 * Makes one argument from a template such as `client.id=${name}`. It gets double quotes if
 * necessary, the only kind that every shell has. So the template itself must not have a character
 * that is special between those, such as `$`, `%` or `!`.
 */
export function toArgument(
  template: readonly string[],
  ...names: readonly (string | number)[]
): ShellArgument {
  if (!names.every((name) => isShellSafe(`${name}`))) return { text: undefined };
  const text = template.map((syntax, i) => syntax + (names[i] ?? "")).join("");
  return { text: /^[\w./:-]+$/.test(text) ? text : `"${text}"` };
}
