/**
 * The definition of a shovel: the source to consume from and the destination to publish to (BRK-53). It is the value of
 * a `shovel` parameter, or an entry under `rabbitmq_shovel` in `advanced.config`, written in YAML. The protocols
 * `amqp10` and `local` are left out.
 */
import { isTable, type FieldTable, type FieldValue } from '../../broker/amqp/basic-message.ts';
import type { AmqpUri } from '../../broker/amqp/uri.ts';
import { DefinitionReader, type DefinitionProblem } from './definition.ts';
import { declareQueue, type LinkMethod } from './link-methods.ts';
import type { LinkAckMode } from './link-worker.ts';

export interface ShovelDefinition {
  readonly source: {
    readonly uris: readonly AmqpUri[];
    /** The queue to consume from. Null: the shovel declares its own exclusive queue and binds it to `exchange`. */
    readonly queue: string | null;
    /** The arguments with which a missing queue is declared. Null: the queue must be predeclared. */
    readonly queueArguments: FieldTable | null;
    /** The objects to declare first. Null: only the queue, if it does not exist. */
    readonly declarations: readonly LinkMethod[] | null;
    readonly exchange: string;
    readonly exchangeKey: string;
    /** The most unacknowledged messages. 0: no limit. */
    readonly prefetch: number;
    readonly consumerTag: string;
    readonly consumerArguments: FieldTable;
    /** The number of messages after which the shovel deletes itself. */
    readonly deleteAfter: 'never' | 'queue-length' | number;
  };
  readonly destination: {
    readonly uris: readonly AmqpUri[];
    readonly queue: string | null;
    readonly queueArguments: FieldTable | null;
    readonly declarations: readonly LinkMethod[] | null;
    /** The exchange and routing key to publish with. Null: those of the original message. */
    readonly exchange: string | null;
    readonly exchangeKey: string | null;
    readonly addForwardHeaders: boolean;
    readonly addTimestampHeader: boolean;
    /** The delivery mode of published messages, 1 or 2. Null: the mode of the original message. */
    readonly deliveryMode: number | null;
  };
  readonly ackMode: LinkAckMode;
  /** The delay before a restart in whole seconds. 0: the shovel is not restarted. */
  readonly reconnectDelayS: number;
}

const ACK_MODES = ['on-confirm', 'on-publish', 'no-ack'] as const;
const RECONNECT_DELAY_S = 5;
const PREFETCH = 1000;

/** The result of reading a definition. Use `shovel` only if there are no problems. */
interface ReadShovel {
  readonly shovel: ShovelDefinition;
  readonly problems: readonly DefinitionProblem[];
}

