/** How messages reach the queues of a definitions file. */
import { toMap } from '../../../scenario/text/document.ts';
import { createBindingMatcher } from '../../../scenario/predictions/binding-matcher.ts';
import { DELAY_HEADER } from '../../../rabbitmq/broker/routing/delayed-exchange.ts';
import { DELAYED_MESSAGE, DELAYED_TYPE } from '../../../rabbitmq/broker/routing/exchange.ts';
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import {
  type DefinitionFields,
  type DefinitionLists,
  readTextField,
  readVhost,
  toRowKey,
} from './definitions.ts';

const ROUTING_KEY_BYTES_MAX = 255;
/** Only publishers know the delays of a delayed exchange. Without any, none of its risks would show. */
export const ASSUMED_DELAY_S = 5;

const PREDECLARED_TYPES: ReadonlyMap<string, string> = new Map([
  ['amq.direct', 'direct'],
  ['amq.fanout', 'fanout'],
  ['amq.topic', 'topic'],
  ['amq.headers', 'headers'],
  ['amq.match', 'headers'],
]);

export interface PublishAddress {
  readonly exchange: string;
  readonly routing_key: string;
  readonly headers?: DefinitionFields;
}

type RowsByKey = ReadonlyMap<string, readonly DefinitionFields[]>;

export class DefinitionRoutes {
  private readonly queues: RowsByKey;
  private readonly exchanges: RowsByKey;
  private readonly bySource: RowsByKey;
  private readonly byQueue: RowsByKey;
  private readonly matchers = new Map<
    string,
    (key: string) => readonly { readonly binding: DefinitionFields }[]
  >();

  constructor({ queues, exchanges, bindings }: DefinitionLists) {
    this.queues = groupBy(queues, (queue) => toRowKey(queue, 'name'));
    this.exchanges = groupBy(exchanges, (exchange) => toRowKey(exchange, 'name'));
    this.bySource = groupBy(bindings, (binding) => toRowKey(binding, 'source'));
    this.byQueue = groupBy(bindings.filter(endsInQueue), (binding) => toRowKey(binding, 'destination'));
  }

  /** An address for each binding that a client can publish through, and then that of the default exchange. */
  listAddresses(queue: DefinitionFields): readonly PublishAddress[] {
    const bindings = this.byQueue.get(toRowKey(queue, 'name')) ?? [];
    return [
      ...bindings
        .filter((binding) => this.exchanges.get(toRowKey(binding, 'source'))?.[0]?.['internal'] !== true)
        .flatMap((binding) => this.toAddress(binding) ?? []),
      { exchange: '', routing_key: readTextField(queue, 'name') },
    ];
  }

  /** A routing key for each binding of the exchange. */
  listKeys(vhost: string, name: string): readonly string[] {
    const bindings = this.bySource.get(toRowKey({ vhost, name }, 'name')) ?? [];
    return bindings.flatMap((binding) => this.toAddress(binding)?.routing_key ?? []);
  }

  /** The queues that a message can reach, also through other exchanges. Headers are taken to match. */
  route(vhost: string, exchange: string, key: string): readonly DefinitionFields[] {
    if (exchange === '') return this.queues.get(toRowKey({ vhost, key }, 'key')) ?? [];
    const reached: DefinitionFields[] = [];
    const exchanges = new Set([exchange]);
    for (const name of exchanges) {
      const id = toRowKey({ vhost, name }, 'name');
      const match = getOrInsert(this.matchers, id, () =>
        createBindingMatcher(
          this.findType(vhost, name),
          (this.bySource.get(id) ?? []).map((binding) => ({
            binding,
            key: readTextField(binding, 'routing_key'),
          })),
        ),
      );
      for (const { binding } of match(key))
        if (endsInQueue(binding)) reached.push(...(this.queues.get(toRowKey(binding, 'destination')) ?? []));
        else exchanges.add(readTextField(binding, 'destination'));
    }
    return reached;
  }

  findType(vhost: string, name: string): string {
    if (name === '') return 'direct';
    const [exchange = {}] = this.exchanges.get(toRowKey({ vhost, name }, 'name')) ?? [];
    return PREDECLARED_TYPES.get(name) ?? readRoutingType(exchange);
  }

  /** Null if the binding does not show plainly what it routes. */
  private toAddress(binding: DefinitionFields): PublishAddress | null {
    const address = this.toPlainAddress(binding);
    const isDelayed = this.exchanges.get(toRowKey(binding, 'source'))?.[0]?.['type'] === DELAYED_MESSAGE;
    return address && isDelayed ? { ...address, headers: addAssumedDelay(address.headers) } : address;
  }

  private toPlainAddress(binding: DefinitionFields): PublishAddress | null {
    const exchange = readTextField(binding, 'source');
    if (exchange === '') return null;
    const key = readTextField(binding, 'routing_key');
    const type = this.findType(readVhost(binding), exchange);
    if (type === 'direct' || type === 'fanout') return { exchange, routing_key: key };
    if (type === 'topic') {
      const sample = sampleTopicKey(key);
      return sample === null ? null : { exchange, routing_key: sample };
    }
    if (type !== 'headers') return null;
    return { exchange, routing_key: '', headers: sampleHeaders(toMap(binding['arguments'])) };
  }
}

/** The type by which an exchange routes, which for a delayed exchange is in its arguments. */
export function readRoutingType(exchange: DefinitionFields): string {
  const type = readTextField(exchange, 'type');
  return type === DELAYED_MESSAGE ? readTextField(toMap(exchange['arguments']), DELAYED_TYPE) : type;
}

export function addAssumedDelay(headers: DefinitionFields | null | undefined): DefinitionFields {
  return { ...headers, [DELAY_HEADER]: ASSUMED_DELAY_S * 1_000 };
}

/** A routing key that the pattern matches; null if it would be too long. */
export function sampleTopicKey(pattern: string): string | null {
  const sample = pattern
    .split('.')
    .map((word) => (word === '*' || word === '#' ? 'any' : word))
    .join('.');
  return Buffer.byteLength(sample) > ROUTING_KEY_BYTES_MAX ? null : sample;
}

/** Headers that a binding with these arguments matches. */
export function sampleHeaders(table: DefinitionFields): DefinitionFields {
  return Object.fromEntries(Object.entries(table).filter(([header]) => !header.startsWith('x-')));
}

function endsInQueue(binding: DefinitionFields): boolean {
  return binding['destination_type'] !== 'exchange';
}
