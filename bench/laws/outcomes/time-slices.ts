/** Arithmetic on periods, for the waits in clients' histories. */
export type TimeSlice = readonly [fromUs: number, untilUs: number];

export function listGaps(timesUs: readonly number[], endUs: number): readonly TimeSlice[] {
  const edgesUs = [0, ...timesUs.filter((timeUs) => timeUs < endUs), endUs];
  return edgesUs.slice(1).map((untilUs, nth) => [edgesUs[nth]!, untilUs]);
}

export function shift(slices: readonly TimeSlice[], byUs: number): readonly TimeSlice[] {
  return slices.map(([fromUs, untilUs]) => [fromUs + byUs, untilUs + byUs]);
}

export function clip(slices: readonly TimeSlice[], [startUs, endUs]: TimeSlice): readonly TimeSlice[] {
  return slices
    .filter(([fromUs, untilUs]) => fromUs <= endUs && untilUs >= startUs)
    .map(([fromUs, untilUs]) => [Math.max(fromUs, startUs), Math.min(untilUs, endUs)]);
}

export function join(slices: readonly TimeSlice[], acrossUs: number): readonly TimeSlice[] {
  const joined: [number, number][] = [];
  for (const [fromUs, untilUs] of slices.toSorted((a, b) => a[0] - b[0])) {
    const last = joined.at(-1);
    if (last !== undefined && fromUs - last[1] <= acrossUs) last[1] = Math.max(last[1], untilUs);
    else joined.push([fromUs, untilUs]);
  }
  return joined;
}
