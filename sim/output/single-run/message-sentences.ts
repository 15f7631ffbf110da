/** What became of jobs, in sentences that name who suffered and how. */
import { delayStranded } from '../../world/records/delays.ts';
import {
  capitalise,
  formatCounted,
  formatNounWithNames,
  formatNumber,
  formatSeconds,
  formatSubject,
  list,
  NAMES_MAX,
} from '../../text/phrases.ts';
import { findMostProcessed } from '../../analysis/result/job-outcomes.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import { findPublisherWords } from '../words/vocabulary.ts';
import { SECOND_US } from '../../time.ts';
import { sumCounts } from '../../analysis/result/damage-shares.ts';
import type { DamageSentence } from './problem-sentences.ts';
import {
  type AffectedRow,
  listAffectedRows,
  listSharingRows,
} from '../../analysis/diagnosis/affected-rows.ts';
import { formatDuplicateSize } from '../words/duplicate-size.ts';
import {
  type AdverseReason,
  type JobFacts,
  countComparable,
  findAdverseReason,
  isBrokenPromise,
  isOfCalls,
  listClientsOfGroups,
} from '../../analysis/diagnosis/message-symptoms.ts';
import { type Symptom, isOnlyContained } from '../../analysis/diagnosis/symptoms.ts';

type Phrases = ReturnType<typeof createPhrases>;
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

export function describeMessageSymptom(symptom: Symptom, facts: JobFacts): DamageSentence {
  const { summary, groups = [], count = 0, of = 0, row, sharingRows = [] } = symptom;
  const first = groups[0]!;
  const reason = findAdverseReason(first, facts);
  const noun = isOfCalls(first) ? 'call' : `${isBrokenPromise(first, facts) ? 'confirmed ' : ''}message`;
  const describe = summary.isInOneQueue ? describePartialLoss : DESCRIPTIONS[reason];
  const stated = row ?? { groups, count, of };
  const isWhole = sharingRows.length > 0;
  const phrases = isWhole
    ? createWholePhrases(groups, sharingRows, noun, facts)
    : createPhrases(stated.groups, stated.count, stated.of, noun, facts);
  const text =
    isOnlyContained(symptom) && first.poison
      ? {
          sentence: `${formatCounted(isWhole ? count : stated.count, 'poison message')} ${phrases.were} parked in ${phrases.queues}.`,
        }
      : addPoison(describe(phrases), isWhole ? groups : stated.groups, facts);
  return { ...text, sentence: addPlaces(text.sentence, sharingRows) };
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
      listClientsOfGroups(groups, 'publishers'),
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
    words: findPublisherWords(facts, listClientsOfGroups(groups, 'publishers')),
  };
}

/** Names the consumers that missed all of these messages. Empty if every consumer did. */
function nameMissingConsumers(groups: readonly JobGroup[], { work, countMessages }: JobFacts): string {
  const names = listClientsOfGroups(groups, 'consumers');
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
  { countMessages, work }: JobFacts,
): DamageSentence {
  const extend = (clause: string) => ({ sentence: `${sentence.slice(0, -1)}, ${clause}.`, detail: '' });
  // Parked poison is a problem of its own, but it is in the same queue and the same lane.
  const isBeside = ({ poison, reason, queue }: JobGroup): boolean =>
    poison &&
    reason === 'set_aside' &&
    groups.some((group) => group.reason === reason && group.queue === queue);
  const beside = countMessages(work.groups.filter(isBeside));
  if (beside > 0) return extend(`besides ${formatCounted(beside, 'poison message')}`);
  const poison = countMessages(groups.filter((group) => group.poison));
  if (poison === 0 || groups[0]!.state === 'processed_repeatedly') return { sentence, detail: '' };
  if (poison < countMessages(groups))
    return extend(`although only ${formatNumber(poison)} of them ${poison === 1 ? 'is' : 'are'} poison`);
  return { sentence, detail: poison === 1 ? 'It is a poison message.' : 'They are poison messages.' };
}

export function describeBacklog(
  { groups: backlog = [], count = 0, laggingQueue }: Symptom,
  facts: JobFacts,
): string {
  const { work } = facts;
  if (laggingQueue !== undefined) {
    const longest = facts.byQueue?.get(laggingQueue)?.end_to_end_latency_max;
    const wait = longest ? `: messages waited up to ${formatSeconds(longest)}` : '';
    return `Processing fell behind in queue "${laggingQueue}"${formatRates(laggingQueue, facts)}${wait}.`;
  }
  const { some, are, queues, rates } = createPhrases(backlog, count, 0, 'message', facts);
  const consumers = listClientsOfGroups(backlog, 'consumers');
  const who = consumers.length === 0 ? 'Processing' : formatSubject('consumer', consumers);
  return `${who} fell behind${rates}: ${some} ${are} waiting in ${queues}, a backlog of ${formatSeconds(work.time_to_drain)}.`;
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
