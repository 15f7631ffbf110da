/** Quantities in scenarios, such as `250ms` or `4kB`. A missing unit is an error. 1 kB is 1,000 bytes. */

/** A kind of quantity: how it is written, and what each unit is worth in its base unit. */
export interface Quantity {
  readonly name: string;
  /** The quantity with its article, for messages. */
  readonly what: string;
  readonly examples: string;
  readonly pattern: RegExp;
  readonly units: { readonly [unit: string]: number };
}

/** A number with at most nine digits before the point, so that every product stays below 2^53. */
const digits = String.raw`^(\d{1,9}(?:\.\d{1,9})?)`;

/** A time, in microseconds. */
export const time: Quantity = {
  name: 'time',
  what: 'a time',
  examples: '250ms, 8s, 2m or 1h',
  pattern: new RegExp(`${digits}(us|ms|s|m)$|^(\\d{1,6}(?:\\.\\d{1,9})?)(h)$`),
  units: { us: 1, ms: 1_000, s: 1_000_000, m: 60_000_000, h: 3_600_000_000 },
};

/** A size, in bytes. */
export const size: Quantity = {
  name: 'size',
  what: 'a size',
  examples: '100B, 4kB or 1MB',
  pattern: new RegExp(`${digits}(B|kB|MB)$|^(\\d{1,6}(?:\\.\\d{1,9})?)(GB)$`),
  units: { B: 1, kB: 1_000, MB: 1_000_000, GB: 1_000_000_000 },
};

/** The size of a node's memory or disk, in bytes. The units of Kubernetes are accepted too. */
export const capacity: Quantity = {
  name: 'size',
  what: 'a size',
  examples: '512MiB, 2GiB or 10GB',
  pattern: new RegExp(
    `^(\\d{1,15}(?=B)|\\d{1,9}(?:\\.\\d{1,9})?)(B|kB|KiB?|MB?|MiB?)$|` +
      `^(\\d{1,6}(?:\\.\\d{1,9})?(?=G)|\\d{1,3}(?:\\.\\d{1,9})?)(GB?|GiB?|TB?|TiB?)$`,
  ),
  units: {
    ...size.units,
    TB: 1e12,
    M: 1e6,
    G: 1e9,
    T: 1e12,
    ...Object.fromEntries(
      Object.entries({ Ki: 0x400, Mi: 0x10_0000, Gi: 0x4000_0000, Ti: 0x100_0000_0000 }).flatMap(
        ([unit, bytes]) => [unit, `${unit}B`].map((name) => [name, bytes]),
      ),
    ),
  },
};

/** A bandwidth, in bits per second. */
export const bandwidth: Quantity = {
  name: 'bandwidth',
  what: 'a bandwidth in bits per second',
  examples: '30Mbit or 1Gbit',
  pattern: new RegExp(`${digits}(bit|kbit|Mbit)$|^(\\d{1,6}(?:\\.\\d{1,9})?)(Gbit)$`),
  units: { bit: 1, kbit: 1_000, Mbit: 1_000_000, Gbit: 1_000_000_000 },
};

/** A rate per second, not rounded. */
export const rate: Quantity = {
  name: 'rate',
  what: 'a rate',
  examples: '100/s or 0.5/s',
  pattern: new RegExp(`${digits}(/s)$`),
  units: { '/s': 1 },
};

/** A share from 0 to 1, not rounded. */
export const share: Quantity = {
  name: 'share',
  what: 'a percentage',
  examples: '5% or 0.1%',
  pattern: /^(100(?:\.0+)?|\d{1,2}(?:\.\d{1,9})?)(%)$/,
  units: { '%': 0.01 },
};

/** A count. Its unit is a factor and may be absent. */
export const amount: Quantity = {
  name: 'number',
  what: 'a number',
  examples: '20000, 500k or 20M',
  pattern: new RegExp(`${digits}(k|M)?$|^(\\d{1,6}(?:\\.\\d{1,9})?)(G)$`),
  units: { '': 1, k: 1_000, M: 1_000_000, G: 1_000_000_000 },
};

/** Number in a text, in the base unit of the quantity and not rounded; undefined if the text does not match. */
export function parseQuantity(quantity: Quantity, text: string): number | undefined {
  const match = quantity.pattern.exec(text);
  if (!match) return undefined;
  const number = match[1] ?? match[3];
  const unit = match[2] ?? match[4] ?? '';
  const worth = quantity.units[unit];
  if (number === undefined || worth === undefined) return undefined;
  // A division by 100 is exact, a multiplication by 0.01 is not: 7% is 0.07.
  return unit === '%' ? Number(number) / 100 : Number(number) * worth;
}

/**
 * Returns a message with the limit if a text is only invalid because its number is too large. The limit is in the
 * text's own unit. `respell` converts the other spellings that are accepted there.
 */
export function describeExcess(
  quantity: Quantity,
  text: string,
  respell = (written: string): string => written,
): string | undefined {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?)(\D*)$/.exec(text) ?? [];
  const isValid = (whole: number): boolean => quantity.pattern.test(respell(`${whole}${unit}`));
  if (number === undefined || !isValid(1)) return undefined;
  let [valid, invalid] = [1, Number.MAX_SAFE_INTEGER];
  while (invalid - valid > 1) {
    const middle = valid + Math.floor((invalid - valid) / 2);
    if (isValid(middle)) valid = middle;
    else invalid = middle;
  }
  return Number(number) > valid ? `too large: the limit is ${valid}${unit}` : undefined;
}

/** Writes a time with a suitable unit: `8s`, `1.5s`, `250ms`. */
export function formatTime(us: number): string {
  for (const unit of ['h', 'm', 's', 'ms'] as const) {
    const worth = time.units[unit] ?? 1;
    if (us >= worth && us % (worth / (unit === 's' ? 1000 : 1)) === 0) return `${us / worth}${unit}`;
  }
  return `${us}us`;
}
