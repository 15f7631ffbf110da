/** What became of jobs, in sentences that name who suffered and how. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { delayStranded } from '../../world/records/delays.ts';
import type { HeadlineKind } from '../../analysis/result/result.ts';
import type { Evidence } from '../../analysis/problems/problem.ts';
import { findGroupColumn } from '../../analysis/scorecard/scorecard.ts';
import {
  capitalise,
  formatCounted,
  formatNounWithNames,
  formatNumber,
  formatSeconds,
  formatSubject,
  list,
  NAMES_MAX,
} from '../words/phrases.ts';
import { MINOR_SHARE, rateGroup } from '../../analysis/result/ordering.ts';
import { wasNeverPublished, isLost, findMostProcessed } from '../../analysis/result/job-outcomes.ts';
import type { LedgerMetrics } from '../../analysis/causes/ledger.ts';
import type { JobGroup, JobReason } from '../../analysis/result/work.ts';
import { findPublisherWords } from '../words/vocabulary.ts';
import type { Explainer } from '../../analysis/causes/chain/explainer.ts';
import { SECOND_US } from '../../time.ts';
import type { ServiceMetrics } from '../../analysis/facts/services/close-graph.ts';
import { sumCounts } from '../../analysis/result/damage-shares.ts';
import type { DamageSentence } from './problem-sentences.ts';
import { type AffectedRow, listAffectedRows, listSharingRows } from './sentence-rows.ts';
import { formatDuplicateSize } from '../words/duplicate-size.ts';
import type { CheckedDamage } from '../../analysis/problems/checked-damage.ts';
import type { WordedResult } from '../../analysis/result/dialects.ts';

export interface JobFacts
  extends Pick<LedgerMetrics, 'work' | 'messages' | 'countMessages'>, Partial<ServiceMetrics>, WordedResult {
  readonly byQueue?: LedgerMetrics['byQueue'];
  /** Damage that broke a workload's limit. It gets its own problems, so that the answer can focus on it. */
  readonly checkedDamage?: CheckedDamage;
  readonly confirmedCopies?: number;
  readonly measureFlow?: LedgerMetrics['measureFlow'];
  readonly byWorkload: ReadonlyMap<
    string,
    { readonly published?: number; readonly confirmed?: number; readonly calls?: number | null }
  >;

  readonly explainer?: Explainer | undefined;
}

type Phrases = ReturnType<typeof createPhrases>;
type AdverseReason = Exclude<JobReason, 'lost_in_buffer' | 'draining' | 'not_due' | 'stored'>;

/** The kind of a problem is that of its reason, or else that of its state. */
const KINDS: Readonly<Partial<Record<JobReason | JobGroup['state'], HeadlineKind>>> = {
  lost: 'confirmed_lost',
  unroutable: 'unroutable',
  skipped: 'missed',
  unreachable: 'confirmed_unreachable',
  gone: 'dropped',
  waiting: 'not_consumed',
  parked: 'parked',
  refused: 'refused',
  processed_repeatedly: 'duplicated',
};

