/** The first lines of an answer: the worst problem of a run, and those that are too serious to leave out. */
import { listWaitingWorkloads, getPeriod, lastsToEnd } from '../../analysis/result/wait-cause.ts';
import type { ChaosRow } from '../../scenario/model.ts';
import { isCrash } from '../../analysis/causes/messages/causes-of-shortages.ts';
import type { Headline } from '../../analysis/result/result.ts';
import type { Reason } from '../../analysis/causes/evidence/explanation.ts';
import type { FoundWaitCause } from '../../analysis/causes/waits/wait-causes.ts';
import {
  capitalise,
  formatCounted,
  formatMoment,
  formatNumber,
  formatSeconds,
  formatSubject,
  chooseVerb,
  list,
} from '../../text/phrases.ts';
import { joinClauses } from '../words/prose.ts';
import { findPublisherWords } from '../words/vocabulary.ts';
import type { LongestOutage } from '../../analysis/result/measured-run.ts';
import { describeUnroutable } from '../words/unroutable.ts';
import { LONG_DELAY_US, MINOR_SHARE, OUTAGE_MIN_SECONDS } from '../../analysis/result/ordering.ts';
import type { JobReason, Work } from '../../analysis/result/work.ts';
import type { RunAnswer, ServiceEffect, AnswerStatement } from '../../analysis/result/answer.ts';
import { outlastsClients } from '../../analysis/causes/waits/client-endings.ts';
import { stateAll } from '../words/headline.ts';
import { hasFanOut } from '../words/job-table.ts';
import { describeWholeLoss } from './message-sentences.ts';
import { type StatedProblem, joinSentence } from './problem-sentences.ts';
import { listDoubts } from '../../analysis/result/services.ts';
import { isSameWorkDoubt } from '../../analysis/checks/doubts.ts';
import { describeDoubts, describeReach } from './reach.ts';
import { FEW_SHARE } from '../../analysis/result/substantial.ts';
import { describeReason, describeWithoutLead } from '../clauses/describe-reason.ts';
import { describeRecord } from '../clauses/record-clauses.ts';
import { describeWaitCause } from '../clauses/wait-texts.ts';
import { SPECIFIC_LABELS } from '../words/headline-labels.ts';
import type { WordedResult } from '../../analysis/result/dialects.ts';
import { describeSameWorkDoubt } from '../checks/describe-doubt.ts';
import {
  isBacklog,
  type SymptomFacts,
  isGone,
  isOnlyContained,
  neverFinishes,
} from '../../analysis/diagnosis/symptoms.ts';
import { findWholeLoss, widenToLoss } from '../../analysis/diagnosis/explained-row.ts';
import { compareSummaries, isDuplicated, isStranded } from '../../analysis/result/problem-summary.ts';
import { getHeadlineWords } from '../words/headline-kinds.ts';

export interface SummaryFacts extends SymptomFacts {
  /** When the last publisher stops, or else the end of the run. */
  readonly publishingUs: number;
  readonly headline: Headline;
  readonly sentences: readonly StatedProblem[];
  readonly outage: LongestOutage;

  readonly chaos: readonly ChaosRow[];
  readonly serviceEffects?: readonly ServiceEffect[];
}

type AnswerSummary = Pick<RunAnswer, 'sentence' | 'statements' | 'tone'> & {
  /** Absent if it is that of the headline's kind. */
  readonly label?: string;
  /** True if the sentence says that a node ran out of memory or disk space. */
  readonly statesCrash?: boolean;
  /** The problems that the sentence leaves out. */
  readonly minor?: readonly StatedProblem[];
};

/** More problems than this beside the headline would bury "Why". */
const SERIOUS_MAX = 2;

