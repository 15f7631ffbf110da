/**
 * The routes that a cluster has had during the run. They tell a message that lost its route from one that never had
 * any. No node owns them, so no restart forgets them. Used for records only.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { getVhost, toResourceName } from '../../../world/records/resource-name.ts';
import type { FieldTable } from '../amqp/basic-message.ts';
import { type BindingRecord, toBindingKey } from './binding.ts';
import { CONSISTENT_HASH, type RoutingType, isNameless } from './exchange.ts';
import { hasTravelled } from './federation-upstream.ts';
import { headersMatch } from './headers-match.ts';
import { TopicTrie } from './topic-trie.ts';

/** The most routes that are kept for an exchange. Applications that never repeat a key would fill the memory. */
export const MOST_KEYS = 10_000;

/** The bindings of an exchange that share a routing key, by `toBindingKey`. */
type KeyBindings = Map<string, BindingRecord>;

interface BoundExchange {
  readonly type: RoutingType;
  readonly byKey: Map<string, KeyBindings>;
  readonly trie: TopicTrie<KeyBindings>;
}

export class FormerRoutes {
  /** The queue to which each routing key last led, by exchange. */
  private readonly taken = new Map<string, Map<string, string>>();
  /** The bindings that were made and that nobody asked to remove, whether they still exist or not. */
  private readonly bound = new Map<string, BoundExchange>();

  addTaken(exchange: string, routingKey: string, queue: string): void {
    if (isNameless(exchange)) return;
    const queues = getOrInsert(this.taken, exchange, () => new Map<string, string>());
    if (queues.size < MOST_KEYS) queues.set(routingKey, queue);
  }

  addBinding(binding: BindingRecord, type: RoutingType): void {
    const { source, routingKey } = binding;
    if (this.bound.get(source)?.type !== type)
      this.bound.set(source, { type, byKey: new Map(), trie: new TopicTrie() });
    const { byKey, trie } = this.bound.get(source)!;
    getOrInsert(byKey, routingKey, () => {
      const bindings: KeyBindings = new Map();
      if (type === 'topic') trie.add(routingKey, bindings);
      return bindings;
    }).set(toBindingKey(binding), binding);
  }

  removeBinding(binding: BindingRecord): void {
    this.bound.get(binding.source)?.byKey.get(binding.routingKey)?.delete(toBindingKey(binding));
  }

  /** The queue to which this key has led a message, or null. For the default exchange: the queue of that name. */
  findTaken(exchange: string, routingKey: string, headers: FieldTable = {}): string | null {
    if (isNameless(exchange)) return toResourceName(getVhost(exchange), routingKey);
    // Federation ends the way of a message by its hops, whatever its key.
    return hasTravelled(headers) ? null : (this.taken.get(exchange)?.get(routingKey) ?? null);
  }

  /** A queue that was bound for such a message, even if none has taken that route; null if there was none. */
  findBound(exchange: string, routingKey: string, headers: FieldTable = {}): string | null {
    const exchanges = new Set([exchange]);
    for (const name of exchanges) {
      const source = this.bound.get(name);
      const matching = source === undefined ? [] : listMatching(source, routingKey, headers);
      const toQueue = matching.findLast(({ destinationKind }) => destinationKind === 'queue');
      if (toQueue !== undefined) return toQueue.destination;
      for (const { destination } of matching) exchanges.add(destination);
    }
    return null;
  }
}

function listMatching(
  { type, byKey, trie }: BoundExchange,
  routingKey: string,
  headers: FieldTable,
): readonly BindingRecord[] {
  const flatten = (groups: Iterable<KeyBindings>): BindingRecord[] =>
    [...groups].flatMap((each) => [...each.values()]);
  switch (type) {
    case 'direct':
      return [...(byKey.get(routingKey)?.values() ?? [])];
    case 'topic':
      return flatten(trie.match(routingKey));
    case 'headers':
      return flatten(byKey.values()).filter((binding) => headersMatch(binding.arguments, headers));
    case 'fanout':
    case CONSISTENT_HASH:
      return flatten(byKey.values());
    case 'x-federation-upstream':
      return hasTravelled(headers) ? [] : flatten(byKey.values());
  }
}
