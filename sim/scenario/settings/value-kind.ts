/**
 * Kinds of values for the keys in `rabbitmq-keys.ts`. A kind is a list of alternatives with `|` between them. Each
 * alternative is a literal word, a range of whole numbers (`0..255`, `1..`), or one of the names below.
 */

const kinds: ReadonlyMap<string, { readonly what: string; readonly pattern: RegExp }> = new Map([
  ['text', { what: 'a string', pattern: /^/ }],
  ['integer', { what: 'an integer', pattern: /^[+-]?\d+$/ }],
  ['float', { what: 'a number such as 1.5', pattern: /^[+-]?\d+(?:\.\d+)?$/ }],
  ['fraction', { what: 'a number between 0 and 1', pattern: /^0?\.\d*[1-9]\d*$/ }],
  ['bytes', { what: 'a number of bytes or a size such as 2MB', pattern: /^\d+(?:[KMG]B|[kmg]b)?$/ }],
  ['duration', { what: 'a duration such as 10s', pattern: /^(?:\d*\.?\d+(?:ms|[fwdhms]))+$/ }],
  ['address', { what: 'an address with a port', pattern: /^.+:\d{1,5}$/ }],
]);

const range = /^(\d*)\.\.(\d*)$/;

/** Description of the allowed values, for a wrong `value`; null if RabbitMQ accepts the value. */
export function describeAllowedValues(kind: string, value: string): string | null {
  const alternatives = kind.split('|');
  if (alternatives.some((each) => fits(each, value))) return null;
  const words = alternatives.map((each) => kinds.get(each)?.what ?? describeRange(each) ?? each);
  return words.length === 1 ? words.join('') : `one of ${words.join(', ')}`;
}

/** Whether RabbitMQ needs a decimal point in numbers of this kind. */
export function hasFraction(kind: string): boolean {
  return kind === 'float' || kind === 'fraction';
}

function fits(kind: string, value: string): boolean {
  const bounds = range.exec(kind);
  if (bounds === null) return kinds.get(kind)?.pattern.test(value) ?? kind === value;
  const [, least, most] = bounds;
  const number = /^\+?\d{1,15}$/.test(value) ? Number(value) : Number.NaN;
  return number >= Number(least) && (most === '' || number <= Number(most));
}

function describeRange(kind: string): string | undefined {
  const [, least = '', most = ''] = range.exec(kind) ?? [];
  if (least === '') return undefined;
  return most === '' ? `an integer of at least ${least}` : `an integer from ${least} to ${most}`;
}