const DESCRIPTIONS: Readonly<Record<AdverseReason, (phrases: Phrases) => string>> = {
  lost: ({ share, were, before }) => `${share} ${were} lost${before}.`,
  unroutable: ({ share, were, publishers, isOfMqttTopic }) =>
    isOfMqttTopic
      ? `${share} from ${publishers} reached no subscriber.`
      : `${share} from ${publishers} ${were} discarded as unroutable.`,
  dead_letter_unroutable: ({ share, were, queues, before }) =>
    `${share} ${were} dead-lettered by ${queues} to no queue${before}.`,
  dead_letter_cycle: ({ share, were, queues, before }) =>
    `${share} ${were} dropped by ${queues} to break a dead-letter cycle${before}.`,
  misrouted: ({ share, were, queues, consumers, them }) =>
    `${share} ${were} misrouted from ${queues}, so ${consumers} never processed ${them}.`,
  expired: ({ share, queues, before }) => `${share} expired in ${queues}${before}.`,
  dropped_by_limit: ({ share, were, queues, before, isOfStreams }) =>
    `${share} ${were} dropped by the ${isOfStreams ? 'retention' : 'length'} limit of ${queues}${before}.`,
  dropped_by_delivery_limit: ({ share, were, queues, before }) =>
    `${share} ${were} dropped by the delivery limit of ${queues}${before}.`,
  purged: ({ share, were, queues, before, wentWithQueue }) =>
    `${share} ${were} ${wentWithQueue ? 'deleted with' : 'purged from'} ${queues}${before}.`,
  rejected: ({ share, were, consumers }) => `${share} ${were} rejected by ${consumers} and discarded.`,
  discarded: ({ share, were, consumers }) =>
    `${share} ${were} acknowledged by ${consumers} without being processed.`,
  skipped: ({ share, were, consumers, queues, hasLink, them }) =>
    hasLink
      ? `${share} in ${queues} ${were} skipped before ${consumers} processed ${them}.`
      : `${share} in ${queues} ${were} skipped by ${consumers}.`,
  unreachable: ({ share, are, queues, isDelayed }) =>
    `${share} ${are} stranded ${isDelayed ? 'on their way to' : 'in unavailable'} ${queues}.`,
  circling: ({ share, are, queues, consumers, isCutOff }) =>
    isCutOff
      ? `The run ended before ${consumers} had finished retrying ${share} of ${queues}.`
      : `${share} of ${queues} ${are} still waiting for another attempt by ${consumers}.`,
  stalled: ({ share, are, queues, consumers, them }) =>
    `${share} ${are} stuck in ${queues}, waiting for ${consumers} to process ${them}.`,
  unattended: ({ share, are, queues, consumers }) =>
    `${share} ${are} left in ${queues}, unprocessed, because ${consumers} stopped.`,
  delayed: ({ share, are, queues }) =>
    `${share} ${are} still held in delay ${queues}, whose TTL outlasts the run.`,
  growing: ({ some, are, queues, consumers, rates }) =>
    `The backlog of ${consumers} keeps growing${rates}: ${some} ${are} waiting in ${queues}.`,
  no_reply: ({ share, were, publishers }) =>
    `${share} ${were} processed, but ${publishers} never got a reply.`,
  set_aside: ({ share, were, queues, before }) => `${share} ${were} parked in ${queues}${before}.`,
  no_consumer: ({ some, are, queues }) => `${some} ${are} parked in ${queues}, which nobody consumes.`,
  unsent: ({ share, publishers }) => `${capitalise(publishers)} could not send ${share}.`,
  blocked: ({ share, were, publishers }) => `${share} from ${publishers} ${were} blocked by an alarm.`,
  nacked: ({ share, were, publishers, words }) => `${share} from ${publishers} ${were} ${words.nacked}.`,
  returned: ({ share, were, publishers, words }) =>
    `${share} ${were} ${words.returned} to ${publishers} as unroutable.`,
  unconfirmed: ({ share, were, publishers, missedBy, them }) =>
    missedBy === ''
      ? `${share} from ${publishers} ${were} neither confirmed nor processed.`
      : `${share} from ${publishers} ${were} not confirmed, and ${missedBy} missed ${them}.`,
  timed_out: ({ share, publishers }) => `${share} of ${publishers} timed out.`,
  call_failed: ({ share, publishers }) => `${share} of ${publishers} failed with the connection.`,
  processed: ({ share, were, consumers, queues, isShared, size }) =>
    `${share} ${were} processed more than once by ${isShared ? `consumers of ${queues}` : consumers}${size && `, ${size}`}.`,
};

/** Words a loss that other queues did not share. It prefers the subscriber's name to the queue's. */
function describePartialLoss({ share, were, queues, before }: Phrases): string {
  return `${share} ${were} lost${before || ` from ${queues}`}.`;
}

