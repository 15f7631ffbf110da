/**
 * Describes the steps of a message: for each record, the node, the process, what it did, and the other process
 * involved. The other process has no node if the record does not name one.
 */
import type { Journal, RecordType } from '../../../kernel/journal.ts';
import {
  callFailed,
  callTimedOut,
  followed,
  handlerFailed,
  outputUnsent,
  republished,
} from '../../../world/records/applications.ts';
import { bulkPublished, bulkStored, bulkRedelivered } from '../../../world/records/bulk.ts';
import { deadLetterCycle } from '../../../world/records/cluster.ts';
import * as delays from '../../../world/records/delays.ts';
import { forwarded } from '../../../world/records/links.ts';
import * as records from '../../../world/records/messages.ts';
import { rules } from '../../../catalog/rules/registry.ts';
import type { History } from '../../../analysis/facts/cluster/history.ts';
import { formatCounted } from '../../../text/phrases.ts';
import { AMQP_091_WORDS, type Vocabulary } from '../../words/vocabulary.ts';
import { findClientWords } from '../../clauses/client-words.ts';
import type { StepPeer } from '../format/run-report.ts';

const DELAY_PLUGIN = 'delayed message plugin';

/** Fields of a record by name, as text. */
type StepFields = Readonly<Record<string, string>>;

/** A text with the names of fields in braces, or one that depends on the record and on its client's protocol. */
type Text = string | ((fields: StepFields, words: Vocabulary) => string);

/**
 * The words for records of a type. `process` has the process on the node of the record; `CLIENT` is the workload
 * itself. `usual` is the rule behind every step of this kind, for records that cite none.
 */
type StepWording = readonly [
  type: RecordType,
  process: Text,
  what: Text,
  peer?: StepPeer | null,
  usual?: string,
];

/** The words for a step of a message, without its time. */
export interface StepWords {
  readonly node: string;
  readonly process: string;
  readonly what: string;
  /** The rule that decided the step; absent if the record cites none. */
  readonly rule?: string;
  /** The rule behind every step of this kind, for a record that cites none; empty if there is none. */
  readonly usual: string;
  readonly queue: string;
  readonly peer: StepPeer | null;
  /** The other message to which the step refers, to be written after `what`; empty if there is none. */
  readonly other: string;
  readonly redelivered?: true;
  readonly how?: string;
}

const CLIENT = '{workload}';
const LEADER = '{queue} leader';
const REPLICA = '{queue} {role}';

/** The channel on the node that the record names. */
const toChannel: StepPeer = { direction: 'to', node: '{node}', process: 'channel' };
const fromChannel: StepPeer = { direction: 'from', node: '{node}', process: 'channel' };
/** A channel on an unknown node. */
const fromSomeChannel: StepPeer = { direction: 'from', node: '', process: 'channel' };
const toSomeChannel: StepPeer = { direction: 'to', node: '', process: 'channel' };
const toLeader: StepPeer = { direction: 'to', node: '', process: LEADER };
const fromLeader: StepPeer = { direction: 'from', node: '', process: LEADER };

const describeRedeliveredFlag = (fields: StepFields): string =>
  fields['redelivered'] === '1' ? ', marked as redelivered' : '';

/** A quorum queue's leader commits, and a stream's leader takes publishes. Records call each of them a member. */
const nameStorer = (fields: StepFields): string =>
  fields['role'] === 'member' && ['commit', 'publish'].includes(nameArrival(fields)) ? LEADER : REPLICA;

function nameArrival({ stage = '', how = '' }: StepFields): string {
  return stage === '' ? how : stage;
}

const ARRIVALS: Readonly<Record<string, string>> = {
  commit: 'commits it: a majority has stored it on disk',
  apply: 'has stored it too, and learns that it is committed',
  replicate: 'replicates it from the leader',
  gm: 'replicates it from the leader',
  sync: 'receives it during synchronisation',
  snapshot: 'receives it in a snapshot',
  recover: 'recovers it from disk',
};

