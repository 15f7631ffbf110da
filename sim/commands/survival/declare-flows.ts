/** Writes the value of `receives` or `receives_only` for the flows of a scenario. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { createFlowMatcher } from '../../analysis/checks/expect-flows.ts';
import { type ConsumerFlows, type RunFlows, toFlowId } from '../../analysis/result/flows.ts';
import { DEFAULT_EXCHANGE } from '../../scenario/build/expect-survival.ts';
import type { FieldTable, FlowPattern, Scenario } from '../../scenario/model.ts';
import { BindingGraph } from '../../scenario/queries/binding-graph.ts';

/** With more consumers, a declaration would be too long to read, and a baseline does the same job. */
export const DECLARED_CONSUMERS_MAX = 20;

/**
 * Null if no consumer has a flow. Routing keys cannot describe one that gets only part of a flow, so it is left out.
 */
export function declareFlows(scenario: Scenario, flows: RunFlows): FieldTable | null {
  const bindings = groupBy(new BindingGraph(scenario).bindings, ({ vhost, destination }) =>
    formatDisplayName(vhost, destination),
  );
  const whole = flows.consumers.filter(
    (each) => each.flows.length > 0 && each.flows.every(({ share }) => share === 1),
  );
  const names = new Set(whole.map(({ name }) => name));
  const entries = whole
    .filter(({ competitors }) => competitors.every(({ name }) => names.has(name)))
    .flatMap((consumer) => {
      const keys = consumer.queues
        .flatMap((queue) => bindings.get(queue) ?? [])
        .map(({ routingKey }) => routingKey);
      const written = writePatterns(consumer, keys, flows);
      return written === null ? [] : [[consumer.name, written] as const];
    });
  return entries.length === 0 ? null : Object.fromEntries(entries);
}

/** The keys of its bindings come first, so that a new routing key which they match needs no change. */
function writePatterns(
  { flows }: ConsumerFlows,
  bindingKeys: readonly string[],
  { published }: RunFlows,
): FieldTable[string] | null {
  const received = new Set(flows.map(toFlowId));
  const choose = (isByExchange: boolean): readonly FlowPattern[] | null => {
    const chosen: FlowPattern[] = [];
    for (const flow of flows) {
      if (createFlowMatcher(chosen)(flow)) continue;
      const pattern = [...bindingKeys, flow.key]
        .map((key) => ({ exchange: isByExchange ? flow.exchange : null, key }))
        .find((each) => {
          const matches = createFlowMatcher([each]);
          return (
            matches(flow) && published.every((other) => !matches(other) || received.has(toFlowId(other)))
          );
        });
      if (pattern === undefined) return null;
      chosen.push(pattern);
    }
    return chosen;
  };
  const listKeys = (patterns: readonly FlowPattern[]) =>
    patterns.length === 1 ? patterns[0]!.key : patterns.map(({ key }) => key);
  const [plain, qualified] = [choose(false), choose(true)];
  // `#` on any exchange would claim the messages of every exchange that is added later.
  const isClear =
    plain?.length === qualified?.length && plain?.some(({ key }) => key === '#' || key === '') === false;
  if (isClear) return listKeys(plain);
  if (qualified === null) return null;
  const byExchange = groupBy(qualified, ({ exchange }) => exchange || DEFAULT_EXCHANGE);
  return Object.fromEntries([...byExchange].map(([exchange, own]) => [exchange, listKeys(own)]));
}
