import type { OptionIssue } from "../../protocol/options/options_error.ts";
import { anArrayOf, aString, either, throwOnErrors } from "../../protocol/options/validate.ts";
import { mayHaveCredentials } from "../machine/address.ts";
import { type Option, settingError } from "../machine/options.ts";
import type { Endpoint } from "../redirect/decision.ts";
import { isPort, parseHost, splitHostPort } from "../redirect/host.ts";

export const aBootstrapList: Option = /* @__PURE__ */ (() => ({
  ...either(aString, anArrayOf(aString)),
  secret: true, // It can contain pasted credentials.
  convert(list: string | readonly string[], name: string) {
    throwOnErrors(parseBootstrapList(list, name).issues);
    return list;
  },
}))();

/**
 * Parses `bootstrap.servers` or `bootstrap.controllers`. An entry is `host:port` or `[IPv6]:port`.
 * As in Kafka, a scheme such as `SSL://` is ignored. Empty and duplicate entries are skipped.
 *
 * An invalid entry is reported by its position in the list, and never by its text, which could be a
 * secret that was pasted by mistake. Masking is not enough: once a password has been split at a
 * comma, its first half looks just like a host without a port.
 *
 * @param setting The name of the option or property, which the reported issues mention.
 */
export function parseBootstrapList(
  list: string | readonly string[],
  setting: string,
): { readonly addresses: readonly Endpoint[]; readonly issues: readonly OptionIssue[] } {
  const addresses = new Map<string, Endpoint>();
  const issues: OptionIssue[] = [];
  const entries = [list].flat().join(",").split(",").map((text) => text.trim());
  for (const [index, entry] of entries.entries()) {
    if (entry === "") continue;
    const parsed = parseAddress(entry);
    if ("host" in parsed) {
      addresses.set(`${parsed.host.toLowerCase()}:${parsed.port}`, parsed);
    } else {
      const subject = entries.length > 1 ? `entry ${index + 1} of ${entries.length}` : "the value";
      issues.push(settingError(parsed.code, setting, `${subject} ${parsed.problem}`));
    }
  }
  if (addresses.size + issues.length === 0) {
    issues.push(settingError("REQUIRED", setting, "the list is empty; add at least one host:port"));
  }
  return { addresses: [...addresses.values()], issues };
}

function parseAddress(entry: string): Endpoint | { code: string; problem: string } {
  if (mayHaveCredentials(entry)) {
    const problem = "looks like a connection string or a URL with credentials; use only host:port";
    return { code: "BAD_HOST", problem };
  }
  const [host, port] = splitHostPort(entry.replace(/^[\w.+-]*:\/\//, ""));
  if (port === undefined) {
    return { code: "NO_PORT", problem: "is not of the form host:port or [IPv6 address]:port" };
  }
  if (!/^\d+$/.test(port) || !isPort(Number(port))) {
    return { code: "BAD_PORT", problem: "needs a port from 1 to 65535" };
  }
  const parsed = parseHost(host);
  if (typeof parsed !== "string") return { host: parsed.dial, port: Number(port) };
  const kind = parsed === "BAD_IPV4" ? "IPv4 address" : "host name";
  return { code: parsed, problem: `has no valid ${kind}` };
}
