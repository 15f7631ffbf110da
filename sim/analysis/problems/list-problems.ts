/**
 * Lists the problems of a run, worst first. A problem is one kind of damage at the service where it begins, such as
 * "billing lost messages", or a bad ending of the cluster. The headline, "Why" and the advice all follow this order.
 */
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

/** Sorts by importance, then by the kind of problem, and then by size. */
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
      importance: rateImportance(problem),
      rank: findRank(problem, facts),
      size: measureProblem(problem),
    }))
    .toSorted(
      (a, b) =>
        compareImportance(a.importance, b.importance) ||
        a.rank - b.rank ||
        compareLargerFirst(a.size, b.size),
    )
    .map(({ problem }) => problem);
}

const WEIGHTS: readonly Evidence['weight'][] = ['adverse', 'contained', 'slight'];

function rateImportance({ kind, substantial, follows, planned, evidence }: FoundProblem) {
  return {
    weight: evidence.weight,
    // Even a single message that is permanently gone outweighs any wait.
    isMinor: !substantial && kind !== 'dropped',
    isConsequence: follows !== undefined,
    isPlanned: planned === true || isWrittenDowntime(evidence),
  };
}

type ProblemImportance = ReturnType<typeof rateImportance>;

/** The weight decides first. After that, minor problems, consequences of other problems and planned ones come last. */
function compareImportance(a: ProblemImportance, b: ProblemImportance): number {
  return (
    WEIGHTS.indexOf(a.weight) - WEIGHTS.indexOf(b.weight) ||
    Number(a.isMinor) - Number(b.isMinor) ||
    Number(a.isConsequence) - Number(b.isConsequence) ||
    Number(a.isPlanned) - Number(b.isPlanned)
  );
}

/** Avoids subtraction, which gives NaN for two infinite sizes. */
function compareLargerFirst(a: number, b: number): number {
  if (a > b) return -1;
  return a < b ? 1 : 0;
}

/** The reasons for waits that the scenario itself prescribes: it restarts a client, or freezes it. */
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

/** The refusals that a client learns of, through a nack, a return, an error or its own timeout. */
const ANSWERED_REFUSALS: ReadonlySet<ProblemKind> = new Set([
  'timed out',
  'failed calls',
  'nacked',
  'returned',
]);

/**
 * Returns the place of a problem in the order of `problem-order.ts`, where lower is worse. Its kind normally decides.
 * The exceptions below use fractions to put it between two kinds.
 */
function findRank(problem: FoundProblem, facts: ProblemFacts): number {
  const { kind, evidence } = problem;
  const placeBefore = (other: ProblemKind): number => rankKind(other) - 0.5;
  const placeRightAfter = (other: ProblemKind): number => rankKind(other) + 0.25;
  // Among slight problems, a shortage of memory or disk leads, because the headline warns of it.
  if (kind === 'shortage') return placeBefore('incomplete');
  // The loss of a confirmed message breaks a promise, however many others are lost.
  if (kind === 'lost' && evidence.groups.some(({ confirmed }) => confirmed)) return placeBefore('lost');
  // Confirmed messages in an unavailable queue are the closest thing to a loss.
  if (evidence.groups.some(({ reason, confirmed }) => reason === 'unreachable' && confirmed))
    return placeBefore('cluster_down');
  // A split-brain is why messages are stuck on its other side.
  if (evidence.waitCauses.some((waitCause) => waitCause.kind === 'cluster_split'))
    return placeBefore('partitioned');
  // A partition or a node that is down holds up no message by itself, so stuck messages and clients come first.
  if (kind === 'partitioned' || kind === 'node_down') return placeBefore('unconfirmed');
  // A client that never recovers matters more than a few stuck messages, or messages whose consumers simply stopped.
  const isLeftOver =
    !isSubstantial('refused', problem.size) || evidence.groups.every(({ reason }) => reason === 'unattended');
  if (kind === 'stuck' && evidence.waitCauses.length === 0 && isLeftOver)
    return placeRightAfter('not_recovered');
  // A backlog that is redelivered causes the duplicates and the waits beside it.
  if (kind === 'late' && evidence.groups.some(({ queue }) => facts.slowQueues?.has(queue)))
    return placeBefore('wait');
  // A backlog that no fault has added to only sets the scene for the duplicates that a fault causes.
  if (kind === 'late' && facts.faults.length > 0 && !problem.fails && !isDelayedByFault(problem, facts))
    return placeBefore('queued_twice');
  const isFew = problem.size <= FEW_SHARE * (problem.of ?? 0);
  // If many messages were refused, the client's wait consists of these refusals, so they come before it.
  if (ANSWERED_REFUSALS.has(kind) && !isFew) return placeBefore('wait');
  // A few unsent messages matter little, because a publisher misses some during any reconnect.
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

function isDelayedByFault({ service }: FoundProblem, { services }: ProblemFacts): boolean {
  return services.nodes.some(({ name, lateness }) => name === service && lateness?.substantial === true);
}

/** Lists what is still wrong with the cluster at the end, such as a partition or an unavailable queue. */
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

/** Lists the problems of the whole run: it was aborted, messages are queued twice, or memory or disk ran short. */
function listWarnings({ brokenOff, messages, shortage }: ProblemFacts): readonly ProblemDraft[] {
  const create = (kind: ProblemKind, size: number): ProblemDraft => ({
    key: kind,
    kind,
    service: '',
    size,
    substantial: true,
  });
  const { waiting_twice: queuedTwice } = messages;
  return [
    ...(brokenOff ? [create('incomplete', 1)] : []),
    ...(queuedTwice > 0
      ? [{ ...create('queued_twice', queuedTwice), substantial: isSubstantial('duplicates', queuedTwice) }]
      : []),
    ...(shortage ? [{ ...create('shortage', 1), subjects: [shortage.node] }] : []),
  ];
}