const ENDS: Readonly<Record<string, string>> = {
  expired: 'discards it: its TTL expired',
  dead_lettered: 'removes it: it was dead-lettered',
  dropped_by_limit: 'drops it: the queue reached its length limit',
  dropped_by_delivery_limit: 'drops it: it reached the delivery limit',
  rejected: 'discards it: it was rejected',
  purged: 'discards it: the queue was purged',
};

const DEATHS: Readonly<Record<records.DeathReason, string>> = {
  rejected: 'it was rejected',
  expired: 'its TTL expired',
  maxlen: 'the queue reached its length limit',
  delivery_limit: 'it reached the delivery limit',
};

const describeDeath = ({ reason }: StepFields): string => DEATHS[reason as records.DeathReason];

const LOSSES: Readonly<Record<records.CopyLoss, string>> = {
  vm_died: 'the node went down',
  crash: 'the queue process crashed',
  transient: 'transient messages do not survive a restart',
  mirror_stopped: 'the mirror stopped',
  dropped: 'the policy removed this replica',
  mirror_ended: 'the mirror was dropped from the queue',
  mirrors_stopped: 'the leader stopped its mirrors',
  promotion_refused: 'the mirror could not be promoted',
  purged_for_sync: 'the mirror was emptied for synchronisation',
  sync_interrupted: 'synchronisation was interrupted',
  rival_leader: 'the new leader deleted the queue',
  erased: 'the node discarded its copy of the queue',
  leader_away: 'the node discarded its copy while the leader was down',
  queue_unknown: 'the cluster no longer has the queue',
  wiped: 'the node lost its data directory',
  uncommitted: 'its entry in the log never reached a majority',
  removed: 'the replica was removed',
  deleted: 'the queue or stream segment was deleted',
  ignored: 'streams ignore dead letters in this version',
  auto_delete: 'the auto-delete queue was deleted',
  expired: 'the queue expired',
  exclusive_owner_down: "the exclusive queue's connection closed",
  subscription_failed: 'the STOMP plugin deleted the queue of a failed subscription',
};

/** Why a publish was dropped, by the rule of its record. The step cites the rule in any case. */
const DROPS: Readonly<Record<string, string>> = {
  'BRK-37': 'drops it when the connection closes',
  'CLI-35': 'never gets it: its publisher exits before writing it',
  'QQ-15': 'refuses it: the queue is full',
};

