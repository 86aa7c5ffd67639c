/** Like `array.map`, but returns the array itself if `map` returns every element unchanged. */
export function mapIfChanged(
  array: readonly unknown[],
  map: (element: unknown) => unknown,
): readonly unknown[] {
  let copy: unknown[] | undefined;
  for (let i = 0; i < array.length; i++) {
    const element = map(array[i]);
    if (element !== array[i]) (copy ??= array.slice())[i] = element;
  }
  return copy ?? array;
}
