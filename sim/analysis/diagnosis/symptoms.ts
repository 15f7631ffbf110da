/**
 * Finds what a headline can be about. A problem belongs to one service, but a symptom is a wait, or all messages of the
 * run that ended alike. If "billing" and "search" each lose 40 confirmed messages, two problems share one symptom.
 */
import type { FoundProblem, ProblemFacts } from '../problems/problem.ts';
import { type JobFacts, listMessageSymptoms } from './message-symptoms.ts';
import {
  countUnbound,
  covers,
  failsWorkload,
  isCountedInMessages,
  listUnbound,
} from '../problems/evidence.ts';
import { getPeriod, lastsToEnd } from '../result/wait-cause.ts';
import type { AffectedRow } from './affected-rows.ts';
import type { FoundWaitCause } from '../causes/waits/wait-causes.ts';
import type { JobGroup } from '../result/work.ts';
import type { ScorecardColumn } from '../result/scorecard-columns.ts';
import { findEnding } from '../scorecard/scorecard.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { outlastsClients } from '../causes/waits/client-endings.ts';
import { isContained, leavesWorkUnfinished } from '../result/ordering.ts';
import {
  compareSummaries,
  findWaitKind,
  INCOMPLETE,
  isDuplicated,
  isRefused,
  type ProblemSummary,
} from '../result/problem-summary.ts';

export interface Symptom {
  readonly topic: 'messages' | 'wait' | 'backlog' | 'unbound' | 'queued_twice' | 'early_end';
  readonly summary: ProblemSummary;
  /** The column that measures it. Absent for what the scorecard leaves out, such as a backlog that drains late. */
  readonly column?: ScorecardColumn | undefined;
  /** The number of its messages, and the number that they are compared with. */
  readonly count?: number;
  readonly of?: number;
  /** The size of `count` within the whole run, from 0 to 1. `of` may count one publisher only. */
  readonly share?: number;
  readonly groups?: readonly JobGroup[];
  readonly waitCause?: FoundWaitCause;
  readonly laggingQueue?: string;
  /** With several subscribers: the row of the service graph that it is about. */
  readonly row?: AffectedRow;
  /** Present if it counts several rows, of which `row` is the largest. */
  readonly sharingRows?: readonly AffectedRow[];
  /** For a run that ended early: the worst that had become of messages by then, if any was lost or repeated. */
  readonly soFar?: Symptom | undefined;
}

export interface ProblemSymptom extends Symptom {
  readonly problem: FoundProblem;
  /** True if it is about what has broken the limit of a workload. */
  readonly failsWorkload: boolean;
}

export type SymptomFacts = JobFacts & ProblemFacts;

export interface RunSymptoms {
  /** In the order of the problems. A symptom that several of them share belongs to the first. */
  readonly symptoms: readonly ProblemSymptom[];
  /** The main symptom of each problem that has one. */
  readonly byProblem: ReadonlyMap<FoundProblem, Symptom>;
}

export function listSymptoms(problems: readonly FoundProblem[], facts: SymptomFacts): RunSymptoms {
  const listOwn = createSymptomLookup(facts);
  const listed = new Map<Symptom, ProblemSymptom>();
  const byProblem = new Map<FoundProblem, Symptom>();
  for (const problem of problems) {
    const own = listOwn(problem).toSorted(compareSymptoms);
    if (own[0] !== undefined) byProblem.set(problem, own[0]);
    // Of a run that was cut short, only the waits are known for sure.
    for (const each of own.filter(
      ({ topic }) => !facts.brokenOff || topic === 'wait' || topic === 'early_end',
    )) {
      const records = { groups: each.groups, waitCauses: each.waitCause && [each.waitCause] };
      getOrInsert(listed, each, () => ({ ...each, problem, failsWorkload: failsWorkload(records, facts) }));
    }
  }
  return { symptoms: [...listed.values()], byProblem };
}

function createSymptomLookup(facts: SymptomFacts): (problem: FoundProblem) => readonly Symptom[] {
  const { work, waitCauses } = facts;
  const uncovered = work.groups.filter((group) => !waitCauses.some((waitCause) => covers(waitCause, group)));
  const ofMessages = listMessageSymptoms(uncovered, facts);
  const byGroup = new Map(ofMessages.flatMap((each) => each.groups!.map((group) => [group, each])));
  const byWaitCause = new Map(
    waitCauses
      .filter((waitCause) => !isCountedInMessages(waitCause, work.groups))
      .map((waitCause) => [waitCause, measureWaitSymptom(waitCause)]),
  );
  let backlog: Symptom | undefined;
  return ({ kind, size, evidence }) => {
    if (evidence.weight === 'slight') return [];
    if (kind === 'incomplete') return [measureEarlyEnd(ofMessages.toSorted(compareSymptoms))];
    if (kind === 'queued_twice') return [{ topic: kind, summary: { kind }, count: size }];
    if (kind === 'unroutable') return [measureUnbound(facts)];
    if (kind === 'late') return [(backlog ??= measureBacklog(evidence, facts))];
    const own = [
      ...evidence.groups.map((group) => byGroup.get(group)),
      ...evidence.waitCauses.map((waitCause) => byWaitCause.get(waitCause)),
    ];
    return [...new Set(own)].filter((each) => each !== undefined);
  };
}

