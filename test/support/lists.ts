/** Returns the integers from `start`, by default 0, up to but not including `end`. */
export function range(...bounds: [end: number] | [start: number, end: number]): number[] {
  const [start, end] = bounds.length === 1 ? [0, bounds[0]] : bounds;
  return Array.from({ length: end - start }, (_, i) => start + i);
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
