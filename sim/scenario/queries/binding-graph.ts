/** Follows messages through the bindings of a scenario or a real cluster, including those between exchanges. */
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import { DELAYED_MESSAGE, DELAYED_TYPE, getRoutingType } from '../../rabbitmq/broker/routing/exchange.ts';
import { headersMatch, listRoutingKeys } from '../../rabbitmq/broker/routing/headers-match.ts';
import { DEFAULT_VHOST, getVhost, toPlainName, toResourceName } from '../../world/records/resource-name.ts';
import { collectDeclarations, type DeclaredExchange, createHostClusterLookup } from '../declared.ts';
import type { Binding, FieldTable, Scenario } from '../model.ts';
import { matchesExchange } from './policies-in-force.ts';
import { listClientSpecs } from '../workload-clients.ts';
import { listOwnObjects } from '../workload-roles.ts';
import { createBindingMatcher } from '../predictions/binding-matcher.ts';

export interface GraphBinding extends Binding {
  /** False if a framework declares it, so that the user cannot remove it. */
  readonly isWritten: boolean;
}

export interface RoutedMessage {
  /** With its virtual host, as `toResourceName` gives it. */
  readonly exchange: string;
  /** Null stands for any key and any headers. */
  readonly key: string | null;
  /** Null stands for any headers. */
  readonly headers?: FieldTable | null;
}

export interface MessageRoute<Edge> {
  readonly bindings: readonly Edge[];
  /** With their virtual hosts. */
  readonly queues: readonly string[];
}

const BUILT_IN_TYPES: Readonly<Record<string, string>> = {
  'amq.direct': 'direct',
  'amq.topic': 'topic',
  'amq.headers': 'headers',
  'amq.match': 'headers',
};

/** The type of a built-in exchange. Any other counts as a fanout, because it may pass a message to each binding. */
export function findBuiltInType(exchange: string): string {
  return BUILT_IN_TYPES[exchange] ?? 'fanout';
}

type GraphEdge = Omit<Binding, 'line'>;

/** Names have their virtual hosts. */
interface GraphExchange {
  readonly name: string;
  readonly type: string;
  readonly alternates: readonly string[];
}

export type MissingRoute = 'no_exchange' | 'no_binding' | 'no_queue';

export class ExchangeGraph<Edge extends GraphEdge = GraphEdge> {
  private readonly bySource: ReadonlyMap<string, readonly Edge[]>;
  private readonly exchanges: ReadonlyMap<string, GraphExchange>;
  private readonly matchers = new Map<string, (key: string) => readonly { binding: Edge }[]>();

  constructor(
    exchanges: readonly GraphExchange[],
    readonly bindings: readonly Edge[],
    private readonly queues: ReadonlySet<string>,
  ) {
    this.bySource = groupBy(bindings, ({ vhost, source }) => toResourceName(vhost, source));
    this.exchanges = new Map(exchanges.map((each) => [each.name, each]));
  }

  /** Why a message, such as a dead letter, reaches no queue. Null if it may reach one. */
  findMissingRoute(message: RoutedMessage): MissingRoute | null {
    if (this.follow(message).queues.length > 0) return null;
    const name = toPlainName(message.exchange);
    if (name === '') return message.key === null ? null : 'no_queue';
    return name.startsWith('amq.') || this.exchanges.has(message.exchange) ? 'no_binding' : 'no_exchange';
  }

  /** True if the exchange has a binding or an alternate exchange, wherever that leads. */
  hasRoutes(exchange: string): boolean {
    return this.bySource.has(exchange) || this.listAlternates(exchange).length > 0;
  }

