import type { OptionIssue } from "../../protocol/options/options_error.ts";
import { anArrayOf, aString, either, throwOnErrors } from "../../protocol/options/validate.ts";
import { quote } from "../../protocol/wire/escape.ts";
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
 * @param setting The name of the option or property, for the issues.
 */
export function parseBootstrapList(
  list: string | readonly string[],
  setting: string,
): { readonly addresses: readonly Endpoint[]; readonly issues: readonly OptionIssue[] } {
  const addresses = new Map<string, Endpoint>();
  const issues: OptionIssue[] = [];
  for (const [index, text] of [list].flat().join(",").split(",").entries()) {
    // Hide the credentials of an entry such as "user:password@host:9092" from the error message.
    const entry = text.trim().replace(/^.*@/s, "…@");
    if (entry === "") continue;
    const parsed = parseAddress(entry);
    if ("host" in parsed) {
      addresses.set(`${parsed.host.toLowerCase()}:${parsed.port}`, parsed);
    } else {
      issues.push(
        settingError(parsed.code, setting, `entry ${index}, ${quote(entry)}, ${parsed.problem}`),
      );
    }
  }
  if (addresses.size + issues.length === 0) {
    issues.push(settingError("REQUIRED", setting, "the list is empty; add at least one host:port"));
  }
  return { addresses: [...addresses.values()], issues };
}

function parseAddress(entry: string): Endpoint | { code: string; problem: string } {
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
