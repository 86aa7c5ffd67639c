import type { Call } from "./operation.ts";

interface Node {
  readonly call: Call;
  previous: Node | undefined;
  next: Node | undefined;
}

/**
 * A FIFO queue from which any call can be removed in constant time. It is a linked list because
 * finding the first entry of a `Set` gets slower with every deletion.
 */
export class CallQueue {
  readonly #nodes = new Map<Call, Node>();
  #head: Node | undefined;
  #tail: Node | undefined;

  get first(): Call | undefined {
    return this.#head?.call;
  }

  push(call: Call): void {
    const node: Node = { call, previous: this.#tail, next: undefined };
    if (this.#tail) this.#tail.next = node;
    else this.#head = node;
    this.#tail = node;
    this.#nodes.set(call, node);
  }

  /** Removes a call if it is queued. */
  remove(call: Call): void {
    const node = this.#nodes.get(call);
    if (!node) return;
    const { previous, next } = node;
    if (previous) previous.next = next;
    else this.#head = next;
    if (next) next.previous = previous;
    else this.#tail = previous;
    this.#nodes.delete(call);
  }
}