  follow(message: RoutedMessage): MessageRoute<Edge> {
    const { exchange: first, key } = message;
    const vhost = getVhost(first);
    if (toPlainName(first) === '')
      return {
        bindings: [],
        queues: [toResourceName(vhost, key ?? '')].filter((each) => this.queues.has(each)),
      };
    const bindings: Edge[] = [];
    // The set grows while it is walked.
    const exchanges = new Set([first]);
    for (const exchange of exchanges) {
      const matching = this.match(exchange, message);
      bindings.push(...matching);
      for (const { destination, destinationType } of matching)
        if (destinationType === 'exchange') exchanges.add(toResourceName(vhost, destination));
      if (matching.length === 0 || key === null)
        for (const alternate of this.listAlternates(exchange)) exchanges.add(alternate);
    }
    const queues = bindings
      .filter(({ destinationType }) => destinationType === 'queue')
      .map(({ destination }) => toResourceName(vhost, destination));
    return { bindings, queues: [...new Set(queues)] };
  }

  /** Each exchange that has an alternate exchange, with that one. */
  listAlternateRoutes(): readonly (readonly [exchange: string, alternate: string])[] {
    return [...this.exchanges.keys()].flatMap((exchange) =>
      this.listAlternates(exchange).map((alternate) => [exchange, alternate] as const),
    );
  }

  private listAlternates(name: string): readonly string[] {
    return this.exchanges.get(name)?.alternates ?? [];
  }

  private match(exchange: string, { key, headers = {} }: RoutedMessage): readonly Edge[] {
    const bindings = this.bySource.get(exchange) ?? [];
    if (key === null) return bindings;
    const type = this.exchanges.get(exchange)?.type ?? findBuiltInType(toPlainName(exchange));
    if (type === 'headers')
      return bindings.filter((binding) => headers === null || headersMatch(binding.arguments, headers));
    const match = getOrInsert(this.matchers, exchange, () =>
      createBindingMatcher(
        type,
        bindings.map((binding) => ({ key: binding.routingKey, binding })),
      ),
    );
    return listRoutingKeys(key, headers ?? {}).flatMap((each) => match(each).map(({ binding }) => binding));
  }
}

/** Without `cluster` it does not tell clusters apart, so it may find more routes than there are, but never fewer. */
export class BindingGraph extends ExchangeGraph<GraphBinding> {
  constructor(scenario: Scenario, cluster?: string) {
    const { queues, exchanges } = collectDeclarations(scenario);
    const isOwn = (each: { readonly cluster?: string }): boolean =>
      cluster === undefined || (each.cluster ?? '') === cluster;
    super(
      exchanges
        .filter(isOwn)
        // A framework redeclares a delayed exchange without its arguments.
        .filter((each) => each.type !== DELAYED_MESSAGE || DELAYED_TYPE in each.arguments)
        .map((each) => ({ ...each, type: getRoutingType(each), alternates: listAlternates(scenario, each) })),
      listBindings(scenario).filter(isOwn),
      new Set(queues.filter(isOwn).map(({ name }) => name)),
    );
  }
}

function listAlternates({ topology }: Scenario, exchange: DeclaredExchange): readonly string[] {
  const ofPolicies = topology.policies
    .filter((policy) => 'alternate-exchange' in policy.definition && matchesExchange(policy, [exchange]))
    .map(({ definition }) => definition);
  return [exchange.arguments, ...ofPolicies]
    .map((table) => table['alternate-exchange'])
    .flatMap((name) => (typeof name === 'string' ? toResourceName(getVhost(exchange.name), name) : []));
}

function listBindings(scenario: Scenario): readonly GraphBinding[] {
  const { topology, workloads } = scenario;
  const clusterAt = createHostClusterLookup(scenario);
  const ofClients = workloads.flatMap(listClientSpecs).flatMap((workload) =>
    listOwnObjects(workload).bindings.map(({ exchange, queue, routingKey, arguments: table }) => ({
      cluster: clusterAt(workload.via[0]!.name),
      vhost: workload.vhost ?? DEFAULT_VHOST,
      source: exchange,
      destination: queue,
      destinationType: 'queue' as const,
      routingKey,
      arguments: table,
      line: workload.line,
      isWritten: workload.framework === undefined,
    })),
  );
  return [...topology.bindings.map((binding) => ({ ...binding, isWritten: true })), ...ofClients];
}
