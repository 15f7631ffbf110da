/** Compares versions of Kubernetes, the cluster operator and the chart, number by number. */

/** Whether a version such as `2.21.0` is `first` or newer. */
export function isFrom(version: string, first: string): boolean {
  const own = parseNumbers(version);
  const other = parseNumbers(first);
  for (let at = 0; at < Math.max(own.length, other.length); at++) {
    const difference = (own[at] ?? 0) - (other[at] ?? 0);
    if (difference !== 0) return difference > 0;
  }
  return true;
}

function parseNumbers(version: string): readonly number[] {
  return version
    .replace(/^v/, '')
    .split(/[.+-]/)
    .map((part) => Number.parseInt(part, 10) || 0);
}
