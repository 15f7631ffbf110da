/**
 * Up to `cap` of the numbers below `count`, in order. The first half are the first numbers. The others are spread
 * evenly up to the last number.
 */
export function sampleEvenly(count: number, cap: number): readonly number[] {
  const first = count <= cap ? count : cap >> 1;
  return Array.from({ length: Math.min(cap, count) }, (_, nth) =>
    nth < first
      ? nth
      : // The division comes last: a rounded step would lead past the last number.
        first + Math.ceil(((nth - first + 1) * (count - first)) / (cap - first)) - 1,
  );
}
