#!/usr/bin/env bash
# Packs the npm package, installs it into an empty project and uses it there as an application would.
set -euo pipefail
cd "$(dirname "$0")/../.."
export PATH="$PWD/node_modules/.bin:$PATH"
root=$PWD
node_types=$(node -p 'require("./package.json").devDependencies["@types/node"]')
project=$(mktemp -d)
trap 'rm -rf "$project"' EXIT

npm pack --silent --pack-destination "$project"
cd "$project"
echo '{ "private": true, "type": "module" }' >package.json
npm install --silent --ignore-scripts ./*.tgz
cp "$root/test/package/consumer.ts" main.ts

echo "The tools are shipped as bundles only, with their licence notices"
package=node_modules/kafka-wire
[ ! -e $package/codec ]
grep -q 'MIT License' $package/dist/kafka-wire.js
grep -q 'MIT License' $package/dist/inspector/index.html
node_modules/.bin/kafka-wire decode "$root/codec/tools/cli/example.pcap" >decoded.txt
grep -q BrokerRegistration decoded.txt

echo "Every entry point loads in Node"
node --input-type=module -e '
  import { readFileSync } from "node:fs";
  const { exports } = JSON.parse(readFileSync(process.argv[1]));
  for (const subpath of Object.keys(exports)) await import(`kafka-wire${subpath.slice(1)}`);
' "$root/deno.json"

echo "The declarations compile with the DOM's types and with Node's"
check_types() { tsc --ignoreConfig --noEmit --strict --skipLibCheck false "$@" main.ts; }
check_types --target es2022 --lib es2022,dom --module nodenext
check_types --target es2022 --lib es2022,dom --module esnext --moduleResolution bundler
npm install --silent --ignore-scripts "@types/node@$node_types"
check_types --target es2022 --lib es2022 --types node --module nodenext
check_types --target esnext --lib esnext --types node --module nodenext
deno check --no-config --node-modules-dir=manual main.ts

echo "The application runs"
esbuild main.ts --format=esm --outfile=main.js --log-level=warning
node main.js

echo "A bundle with one decoder stays small"
size=$(echo 'export { decodeMetadataResponse } from "kafka-wire/messages/metadata";' |
  esbuild --bundle --minify --format=esm --target=es2022 | gzip -9n | wc -c)
echo "decodeMetadataResponse: $size bytes"
[ "$size" -le 4000 ]
