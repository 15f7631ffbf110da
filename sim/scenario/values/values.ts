/** Schemas of small values. Each converts a value to the engine's units. Its error says what to write instead. */
import { findOddSpace } from '../text/syntax.ts';
import * as z from 'zod';
import type { Duration, FieldTable, FieldValue } from '../model-parts.ts';
import { compareVersions, knownVersions, parseMinorVersion } from '../../catalog/versions/versions.ts';
import * as units from '../units.ts';
import { describeWrongQuantity, suggestQuantity } from './quantity-spellings.ts';
import { OTHER_NODE_NAME } from './spellings.ts';

/** Type of a queue. RabbitMQ itself has an argument for the type, but users often write this key first. */
export const queueType = z
  .enum(['classic', 'quorum', 'stream'])
  .optional()
  .describe('the queue type; shorthand for the `x-queue-type` argument');

/** Formats a value for a message. Strings are quoted, and truncated if they are too long. */
export function formatValue(value: unknown): string {
  if (typeof value === 'string') {
    const odd = findOddSpace(value);
    const quoted = `"${value.length > 40 ? `${value.slice(0, 40)}…` : value}"`;
    return odd === undefined ? quoted : `${quoted} (with ${odd}, which only looks like a space)`;
  }
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (Array.isArray(value)) return 'a list';
  return value === null ? 'nothing' : 'a map';
}

function quantity(kind: units.Quantity, options: { readonly atLeast?: number; readonly round: boolean }) {
  const error = (issue: { readonly input: unknown }): string | undefined => {
    const { input } = issue;
    if (input === undefined) return undefined;
    if (typeof input === 'number' && '' in kind.units) return `expected an integer, not ${input}`;
    const needed = `expected ${kind.what} such as ${kind.examples}`;
    if (typeof input === 'number') return `${needed}, but ${input} has no unit`;
    if (typeof input !== 'string') return `${needed}, not ${formatValue(input)}`;
    const meant = suggestQuantity(kind, input);
    return (
      describeWrongQuantity(kind, input, formatValue(input)) + (meant === undefined ? '' : `: write ${meant}`)
    );
  };
  const parse = (text: string): number => {
    const number = units.parseQuantity(kind, text) ?? 0;
    return options.round ? Math.round(number) : number;
  };
  const { atLeast } = options;
  return z
    .string({ error })
    .regex(kind.pattern, { error })
    .transform(parse)
    .refine((number) => atLeast === undefined || number >= atLeast, {
      error: () => `expected ${kind.what} greater than zero`,
    })
    .meta({ title: kind.name });
}

/** A time, in microseconds. */
export const time = quantity(units.time, { round: true });
/** A time above zero, in microseconds. */
export const positiveTime = quantity(units.time, { round: true, atLeast: 1 });
/** A size, in bytes. */
export const size = quantity(units.size, { round: true });
/** The size of a node's memory or disk, in bytes and above zero. */
export const capacity = quantity(units.capacity, { round: true, atLeast: 1 });
/** Free disk space, in bytes. */
export const freeSpace = quantity(units.capacity, { round: true });
/** A bandwidth, in bits per second. */
export const bandwidth = quantity(units.bandwidth, { round: true, atLeast: 1 });
/** A rate per second, above zero. */
export const rate = quantity(units.rate, { round: false, atLeast: 1e-9 });
/** A share from 0 to 1. */
export const share = quantity(units.share, { round: false });

/** A share of lost packets, below 1. */
export const loss = share.refine((number) => number < 1, {
  error: 'packet loss must be less than 100%: use cut to drop all traffic',
});

/** A count, as a plain number or with a factor: 20000, `20k`, `500M`. */
export function count(least: number, most?: number, error?: string) {
  const whole = z.int().min(least);
  const within = most === undefined ? whole : whole.max(most, error);
  return z.union([within, quantity(units.amount, { round: false }).pipe(within)]).meta({ title: 'number' });
}

/** A time, or a lognormal distribution of times given by its median and 99th percentile. */
export const duration = z
  .union([
    time.transform((us): Duration => ({ kind: 'fixed', us })),
    z
      .strictObject({ median: positiveTime, p99: positiveTime })
      .refine((given) => given.p99 >= given.median, {
        error: 'p99 must not be less than the median',
        path: ['p99'],
      })
      .transform((given): Duration => ({ kind: 'lognormal', medianUs: given.median, p99Us: given.p99 })),
  ])
  .meta({ title: 'duration' });

/** A text with names in it. `what` is the subject of its errors. */
const named = (what: string, charactersMax: number) =>
  z
    .string()
    .min(1, { error: `${what} must not be empty` })
    .max(charactersMax, { error: `${what} must not exceed ${charactersMax} characters` })
    // The simulator uses this character to separate the parts of a name.
    .refine((text) => !text.includes('\u0001'), {
      error: `${what} must not contain the control character U+0001`,
    });

