/**
 * Returns the lines of a text table. A column whose cells are all empty is omitted.
 *
 * @param alignment One letter for each column: `l` for left or `r` for right.
 */
export function formatTable(
  rows: readonly (readonly string[])[],
  alignment: string,
  headings?: readonly string[],
): string[] {
  const lines = headings ? [headings, ...rows] : rows;
  const columns = [...alignment]
    .map((side, index) => {
      const width = lines.reduce((max, line) => Math.max(max, countCharacters(line[index]!)), 0);
      return { side, index, width };
    })
    .filter(({ index }) => rows.some((row) => row[index] !== ""));
  return lines.map((line) =>
    columns.map(({ side, index, width }) => {
      const cell = line[index]!;
      const padding = " ".repeat(width - countCharacters(cell));
      return side === "r" ? padding + cell : cell + padding;
    }).join("  ").trimEnd()
  );
}

function countCharacters(text: string): number {
  return [...text].length;
}
