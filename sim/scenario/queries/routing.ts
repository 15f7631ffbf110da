/** Finds routing keys that lead to no queue or exchange, as far as the scenario file shows. */
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import { toPlainName, toResourceName, getVhost } from '../../world/records/resource-name.ts';
import type { Declarations } from '../declared.ts';
import type { Scenario } from '../model.ts';
import { createBindingMatcher } from '../predictions/binding-matcher.ts';

export interface DeadEnd {
  /** Routing keys that do lead somewhere. For the default exchange these are the names of the queues. */
  readonly otherKeys: readonly string[];
}

/** Checks a routing key. Returns null if it leads somewhere, or if bindings alone do not decide this. */
export function findDeadEnd(
  declared: Declarations,
  cluster: string,
  exchange: string,
  routingKey: string,
): DeadEnd | null {
  const byExchange = getOrInsert(knownRouters, declared, () => createRouters(declared));
  const { keys, routes } = byExchange(cluster, exchange);
  return routes(routingKey) ? null : { otherKeys: keys };
}

interface RoutingKeyMatcher {
  readonly keys: readonly string[];
  readonly routes: (routingKey: string) => boolean;
}

/** A scenario can have thousands of bindings, and as many routing keys to check. */
const knownRouters = new WeakMap<Declarations, (cluster: string, exchange: string) => RoutingKeyMatcher>();

function createRouters({
  queues,
  exchanges,
  bindings,
}: Declarations): (cluster: string, exchange: string) => RoutingKeyMatcher {
  const toExchangeId = (cluster: string, exchange: string): string => JSON.stringify([cluster, exchange]);
  // The default exchange of each virtual host binds every queue by its name.
  const implicit = queues.map(({ cluster, name }) => ({
    cluster,
    source: toResourceName(getVhost(name), ''),
    routingKey: toPlainName(name),
  }));
  const explicit = bindings.filter(({ source }) => toPlainName(source) !== '');
  const bound = groupBy([...implicit, ...explicit], ({ cluster, source }) => toExchangeId(cluster, source));
  const declared = groupBy(exchanges, ({ cluster, name }) => toExchangeId(cluster, name));
  const routers = new Map<string, RoutingKeyMatcher>();
  return (cluster, exchange) => {
    const id = toExchangeId(cluster, exchange);
    return getOrInsert(routers, id, () => {
      const keys = (bound.get(id) ?? []).map(({ routingKey }) => routingKey);
      return {
        keys,
        routes: createMatcher(declared.get(id)?.[0]?.type ?? getBuiltInType(toPlainName(exchange)), keys),
      };
    });
  };
}

function createMatcher(type: string, keys: readonly string[]): RoutingKeyMatcher['routes'] {
  const match = createBindingMatcher(
    type,
    keys.map((key) => ({ key })),
  );
  return (routingKey) => match(routingKey).length > 0;
}

/** Whether unroutable messages may go through an alternate exchange, or a link that the brokers make. */
export function hasOtherWays({ topology }: Scenario): boolean {
  const isAlternate = (table: object): boolean => 'alternate-exchange' in table;
  return (
    topology.parameters.length > 0 ||
    topology.exchanges.some((exchange) => isAlternate(exchange.arguments)) ||
    topology.policies.some(({ definition }) => isAlternate(definition))
  );
}

function getBuiltInType(name: string): string {
  return name === '' ? 'direct' : (/^amq\.(direct|topic)$/.exec(name)?.[1] ?? 'other');
}
