import { ErrorCode } from "../../protocol/catalog/constants.ts";
import {
  type SaslAuthenticateResponseInit,
  SaslAuthenticateServer,
} from "../../protocol/messages/sasl-authenticate.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { FAILED_AUTHENTICATION_DELAY_MS } from "../security/sasl.ts";

const EMPTY = new Uint8Array(0);

export const saslAuthenticateHandler: ApiHandler = defineHandler(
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
      return {
        errorCode: ErrorCode.SASL_AUTHENTICATION_FAILED,
        errorMessage: error,
        authBytes: EMPTY,
      };
    }
    const sessionLifetimeMs = principal === undefined ? 0n : BigInt(context.sasl.sessionLifetimeMs);
    return { errorCode: ErrorCode.NONE, errorMessage: "", authBytes: token, sessionLifetimeMs };
  },
);
