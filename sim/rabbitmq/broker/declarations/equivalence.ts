/**
 * Comparison of an existing queue or exchange with a client's declaration (BRK-12). The first field that must be equal
 * and differs gives the error text.
 */
import type { FieldTable, FieldValue } from '../amqp/basic-message.ts';
import { copyNumberTypes, nameType } from '../amqp/number-types.ts';
import type { ExchangeDeclare, QueueDeclare } from '../amqp/methods.ts';
import { formatExchange, inequivalent, formatQueue, type ChannelError } from '../errors.ts';
import { ALTERNATE_EXCHANGE, type ExchangeRecord } from '../routing/exchange.ts';
import type { QueueRecord } from '../queue-record.ts';
import type { ProcessConfig } from '../node-context.ts';
import { parseAgeUs } from '../../../catalog/versions/max-age.ts';
import { toReportedType } from '../../../world/records/queue-types.ts';

export function checkQueueEquivalence(
  record: QueueRecord,
  asked: Pick<QueueDeclare, 'durable' | 'autoDelete' | 'arguments'>,
  behaviour: Pick<ProcessConfig, 'queueOptions' | 'comparesAgesAsDurations'>,
): ChannelError | null {
  const normalise = (table: FieldTable): FieldTable =>
    behaviour.comparesAgesAsDurations === true ? convertAgeToMs(table) : table;
  const keys = behaviour.queueOptions[toReportedType(record.type)].queueArguments;
  const resource = formatQueue(record.name);
  return (
    compareFlag(resource, 'durable', record.durable, asked.durable) ??
    compareFlag(resource, 'auto_delete', record.autoDelete, asked.autoDelete) ??
    compareArguments(resource, normalise(record.arguments), normalise(asked.arguments), keys)
  );
}

/** True if a declaration gives the stream's maximum age in another unit. */
export function respellsAge(record: QueueRecord, asked: FieldTable): boolean {
  const [current, wanted] = [record.arguments['x-max-age'], asked['x-max-age']];
  return (
    record.type === 'stream' &&
    current !== wanted &&
    parseAgeUs(current) !== null &&
    parseAgeUs(current) === parseAgeUs(wanted)
  );
}

/** An invalid age stays as it is (BRK-81). */
function convertAgeToMs(table: FieldTable): FieldTable {
  const ageUs = parseAgeUs(table['x-max-age']);
  if (ageUs === null || ageUs === 0) return table;
  return copyNumberTypes(table, { ...table, 'x-max-age': String(ageUs / 1_000) });
}

/** The arguments that relaxed checks still compare, in their order (BRK-61). */
const ALWAYS_COMPARED = [
  'x-dead-letter-exchange',
  'x-dead-letter-routing-key',
  'x-expires',
  'x-max-length',
  'x-max-length-bytes',
  'x-single-active-consumer',
  'x-message-ttl',
];

/** Compares a quorum queue with the declaration of a classic queue, under relaxed checks (BRK-61). */
export function checkRelaxedEquivalence(record: QueueRecord, asked: FieldTable): ChannelError | null {
  return compareArguments(formatQueue(record.name), record.arguments, asked, ALWAYS_COMPARED);
}

export function checkExchangeEquivalence(
  record: ExchangeRecord,
  asked: ExchangeDeclare,
): ChannelError | null {
  const resource = formatExchange(record.name);
  if (record.type !== asked.exchangeType)
    return inequivalent(
      resource,
      'type',
      `'${printAtom(asked.exchangeType)}'`,
      `'${printAtom(record.type)}'`,
    );
  return (
    compareFlag(resource, 'durable', record.durable, asked.durable) ??
    compareFlag(resource, 'auto_delete', record.autoDelete, asked.autoDelete) ??
    compareFlag(resource, 'internal', record.internal, asked.internal) ??
    compareArguments(resource, record.arguments, asked.arguments, [ALTERNATE_EXCHANGE])
  );
}

/** Erlang quotes an atom unless it is a plain word. */
function printAtom(name: string): string {
  return /^[a-z]\w*$/.test(name) ? name : `'${name}'`;
}

function compareFlag(resource: string, key: string, current: boolean, asked: boolean): ChannelError | null {
  return current === asked ? null : inequivalent(resource, key, `'${asked}'`, `'${current}'`);
}

function compareArguments(
  resource: string,
  current: FieldTable,
  asked: FieldTable,
  keys: readonly string[],
): ChannelError | null {
  for (const key of keys) {
    const now = JSON.stringify(getEffectiveValue(key, current[key]));
    const then = JSON.stringify(getEffectiveValue(key, asked[key]));
    if (now !== then) return inequivalent(resource, key, ...formatComparedValues(key, asked, current));
  }
  return null;
}

/** The texts of two different values for the error. The types appear only if one of the values is missing. */
function formatComparedValues(key: string, asked: FieldTable, current: FieldTable): [string, string] {
  const values = [asked[key], current[key]] as const;
  if (values[0] === undefined || values[1] === undefined)
    return [formatValue(asked, key), formatValue(current, key)];
  return [`'${toPlainText(values[0])}'`, `'${toPlainText(values[1])}'`];
}

/** The value that an argument has in effect. A missing queue type means a classic queue. */
function getEffectiveValue(key: string, value: FieldValue | undefined): FieldValue | undefined {
  return key === 'x-queue-type' && value === undefined ? 'classic' : value;
}

function formatValue(table: FieldTable, key: string): string {
  const value = table[key];
  if (value === undefined) return 'none';
  return `the value '${toPlainText(value)}' of type '${nameType(table, key)}'`;
}

function toPlainText(value: FieldValue): string {
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}
