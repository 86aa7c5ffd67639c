// npm run build: imports in dist name the .js beside them, in the files whose ending is the argument. Compilers leave
// them as they are in the sources. Both names are equally long, so source maps stay right.

const [ending = ""] = Deno.args;

let changed = 0;
for await (const file of filesIn("dist")) {
  const text = await Deno.readTextFile(file);
  const rewritten = text.replace(/(from |import ?\(?)"(\.{1,2}\/[^"]+)\.ts"/g, '$1"$2.js"');
  if (rewritten === text) continue;
  await Deno.writeTextFile(file, rewritten);
  changed++;
}
if (changed === 0) throw new Error("Cannot rewrite: expected imports of .ts files in dist");

async function* filesIn(folder: string): AsyncGenerator<string> {
  for await (const { name, isDirectory } of Deno.readDir(folder)) {
    const path = `${folder}/${name}`;
    if (isDirectory) yield* filesIn(path);
    else if (name.endsWith(ending)) yield path;
  }
}
