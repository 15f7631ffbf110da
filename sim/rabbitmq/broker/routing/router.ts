/**
 * Routing of messages: finds the queues for an exchange and a routing key, with dirty reads of this node's tables
 * (BRK-11). Each queue appears once in the result, even if several bindings lead to it (BRK-5).
 *
 * Routes are cached until one of their tables changes, because a run has few changes of metadata and many messages. The
 * cache key is the routing key. If headers influence the route (BRK-4, BRK-7), the key is the table of headers itself,
 * which publishers share between messages.
 */
import { TopicTrie } from './topic-trie.ts';
import type { FieldTable } from '../amqp/basic-message.ts';
import { toResourceName, getVhost } from '../../../world/records/resource-name.ts';
import type { Database, NewerCopy } from '../../metadata/database.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { QueueId } from '../../../world/records/names.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { rabbitRoute, staleTopicRoute, type BindingRecord } from './binding.ts';
import { readDelayMs } from './delayed-exchange.ts';
import {
  findAlternateExchange,
  CONSISTENT_HASH,
  DELAYED_MESSAGE,
  getRoutingType,
  isNameless,
  rabbitExchange,
  type ExchangeRecord,
  type RoutingType,
} from './exchange.ts';
import { hasTravelled, mayLeave } from './federation-upstream.ts';
import { type FormerRoutes, MOST_KEYS } from './former-routes.ts';
import { HASH_HEADER, findRingEntry } from './hash-ring.ts';
import { hasSenderSelectedKeys, headersMatch, listRoutingKeys } from './headers-match.ts';
import { rabbitQueue, type QueueRecord } from '../queue-record.ts';

const { BRK_1, BRK_2, BRK_3, BRK_4, BRK_5, BRK_6, BRK_7, BRK_62, B4_18 } = rulesByName;

const NO_HEADERS: FieldTable = {};

/** The queues of one type to which a message goes. */
export interface RouteGroup {
  readonly type: QueueRecord['type'];
  readonly queues: readonly QueueRecord[];
}

/** The queues of a message. `names` and `nameIds` have the same order. Unroutable: all arrays are empty. */
export interface Route {
  readonly internal: boolean;
  readonly names: readonly string[];
  /** Like `names`, but with those that had no queue. The default exchange leads to any name. */
  readonly wantedNames: readonly string[];
  /** The queues' numbers in the journal. */
  readonly nameIds: readonly QueueId[];
  readonly groups: readonly RouteGroup[];
  /** The deleted exchange to which a hash ring led the message (B4-18). For records only. */
  readonly deletedExchange?: string;
  /** The exchanges of the delayed message plugin on the way. Absent: there are none. */
  readonly delayedExchanges?: readonly string[];
  /** True if those exchanges keep the message, so that `names` lacks the queues behind them (DM-3). */
  readonly isDelayed?: boolean;
}

/** What a message meets on its way, apart from queues. */
type RouteDetails = Pick<Route, 'deletedExchange' | 'delayedExchanges' | 'isDelayed'>;

type BindingDestination = Pick<BindingRecord, 'destinationKind' | 'destination'>;

/** The bindings of one exchange, indexed for fast lookup. */
interface Source {
  readonly exchange: ExchangeRecord;
  readonly type: RoutingType;
  readonly all: BindingRecord[];
  readonly byKey: Map<string, BindingRecord[]>;
  readonly trie: TopicTrie<BindingRecord>;
}

/** The order in which a channel hands a message to the queue types (`rabbit_queue_type:deliver`). */
const DELIVERY_ORDER = ['classic', 'quorum', 'stream', 'mqtt_qos0'] as const;

export class Router {
  private changes = -1;
  private queueVersion = -1;
  private routeVersion = -1;
  private exchangeVersion = -1;
  private readonly routes = new Map<string, Map<string, Route>>();
  /** Cached routes that depend on headers, by the table of headers. */
  private routesByHeaders = new WeakMap<FieldTable, Map<string, Route>>();
  private sources: Map<string, Source> | undefined;
  /** A router over the tables of a node with newer metadata. */
  private ahead: Router | undefined;
  private hasHeadersExchange = false;
  private hasFederatedExchange = false;
  private hasDelayedExchange = false;

  /** `queueId` returns the journal's number for a queue, as in `NodeContext`. */
  constructor(
    private readonly vm: Vm,
    private readonly database: Database,
    private readonly queueId: (queue: string) => QueueId,
    private readonly formerRoutes?: FormerRoutes,
  ) {}

