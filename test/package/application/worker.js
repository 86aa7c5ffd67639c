// For Cloudflare Workers. `workerd test` calls `test`, which sends HTTP requests to `fetch`.

import { connectCluster, Metadata } from "kafka-wire";
import { checkBroker, checkVectors } from "./checks.js";

/** @param options Empty with `nodejs_compat`, and otherwise a dialer. */
export function createWorker(options) {
  const connect = ({ bootstrapServers }) => connectCluster({ ...options, bootstrapServers });
  const call = (client) =>
    client.call(Metadata, { topics: [] }).then(() => "ok", ({ reason }) => reason);
  let shared;

  class Owner {
    constructor(_state, env) {
      this.client = connect(env);
    }

    async fetch() {
      return new Response(await call(await this.client));
    }
  }

  const worker = {
    async fetch({ url }, env) {
      if (url.endsWith("/durable")) return env.owner.get(env.owner.idFromName("one")).fetch(url);
      if (url.endsWith("/shared")) return new Response(await call(shared ??= await connect(env)));
      const client = await connect(env);
      return new Response(await call(client).finally(() => client.close()));
    },

    async test(_controller, env) {
      const codecs = await checkBroker(await connect(env));
      const get = async (path) => (await env.self.fetch(`http://worker/${path}`)).text();
      const getMany = async (
        path,
      ) => [...new Set(await Promise.all(Array.from({ length: 30 }, () => get(path))))];
      const requests = {
        own: await getMany("own"),
        shared: [await get("shared"), ...await getMany("shared")],
        durable: [await get("durable"), ...await getMany("durable")],
      };
      console.log(JSON.stringify({ vectors: checkVectors(env.vectors), codecs, requests }));
    },
  };
  return { worker, Owner };
}
