/**
 * Names the damage that `judgeDamage` finds as weaknesses. Jobs that are gone or parked always count. Work that never
 * finishes counts unless the injected faults excuse it. So do waits over the limit and failed expectations. Intended
 * losses and redeliveries with a single success are not in `work.groups`, so they never count.
 */
import { findColumnTier, rankedColumns } from '../../analysis/result/scorecard-columns.ts';
import {
  type WaitCause,
  listWaitCauses,
  listWaitingWorkloads,
  lastsToEnd,
  listConcerned,
} from '../../analysis/result/wait-cause.ts';
import type { HandlerModules } from '../../scenario/files/handler-modules.ts';
import type { QueueAtEnd, RunResult, WaitCauseKind } from '../../analysis/result/result.ts';
import type { TriedRun } from '../../fixes/trials/trials.ts';
import type { Data } from '../../scenario/text/document.ts';
import type { Scenario } from '../../scenario/model.ts';
import { formatCounted, formatNounWithNames, formatNumber, formatSeconds } from '../../text/phrases.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import { listDeadLetterQueues } from './dead-letter-queues.ts';
import { listJobProblems } from './job-problems.ts';
import { isLost } from '../../analysis/result/job-outcomes.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import type { Draft } from '../../fixes/edits/draft.ts';
import { createQueueClassifier } from './queue-classes.ts';
import type { TimedFault } from './stage.ts';
import type { CitedHazard } from '../../catalog/rules/hazard-id.ts';
import { listLongestWaits, measureSeconds, findSharedQueue } from '../../analysis/result/waits.ts';
import { findUnawarePublishers } from '../../analysis/problems/unaware-publishers.ts';
import { judgeDamage } from '../../analysis/checks/judge-damage.ts';
import { listCauses, type RecordedProblem, selectColumn } from '../../analysis/problems/problem.ts';
import { type ScorecardColumn, findGroupColumn } from '../../analysis/scorecard/scorecard.ts';
import type { DescribedCause } from '../../analysis/causes/chain/cause-list.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';

/** The column of the scorecard that ranks each kind of weakness. */
const COLUMNS = {
  confirmed_lost: 'lost',
  lost_unnoticed: 'lost',
  dead_letter_lost: 'lost',
  lost_unprocessed: 'lost',
  dropped: 'dropped',
  queue_down: 'ends',
  cluster_split: 'ends',
  consumer_starved: 'not_recovered',
  unfinished: 'stuck',
  publisher_stuck: 'not_recovered',
  parked: 'parked',
  outage: 'outage',
  expectation: 'outage',
  duplicated: 'duplicates',
} as const satisfies Record<string, ScorecardColumn>;
export type WeaknessKind = keyof typeof COLUMNS;

function findWeaknessColumn({ kind, isStranded }: WeaknessProblem): ScorecardColumn {
  return isStranded ? 'stuck' : COLUMNS[kind];
}

export function rankWeakness(problem: WeaknessProblem): number {
  return findColumnTier(findWeaknessColumn(problem));
}

/** Negative if `a` is worse. */
export function compareWeaknesses(a: WeaknessProblem, b: WeaknessProblem): number {
  const kinds = Object.keys(COLUMNS);
  const rank = (problem: WeaknessProblem): number => rankedColumns.indexOf(findWeaknessColumn(problem));
  return rank(a) - rank(b) || kinds.indexOf(a.kind) - kinds.indexOf(b.kind);
}

/** The kinds that lose messages. */
export const losses: ReadonlySet<WeaknessKind> = new Set([
  'confirmed_lost',
  'lost_unnoticed',
  'dead_letter_lost',
  'lost_unprocessed',
]);

