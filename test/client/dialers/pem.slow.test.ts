import { expect, it } from "vitest";
import { readPem } from "../../support/pem.ts";
import { runDeno } from "./run.ts";

it("socketDialer on Deno accepts PEM whose lines end with spaces", async () => {
  const [ca, cert, key] = (["ca", "cert", "key"] as const)
    .map((name) => readPem(name).replaceAll("\n", " \t\r\n"));
  const input = JSON.stringify({ ca, cert, key });
  expect(await runDeno("test/client/dialers/pem_program.ts", input)).toBe("accepted\n");
});
