import { type Check, required } from "../protocol/options/validate.ts";

/** Recognises a package or an object of one by its functions, such as `trace.getTracer`. */
export function withFunctions(expected: string, paths: readonly string[]): Check {
  const find = (value: unknown, path: string) =>
    path.split(".").reduce((parent, name) => Object(parent)[name], value);
  return required({
    expected,
    test: (value) => paths.every((path) => typeof find(value, path) === "function"),
  });
}