const steps: readonly StepWording[] = [
  [followed, CLIENT, 'creates it in response to'],
  [republished, CLIENT, 'creates it as a copy of'],
  [
    records.published,
    CLIENT,
    ({ attempt }) =>
      attempt === '1' ? 'publishes it to {node}' : 'republishes it to {node} (attempt {attempt})',
    toChannel,
  ],
  [
    bulkPublished,
    CLIENT,
    ({ elapsed }) =>
      elapsed === '0'
        ? 'is the starting backlog that contains it'
        : 'publishes it during a fast-forwarded period',
  ],
  [records.rolledBack, CLIENT, 'rolls it back with its transaction'],
  [records.confirmed, CLIENT, (_, { aSuccess }) => `receives ${aSuccess} from {node}`, fromChannel, 'BRK-42'],
  [
    records.nacked,
    CLIENT,
    (_, words) =>
      words === AMQP_091_WORDS ? 'receives a nack from {node}' : `learns that {node} has ${words.nacked} it`,
    fromChannel,
    'BRK-42',
  ],
  [records.returned, CLIENT, 'gets it back from {node} as unroutable', fromChannel, 'BRK-9'],
  [
    records.delivered,
    CLIENT,
    (fields) => `receives it from "{queue}" via {node}${describeRedeliveredFlag(fields)}`,
    fromChannel,
  ],
  [records.acked, CLIENT, 'acknowledges it', toLeader, 'BRK-31'],
  [
    records.rejectSent,
    CLIENT,
    ({ requeue }) => (requeue === '1' ? 'rejects and requeues it' : 'rejects it'),
    toLeader,
    'BRK-31',
  ],
  [bulkRedelivered, CLIENT, 'receives and requeues it many more times, which are computed in bulk'],
  [records.worked, CLIENT, 'finishes processing it'],
  [handlerFailed, CLIENT, 'fails to process it'],
  [outputUnsent, CLIENT, 'cannot publish its output, because the channel is gone'],
  [records.forgotten, CLIENT, 'loses it after "{queue}" has removed it', null, 'MIR-42'],
  [records.skipped, CLIENT, 'drops it because it is marked as redelivered'],
  [records.deduplicated, CLIENT, 'drops it as a duplicate'],
  [callTimedOut, CLIENT, 'gives up waiting for the reply'],
  [callFailed, CLIENT, 'loses its connection before the reply'],
  [records.drained, 'drain', (fields) => `fetches it from "{queue}"${describeRedeliveredFlag(fields)}`],
  [records.routed, 'channel', 'routes it to "{queue}"', null, 'BRK-11'],
  [
    records.deadLetterRouted,
    '{from} leader',
    (fields) => `dead-letters it from "{from}" to "{queue}": ${describeDeath(fields)}`,
  ],
  [records.deadLetterUnrouted, '{from} leader', 'dead-letters it from "{from}", but it reaches no queue'],
  [
    deadLetterCycle,
    '{from} leader',
    ({ kept }) =>
      `${kept === '1' ? 'keeps' : 'drops'} it, because dead-lettering it to "{queue}" would close a cycle`,
  ],
  [delays.delayBegan, DELAY_PLUGIN, 'holds it for exchange "{exchange}" until it is due'],
  [delays.delayEnded, DELAY_PLUGIN, 'finds it due, and sends it to "{queue}" without a confirm'],
  [delays.delayLost, DELAY_PLUGIN, 'loses it before it is due'],
  [delays.delayPending, DELAY_PLUGIN, 'still holds it, because it is not due yet'],
  [delays.delayStranded, DELAY_PLUGIN, 'has it on disk, but is not running'],
  [forwarded, '{link}', 'forwards it from "{queue}" over "{link}"'],
  [
    records.delegated,
    'delegate_{delegate}',
    ({ receivers }) =>
      `forwards it to ${formatCounted(Number(receivers), 'local process', 'local processes')}`,
    fromSomeChannel,
    'NET-13',
  ],
  [
    records.deadLetterKept,
    LEADER,
    (fields) => `keeps it as a dead letter until the target queue confirms: ${describeDeath(fields)}`,
  ],
  [records.publishRefused, LEADER, 'refuses it: the queue is full'],
  [records.unroutable, 'channel', 'finds no queue to route it to'],
  [records.publishDropped, 'channel', ({ rule = '' }) => DROPS[rule] ?? 'drops it'],
  [records.copyStored, nameStorer, (fields) => ARRIVALS[nameArrival(fields)] ?? 'stores it'],
  [bulkStored, '{queue} replica', 'stores it'],
  [records.copyConfirmed, REPLICA, 'confirms it', toSomeChannel, 'MIR-31'],
  [
    records.copyTaken,
    LEADER,
    (fields) => `delivers it to a consumer${describeRedeliveredFlag(fields)}`,
    null,
    'BRK-27',
  ],
  [records.copyRequeued, LEADER, 'requeues it'],
  [records.copyLockedUp, LEADER, 'cannot requeue it: the queue has lost track of the consumer that holds it'],
  [records.copyFinished, LEADER, 'removes it from the queue', null, 'BRK-31'],
  [records.copyEnded, LEADER, ({ how = '' }) => ENDS[how] ?? 'discards it'],
  [
    records.copyDestroyed,
    REPLICA,
    ({ why }) =>
      `${why === 'uncommitted' ? 'gives up storing' : 'loses'} it: ${LOSSES[why as records.CopyLoss]}`,
  ],
  [records.deliveryLost, 'channel', 'loses the delivery in flight'],
];

/**
 * For copies that a replica stored, by the way on which they came: the rule, and the process that handed the message to
 * the replica. A leader gets nothing from another leader.
 */
const ways: Readonly<Record<string, readonly [usual: string, peer: StepPeer | null]>> = {
  publish: ['', fromSomeChannel],
  commit: ['', fromSomeChannel],
  apply: ['', fromLeader],
  replicate: ['', fromLeader],
  direct: ['MIR-8', fromSomeChannel],
  gm: ['MIR-10', fromLeader],
  sync: ['MIR-28', fromLeader],
  recover: ['BRK-26', null],
};

