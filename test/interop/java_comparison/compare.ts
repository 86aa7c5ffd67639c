import type { Observation } from "./interpreter.ts";
import type { Scenario } from "./steps.ts";

/**
 * Returns the steps with what each side has shown, and whether that is as it must be: the same on
 * both sides, or exactly the pinned difference.
 */
export function compare(
  { steps }: Scenario,
  java: readonly Observation[],
  ours: readonly Observation[],
): { readonly problems: string[]; readonly transcript: string } {
  const problems: string[] = [];
  const lines = steps.flatMap(({ differs, mayFail, ...step }, i) => {
    const [left, right] = [java[i]!, ours[i]!];
    const title = `${i + 1}. ${JSON.stringify(step).slice(0, 200)}`;
    let problem: string | undefined;
    if (differs) {
      if (left.text === right.text) problem = "the pinned difference no longer occurs";
      else if (left.text !== differs.java || right.text !== differs.ours) {
        problem = "the difference is not the pinned one";
      }
    } else if (left.text !== right.text) problem = "the sides differ";
    else if (!mayFail && /\berror [A-Z]/.test(left.text)) problem = "both sides have failed";
    if (!problem) return [title, `     ${left.text}${differs ? ` | ${right.text}` : ""}`];
    problems.push(`Step ${i + 1} (${step.do}): ${problem}`);
    const format = ({ text, errorMessage }: Observation) =>
      errorMessage ? `${text} (${errorMessage})` : text;
    return [title, `  !! Java: ${format(left)}`, `  !! Ours: ${format(right)}`];
  });
  return { problems, transcript: lines.join("\n") };
}
