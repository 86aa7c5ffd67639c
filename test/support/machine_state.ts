// Copies and compares the state of machines. This works because their classes keep all state in
// ordinary properties (TypeScript `private`, not `#private`) and hold no closures over it.

import type { Timers } from "../../codec/client/machine/timers.ts";

/** Returns a deep copy that continues independently. Functions and frozen objects are shared. */
export function cloneMachine<T>(machine: T): T {
  return clone(machine, new Map()) as T;
}

function clone(value: unknown, copies: Map<object, unknown>): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  const remember = <T>(copy: T): T => (copies.set(value, copy), copy);
  if (value instanceof Uint8Array) return remember(new Uint8Array(value));
  if (Object.isFrozen(value) || value instanceof RegExp) return value;
  if (Array.isArray(value)) {
    const copy = remember<unknown[]>([]);
    for (const item of value) copy.push(clone(item, copies));
    return copy;
  }
  if (value instanceof Map) {
    const copy = remember(new Map());
    for (const [key, item] of value) copy.set(clone(key, copies), clone(item, copies));
    return copy;
  }
  if (value instanceof Set) {
    const copy = remember(new Set());
    for (const item of value) copy.add(clone(item, copies));
    return copy;
  }
  const copy = remember(Object.create(Object.getPrototypeOf(value)));
  for (const name of Object.getOwnPropertyNames(value)) {
    const member = clone((value as Record<string, unknown>)[name], copies);
    if (Object.prototype.propertyIsEnumerable.call(value, name)) copy[name] = member;
    else Object.defineProperty(copy, name, { value: member, writable: true });
  }
  return copy;
}

/** Returns a string that is equal for two machines if they are in the same state. */
export function stateKey(machine: unknown): string {
  const ids = new Map<object, number>();
  const describe = (value: unknown): string => {
    if (typeof value === "function") return "function";
    if (typeof value === "string") return JSON.stringify(value);
    if (typeof value !== "object" || value === null) return String(value);
    if (value instanceof Uint8Array) return `<${value.join()}>`;
    if (ids.has(value)) return `@${ids.get(value)}`;
    ids.set(value, ids.size);
    if (Array.isArray(value) || value instanceof Map || value instanceof Set) {
      return `[${[...value].map(describe).join()}]`;
    }
    const members = Object.getOwnPropertyNames(value).sort()
      .map((name) => `${name}:${describe((value as Record<string, unknown>)[name])}`);
    return `{${members.join()}}`;
  };
  return describe(machine);
}

/** Returns the deadlines of the timers that are set, by name. */
export function listTimers(timers: Timers<string>): Record<string, number> {
  const deadlines: Record<string, number> = {};
  for (const name of timers["names"]) {
    if (timers.at(name) < Infinity) deadlines[name] = timers.at(name);
  }
  return deadlines;
}
