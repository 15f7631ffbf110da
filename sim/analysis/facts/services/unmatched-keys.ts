/**
 * Finds routing keys that seem to be meant for a binding which carried nothing. Those messages are not counted as due
 * to its subscriber, so it would look complete as long as it gets others.
 */
import { countEdits } from '../../../catalog/rules/suggestions.ts';
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import {
  DEFAULT_VHOST,
  formatDisplayName,
  toDisplayName,
  toResourceName,
} from '../../../world/records/resource-name.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { BindingGraph, type GraphBinding } from '../../../scenario/queries/binding-graph.ts';
import { listFallbackQueues } from '../../../scenario/queries/fallback-queues.ts';
import { findMisspelling, splitWords } from '../../../scenario/text/suggest.ts';
import { listClientSpecs } from '../../../scenario/workload-clients.ts';
import { listConsumedQueues, listPublishedFlows } from '../jobs/flows.ts';
import { intendsLoss } from '../jobs/job-ledger.ts';
import type { OwnDoubt } from './doubts.ts';
import { nameNode, type OpenGraph, type OpenSender } from './open-graph.ts';

/** Shorter words that differ in one letter are mostly different on purpose, as in `zone.a` and `zone.b`. */
const WORD = /[a-z]{4,}/gi;

interface PublishedKey {
  readonly sender: OpenSender;
  readonly vhost: string;
  readonly exchange: string;
  readonly key: string;
}

/** A queue by its name in results, and the key that would have reached it. */
type MeantRoute = readonly [queue: string, key: string];

export function listUnmatchedKeys(graph: OpenGraph, scenario: Scenario): readonly OwnDoubt[] {
  const keys = scenario.workloads.flatMap((workload): readonly PublishedKey[] => {
    const sender = graph.senders.get(workload.name);
    if (sender === undefined) return [];
    const flows = listClientSpecs(workload).flatMap(listPublishedFlows);
    return flows.map(({ vhost = DEFAULT_VHOST, exchange, key }) => ({ sender, vhost, exchange, key }));
  });
  if (keys.every(({ exchange, sender }) => exchange === '' && sender.unaddressed === 0)) return [];
  const search = new RouteSearch(scenario, keys);
  const consumers = groupBy(
    scenario.workloads.flatMap((each) =>
      listConsumedQueues(each).map((queue) => ({ queue, name: each.name })),
    ),
    ({ queue }) => queue,
  );
  return keys.flatMap((published) => {
    const { sender, vhost, exchange, key } = published;
    if (sender.messages === 0 || intendsLoss(scenario, formatDisplayName(vhost, exchange), 'unroutable'))
      return [];
    const reached = search.follow(published).queues.map(toDisplayName);
    const meant =
      exchange === '' ? listSimilarQueues(published, reached, consumers.keys()) : search.listMeant(published);
    return meant.flatMap(([queue, expected]) => {
      const names = reached.includes(queue) ? [] : (consumers.get(queue) ?? []).map(({ name }) => name);
      if (names.length === 0 || names.includes(sender.workload)) return [];
      const doubt = {
        kind: 'unmatched_key',
        count: sender.messages,
        publisher: sender.workload,
        key,
        expected,
        is_unroutable: reached.length === 0,
      } as const;
      return [...graph.subscribers.values()]
        .filter(({ workloads }) => workloads.some((name) => names.includes(name)))
        .map((subscriber): OwnDoubt => [subscriber, { ...doubt, origin: nameNode(subscriber) }]);
    });
  });
}

/** On the default exchange, each queue has a binding with its own name. */
function listSimilarQueues(
  { sender, vhost, key }: PublishedKey,
  reached: readonly string[],
  queues: Iterable<string>,
): readonly MeantRoute[] {
  if (reached.length > 0 || sender.unaddressed === 0) return [];
  const queue = findMisspelling(formatDisplayName(vhost, key), queues);
  return queue === undefined ? [] : [[queue, queue]];
}

class RouteSearch {
  private readonly graph: BindingGraph;
  /** The bindings that no published key takes, and that are not reserved for failures. */
  private readonly idle: ReadonlySet<GraphBinding>;
  /** By the words of their keys, whatever their case and separators. */
  private readonly byWords: ReadonlyMap<string, readonly GraphBinding[]>;
  private readonly idleWords: readonly string[];
  private readonly similarWords = new Map<string, readonly string[]>();
  private readonly routedSenders = new Set<OpenSender>();

  constructor(scenario: Scenario, keys: readonly PublishedKey[]) {
    this.graph = new BindingGraph(scenario);
    const used = new Set<GraphBinding>();
    for (const published of keys) {
      const { bindings, queues } = this.follow(published);
      for (const binding of bindings) used.add(binding);
      if (queues.length > 0) this.routedSenders.add(published.sender);
    }
    const unused = this.graph.bindings.filter((binding) => !used.has(binding));
    const fallbacks = unused.length === 0 ? undefined : listFallbackQueues(scenario);
    const idle = unused.filter(({ destination }) => !fallbacks!.has(destination));
    this.idle = new Set(idle);
    this.byWords = groupBy(idle, ({ routingKey }) => splitWords(routingKey).join());
    this.idleWords = [...new Set(idle.flatMap(({ routingKey }) => routingKey.match(WORD) ?? []))];
  }

  follow({
    vhost,
    exchange,
    key,
  }: Pick<PublishedKey, 'vhost' | 'exchange'> & { readonly key: string | null }) {
    return this.graph.follow({ exchange: toResourceName(vhost, exchange), key, headers: null });
  }

  /** A publisher that reaches no queue at all may have meant any idle binding, and any other only a similar one. */
  listMeant(published: PublishedKey): readonly MeantRoute[] {
    if (this.idle.size === 0) return [];
    const keys = this.routedSenders.has(published.sender) ? this.listSimilarKeys(published.key) : [null];
    return keys
      .flatMap((key) => this.follow({ ...published, key }).bindings)
      .filter((binding) => this.idle.has(binding))
      .flatMap(({ vhost, destination, destinationType, routingKey }) => {
        const name = toResourceName(vhost, destination);
        const queues =
          destinationType === 'queue' ? [name] : this.graph.follow({ exchange: name, key: null }).queues;
        return queues.map((queue): MeantRoute => [toDisplayName(queue), routingKey]);
      });
  }

  /** The key with one letter of one word corrected, or with other separators. */
  private listSimilarKeys(key: string): readonly string[] {
    const corrected = [...key.matchAll(/[a-z]{3,}/gi)].flatMap(({ 0: word, index }) =>
      getOrInsert(this.similarWords, word, () =>
        this.idleWords.filter(
          (each) => Math.abs(each.length - word.length) < 2 && countEdits(word, each) === 1,
        ),
      ).map((each) => key.slice(0, index) + each + key.slice(index + word.length)),
    );
    return [
      ...corrected,
      ...(this.byWords.get(splitWords(key).join()) ?? []).map(({ routingKey }) => routingKey),
    ];
  }
}