const byType = new Map(steps.map((step) => [step[0], step]));

/** The record types of a message's steps. */
export const stepTypes: readonly RecordType[] = steps.map(([type]) => type);

/** Records with which a message begins. */
export const beginnings: readonly RecordType[] = [followed, republished, records.published];

/** The words for a record of one of `stepTypes`. */
export function describeStepRecord(
  type: RecordType,
  slots: readonly number[],
  journal: Journal,
  history?: History,
): StepWords {
  const fields = decodeFields(type, slots, journal);
  const words = history === undefined ? AMQP_091_WORDS : findClientWords(history, fields['workload'] ?? '');
  const filled = (text: Text): string =>
    (typeof text === 'string' ? text : text(fields, words)).replaceAll(
      /\{(\w+)\}/g,
      (_, field: string) => fields[field] ?? '',
    );
  const [, process, what, ownPeer = null, ownRule = ''] = byType.get(type)!;
  const way = type === records.copyStored ? ways[nameArrival(fields)] : undefined;
  const [usual, from] = way ?? [ownRule, ownPeer];
  const peer = from === fromLeader && fields['role'] === 'leader' ? null : from;
  const how = nameVariant(type, fields);
  // Only AMQP 0-9-1 has channels, and the steps of all clients share their lanes.
  const nameProcess = (text: Text): string =>
    text === 'channel' && history?.protocols.isUsed === true ? 'connection' : filled(text);
  return {
    node: filled(process === CLIENT ? CLIENT : '{node}'),
    process: nameProcess(process),
    what: filled(what),
    queue:
      (type === records.deadLetterUnrouted || type === deadLetterCycle ? fields['from'] : fields['queue']) ??
      '',
    peer: peer && { ...peer, node: filled(peer.node), process: nameProcess(peer.process) },
    usual,
    other: type === followed || type === republished ? fields['cause']! : '',
    ...(fields['redelivered'] === '1' && { redelivered: true }),
    ...(fields['rule'] !== undefined && { rule: fields['rule'] }),
    ...(how !== undefined && { how }),
  };
}

/** The `how` of a `FlowStepKind`. */
function nameVariant(type: RecordType, fields: StepFields): string | undefined {
  if (type === records.published) return fields['attempt'] === '1' ? undefined : 'again';
  if (type === bulkPublished) return fields['elapsed'] === '0' ? 'backlog' : undefined;
  if (type === records.rejectSent) return fields['requeue'] === '1' ? 'requeue' : undefined;
  if (type !== records.copyStored) return fields['how'] ?? fields['why'] ?? fields['reason'];
  const arrival = nameArrival(fields);
  return arrival === 'publish' && fields['role'] === 'mirror' ? 'direct' : arrival;
}

/** The fields that distinguish two steps of the same record type. */
const DISTINGUISHING_FIELDS =
  'workload node queue from role attempt redelivered requeue how why reason rule delegate receivers'.split(
    ' ',
  );

/** The `kind` of a `LifeStep`. `queue` is the queue of the message. */
export function getLifeStepKind(
  type: RecordType,
  slots: readonly number[],
  journal: Journal,
  queue: string,
): string {
  const fields = decodeFields(type, slots, journal);
  const values = DISTINGUISHING_FIELDS.filter((field) => field in fields).map((field) => {
    const isOwnQueue = (field === 'queue' || field === 'from') && fields[field] === queue;
    return isOwnQueue ? null : fields[field];
  });
  return JSON.stringify([type.name, ...values]);
}

function decodeFields(type: RecordType, slots: readonly number[], journal: Journal): StepFields {
  const fields: Record<string, string> = {};
  let slot = 0;
  for (const field of type.fields) {
    const value = slots[slot]!;
    slot += field.type === 'message' ? 2 : 1;
    if (field.type === 'message') {
      fields[field.name] = `${journal.text(value)}-${slots[slot - 1]}`;
      continue;
    }
    if (field.name === 'rule') {
      const cited = rules[value];
      if (cited !== undefined) fields['rule'] = cited.id;
    } else fields[field.name] = field.type === 'name' ? journal.text(value) : String(value);
  }
  return fields;
}
