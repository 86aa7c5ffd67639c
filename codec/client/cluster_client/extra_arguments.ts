// JavaScript drops the arguments that a function does not declare. Other clients take options such
// as `{ validateOnly: true }` there, and ignoring those would do what the caller has ruled out.

import { OptionsError } from "../../protocol/options/options_error.ts";
import { settingError } from "../machine/options.ts";

type Method = (...args: never) => unknown;
type Describe<Of extends Method> = readonly [
  parameters: Required<Parameters<Of>>["length"],
  kind: ReturnType<Of> extends Promise<unknown> ? "async" : "sync",
];

/** An entry for each method of a client, which the compiler compares with its declaration. */
export type Signatures<Client> = {
  readonly [Name in keyof Client & string as Client[Name] extends Method ? Name : never]: Describe<
    Extract<Client[Name], Method>
  >;
};

/** Throws an `OptionsError` if an object follows the last parameter of the function `name`. */
export function rejectExtraObject(
  name: string,
  args: ArrayLike<unknown>,
  parameters: number,
): void {
  if (args.length <= parameters) return;
  // `map` and `forEach` add an index, a key or the element again, and then the collection.
  const isDropped = (extra: unknown, i: number) =>
    typeof extra === "object" && extra !== null &&
    (i === 0 ? parameters === 0 || extra !== args[0] : !(Symbol.iterator in extra));
  if (!Array.from(args).slice(parameters).some(isDropped)) return;
  const count = `${parameters || "no"} argument${parameters === 1 ? "" : "s"}`;
  const message = `${name}() takes ${count}, and would ignore the object that follows`;
  throw new OptionsError([settingError("UNKNOWN", name, message)]);
}

/** Makes each method of a client call `rejectExtraObject` first. */
export function guardMethods<Client extends object>(
  client: Client,
  signatures: Readonly<Record<string, readonly [number, "async" | "sync"]>>,
): Client {
  for (const [name, [parameters, kind]] of Object.entries(signatures)) {
    const method = Reflect.get(client, name) as (...args: unknown[]) => unknown;
    const value = (...args: unknown[]) => {
      try {
        rejectExtraObject(name, args, parameters);
      } catch (error) {
        if (kind === "async") return Promise.reject(error);
        throw error;
      }
      return method.apply(client, args);
    };
    Object.defineProperty(client, name, { value, writable: true, configurable: true });
  }
  return client;
}
