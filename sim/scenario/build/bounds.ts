/** Bounds of numbers in expectations: `0`, `"<= 3"`, `">= redelivered"`, `{ min: 1, max: 5 }`. */
import type { Bound } from '../expect-model.ts';
import { formatValue } from '../values/values.ts';
import { didYouMean } from '../text/suggest.ts';
import { amount, capacity, parseQuantity, type Quantity, time } from '../units.ts';
import type { WrittenBound } from '../schema/expect.ts';
import type { Checker } from '../checks/checker.ts';
import { describeWrongQuantity, respellQuantity, suggestQuantity } from '../values/quantity-spellings.ts';

export const COUNT_FORMS = 'write 0, "<= 3" or { min: 1, max: 5 }';
export const OUTAGE_FORMS = 'write "< 30s", { max: 2m } or 0';

/**
 * Builds the bounds. Invalid bounds are reported, with `forms` as the hint, and left out. `metrics` are the names that
 * may stand for a number.
 */
export function buildBounds(
  at: Checker,
  written: WrittenBound,
  metrics: readonly string[] = [],
  forms?: string,
): readonly Bound[] {
  if (typeof written === 'number') return [{ comparison: '=', than: written }];
  if (typeof written === 'string') {
    const [, sign = '=', than = ''] =
      /^(=|==|!=|<|<=|>|>=)?\s*(\S{1,60})$/.exec(written.slice(0, 100).trim()) ?? [];
    if (than === '')
      at.problem(`expected a number or a comparison such as "<= 3", not ${formatValue(written)}`, forms);
    return than === ''
      ? []
      : buildBound(at, (sign === '==' ? '=' : sign) as Bound['comparison'], than, metrics, forms);
  }
  const { min, max } = written;
  const bounds = [
    ...(min === undefined ? [] : buildBound(at.in('min'), '>=', min, metrics, forms)),
    ...(max === undefined ? [] : buildBound(at.in('max'), '<=', max, metrics, forms)),
  ];
  // Texts are only compared for the columns of the scorecard, so that older files stay valid.
  const [least, most] = forms === undefined ? [min, max] : bounds.map(({ than }) => than);
  if (typeof least === 'number' && typeof most === 'number' && least > most)
    at.in('max').problem('max must not be less than min', forms);
  return bounds;
}

/** Builds bounds on a number of bytes, which may have a unit: `"< 1.5GiB"`, `{ max: 500MB }`. */
export function buildByteBounds(at: Checker, written: WrittenBound): readonly Bound[] {
  const converted = convertUnits(at, written, capacity, Math.round);
  return converted === null ? [] : buildBounds(at, converted);
}

/** Builds bounds on a number of seconds, which may have a unit: `"< 30s"`, `{ max: 2m }`. */
export function buildTimeBounds(
  at: Checker,
  written: WrittenBound,
  metrics: readonly string[],
  forms?: string,
): readonly Bound[] {
  const converted = convertUnits(at, written, time, (us) => Math.round(us) / 1_000_000, forms);
  return converted === null ? [] : buildBounds(at, converted, metrics, forms);
}

/** A comparison, and all that follows it if that is a number with a unit, or a time such as `00:01:30`. */
const BOUND_WITH_UNIT = /^([<>=!]{0,2}\s{0,9}-?)(\d[^a-zµ:]{0,40}[a-zµ:].{0,100})$/i;

/** The bound with plain numbers in place of quantities; null if a unit is wrong. */
function convertUnits(
  at: Checker,
  written: WrittenBound,
  kind: Quantity,
  toNumber: (base: number) => number,
  forms?: string,
): WrittenBound | null {
  const wrong: string[] = [];
  const convert = <Value>(value: Value): Value | string =>
    typeof value !== 'string'
      ? value
      : value.trim().replace(BOUND_WITH_UNIT, (_, comparison: string, quantity: string) => {
          const base = parseQuantity(kind, respellQuantity(kind, quantity.replaceAll(' ', '')));
          if (base === undefined) wrong.push(quantity);
          return comparison + String(toNumber(base ?? 0));
        });
  const converted =
    typeof written === 'object' ? { min: convert(written.min), max: convert(written.max) } : convert(written);
  for (const quantity of wrong) {
    const meant = suggestQuantity(kind, quantity);
    at.problem(
      describeWrongQuantity(kind, quantity, formatValue(quantity)),
      meant === undefined ? forms : `write ${meant}`,
    );
  }
  return wrong.length === 0 ? converted : null;
}

function buildBound(
  at: Checker,
  comparison: Bound['comparison'],
  written: number | string,
  metrics: readonly string[],
  forms: string | undefined,
): readonly Bound[] {
  if (typeof written === 'number') return [{ comparison, than: written }];
  const text = written.trim();
  const many = /^-?\d{1,15}(\.\d{1,9})?$/.test(text) ? Number(text) : parseQuantity(amount, text);
  if (many !== undefined) return [{ comparison, than: many }];
  if (metrics.includes(text)) return [{ comparison, than: { figure: text } }];
  const what = metrics.length > 0 ? 'a number or a metric name' : 'a number';
  const hint = /^\d+(\.\d+)?[a-z]+$/.test(text) ? 'this metric is a count: omit the unit' : undefined;
  at.problem(`expected ${what}, not ${formatValue(text)}`, didYouMean(text, metrics) ?? forms ?? hint);
  return [];
}

/** Bounds as text for a failure message: `= 0`, `>= 1 and <= 5`. */
export function formatBounds(bounds: readonly Bound[]): string {
  return bounds
    .map(({ comparison, than }) => `${comparison} ${typeof than === 'number' ? than : than.figure}`)
    .join(' and ');
}