/** `explained` is the problem that "Why" is about, which is the headline however small it is. */
export function summarise(facts: SummaryFacts, explained?: StatedProblem): AnswerSummary {
  const lead = explained ?? facts.sentences[0];
  if (lead === undefined) return summariseSuccess(facts);
  const wholeLoss = findWholeLoss(lead, facts.sentences);
  const others = facts.sentences.filter(
    (problem) => problem !== lead && !(wholeLoss && problem.column === 'lost'),
  );
  const needed = new Set([facts.sentences[0], findLargerEffect(facts.sentences)]);
  const serious = others
    .filter((problem) => needed.has(problem) || isSerious(problem, lead))
    .filter(
      (problem, _, all) => needed.has(problem) || all.find((each) => areAlike(each, problem)) === problem,
    )
    .filter((problem, index) => needed.has(problem) || index < SERIOUS_MAX);
  const minor = others.filter((problem) => !serious.includes(problem));
  const ownReason = findOwnReason(serious[0]?.waitCause, lead);
  const state = (
    problem: StatedProblem,
    texts: readonly (string | undefined)[],
  ): readonly AnswerStatement[] =>
    texts.flatMap((text) => (text ? { text, problem: problem.problem.key } : []));
  const more = serious.flatMap((problem, index) => {
    const consequence = describeAsConsequence(problem.waitCause, lead);
    if (consequence !== undefined) return state(problem, [consequence]);
    const cause = index === 0 && ownReason !== null ? [stateReason(ownReason, problem.problem.key)] : [];
    return [...state(problem, [problem.sentence, problem.detail]), ...cause];
  });
  const doubt = listDoubts(facts.services).find(isSameWorkDoubt);
  const [label, first, ...details] = (lead === facts.sentences[0] && doubt === undefined
    ? describeCoping(lead, facts)
    : undefined) ?? [
    chooseLabel(lead, facts),
    ...(wholeLoss ? [describeWholeLoss(wholeLoss, facts)] : describeWorst(lead, facts)),
  ];
  const stated = wholeLoss ? widenToLoss(lead, wholeLoss, facts) : lead;
  const { total = [], others: hit = [] } =
    label === SPECIFIC_LABELS.recovered ? {} : describeReach(stated, facts.services, facts.work.groups);
  const ofDoubt = doubt ? [describeSameWorkDoubt(doubt)] : [];
  const [headline, ...opening] = state(lead, [[first, ...total, ...hit, ...ofDoubt].join(' '), ...details]);
  const besideLanes = hit.length > 0 && { beside_lanes: [first, ...total, ...ofDoubt].join(' ') };
  const worst = facts.sentences[0]!;
  const { column, count = 0 } = worst;
  return {
    label,
    ...stateAll([
      { ...headline!, ...besideLanes },
      ...opening,
      ...more,
      ...describeUnrecovered([lead, ...serious], facts),
    ]),
    statesCrash:
      [lead, ...serious].some(({ waitCause }) => waitCause?.statesCrash === true) ||
      (ownReason !== null && isCrash(ownReason.kind)),
    minor,
    ...(count > 0 && isGone(worst) && column !== 'unroutable' && { tone: 'lost' }),
    ...(count > 0 && isDuplicated(worst.summary) && { tone: 'duplicated' }),
  };
}

function stateReason(reason: Reason, problem: string): AnswerStatement {
  const { lead } = reason;
  return {
    text: `${describeReason(reason)}.`,
    problem,
    ...(lead && { cause_sentences: [`${describeRecord(lead)}.`, `${describeWithoutLead(reason)}.`] }),
  };
}

/** The clients that have not recovered, unless the sentence of a problem that is stated anyway names them. */
function describeUnrecovered(
  stated: readonly StatedProblem[],
  { waitCauses }: SummaryFacts,
): readonly AnswerStatement[] {
  const named = new Set(
    stated.flatMap(({ waitCause }) =>
      waitCause && outlastsClients(waitCause)
        ? [...listWaitingWorkloads(waitCause), ...(waitCause.withoutBroker ?? [])]
        : [],
    ),
  );
  const all = new Set(waitCauses.filter(outlastsClients).flatMap(listWaitingWorkloads));
  const others = [...all].filter((name) => !named.has(name));
  return others.length === 0 ? [] : [{ text: `${formatSubject('client', others)} did not recover.` }];
}

