import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { SaslAuthenticate } from "../../protocol/messages/sasl-authenticate.ts";
import { SaslHandshake } from "../../protocol/messages/sasl-handshake.ts";
import { findCommonVersion } from "./calls.ts";
import type { VersionTable } from "./effects.ts";
import type { ConnectionEngine } from "./engine.ts";
import { driverFailure, type Failure } from "./failure.ts";
import type { InFlightRequests, InternalResponse } from "./in_flight_requests.ts";
import type { InputOf } from "./inputs.ts";
import type { ResolvedSasl } from "./settings.ts";
import type { StepResult } from "./version_negotiator.ts";

const MAX_BROKER_MESSAGE_LENGTH = 255;

/** An authentication in progress. */
interface Exchange {
  waitingFor: "handshake" | "mechanism" | "broker";
  round: number;
  /** The version of SaslAuthenticate, or `undefined` to send raw tokens as before KIP-152. */
  readonly version: number | undefined;
  /** The session lifetime that the broker returned, or 0 if the session does not expire. */
  lifetimeMs: number;
}

/** Authenticates with SASL, and tracks when the session must be renewed (KIP-368). */
export class SaslSession {
  /**
   * The progress of reauthentication. It is `due` while it waits for in-flight requests to finish,
   * and `expired` if the session ended before they did.
   */
  renewal: "none" | "due" | "running" | "expired" = "none";
  private exchange: Exchange | undefined = undefined;
  private renewAtMs = Infinity;
  private expiresAtMs = Infinity;
  private readonly options: ResolvedSasl | undefined;
  private readonly engine: ConnectionEngine;
  private readonly requests: InFlightRequests;

  constructor(
    options: ResolvedSasl | undefined,
    engine: ConnectionEngine,
    requests: InFlightRequests,
  ) {
    this.options = options;
    this.engine = engine;
    this.requests = requests;
  }

  /** Whether the next frame from the broker is a token without a response header. */
  get expectsRawToken(): boolean {
    return this.exchange?.waitingFor === "broker" && this.exchange.version === undefined;
  }

  /** Starts an authentication by sending SaslHandshake. */
  start(versions: VersionTable): void {
    const version = findCommonVersion(SaslAuthenticate, versions);
    const handshakeVersion = version === undefined
      ? 0
      : findCommonVersion(SaslHandshake, versions) ?? 0;
    this.exchange = {
      waitingFor: "handshake",
      round: 0,
      // SaslHandshake v0 means that raw tokens follow.
      version: handshakeVersion === 0 ? undefined : version,
      lifetimeMs: 0,
    };
    const { mechanism } = this.options!;
    this.requests.sendInternal(SaslHandshake, { mechanism }, handshakeVersion);
  }

  /** @throws {DecodeError} If the response is malformed. */
  handleResponse({ request: { apiKey, apiVersion }, body }: InternalResponse): StepResult {
    if (apiKey === SaslHandshake.key) {
      const { errorCode, mechanisms } = this.requests.decodeInternal(
        SaslHandshake,
        body,
        apiVersion,
      );
      if (errorCode === ErrorCode.NONE) return this.evaluateChallenge(null);
      const enabled = mechanisms.join(", ") || "none";
      return saslFailure(
        errorCode,
        `the broker rejected SASL mechanism ${
          this.options!.mechanism
        }; enabled mechanisms: ${enabled}`,
      );
    }
    const response = this.requests.decodeInternal(SaslAuthenticate, body, apiVersion);
    if (response.errorCode !== ErrorCode.NONE) {
      return saslFailure(response.errorCode, response.errorMessage ?? "authentication failed");
    }
    this.exchange!.lifetimeMs = Number(response.sessionLifetimeMs);
    return this.handleBrokerToken(response.authBytes);
  }

  handleBrokerToken(token: Uint8Array): StepResult {
    this.exchange!.round++;
    return this.evaluateChallenge(token);
  }

  /** Handles the driver's reply to an `evaluateChallenge` action. */
  handleReport(report: InputOf<"saslToken" | "saslFailed">): StepResult {
    if (this.exchange?.waitingFor !== "mechanism" || this.exchange.round !== report.round) {
      return driverFailure(`no SASL token was requested for round ${report.round}`);
    }
    if (report.type === "saslToken") {
      return report.done ? this.finish() : this.sendToken(report.token);
    }
    const message = `authentication failed: ${report.message}`;
    return { reason: "AUTH_FAILED", code: "MECHANISM", message };
  }

  private evaluateChallenge(challenge: Uint8Array | null): StepResult {
    const { mechanism, plain } = this.options!;
    const { round } = this.exchange!;
    if (plain) {
      if (round > 0) return this.finish();
      // RFC 4616, with an empty authorization identity.
      return this.sendToken(new TextEncoder().encode(`\0${plain.username}\0${plain.password}`));
    }
    this.exchange!.waitingFor = "mechanism";
    const { attempt } = this.requests;
    this.engine.emit({ type: "evaluateChallenge", mechanism, round, challenge, attempt });
    return "pending";
  }

  private sendToken(token: Uint8Array): "pending" {
    const exchange = this.exchange!;
    exchange.waitingFor = "broker";
    if (exchange.version === undefined) this.requests.sendRawToken(token);
    else this.requests.sendInternal(SaslAuthenticate, { authBytes: token }, exchange.version);
    return "pending";
  }

  private finish(): "done" {
    const { lifetimeMs } = this.exchange!;
    this.clear();
    if (lifetimeMs > 0) {
      // Like the Java client, renew after 85 to 95 % of the lifetime.
      const { nowMs, random } = this.engine;
      this.renewAtMs = nowMs + Math.trunc(lifetimeMs * (0.85 + 0.1 * random.draw()));
      this.expiresAtMs = nowMs + lifetimeMs;
    }
    return "done";
  }

  /** Starts the reauthentication timer. It runs only while the connection is ready. */
  scheduleRenewal(): void {
    this.engine.timers.set("reauthentication", this.renewAtMs);
  }

  /** Handles the timer, which fires when renewal is due and again when the session expires. */
  handleTimer(): void {
    if (this.renewal === "due") {
      this.renewal = "expired";
    } else {
      this.renewal = "due";
      this.engine.timers.set("reauthentication", this.expiresAtMs);
    }
  }

  startRenewal(versions: VersionTable): void {
    this.renewal = "running";
    this.engine.timers.clear("reauthentication");
    this.start(versions);
  }

  /** Forgets the session and any authentication in progress. */
  clear(): void {
    this.exchange = undefined;
    this.renewal = "none";
    this.renewAtMs = this.expiresAtMs = Infinity;
    this.engine.timers.clear("reauthentication");
  }
}

function saslFailure(errorCode: number, text: string): Failure {
  // The text comes from the broker and ends up in logs, so limit it and remove control characters.
  const safeText = text.slice(0, MAX_BROKER_MESSAGE_LENGTH).replace(/\p{Cc}/gu, "?");
  const isUnsupported = errorCode === ErrorCode.UNSUPPORTED_SASL_MECHANISM;
  return {
    reason: isUnsupported ? "SASL_UNSUPPORTED" : "AUTH_FAILED",
    code: `ERROR_${errorCode}`,
    message: `${safeText} (error ${errorCode})`,
  };
}