export function readShovel(value: FieldValue): ReadShovel {
  const reader = new DefinitionReader(value);
  for (const key of ['src-protocol', 'dest-protocol']) checkProtocol(reader, key);
  reader.unmodelled('src-delete-after-duration');
  const queue = reader.text('src-queue');
  const exchange = reader.text('src-exchange');
  const destinationQueue = reader.text('dest-queue');
  const destinationExchange = reader.text('dest-exchange');
  if (queue === null && exchange === null) reader.problem('', "Must specify 'src-exchange' or 'src-queue'");
  if (queue !== null && exchange !== null)
    reader.problem('src-exchange', "Cannot specify 'src-exchange' and 'src-queue'");
  if (destinationQueue !== null && destinationExchange !== null)
    reader.problem('dest-exchange', "Cannot specify 'dest-exchange' and 'dest-queue'");
  const ackMode = reader.word('ack-mode', ACK_MODES, 'on-confirm');
  const deleteAfter = readDeleteAfter(reader);
  if (ackMode === 'no-ack' && typeof deleteAfter === 'number')
    reader.problem('ack-mode', "Cannot specify 'no-ack' and numerical 'delete-after'");
  const shovel: ShovelDefinition = {
    source: {
      uris: reader.uris('src-uri'),
      queue,
      queueArguments: readQueueArguments(reader, 'src'),
      declarations: null,
      exchange: exchange ?? '',
      exchangeKey: reader.text('src-exchange-key') ?? '',
      prefetch: reader.number('src-prefetch-count', reader.number('prefetch-count', PREFETCH)),
      consumerTag: reader.text('src-consumer-name') ?? '',
      consumerArguments: reader.map('src-consumer-args'),
      deleteAfter,
    },
    destination: {
      uris: reader.uris('dest-uri'),
      queue: destinationQueue,
      queueArguments: readQueueArguments(reader, 'dest'),
      declarations: null,
      exchange: destinationQueue === null ? destinationExchange : '',
      exchangeKey: destinationQueue ?? reader.text('dest-exchange-key'),
      addForwardHeaders: reader.flag('add-forward-headers') || reader.flag('dest-add-forward-headers'),
      addTimestampHeader: reader.flag('add-timestamp-header') || reader.flag('dest-add-timestamp-header'),
      deliveryMode: readDeliveryMode(reader),
    },
    ackMode,
    reconnectDelayS: reader.number('reconnect-delay', RECONNECT_DELAY_S),
  };
  // These keys have two spellings, and the code above may have read only one of them. Both are valid keys.
  for (const key of ['dest-exchange-key', 'dest-add-forward-headers', 'dest-add-timestamp-header'])
    reader.has(key);
  reader.end('a shovel');
  return { shovel, problems: reader.problems };
}

function checkProtocol(reader: DefinitionReader, key: string): void {
  const protocol = reader.word(key, ['amqp091', 'amqp10', 'local'], 'amqp091');
  if (protocol === 'amqp091') return;
  const shovels = protocol === 'local' ? 'local shovels' : 'shovels that speak AMQP 1.0';
  reader.problems.push({ key, message: `${shovels} are not modelled`, unmodelled: true });
}

function readQueueArguments(reader: DefinitionReader, side: 'src' | 'dest'): FieldTable | null {
  const args = reader.map(`${side}-queue-args`);
  return reader.flag(`${side}-predeclared`) ? null : args;
}

function readDeleteAfter(reader: DefinitionReader): ShovelDefinition['source']['deleteAfter'] {
  const key = reader.has('src-delete-after') ? 'src-delete-after' : 'delete-after';
  if (!reader.has(key)) return 'never';
  const word = reader.textOrNumber(key);
  if (word === 'never' || word === 'queue-length') return word;
  if (typeof word === 'number' && Number.isSafeInteger(word) && word >= 0) return word;
  reader.problem(key, `${key} is a whole number, "never" or "queue-length"`);
  return 'never';
}

/** Reads the delivery mode. Of all properties that a shovel can set, only this one changes the fate of a message. */
function readDeliveryMode(reader: DefinitionReader): number | null {
  const key = reader.has('dest-publish-properties') ? 'dest-publish-properties' : 'publish-properties';
  const properties = reader.map(key);
  const { delivery_mode: mode, ...others } = properties;
  for (const other of Object.keys(others))
    reader.problems.push({ key, message: `${key}: ${other.slice(0, 40)} is not modelled`, unmodelled: true });
  if (mode === undefined) return null;
  if (mode === 1 || mode === 2) return mode;
  reader.problem(key, 'delivery_mode is 1 or 2');
  return null;
}

// --- static shovels --------------------------------------------------------------------------------------

const STATIC_ACK_MODES = { on_confirm: 'on-confirm', on_publish: 'on-publish', no_ack: 'no-ack' } as const;

/**
 * Reads a static shovel. Its source and destination can have declarations, which the worker makes at each start. A
 * problem in the source or the destination begins with the name of that side.
 */
