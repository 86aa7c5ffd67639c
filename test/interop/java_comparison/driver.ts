import type { Command, Listeners, Place } from "./steps.ts";

/** A command with its defaults filled in. */
export type FullCommand = Command & Required<Place>;

/** Translates commands into calls of one side's clients. It decides nothing. */
export interface Driver {
  /** Returns JSON, or rejects with a `ClientFailure`. */
  run(client: string, command: FullCommand): Promise<unknown>;
}

/** An error that a client has thrown. Both sides use the same `kind` for the same problem. */
export class ClientFailure extends Error {
  readonly kind: string;

  constructor(kind: string, message: string) {
    super(message);
    this.kind = kind;
  }
}

/** An entry of the result of `poll`. */
export interface ReceivedRecord extends Required<Place> {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: readonly (readonly [string, string | null])[];
  readonly deliveryCount: number;
}

/** An entry of the result of `awaitSent`. */
export type SendResult =
  | { readonly partition: number; readonly offset: number; readonly timestamp: number }
  | { readonly error: string };

/** An entry of the result of `assignment`. */
export interface AssignedPartition extends Required<Place> {
  readonly isPaused: boolean;
}

/** The result of `describeOffset`. */
export interface GroupOffset {
  readonly offset: number;
  readonly metadata: string;
}

/** An entry of the result of `listenerCalls`. */
export interface ListenerCall {
  readonly listener: keyof Listeners;
  readonly partitions: readonly string[];
  /** What the listener's commands have returned, or the kinds of their errors. */
  readonly results: unknown[];
}
