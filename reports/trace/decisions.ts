/** Finds the steps that decided what became of a message. */
import type { FlowFate } from '../../sim/output/report-data/format/run-report.ts';
import { nameCountedFate } from '../fates/names.ts';
import { type FollowedStep, STORES } from './copies.ts';
import { formatNounWithNames } from '../../sim/text/phrases.ts';

export interface TraceDecision {
  /** The index of the step. */
  readonly index: number;
  /** The outcome, such as `lost`. */
  readonly name: string;
  readonly tone: 'lost' | 'duplicated' | 'stalled' | 'unsure';
  readonly why: string;
  /** The messages that share the cause; null if the report does not list them. */
  readonly fate: FlowFate | null;
}

/** What the headline's counts say about the message. */
export interface CountedAs {
  readonly isLost: boolean;
  /** The queues of the subscribers that lost it, if the report lists them. */
  readonly lostIn: readonly string[];
  readonly isRepeated: boolean;
  /** The queues whose subscribers have another outcome than a duplicate, if the report lists them. */
  readonly unrepeatedIn: readonly string[];
  /** The fates of all lost messages. */
  readonly losses: readonly FlowFate[];
}

/** The steps that end a copy or a publish without a consumer having processed it. */
export const LOSSES: readonly string[] = [
  'copy_destroyed',
  'delivery_lost',
  'forgotten',
  'output_unsent',
  'publish_dropped',
  'publish_refused',
  'unroutable',
  'dead_letter_unrouted',
  'dead_letter_cycle',
];

/** The outcomes that a step decides by itself, by its record. */
const ENDINGS: Readonly<Record<string, readonly [name: string, why: string]>> = {
  dead_letter_routed: [
    'dead-lettered',
    'The queue has a dead-letter exchange, so the message lives on in the target',
  ],
  dead_letter_unrouted: [
    'dropped',
    'No binding of the dead-letter exchange matches it, or the exchange is missing',
  ],
  copy_ended: ['dropped', 'The queue removes it for good, without dead-lettering it'],
  skipped: ['dropped', 'The consumer skips redelivered messages, whether or not it has processed them'],
  unroutable: ['unroutable', 'No binding leads to an available queue'],
  nacked: ['nacked', 'The broker did not take responsibility for it, and the publisher does not try again'],
  call_timed_out: ['timed out', 'No reply arrived in time'],
  call_failed: ['failed', 'The reply cannot reach the caller any more'],
};

/** The record of the step that `describeEnd` is about. */
export const END = 'end';

const UNPROCESSED = 'A consumer that needed it had not processed it, and can no longer get it';

const TONES = {
  lost: 'lost',
  stuck: 'stalled',
  missed: 'unsure',
  duplicated: 'duplicated',
  reordered: 'unsure',
} as const;

/** The end of a trace, for a fate that no step or event decides. */
export function describeEnd(
  steps: readonly FollowedStep[],
  fates: readonly FlowFate[],
  missedQueues: readonly string[],
): string | null {
  const fate = fates.find((each) => findDecidingStep(steps, each) === undefined);
  if (fate === undefined) {
    const isUnmarked = missedQueues.length > 0 && fates.every(({ outcome }) => outcome !== 'lost');
    return isUnmarked ? `It never reaches ${formatNounWithNames('queue', [...new Set(missedQueues)])}` : null;
  }
  if (fate.outcome === 'missed') return 'A consumer continues after it';
  if (!steps.some(({ record }) => STORES.includes(record))) return 'No queue ever stores it';
  return fate.outcome === 'stuck'
    ? 'It is still out of reach when the run ends'
    : 'No consumer ever receives it';
}

