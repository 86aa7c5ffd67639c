import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { SaslHandshakeServer } from "../../protocol/messages/sasl-handshake.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { FAILED_AUTHENTICATION_DELAY_MS } from "../security/sasl.ts";

export const saslHandshakeHandler: ApiHandler = defineHandler(
  SaslHandshakeServer,
  ({ mechanism }, context) => {
    const { apiVersion, sasl } = context;
    const { mechanisms, canAuthenticate } = sasl;
    if (!canAuthenticate) return { errorCode: ErrorCode.ILLEGAL_SASL_STATE, mechanisms: [] };
    if (sasl.start(mechanism, apiVersion === 0)) return { errorCode: ErrorCode.NONE, mechanisms };
    context.close(`Unsupported SASL mechanism "${mechanism}"`, FAILED_AUTHENTICATION_DELAY_MS);
    return { errorCode: ErrorCode.UNSUPPORTED_SASL_MECHANISM, mechanisms };
  },
);