  /** The route of a message with this key and these headers, or undefined if the exchange does not exist. */
  route(exchange: string, routingKey: string, headers?: FieldTable): Route | undefined {
    this.forgetWhatChanged();
    if (headers !== undefined && this.haveASay(headers))
      return this.routeByHeaders(exchange, routingKey, headers);
    let byKey = this.routes.get(exchange);
    const known = byKey?.get(routingKey);
    if (known !== undefined) return known;
    const record = this.database.read(rabbitExchange, exchange);
    if (record === undefined) return undefined;
    if (byKey === undefined || byKey.size >= MOST_KEYS) this.routes.set(exchange, (byKey = new Map()));
    const route = this.compute(record, [routingKey], NO_HEADERS);
    byKey.set(routingKey, route);
    if (route.names.length > 0) this.formerRoutes?.addTaken(exchange, routingKey, route.names[0]!);
    return route;
  }

  /** The metadata of a node that knows a queue for this message, unlike this node. Null: none. For records only. */
  knownElsewhere(exchange: string, routingKey: string, headers?: FieldTable): NewerCopy | null {
    const newer = this.database.group?.newerCopy() ?? null;
    if (newer === null) return null;
    if (this.ahead?.database !== newer.database)
      this.ahead = new Router(this.vm, newer.database, this.queueId);
    const route = this.ahead.route(exchange, routingKey, headers);
    return route === undefined || route.names.length === 0 ? null : newer;
  }

  private haveASay(headers: FieldTable): boolean {
    if (hasSenderSelectedKeys(headers)) return true;
    this.sources ??= this.readSources();
    if (this.hasDelayedExchange && readDelayMs(headers) > 0) return true;
    return this.hasHeadersExchange || (this.hasFederatedExchange && hasTravelled(headers));
  }

  private routeByHeaders(exchange: string, routingKey: string, headers: FieldTable): Route | undefined {
    const record = this.database.read(rabbitExchange, exchange);
    if (record === undefined) return undefined;
    let known = this.routesByHeaders.get(headers);
    if (known === undefined) this.routesByHeaders.set(headers, (known = new Map()));
    const place = JSON.stringify([exchange, routingKey]);
    let route = known.get(place);
    if (route === undefined) {
      const keys = listRoutingKeys(routingKey, headers);
      if (keys.length > 1) this.vm.markRule(BRK_7);
      known.set(place, (route = this.compute(record, keys, headers)));
    }
    return route;
  }

  private forgetWhatChanged(): void {
    const { database } = this;
    const { changes } = database;
    if (changes === this.changes) return;
    this.changes = changes;
    const queueVersion = database.version(rabbitQueue);
    const routeVersion = database.version(rabbitRoute) + database.version(staleTopicRoute);
    const exchangeVersion = database.version(rabbitExchange);
    const sameBindings = routeVersion === this.routeVersion && exchangeVersion === this.exchangeVersion;
    if (sameBindings && queueVersion === this.queueVersion) return;
    this.queueVersion = queueVersion;
    this.routeVersion = routeVersion;
    this.exchangeVersion = exchangeVersion;
    this.routes.clear();
    this.routesByHeaders = new WeakMap();
    if (!sameBindings) this.sources = undefined;
  }

  private compute(exchange: ExchangeRecord, keys: readonly string[], headers: FieldTable): Route {
    const names = new Set<string>();
    let details: RouteDetails | undefined;
    if (isNameless(exchange.name)) {
      this.vm.markRule(BRK_1);
      const vhost = getVhost(exchange.name);
      for (const key of keys) names.add(toResourceName(vhost, key));
    } else details = this.visit(exchange.name, keys, headers, names);
    const route = this.to([...names].toSorted(), exchange.internal);
    return details === undefined ? route : { ...details, ...route };
  }

  /** Updates a route: queues that have been deleted since are left out, and those declared since are added. */
  renewed(route: Route): Route {
    const renewed = this.to(route.wantedNames, route.internal);
    return route.isDelayed === true ? { ...renewed, isDelayed: true } : renewed;
  }

  private to(names: readonly string[], internal: boolean): Route {
    const queues: QueueRecord[] = [];
    for (const name of names) {
      const queue = this.database.read(rabbitQueue, name);
      if (queue !== undefined) queues.push(queue);
    }
    const types = DELIVERY_ORDER.filter((type) => queues.some((queue) => queue.type === type));
    return {
      internal,
      names: queues.map((queue) => queue.name),
      wantedNames: names,
      nameIds: queues.map((queue) => this.queueId(queue.name)),
      groups: types.map((type) => ({ type, queues: queues.filter((queue) => queue.type === type) })),
    };
  }

