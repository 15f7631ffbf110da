/**
 * The scales at the right edge of rows with measured values: linear from zero for counts and bytes, and
 * logarithmic for latencies.
 */
import { formatBytes } from '../../sim/output/words/bytes.ts';

export interface Scale {
  /** The pixel for a value, from the top of the row. */
  readonly at: (value: number) => number;
  /** The values that have a line across the row, with their labels. */
  readonly ticks: readonly (readonly [value: number, label: string])[];
}

/** The pixels that stay free above the highest value, for its label, and below the lowest one. */
const HEADROOM = 10;
const FOOTROOM = 6;

/** The scale for counts from zero to `most`, with lines at zero, half and the end. */
export function countScale(heightPx: number, most: number): Scale {
  const end = chooseScaleEnd(most);
  const values = end === 1 ? [0, 1] : [0, end / 2, end];
  return {
    at: (value) => toY(value / end, heightPx),
    ticks: values.map((value) => [value, countWord(value)]),
  };
}

/** A burst is a value of this many times the rate that all but a twentieth of the active time stays below. */
const BURST_FACTOR = 4;

/** The highest of these rates, except for bursts, which would flatten the usual traffic. */
export function findUsualPeak(rates: readonly number[]): number {
  const sorted = rates.filter((rate) => rate > 0).toSorted((a, b) => a - b);
  const usual = sorted[Math.ceil(sorted.length * 0.95) - 1] ?? 0;
  return sorted.findLast((rate) => rate <= usual * BURST_FACTOR) ?? 0;
}

export function createBytesScale(heightPx: number, mostBytes: number): Scale {
  const { at, ticks } = countScale(heightPx, mostBytes);
  return { at, ticks: ticks.map(([bytes]) => [bytes, bytes === 0 ? '0' : formatBytes(bytes)]) };
}

const DECADES_MS = [0.001, 0.01, 0.1, 1, 10, 100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000, 100_000_000];

/** The scale for latencies in milliseconds, with a line at each power of ten. */
export function createLatencyScale(heightPx: number, leastMs: number, mostMs: number): Scale {
  const first = Math.max(
    0,
    DECADES_MS.findLastIndex((decade) => decade <= leastMs),
  );
  const last = DECADES_MS.findIndex((decade) => decade >= mostMs);
  const decades = DECADES_MS.slice(first, Math.max(first + 1, last === -1 ? DECADES_MS.length : last) + 1);
  const [lowest = 1] = decades;
  return {
    at: (ms) => toY(log10(ms / lowest) / (decades.length - 1), heightPx),
    ticks: decades.map((ms) => [ms, formatDecade(ms)]),
  };
}

function formatDecade(ms: number): string {
  if (ms < 1) return `${ms * 1000} µs`;
  return ms < 1000 ? `${ms} ms` : `${ms / 1000} s`;
}

function toY(share: number, heightPx: number): number {
  const bottom = heightPx - FOOTROOM;
  return bottom + share * (HEADROOM - bottom);
}

/** The end of a scale that starts at zero: the smallest round number from `value` on that can be halved. */
function chooseScaleEnd(value: number): number {
  let magnitude = 1;
  while (magnitude * 10 < value) magnitude *= 10;
  return ([1, 1.2, 1.6, 2, 3, 4, 5, 6, 8, 10].find((step) => step * magnitude >= value) ?? 10) * magnitude;
}

const SUFFIXES = ['', 'k', 'M', 'G', 'T'] as const;

function countWord(count: number): string {
  let value = count;
  let power = 0;
  if (count < 10_000) return String(count);
  for (; value >= 1000 && power < SUFFIXES.length - 1; value /= 1000) power += 1;
  return `${Number(value.toFixed(3))}${SUFFIXES[power]}`;
}

/** The logarithm to the base of 10, by squaring, because `Math.log10` may differ between machines. */
function log10(value: number): number {
  let whole = 0;
  let rest = value;
  for (; rest >= 10; rest /= 10) whole += 1;
  for (; rest < 1; rest *= 10) whole -= 1;
  let share = 0;
  for (let bit = 0.5; bit > 1e-7; bit /= 2) {
    rest *= rest;
    if (rest < 10) continue;
    rest /= 10;
    share += bit;
  }
  return whole + share;
}
