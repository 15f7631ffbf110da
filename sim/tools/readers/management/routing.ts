/** The exchanges and bindings of a snapshot. The API shows no routing keys, so each binding suggests one. */
import { type DataMap, readField } from '../../../scenario/text/document.ts';
import { createBindingMatcher } from '../../../scenario/predictions/binding-matcher.ts';
import { DELAYED_MESSAGE, isRoutingType } from '../../../rabbitmq/broker/routing/exchange.ts';
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import { addAssumedDelay, readRoutingType } from '../cluster/definition-routes.ts';
import { sortDistinct, toResourceKey, toRowKey, readTable, readText, readVhost } from './snapshot.ts';

/** What a publisher might send to an exchange. */
export interface Envelope {
  readonly key: string;
  readonly headers: DataMap | null;
}

interface RoutingBinding {
  readonly destination: string;
  readonly isToExchange: boolean;
  readonly key: string;
  readonly arguments: DataMap;
}

interface RoutingExchange {
  readonly type: string;
  readonly delays: boolean;
  readonly alternate: string | null;
  readonly bindings: readonly RoutingBinding[];
  readonly match: (envelope: Envelope) => readonly RoutingBinding[];
}

/** Matches no binding, which is how a message reaches an alternate exchange. */
const UNBOUND_KEY = 'unrouted';

export class Routing {
  private readonly exchanges = new Map<string, RoutingExchange>();
  private readonly boundQueues = new Set<string>();

  constructor(
    exchanges: readonly DataMap[],
    bindings: readonly DataMap[],
    policies: readonly DataMap[],
    private readonly queueKeys: ReadonlySet<string>,
  ) {
    const definitions = new Map(policies.map((row) => [toRowKey(row), readTable(row, 'definition')]));
    const bySource = groupBy(
      bindings.filter((row) => readText(row, 'source')),
      (row) => toResourceKey(readVhost(row), readText(row, 'source') ?? ''),
    );
    for (const row of exchanges) {
      const policy = definitions.get(toResourceKey(readVhost(row), readText(row, 'policy') ?? ''));
      const routingType = readRoutingType(row);
      const type = routingType || 'direct';
      const own = (bySource.get(toRowKey(row)) ?? []).map(readBinding);
      this.exchanges.set(toRowKey(row), {
        type,
        delays: readText(row, 'type') === DELAYED_MESSAGE && isRoutingType(routingType),
        alternate: readText(row['arguments'], 'alternate-exchange') ?? readText(policy, 'alternate-exchange'),
        bindings: own,
        match: createEnvelopeMatcher(type, own),
      });
      for (const { isToExchange, destination } of own)
        if (!isToExchange) this.boundQueues.add(toResourceKey(readVhost(row), destination));
    }
  }

  /** False if only the default exchange routes to the queue. */
  isBound(vhost: string, queue: string): boolean {
    return this.boundQueues.has(toResourceKey(vhost, queue));
  }

  /** One envelope for each binding of the exchange, and of the exchanges behind it. */
  envelopesFor(vhost: string, name: string): readonly Envelope[] {
    const envelopes = new Map<string, Envelope>();
    const add = (key: string, headers: DataMap | null = null): void =>
      void envelopes.set(JSON.stringify([key, headers]), { key, headers });
    const names = new Set([name]);
    for (const each of names) {
      const {
        type = '',
        alternate = null,
        bindings = [],
      } = this.exchanges.get(toResourceKey(vhost, each)) ?? {};
      for (const binding of bindings) {
        if (binding.isToExchange) names.add(binding.destination);
        if (type === 'headers') add('', selectTestedHeaders(binding.arguments));
        else if (type === 'topic') add(binding.key.replaceAll(/(?<=^|\.)[*#](?=\.|$)/g, 'any'));
        else add(type === 'direct' ? binding.key : '');
      }
      if (alternate === null) continue;
      names.add(alternate);
      add(UNBOUND_KEY);
    }
    const delays = this.delays(vhost, name);
    return [...envelopes.values()].map((each) =>
      delays ? { ...each, headers: addAssumedDelay(each.headers) } : each,
    );
  }

  /** The queues that a message reaches. A consistent-hash exchange counts as reaching all of its destinations. */
  reach(vhost: string, name: string, envelope: Envelope): readonly string[] {
    if (name === '') return this.queueKeys.has(toResourceKey(vhost, envelope.key)) ? [envelope.key] : [];
    const queues: string[] = [];
    const names = new Set([name]);
    for (const each of names) {
      const exchange = this.exchanges.get(toResourceKey(vhost, each));
      if (exchange === undefined) continue;
      const matches = exchange.match(envelope);
      if (matches.length === 0 && exchange.alternate !== null) names.add(exchange.alternate);
      for (const { isToExchange, destination } of matches)
        if (isToExchange) names.add(destination);
        else queues.push(destination);
    }
    return sortDistinct(queues);
  }

  delays(vhost: string, name: string): boolean {
    return this.exchanges.get(toResourceKey(vhost, name))?.delays === true;
  }

  /** True if the exchange sends each message to only one of its destinations. */
  distributes(vhost: string, name: string): boolean {
    return this.exchanges.get(toResourceKey(vhost, name))?.type === 'x-consistent-hash';
  }
}

function readBinding(row: DataMap): RoutingBinding {
  return {
    destination: readText(row, 'destination') ?? '',
    isToExchange: row['destination_type'] === 'exchange',
    key: readText(row, 'routing_key') ?? '',
    arguments: readTable(row, 'arguments'),
  };
}

function createEnvelopeMatcher(type: string, bindings: readonly RoutingBinding[]): RoutingExchange['match'] {
  if (type === 'headers') return createHeadersMatcher(bindings);
  const matchKey = createBindingMatcher(type, bindings);
  return ({ key }) => matchKey(key);
}

function createHeadersMatcher(bindings: readonly RoutingBinding[]): RoutingExchange['match'] {
  // A binding is listed under each header that it tests, or under '' if it tests none.
  const index = new Map<string, RoutingBinding[]>();
  for (const binding of bindings) {
    const terms = listTerms(binding.arguments);
    for (const term of terms.length > 0 ? terms : ['']) getOrInsert(index, term, () => []).push(binding);
  }
  return ({ headers }) => {
    const present = new Set(listTerms(headers ?? {}));
    return [...new Set(['', ...present].flatMap((term) => index.get(term) ?? []))].filter((binding) => {
      const terms = listTerms(binding.arguments);
      const mode = readField(binding.arguments, 'x-match');
      return mode === 'any' || mode === 'any-with-x'
        ? terms.some((term) => present.has(term))
        : terms.every((term) => present.has(term));
    });
  };
}

function selectTestedHeaders(args: DataMap): DataMap {
  const testsAll = readText(args, 'x-match')?.endsWith('-with-x') === true;
  return Object.fromEntries(
    Object.entries(args).filter(([name]) => (testsAll ? name !== 'x-match' : !name.startsWith('x-'))),
  );
}

function listTerms(table: DataMap): readonly string[] {
  return Object.entries(selectTestedHeaders(table)).map((entry) => JSON.stringify(entry));
}
