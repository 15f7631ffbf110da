/**
 * The verdict on a run as a sentence: the fate of the messages, and whether the scenario expects this fate. The
 * sentence is made of enums and numbers. No code reads it back.
 */
import { capitalise, formatCounted, formatNumber } from '../../words/phrases.ts';
import { describeStop } from '../../words/early-end.ts';
import { describeRejected } from '../../words/rejected.ts';
import { readUnconfirmed, describeUnconfirmed } from '../../words/unconfirmed.ts';
import type { UnconfirmedCounts } from '../../result/result.ts';
import { type Ends, findWorstImpact, type WorstEnd } from './outcome.ts';
import type { Foresight } from '../../verdict/expectations/foresight.ts';
import type { Vocabulary } from '../../words/vocabulary.ts';
import type { BrokenOff } from '../../result/broken-off.ts';

export interface OutcomeFacts {
  readonly ends: Ends;
  readonly worst: WorstEnd;
  readonly foresight: Foresight | null;
  readonly expects: boolean;
  /** The limit that ended the run; null if there is none, or if a stored result does not name it. */
  readonly brokenOff: BrokenOff | null;
  readonly unconfirmed?: UnconfirmedCounts | undefined;
  readonly words?: Vocabulary;
}

/** The verdict, such as `257 of 2,734 confirmed messages were lost, as expected.` */
export function describeOutcome(facts: OutcomeFacts): string {
  const { ends, worst, foresight, expects } = facts;
  const unconfirmed = readUnconfirmed(facts.unconfirmed, ends.unconfirmedLost);
  if (worst.kind === 'undecided') return Object.values(describeUndecided(facts)).join(' ');
  const remark = foresight === null ? '' : describeForesight(foresight, worst, expects);
  return `${capitalise(describeFate(worst, ends, unconfirmed, remark, facts.words))}. ${describeRejected(ends.rejected)}`.trimEnd();
}

export function describeUndecided(facts: OutcomeFacts): {
  readonly sentence: string;
  readonly detail: string;
} {
  const { ends, brokenOff } = facts;
  const unconfirmed = readUnconfirmed(facts.unconfirmed, ends.unconfirmedLost);
  return {
    sentence: `The run ${brokenOff === null ? 'hit a limit' : describeStop(brokenOff)}, so the result is inconclusive.`,
    detail: `Up to that point, ${describeFate(findWorstImpact(ends), ends, unconfirmed, '', facts.words)}.`,
  };
}

/** The fate of the messages. `worst` is null if there was no impact. `remark` says whether the impact was expected. */
function describeFate(
  worst: WorstEnd | null,
  ends: Ends,
  unconfirmed: UnconfirmedCounts,
  remark: string,
  words: Vocabulary | undefined,
): string {
  const { kind, messages: count, of } = worst ?? { kind: 'nothing_lost', messages: 0, of: 0 };
  const formatShare = (noun: string): string =>
    ends.hasStages ? formatCounted(count, noun) : `${formatNumber(count)} of ${formatCounted(of, noun)}`;
  const ofConfirmed = formatShare('confirmed message');
  const ofAll = formatShare('message');
  switch (kind) {
    case 'confirmed_lost':
      return `${ofConfirmed} ${were(count)} lost${remark}${describeOtherFates(ends, unconfirmed, true, words)}`;
    case 'confirmed_unreachable':
      return `${ofConfirmed} ${are(count)} unreachable${remark}${describeOtherFates(ends, unconfirmed, false, words)}`;
    case 'held_back':
      return `${ofAll} ${are(count)} stuck${remark}: the queue is running but is not delivering ${count === 1 ? 'it' : 'them'}`;
    case 'unconfirmed_lost':
      if (unconfirmed.lost < count)
        return `${describeUnconfirmed(unconfirmed, words, ends.hasStages ? undefined : of)}${remark}`;
      return `${ofAll} ${were(count)} lost${remark}; ${count === 1 ? 'it was not' : 'none of them was'} confirmed`;
    case 'lost_from_queue':
      return `${ofAll} ${were(count)} lost from one queue, but another queue also received ${count === 1 ? 'it' : 'them'}`;
    case 'dropped': {
      const why =
        ends.droppedByDeliveryLimit === count ? 'after exceeding the delivery limit' : 'as configured';
      return `${ofAll} ${were(count)} dropped ${why}; nothing else was lost`;
    }
    case 'missed':
      return `${formatCounted(count, 'message')} ${were(count)} skipped by a stream consumer${remark}; ${describeNothingLost(ends)}`;
    case 'duplicated':
      if (ends.duplicated === 0)
        return `${formatCounted(count, 'message')} ${are(count)} queued more than once${remark}; ${describeNothingLost(ends)}`;
      return `${formatCounted(count, 'message')} ${were(count)} delivered more than once${remark}; ${describeNothingLost(ends)}`;
    case 'unroutable':
      return count === 1
        ? 'the only message was unroutable'
        : `all ${formatCounted(count, 'message')} were unroutable`;
    case 'out_of_order':
      return `${describeNothingLost(ends)}, ${formatNumber(count)} of them out of order`;
    case 'undecided':
    case 'nothing_lost':
    case 'nothing_published':
      return describeNothingLost(ends);
  }
}