/** A name in RabbitMQ. AMQP's short strings hold 255 bytes. */
export const name = named('a name', 255).meta({ title: 'name' });

/** A command line of an operator. The value of a shovel with many addresses is long. */
export const commandText = named('a command line', 5000);

/** A text that may be empty, such as a routing key or the name of the default exchange. */
export const shortText = z.string().max(255, { error: 'AMQP allows at most 255 characters' });

/** A node's name as written: short or full (`rabbit@rabbit1`). */
export const NODE_NAME = /^(rabbit@)?[A-Za-z0-9_][A-Za-z0-9_.-]{0,99}$/;
const writtenNodeName = z.string().regex(NODE_NAME, { error: describeInvalidNodeName });

export function describeInvalidNodeName({ input }: { readonly input?: unknown }): string {
  if (OTHER_NODE_NAME.test(String(input))) return `unknown node ${formatValue(input)}`;
  const advice = String(input).includes(',') ? ': write several nodes as a list, such as [a, b]' : '';
  return `${formatValue(input)} is not a valid node name${advice}`;
}

/** Name of a cluster, in a scenario with several. It becomes part of the queues' names in results. */
export const clusterName = z
  .string()
  .regex(/^[A-Za-z0-9_][A-Za-z0-9_.-]{0,99}$/, {
    error: ({ input }) => `${formatValue(input)} is not a valid cluster name`,
  })
  .meta({ title: 'name' });

/** A node's name, converted to its short form. */
export const nodeName = writtenNodeName.transform(toShortNodeName).meta({ title: 'node' });

/** Minor version: `4.3` for 4.3.6. YAML reads a version without quotes as a number. */
export const rabbitmqVersion = z
  .union([z.string(), z.number()], {
    error: (issue) =>
      issue.input === undefined
        ? undefined
        : `expected a version such as "4.3", not ${formatValue(issue.input)}`,
  })
  .refine((written) => parseMinorVersion(written) !== undefined, {
    error: ({ input }) => {
      const range = `${knownVersions[0]} to ${knownVersions.at(-1)}`;
      const [, meant = ''] = /^v?(\d+\.\d+(?:\.\d+)?)(?:[.-].*)?$/.exec(String(input)) ?? [];
      return `${formatValue(input)} is not a supported version (supported: ${range})${meant === '' ? '' : `: ${suggestVersion(meant)}`}`;
    },
  })
  .transform((written) => parseMinorVersion(written)!)
  .meta({ title: 'version' });

function suggestVersion(meant: string): string {
  if (parseMinorVersion(meant) !== undefined) return `write "${meant}"`;
  const nearest = knownVersions.findLast((known) => compareVersions(known, meant) <= 0) ?? knownVersions[0];
  return `the nearest model is "${nearest}", which may behave differently`;
}

/** A map with nodes as keys. The keys are converted to short names. */
export function byNode<Schema extends z.ZodType>(schema: Schema) {
  return z
    .record(writtenNodeName, schema)
    .refine((map) => new Set(Object.keys(map).map(toShortNodeName)).size === Object.keys(map).length, {
      error: 'the same node is listed under both its short and its full name',
    })
    .transform((map): { readonly [node: string]: z.output<Schema> } =>
      Object.fromEntries(Object.entries(map).map(([node, value]) => [toShortNodeName(node), value])),
    );
}

export function toShortNodeName(text: string): string {
  return text.startsWith('rabbit@') ? text.slice('rabbit@'.length) : text;
}

/** Two different nodes. */
export function toPair(node: z.ZodType<string>) {
  return z
    .tuple([node, node], {
      error: (issue) => (issue.input === undefined ? undefined : 'expected two nodes, such as [a, b]'),
    })
    .refine(([a, b]) => a !== b, { error: 'expected two different nodes' })
    .meta({ title: '[node, node]' });
}

/** Accepts one value or a list of values. The result is always a list. */
export function oneOrMore<Schema extends z.ZodType>(schema: Schema) {
  const many = z.array(schema).min(1, { error: 'the list must not be empty' });
  return z.union([schema.transform((value) => [value] as z.output<Schema>[]), many]);
}

export function flag(usual: boolean, words: string) {
  return z.boolean().default(usual).describe(words);
}

export function rows<Schema extends z.ZodType>(schema: Schema, words: string) {
  return z.array(schema).default([]).describe(words);
}

/** Any value that AMQP tables and JSON can hold. Reading has already refused all other values. */
export const fieldValue = z.custom<FieldValue>((value) => value !== undefined);
export const fieldTable: z.ZodType<FieldTable> = z.record(z.string(), fieldValue).meta({ title: 'table' });

/** A time, or `never`, which becomes null. */
export const timeOrNever = z.union([z.literal('never').transform(() => null), positiveTime]);

export const zoneReference = z.strictObject({ zone: name.describe('the name of a zone') });
