import { type ProblemKind, rankKind } from '../result/problem-order.ts';
import { measureProblem, rankProblem } from '../result/problems.ts';
import { lastsToEnd, listWaitingWorkloads } from '../result/wait-cause.ts';
import { isSubstantial, FEW_SHARE } from '../result/substantial.ts';
import { findEnding } from '../scorecard/scorecard.ts';
import { addEvidence, isCountedInMessages } from './evidence.ts';
import { failsOn } from './failed-checks.ts';
import { listMessageProblems } from './message-problems.ts';
import type { Evidence, FoundProblem, ProblemDraft, ProblemFacts } from './problem.ts';
import { listWaitProblems } from './wait-problems.ts';

/** Lists the problems of a run from its facts: each kind of damage at the service where it begins. */

/** The worst first. The headline, "Why" and the advice all follow this order. */
export function listProblems(facts: ProblemFacts): readonly FoundProblem[] {
  const drafts = [
    ...listMessageProblems(facts),
    ...listWaitProblems(facts),
    ...listEndings(facts),
    ...listWarnings(facts),
  ];
  return addEvidence(drafts, facts)
    .map((problem) => ({
      problem,
      tier: findTier(problem),
      rank: findRank(problem, facts),
      size: measureProblem(problem),
    }))
    .toSorted(
      (a, b) => a.tier - b.tier || a.rank - b.rank || Number(b.size > a.size) - Number(b.size < a.size),
    )
    .map(({ problem }) => problem);
}

const WEIGHTS: readonly Evidence['weight'][] = ['adverse', 'contained', 'slight'];

/** Within each weight, problems that are planned, only follow from another one, or are minor come last. */
function findTier({ kind, substantial, follows, planned, evidence }: FoundProblem): number {
  // Even a single message that is gone for good outweighs any wait.
  const isMinor = !substantial && kind !== 'dropped';
  const place =
    4 * Number(isMinor) +
    2 * Number(follows !== undefined) +
    Number(planned === true || isWrittenDowntime(evidence));
  return 8 * WEIGHTS.indexOf(evidence.weight) + place;
}

/** The waits in which the scenario itself keeps a client from working. */
const WRITTEN_DOWNTIMES: ReadonlySet<string | undefined> = new Set(['wait_process_restart', 'wait_frozen']);

function isWrittenDowntime({ waitCauses }: FoundProblem['evidence']): boolean {
  return (
    waitCauses.length > 0 &&
    waitCauses.every(
      (waitCause) =>
        waitCause.kind === 'long_wait' &&
        !lastsToEnd(waitCause) &&
        WRITTEN_DOWNTIMES.has(waitCause.reason?.kind),
    )
  );
}

const ANSWERED_REFUSALS: ReadonlySet<ProblemKind> = new Set([
  'timed out',
  'failed calls',
  'nacked',
  'returned',
]);

/** The place of a problem in the order of kinds, unless its records show that it belongs beside another kind. */
function findRank(problem: FoundProblem, facts: ProblemFacts): number {
  const { kind, evidence } = problem;
  const placeBefore = (other: ProblemKind): number => rankKind(other) - 0.5;
  // Among slight problems, a shortage leads, because the headline warns of it.
  if (kind === 'shortage') return placeBefore('incomplete');
  // The loss of a confirmed message breaks a promise, however many others are lost.
  if (kind === 'lost' && evidence.groups.some(({ confirmed }) => confirmed)) return placeBefore('lost');
  // Confirmed messages in an unavailable queue are the closest thing to a loss.
  if (evidence.groups.some(({ reason, confirmed }) => reason === 'unreachable' && confirmed))
    return placeBefore('cluster_down');
  // A split-brain is why messages are stuck on its other side.
  if (evidence.waitCauses.some((waitCause) => waitCause.kind === 'cluster_split'))
    return placeBefore('partitioned');
  // Such an ending holds up no message by itself, so it says less than the messages and clients that are stuck.
  if (kind === 'partitioned' || kind === 'node_down') return placeBefore('unconfirmed');
  // A few messages, or those whose consumers have simply stopped, say less than a client that is held up for good.
  const isLeftOver =
    !isSubstantial('refused', problem.size) || evidence.groups.every(({ reason }) => reason === 'unattended');
  if (kind === 'stuck' && evidence.waitCauses.length === 0 && isLeftOver)
    return rankKind('not_recovered') + 0.25;
  // A backlog that is redelivered causes the duplicates and the waits beside it.
  if (kind === 'late' && evidence.groups.some(({ queue }) => facts.slowQueues?.has(queue)))
    return placeBefore('wait');
  const isFew = problem.size <= FEW_SHARE * (problem.of ?? 0);
  // Many answers of this kind are what the client's wait consists of.
  if (ANSWERED_REFUSALS.has(kind) && !isFew) return placeBefore('wait');
  // Any reconnect skips a few turns of a publisher.
  if (kind === 'never sent' && evidence.waitCauses.length === 0 && isFew) return placeBefore('queued_twice');
  // Messages that got no confirm while their publisher stalled are part of that wait. A publisher that only waited to
  // publish had sent them at another time.
  const hasStalled = (name: string): boolean =>
    facts.waitCauses.some(
      (waitCause) =>
        waitCause.kind === 'not_published' &&
        listWaitingWorkloads(waitCause).includes(name) &&
        waitCause.waits.some(({ awaited }) => awaited !== 'publish') &&
        !isCountedInMessages(waitCause, evidence.groups),
    );
  return kind === 'unconfirmed' && evidence.clients.every(hasStalled)
    ? placeBefore('timed out')
    : rankProblem(problem);
}

function listEndings({ scorecard, waitCauses: all, checked }: ProblemFacts): readonly ProblemDraft[] {
  return scorecard.ends.map((kind) => {
    const waitCauses = all.filter((waitCause) => findEnding(waitCause) === kind);
    return {
      key: kind,
      kind,
      service: '',
      size: 1,
      substantial: true,
      subjects: [
        ...new Set(waitCauses.flatMap(({ nodes, queues }) => (kind === 'queue_down' ? queues : nodes))),
      ],
      ...(failsOn(checked, 'ends', []) && { fails: true }),
      waitCauses,
    };
  });
}

function listWarnings({ brokenOff, messages, shortage }: ProblemFacts): readonly ProblemDraft[] {
  const create = (kind: ProblemKind, size: number): ProblemDraft => ({
    key: kind,
    kind,
    service: '',
    size,
    substantial: true,
  });
  const { waiting_twice: twice } = messages;
  return [
    ...(brokenOff ? [create('incomplete', 1)] : []),
    ...(twice > 0
      ? [{ ...create('queued_twice', twice), substantial: isSubstantial('duplicates', twice) }]
      : []),
    ...(shortage ? [{ ...create('shortage', 1), subjects: [shortage.node] }] : []),
  ];
}
