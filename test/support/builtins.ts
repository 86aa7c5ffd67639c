import process from "node:process";

/** Runs `action` as if the runtime had no built-in modules, like a browser. */
export async function withoutBuiltins<T>(action: () => T | Promise<T>): Promise<T> {
  const { getBuiltinModule } = process;
  Object.assign(process, { getBuiltinModule: undefined });
  try {
    return await action();
  } finally {
    Object.assign(process, { getBuiltinModule });
  }
}