/** A problem that counts as a weakness. Kept searches store these fields under these names. */
export interface WeaknessProblem {
  readonly kind: WeaknessKind;
  /** Present if the messages of a loss still exist, in a queue that stays unavailable. */
  readonly isStranded?: true;
  /**
   * The classes of the affected queues, or other affected objects. Together with the kind (and the hazard, for
   * messages) they identify the weakness across runs.
   */
  readonly subjects: readonly string[];
  readonly sentence: string;
  /** The sentence without the reference behind it; absent if it has none. */
  readonly plainSentence?: string;
  /** Hazard of the registry; empty if there is none. */
  readonly hazard: CitedHazard;
  readonly messages: number;
  readonly queues: readonly string[];
  readonly publishers: readonly string[];
  /** An `expect` block that detects exactly this problem; empty if the scenario's own expectations do. */
  readonly expect: Draft;
}

/** For problems that have no hazard and concern no particular messages. */
const NONE = { hazard: '', messages: 0, queues: [], publishers: [] } as const;

/** A key that is equal for the same weakness. */
export function toWeaknessKey(problem: WeaknessProblem): string {
  return [problem.kind, getWeaknessHazard(problem), ...problem.subjects].join(' ');
}

/** The hazard, if it distinguishes weaknesses. A wait is the same weakness whatever its cause. */
function getWeaknessHazard({ kind, hazard }: WeaknessProblem): string {
  return Object.values(kindsOfWaitCauses).includes(kind) ? '' : hazard;
}

/** True if `impact` is `whole`, or what remains of it in a smaller cluster. */
export function isContainedIn(problem: WeaknessProblem, whole: WeaknessProblem): boolean {
  return (
    problem.kind === whole.kind &&
    getWeaknessHazard(problem) === getWeaknessHazard(whole) &&
    problem.subjects.every((each) => whole.subjects.includes(each))
  );
}

export interface JudgeOptions {
  /** Seconds that a client may have to wait; null: no limit. */
  readonly maxOutage: number | null;
  readonly duplicates: boolean;
  /** The handler modules of the searched scenario, for loading its variants. */
  readonly handlers?: HandlerModules;
}

/** Judges the runs of one scenario against its fault-free run. */
export class ProblemJudge {
  private readonly deadLetterQueues: readonly string[];
  /** The publishers that never learn of a loss. */
  private readonly unaware: ReadonlySet<string>;
  /** What also happens without a fault does not count against other runs. */
  private usual: RunResult | null = null;

  constructor(
    private readonly scenario: Scenario,
    private readonly options: JudgeOptions,
    private readonly classifyQueue = createQueueClassifier(scenario),
  ) {
    this.deadLetterQueues = listDeadLetterQueues(scenario);
    this.unaware = findUnawarePublishers(scenario.workloads);
  }

  setBaseline(run: TriedRun): void {
    this.usual = run.result;
  }

  /** Worst first, one for each weakness. */
  listProblems(run: TriedRun, placed: readonly TimedFault[]): readonly WeaknessProblem[] {
    const { result } = run;
    if (result.verdict === 'unknown') return [];
    const { maxOutage, duplicates } = this.options;
    const damaged = judgeDamage(result, {
      outage: maxOutage ?? Infinity,
      duplicates: duplicates ? 0 : Infinity,
    });

    const all = damaged.flatMap((column) => selectColumn(run.problems, column));
    const mustRecover = !overlap(placed) && placed.every(({ fault }) => fault.isPermanent !== true);
    const explained = [
      ...this.judgeMessages(all, result, mustRecover),
      ...this.judgeDeadLetters(run),
      ...(mustRecover ? this.judgeWaitCauses(all, result, placed) : []),
      ...(damaged.includes('outage') ? describeOutages(result, maxOutage!) : []),
    ];
    const mustFinish = mustRecover && placed.every(({ fault }) => fault.gone.length === 0);
    const others = result.work.groups
      .filter((group) => damaged.some((column) => column === findGroupColumn(group, result.messages)))
      .filter((group) =>
        group.state === 'waiting'
          ? mustFinish && this.isUnexplainedBacklog(group, result)
          : !isExplainedLoss(group, explained, result),
      );
    const problems = [
      ...explained,
      ...listJobProblems(others, result, (queues) => this.listClasses(queues)),
    ].toSorted(compareWeaknesses);
    // Any other problem would explain the failed expectations, so they count only on their own.
    if (problems.length === 0) problems.push(...this.judgeExpectations(result));
    return [...groupBy(problems.toReversed(), toWeaknessKey).values()]
      .map((alike) => joinProblems(alike.toReversed()))
      .toReversed();
  }