export function findDecisions(
  steps: readonly FollowedStep[],
  fates: readonly FlowFate[],
  counted: CountedAs,
): readonly TraceDecision[] {
  const { isLost, lostIn, losses } = counted;
  const own = steps.filter(({ isContext }) => !isContext);
  const decisions = fates.map((fate): TraceDecision => {
    return {
      index: (findDecidingStep(steps, fate) ?? steps.at(-1)!).index,
      name: nameOutcome(fate, counted),
      tone: TONES[fate.outcome],
      why: fate.sentence,
      fate,
    };
  });
  if (fates.some(({ outcome }) => outcome === 'lost' || outcome === 'stuck')) return decisions;
  if (isLost) {
    // The event that lost the rest of a queue also lost what its consumers had not yet processed.
    const [shared] = losses.flatMap((fate) => {
      const event = steps.find(
        (step) => step.isContext && step.queue === fate.queue && step.timeUs === fate.timeUs,
      );
      return event === undefined ? [] : { index: event.index, why: `${fate.sentence}. ${UNPROCESSED}` };
    });
    // What other subscribers did with their copies decides nothing.
    const failed = own.filter(({ queue }) => lostIn.length === 0 || queue === '' || lostIn.includes(queue));
    const { index } =
      failed.findLast(({ record }) => LOSSES.includes(record)) ??
      steps.find(({ record }) => record === END) ??
      failed.at(-1) ??
      own.at(-1)!;
    return [...decisions, { index, why: UNPROCESSED, ...shared, name: 'lost', tone: 'lost', fate: null }];
  }
  // A publish that failed decides nothing if the publisher tried again.
  const ending = own
    .slice(own.findLastIndex(({ record }) => record === 'published') + 1)
    .findLast(({ record, how }) => Object.hasOwn(ENDINGS, record) && how !== 'dead_lettered');
  if (ending === undefined) return decisions;
  const [name, why] = ENDINGS[ending.record]!;
  return [
    ...decisions,
    { index: ending.index, name, why, tone: name === 'dropped' ? 'lost' : 'unsure', fate: null },
  ];
}

/** Only what the headline counts as lost or as a duplicate is called so. */
function nameOutcome(fate: FlowFate, { isLost, isRepeated, unrepeatedIn }: CountedAs): string {
  if (fate.outcome === 'duplicated' && isRepeated && !unrepeatedIn.includes(fate.queue)) return 'duplicate';
  return nameCountedFate(fate, fate.outcome === 'lost' && isLost);
}

/** A fate has the time of its first message only, so an event of that time counts only if this message saw it. */
function findDecidingStep(
  steps: readonly FollowedStep[],
  { outcome, queue, timeUs }: FlowFate,
): FollowedStep | undefined {
  const own = steps.filter(({ isContext }) => !isContext);
  const inQueue = own.filter((step) => step.queue === queue || step.queue === '' || queue === '');
  if (outcome === 'duplicated' || outcome === 'reordered') {
    const listReceipts = (among: readonly FollowedStep[]) =>
      among.filter(({ record }) => record === 'delivered' || record === 'drained');
    const receipts = listReceipts(inQueue);
    const again = receipts.find((step) =>
      receipts.some(({ node, index }) => node === step.node && index < step.index),
    );
    // Each consumer of a stream gets the message once, and so does that of each federated queue.
    const second =
      (receipts.some(({ source }) => source !== '') ? receipts[1] : again) ?? listReceipts(own)[1];
    return (outcome === 'duplicated' ? second : receipts[0]) ?? own.at(-1)!;
  }
  if (outcome === 'missed') return undefined;
  const atTime = steps.filter((step) => step.timeUs === timeUs && step.record !== END);
  const isEnd = ({ record }: FollowedStep): boolean => LOSSES.includes(record) || record === 'copy_locked_up';
  return (
    atTime.findLast((step) => isEnd(step) && inQueue.includes(step)) ??
    atTime.findLast((step) => step.isContext && step.queue === queue && queue !== '') ??
    inQueue.findLast(isEnd) ??
    inQueue.findLast(({ record }) => record === 'nacked') ??
    atTime.findLast(({ isContext, record }) => isContext || record === 'copy_ended')
  );
}
