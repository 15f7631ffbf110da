/** What the answer checker reports. */

/** A claim of an answer that the journal contradicts, or an effect that the answer omits. */
export interface Violation {
  /** The class of the violation, without names and numbers, such as `wrong count: lost`. */
  readonly kind: string;
  /** The sentence, table cell or field concerned. */
  readonly claim: string;
  readonly problem: string;
}

/** The values that the journal allows. The bounds differ where the records leave room, and are equal otherwise. */
export interface AllowedRange {
  readonly min: number;
  readonly max: number;
}

export function exactly(value: number): AllowedRange {
  return { min: value, max: value };
}

export function contains({ min, max }: AllowedRange, value: number, rounding = 0): boolean {
  return value >= min - rounding && value <= max + rounding;
}

/** The ranges nearest to a value, for a problem's text: `12 or 14 to 15`. */
export function nearestText(ranges: readonly AllowedRange[], value: number): string {
  const distance = ({ min, max }: AllowedRange): number => Math.max(min - value, value - max);
  const texts = ranges
    .toSorted((a, b) => distance(a) - distance(b))
    .map(({ min, max }) => [...new Set([min, max].map((bound) => Number(bound.toFixed(2))))].join(' to '));
  return [...new Set(texts)].slice(0, 3).join(' or ') || 'none';
}

/** The largest value, or 0. Unlike `Math.max(...values)`, it takes lists of any length. */
export function largest(values: readonly number[]): number {
  return values.reduce((most, value) => Math.max(most, value), 0);
}
