/** Helpers for periods of a run. */
import type { ReplaySpan } from './replay.ts';

export function covers({ fromUs, toUs }: ReplaySpan, us: number): boolean {
  return fromUs <= us && us < toUs;
}

/** The times before `endUs` at which one of the ranges begins or ends, in order, beginning with 0. */
function listChangeTimes(ranges: readonly ReplaySpan[], endUs: number): readonly number[] {
  const times = new Set([0, ...ranges.flatMap(({ fromUs, toUs }) => [fromUs, toUs])]);
  return [...times].filter((us) => us < endUs).toSorted((a, b) => a - b);
}

/** The periods in which `valueAt` stays the same and is not null. It may change only where the ranges do. */
export function findPeriods<Value>(
  ranges: readonly ReplaySpan[],
  endUs: number,
  valueAt: (us: number) => Value | null,
): readonly (ReplaySpan & { readonly value: Value })[] {
  const periods: { fromUs: number; toUs: number; readonly value: Value }[] = [];
  let lastKey = 'null';
  for (const us of listChangeTimes(ranges, endUs)) {
    const value = valueAt(us);
    const key = JSON.stringify(value);
    if (key === lastKey) continue;
    if (lastKey !== 'null') periods.at(-1)!.toUs = us;
    if (value !== null) periods.push({ fromUs: us, toUs: endUs, value });
    lastKey = key;
  }
  return periods;
}

export function findLongest<Stretch extends ReplaySpan>(ranges: readonly Stretch[]): Stretch | undefined {
  return ranges.toSorted((a, b) => b.toUs - b.fromUs - (a.toUs - a.fromUs))[0];
}

/** The ranges in order. Ranges that touch or overlap are joined. */
export function joinSpans(ranges: readonly ReplaySpan[]): readonly ReplaySpan[] {
  const all: { fromUs: number; toUs: number }[] = [];
  for (const { fromUs, toUs } of ranges.toSorted((a, b) => a.fromUs - b.fromUs)) {
    const last = all.at(-1);
    if (last !== undefined && fromUs <= last.toUs) last.toUs = Math.max(last.toUs, toUs);
    else all.push({ fromUs, toUs });
  }
  return all;
}
