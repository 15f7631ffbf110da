import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { BrokenOff } from '../../analysis/result/broken-off.ts';
import { type DamageLevel, compareLevels } from '../../analysis/result/damage-levels.ts';
import type { HeadlineKind } from '../../analysis/result/headline-kind.ts';
import { compareKinds } from '../../analysis/result/headlines.ts';
import { rateWaitCause } from '../../analysis/result/ordering.ts';
import type { ScorecardColumn } from '../../analysis/result/scorecard-columns.ts';
import { getPeriod, lastsToEnd } from '../../analysis/result/wait-cause.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import {
  countUnbound,
  covers,
  isCountedInMessages,
  listUnbound,
  failsWorkload,
} from '../../analysis/problems/evidence.ts';
import type { FoundProblem, ProblemFacts } from '../../analysis/problems/problem.ts';
import { findEnding } from '../../analysis/scorecard/scorecard.ts';
import { outlastsClients } from '../../analysis/causes/waits/client-endings.ts';
import type { FoundWaitCause } from '../../analysis/causes/waits/wait-causes.ts';
import { describeStop } from '../words/early-end.ts';
import { formatCounted, formatNounWithNames, formatNumber, toClause } from '../words/phrases.ts';
import { type JobFacts, describeBacklog, describeJobs } from './message-sentences.ts';
import type { AffectedRow } from './sentence-rows.ts';
import { describeWaitCause } from '../clauses/wait-texts.ts';

/** Words the problems of a run. A sentence is about a wait, or about all messages of the run that ended alike. */

export interface DamageSentence {
  readonly kind: HeadlineKind;
  readonly level: DamageLevel;
  /** The column that measures it. Absent for what the scorecard leaves out, such as a backlog that drains late. */
  readonly column?: ScorecardColumn | undefined;
  readonly sentence: string;
  /** `sentence` is one sentence. This is what follows it. */
  readonly detail?: string;
  /** The number of messages in the sentence, and the number that it compares them with. */
  readonly count?: number;
  readonly of?: number;
  /** The size of `count` within the whole run, from 0 to 1. The sentence may compare it with one publisher only. */
  readonly share?: number;
  readonly groups?: readonly JobGroup[];
  readonly waitCause?: FoundWaitCause;
  readonly laggingQueue?: string;
  /** With several subscribers: the row of the service graph that the sentence is about. */
  readonly row?: AffectedRow;
  /** Present if the sentence counts several rows, of which `row` is the largest. */
  readonly sharingRows?: readonly AffectedRow[];
}

export interface StatedProblem extends DamageSentence {
  readonly problem: FoundProblem;
  /** True if it is about what has broken the limit of a workload. */
  readonly failsWorkload: boolean;
}

export type SentenceFacts = JobFacts & ProblemFacts;

export interface ProblemStatements {
  /** In the order of the problems. A sentence that is about several of them belongs to the first. */
  readonly stated: readonly StatedProblem[];
  /** The main sentence of each problem that has one. */
  readonly byProblem: ReadonlyMap<FoundProblem, DamageSentence>;
}

export function stateProblemsOfRun(
  problems: readonly FoundProblem[],
  facts: SentenceFacts,
): ProblemStatements {
  const listOwn = createSentenceLookup(facts);
  const stated = new Map<DamageSentence, StatedProblem>();
  const byProblem = new Map<FoundProblem, DamageSentence>();
  for (const problem of problems) {
    const own = listOwn(problem).toSorted(compareSentences);
    if (own[0] !== undefined) byProblem.set(problem, own[0]);
    // Of a run that was cut short, only the waits are known for sure.
    for (const each of own.filter(
      ({ kind, waitCause }) => !facts.brokenOff || waitCause || kind === 'undecided',
    )) {
      const records = { groups: each.groups, waitCauses: each.waitCause && [each.waitCause] };
      getOrInsert(stated, each, () => ({ ...each, problem, failsWorkload: failsWorkload(records, facts) }));
    }
  }
  return { stated: [...stated.values()], byProblem };
}

function createSentenceLookup(facts: SentenceFacts): (problem: FoundProblem) => readonly DamageSentence[] {
  const { work, waitCauses, brokenOff } = facts;
  const uncovered = work.groups.filter((group) => !waitCauses.some((waitCause) => covers(waitCause, group)));
  const ofMessages = describeJobs(uncovered, facts);
  const byGroup = new Map(ofMessages.flatMap((each) => each.groups!.map((group) => [group, each])));
  const byWaitCause = new Map(
    waitCauses
      .filter((waitCause) => !isCountedInMessages(waitCause, work.groups))
      .map((waitCause) => [waitCause, stateWaitProblem(waitCause)]),
  );
  let backlog: DamageSentence | undefined;
  return ({ kind, size, evidence }) => {
    if (evidence.weight === 'slight') return [];
    if (kind === 'incomplete') return [describeEarlyEnd(brokenOff!, ofMessages.toSorted(compareSentences))];
    if (kind === 'queued_twice') return [describeQueuedTwice(size)];
    if (kind === 'unroutable') return [describeUnbound(facts)];
    if (kind === 'late') return [(backlog ??= describeBacklog(evidence, facts))];
    const own = [
      ...evidence.groups.map((group) => byGroup.get(group)),
      ...evidence.waitCauses.map((waitCause) => byWaitCause.get(waitCause)),
    ];
    return [...new Set(own)].filter((each) => each !== undefined);
  };
}