/** The label and the opening if even the worst problem shows a setup that works: parked poison, or a quick failover. */
function describeCoping(
  worst: StatedProblem,
  facts: SummaryFacts,
): readonly [string, ...string[]] | undefined {
  const { sentences, work, outage, chaos, explainer, durationUs, publishingUs } = facts;
  if (
    isOnlyContained(worst) &&
    work.groups.every(({ poison }) => poison) &&
    work.intended === 0 &&
    work.processed_once > 0
  )
    return [SPECIFIC_LABELS.contained, joinClauses('Every healthy message was processed.', worst.sentence)];
  const isGap =
    worst.problem.kind === 'never sent' &&
    worst.waitCause === undefined &&
    sentences.every((each) => each === worst || isDuplicated(each.summary));
  if (!isGap || outage.end !== 'recovered' || chaos.length === 0 || !explainer) return undefined;
  const { clients } = explainer.history;
  const gaps = clients.connected().flatMap((name) => clients.get(name).troubles.all);
  const gapUs = gaps.reduce(
    (most, { fromUs, untilUs }) => Math.max(most, fromUs < durationUs ? untilUs - fromUs : 0),
    0,
  );
  const share = worst.count! / worst.of!;
  if (gapUs === 0 || share > FEW_SHARE || Math.max(gapUs, share * publishingUs) >= LONG_DELAY_US)
    return undefined;
  const longest = formatSeconds(Math.max(outage.seconds, gapUs / 1_000_000));
  return [SPECIFIC_LABELS.recovered, `Clients were back at work within ${longest}.`, joinSentence(worst)];
}

/** Consumers that wait for the very messages of the worst problem need neither a count nor a cause of their own. */
function describeAsConsequence(
  waitCause: FoundWaitCause | undefined,
  worst: StatedProblem,
): string | undefined {
  if (waitCause === undefined) return undefined;
  const areStranded =
    strandsConfirmed(worst) && worst.groups?.some(({ queue }) => waitCause.queues.includes(queue)) === true;
  const areOnOneSide =
    worst.waitCause?.kind === 'cluster_split' && waitCause.messages === worst.waitCause.messages;
  return areStranded || areOnOneSide ? describeWaitCause(waitCause.statement).withoutCount : undefined;
}

/** A client that never recovers needs its cause even beside a worse problem, since "Why" is about that one. */
function findOwnReason(waitCause: FoundWaitCause | undefined, worst: StatedProblem): Reason | null {
  const isStuckClient =
    waitCause !== undefined &&
    lastsToEnd(waitCause) &&
    listWaitingWorkloads(waitCause).length > 0 &&
    !waitCause.withoutBroker;
  if (!isStuckClient || waitCause.reason === null || waitCause.reason.key === worst.waitCause?.reason?.key)
    return null;
  if (
    worst.summary.waitCause === 'queue_down' &&
    waitCause.queues.some((name) => worst.waitCause?.queues.includes(name))
  )
    return null;
  return waitCause.hazard !== '' && waitCause.hazard === worst.waitCause?.hazard ? null : waitCause.reason;
}

function summariseSuccess(facts: SummaryFacts): AnswerSummary {
  const { outage, unroutable, messages } = facts;
  if (messages.published === 0) return stateAll([{ text: 'No messages were published.' }]);
  const { intended, total, end_to_end: stages } = facts.work;
  // With slow confirms, the longest wait is not stated: the pauses between them would understate it.
  const areConfirmsSlow =
    facts.serviceEffects?.some(({ kind }) => kind === 'slow_confirms' || kind === 'outbox') === true;
  const doubt = listDoubts(facts.services).find(isSameWorkDoubt);
  const sentences = [
    doubt ? describeSameWorkDoubt(doubt) : describeSuccess(facts),
    intended > 0 && (total === 0 || stages)
      ? `${formatCounted(intended, 'message')} went unprocessed, as intended.`
      : '',
    outage.seconds < OUTAGE_MIN_SECONDS || areConfirmsSlow
      ? ''
      : `A client's longest wait was ${formatSeconds(outage.seconds)}.`,
    describeUnroutable(unroutable),
  ];
  const [first = 'No message was meant for a consumer.', ...rest] = sentences.filter((text) => text !== '');
  const statements = [[first, ...describeDoubts(facts.services)].join(' '), ...rest].map((text) => ({
    text,
  }));
  const summary = stateAll(statements);
  return doubt ? { ...summary, label: SPECIFIC_LABELS.inconclusive } : summary;
}