const CALL_REASONS: ReadonlySet<JobReason> = new Set(['timed_out', 'call_failed', 'no_reply']);

/** One sentence for each way in which jobs ended badly. */
export function describeJobs(groups: readonly JobGroup[], facts: JobFacts): readonly DamageSentence[] {
  const adverse = groups.filter((group) => rateGroup(group) !== 'none');
  const byEnding = groupBy(adverse, (group) => {
    const reason = classify(group, facts);
    const isPromise = reason === 'lost' || reason === 'unreachable';
    return `${reason} ${rateGroup(group)} ${isPromise && group.confirmed} ${facts.checkedDamage?.groups.has(group)}`;
  });
  return [...byEnding.values()].map((own) => describeEnding(own, facts));
}

/** One sentence for losses with and without a confirm. */
export function describeWholeLoss(groups: readonly JobGroup[], facts: JobFacts): string {
  const rows = listAffectedRows(groups, facts, false);
  const sharing = listSharingRows(rows, facts.countMessages(groups));
  if (sharing.length > 0) {
    const { share, were } = createWholePhrases(groups, sharing, 'message', facts);
    const ofAll = facts.countMessages(groups.filter((group) => group.confirmed));
    return addPlaces(
      `${share} ${were} lost${ofAll > 0 ? `, ${formatNumber(ofAll)} of them confirmed` : ''}.`,
      sharing,
    );
  }
  const [row] = rows;
  const own = row?.groups ?? groups;
  const ofConfirmed = own.filter((group) => group.confirmed);
  const confirmed = row
    ? (listAffectedRows(ofConfirmed, facts, false).find(({ node }) => node === row.node)?.count ?? 0)
    : facts.countMessages(ofConfirmed);
  const { count, of } = row ?? { count: facts.countMessages(groups), of: countComparable(groups, facts) };
  const { share, were, before } = createPhrases(own, count, of, 'message', facts);
  return `${share} ${were} lost${before}${confirmed > 0 ? `, ${formatNumber(confirmed)} of them confirmed` : ''}.`;
}

/** Builds the phrases for damage in several rows. They state no total, because each row has its own. */
function createWholePhrases(
  groups: readonly JobGroup[],
  rows: readonly AffectedRow[],
  noun: string,
  facts: JobFacts,
): Phrases {
  const phrases = createPhrases(
    groups,
    Math.min(facts.countMessages(groups), sumCounts(rows)),
    0,
    noun,
    facts,
  );
  return { ...phrases, share: phrases.some, before: '' };
}

function addPlaces(sentence: string, rows: readonly AffectedRow[]): string {
  if (rows.length === 0) return sentence;
  const named = rows.slice(0, rows.length > NAMES_MAX ? NAMES_MAX - 1 : NAMES_MAX);
  const places = named.map(
    ({ node, count, of }) => `${formatNumber(count)} of ${formatNumber(of)} at "${node.name}"`,
  );
  const others = rows.length - named.length;
  return `${sentence.slice(0, -1)}: ${list([...places, others > 0 ? `more at ${formatCounted(others, 'other service')}` : ''])}.`;
}

function classify(group: JobGroup, { messages }: JobFacts): JobReason {
  return isLost(group, messages) ? 'lost' : group.reason;
}

