interface ClientRatio {
  readonly name: string;
  readonly ratio: number;
  /** The ratio as the page shows it, with "≈" if it is within the spread between rounds. */
  readonly label: string;
}

/** Returns the CPU ratio of each case of the clients on Node, from the performance page. */
export function readClientRatios(page: string): ClientRatio[] {
  const table = /^## Producers and consumers\n.*?^\| Case \| Node \|(.*?)\n\n/ms.exec(page)?.[1];
  if (!table) throw new Error("The performance page has no table of the clients on Node");
  return table.split("\n").slice(2).map((row) => {
    const [, name, , cell] = row.split("|");
    const [label, ratio] = /≈?([\d.]+)×/.exec(cell!)!;
    return { name: name!.trim(), ratio: Number(ratio), label };
  });
}
