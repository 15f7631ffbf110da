/** Other ways to write quantities, such as `1m30s` or `600/min`. */
import { bandwidth, capacity, describeExcess, type Quantity, rate, share, size, time } from '../units.ts';

export interface QuantitySpelling {
  readonly quantity: Quantity;
  /** It has no flags, because the JSON Schema uses it too. */
  readonly pattern: RegExp;
  readonly examples: readonly string[];
  /** Writes a text that matches the pattern as the manual does. */
  readonly respell: (text: string) => string;
}

/** A pattern for the names of a unit, and its worth in the base unit. */
type UnitNames = readonly (readonly [names: string, worth: number])[];

const NUMBER = String.raw`\d{1,12}(?:\.\d{1,9})?`;

const TIME_UNITS: UnitNames = [
  ['[uµ]s|microseconds?', 1],
  ['ms|msecs?|millis|milliseconds?', 1e3],
  ['s|secs?|seconds?', 1e6],
  ['m|mins?|minutes?', 60e6],
  ['h|hrs?|hours?', 3600e6],
  ['d|days?', 86_400e6],
];

const SIZE_UNITS: UnitNames = [
  ['[Bb]|bytes?', 1],
  ['[Kk][Bb]', 1e3],
  ['MB|[Mm]b', 1e6],
  ['GB|[Gg]b', 1e9],
  ['TB|[Tt]b', 1e12],
  ['[Kk]iB?', 0x400],
  ['MiB?', 0x10_0000],
  ['GiB?', 0x4000_0000],
  ['TiB?', 0x100_0000_0000],
];

const BITS = '(?:bit|bit/s|bps)';
const BANDWIDTH_UNITS: UnitNames = [
  [BITS, 1],
  [`[Kk]${BITS}`, 1e3],
  [`[Mm]${BITS}`, 1e6],
  [`[Gg]${BITS}`, 1e9],
];

function joinUnits(units: UnitNames): string {
  return `(?:${units.map(([names]) => names).join('|')})`;
}

function findWorth(units: UnitNames, unit: string): number {
  return units.find(([names]) => new RegExp(`^(?:${names})$`).test(unit))![1];
}

/** Uses the largest unit that gives a whole number, or else one in which the number is not too long. */
function formatQuantity({ units, pattern }: Quantity, amount: number): string | undefined {
  const texts = Object.entries(units)
    .toSorted(([a, worthA], [b, worthB]) => worthB - worthA || b.length - a.length)
    .map(([unit, worth]) => `${amount / worth}${unit}`)
    .filter((text) => pattern.test(text));
  return texts.find((text) => !text.includes('.')) ?? texts[0];
}

function defineSum(
  quantity: Quantity,
  units: UnitNames,
  examples: readonly string[],
  termsMax = 1,
): QuantitySpelling {
  return {
    quantity,
    examples,
    pattern: new RegExp(`^(?:${NUMBER} ?${joinUnits(units)} ?){1,${termsMax}}$`),
    respell(text) {
      const terms = [...text.matchAll(/([\d.]+) ?([^\d ]+)/g)];
      const sum = terms.reduce(
        (total, [, number, unit]) => total + Number(number) * findWorth(units, unit!),
        0,
      );
      return formatQuantity(quantity, Math.round(sum)) ?? text;
    },
  };
}

export const TIME_UNIT = joinUnits(TIME_UNITS);

const RATE = new RegExp(`^(${NUMBER})(k?) ?(?:msgs?|messages)?(?: ?/ ?| ?per )(${TIME_UNIT})$`);

function respellRate(text: string): string {
  const [, number, thousands, unit] = RATE.exec(text)!;
  const perSecond = (Number(number) * (thousands ? 1e9 : 1e6)) / findWorth(TIME_UNITS, unit!);
  // A rate has nine decimals. Rounding up would fit one more message into a whole number of periods.
  const truncated = perSecond.toFixed(12).slice(0, -3);
  return `${truncated.replace(/\.?0*$/, '')}/s`;
}

export const QUANTITY_SPELLINGS: readonly QuantitySpelling[] = [
  defineSum(time, TIME_UNITS, ['1m30s', '90 sec', '2min', '1d'], 4),
  {
    quantity: time,
    // With a single colon, it could be hours or minutes.
    pattern: /^\d{1,3}:[0-5]\d:[0-5]\d$/,
    examples: ['00:01:30'],
    respell: (text) => `${text.split(':').reduce((sum, part) => sum * 60 + Number(part), 0)}s`,
  },
  defineSum(size, SIZE_UNITS, ['1KB', '1MiB', '200 bytes']),
  defineSum(capacity, SIZE_UNITS, ['2 GiB']),
  defineSum(bandwidth, BANDWIDTH_UNITS, ['10Mbps', '1 Gbit/s']),
  { quantity: rate, pattern: RATE, examples: ['600/min', '50 msg/s', '2k/s'], respell: respellRate },
  {
    quantity: share,
    pattern: new RegExp(`^${NUMBER} %$`),
    examples: ['5 %'],
    respell: (text) => text.replace(' ', ''),
  },
];

/** The text as the manual writes it, or unchanged if it is no other spelling of the quantity. */
export function respellQuantity(quantity: Quantity, text: string): string {
  if (quantity.pattern.test(text)) return text;
  const spelling = QUANTITY_SPELLINGS.find((each) => each.quantity === quantity && each.pattern.test(text));
  return spelling?.respell(text) ?? text;
}

/** For a text in a scenario that is not a valid quantity. */
export function describeWrongQuantity(quantity: Quantity, text: string, shown: string): string {
  const excess = describeExcess(quantity, text, (each) => respellQuantity(quantity, each));
  return excess === undefined
    ? `expected ${quantity.what} such as ${quantity.examples}, not ${shown}`
    : `the ${quantity.name} ${shown} is ${excess}`;
}

/** Also corrects what is not accepted, such as `1,5s` or `10S`. Undefined if the text is no such quantity. */
export function suggestQuantity(quantity: Quantity, text: string): string | undefined {
  // A comma before three digits may separate thousands, so only one or two digits count as decimals.
  const plain = text
    .trim()
    .replace(/[,;]$/, '')
    .replace(/,(?=\d{1,2}(?!\d))/, '.');
  // In a bandwidth, a capital B stands for bytes.
  const forms = [
    plain,
    plain.replaceAll(/\s/g, ''),
    ...(quantity === bandwidth ? [] : [plain.toLowerCase()]),
  ];
  return forms.map((form) => respellQuantity(quantity, form)).find((form) => quantity.pattern.test(form));
}