function describeEnding(groups: readonly JobGroup[], facts: JobFacts): DamageSentence {
  const first = groups[0]!;
  const reason = classify(first, facts) as AdverseReason;
  const count = facts.countMessages(groups);
  const isOfConfirmed = (reason === 'lost' || reason === 'unreachable') && first.confirmed;
  const total = isOfConfirmed ? countConfirmed(groups, facts) : countComparable(groups, facts);
  const isOfPublishers = reason === 'unroutable' || (first.state === 'refused' && !CALL_REASONS.has(reason));
  const publishers = listNames(groups, 'publishers');
  // What a service publishes includes its retries, and stands for the messages of earlier stages.
  const hasService =
    facts.work.end_to_end && publishers.some((name) => Object.hasOwn(facts.work.by_consumer, name));
  const of = isOfPublishers && !hasService ? countPlanned(publishers, facts) : total;
  const level = reason === 'unsent' && count < total * MINOR_SHARE ? 'delayed' : rateGroup(first);
  const noun = CALL_REASONS.has(reason) ? 'call' : `${isOfConfirmed ? 'confirmed ' : ''}message`;
  const kind = chooseKind(KINDS[reason] ?? KINDS[first.state]!, first, facts);
  const describe =
    kind === 'lost_from_queue' && reason === 'lost' ? describePartialLoss : DESCRIPTIONS[reason];
  const rows = listAffectedRows(groups, facts, isOfConfirmed);
  const stated = rows.find(({ node }) => noun !== 'call' || node.kind === 'publisher') ?? {
    groups,
    count,
    of,
  };
  // A caller and its server both count a failed call.
  const sharingRows = noun === 'call' ? [] : listSharingRows(rows, count);
  const isWhole = sharingRows.length > 0;
  const phrases = isWhole
    ? createWholePhrases(groups, sharingRows, noun, facts)
    : createPhrases(stated.groups, stated.count, stated.of, noun, facts);
  const text =
    level === 'contained' && first.poison
      ? {
          sentence: `${formatCounted(isWhole ? count : stated.count, 'poison message')} ${phrases.were} parked in ${phrases.queues}.`,
        }
      : addPoison(describe(phrases), isWhole ? groups : stated.groups, level, facts);
  const column = findGroupColumn(first, facts.messages);
  return {
    kind,
    level,
    column,
    ...text,
    sentence: addPlaces(text.sentence, sharingRows),
    count,
    of: rows.length === 1 && stated.count === count ? stated.of : of,
    share: count / Math.max(1, total),
    groups,
    ...('node' in stated && { row: stated }),
    ...(isWhole && { sharingRows }),
  };
}

/** `headline.kind` follows the broker's counters where these tell losses apart. */
function chooseKind(
  kind: HeadlineKind,
  { confirmed, reason }: JobGroup,
  { messages }: JobFacts,
): HeadlineKind {
  const lost = confirmed ? messages.confirmed_lost : messages.unconfirmed_lost;
  if (kind === 'confirmed_lost' || (reason.startsWith('dead_letter') && lost > 0)) {
    if (lost === 0 && messages.lost_from_queue > 0) return 'lost_from_queue';
    return confirmed ? kind : 'unconfirmed_lost';
  }
  if (kind === 'confirmed_unreachable' && !confirmed) return 'unconfirmed_lost';
  if (kind === 'not_consumed' && messages.held_back > 0) return 'held_back';
  const wasSent = reason !== 'unsent' && reason !== 'returned';
  return kind === 'refused' && wasSent && messages.unconfirmed_lost > 0 ? 'unconfirmed_lost' : kind;
}

function countConfirmed(groups: readonly JobGroup[], facts: JobFacts): number {
  const { work, messages, confirmedCopies = 0 } = facts;
  return work.end_to_end
    ? countOfPublishers(groups, facts, 'confirmed')
    : messages.confirmed - confirmedCopies;
}

/** Sums a metric over the groups' publishers. Like the groups, it includes every stage and repeat. */
function countOfPublishers(
  groups: readonly JobGroup[],
  { byWorkload }: JobFacts,
  metric: 'published' | 'confirmed',
): number {
  return listNames(groups, 'publishers').reduce(
    (sum, name) => sum + (byWorkload.get(name)?.[metric] ?? 0),
    0,
  );
}

