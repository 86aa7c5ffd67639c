import { ErrorCode } from "../../protocol/catalog/constants.ts";
import {
  type SaslAuthenticateResponseInit,
  SaslAuthenticateServer,
} from "../../protocol/messages/sasl-authenticate.ts";
import { SaslHandshakeServer } from "../../protocol/messages/sasl-handshake.ts";
import { FAILED_AUTHENTICATION_DELAY_MS } from "../security/sasl.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";

const EMPTY = new Uint8Array(0);

export const SASL_HANDLERS: readonly ApiHandler[] = [
  defineHandler(SaslHandshakeServer, ({ mechanism }, context) => {
    const { apiVersion, sasl } = context;
    const { mechanisms, canAuthenticate } = sasl;
    if (!canAuthenticate) return { errorCode: ErrorCode.ILLEGAL_SASL_STATE, mechanisms: [] };
    if (sasl.start(mechanism, apiVersion === 0)) return { errorCode: ErrorCode.NONE, mechanisms };
    context.close(`Unsupported SASL mechanism "${mechanism}"`, FAILED_AUTHENTICATION_DELAY_MS);
    return { errorCode: ErrorCode.UNSUPPORTED_SASL_MECHANISM, mechanisms };
  }),

  defineHandler(
    SaslAuthenticateServer,
    function authenticate(request, context): SaslAuthenticateResponseInit | null {
      const result = context.sasl.evaluate(request.authBytes);
      if (result === "pending") return context.wait(() => authenticate(request, context));
      if (!result) {
        const errorMessage = "SaslAuthenticate request received after successful authentication";
        return { errorCode: ErrorCode.ILLEGAL_SASL_STATE, errorMessage, authBytes: EMPTY };
      }
      const { token = EMPTY, principal, error } = result;
      if (error !== undefined) {
        context.close(error, FAILED_AUTHENTICATION_DELAY_MS);
        const errorCode = ErrorCode.SASL_AUTHENTICATION_FAILED;
        return { errorCode, errorMessage: error, authBytes: EMPTY };
      }
      const sessionLifetimeMs = principal === undefined
        ? 0n
        : BigInt(context.sasl.sessionLifetimeMs);
      return { errorCode: ErrorCode.NONE, errorMessage: "", authBytes: token, sessionLifetimeMs };
    },
  ),
];