  /**
   * A run joins the same cause in many queues, but what it means for a queue depends on that queue's publishers. Such
   * causes are taken apart, so that a queue's weakness does not depend on how many other queues the cluster has.
   */
  private separated(causes: readonly DescribedCause[]): readonly DescribedCause[] {
    return causes.flatMap((cause) =>
      new Set(cause.parts?.map((part) => this.classifyCause(part))).size > 1 ? cause.parts! : cause,
    );
  }

  /** One weakness for each cause. A publisher with confirms knows which of its messages failed. */
  private judgeMessages(
    all: readonly RecordedProblem[],
    result: RunResult,
    mustRecover: boolean,
  ): readonly WeaknessProblem[] {
    const judge = (column: ScorecardColumn, outcome: DescribedCause['outcome']) =>
      this.separated(listCauses(selectColumn(all, column)))
        .filter((cause) => cause.outcome === outcome)
        .flatMap((cause) => {
          const kind = this.classifyCause(cause);
          return kind === null ? [] : [this.judgeFate(kind, cause, result)];
        });
    return [
      ...judge('lost', 'lost'),
      ...(mustRecover ? judge('stuck', 'stuck') : []),
      ...judge('duplicates', 'duplicated'),
    ];
  }

  private classifyCause(cause: DescribedCause): WeaknessKind | null {
    if (cause.effect === 'duplicated') return 'duplicated';
    if (cause.effect !== 'unconfirmed_lost') return 'confirmed_lost';
    return listPublishers(cause).some((name) => this.unaware.has(name)) ? 'lost_unnoticed' : null;
  }

  private judgeFate(kind: WeaknessKind, cause: DescribedCause, result: RunResult): WeaknessProblem {
    const { sentence, plainSentence, hazard, messages, outcome } = cause;
    const publishers = listPublishers(cause);
    // A message that never reached a queue has an empty queue name.
    const reached = cause.queues.filter((queue) => queue !== '');
    const queues = reached.length > 0 ? reached : this.missedBy(result);
    const expected = { hazard, outcome, ...(kind === 'confirmed_lost' && { confirmed: '> 0' }) };
    const subjects = this.listClasses(queues);
    const expect = { causes: [expected] };
    const judged = { kind, subjects, sentence, plainSentence, hazard, messages, queues, publishers, expect };
    return outcome === 'stuck' ? { ...judged, isStranded: true } : judged;
  }

  /** Finds lost dead letters. A refused message counts as delivered, but is still needed as a dead letter. */
  private judgeDeadLetters({ result, causes }: TriedRun): readonly WeaknessProblem[] {
    if (result.work.gone === 0 || causes.some(({ hazard }) => hazard === 'HAZ-27')) return [];
    const targets = this.deadLetterQueues.filter((queue) => queue in result.by_queue);
    const arrived = countArrived(result, targets);
    const sent = result.messages.dead_lettered;
    const { usual } = this;
    // Even without a fault, a dead letter may arrive in several queues, or in none, depending on the bindings.
    const copies =
      usual === null
        ? 1
        : countArrived(usual, this.deadLetterQueues) / Math.max(1, usual.messages.dead_lettered);
    const messages = Math.round(sent * copies) - arrived;
    if (targets.length === 0 || messages <= 0) return [];
    return [
      {
        kind: 'dead_letter_lost',
        subjects: this.listClasses(targets),
        sentence: `${formatNumber(messages)} of ${formatCounted(sent, 'dead letter')} never reached ${formatNounWithNames('queue', targets)}.`,
        hazard: 'HAZ-27',
        messages,
        queues: targets,
        publishers: [],
        expect: {
          messages: { dead_lettered: `>= ${sent}` },
          queues: Object.fromEntries(targets.map((queue) => [queue, expectMissingLetters(result, queue)])),
        },
      },
    ];
  }