/** The calls of the callers, the messages of a stage, the jobs of the only subscriber, or else all messages. */
function countComparable(groups: readonly JobGroup[], facts: JobFacts): number {
  const { work, byWorkload, countMessages } = facts;
  if (CALL_REASONS.has(groups[0]!.reason))
    return listNames(groups, 'publishers').reduce(
      (calls, name) => calls + (byWorkload.get(name)?.calls ?? 0),
      0,
    );
  if (work.end_to_end && !wasNeverPublished(groups[0]!)) return countOfPublishers(groups, facts, 'published');
  const subscribers = new Set(groups.map(({ consumers }) => consumers.join()));
  const own = work.by_consumer[groups[0]!.consumers[0] ?? ''];
  if (own !== undefined && subscribers.size === 1 && countJobs(groups) === countMessages(groups))
    return own.total + own.intended;
  return (
    (work.end_to_end?.entered ?? facts.messages.published) +
    countMessages(work.groups.filter(wasNeverPublished))
  );
}

/** The messages that these publishers sent, or would have sent. */
function countPlanned(publishers: readonly string[], { work, byWorkload, countMessages }: JobFacts): number {
  const unsent = work.groups.filter(
    (group) => wasNeverPublished(group) && group.publishers.some((name) => publishers.includes(name)),
  );
  return publishers.reduce(
    (sum, name) => sum + (byWorkload.get(name)?.published ?? 0),
    countMessages(unsent),
  );
}

/** The parts of a sentence about some groups of jobs. */
function createPhrases(
  groups: readonly JobGroup[],
  count: number,
  of: number,
  noun: string,
  facts: JobFacts,
) {
  const queues = [...new Set(groups.map(({ queue }) => queue))];
  const isOne = count === 1;
  const consumers = [...new Set(groups.flatMap((group) => group.by ?? group.consumers))];
  const consumersText = consumers.length === 0 ? 'a consumer' : formatNounWithNames('consumer', consumers);
  const them = isOne ? 'it' : 'them';
  return {
    share: `${formatNumber(count)} of ${formatCounted(of, noun)}`,
    some: formatCounted(count, noun),
    were: isOne ? 'was' : 'were',
    are: isOne ? 'is' : 'are',
    queues: formatNounWithNames('queue', queues),
    rates: queues.length === 1 ? formatRates(queues[0]!, facts) : '',
    consumers: consumersText,
    publishers: formatNounWithNames(
      noun === 'call' ? 'RPC client' : 'publisher',
      listNames(groups, 'publishers'),
    ),
    before:
      Object.keys(facts.work.by_consumer).length > 1 && groups.every((group) => group.consumers.length > 0)
        ? ` before ${consumersText} processed ${them}`
        : '',
    them,
    missedBy: nameMissingConsumers(groups, facts),
    wentWithQueue: groups.every(({ queue, from }) =>
      facts.explainer?.history.queue(queue).findDeletionAt(from * SECOND_US),
    ),
    // The broker may have retained such a message, so it was not necessarily discarded.
    isOfMqttTopic: groups.every(
      ({ queue, publishers }) =>
        queue === '' && publishers.every((name) => facts.publisher_protocols?.[name]?.startsWith('mqtt')),
    ),
    // The accounts do not say which of the competing consumers of a queue repeated a job.
    isShared: groups.some((group) => group.consumers.length > 1 && group.by === undefined),
    isOfStreams: queues.every((queue) => facts.explainer?.history.queue(queue).type === 'stream'),
    isDelayed: queues.some(
      (queue) => facts.explainer?.history.records.selectSeries(delayStranded, { queue }).length,
    ),
    hasLink: groups.some(({ queue }) => facts.explainer?.history.queue(queue).link),
    size: formatDuplicateSize(findMostProcessed(groups), count),
    isCutOff: groups.every((group) => group.cut_off),
    words: findPublisherWords(facts, listNames(groups, 'publishers')),
  };
}

