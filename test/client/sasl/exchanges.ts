// SCRAM exchanges from independent implementations.

import type { SaslExchange } from "../../../codec/client/connection/sasl_authenticator.ts";
import type { PasswordOptions } from "../../../codec/client/connection/sasl_options.ts";

export interface Exchange extends PasswordOptions {
  readonly source: string;
  readonly nonce: string;
  readonly clientFirst: string;
  readonly serverFirst: string;
  readonly clientFinal: string;
  readonly serverFinal: string;
}

/** The example in RFC 7677, section 3. */
export const rfc7677: Exchange = {
  source: "RFC 7677",
  mechanism: "SCRAM-SHA-256",
  username: "user",
  password: "pencil",
  nonce: "rOprNGfwEbeRWgbNEkqO",
  clientFirst: "n,,n=user,r=rOprNGfwEbeRWgbNEkqO",
  serverFirst: "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0," +
    "s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096",
  clientFinal: "c=biws,r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0," +
    "p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=",
  serverFinal: "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=",
};

// Made with Python's hashlib.pbkdf2_hmac, hashlib.new and hmac.new, following RFC 5802, section 3.
const derived: Exchange[] = [
  {
    source: "Python: SHA-512",
    mechanism: "SCRAM-SHA-512",
    username: "user",
    password: "pencil",
    nonce: "rOprNGfwEbeRWgbNEkqO",
    clientFirst: "n,,n=user,r=rOprNGfwEbeRWgbNEkqO",
    serverFirst: "r=rOprNGfwEbeRWgbNEkqO02431b08-2f0a-4bad," +
      "s=Yin2FuHTt/M0kJWb0t9OI32n2VmOGi3m,i=4096",
    clientFinal: "c=biws,r=rOprNGfwEbeRWgbNEkqO02431b08-2f0a-4bad," +
      "p=kCKPSHBfjcHhPUXb3VN0Fz6H8BxuxbYexdx9UW5CCw3tL6i+tB1PmZBnURNUpsnXXnD61k0gjU+Hv9sKhcnSQg==",
    serverFinal: "v=" +
      "UQvtbNr+0mo5yq/GO9vOSV2vT0wiXKnOwze6eOr62uFacEUd61vJfK4tWEkfb12AZ4SMM/hV42c+jdgr4zr7oA==",
  },
  {
    source: "Python: escaped username, non-ASCII password, optional extensions",
    mechanism: "SCRAM-SHA-512",
    username: "a=b,c=",
    password: "p\u00e4ss,w\u00f6rd \u{1f511}",
    nonce: "fyko+d2lbbFgONRv9qkxdawL",
    clientFirst: "n,,n=a=3Db=2Cc=3D,r=fyko+d2lbbFgONRv9qkxdawL",
    serverFirst: "r=fyko+d2lbbFgONRv9qkxdawL3rfcNHYJY1ZVvWVs7j," +
      "s=AAECAwQFBgcICQoLDA0ODxA=,i=10000,x=later,y=on",
    clientFinal: "c=biws,r=fyko+d2lbbFgONRv9qkxdawL3rfcNHYJY1ZVvWVs7j," +
      "p=mzV7UTsGuqveKf/GLBfOV83VL1tbc0vLwoc6K+FywBClMgZJT/8xBulzVUe/EJ3ekT7aVr+kqyGH/js8f07TLQ==",
    serverFinal: "v=" +
      "Ra2HwhNAVFq73AzCJqBEL35Zh3OG1R+jcTg1uOfS67+vhROTgCrfoUD9AUbzv/qGH4nb12ATVf1VL49axHq8FQ==" +
      ",x=later",
  },
  {
    source: "Python: non-ASCII username, empty password, one-byte salt and server nonce",
    mechanism: "SCRAM-SHA-256",
    username: "\u00fcser",
    password: "",
    nonce: "client-nonce",
    clientFirst: "n,,n=\u00fcser,r=client-nonce",
    serverFirst: "r=client-nonce0,s=/w==,i=4097",
    clientFinal: "c=biws,r=client-nonce0,p=y4k0E0Z6IGoA36ha4US6HVUg/c/v8Hj0wU/XUuhicr8=",
    serverFinal: "v=ViP32igdBg0ZsrnbYgcqx+22TyOLVERvSjHv8tRjivI=",
  },
];

export const exchanges: readonly Exchange[] = [rfc7677, ...derived];

/** Passes a challenge to an exchange and returns its token as text. */
export async function respond(exchange: SaslExchange, challenge: string | null): Promise<string> {
  const { token } = await exchange.respond(challenge === null ? null : encode(challenge));
  return new TextDecoder().decode(token);
}

export function encode(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}
