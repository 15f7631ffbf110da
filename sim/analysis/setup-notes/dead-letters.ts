/** Follows the messages of a scenario to their queues, and from there as dead letters. */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import {
  DEFAULT_VHOST,
  getVhost,
  toDisplayName,
  toResourceName,
  toPlainName,
} from '../../world/records/resource-name.ts';
import { collectDeclarations } from '../../scenario/declared.ts';
import type { Scenario } from '../../scenario/model.ts';
import { BindingGraph, type RoutedMessage } from '../../scenario/queries/binding-graph.ts';
import { ScenarioQueueSettings } from '../../scenario/queries/queue-settings.ts';
import { listClientSpecs } from '../../scenario/workload-clients.ts';
import { listPossibleHeaders } from '../../scenario/workload-roles.ts';
import { listPublishedFlows } from '../facts/jobs/flows.ts';
import { type RunFlows, toFlowId } from '../result/flows.ts';
import type { NoteOf } from '../notes/note.ts';

export interface LostDeadLetters extends NoteOf<'dead_letters_lead_nowhere'> {
  readonly vhost: string;
  /** False if they keep the keys with which they were published. */
  readonly hasOwnKey: boolean;
}

/** The queues whose dead letters reach no queue, as far as the file shows. */
export function findLostDeadLetters(scenario: Scenario): readonly LostDeadLetters[] {
  if (listDeadLetters(scenario, new Map()).length === 0) return [];
  const whole = new BindingGraph(scenario);
  // The graph lacks the bindings that steps add.
  const hasAllBindings = collectDeclarations(scenario).bindings.length === whole.bindings.length;
  const graphs = new Map<string, BindingGraph>();
  return followDeadLetters(scenario, whole, listPublishedMessages(scenario)).flatMap(
    ({ cluster, letters, ...route }) => {
      const graph = getOrInsert(graphs, cluster, () => new BindingGraph(scenario, cluster));
      const lost = letters.flatMap((letter): readonly LostDeadLetters[] => {
        const why = graph.findMissingRoute(letter);
        if (why === null || (why === 'no_binding' && !hasAllBindings)) return [];
        const target = { vhost: getVhost(letter.exchange), exchange: toPlainName(letter.exchange) };
        return [{ kind: 'dead_letters_lead_nowhere', ...route, ...target, key: letter.key ?? '', why }];
      });
      return lost.slice(0, 1);
    },
  );
}

/** A second pass follows the dead letters of retry queues, which get only dead letters themselves. */
export function followDeadLetters(
  scenario: Scenario,
  graph: BindingGraph,
  messages: readonly RoutedMessage[],
): readonly DeadLetterRoute[] {
  const first = listDeadLetters(scenario, groupByQueue(graph, messages)).flatMap(({ letters }) => letters);
  return listDeadLetters(
    scenario,
    groupByQueue(graph, [...messages, ...first.filter(({ key }) => key !== null)]),
  );
}

export function dropRepeats(messages: readonly RoutedMessage[]): readonly RoutedMessage[] {
  return [...new Map(messages.map((each) => [JSON.stringify(each), each])).values()];
}

/** The messages that reach each queue. */
export function groupByQueue(
  graph: BindingGraph,
  messages: readonly RoutedMessage[],
): ReadonlyMap<string, readonly RoutedMessage[]> {
  const byQueue = new Map<string, RoutedMessage[]>();
  for (const message of dropRepeats(messages))
    for (const queue of graph.follow(message).queues) getOrInsert(byQueue, queue, () => []).push(message);
  return byQueue;
}

/** One message for each combination of exchange, key and headers that was published, or else may be. */
export function listPublishedMessages({ workloads }: Scenario, flows?: RunFlows): readonly RoutedMessage[] {
  const ids = flows && new Set(flows.published.map(toFlowId));
  return workloads.flatMap(listClientSpecs).flatMap((spec) => {
    const published = listPublishedFlows(spec);
    // For a client that only consumes, the search through all workloads would be wasted.
    const tables = published.length === 0 ? [] : listPossibleHeaders(spec, workloads);
    return published
      .filter((flow) => ids?.has(toFlowId(flow)) ?? true)
      .flatMap(({ vhost = DEFAULT_VHOST, exchange, key }) =>
        tables.map((headers) => ({
          exchange: toResourceName(vhost, exchange),
          key,
          headers,
        })),
      );
  });
}

interface DeadLetterRoute {
  readonly cluster: string;
  readonly hasOwnKey: boolean;
  readonly queue: string;
  readonly line: number;
  /** What the queue would publish if its messages died. */
  readonly letters: readonly RoutedMessage[];
}

function listDeadLetters(
  scenario: Scenario,
  arrivals: ReadonlyMap<string, readonly RoutedMessage[]>,
): readonly DeadLetterRoute[] {
  const settings = new ScenarioQueueSettings(scenario);
  return collectDeclarations(scenario).queues.flatMap(({ cluster, name }) => {
    const queue = toDisplayName(name);
    // An argument comes first, and takes precedence over a policy.
    const [setting] = settings.of(queue, 'dead-letter-exchange');
    if (typeof setting?.value !== 'string') return [];
    const exchange = toResourceName(getVhost(name), setting.value);
    const ownKey = settings.of(queue, 'dead-letter-routing-key')[0]?.value;
    const letters = (arrivals.get(name) ?? [{ key: null, headers: null }]).map((message) => ({
      ...message,
      exchange,
      ...(typeof ownKey === 'string' && { key: ownKey }),
    }));
    return { cluster, hasOwnKey: typeof ownKey === 'string', queue, line: setting.line, letters };
  });
}