/** Names the consumers that missed all of these messages. Empty if every consumer did. */
function nameMissingConsumers(groups: readonly JobGroup[], { work, countMessages }: JobFacts): string {
  const names = listNames(groups, 'consumers');
  if (groups[0]!.reason !== 'unconfirmed' || names.length === 0) return '';
  const count = countMessages(groups);
  const missing = names.filter(
    (name) =>
      countMessages(groups.filter(({ consumers }) => consumers.length === 0 || consumers.includes(name))) ===
      count,
  );
  if (Object.keys(work.by_consumer).every((name) => missing.includes(name))) return '';
  return missing.length === 0 ? 'at least one subscriber' : formatNounWithNames('consumer', missing);
}

/** Poison messages often take healthy ones with them. */
function addPoison(
  sentence: string,
  groups: readonly JobGroup[],
  level: DamageSentence['level'],
  { countMessages, work }: JobFacts,
): Pick<DamageSentence, 'sentence' | 'detail'> {
  const extend = (clause: string) => ({ sentence: `${sentence.slice(0, -1)}, ${clause}.`, detail: '' });
  // Parked poison is a problem of its own, but it is in the same queue and the same lane.
  const isBeside = ({ poison, reason, queue }: JobGroup): boolean =>
    poison &&
    reason === 'set_aside' &&
    groups.some((group) => group.reason === reason && group.queue === queue);
  const beside = countMessages(work.groups.filter(isBeside));
  if (beside > 0) return extend(`besides ${formatCounted(beside, 'poison message')}`);
  const poison = countMessages(groups.filter((group) => group.poison));
  if (poison === 0 || level === 'repeated') return { sentence, detail: '' };
  if (poison < countMessages(groups))
    return extend(`although only ${formatNumber(poison)} of them ${poison === 1 ? 'is' : 'are'} poison`);
  return { sentence, detail: poison === 1 ? 'It is a poison message.' : 'They are poison messages.' };
}

export function describeBacklog(
  { groups: backlog, laggingQueue }: Pick<Evidence, 'groups' | 'laggingQueue'>,
  facts: JobFacts,
): DamageSentence {
  const { work, countMessages } = facts;
  if (laggingQueue !== undefined) {
    const longest = facts.byQueue?.get(laggingQueue)?.end_to_end_latency_max;
    const wait = longest ? `: messages waited up to ${formatSeconds(longest)}` : '';
    const sentence = `Processing fell behind in queue "${laggingQueue}"${formatRates(laggingQueue, facts)}${wait}.`;
    return { kind: 'long_wait', level: 'delayed', sentence, laggingQueue };
  }
  const count = countMessages(backlog);
  const { some, are, queues, rates } = createPhrases(backlog, count, 0, 'message', facts);
  const consumers = listNames(backlog, 'consumers');
  const who = consumers.length === 0 ? 'Processing' : formatSubject('consumer', consumers);
  const sentence = `${who} fell behind${rates}: ${some} ${are} waiting in ${queues}, a backlog of ${formatSeconds(work.time_to_drain)}.`;
  return { kind: 'long_wait', level: 'delayed', sentence, count, groups: backlog };
}

/** Empty unless the mean rates explain a backlog. */
function formatRates(queue: string, { measureFlow, work }: JobFacts): string {
  // Messages that never reached the queue would distort the first rate.
  const hasMissed = work.groups.some((group) => group.reason !== 'unsent' && group.state === 'refused');
  if (hasMissed || work.gone > 0 || work.unroutable !== undefined) return '';
  const rates = measureFlow?.(queue) ?? [];
  const [into = 0, out = 0] = rates.map((rate) => Number(rate.toPrecision(2)));
  return into > out ? ` (${formatNumber(into)}/s published, ${formatNumber(out)}/s processed)` : '';
}

export function countJobs(groups: readonly JobGroup[]): number {
  return groups.reduce((total, { jobs }) => total + jobs, 0);
}

function listNames(groups: readonly JobGroup[], key: 'consumers' | 'publishers'): readonly string[] {
  return [...new Set(groups.flatMap((group) => group[key]))];
}