/** What became of the messages of a run without any problem. */
function describeSuccess({ work, messages }: SummaryFacts): string {
  const { total, processed_once: processed, waiting, parked, intended } = work;
  if (total === 0) return '';
  const noun = work.unroutable === undefined ? 'message' : 'routed message';
  if (work.end_to_end) return describeChainSuccess(work, work.end_to_end.entered, noun);
  // With fan-out, a count of jobs would not be one of messages.
  const isFanOut = hasFanOut({ work, messages });
  if (intended === 0) {
    const all = total === 1 ? `The only ${noun}` : `All ${formatCounted(total, noun)}`;
    if (processed === total)
      return isFanOut
        ? describeFanOutSuccess(work, noun)
        : `${all} ${total === 1 ? 'was' : 'were'} processed once.`;
    if (parked === total)
      return `${isFanOut ? `All ${noun}s` : all} ${total === 1 ? 'is' : 'are'} still queued.`;
  }
  const notDue = work.groups.reduce((sum, { reason, jobs }) => sum + (reason === 'not_due' ? jobs : 0), 0);
  const queued = waiting + parked - notDue;
  const parts = [
    processed > 0 && `${formatNumber(processed)} ${processed === 1 ? 'was' : 'were'} processed once`,
    queued > 0 && `${formatNumber(queued)} ${queued === 1 ? 'is' : 'are'} still queued`,
    notDue > 0 && `${formatNumber(notDue)} ${notDue === 1 ? 'is' : 'are'} not due yet`,
    intended > 0 && `${formatNumber(intended)} went unprocessed, as intended`,
  ].filter((part) => part !== false);
  return `Of ${formatCounted(total + intended, noun)}${isFanOut ? ' across all subscribers' : ''}, ${list(parts)}.`;
}

/** A subscriber that binds late, or to fewer keys, gets fewer messages than the others. */
function describeFanOutSuccess({ by_consumer: byConsumer }: Work, noun: string): string {
  const sizes = Object.entries(byConsumer).toSorted(([, a], [, b]) => a.total - b.total);
  const [fewest, most] = [sizes[0], sizes.at(-1)];
  if (!fewest || !most || fewest[1].total === most[1].total)
    return `Every ${noun} was processed once by each of its subscribers.`;
  const count = ([name, { total }]: typeof most): string => `${formatNumber(total)} for "${name}"`;
  const range =
    sizes.length > 2 ? `from ${count(fewest)} to ${count(most)}` : `${count(most)} and ${count(fewest)}`;
  return `The messages that were routed to each subscriber were processed once: ${range}.`;
}

function describeChainSuccess(work: Work, entered: number, noun: string): string {
  const queued = work.groups.reduce((sum, { messages }) => sum + messages, 0);
  const counted = formatCounted(entered, noun);
  if (queued > 0)
    return `Of ${counted}, ${formatNumber(queued)} ${queued === 1 ? 'is' : 'are'} still queued at some stage.`;
  if (work.intended > 0 || work.unroutable !== undefined)
    return `Of ${counted}, none was lost or processed twice.`;
  return `${entered === 1 ? `The only ${noun} was` : `All ${counted} were`} processed once at each stage.`;
}

/** A publisher handles each of these differently, and only a nack or a return is the broker's refusal. */
const PUBLISHER_LABELS: Readonly<Partial<Record<JobReason, string>>> = {
  unsent: SPECIFIC_LABELS.neverSent,
  returned: SPECIFIC_LABELS.returned,
  unconfirmed: SPECIFIC_LABELS.unconfirmed,
  timed_out: SPECIFIC_LABELS.timedOut,
  call_failed: SPECIFIC_LABELS.callsFailed,
};

/** True if the problem is that an alarm blocked publishers. */
export function isBlocked({ waitCause, groups: [group] = [] }: StatedProblem): boolean {
  return (
    group?.reason === 'blocked' ||
    (waitCause?.reason?.kind === 'alarm_set' && waitCause.kind !== 'not_consumed')
  );
}

function chooseLabel(problem: StatedProblem, facts: WordedResult): string {
  if (isBlocked(problem)) return SPECIFIC_LABELS.blocked;
  if (problem.waitCause?.withoutBroker) return SPECIFIC_LABELS.outage;
  if (isBacklog(problem)) return SPECIFIC_LABELS.backlog;
  if (problem.groups?.every((group) => group.cut_off)) return SPECIFIC_LABELS.unfinished;
  if (problem.column === 'not_recovered' && problem.waitCause?.kind === 'long_wait')
    return SPECIFIC_LABELS.notRecovered;
  if (problem.column === 'unroutable') return SPECIFIC_LABELS.unroutable;
  const { summary, groups: [group] = [] } = problem;
  if (group?.reason === 'nacked') return capitalise(findPublisherWords(facts, group.publishers).nacked);
  return (group && PUBLISHER_LABELS[group.reason]) ?? getHeadlineWords(summary).label;
}