  /** Queues that should have received the messages that reached no queue: they got fewer messages than usual. */
  private missedBy(result: RunResult): readonly string[] {
    const shares = computeQueueShares(result);
    return [...(this.usual === null ? [] : computeQueueShares(this.usual))]
      .filter(([queue, share]) => (shares.get(queue) ?? 0) < share * FEWER)
      .map(([queue]) => queue);
  }

  private listClasses(queues: readonly string[]): readonly string[] {
    return [...new Set(queues.map((queue) => this.classifyQueue(queue)))].toSorted();
  }

  /** Waits that last to the end of the run. If a fault removed nodes for good, their own clients may stay stalled. */
  private judgeWaitCauses(
    all: readonly RecordedProblem[],
    result: RunResult,
    placed: readonly TimedFault[],
  ): readonly WeaknessProblem[] {
    const gone = new Set(placed.flatMap(({ fault }) => fault.gone));
    const stuck = listCauses(all).filter(({ outcome }) => outcome === 'stuck');
    const reported = new Set(stuck.flatMap(({ queues }) => queues));
    const frozen = new Set(placed.flatMap(({ fault }) => (fault.isStalled ? fault.nodes : [])));
    // No limit allows a wait without end, whichever column measures it.
    return listWaitCauses(result)
      .filter((waitCause) => lastsToEnd(waitCause) && !this.isUsual(waitCause))
      .filter(({ kind, hazard, nodes, queues }) => {
        switch (kind) {
          case 'queue_down':
            return (
              !queues.every((queue) => reported.has(queue)) &&
              (gone.size === 0 || queues.some((queue) => queue in result.queues))
            );
          case 'node_down':
            // Erlang can let a single node hang while it boots, in every cluster. Another start ends that.
            return hazard !== 'HAZ-73' || nodes.length > 1;
          case 'cluster_split':
          case 'partitioned':
            // After a long freeze, the machine has to be restarted. No strategy heals that.
            return !nodes.some((node) => frozen.has(node));
          case 'cluster_down':
            return !nodes.every((node) => gone.has(node));
          default:
            return gone.size === 0;
        }
      })
      .map((waitCause) => this.judgeWaitCause(waitCause, result));
  }

  /** False if a lasting wait stands for these jobs, or if their consumers do not keep up without a fault either. */
  private isUnexplainedBacklog({ reason, queue }: JobGroup, result: RunResult): boolean {
    const isStalled = listWaitCauses(result)
      .filter(lastsToEnd)
      .some(({ queues }) => queues.length === 0 || queues.includes(queue));
    if (isStalled || reason === 'unreachable' || reason === 'unattended') return false;
    const usual = reason === 'circling' ? [] : (this.usual?.work.groups ?? []);
    return !usual.some((group) => group.reason === reason && group.queue === queue);
  }

  /** True if the fault-free run has the same wait. */
  private isUsual(waitCause: WaitCause): boolean {
    const names = listConcerned(waitCause);
    return (this.usual ? listWaitCauses(this.usual) : []).some(
      (usual) => usual.kind === waitCause.kind && listConcerned(usual).some((name) => names.includes(name)),
    );
  }

  private judgeWaitCause(waitCause: WaitCause, result: RunResult): WeaknessProblem {
    const { sentence, cause, hazard, queues, messages } = waitCause;
    const clients = listWaitingWorkloads(waitCause);
    const isConsumer = this.scenario.workloads.some((each) => each.name === clients[0] && isSubscriber(each));
    const kind =
      waitCause.kind === 'long_wait' && isConsumer ? 'consumer_starved' : kindsOfWaitCauses[waitCause.kind];
    const known = queues.filter((queue) => queue in result.queues);
    const concerned = known.length > 0 ? this.listClasses(known) : clients;
    return {
      kind,
      subjects: kind === 'cluster_split' ? [] : concerned,
      sentence: cause === '' ? sentence : `${sentence} ${cause}.`,
      hazard,
      messages,
      queues,
      publishers: kind === 'publisher_stuck' ? clients : [],
      expect: draftExpectation(waitCause, result),
    };
  }

