/** The queues that a routing key reaches, as far as the scenario shows. All names include their virtual host. */
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import type { Exchange, Scenario, Workload } from '../model.ts';
import { listClientSpecs } from '../workload-clients.ts';
import { DEFAULT_VHOST, toPlainName, toResourceName, getVhost } from '../../world/records/resource-name.ts';
import { getRoutingType } from '../../rabbitmq/broker/routing/exchange.ts';
import { createBindingMatcher } from './binding-matcher.ts';
import { describeRole } from '../workload-roles.ts';

interface BoundQueue {
  readonly exchange: string;
  readonly key: string;
  readonly queue: string;
}

const KEYED_TYPES: ReadonlySet<string> = new Set(['direct', 'topic', 'fanout']);

export class Routes {
  readonly bindings: readonly BoundQueue[];
  private readonly exchanges: ReadonlyMap<string, Exchange>;
  private readonly byExchange: ReadonlyMap<string, readonly BoundQueue[]>;
  private readonly matchers = new Map<string, (key: string) => readonly BoundQueue[]>();
  private readonly entangled = new Set<string>();

  constructor(
    { topology, workloads }: Scenario,
    private readonly queues: ReadonlySet<string>,
  ) {
    const bindings: BoundQueue[] = [];
    const bind = (vhost: string, exchange: string, key: string, queue: string): void =>
      void bindings.push({
        exchange: toResourceName(vhost, exchange),
        key,
        queue: toResourceName(vhost, queue),
      });
    for (const { vhost, source, routingKey, destination, destinationType } of topology.bindings)
      if (destinationType === 'queue') bind(vhost, source, routingKey, destination);
      else this.entangled.add(toResourceName(vhost, source)).add(toResourceName(vhost, destination));
    for (const spec of workloads.flatMap(listClientSpecs))
      if ('bind' in spec)
        for (const { exchange, routingKey } of spec.bind ?? [])
          bind(spec.vhost ?? DEFAULT_VHOST, exchange, routingKey, spec.queue);
    for (const { vhost, table } of [
      ...topology.exchanges.map((each) => ({ vhost: each.vhost, table: each.arguments })),
      ...topology.policies.map((each) => ({ vhost: each.vhost, table: each.definition })),
    ]) {
      const alternate = table['alternate-exchange'];
      if (typeof alternate === 'string') this.entangled.add(toResourceName(vhost, alternate));
    }
    this.bindings = bindings;
    this.byExchange = groupBy(bindings, ({ exchange }) => exchange);
    this.exchanges = new Map(topology.exchanges.map((each) => [toResourceName(each.vhost, each.name), each]));
  }

  /** True if the routing key alone does not say what the exchange delivers, or if its life depends on its bindings. */
  isOpaque(exchange: string): boolean {
    return (
      this.entangled.has(exchange) ||
      !KEYED_TYPES.has(this.getType(exchange)) ||
      this.exchanges.get(exchange)?.autoDelete === true
    );
  }

  /** The settings of an exchange without its name. Built-in exchanges have only a name. */
  describe(exchange: string): unknown {
    const declared = this.exchanges.get(exchange);
    return declared === undefined ? exchange : { ...declared, name: undefined, line: undefined };
  }

  /** A key of null stands for any key. */
  queuesFor(exchange: string, key: string | null): readonly string[] {
    if (toPlainName(exchange) === '') {
      const vhost = getVhost(exchange);
      if (key === null) return [...this.queues].filter((queue) => getVhost(queue) === vhost);
      return [toResourceName(vhost, key)].filter((queue) => this.queues.has(queue));
    }
    const matching =
      key === null
        ? (this.byExchange.get(exchange) ?? [])
        : getOrInsert(this.matchers, exchange, () => this.createMatcher(exchange))(key);
    return [...new Set(matching.map(({ queue }) => queue))];
  }

  private createMatcher(exchange: string): (key: string) => readonly BoundQueue[] {
    return createBindingMatcher(this.getType(exchange), this.byExchange.get(exchange) ?? []);
  }

  private getType(exchange: string): string {
    if (toPlainName(exchange) === '') return 'direct';
    const declared = this.exchanges.get(exchange);
    if (declared !== undefined) return getRoutingType(declared);
    return /^amq\.(\w+)$/.exec(toPlainName(exchange))?.[1] ?? 'missing';
  }
}

/**
 * Returns a function that lists which of `queues` a workload publishes to, once for each routing key that reaches the
 * queue. Queues have the names of `toResourceName`.
 */
export function createTargetFinder(
  scenario: Scenario,
  queues: ReadonlySet<string>,
): (workload: Workload) => readonly string[] {
  const routes = new Routes(scenario, queues);
  return (workload) => {
    const sent = describeRole(workload).publishes;
    if (sent === null) return [];
    const exchange = toResourceName(workload.vhost ?? DEFAULT_VHOST, sent.exchange);
    return sent.routingKeys.flatMap((key) => routes.queuesFor(exchange, key));
  };
}
