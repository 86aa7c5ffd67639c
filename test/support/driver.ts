// A test driver whose broker responds immediately, and which can inject a fault into one action.

import type { ConnectionAction, ConnectionEffect } from "../../codec/client/connection/mod.ts";
import { ApiKey } from "../../codec/protocol/catalog/constants.ts";
import { peekRequestFrame } from "../../codec/protocol/frame/mod.ts";
import type { Harness } from "./connection_harness.ts";

/** The platform's call throws, the broker closes the socket, or nothing happens. */
export type FaultKind = "throws" | "closes" | "stalls";

/** The action to fail, counted from 1. */
export interface Fault {
  readonly at: number;
  readonly kind: FaultKind;
}

export class Driver {
  readonly #conn: Harness;
  readonly #fault: Fault | undefined;
  #next: number;
  /** The number of actions so far. */
  actions = 0;
  /** The attempts whose socket is open or opening. */
  readonly transports: Set<number> = new Set();

  constructor(conn: Harness, fault?: Fault) {
    this.#conn = conn;
    this.#fault = fault;
    this.#next = conn.effects.length;
  }

  /** Performs actions until none is pending. */
  perform(): void {
    this.#conn.pollAll();
    for (let effect; (effect = this.#conn.effects[this.#next]) !== undefined; this.#next++) {
      if (isAction(effect)) this.#act(effect);
    }
  }

  #act(action: ConnectionAction): void {
    this.actions++;
    if (action.type === "open") this.transports.add(action.attempt);
    if (action.type === "close" || action.type === "abort") {
      this.transports.delete(action.attempt);
    } else if (this.actions !== this.#fault?.at) this.#succeed(action);
    else if (this.#fault.kind !== "stalls") this.#fail(action, this.#fault.kind);
  }

  #succeed(action: ConnectionAction): void {
    const conn = this.#conn;
    switch (action.type) {
      case "redirect":
        return void conn.report("redirected", { decision: null });
      case "resolve":
        return void conn.report("resolved", { addresses: ["10.0.0.1", "10.0.0.2"] });
      case "open":
        return void conn.opened();
      case "secure":
        return void conn.report("secured", {});
      case "evaluateChallenge":
        return void conn.report("saslToken", {
          round: action.round,
          token: new Uint8Array(action.round),
          done: action.round === 2,
        });
      case "write":
        return this.#respond(action);
    }
  }

  #respond({ bytes, writeSeq }: ConnectionAction & { type: "write" }): void {
    const conn = this.#conn;
    conn.report("flushed", { writeSeq });
    const { apiKey, correlationId } = peekRequestFrame(bytes);
    if (apiKey === ApiKey.ApiVersions) conn.replyVersions();
    else if (apiKey === ApiKey.SaslHandshake) conn.replyHandshake();
    else if (apiKey === ApiKey.SaslAuthenticate) conn.replyToken();
    else conn.respond(correlationId);
  }

  #fail({ type, attempt }: ConnectionAction, kind: FaultKind): void {
    const conn = this.#conn;
    const code = "EIO";
    if (type === "redirect") conn.report("redirectFailed", { message: code });
    else if (type === "resolve") conn.report("resolveFailed", { code });
    else if (kind === "throws" && type === "secure") conn.report("secureFailed", { code });
    else if (kind === "throws" && type === "evaluateChallenge") {
      conn.report("saslFailed", { round: 0, message: code });
    } else {
      this.transports.delete(attempt);
      if (kind === "throws" && type === "open") conn.report("openFailed", { code });
      else conn.report("peerClosed", kind === "throws" ? { code } : {});
    }
  }
}

function isAction(effect: ConnectionEffect): effect is ConnectionAction {
  return "attempt" in effect && !effect.type.startsWith("redirect") || effect.type === "redirect";
}
