/** Returns the CPU ratio of each case of the clients on Node, from the performance page. */
export function readClientRatios(page: string): { name: string; ratio: number }[] {
  const table = /^## Producers and consumers\n.*?^\| Case \| Node \|(.*?)\n\n/ms.exec(page)?.[1];
  if (!table) throw new Error("The performance page has no table of the clients on Node");
  return table.split("\n").slice(2).map((row) => {
    const [, name, , ratio] = row.split("|").map((cell) => cell.replaceAll("*", "").trim());
    return { name: name!, ratio: parseFloat(ratio!) };
  });
}