  /**
   * Follows the bindings from an exchange to the queues. Each exchange is visited once, so loops end (BRK-5). Returns
   * what else the message meets, if anything.
   */
  private visit(
    start: string,
    keys: readonly string[],
    headers: FieldTable,
    queues: Set<string>,
  ): RouteDetails | undefined {
    let deletedExchange: string | undefined;
    const delayedExchanges: string[] = [];
    const isDelayed = readDelayMs(headers) > 0;
    const sources = (this.sources ??= this.readSources());
    const exchanges = new Set([start]);
    for (const name of exchanges) {
      const source = sources.get(name);
      if (source === undefined) continue;
      // A consistent-hash exchange ignores the further keys in CC and BCC.
      const ownKeys = source.type === CONSISTENT_HASH ? keys.slice(0, 1) : keys;
      const mayDelay = source.exchange.type === DELAYED_MESSAGE;
      if (mayDelay) delayedExchanges.push(name);
      const matching =
        mayDelay && isDelayed ? [] : ownKeys.flatMap((key) => this.matching(source, key, headers));
      for (const binding of matching) {
        if (binding.destinationKind === 'exchange') {
          this.vm.markRule(BRK_5);
          exchanges.add(binding.destination);
          if (source.type === CONSISTENT_HASH && !sources.has(binding.destination))
            deletedExchange = binding.destination;
        } else queues.add(binding.destination);
      }
      if (matching.length === 0) this.visitAlternate(source.exchange, exchanges);
    }
    if (deletedExchange !== undefined) this.vm.markRule(B4_18);
    const stale = deletedExchange === undefined ? undefined : { deletedExchange };
    return delayedExchanges.length === 0 ? stale : { ...stale, delayedExchanges, isDelayed };
  }

  /** Adds the alternate exchange for messages that no binding of the exchange matches (BRK-6). */
  private visitAlternate(exchange: ExchangeRecord, exchanges: Set<string>): void {
    const alternate = findAlternateExchange(exchange);
    if (alternate === null) return;
    this.vm.markRule(BRK_6);
    exchanges.add(alternate);
  }

  private matching(source: Source, routingKey: string, headers: FieldTable): readonly BindingDestination[] {
    switch (source.type) {
      case 'direct':
        this.vm.markRule(BRK_2);
        return source.byKey.get(routingKey) ?? [];
      case 'fanout':
        this.vm.markRule(BRK_2);
        return source.all;
      case 'topic':
        this.vm.markRule(BRK_3);
        return source.trie.match(routingKey);
      case 'headers':
        this.vm.markRule(BRK_4);
        return source.all.filter((binding) => headersMatch(binding.arguments, headers));
      case CONSISTENT_HASH: {
        this.vm.markRule(BRK_62);
        const entry = findRingEntry(source.exchange, routingKey, headers);
        return entry === undefined ? [] : [entry];
      }
      case 'x-federation-upstream':
        return mayLeave(source.exchange, headers) ? source.all : [];
    }
  }

  private readSources(): Map<string, Source> {
    const sources = new Map<string, Source>();
    this.hasHeadersExchange = false;
    this.hasFederatedExchange = false;
    this.hasDelayedExchange = false;
    for (const [name, exchange] of this.database.entries(rabbitExchange)) {
      const type = getRoutingType(exchange);
      sources.set(name, { exchange, type, all: [], byKey: new Map(), trie: new TopicTrie() });
      if (exchange.type === DELAYED_MESSAGE) this.hasDelayedExchange = true;
      if (type === CONSISTENT_HASH && HASH_HEADER in exchange.arguments) this.hasHeadersExchange = true;
    }
    for (const [, binding] of this.database.entries(rabbitRoute)) {
      const source = sources.get(binding.source);
      if (source === undefined) continue;
      source.all.push(binding);
      // Only headers exchanges with bindings count, because every virtual host has two headers exchanges that are often
      // unused.
      if (source.type === 'headers') this.hasHeadersExchange = true;
      if (source.type === 'x-federation-upstream') this.hasFederatedExchange = true;
      if (source.type === 'topic' && binding.isUnindexed !== true)
        source.trie.add(binding.routingKey, binding);
      getOrInsert(source.byKey, binding.routingKey, () => []).push(binding);
    }
    for (const [, binding] of this.database.entries(staleTopicRoute))
      sources.get(binding.source)?.trie.add(binding.routingKey, binding);
    return sources;
  }
}
