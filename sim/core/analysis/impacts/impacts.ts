/** Breaks what went wrong in a run down by cause, for features that filter it by their own thresholds. */
import type { HazardId } from '../../../model/catalog/rules/hazard-id.ts';
import type { Scenario } from '../../scenario/model.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import type { DropClock } from '../ledger/drop-clock.ts';
import type { MessageMetrics, RunResult, Stall } from '../result/result.ts';
import type { DescribedCause } from '../explain/cause-list.ts';
import { formatCounted, formatNounWithNames, formatSeconds, formatSubject } from '../words/phrases.ts';
import { findUnawarePublishers } from './unaware-publishers.ts';
import { findTemporaryQueues } from '../../scenario/workload-clients.ts';
import { BLANK_IMPACT, type DropReason, type Impact } from './impact.ts';
import { STALL_OUTCOME } from '../result/released-names.ts';

export interface AnalysedRun {
  readonly result: RunResult;
  readonly causes: readonly DescribedCause[];
}

/**
 * The impacts are in the order of the answer's effects, followed by those that are too small to be one. Drops and
 * unroutable messages have times only if `clock` listened to the run.
 */
export function listImpacts(
  run: AnalysedRun,
  scenario: Pick<Scenario, 'workloads'>,
  clock?: DropClock,
): readonly Impact[] {
  const { result, causes } = run;
  const publishingS = computePublishingEndS(scenario, result);
  return [
    ...listFateImpacts(run, scenario, publishingS),
    ...result.standstills.map((stall) => toStallImpact(stall, causes, publishingS)),
    ...listLostCopies(result),
    ...listDrops(result, clock),
    ...listUnroutable(result, clock),
    ...listWaits(result),
  ].toSorted((a, b) => findRank(a, result) - findRank(b, result));
}

/** The place of the effect that an impact is part of. */
function findRank(impact: Impact, { answer: { effects = [] }, standstills: stalls }: RunResult): number {
  const index = effects.findIndex(({ kind, stall, reasons = [] }) => {
    if (stall !== undefined)
      return impact.kind === 'stalled' && impact.fromS === stalls[stall]!.from && impact.stall === kind;
    if (impact.drop !== undefined) return reasons.includes(impact.drop);
    return impact.kind !== 'stalled' && (impact.cause?.effect ?? impact.kind) === kind;
  });
  return index < 0 ? effects.length : index;
}

function listFateImpacts(
  { result, causes }: AnalysedRun,
  { workloads }: Pick<Scenario, 'workloads'>,
  publishingS: number,
): readonly Impact[] {
  const unaware = findUnawarePublishers(workloads);
  const temporary = findTemporaryQueues(workloads);
  return causes.flatMap((cause): readonly Impact[] => {
    const { outcome, effect, plainSentence, text, messages, queues, publishers, hazard, rule, fault } = cause;
    if (outcome === STALL_OUTCOME) return [];
    return [
      {
        kind: outcome,
        sentence: plainSentence,
        ...findFateTimes(cause, result),
        messages,
        nodes: [],
        // A message that never reached a queue has an empty queue name.
        queues: queues.filter((queue) => queue !== ''),
        clients: publishers,
        isConfirmed: effect === 'confirmed_lost' || effect === 'confirmed_unreachable',
        isUnnoticed: (cause.parts ?? [cause]).some((part) =>
          part.publishers.some((name) => unaware.has(name)),
        ),
        endsWithClient: queues.every((queue) => temporary.has(queue)),
        cause,
        reason: text,
        hazard,
        rule,
        fault,
        ...findShortage(cause, publishingS),
      },
    ];
  });
}

/** The timeline has events only for lost and duplicated messages, and only for the first few thousand. */
function findFateTimes(
  { outcome, hazard, rule, queues }: DescribedCause,
  { timeline }: RunResult,
): Pick<Impact, 'fromS' | 'untilS'> {
  const name = `message_${outcome}`;
  const events = timeline.filter(
    (each) =>
      each.event === name &&
      each['hazard'] === hazard &&
      each['rule'] === rule &&
      queues.includes(String(each['queue'])),
  );
  return { fromS: events[0]?.time ?? null, untilS: events.at(-1)?.time ?? null };
}

function toStallImpact(stall: Stall, causes: readonly DescribedCause[], publishingS: number): Impact {
  const { kind, sentence, from, until, messages, nodes, queues, clients, hazard, rule, fault } = stall;
  const cause = causes.find(
    (each) =>
      each.standstill === kind &&
      each.text === stall.cause &&
      areEqual(each.queues, queues) &&
      areEqual(each.publishers, clients),
  );
  return {
    kind: 'stalled',
    stall: kind,
    sentence,
    fromS: from,
    untilS: until,
    messages,
    nodes,
    queues,
    clients,
    cause: cause ?? null,
    reason: stall.cause,
    hazard,
    rule,
    fault: fault === undefined ? null : { line: fault.line, timeUs: Math.round(fault.time * 1_000_000) },
    ...findShortage(cause ?? causes.find(({ text }) => text === stall.cause), publishingS),
  };
}

