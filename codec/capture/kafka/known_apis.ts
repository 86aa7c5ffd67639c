// Extends the table of Kafka's APIs with those that were generated from the caller's own schemas.

import { type ApiInfo, findApi } from "../../protocol/frame/mod.ts";
import type { Registry } from "../../protocol/wire/mod.ts";

const customApis = /* @__PURE__ */ new WeakMap<Registry, ReadonlyMap<number, ApiInfo>>();

/** Like `findApi`, but includes the APIs and the newer versions that only the registry has. */
export function findKnownApi(apiKey: number, registry: Registry): ApiInfo | undefined {
  let apis = customApis.get(registry);
  if (apis === undefined) {
    apis = listCustomApis(registry);
    customApis.set(registry, apis);
  }
  return apis.get(apiKey) ?? findApi(apiKey);
}

function listCustomApis({ codecs }: Registry): ReadonlyMap<number, ApiInfo> {
  const apis = new Map<number, ApiInfo>();
  for (const { type, apiKey, name, minVersion, maxVersion, flexibleFrom } of codecs) {
    if (type !== "request" || apiKey === null) continue;
    const api = findApi(apiKey);
    if (api && api.maxVersion >= maxVersion) continue;
    const identity = api ?? { key: apiKey, name: name.replace(/Request$/, ""), minVersion };
    apis.set(apiKey, { ...identity, maxVersion, flexibleFrom });
  }
  return apis;
}