/** The impact on messages other than those with the worst fate. */
function describeOtherFates(
  { confirmedUnreachable, unconfirmedLost }: Ends,
  unconfirmed: UnconfirmedCounts,
  isLost: boolean,
  words: Vocabulary | undefined,
): string {
  const parts: string[] = [];
  if (isLost && confirmedUnreachable > 0)
    parts.push(`${formatNumber(confirmedUnreachable)} more ${are(confirmedUnreachable)} unreachable`);
  if (unconfirmed.lost < unconfirmedLost) parts.push(describeUnconfirmed(unconfirmed, words));
  else if (unconfirmedLost > 0)
    parts.push(
      `${formatCounted(unconfirmedLost, 'unconfirmed message')} ${were(unconfirmedLost)} ${isLost ? 'also ' : ''}lost`,
    );
  return parts.map((part) => `; ${part}`).join('');
}

function describeNothingLost(ends: Ends): string {
  if (ends.published === 0) return 'no messages were published';
  const { confirmed, returned, dropped, waiting, unroutable } = ends;
  const published = ends.published - unroutable;
  const isOfConfirmed = unroutable === 0 && confirmed > 0;
  const count = isOfConfirmed ? confirmed : published;
  const ways = [
    ...(waiting + returned + dropped < published ? [`${were(count)} delivered`] : []),
    ...(returned > 0 ? [`${were(count)} returned`] : []),
    ...(waiting === 0
      ? []
      : [`${are(count)} still queued${waiting < published ? ` (${formatNumber(waiting)})` : ''}`]),
  ];
  const routable = unroutable > 0 ? 'routable message' : 'message';
  const noun = isOfConfirmed ? 'confirmed message' : routable;
  const all = ends.hasStages ? `${noun}s` : formatCounted(count, noun);
  return `nothing was lost: ${count === 1 ? `the only ${noun}` : `all ${all}`} ${ways.join(' or ')}`;
}

export function describeForesight(
  { foreseen, against }: Foresight,
  { kind }: Pick<WorstEnd, 'kind'>,
  expects: boolean,
): string {
  if (against !== null) return `, although line ${against.line} expects ${against.expected}`;
  // The broker promises nothing for messages that it has not confirmed.
  const isPromise = kind === 'confirmed_lost' || kind === 'confirmed_unreachable';
  if (foreseen === 'unmentioned' && isPromise && expects) return ', which no expectation covers';
  if (foreseen === 'allowed') return ', which the scenario allows';
  return foreseen === 'expected' ? ', as expected' : '';
}

function were(count: number): string {
  return count === 1 ? 'was' : 'were';
}

function are(count: number): string {
  return count === 1 ? 'is' : 'are';
}
