/** Returns the runtime whose permissions have denied an operation, if that is what `error` says. */
export function findDenyingRuntime(error: unknown): "Node" | "Deno" | undefined {
  const { name, code } = Object(error);
  if (code === "ERR_ACCESS_DENIED") return "Node";
  return name === "NotCapable" ? "Deno" : undefined;
}
