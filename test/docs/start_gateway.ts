import { Program } from "../support/program.ts";

/** Starts the example gateway on a free port. */
export async function startGateway(tenant: string, upstream: string, ...pods: readonly string[]) {
  const program = Program.startExample("gateway/main.ts", tenant, upstream, "0", ...pods);
  const bootstrapServers = (await program.nextLine()).split(" ").at(-1)!;
  return { program, bootstrapServers, port: Number(bootstrapServers.split(":")[1]) };
}
