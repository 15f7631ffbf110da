/** A check fails on a binding that carries no message, so each gets one, beyond the first that each queue has. */
import { listUnusedBindings } from '../../analysis/setup-notes/setup-coverage.ts';
import { formatDisplayName, toResourceName } from '../../world/records/resource-name.ts';
import { BindingGraph, type GraphBinding } from '../../scenario/queries/binding-graph.ts';
import type { Scenario } from '../../scenario/model.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { sampleHeaders, sampleTopicKey } from '../readers/cluster/definition-routes.ts';
import type { QueueUse } from '../readers/cluster/queue-uses.ts';
import type { FurtherMessage } from '../readers/cluster/traffic.ts';

/** More would make the scenario too long to read, and its check too slow. */
const BINDINGS_MAX = 2_000;
/** In each direction, the bindings whose keys are tried for a route through several exchanges. */
const NEIGHBOURS_MAX = 20;

export function planBindingTraffic(scenario: Scenario, uses: readonly QueueUse[]): readonly FurtherMessage[] {
  const graph = new BindingGraph(scenario);
  const listCandidates = createCandidateLister(scenario, graph);
  // A message for any other queue would wait there, or expire, and fail the check.
  const drained = new Set(
    uses.filter(({ consumer, address }) => consumer === 'steady' || address !== null).map(({ name }) => name),
  );
  const follow = ({ vhost, exchange, routing_key: key, headers = {} }: FurtherMessage) =>
    graph.follow({ exchange: toResourceName(vhost, exchange), key, headers }).bindings;
  const isProcessed = (route: readonly GraphBinding[]): boolean => {
    const ends = route.filter(({ destinationType }) => destinationType === 'queue');
    return (
      ends.length > 0 &&
      ends.every(({ vhost, destination }) => drained.has(formatDisplayName(vhost, destination)))
    );
  };
  const unused = new Set(listUnusedBindings(scenario, graph).slice(0, BINDINGS_MAX));
  const messages: FurtherMessage[] = [];
  for (const binding of unused) {
    const message = listCandidates(binding).find((each) => {
      const route = follow(each);
      return route.includes(binding) && isProcessed(route);
    });
    if (message === undefined) continue;
    messages.push(message);
    for (const each of follow(message)) unused.delete(each);
  }
  return messages;
}

/** Messages that may take a binding: from its exchange or one before it, with the key of any binding on the way. */
function createCandidateLister({ topology }: Scenario, { bindings }: BindingGraph) {
  const nameSource = ({ vhost, source }: GraphBinding): string => toResourceName(vhost, source);
  const nameNextExchange = ({ vhost, destination, destinationType }: GraphBinding): string | null =>
    destinationType === 'exchange' ? toResourceName(vhost, destination) : null;
  const bySource = groupBy<string | null, GraphBinding>(bindings, nameSource);
  const byNextExchange = groupBy(bindings, nameNextExchange);
  const internal = new Set(
    topology.exchanges.filter((each) => each.internal).map(({ vhost, name }) => toResourceName(vhost, name)),
  );
  return (binding: GraphBinding): readonly FurtherMessage[] => {
    const before = walk(binding, (each) => byNextExchange.get(nameSource(each)));
    const after = walk(binding, (each) => bySource.get(nameNextExchange(each)));
    const samples = [...new Set([...before, ...after])].flatMap(({ routingKey, arguments: table }) => {
      const headers = sampleHeaders({ ...table, ...binding.arguments });
      // Only a topic exchange takes "*" and "#" for wildcards.
      const keys = new Set([sampleTopicKey(routingKey) ?? routingKey, routingKey]);
      return [...keys].map((key) => ({
        routing_key: key,
        ...(Object.keys(headers).length > 0 && { headers }),
      }));
    });
    return before
      .filter((each) => !internal.has(nameSource(each)))
      .flatMap(({ vhost, source }) => samples.map((sample) => ({ vhost, exchange: source, ...sample })));
  };
}

function walk(
  first: GraphBinding,
  listNext: (binding: GraphBinding) => readonly GraphBinding[] | undefined,
): readonly GraphBinding[] {
  const reached = new Set([first]);
  for (const binding of reached)
    for (const next of listNext(binding) ?? []) if (reached.size < NEIGHBOURS_MAX) reached.add(next);
  return [...reached];
}
