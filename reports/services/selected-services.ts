/** What a filter selects of the service graph. The page then counts by root, with inherited damage. */
import {
  hasInherited,
  listDuplicates,
  listGraphDamage,
  listSourceQueues,
  listSubscribers,
  listUnprocessed,
  type ServiceDamage,
  type ServiceGraph,
  type ServiceNode,
  sumDamage,
} from '../../sim/analysis/result/services.ts';
import type { JobOutcome } from '../../sim/analysis/result/job-outcomes.ts';
import { formatNumber } from '../../sim/text/phrases.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { type ChartFilter, isFiltering } from '../outcomes/select.ts';
import type { KeyFigure } from '../page/key-metrics.ts';
import { chooseOutcomeTone, nameServiceOutcome } from './cards.ts';

/**
 * Empty if the rows of outcomes have to answer: for a publisher, for one reader of a stream, and for one of a
 * subscriber's queues. Inherited damage has no queue, so a subscriber that has any is selected whole.
 */
export function selectServices(graph: ServiceGraph | undefined, filter: ChartFilter): readonly ServiceNode[] {
  if (graph === undefined || !isFiltering(filter)) return [];
  const { client, queue } = filter;
  const nodes = listSubscribers(graph).filter(
    (node) => ['', ...node.workloads].includes(client) && ['', ...listSourceQueues(node)].includes(queue),
  );
  const isPart = queue !== '' && nodes.some((node) => listSourceQueues(node).length > 1);
  return isPart && !nodes.some(hasInherited) ? [] : nodes;
}

/** The indexes into `listGraphDamage`. */
export function indexDamage(graph: ServiceGraph, wanted: readonly ServiceDamage[]): readonly number[] {
  const isWanted = new Set(wanted);
  return listGraphDamage(graph).flatMap(({ damage }, nth) => (isWanted.has(damage) ? nth : []));
}

export function listServiceFigures(graph: ServiceGraph, nodes: readonly ServiceNode[]): readonly KeyFigure[] {
  const sum = (key: 'due' | 'processed'): number => nodes.reduce((total, node) => total + node[key], 0);
  const count = (damage: readonly ServiceDamage[], name: (each: ServiceDamage) => string, doubt: string) => {
    const parts = [...groupBy(damage, name)].map(([word, own]) => `${formatNumber(sumDamage(own))} ${word}`);
    return {
      tone: damage[0] ? chooseOutcomeTone(damage[0].outcome) : 'unsure',
      value: (doubt && '≥ ') + formatNumber(sumDamage(damage)),
      isZero: damage.length === 0,
      note: [...parts, doubt].filter(Boolean).join(', ') || 'messages',
      entries: indexDamage(graph, damage),
    } as const;
  };
  const unprocessed = count(
    nodes.flatMap(listUnprocessed),
    (each) => ('origin' in each ? 'never arrived' : nameServiceOutcome(each.outcome)),
    nodes.some((node) => node.may_have_missed_more) ? 'may have missed more' : '',
  );
  const duplicates = count(
    nodes.flatMap(listDuplicates),
    (each) => ('origin' in each ? 'inherited' : 'began here'),
    nodes.some((node) => node.may_have_repeated_more) ? 'may have repeated more' : '',
  );
  const [value, note] = [formatNumber(sum('processed')), `of ${formatNumber(sum('due'))} due`];
  return [
    { name: 'processed', label: 'Processed', tone: 'fault', value, isZero: false, note },
    { name: 'unprocessed', label: 'Unprocessed', ...unprocessed },
    { name: 'duplicated', label: 'Duplicates', ...duplicates },
  ];
}

/** What the subscribers missed with this outcome, in their own queues or upstream. */
export function countServiceOutcome(
  graph: ServiceGraph,
  nodes: readonly ServiceNode[],
  outcome: JobOutcome,
): Pick<KeyFigure, 'value' | 'entries'> {
  const damage = nodes.flatMap(listUnprocessed).filter((each) => each.outcome === outcome);
  return { value: formatNumber(sumDamage(damage)), entries: indexDamage(graph, damage) };
}
