/** Carries the doubts of the service graph to the checks that rest on its counts. */
import type { CheckedExpectation } from '../../result/checked-expectation.ts';
import { mayHideDrops, type ServiceDoubt, type ServiceGraph } from '../../result/services.ts';
import { formatCounted, formatSeconds, quote } from '../../words/phrases.ts';
import type { RunEvidence } from './expectations.ts';

const LIMIT_EFFECTS = {
  ttl: 'Messages may expire first.',
  length: 'The queue may reach its length limit first.',
  retention: 'Retention may delete messages first.',
} as const;

/** What the run has left open, and what would decide it. */
export function describeDoubt(doubt: ServiceDoubt): string {
  const messages = formatCounted(doubt.count, 'message');
  if (doubt.kind === 'shared_ids')
    return `Consumer ${quote(doubt.origin)} discarded ${messages} as duplicates of different messages with the same IDs. Remove keep_id, or give each kind of message its own consumer.`;
  if (doubt.kind === 'unmatched_key')
    return `Publisher ${quote(doubt.publisher)} uses routing key ${quote(doubt.key)}, while ${quote(doubt.origin)} gets nothing with ${quote(doubt.expected)}. Correct the key, or remove the idle binding.`;
  const { origin, queue, seconds, limit } = doubt;
  return [
    `The run ended before ${quote(origin)} had processed ${messages} from queue ${quote(queue)}.`,
    ...(limit === undefined ? [] : [LIMIT_EFFECTS[limit]]),
    `To decide this, set a longer "settle"${seconds === null ? '' : `: the backlog would take another ${formatSeconds(seconds)}`}.`,
  ].join(' ');
}

/** Those that may hide dropped messages, of one workload or of all. */
export function listGraveDoubts(graph: ServiceGraph | undefined, workload?: string): readonly ServiceDoubt[] {
  const nodes = (graph?.nodes ?? []).filter(
    ({ workloads }) => workload === undefined || workloads.includes(workload),
  );
  return [...new Set(nodes.flatMap(({ doubts = [] }) => doubts))].filter(mayHideDrops);
}

/** Makes the checks a second time, as if every message in doubt were dropped or parked. One that fails then is unknown. */
export function checkWithDoubts(
  evidence: RunEvidence,
  check: (evidence: RunEvidence) => CheckedExpectation[],
): CheckedExpectation[] {
  const checked = check(evidence);
  const [doubt] = listGraveDoubts(evidence.services);
  if (doubt === undefined) return checked;
  const atWorst = check(assumeWorst(evidence));
  return checked.map((each, index) => {
    if (!each.held || atWorst[index]!.held) return each;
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

function assumeWorst(evidence: RunEvidence): RunEvidence {
  const { services, scorecard, work, asBefore } = evidence;
  const countAtRisk = (workload?: string) => {
    const doubts = listGraveDoubts(services, workload);
    return {
      dropped: sumDoubts(doubts),
      parked: sumDoubts(doubts.filter((doubt) => 'dead_letters' in doubt)),
    };
  };
  const addTo = <Counts extends Pick<typeof work, 'gone' | 'parked' | 'parked_healthy'>>(
    counts: Counts,
    workload?: string,
  ): Counts => {
    const { dropped, parked } = countAtRisk(workload);
    return {
      ...counts,
      gone: counts.gone + dropped,
      parked: counts.parked + parked,
      parked_healthy: counts.parked_healthy + parked,
    };
  };
  const byConsumer = Object.entries(work.by_consumer).map(([name, own]) => [name, addTo(own, name)] as const);
  const { dropped, parked } = countAtRisk();
  return {
    ...evidence,
    scorecard: { ...scorecard, dropped: scorecard.dropped + dropped, parked: scorecard.parked + parked },
    work: { ...addTo(work), by_consumer: Object.fromEntries(byConsumer) },
    ...(asBefore && { asBefore: assumeWorst(asBefore) }),
  };
}

function sumDoubts(doubts: readonly ServiceDoubt[]): number {
  return doubts.reduce((sum, { count }) => sum + count, 0);
}
