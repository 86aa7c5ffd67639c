interface Highlight {
  readonly name: string;
  /** The ratio with kafka-wire's defaults, and then with its best usage if that is better. */
  readonly ratios: readonly { value: number; isUnclear: boolean }[];
  /** The ratios as text. */
  readonly label: string;
}

/** Returns the cases of the performance page's first table, unless their rival was missing. */
export function readHighlights(page: string): Highlight[] {
  const table = /^\| Case \| kafka-wire \| Best rival \|(.*?)\n\n/ms.exec(page)?.[1];
  if (!table) throw new Error("The performance page has no table of the highlights");
  return table.split("\n").slice(2).flatMap((row) => {
    const [, name, , , ...cells] = row.split("|").map((it) => it.trim());
    const label = cells.filter((it) => it.endsWith("×")).join(" → ");
    const ratios = [...label.matchAll(/(≈?)([\d.]+)×/g)]
      .map(([, mark, value]) => ({ value: Number(value), isUnclear: mark !== "" }));
    return ratios.length > 0 ? { name: name!, ratios, label } : [];
  });
}