/** Orders the symptoms of one problem. */
function compareSymptoms(a: Symptom, b: Symptom): number {
  return (
    Number(isOnlyContained(a)) - Number(isOnlyContained(b)) ||
    Number(neverFinishes(b)) - Number(neverFinishes(a)) ||
    Number(isSecondary(a)) - Number(isSecondary(b)) ||
    compareSummaries(a.summary, b.summary) ||
    (b.count ?? 0) - (a.count ?? 0) ||
    measureWaitS(b.waitCause) - measureWaitS(a.waitCause)
  );
}

/** A wait says more than the messages that it leaves waiting, or than those that got no confirm in it. */
function isSecondary({ topic, summary }: Symptom): boolean {
  return topic === 'messages' && (isRefused(summary) || findWaitKind(summary) !== undefined);
}

/** True for parked poison messages, and for those in a queue that has no consumer by design. */
export function isOnlyContained({ topic, groups }: Symptom): boolean {
  return topic === 'messages' && isContained(groups![0]!);
}

/** True if its messages were lost, dropped or unroutable. */
export function isGone({ summary: { kind } }: Symptom): boolean {
  return kind === 'lost' || kind === 'dropped' || kind === 'unroutable';
}

/** True if a longer run would leave its messages waiting too. */
export function neverFinishes({ waitCause, column }: Symptom): boolean {
  return waitCause ? leavesWorkUnfinished(waitCause) : column === 'stuck';
}

/** 0 for a wait without an end, whose size is in its messages. */
function measureWaitS(waitCause: FoundWaitCause | undefined): number {
  if (waitCause === undefined) return 0;
  const { from, until } = getPeriod(waitCause);
  return until === null ? 0 : until - from;
}

function measureWaitSymptom(waitCause: FoundWaitCause): Symptom {
  return {
    topic: 'wait',
    summary: { kind: findEnding(waitCause) ?? 'wait', waitCause: waitCause.kind },
    column: findWaitCauseColumn(waitCause),
    ...(waitCause.messages > 0 && { count: waitCause.messages }),
    waitCause,
  };
}

function findWaitCauseColumn(waitCause: FoundWaitCause): ScorecardColumn {
  if (findEnding(waitCause) !== undefined) return 'ends';
  if (lastsToEnd(waitCause) && waitCause.kind !== 'not_published' && waitCause.messages > 0) return 'stuck';
  return outlastsClients(waitCause) ? 'not_recovered' : 'outage';
}

function measureEarlyEnd(known: readonly Symptom[]): Symptom {
  const soFar = known.find(isGone) ?? known.find(({ summary }) => isDuplicated(summary));
  return { topic: 'early_end', summary: INCOMPLETE, soFar };
}

function measureUnbound(facts: SymptomFacts): Symptom {
  const { work, messages } = facts;
  const count = countUnbound(facts);
  const clients = [...new Set(listUnbound(facts).map(({ workload }) => workload))];
  const ofClients = clients.reduce((sum, name) => sum + (facts.byWorkload.get(name)?.published ?? 0), 0);
  // With services, the total is that of these publishers, or it would add up all stages of the chain.
  const hasService =
    work.end_to_end !== undefined || clients.some((name) => Object.hasOwn(work.by_consumer, name));
  const of = hasService ? Math.max(count, ofClients) : messages.published;
  const kind = 'unroutable';
  return { topic: 'unbound', summary: { kind }, column: kind, count, of, share: count / of };
}

function measureBacklog({ groups, laggingQueue }: FoundProblem['evidence'], facts: SymptomFacts): Symptom {
  const backlog = { topic: 'backlog', summary: { kind: 'late' } } as const;
  return laggingQueue === undefined
    ? { ...backlog, count: facts.countMessages(groups), groups }
    : { ...backlog, laggingQueue };
}

/** True for a consumer that keeps working, but is far behind. */
export function isBacklog({ topic }: Symptom): boolean {
  return topic === 'backlog';
}
