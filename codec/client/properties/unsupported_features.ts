import type { OptionIssue } from "../../protocol/options/options_error.ts";
import { settingError, type Values } from "../machine/options.ts";
import { getProperty, type Properties } from "./properties.ts";

/**
 * Returns an issue for each property that turns on a feature which only Java's clients have. It is
 * reported only if the feature would affect a client with these options.
 */
export function findUnsupportedFeatures(properties: Properties, options: Values): OptionIssue[] {
  const issues: OptionIssue[] = [];
  const requireDefault = (name: string, defaultText: string, message: string) => {
    if ((getProperty(properties, name)?.toLowerCase() ?? defaultText) === defaultText) return;
    issues.push(settingError("UNSUPPORTED", name, message));
  };
  const { topics, transactionalId } = options;
  if (Array.isArray(topics) && topics.some((topic) => typeof topic !== "string")) {
    const message = "a pattern never matches an internal topic. Remove the property, and list " +
      "such a topic by its name";
    requireDefault("exclude.internal.topics", "true", message);
  }
  if (transactionalId !== undefined) {
    const message = "two-phase commit (KIP-939) is not supported. Remove the property to use " +
      "ordinary transactions, which time out";
    requireDefault("transaction.two.phase.commit.enable", "false", message);
  }
  return issues;
}
