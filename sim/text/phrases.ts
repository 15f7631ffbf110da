/** Formatters for prose: numbers, durations, moments, names and lists. None of them depends on the locale. */

/** A sentence names up to this many things, and gives only the number of more. */
export const NAMES_MAX = 3;

/** `rabbit1, rabbit2 and rabbit3`. Empty items are dropped. */
export function list(names: readonly string[]): string {
  const known = names.filter((name) => name !== '');
  if (known.length < 2) return known[0] ?? '';
  return `${known.slice(0, -1).join(', ')} and ${known.at(-1)}`;
}

/** Bare names, as for nodes: `rabbit1 and rabbit2`, or `5 nodes`. */
export function listFew(names: readonly string[], plural: string): string {
  return names.length <= NAMES_MAX ? list(names) : `${formatNumber(names.length)} ${plural}`;
}

/** Lists at most `most` names and counts the rest: `a, b and 3 more`. */
export function formatShortList(names: readonly string[], most: number): string {
  return names.slice(0, most).join(', ') + (names.length > most ? ` and ${names.length - most} more` : '');
}

export function chooseVerb(names: readonly string[], one: string, many: string): string {
  return names.length === 1 ? one : many;
}

/** `10,403`. Decimals are kept as they are. */
export function formatNumber(value: number): string {
  return String(value).replace(/\d+/, (whole) => whole.replaceAll(/\B(?=(?:\d{3})+$)/g, ','));
}

/** `1 message`, `10,403 messages`, `2 policies`. */
export function formatCounted(count: number, one: string, many = `${one}s`): string {
  return `${formatNumber(count)} ${count === 1 ? one : many}`;
}

/** `twice`, `5 times`. */
export function formatTimes(count: number): string {
  return count === 2 ? 'twice' : `${formatNumber(count)} times`;
}

/** Seconds with one decimal, such as `55.0`. */
export function formatTenths(us: number): string {
  return (Math.round(us / 100_000) / 10).toFixed(1);
}

/** Shorter durations are always in seconds, so that a wait reads the same in a sentence, a lane and a table. */
const IN_SECONDS_BELOW = 600;

/** A rounded duration: `12 ms`, `0.3 s`, `41 s`, `150 s`, `10 min`, `6 h 40 min`. */
export function formatSeconds(seconds: number): string {
  if (seconds >= 0.0005 && seconds < 0.0995) return `${Math.round(seconds * 1_000)} ms`;
  if (seconds < 9.95) return `${Number(seconds.toFixed(1))} s`;
  const whole = Math.round(seconds);
  if (whole < IN_SECONDS_BELOW) return `${whole} s`;
  const minutes = Math.round(seconds / 60);
  if (minutes < 60) return `${minutes} min`;
  const hours = `${formatNumber(Math.floor(minutes / 60))} h`;
  return minutes % 60 === 0 ? hours : `${hours} ${minutes % 60} min`;
}

/** A duration for a table, whose cells have to compare at a glance: `0.012 s`, `41 s`, `600 s`. */
export function formatInSeconds(seconds: number): string {
  if (seconds < 9.95) return `${Number(seconds.toFixed(seconds < 0.0995 ? 3 : 1))} s`;
  return `${formatNumber(Math.round(seconds))} s`;
}

export type LengthFormat = (seconds: number) => string;

/** The format for the waits in the lanes of one run: seconds for all, if any is that short. */
export function chooseLengthFormat(all: readonly number[]): LengthFormat {
  return all.some((seconds) => Math.round(seconds) < IN_SECONDS_BELOW) ? formatInSeconds : formatSeconds;
}

/** A moment on the clock of the run, to the nearest second: `0:30`, `10:00`, `1:02:05`. */
export function formatMoment(seconds: number): string {
  const whole = Math.round(seconds);
  const minutes = Math.floor(whole / 60);
  const lead = minutes < 60 ? minutes : `${Math.floor(minutes / 60)}:${padTwoDigits(minutes % 60)}`;
  return `${lead}:${padTwoDigits(whole % 60)}`;
}

function padTwoDigits(value: number): string {
  return String(value).padStart(2, '0');
}

export function capitalise(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1);
}

/** A broker error on one line, with its reply code: `404 NOT_FOUND - no queue 'jobs' in vhost '/'`. */
export function formatBrokerError(code: number, text: string): string {
  // AMQP 1.0 has conditions instead of reply codes.
  const showsCode = code > 0 && !text.includes(String(code)) && !text.startsWith('amqp:');
  return `${showsCode ? `${code} ` : ''}${text.replaceAll(/\s+/g, ' ')}`;
}

/** The name of a queue, exchange, client or policy. Node names stay bare. */
export function quote(name: string): string {
  return `"${name}"`;
}

/** `"orders" and "mails"`, or `5 queues`. */
export function quoteFew(names: readonly string[], plural: string): string {
  return listFew(names.map(quote), plural);
}

/** Inside a sentence: `queue "orders"`, `queues "orders" and "mails"`, or `5 queues`. */
export function formatNounWithNames(noun: string, names: readonly string[], plural = `${noun}s`): string {
  const shown = quoteFew(names, plural);
  return names.length > NAMES_MAX ? shown : `${chooseVerb(names, noun, plural)} ${shown}`;
}

/** At the start of a sentence: `Publisher "shop"`, or `5 publishers`. */
export function formatSubject(noun: string, names: readonly string[], plural = `${noun}s`): string {
  return capitalise(formatNounWithNames(noun, names, plural));
}