function findShortage(
  cause: Pick<DescribedCause, 'shortage'> | undefined,
  publishingS: number,
): Pick<Impact, 'shortage'> {
  const shortage = cause?.shortage;
  if (shortage === undefined) return {};
  // A shortage in the first second comes from a starting backlog, and says nothing about growth.
  const timeS = shortage.timeUs / 1_000_000;
  return { shortage: { ...shortage, growth: timeS < 1 ? 1 : Math.max(1, publishingS / timeS) } };
}

/** The time in seconds at which the last publisher is meant to finish. */
function computePublishingEndS({ workloads }: Pick<Scenario, 'workloads'>, { duration }: RunResult): number {
  return workloads.reduce((latest, each) => {
    if (!isPublisher(each)) return latest;
    const { startUs, stopUs, messages, ratePerSecond: rate } = each;
    const sentS = messages === null || rate === null ? Infinity : startUs / 1_000_000 + messages / rate;
    return Math.max(latest, Math.min(duration, sentS, (stopUs ?? Infinity) / 1_000_000));
  }, 0);
}

function areEqual(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((name, nth) => name === b[nth]);
}

function listLostCopies(result: RunResult): readonly Impact[] {
  const messages = result.messages.lost_from_queue;
  if (messages === 0) return [];
  const queues = listQueuesWith(result, 'lost_from_queue');
  const sentence = `${formatSubject('queue', queues)} lost ${formatCounted(messages, 'message')} that other queues kept.`;
  return [{ kind: 'lost_from_queue', ...BLANK_IMPACT, sentence, messages, queues }];
}

const DROPS: readonly (readonly [
  DropReason,
  HazardId,
  describe: (messages: string, queues: string) => string,
])[] = [
  ['dropped_by_limit', 'HAZ-26', (messages, queues) => `The length limit of ${queues} dropped ${messages}.`],
  ['expired', 'HAZ-26', (messages, queues) => `${messages} expired in ${queues}.`],
  [
    'dropped_by_delivery_limit',
    'HAZ-28',
    (messages, queues) => `The delivery limit of ${queues} dropped ${messages}.`,
  ],
  ['rejected', 'HAZ-68', (messages, queues) => `Consumers of ${queues} rejected and discarded ${messages}.`],
  ['purged', 'HAZ-29', (messages, queues) => `Purging or deleting ${queues} removed ${messages}.`],
];

/** The number of messages that queues discarded as configured. */
export function countDropped(messages: MessageMetrics): number {
  return DROPS.reduce((sum, [drop]) => sum + messages[drop], 0);
}

function listDrops(result: RunResult, clock?: DropClock): readonly Impact[] {
  return DROPS.filter(([drop]) => result.messages[drop] > 0).map(([drop, hazard, describe]) => {
    const messages = result.messages[drop];
    const queues = listQueuesWith(result, drop);
    const sentence = describe(formatCounted(messages, 'message'), formatNounWithNames('queue', queues));
    return {
      kind: 'dropped',
      ...BLANK_IMPACT,
      ...readTimes(clock, drop),
      drop,
      sentence,
      messages,
      queues,
      hazard,
    };
  });
}

function listUnroutable(result: RunResult, clock?: DropClock): readonly Impact[] {
  return result.unroutable.map(({ exchange, workload, messages }) => ({
    kind: 'unroutable',
    ...BLANK_IMPACT,
    ...readTimes(clock, 'unroutable'),
    exchange,
    sentence: describeUnroutable(messages),
    messages,
    clients: [workload],
    hazard: 'HAZ-1',
  }));
}

/** The sentence of an `unroutable` impact with this many messages. */
export function describeUnroutable(messages: number): string {
  return `The broker discarded ${formatCounted(messages, 'unroutable message')}.`;
}

function listWaits({ worst_clients: worst }: RunResult): readonly Impact[] {
  return (['confirm', 'delivery'] as const).flatMap((awaited): readonly Impact[] => {
    const wait = worst[`without_${awaited}`];
    if (wait === null) return [];
    const { client, from, until } = wait;
    const sentence = `Client "${client}" waited ${formatSeconds(until - from)} for a ${awaited}.`;
    return [
      { kind: 'waited', ...BLANK_IMPACT, awaited, sentence, fromS: from, untilS: until, clients: [client] },
    ];
  });
}

function listQueuesWith({ by_queue: byQueue }: RunResult, metric: keyof MessageMetrics): readonly string[] {
  return Object.keys(byQueue).filter((queue) => (byQueue[queue]?.[metric] ?? 0) > 0);
}

function readTimes(clock: DropClock | undefined, kind: string): Pick<Impact, 'fromS' | 'untilS'> {
  const span = clock?.findSpan([kind]) ?? null;
  return { fromS: span && span.fromUs / 1_000_000, untilS: span && span.untilUs / 1_000_000 };
}
