// Pipes the two sockets of one proxied connection through a Conversation.

import type { Socket } from "node:net";
import { Transform, type TransformCallback } from "node:stream";
import { pipeline } from "node:stream/promises";
import { FrameReader } from "kafka-wire";
import type { Conversation, PassedFrame } from "./conversation.ts";

const MAX_IN_FLIGHT = 1_000; // Beyond this, the proxy stops reading from the client.
const LINGER_MS = 1_000;

/** Forwards frames in both directions, with backpressure, until both sides have ended. */
export async function relay(
  client: Socket,
  broker: Socket,
  conversation: Conversation,
  maxSize: number,
  onFrame: (frame: PassedFrame) => Uint8Array,
): Promise<void> {
  let held: TransformCallback | undefined; // Resumes `requests`.
  const release = () => {
    const resume = conversation.inFlight < MAX_IN_FLIGHT ? held : undefined;
    if (resume) held = undefined;
    resume?.();
  };
  const requests = createTranslator(
    maxSize,
    (frame) => onFrame(conversation.request(frame)),
    (done) => {
      held = done;
      release();
    },
  );
  const responses = createTranslator(
    maxSize,
    (frame) => onFrame(conversation.response(frame)),
    (done) => {
      release();
      done();
    },
  );
  await Promise.all([
    pipeline(client, requests, broker),
    // A client may half-close and still read. When the broker closes, the connection is over.
    pipeline(broker, responses, client).then(() =>
      client.setTimeout(LINGER_MS, () => client.destroy())
    ),
  ]);
}

/** Returns a stream that splits its input into frames and translates each one. */
function createTranslator(
  maxSize: number,
  pass: (frame: Uint8Array) => Uint8Array,
  resume: (done: TransformCallback) => void,
): Transform {
  const reader = new FrameReader({ maxSize });
  return new Transform({
    transform(chunk, _encoding, done) {
      try {
        reader.push(chunk);
        for (let frame; (frame = reader.next()) !== undefined;) this.push(pass(frame));
        resume(done);
      } catch (error) {
        done(error as Error);
      }
    },
    flush(done) {
      try {
        reader.end();
        done();
      } catch (error) {
        done(error as Error);
      }
    },
  });
}
