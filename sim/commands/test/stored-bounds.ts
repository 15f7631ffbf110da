/** Compares two values of an expectation, as a baseline stores them among its settings. */
import { amount, capacity, parseQuantity, time } from '../../scenario/units.ts';
import { respellQuantity } from '../../scenario/values/quantity-spellings.ts';

/** A side of a range. An exclusive side excludes its own value. */
interface RangeSide {
  readonly value: number;
  readonly isExclusive: boolean;
}

const FROM_ZERO: RangeSide = { value: 0, isExclusive: false };
const UNLIMITED: RangeSide = { value: Infinity, isExclusive: false };

/** Returns the items of a stored list such as `[a, b]`. A single value is one item. */
export function listItems(stored: string): readonly string[] {
  return /^\[.*\]$/s.test(stored) ? stored.slice(1, -1).split(', ').filter(Boolean) : [stored];
}

/**
 * True if each number that `is` allows is also allowed by `was`. Each has all conditions of one bound, such as `>= 1`
 * and `<= 5`. A condition that is no range, such as `= published`, is only kept by the same condition.
 */
export function isAtLeastAsTight(was: readonly string[], is: readonly string[], isWhole: boolean): boolean {
  const ranges = is.flatMap((each) => parseRange(each, isWhole) ?? []);
  return was.every((condition) => {
    const range = parseRange(condition, isWhole);
    if (range === null) return is.some((each) => each.replaceAll(' ', '') === condition.replaceAll(' ', ''));
    return (
      [FROM_ZERO, ...ranges.map(({ least }) => least)].some((side) => isWithin(side, range.least, 1)) &&
      [UNLIMITED, ...ranges.map(({ most }) => most)].some((side) => isWithin(side, range.most, -1))
    );
  });
}

/** True if `side` is at least as tight as `limit`. `inwards` is 1 for lower sides, and -1 for upper ones. */
function isWithin(side: RangeSide, limit: RangeSide, inwards: 1 | -1): boolean {
  if (side.value === limit.value) return side.isExclusive || !limit.isExclusive;
  return Math.sign(side.value - limit.value) === inwards;
}

function parseRange(condition: string, isWhole: boolean): { least: RangeSide; most: RangeSide } | null {
  if (condition === 'any') return { least: FROM_ZERO, most: UNLIMITED };
  const [, sign = '=', text = ''] = /^(<=|>=|==|=|<|>)?\s*(.+)$/.exec(condition.trim()) ?? [];
  const value = parseNumber(text.replaceAll(' ', ''));
  if (value === undefined) return null;
  const step = { '<': -1, '>': 1 }[sign] ?? 0;
  const side =
    isWhole && Number.isInteger(value)
      ? { value: value + step, isExclusive: false }
      : { value, isExclusive: step !== 0 };
  return { least: sign.startsWith('<') ? FROM_ZERO : side, most: sign.startsWith('>') ? UNLIMITED : side };
}

/** Parses a count, a size or a time. A time is returned in seconds, which is also what a bare number means. */
function parseNumber(text: string): number | undefined {
  if (text === 'none') return 0;
  if (/^\d+(?:\.\d+)?$/.test(text)) return Number(text);
  const us = parseQuantity(time, respellQuantity(time, text));
  if (us !== undefined) return us / 1_000_000;
  return parseQuantity(capacity, respellQuantity(capacity, text)) ?? parseQuantity(amount, text);
}