/** Orders the sentences of one problem. */
function compareSentences(a: DamageSentence, b: DamageSentence): number {
  return (
    compareLevels(a.level, b.level) ||
    Number(isSecondary(a)) - Number(isSecondary(b)) ||
    compareKinds(a.kind, b.kind) ||
    (b.count ?? 0) - (a.count ?? 0) ||
    measureWaitS(b.waitCause) - measureWaitS(a.waitCause)
  );
}

/** A wait says more than the messages that it leaves waiting, or than those that got no confirm in it. */
function isSecondary({ kind, level, waitCause }: DamageSentence): boolean {
  if (kind === 'unconfirmed_lost') return level !== 'gone';
  return kind === 'refused' || (kind === 'not_consumed' && waitCause === undefined);
}

/** 0 for a wait without an end, whose size is in its messages. */
function measureWaitS(waitCause: FoundWaitCause | undefined): number {
  if (waitCause === undefined) return 0;
  const { from, until } = getPeriod(waitCause);
  return until === null ? 0 : until - from;
}

function stateWaitProblem(waitCause: FoundWaitCause): DamageSentence {
  const { sentence, detail = '' } = describeWaitCause(waitCause.statement);
  return {
    kind: waitCause.kind,
    level: rateWaitCause(waitCause),
    column: findWaitCauseColumn(waitCause),
    sentence,
    detail,
    ...(waitCause.messages > 0 && { count: waitCause.messages }),
    waitCause,
  };
}

function findWaitCauseColumn(waitCause: FoundWaitCause): ScorecardColumn {
  if (findEnding(waitCause) !== undefined) return 'ends';
  if (lastsToEnd(waitCause) && waitCause.kind !== 'not_published' && waitCause.messages > 0) return 'stuck';
  return outlastsClients(waitCause) ? 'not_recovered' : 'outage';
}

/** `known` is what had become of the messages by then. */
function describeEarlyEnd(brokenOff: BrokenOff, known: readonly DamageSentence[]): DamageSentence {
  const worst =
    known.find(({ level }) => level === 'gone') ?? known.find(({ level }) => level === 'repeated');
  return {
    kind: 'undecided',
    level: 'delayed',
    sentence: `The run ${describeStop(brokenOff)}, so the result is inconclusive.`,
    detail: `Up to that point, ${worst ? toClause(worst.sentence) : 'nothing was lost.'}`,
  };
}

function describeUnbound(facts: SentenceFacts): DamageSentence {
  const { work, messages } = facts;
  const unbound = listUnbound(facts);
  const count = countUnbound(facts);
  const clients = [...new Set(unbound.map(({ workload }) => workload))];
  const ofClients = clients.reduce((sum, name) => sum + (facts.byWorkload.get(name)?.published ?? 0), 0);
  // With services, the total is that of these publishers, or it would add up all stages of the chain.
  const hasService =
    work.end_to_end !== undefined || clients.some((name) => Object.hasOwn(work.by_consumer, name));
  const of = hasService ? Math.max(count, ofClients) : messages.published;
  const exchanges = formatNounWithNames('exchange', [...new Set(unbound.map(({ exchange }) => exchange))]);
  const sentence = `${formatNumber(count)} of ${formatCounted(of, 'message')} matched no binding of ${exchanges}, and ${count === 1 ? 'was' : 'were'} discarded.`;
  const kind = 'unroutable';
  return { kind, level: 'gone', column: kind, sentence, count, of, share: count / of };
}

function describeQueuedTwice(count: number): DamageSentence {
  const sentence = `${formatCounted(count, 'message')} ${count === 1 ? 'is' : 'are'} queued more than once, so the next consumer will receive duplicates.`;
  return { kind: 'duplicated', level: 'repeated', sentence, count };
}

export function joinSentence({ sentence, detail = '' }: DamageSentence): string {
  return `${sentence} ${detail}`.trimEnd();
}

/** True for a consumer that keeps working, but is far behind. */
export function isBacklog({ problem }: StatedProblem): boolean {
  return problem.kind === 'late';
}