  judgeExpectations({ failures }: RunResult): readonly WeaknessProblem[] {
    return failures
      .filter((failure) => failure.gap === undefined && failure.by_default === undefined)
      .filter(
        ({ line, expected }) =>
          this.usual?.failures.some((known) => known.line === line && known.expected === expected) !== true,
      )
      .map(({ expected, observed }) => ({
        kind: 'expectation',
        // A missing value means that publishing has stopped, which is a different weakness.
        subjects: observed === null ? [expected, 'nothing'] : [expected],
        sentence: `Expected ${expected}, but ${observed === null ? 'there was no such value' : `got ${String(observed)}`}.`,
        ...NONE,
        expect: {},
      }));
  }
}

/** An outage without end is a weakness of its own. */
function describeOutages(result: RunResult, maxOutage: number): readonly WeaknessProblem[] {
  const describe = (subject: string, wait: string): WeaknessProblem => ({
    kind: 'outage',
    subjects: [subject],
    sentence: `${wait}. The limit is ${formatSeconds(maxOutage)}.`,
    ...NONE,
    expect: { outage: `> ${maxOutage}s` },
  });
  const waits = listLongestWaits(result).filter((wait) => measureSeconds(wait) > maxOutage);
  const { seconds, end } = result.scorecard.outage;
  if (waits.length === 0 && end !== 'never' && seconds > maxOutage)
    return [describe('broker', `A client waited ${formatSeconds(seconds)} for the broker`)];
  return waits.map((wait) => {
    const queue = findSharedQueue(wait);
    const subject = queue === undefined ? `Client "${wait.clients[0]}"` : `The consumers of queue "${queue}"`;
    return describe(
      wait.awaited,
      `${subject} waited ${formatSeconds(measureSeconds(wait))} for a ${wait.awaited}`,
    );
  });
}

/** True if one of the problems already reports the loss of these jobs, with its cause. */
function isExplainedLoss(
  group: JobGroup,
  problems: readonly WeaknessProblem[],
  { messages }: RunResult,
): boolean {
  if (group.state !== 'gone') return false;
  if (
    problems.some(({ kind }) => kind === 'dead_letter_lost') &&
    /^(?:lost|dead_letter_unroutable)$/.test(group.reason)
  )
    return true;
  return (
    isLost(group, messages) &&
    problems.some(
      ({ kind, queues }) =>
        losses.has(kind) && (group.queue === '' || queues.length === 0 || queues.includes(group.queue)),
    )
  );
}

/** The first of several problems with the same weakness, with the queues and publishers of all. */
function joinProblems(alike: readonly WeaknessProblem[]): WeaknessProblem {
  const first = alike[0]!;
  const [queues, publishers] = [
    alike.flatMap((each) => each.queues),
    alike.flatMap((each) => each.publishers),
  ];
  return addQueues({ ...first, publishers: [...new Set(publishers)] }, [...new Set(queues)], 'other queue');
}

/** `queues` begins with those of the problem. Its sentence counts the rest, calling each `noun`. */
export function addQueues(
  problem: WeaknessProblem,
  queues: readonly string[],
  noun: string,
): WeaknessProblem {
  const more = queues.length - problem.queues.length;
  if (more <= 0) return problem;
  const likewise = ` The same applies to ${formatCounted(more, noun)}.`;
  const { sentence, plainSentence } = problem;
  return {
    ...problem,
    queues,
    sentence: sentence + likewise,
    ...(plainSentence !== undefined && { plainSentence: plainSentence + likewise }),
  };
}

function listPublishers(cause: DescribedCause): readonly string[] {
  return [...new Set((cause.parts ?? [cause]).flatMap(({ publishers }) => publishers))];
}

/** The kind of weakness that a permanent wait is. */
const kindsOfWaitCauses: { readonly [kind in WaitCauseKind]: WeaknessKind } = {
  cluster_down: 'cluster_split',
  cluster_split: 'cluster_split',
  partitioned: 'cluster_split',
  node_down: 'cluster_split',
  queue_down: 'queue_down',
  not_consumed: 'consumer_starved',
  left_behind: 'consumer_starved',
  not_published: 'publisher_stuck',
  long_wait: 'publisher_stuck',
};

