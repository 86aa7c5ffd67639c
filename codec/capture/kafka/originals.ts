// Keeps the unmasked bytes of a record set where nothing that prints or clones an event finds them.

import type { RecordContent } from "../../protocol/records/record_content.ts";
import type { RecordSet } from "../event.ts";

/** The bytes and format of a record set. A redacted event may have neither bytes nor topic. */
export interface Original {
  readonly bytes: Uint8Array;
  readonly content: RecordContent;
}

/** Makes `target` the `this` of a subclass, which then adds its private fields to that object. */
class Extension {
  constructor(target: object) {
    return target;
  }
}

/**
 * Works like a `WeakMap`, but stores each value in a private field of its key, which stays a plain
 * object. With a `WeakMap`, V8 frees the bytes of a capture only in its slow, full collections.
 */
export class Originals extends Extension {
  /** It is a function because the consoles of browsers print private fields. */
  #read: (() => Original) | undefined;

  /** Stores the original of a new record set. */
  static set(set: RecordSet, original: Original): void {
    // V8 would allocate the function in its old generation if it were assigned directly.
    const read = () => original;
    new Originals(set).#read = read;
  }

  static get(set: RecordSet): Original | undefined {
    return #read in set ? set.#read?.() : undefined;
  }

  static delete(set: RecordSet): void {
    if (#read in set) set.#read = undefined;
  }
}
