/**
 * Reads sizes as the two parsers behind `rabbitmq.conf` do. Limits of memory and disk are information units: `2GB` is
 * decimal, `2GiB` and `2Gi` are binary, and a bare `2G` is binary up to RabbitMQ 3.12 and decimal since. For all other
 * sizes `2MB` is binary.
 */

/** Information units. Upper and lower case are both allowed, but not in every mixture. */
const informationUnits =
  /^\d{1,15}(?:[kmgpKMGP]|[kKMGTP]i?B|[KMGTP]IB|[kmgtp]ib|[kmgtpKMGTP]b|[kmgtpKMGTP]i)?$/;
const otherSizes = /^\d{1,15}(?:[KMG]B|[kmg]b)?$/;
const prefixes = ['', 'k', 'm', 'g', 't', 'p'];

/** Number of bytes in an information unit. `bareUnit` is the base for a single letter such as `G`. */
export function parseInformationUnit(text: string, bareUnit: 1_000 | 1_024 = 1_024): number | undefined {
  if (!informationUnits.test(text)) return undefined;
  if (isBareUnit(text)) return scaleSize(text, bareUnit);
  return scaleSize(text, /i/i.test(text) ? 1_024 : 1_000);
}

/** Whether the size depends on the version of RabbitMQ, as it does for a single letter such as `G`. */
export function isBareUnit(text: string): boolean {
  return /^\d+[a-z]$/i.test(text);
}

/** Number of bytes in any other size; undefined if the text is not valid. */
export function parseByteSize(text: string): number | undefined {
  return otherSizes.test(text) ? scaleSize(text, 1_024) : undefined;
}

function scaleSize(text: string, base: number): number | undefined {
  const [, digits, prefix = ''] = /^(\d+)([a-z]?)/i.exec(text) ?? [];
  let total = Number(digits);
  for (let power = prefixes.indexOf(prefix.toLowerCase()); power > 0; power--) total *= base;
  return Number.isSafeInteger(total) ? total : undefined;
}
