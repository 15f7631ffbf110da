/** How values are spelled in `rabbitmq.conf`, where numbers without a unit are milliseconds, seconds or bytes. */
import type { Limit } from '../defaults.ts';
import type { LimitReading } from '../version.ts';
import { parseInformationUnit } from './sizes.ts';

export type ConfValue = string | number | boolean;

export interface ValueFormat<Value> {
  /** Completes "expected …" in the error for an invalid value. */
  readonly expected: string;
  /** Null: the value is invalid. Without `value`, it is valid and changes nothing. */
  read(written: ConfValue, bareUnit?: LimitReading['bareUnit']): { readonly value?: Value } | null;
  /** Undefined: the file needs no line. */
  write(value: Value): ConfValue | undefined;
}

/** The model holds the written number times `factor`. */
export function integer(expected: string, { min = 1, max = 1e12, factor = 1 } = {}): ValueFormat<number> {
  return {
    expected,
    read: (written) => {
      const number = /^\d{1,15}$/.test(String(written)) ? Number(written) : Number.NaN;
      return number >= min && number <= max ? { value: number * factor } : null;
    },
    write: (value) => Math.round(value / factor),
  };
}

export const positiveInteger = integer('a positive integer');
export const zeroForUnlimited = integer('an integer (0 for unlimited)', { min: 0 });
/** The model holds both in microseconds. */
export const milliseconds = integer('an integer number of milliseconds', { factor: 1_000 });
export const seconds = integer('an integer number of seconds', { min: 0, factor: 1_000_000 });

/** `infinity` leaves the field absent. */
export const countOrInfinity: ValueFormat<number> = {
  ...positiveInteger,
  expected: 'a positive integer or infinity',
  read: (written) => (written === 'infinity' ? {} : positiveInteger.read(written)),
};

/** Reads any of `words` as null, and writes null as `never`. */
export function orNever(
  format: ValueFormat<number>,
  words: readonly ConfValue[],
  never: ConfValue,
): ValueFormat<number | null> {
  return {
    expected: format.expected,
    read: (written) => (words.includes(written) ? { value: null } : format.read(written)),
    write: (value) => (value === null ? never : format.write(value)),
  };
}

export function allow<const Value extends ConfValue>(...values: readonly Value[]): ValueFormat<Value> {
  return {
    expected: values.length > 2 ? `one of ${values.join(', ')}` : values.join(' or '),
    read: (written) => {
      const value = values.find((each) => each === written);
      return value === undefined ? null : { value };
    },
    write: (value) => value,
  };
}

export const trueOrFalse = allow<boolean>(true, false);

export function text(expected: string): ValueFormat<string> {
  return {
    expected,
    read: (written) => (written === '' ? null : { value: String(written) }),
    write: (value) => value,
  };
}

export const bytes: ValueFormat<number> = {
  expected: 'a number of bytes or a size such as 2GB',
  read: (written, bareUnit) => {
    const value = parseInformationUnit(String(written), bareUnit);
    return value === undefined ? null : { value };
  },
  write: (value) => value,
};

export const fraction: ValueFormat<number> = {
  expected: 'a number between 0 and 1',
  read: (written) => (/^0?\.\d*[1-9]\d*$/.test(String(written)) ? { value: Number(written) } : null),
  write: formatDecimal,
};

export const absoluteLimit: ValueFormat<Limit> = {
  expected: bytes.expected,
  read: (written, bareUnit) => {
    const total = parseInformationUnit(String(written), bareUnit);
    return total === undefined ? null : { value: { kind: 'absolute', bytes: total } };
  },
  write: (limit) => (limit.kind === 'absolute' ? limit.bytes : undefined),
};

/** A larger share counts as `maxShare`. */
export function relativeLimit(maxShare = Infinity): ValueFormat<Limit> {
  return {
    expected: 'a fraction such as 0.4',
    read: (written) => {
      const isNumber = typeof written === 'number' || /^\d{1,3}(\.\d{1,9})?$/.test(String(written));
      const share = isNumber ? Number(written) : Number.NaN;
      return share >= 0 && share <= 100
        ? { value: { kind: 'relative', share: Math.min(maxShare, share) } }
        : null;
    },
    write: (limit) => (limit.kind === 'relative' ? formatDecimal(limit.share) : undefined),
  };
}

/** Writes a share with a decimal point and without an exponent, as RabbitMQ requires. */
export function formatDecimal(number: number): string {
  return number.toFixed(9).replace(/(\.\d+?)0+$/, '$1');
}
