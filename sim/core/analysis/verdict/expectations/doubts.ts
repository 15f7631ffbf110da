/** Carries the doubts of the service graph to the checks that rest on its counts. */
import type { CheckedExpectation } from '../../result/checked-expectation.ts';
import {
  listDoubts,
  mayHideDrops,
  mayHideDuplicates,
  type ServiceDoubt,
  type ServiceGraph,
} from '../../result/services.ts';
import { formatCounted, formatSeconds, quote } from '../../../output/words/phrases.ts';
import type { RunEvidence } from './expectations.ts';

const LIMIT_EFFECTS = {
  ttl: 'Messages may expire first.',
  length: 'The queue may reach its length limit first.',
  retention: 'Retention may delete messages first.',
} as const;

type SameWorkDoubt = Extract<ServiceDoubt, { kind: 'shared_ids' | 'repeated_ids' | 'replayed' }>;

/** True if the run cannot tell whether some messages stand for the same work. */
export function isSameWorkDoubt(doubt: ServiceDoubt): doubt is SameWorkDoubt {
  return doubt.kind === 'shared_ids' || mayHideDuplicates(doubt);
}

export function describeSameWorkDoubt({ kind, origin, count }: SameWorkDoubt): string {
  const messages = formatCounted(count, 'message');
  if (kind === 'replayed')
    return `Consumer ${quote(origin)} may have repeated the work of ${messages}, because a stream reader replayed what its predecessor had processed.`;
  return kind === 'shared_ids'
    ? `Consumer ${quote(origin)} discarded ${messages} as duplicates of different messages with the same IDs.`
    : `Consumer ${quote(origin)} processed ${messages} with an ID that it had already processed, so it may have repeated work.`;
}

/** What the run has left open, and what would decide it. */
export function describeDoubt(doubt: ServiceDoubt): string {
  if (doubt.kind === 'replayed')
    return `${describeSameWorkDoubt(doubt)} Let that reader resume at its predecessor's offset.`;
  if (isSameWorkDoubt(doubt))
    return `${describeSameWorkDoubt(doubt)} If they stand for different work, remove keep_id, or give each kind of message its own consumer.`;
  if (doubt.kind === 'unmatched_key')
    return `Publisher ${quote(doubt.publisher)} uses routing key ${quote(doubt.key)}, while ${quote(doubt.origin)} gets nothing with ${quote(doubt.expected)}. Correct the key, or remove the idle binding.`;
  const { origin, count, queue, seconds, limit } = doubt;
  return [
    `The run ended before ${quote(origin)} had processed ${formatCounted(count, 'message')} from queue ${quote(queue)}.`,
    ...(limit === undefined ? [] : [LIMIT_EFFECTS[limit]]),
    `To decide this, set a longer "settle"${seconds === null ? '' : `: the backlog would take another ${formatSeconds(seconds)}`}.`,
  ].join(' ');
}

/** Lists the doubts that may hide dropped messages, for one workload or for all. */
export function listGraveDoubts(graph: ServiceGraph | undefined, workload?: string): readonly ServiceDoubt[] {
  return listDoubts(graph, workload).filter(mayHideDrops);
}

/**
 * Makes the checks again, as if every message in doubt were dropped or parked, or else a duplicate. One that fails then
 * is unknown.
 */
export function checkWithDoubts(
  evidence: RunEvidence,
  check: (evidence: RunEvidence) => CheckedExpectation[],
): CheckedExpectation[] {
  const worstCases = [mayHideDrops, mayHideDuplicates].flatMap((isAssumed) => {
    const doubt = listDoubts(evidence.services).find(isAssumed);
    return doubt === undefined ? [] : { doubt, checked: check(assumeWorst(evidence, isAssumed)) };
  });
  return check(evidence).map((each, index) => {
    const doubt = worstCases.find(({ checked }) => !checked[index]!.held)?.doubt;
    if (!each.held || doubt === undefined) return each;
    const { line, path, expected } = each;
    return {
      line,
      path,
      expected,
      observed: 'unknown',
      held: false,
      isUndecided: true,
      cause: describeDoubt(doubt),
    };
  });
}

function assumeWorst(evidence: RunEvidence, isAssumed: (doubt: ServiceDoubt) => boolean): RunEvidence {
  const { services, scorecard, work } = evidence;
  const countAtRisk = (workload?: string) => {
    const doubts = listDoubts(services, workload).filter(isAssumed);
    return {
      dropped: sumDoubts(doubts.filter(mayHideDrops)),
      duplicates: sumDoubts(doubts.filter(mayHideDuplicates)),
      parked: sumDoubts(doubts.filter((doubt) => 'dead_letters' in doubt)),
    };
  };
  const addTo = <
    Counts extends Pick<typeof work, 'gone' | 'parked' | 'parked_healthy' | 'processed_repeatedly'>,
  >(
    counts: Counts,
    workload?: string,
  ): Counts => {
    const { dropped, parked, duplicates } = countAtRisk(workload);
    return {
      ...counts,
      gone: counts.gone + dropped,
      parked: counts.parked + parked,
      parked_healthy: counts.parked_healthy + parked,
      processed_repeatedly: counts.processed_repeatedly + duplicates,
    };
  };
  const byConsumer = Object.entries(work.by_consumer).map(([name, own]) => [name, addTo(own, name)] as const);
  const { dropped, parked, duplicates } = countAtRisk();
  return {
    ...evidence,
    scorecard: {
      ...scorecard,
      dropped: scorecard.dropped + dropped,
      parked: scorecard.parked + parked,
      duplicates: scorecard.duplicates + duplicates,
    },
    work: { ...addTo(work), by_consumer: Object.fromEntries(byConsumer) },
  };
}

function sumDoubts(doubts: readonly ServiceDoubt[]): number {
  return doubts.reduce((sum, { count }) => sum + count, 0);
}
