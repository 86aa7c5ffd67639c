/**
 * Redirect rules (`broker.redirector`), which make a client connect to an address other than the
 * one that a broker advertises.
 *
 * @module
 */
export type {
  AnyRedirector,
  Endpoint,
  RedirectDecision,
  RedirectInput,
  Redirector,
  RedirectResult,
  RedirectRule,
  RedirectRules,
  RedirectTarget,
} from "./decision.ts";
export { explainRedirect } from "./evaluate.ts";
export { parseRedirector } from "./parse.ts";