/** An `expect` block that detects this wait. */
function draftExpectation(waitCause: WaitCause, result: RunResult): Draft {
  const { kind, nodes, queues } = waitCause;
  const clients = listWaitingWorkloads(waitCause);
  const states = (names: readonly string[], getState: (name: string) => Data): Data =>
    Object.fromEntries(names.map((name) => [name, getState(name)]));
  switch (kind) {
    case 'cluster_down':
    case 'node_down':
      return expectAtEnd({ nodes: states(nodes, (node) => result.nodes[node]?.state ?? 'down') });
    case 'cluster_split':
    case 'partitioned': {
      const isParted = nodes.some((node) => result.nodes[node]!.partitions.length > 0);
      return isParted
        ? expectAtEnd({ partitions: states(nodes, (node) => result.nodes[node]!.partitions) })
        : expectAtEnd({ members: states(nodes, (node) => result.members[node] ?? []) });
    }
    case 'queue_down':
      return expectAtEnd({ queues: states(queues, (queue) => describeQueueState(result.queues[queue])) });
    case 'left_behind':
    case 'not_consumed': {
      const waiting = queues.filter((queue) => (result.by_queue[queue]?.['drained'] ?? 0) > 0);
      return waiting.length > 0
        ? { queues: states(waiting, () => ({ drained: '> 0' })) }
        : { workloads: states(clients, () => ({ longest_without_delivery: '> 10' })) };
    }
    case 'long_wait':
      return { not_recovered: '> 0' };
    case 'not_published':
      return { workloads: states(clients, () => ({ longest_without_confirm: '> 10' })) };
  }
}

function describeQueueState(queue: QueueAtEnd | undefined): Data {
  if (queue === undefined) return 'absent';
  // The leader of a queue without a majority may still run.
  return queue.state === 'running' && queue.type !== 'classic'
    ? { online: queue.online }
    : { state: queue.state };
}

function expectAtEnd(state: Draft): Draft {
  return { at: [{ time: 'end', ...state }] };
}

/**
 * True if two faults of nodes or links overlap. No cluster promises to recover from that by itself, but confirmed
 * messages must still be safe.
 */
function overlap(placed: readonly TimedFault[]): boolean {
  const ofNodes = placed.filter(({ fault }) => fault.nodes.length > 0);
  return ofNodes.some(({ fault, atUs }, nth) =>
    ofNodes
      .slice(nth + 1)
      .some((other) => other.atUs < atUs + fault.lastsUs && atUs < other.atUs + other.fault.lastsUs),
  );
}

/** Number of messages that were routed to these queues and not lost. */
function countArrived({ by_queue: byQueue }: RunResult, queues: readonly string[]): number {
  return queues.reduce((sum, queue) => {
    const { published = 0, confirmed_lost: lost = 0, unconfirmed_lost: lostToo = 0 } = byQueue[queue] ?? {};
    return sum + published - lost - lostToo;
  }, 0);
}

/**
 * An expectation that shows the missing dead letters of a queue: the queue lost them, or they were never routed to it.
 */
function expectMissingLetters(result: RunResult, queue: string): Readonly<Record<string, string>> {
  const metrics = result.by_queue[queue] ?? {};
  const lost = (['confirmed_lost', 'unconfirmed_lost'] as const).find((name) => (metrics[name] ?? 0) > 0);
  return lost === undefined ? { published: `<= ${metrics['published'] ?? 0}` } : { [lost]: '> 0' };
}

/** Share of its usual messages below which a queue counts as missing some. */
const FEWER = 0.95;

function computeQueueShares({ by_queue: byQueue, messages }: RunResult): ReadonlyMap<string, number> {
  return new Map(
    Object.entries(byQueue).map(([queue, { published = 0 }]) => [
      queue,
      published / Math.max(1, messages.published),
    ]),
  );
}
