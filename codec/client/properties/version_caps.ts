import {
  aString,
  findOptionIssues,
  invalidOption,
  throwOnErrors,
} from "../../protocol/options/validate.ts";
import { SHARED_OPTIONS } from "../connection/options.ts";
import { type Option, property, settingError } from "../machine/options.ts";

/**
 * Parses `max.api.versions`. The `maxApiVersions` option is an object, but in a file the property
 * is a comma-separated list. So `toClientOptions` uses this declaration instead of the one in
 * `SHARED_OPTIONS`.
 */
export const VERSION_CAPS_PROPERTY: Option = /* @__PURE__ */ (() => {
  const convert = (list: string, name: string) => {
    const entries = new Map<string | undefined, number>();
    for (const entry of list === "" ? [] : list.split(",")) {
      const [, api, version] = /^\s*(\w+)\s*:\s*(\d+)\s*$/.exec(entry) ?? [];
      if (!api) throwOnErrors([invalidOption(name, "a list such as JoinGroup:5,Fetch:11", list)]);
      if (entries.has(api)) throwOnErrors([settingError("SYNTAX", name, `${api} appears twice`)]);
      entries.set(api, Number(version));
    }
    const caps = Object.fromEntries(entries);
    throwOnErrors(findOptionIssues(caps, SHARED_OPTIONS.maxApiVersions.fields!, name));
    return caps;
  };
  return property("max.api.versions", { ...aString, convert });
})();