/** False for what merely follows from the worst problem, and for a handful of messages that no promise covered. */
function isSerious(problem: StatedProblem, worst: StatedProblem): boolean {
  const { waitCause, share = 1 } = problem;
  if (isOnlyContained(problem)) return false;
  if (waitCause === undefined) return isGone(problem) || neverFinishes(problem) || share >= MINOR_SHARE;
  const clients = listWaitingWorkloads(waitCause);
  if (worst.waitCause?.kind === 'cluster_down' && clients.length > 0 && waitCause.messages === 0)
    return false;
  const isNamed =
    clients.length > 0 && clients.every((name) => worst.waitCause?.withoutBroker?.includes(name));
  if (isNamed && waitCause.messages === 0) return false;
  if (waitCause.kind === 'queue_down')
    return !strandsConfirmed(worst) && worst.waitCause?.kind !== 'cluster_down';
  if (waitCause.kind === 'not_consumed' && worst.summary.isHeldBack) return false;
  return (
    clients.length === 0 || waitCause.reason === null || waitCause.reason.key !== worst.waitCause?.reason?.key
  );
}

/** In the headline, the sentence of a wait includes the messages that it leaves waiting. */
function describeWorst(
  { waitCause, sentence, detail = '' }: StatedProblem,
  { work, countMessages }: SummaryFacts,
): readonly string[] {
  if (waitCause === undefined) return [sentence, detail];
  const { kind, queues, nodes } = waitCause;
  const { from } = getPeriod(waitCause);
  const isUncounted = kind === 'not_consumed' && waitCause.messages === 0;
  const stuck = work.groups.filter(
    ({ reason, queue }) => (reason === 'stalled' || reason === 'circling') && queues.includes(queue),
  );
  // A wait does not count the messages that its consumers hold without processing them, or have failed to process.
  const messages = Math.max(waitCause.messages, kind === 'not_consumed' ? countMessages(stuck) : 0);
  // With nodes, the queue is unavailable only to the clients of those nodes.
  const opening =
    kind === 'queue_down' && nodes.length === 0
      ? `${formatSubject('queue', queues)} ${chooseVerb(queues, 'has', 'have')} been unavailable since ${from < 1 ? 'the start of the run' : formatMoment(from)}.`
      : describeWaitCause(waitCause.statement).withoutCount;
  if (messages === 0 || (opening === undefined && !isUncounted))
    return opening === undefined ? [sentence, detail] : [opening];
  const waiting = `${formatCounted(messages, 'message')} ${messages === 1 ? 'is' : 'are'} waiting there.`;
  return [joinClauses(opening ?? sentence, waiting)];
}

/** A sentence dwarfs another if it concerns more than this many times the messages. */
const MANY_MORE = 10;

/** Finds what ranks below the first, although it keeps many more messages from being processed. */
function findLargerEffect([worst, ...others]: readonly StatedProblem[]): StatedProblem | undefined {
  return others.find(
    (each) => preventsProcessing(each) && (each.count ?? 0) > (worst!.count ?? Infinity) * MANY_MORE,
  );
}

/** False for delays and duplicates. A few unsent messages are part of a delay, because any reconnect skips a turn. */
function preventsProcessing(problem: StatedProblem): boolean {
  const { topic, summary, waitCause, share = 1 } = problem;
  if (waitCause !== undefined) return neverFinishes(problem) || waitCause.kind === 'not_published';
  if (summary.kind === 'never sent') return share >= MINOR_SHARE;
  return topic !== 'backlog' && !isDuplicated(summary) && !isOnlyContained(problem);
}

function strandsConfirmed({ summary }: StatedProblem): boolean {
  return isStranded(summary) && summary.confirmed === true;
}

/** Messages that the broker did not confirm are stated apart from those that it never got, or sent back. */
function areAlike(a: StatedProblem, b: StatedProblem): boolean {
  const lacksConfirm = ({ summary: { kind } }: StatedProblem): boolean =>
    ['nacked', 'unconfirmed', 'blocked'].includes(kind);
  return compareSummaries(a.summary, b.summary) === 0 && lacksConfirm(a) === lacksConfirm(b);
}
