/** Halves a timer that a part of a wait cites. */

/** Halves each number in the value. It rounds down unless that gives 0, because many timers take no fractions. */
export function halve(value: string): string | number {
  const text = value.replaceAll(/\d+(?:\.\d+)?/g, (digits) => {
    const half = Number(digits) / 2;
    return String(Math.floor(half) || half);
  });
  return Number(text) || text;
}

/** The path of a client's timer for each workload of its service. All must change, because they share its messages. */
export function listSharedPaths(path: string, workloads: readonly string[]): readonly string[] {
  const own = workloads.find((name) => path.startsWith(`workloads.${name}.`));
  if (own === undefined) return [path];
  return workloads.map((name) => `workloads.${name}${path.slice(`workloads.${own}`.length)}`);
}