export function readStaticShovel(value: FieldValue): ReadShovel {
  const reader = new DefinitionReader(value);
  const source = new DefinitionReader(reader.map('source'));
  const destination = new DefinitionReader(reader.map('destination'));
  for (const end of [source, destination]) checkProtocol(end, 'protocol');
  const queue = source.text('queue');
  if (queue === null) source.problem('', 'queue is missing');
  const fields = destination.map('publish_fields');
  const mode = destination.map('publish_properties')['delivery_mode'];
  const shovel: ShovelDefinition = {
    source: {
      uris: source.uris('uris'),
      queue,
      queueArguments: {},
      declarations: readDeclarations(source),
      exchange: '',
      exchangeKey: '',
      prefetch: source.number('prefetch_count', PREFETCH),
      consumerTag: '',
      consumerArguments: source.map('consumer_args'),
      deleteAfter: 'never',
    },
    destination: {
      uris: destination.uris('uris'),
      queue: null,
      queueArguments: {},
      declarations: readDeclarations(destination),
      exchange: readText(fields, 'exchange'),
      exchangeKey: readText(fields, 'routing_key'),
      addForwardHeaders: destination.flag('add_forward_headers'),
      addTimestampHeader: destination.flag('add_timestamp_header'),
      deliveryMode: mode === 1 || mode === 2 ? mode : null,
    },
    ackMode: STATIC_ACK_MODES[reader.word('ack_mode', ['on_confirm', 'on_publish', 'no_ack'], 'no_ack')],
    reconnectDelayS: reader.number('reconnect_delay', RECONNECT_DELAY_S),
  };
  source.end('the source of a shovel');
  destination.end('the destination of a shovel');
  reader.end('a static shovel');
  const attributeToEnd =
    (end: string) =>
    (problem: DefinitionProblem): DefinitionProblem => ({
      ...problem,
      key: end,
      message: `${end}: ${problem.message}`,
    });
  return {
    shovel,
    problems: [
      ...reader.problems,
      ...source.problems.map(attributeToEnd('source')),
      ...destination.problems.map(attributeToEnd('destination')),
    ],
  };
}

/** Reads declarations such as `[{ queue.declare: { queue: q, durable: true } }, ...]`. */
function readDeclarations(reader: DefinitionReader): readonly LinkMethod[] {
  return reader.list('declarations').flatMap((entry): LinkMethod[] => {
    const [method = '', second] = Object.keys(entry);
    const build = BUILDERS[method];
    const fields = entry[method];
    if (build !== undefined && second === undefined && isTable(fields)) return [build(fields)];
    reader.problem(
      'declarations',
      `a declaration is one of ${Object.keys(BUILDERS).join(', ')} with its fields`,
    );
    return [];
  });
}

function readText(fields: FieldTable, key: string): string | null {
  const value = fields[key];
  return typeof value === 'string' ? value : null;
}

const BUILDERS: Readonly<Record<string, (fields: FieldTable) => LinkMethod>> = {
  'queue.declare': (fields) =>
    declareQueue(readText(fields, 'queue') ?? '', {
      durable: fields['durable'] === true,
      exclusive: fields['exclusive'] === true,
      autoDelete: fields['auto_delete'] === true,
      arguments: readTable(fields),
    }),
  'exchange.declare': (fields) => ({
    type: 'exchange.declare',
    exchange: readText(fields, 'exchange') ?? '',
    exchangeType: readText(fields, 'type') || 'direct',
    passive: false,
    durable: fields['durable'] === true,
    autoDelete: fields['auto_delete'] === true,
    internal: false,
    arguments: readTable(fields),
  }),
  'queue.bind': (fields) => ({
    type: 'queue.bind',
    queue: readText(fields, 'queue') ?? '',
    exchange: readText(fields, 'exchange') ?? '',
    routingKey: readText(fields, 'routing_key') ?? '',
    arguments: readTable(fields),
  }),
};

function readTable(fields: FieldTable): FieldTable {
  return (fields['arguments'] as FieldTable | undefined) ?? {};
}
