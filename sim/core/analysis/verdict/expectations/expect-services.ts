/** Checks a workload's `unprocessed`, `duplicates` and `outage` against the service graph. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import type { ServiceExpectation } from '../../../scenario/expect-model.ts';
import type { CheckedExpectation, MeasuredService } from '../../result/checked-expectation.ts';
import type { LaneWait } from '../../result/lanes.ts';
import {
  compareServiceDamage,
  listDuplicates,
  listUnprocessed,
  listWorkloadNodes,
  mayHideDuplicates,
  type ServiceDamage,
  type ServiceGraph,
  type ServiceNode,
  sumDamage,
} from '../../result/services.ts';
import { isNoticeable } from '../../result/key-metrics.ts';
import { formatMoment, formatNumber, listFew, quote } from '../../../output/words/phrases.ts';
import { getColumn, type Scorecard, type ScorecardColumn } from '../scorecard/scorecard.ts';
import { describeDoubt } from './doubts.ts';
import { checkDesertion, checkOutage, formatBounds } from './expect-columns.ts';
import { satisfies } from './expect-metrics.ts';

type ServiceCheck = Pick<CheckedExpectation, 'observed' | 'held' | 'cause' | 'origins'> &
  Pick<MeasuredService, 'size' | 'isExact' | 'columns'>;

const COUNTS = {
  unprocessed: {
    listDamage: listUnprocessed,
    findDoubt: ({ doubts = [], may_have_missed_more: isLowerBound }: ServiceNode) =>
      doubts.filter((doubt) => !mayHideDuplicates(doubt)).map(describeDoubt)[0] ??
      (isLowerBound &&
        'The run cannot show all that was due to it, as happens behind a handler module, several routing keys, a loop or a missing queue, or if it reads only part of a stream.'),
  },
  duplicates: {
    listDamage: listDuplicates,
    findDoubt: ({ doubts = [], may_have_repeated_more: isLowerBound }: ServiceNode) =>
      doubts.filter(mayHideDuplicates).map(describeDoubt)[0] ??
      (isLowerBound &&
        'A handler module upstream repeated work, and those outputs cannot be told from new ones.'),
  },
} as const;

const UNTESTED: ServiceCheck = {
  observed: 'unknown',
  held: false,
  cause: 'No message was due for this workload, so the run did not test it.',
  size: 0,
  isExact: false,
  columns: [],
};

/** Paths are relative to the block. */
export function checkServices(
  expectations: readonly ServiceExpectation[],
  graph: ServiceGraph | undefined,
): readonly CheckedExpectation[] {
  return expectations.map((expectation) => {
    const { workload, measure, bounds, line } = expectation;
    const nodes = graph ? listWorkloadNodes(graph, workload) : [];
    const { size, isExact, columns, ...check } =
      measure === 'outage' ? checkWait(expectation, nodes) : checkCount(expectation, COUNTS[measure], nodes);
    return {
      line,
      path: ['workloads', workload, measure],
      expected: `${workload}: ${measure} ${formatBounds(bounds, measure === 'outage' ? ' s' : '')}`,
      ...check,
      service: { workload, measure, size, isExact, columns },
    };
  });
}

/** The entries of the graph that a check has counted. */
export function listCountedDamage(
  graph: ServiceGraph,
  { workload, measure }: MeasuredService,
): readonly ServiceDamage[] {
  return measure === 'outage' ? [] : listWorkloadNodes(graph, workload).flatMap(COUNTS[measure].listDamage);
}

/** A wait whose end nobody saw may be longer than any other. */
export function findWorstWait(nodes: readonly ServiceNode[]): ServiceNode['wait'] {
  const ends = ['never', 'cut_short', 'recovered'];
  const waits = nodes
    .flatMap(listWaits)
    .toSorted((a, b) => ends.indexOf(a.end) - ends.indexOf(b.end) || b.until - b.from - (a.until - a.from));
  return waits.find((wait) => isNoticeable(toOutage(wait))) ?? waits[0] ?? null;
}

function listWaits({ wait, unfinished_wait: unfinished }: ServiceNode): readonly LaneWait[] {
  return [wait, unfinished].flatMap((each) => each ?? []);
}

function toOutage(wait: ServiceNode['wait']): Scorecard['outage'] {
  return { seconds: wait === null ? 0 : wait.until - wait.from, end: wait?.end ?? 'recovered' };
}

function checkWait({ bounds }: ServiceExpectation, nodes: readonly ServiceNode[]): ServiceCheck {
  const wait = findWorstWait(nodes);
  if (wait === null && nodes.every(({ due }) => due === 0)) return UNTESTED;
  const seconds = Math.max(0, ...nodes.map((node) => toOutage(node.wait).seconds));
  const outage = wait?.end === 'cut_short' ? { seconds, end: wait.end } : toOutage(wait);
  const { observed, held } = checkOutage(bounds, outage);
  const desertion = held ? checkDesertion(bounds, nodes) : null;
  if (desertion !== null) return { ...desertion, size: outage.seconds, isExact: false, columns: ['outage'] };
  const isExact = outage.end === 'recovered' || !isNoticeable(outage);
  return {
    observed,
    held,
    ...(!held && wait && { cause: `The wait began at ${formatMoment(wait.from)}.` }),
    size: outage.seconds,
    isExact,
    columns: wait === null ? [] : ['outage'],
  };
}

function checkCount(
  { bounds }: ServiceExpectation,
  { listDamage, findDoubt }: (typeof COUNTS)[keyof typeof COUNTS],
  nodes: readonly ServiceNode[],
): ServiceCheck {
  const [doubt] = nodes.flatMap((node) => findDoubt(node) ?? []);
  const isExact = doubt === undefined;
  if (isExact && nodes.every(({ due }) => due === 0)) return UNTESTED;
  const damage = nodes.flatMap(listDamage).toSorted(compareServiceDamage);
  const size = sumDamage(damage);
  const held = isExact && bounds.every((bound) => satisfies(size, bound));
  const cause = [...describeOrigins(damage), ...(isExact ? [] : [doubt])].join(' ');
  const origins = nodes.flatMap((node) =>
    listDamage(node).map((each) => ('origin' in each ? each.origin : node.name)),
  );
  const lowerBound = size === 0 ? 'unknown' : `at least ${formatNumber(size)}`;
  return {
    observed: isExact ? size : lowerBound,
    held,
    ...(!held && cause !== '' && { cause }),
    ...(size > 0 && { origins: [...new Set(origins)] }),
    size,
    isExact,
    columns: [...new Set(damage.map(findDamageColumn))],
  };
}

/** Work that another workload took over has been set aside by this one. */
function findDamageColumn({ outcome }: ServiceDamage): ScorecardColumn {
  return outcome === 'diverted' || outcome === 'queued' || outcome === 'intended'
    ? 'parked'
    : getColumn(outcome);
}

function describeOrigins(damage: readonly ServiceDamage[]): readonly string[] {
  const inherited = damage.filter((each) => 'origin' in each);
  if (inherited.length === 0) return [];
  const origins = [...groupBy(inherited, ({ origin }) => origin)];
  const isAll = inherited.length === damage.length;
  const names = origins.map(([origin, own]) =>
    isAll && origins.length === 1 ? quote(origin) : `${quote(origin)} (${formatNumber(sumDamage(own))})`,
  );
  return [`${isAll ? 'This' : 'Part of this'} began at ${listFew(names, 'services')}.`];
}
