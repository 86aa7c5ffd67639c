// Runs the golden vectors and calls to a broker on every supported runtime.

import { build as esbuild } from "esbuild";
import { createRequire } from "node:module";
import process from "node:process";
import { build as vite } from "vite";
import { describe, expect, it } from "vitest";
import { startCluster } from "../../codec/testing/mod.ts";
import { goldenBodies } from "../support/golden.ts";
import { toHex } from "../support/hex.ts";
import { normalizeJson } from "../support/json_text.ts";
import { createPage, openPage } from "./browser.ts";
import { Project, TOOLCHAINS } from "./project.ts";

const EXPECTED = { vectors: 9_724, codecs: ["none", "gzip", "snappy", "lz4"] };

const require = createRequire(`${TOOLCHAINS}/`);
const project = await Project.create();
const { folder } = project;

const files = ["kafka-4.4", "kafka-3.9", "kafka-2024-10", "pod"];
const vectors = (await Promise.all(files.map(goldenBodies))).flat()
  .map(({ body, json, ...rest }) => ({ ...rest, hex: toHex(body), json: normalizeJson(json) }));
project.write("vectors.json", JSON.stringify(vectors));

describe("the installed package", () => {
  for (const major of [20, 22, 24]) {
    it(`works on Node ${major}`, async () => {
      const node = process.env[`NODE_${major}`] ?? process.execPath;
      const hint = `Set NODE_${major} to the path of Node ${major}`;
      expect(await project.run(node, "--version"), hint).toContain(`v${major}.`);
      expect(JSON.parse(await project.run(node, "server.js"))).toEqual(EXPECTED);
    });
  }

  it("works on Deno", async () => {
    const output = await project.run("deno", "run", "-RNS", "server.js");
    expect(JSON.parse(output)).toEqual(EXPECTED);
  });

  it("works on Bun", async () => {
    // Without its install script, the `bun` package does not link the binary of this platform.
    const architecture = process.arch === "arm64" ? "aarch64" : process.arch;
    const bun = `${TOOLCHAINS}/@oven/bun-${process.platform}-${architecture}/bin/bun`;
    expect(JSON.parse(await project.run(bun, "server.js"))).toEqual(EXPECTED);
  });

  it("works on workerd, over TCP", async () => {
    const contents = `import { connect } from "cloudflare:sockets";
      import { createWorker } from "./worker.js";
      export default createWorker(connect);`;
    await esbuild({
      stdin: { contents, resolveDir: folder },
      bundle: true,
      format: "esm",
      external: ["cloudflare:sockets"],
      outfile: `${folder}/worker_bundle.js`,
    });
    await using kafka = await startCluster({ brokers: 3, topics: [{ name: "orders" }] });
    project.write(
      "workerd.capnp",
      `using Workerd = import "/workerd/workerd.capnp";
      const config :Workerd.Config = (services = [
        (name = "internet", network = (allow = ["local"])),
        (name = "main", worker = (
          modules = [(name = "main.js", esModule = embed "worker_bundle.js")],
          compatibilityDate = "2025-01-01",
          bindings = [
            (name = "vectors", json = embed "vectors.json"),
            (name = "bootstrapServers", text = "${kafka.bootstrapServers}")]))]);`,
    );
    const output = await project.run(require("workerd").default, "test", "workerd.capnp");
    expect(output).toContain(JSON.stringify(EXPECTED));
  });

  for (const browser of ["Chromium", "Firefox"] as const) {
    it(`works in ${browser} without a bundler`, async () => {
      const imports = Object.fromEntries(
        ["client", "json", "messages", "records", "testing"]
          .map((entry) => [`kafka-wire/${entry}`, `/node_modules/kafka-wire/dist/esm/${entry}.js`]),
      );
      const scripts = `<script type="importmap">${JSON.stringify({ imports })}</script>
        <script type="module" src="/page.js"></script>`;
      project.write("plain.html", createPage(scripts));
      expect(await openPage(browser, folder, "plain.html")).toEqual(EXPECTED);
    });
  }

  it("works in a page that Vite has built", async () => {
    project.write("index.html", createPage('<script type="module" src="/page.js"></script>'));
    await vite({ root: folder, base: "./", configFile: false, logLevel: "error" });
    expect(await openPage("Chromium", folder, "dist/index.html")).toEqual(EXPECTED);
  });

  it("works in a page that webpack has built", async () => {
    const options = {
      mode: "production",
      context: folder,
      entry: "./page.js",
      output: { path: folder, filename: "webpack_bundle.js" },
      optimization: { minimize: false },
      performance: false,
    };
    const report = await new Promise((resolve, reject) => {
      require("webpack")(options, (error: Error | null, stats: { toJson(): unknown }) => {
        if (error) reject(error);
        else resolve(stats.toJson());
      });
    });
    expect(report).toMatchObject({ errors: [], warnings: [] });
    project.write("webpack.html", createPage('<script src="/webpack_bundle.js"></script>'));
    expect(await openPage("Chromium", folder, "webpack.html")).toEqual(EXPECTED);
  });
});
