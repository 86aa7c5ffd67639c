import process from "node:process";

/** Runs `action` as if the runtime had no built-in modules, like a browser. */
export function withoutBuiltins<T>(action: () => T | Promise<T>): Promise<T> {
  return withBuiltins(undefined, action);
}

/** Runs `action` with a replacement for `process.getBuiltinModule`. */
export async function withBuiltins<T>(
  lookUp: ((name: string) => unknown) | undefined,
  action: () => T | Promise<T>,
): Promise<T> {
  const { getBuiltinModule } = process;
  Object.assign(process, { getBuiltinModule: lookUp });
  try {
    return await action();
  } finally {
    Object.assign(process, { getBuiltinModule });
  }
}
