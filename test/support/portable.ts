// Stands in for "vitest" where vitest does not run: `deno test` (import map in deno.json)
// and engine bundles (esbuild --alias:vitest=./test/support/portable.ts).
import {
  ASYMMETRIC_MATCHERS_OBJECT,
  chai,
  type ExpectStatic,
  GLOBAL_EXPECT,
  JestAsymmetricMatchers,
  JestChaiExpect,
  JestExtend,
  setState,
} from "@vitest/expect";

type Body = () => unknown;
type Case = { name: string; body: Body };
type Global = {
  Deno?: {
    test?: (name: string, body: () => Promise<void>) => void;
    bench?: (name: string, body: () => void) => void;
  };
  [ASYMMETRIC_MATCHERS_OBJECT]?: object;
  [GLOBAL_EXPECT]?: unknown;
};
const g = globalThis as unknown as Global;

chai.use(JestExtend);
chai.use(JestChaiExpect);
chai.use(JestAsymmetricMatchers);
export const expect: ExpectStatic = Object.assign(
  (value: unknown, message?: string) => chai.expect(value, message),
  chai.expect,
  g[ASYMMETRIC_MATCHERS_OBJECT],
) as unknown as ExpectStatic;
g[GLOBAL_EXPECT] = expect;
setState({ assertionCalls: 0, isExpectingAssertions: false } as never, expect);

/** Cases registered so far where no native runner takes them. */
export const cases: Case[] = [];
let path: string[] = [];

export function describe(name: string, body: Body): void {
  const outer = path;
  path = [...outer, name];
  try {
    body();
  } finally {
    path = outer;
  }
}

export function it(name: string, body: Body): void {
  const full = [...path, name].join(" > ");
  const native = g.Deno?.test;
  if (native) native(full, async () => void (await body()));
  else cases.push({ name: full, body });
}
export const test: typeof it = it;

/** Under Deno, `deno bench` runs the vitest benches too; elsewhere they are skipped. */
export function bench(name: string, body: Body): void {
  g.Deno?.bench?.([...path, name].join(" > "), () => void body());
}

/** Runs the registered cases; the counts are the result. */
export async function run(
  log: (line: string) => void,
): Promise<{ passed: number; failed: number }> {
  let passed = 0, failed = 0;
  for (const c of cases) {
    try {
      await c.body();
      passed++;
    } catch (e) {
      failed++;
      log(`FAIL ${c.name}: ${e instanceof Error ? e.message : String(e)}`);
    }
  }
  return { passed, failed };
}
