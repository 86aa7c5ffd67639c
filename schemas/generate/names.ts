import { createMessageError } from "./errors.ts";
import type { MessageSpec } from "./spec.ts";

/** Returns a field's name in code and JSON, which is Kafka's with a lowercase first letter. */
export function fieldName(name: string): string {
  return name.charAt(0).toLowerCase() + name.slice(1);
}

/** Converts `KRaftVersionRecord` to `kraft-version-record`. Adjacent capitals stay in one word. */
export function kebabCase(name: string): string {
  return name.replace(/(?<=[^A-Z])(?=[A-Z])/g, "-").toLowerCase();
}

/** Converts `MetadataRequest` and `MetadataResponse` to `Metadata`. Other names are unchanged. */
export function apiName(message: string): string {
  return message.replace(/(?<=.)(?:Request|Response)$/, "");
}

/** Returns whether a message is the request or response of an API. */
export function isApiMessage({ type }: MessageSpec): boolean {
  return type === "request" || type === "response";
}

/** Returns the name of a message's generated file, without extension. An API has one file. */
export function moduleName(spec: MessageSpec): string {
  return kebabCase(isApiMessage(spec) ? apiName(spec.name) : spec.name);
}

/**
 * Returns the TypeScript name of a struct, which always starts with the name of its message. Kafka's
 * struct names are only unique within a message: twenty of them are called `PartitionData`.
 *
 * In `VoteRequest`, the structs `Topic`, `VoteTopic` and `VoteRequestTopic` would all become
 * `VoteRequestTopic`.
 */
export function nestedTypeName(message: string, struct: string): string {
  if (startsWithWord(struct, message)) return struct;
  const api = apiName(message);
  return message + (startsWithWord(struct, api) ? struct.slice(api.length) : struct);
}

/** `FetchTopic` starts with the word `Fetch`, but `FetchableTopic` does not. */
function startsWithWord(name: string, prefix: string): boolean {
  return name.startsWith(prefix) && /^(?:[A-Z]|$)/.test(name.slice(prefix.length));
}

/**
 * Returns whether a field cannot have this property name, because decoders use it, every object
 * inherits it, or encoders would take the struct for a promise.
 */
export function isReservedProperty(name: string): boolean {
  return ["unknownTaggedFields", "invalidText", "then"].includes(name) || name in Object.prototype;
}

/**
 * Checks that distinct names in the schemas remain distinct in the generated code.
 *
 * @throws {SchemaError} If two types or modules would have the same name.
 */
export function checkNames(specs: readonly MessageSpec[]): void {
  const owners = new Map<string, string>();
  for (const spec of specs) {
    const claim = (generated: string, owner: string): void => {
      const other = owners.get(generated) ?? owner;
      if (other !== owner) {
        throw createMessageError(spec, `${other} and ${owner} would both generate ${generated}`);
      }
      owners.set(generated, owner);
    };
    for (const struct of [spec, ...spec.structs.values()]) {
      const type = nestedTypeName(spec.name, struct.name);
      const owner = struct === spec ? spec.name : `${spec.name}.${struct.name}`;
      claim(`type ${type}`, owner);
      claim(`type ${type}Init`, owner);
    }
    claim(`${moduleName(spec)}.ts`, isApiMessage(spec) ? `API ${apiName(spec.name)}` : spec.name);
  }
}
