// For Cloudflare Workers. `workerd test` calls `test`, which sends HTTP requests to `fetch`.

import { connectCluster, connectConsumer, connectProducer, Metadata } from "kafka-wire";
import { checkBroker, checkRoundTrip, checkVectors } from "./checks.js";

/** How to connect and to use each kind of client. */
const KINDS = {
  cluster: {
    connect: connectCluster,
    use: (client) => client.call(Metadata, { topics: [] }),
  },
  producer: {
    connect: connectProducer,
    use: (producer) => producer.send({ topic: "orders", value: "paid" }),
  },
  consumer: {
    connect: (options) => connectConsumer({ ...options, topics: ["orders"] }),
    async use(consumer) {
      for await (const _ of consumer) break;
    },
  },
};

/** @param options Empty with `nodejs_compat`, and otherwise a dialer. */
export function createWorker(options) {
  const connect = (kind, { bootstrapServers }) =>
    KINDS[kind].connect({ ...options, bootstrapServers });
  const respond = async (promise) =>
    new Response(await promise.then(() => "ok", ({ reason }) => reason));
  const use = (kind, client) => respond(KINDS[kind].use(client));
  const shared = {};

  class Owner {
    constructor(_state, env) {
      this.env = env;
    }

    async fetch({ url }) {
      const [kind] = url.split("/").slice(-2);
      return use(kind, await (this.client ??= connect(kind, this.env)));
    }
  }

  const worker = {
    async fetch({ url }, env) {
      const [kind, scope] = url.split("/").slice(-2);
      if (scope === "durable") return env.owner.get(env.owner.idFromName(kind)).fetch(url);
      if (scope === "shared") return use(kind, shared[kind] ??= await connect(kind, env));
      if (scope === "close") return respond(shared[kind].close());
      const client = await connect(kind, env);
      return use(kind, client).finally(() => client.close());
    },

    async test(_controller, env) {
      const codecs = await checkBroker(await connect("cluster", env));
      const records = await checkRoundTrip({ ...options, bootstrapServers: env.bootstrapServers });
      const get = async (path) => (await env.self.fetch(`http://worker/${path}`)).text();
      const getMany = async (
        path,
      ) => [...new Set(await Promise.all(Array.from({ length: 30 }, () => get(path))))];
      const requests = {};
      for (const kind of Object.keys(KINDS)) {
        requests[kind] = {
          own: await getMany(`${kind}/own`),
          shared: [await get(`${kind}/shared`), ...await getMany(`${kind}/shared`)],
          close: await get(`${kind}/close`).catch(String),
          durable: [await get(`${kind}/durable`), ...await getMany(`${kind}/durable`)],
        };
      }
      const vectors = checkVectors(env.vectors);
      console.log(JSON.stringify({ vectors, codecs, records, requests }));
    },
  };
  return { worker, Owner };
}
