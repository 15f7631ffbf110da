/**
 * Finds why a message was delivered more than once. A case is one message in one queue, at the moment of its repeated
 * delivery. The first row of a table whose `when` holds is the cause, and `cause.ts` describes the other fields.
 */
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { hasFlag } from '../../facts/messages/flags.ts';
import {
  type CitingMoment,
  createCause,
  type Cause,
  type CauseRow,
  type CauseTraits,
  lookUpCause,
  indexByKind,
} from './cause.ts';
import type { DecisionMoment } from '../../facts/cluster/fact.ts';
import { Again, type Decision } from '../../facts/messages/decisions.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { QueueHistory } from '../../facts/cluster/queue-history.ts';
import { CopyFlag, IdFlag } from '../../facts/messages/message-flags.ts';
import type { Followed } from '../../facts/messages/stays.ts';
import type { ProtocolName } from '../../../world/records/protocols.ts';
import { addProtocolRows } from './repeated-in-protocols.ts';
import { requestRefused } from '../../../world/records/cluster.ts';
import { findDialect } from '../../result/dialects.ts';

export interface RepeatedCase {
  /** Bits of `IdFlag`, which describe the message in all queues. */
  readonly idFlags: number;
  /** Bits of `CopyFlag`, which describe the message in this queue. */
  readonly copyFlags: number;
  /** The decision of kind `taken_again`, or of kind `jumped` for a stream; null if the journal has none. */
  readonly again: Decision | null;
  /**
   * The decision by which a shovel or federation link last published the message from another queue; null if none did.
   */
  readonly forwarded: Decision | null;
  /** The decision by which the publisher published the duplicate; null if it never did. */
  readonly republished: Decision | null;
  /** Number of queues to which the message was routed. */
  readonly queues: number;
  /** The protocol of the publisher. Absent for AMQP 0-9-1. */
  readonly publisherProtocol?: ProtocolName | undefined;
  /** True if the message was once delivered as an MQTT retained message. */
  readonly wasRetained?: boolean;
  readonly queue: QueueHistory;
  readonly history: History;
  readonly endUs: number;
}

/** The causes that several rows share, and the ones that apply if no row does. */
const traits = indexByKind({
  handed_out_again: {
    identity: ['node', 'queue'],
    hazard: 'unexplained',
  },
  consumer_moved: {
    identity: ['client', 'queue', 'source'],
    hazard: 'HAZ-30',
    rule: 'BRK-36',
  },
  published_again_elsewhere: {
    identity: ['client', 'queue', 'source'],
    hazard: 'HAZ-32',
    rule: 'CLI-19',
  },
  published_again: {
    identity: ['queue'],
    hazard: 'HAZ-32',
    rule: 'CLI-19',
  },
  refused_with_requeue: {
    identity: ['queue', 'refusedBy'],
    chain: { follows: 'rejections' },
    hazard: 'HAZ-34',
    covers: 'requeue',
  },
  dead_letter_returned: {
    identity: ['queue'],
    chain: { follows: 'rejections' },
    hazard: 'HAZ-34',
    rule: 'BRK-40',
  },
  channel_lost: {
    identity: ['node', 'queue'],
    chain: { follows: 'channel_loss', dependsOn: 'prefetch' },
    hazard: 'HAZ-30',
  },
  took_over: {
    identity: ['node', 'queue'],
    chain: { dependsOn: 'prefetch' },
    hazard: 'HAZ-31',
    rule: 'MIR-33',
    covers: 'promotion',
  },
});

const publishedAfterTimeout: CauseTraits = {
  ...traits.published_again,
  chain: { dependsOn: 'confirm_timeout' },
  variant: 'published_after_timeout',
};

type DuplicateCauses = readonly CauseRow<RepeatedCase>[];

const getBasis = ({ again }: RepeatedCase): Decision | null => again?.basis ?? null;
const getCitedRule = (message: RepeatedCase): string => getBasis(message)?.rule ?? '';
const requeuedBy =
  (...rules: readonly string[]) =>
  (message: RepeatedCase): boolean =>
    rules.includes(getCitedRule(message));
const hasOtherLeader = ({ again }: RepeatedCase): boolean =>
  again !== null && again.earlierNode !== '' && again.earlierNode !== again.node;
const hadState = ({ again }: RepeatedCase, state: number): boolean =>
  again !== null && hasFlag(again.state, state);
const timedOut = (message: RepeatedCase): boolean => message.republished?.state === 1;
/** True for a dead letter, unless its publisher sent it twice: a delay queue passes on both copies. */
const cameBack = (message: RepeatedCase): boolean =>
  hasFlag(message.copyFlags, CopyFlag.deadLetter) && !republished(message);
const republished = ({ idFlags }: RepeatedCase): boolean => hasFlag(idFlags, IdFlag.republished);
/** True if the copy came to the queue a second time: the same leader delivered it, and nothing was requeued. */
const arrivedAgain = (message: RepeatedCase): boolean =>
  !hasOtherLeader(message) && getBasis(message) === null;
/** Finds the record in which the broker considered the consumer's client dead, and ended its channel. */
const findGivenUp = (message: RepeatedCase) => message.history.behind(getBasis(message)?.because, 'given_up');
/** The node of a consumer whose channel is still open, but out of its leader's reach. */
const findUnreachableHost = (message: RepeatedCase): string | undefined => {
  if (!requeuedBy('MIR-40')(message) || hasOtherLeader(message)) return undefined;
  const { history } = message;
  const { node, timeUs, because } = getBasis(message)!;
  const [lost, another] = history.peers
    .between(node, { fromUs: timeUs, untilUs: Infinity })
    .filter((each) => each.noticedUs === timeUs && [each.number, each.because].includes(because));
  return lost && !another && history.node(lost.peer).at(timeUs) === 'running' ? lost.peer : undefined;
};

/** True if the broker refused a request of the channel after a consumer had answered with an old delivery tag. */
const followsStaleAnswer = (message: RepeatedCase): boolean => {
  const { because, timeUs } = getBasis(message)!;
  const isRefused = message.history.records.get(because)?.type === requestRefused;
  return isRefused && message.queue.staleAnswers.some((answer) => answer.timeUs <= timeUs);
};

/** The moment at which the copy was requeued. The queue may have lost its consumer then, for a reason of its own. */
const atRequeue = (message: RepeatedCase): CitingMoment => {
  const requeue = getBasis(message);
  if (requeue === null) return atRedelivery(message);
  if (requeue.because !== NO_RECORD) {
    if (!requeuedBy('BRK-36')(message)) return requeue;
    return { ...requeue, provokedBy: findCauseAt(message.queue.staleAnswers, requeue.timeUs) };
  }
  const lost = message.queue.consumersLost.findLast(({ timeUs }) => timeUs === requeue.timeUs);
  const isClosedByError = !lost?.because && requeuedBy('MIR-40', 'BRK-36')(message);
  const stale = isClosedByError ? findCauseAt(message.queue.staleAnswers, requeue.timeUs) : NO_RECORD;
  // A node that shuts down ends its channels without a reason of their own.
  const [outage] = lost?.because ? [] : message.history.node(requeue.node).outages.at(requeue.timeUs);
  return { ...requeue, because: stale || (outage ?? lost)?.number || NO_RECORD };
};
/** The moment at which a rejected copy was requeued. Its cause is what made the handler fail. */
const atRejection = (message: RepeatedCase): DecisionMoment => {
  const requeue = atRequeue(message);
  return {
    ...requeue,
    because: findCauseAt(message.queue.failedAttempts, requeue.timeUs) || requeue.because,
  };
};
const findCauseAt = (changes: readonly DecisionMoment[], timeUs: number): RecordNumber =>
  changes.findLast((change) => change.timeUs <= timeUs)?.because ?? NO_RECORD;
const atRedelivery = ({ again, endUs }: RepeatedCase): DecisionMoment =>
  again ?? { timeUs: endUs, because: NO_RECORD };
/** The moment at which the copy was delivered again. Its cause is the promotion of one of the two leaders. */
const atSplitLeadership = (message: RepeatedCase): DecisionMoment => {
  const { timeUs, because } = atRedelivery(message);
  const promotion = message.queue.promotions.findLast(
    (one) => one.timeUs <= timeUs && [message.again?.node, message.again?.earlierNode].includes(one.node),
  );
  return { timeUs, because: promotion?.number ?? because };
};
/** The moment at which the copy was delivered again. Its cause is the pause of the leader that delivered it first. */
const atPause = (message: RepeatedCase): DecisionMoment => {
  const { timeUs, because } = atRedelivery(message);
  const pauses = message.history.node(message.again!.earlierNode).listOutages('paused');
  return { timeUs, because: pauses.findLast(({ fromUs }) => fromUs <= timeUs)?.number ?? because };
};
/** The moment at which the copy was delivered again. Its cause is the record that made the publisher republish. */
const atRepublish = (message: RepeatedCase): DecisionMoment => ({
  timeUs: atRedelivery(message).timeUs,
  because:
    (message.republished?.basis ? message.republished.record : message.republished?.because) ?? NO_RECORD,
});

const delayReplayed: CauseRow<RepeatedCase> = {
  kind: 'delay_replayed',
  identity: ['queue'],
  when: requeuedBy('DM-5'),
  at: (message) => getBasis(message)!,
  hazard: 'D-HAZ-3',
  rule: 'DM-5',
};
/** Rows for messages that a queue or the delayed message plugin sent again, to a classic queue or a quorum queue. */
const sentAgain: DuplicateCauses = [
  delayReplayed,
  {
    kind: 'dead_letter_replayed',
    identity: ['queue', 'source'],
    when: requeuedBy('QQ-47'),
    hazard: 'HAZ4-Q-59',
    rule: 'QQ-47',
  },
  {
    kind: 'dead_letter_sent_again',
    identity: ['queue', 'source'],
    when: (message) => getBasis(message)?.kind === 'sent_again',
    hazard: 'HAZ-36',
    rule: 'QQ-25',
  },
];
/** Rows for messages that a link forwarded twice, unless their publisher had sent them twice. */
const forwardedAgain: DuplicateCauses = [
  {
    kind: 'link_sent_again',
    identity: ['link', 'queue', 'source'],
    when: (message) =>
      !republished(message) &&
      hasFlag(message.idFlags, IdFlag.forwardedAgain) &&
      message.forwarded !== null &&
      getBasis(message) === null,
    at: ({ forwarded }) => forwarded!,
    hazard: 'HAZ-36',
  },
];
/** The last row of a table: a link brought the message once, nothing was requeued, and its publisher sent it once. */
const joinedByLink: CauseRow<RepeatedCase> = {
  kind: 'link_joined_routes',
  identity: ['link', 'queue', 'source'],
  when: (message) => message.forwarded !== null && message.queues > 1 && arrivedAgain(message),
  at: ({ forwarded }) => ({ timeUs: forwarded!.timeUs, because: NO_RECORD }),
  hazard: 'HAZ-100',
  rule: 'BRK-53',
};
const refusedElsewhere: DuplicateCauses = [
  {
    kind: 'refused_by_another_queue',
    identity: ['queue', 'target'],
    when: (message) => republished(message) && hasFlag(message.idFlags, IdFlag.nacked) && message.queues > 1,
    at: atRepublish,
    hazard: 'HAZ-69',
    rule: 'MIR-30',
  },
];
/** Rows for consumers whose channel or connection the broker ended, because it timed out. */
const givenUpByBroker: DuplicateCauses = [
  {
    kind: 'acked_too_late',
    identity: ['other', 'queue'],
    chain: { dependsOn: 'prefetch' },
    when: (message) => requeuedBy('MIR-40', 'BRK-36')(message) && findGivenUp(message)?.rule === 'BRK-35',
    hazard: 'HAZ-38',
    rule: 'BRK-35',
    covers: 'consumer_timeout',
  },
  {
    kind: 'consumer_taken_for_dead',
    identity: ['other', 'queue'],
    chain: { dependsOn: 'prefetch' },
    when: (message) => requeuedBy('MIR-40', 'BRK-36')(message) && findGivenUp(message) !== null,
    hazard: 'HAZ-38',
    rule: (message) => findGivenUp(message)!.rule,
  },
];
const ackedOnNewChannel: DuplicateCauses = [
  {
    kind: 'acked_on_new_channel',
    identity: ['queue'],
    chain: { follows: 'channel_loss' },
    when: (message) => requeuedBy('MIR-40', 'BRK-36')(message) && followsStaleAnswer(message),
    hazard: 'HAZ-30',
  },
];
const publishedAgain: DuplicateCauses = [
  { ...publishedAfterTimeout, when: timedOut, at: atRepublish },
  {
    ...traits.published_again,
    when: republished,
    at: atRepublish,
  },
];

const ofClassic: DuplicateCauses = [
  ...sentAgain,
  ...forwardedAgain,
  {
    ...traits.refused_with_requeue,
    when: requeuedBy('BRK-32', 'BRK-31'),
    at: atRejection,
    rule: 'BRK-32',
  },
  ...refusedElsewhere,
  {
    ...traits.dead_letter_returned,
    when: (message) => cameBack(message) && arrivedAgain(message),
    at: atRedelivery,
  },
  {
    kind: 'unpaired_copies',
    identity: ['node', 'queue'],
    when: (message) =>
      !republished(message) &&
      hasFlag(message.copyFlags, CopyFlag.storedAgain) &&
      hadState(message, Again.promoted),
    at: atRedelivery,
    hazard: 'HAZ-37',
    rule: 'MIR-38',
    covers: 'promotion',
  },
  {
    ...publishedAfterTimeout,
    when: (message) => timedOut(message) && arrivedAgain(message),
    at: atRepublish,
  },
  {
    ...traits.published_again,
    when: (message) => republished(message) && arrivedAgain(message),
    at: atRepublish,
  },
  {
    kind: 'both_led',
    identity: ['holders', 'queue'],
    when: (message) => hasOtherLeader(message) && hadState(message, Again.bothLead),
    at: atSplitLeadership,
    hazard: 'HAZ-12',
    rule: 'MIR-48',
  },
  {
    kind: 'acked_on_paused',
    identity: ['node', 'other', 'queue'],
    when: (message) => hasOtherLeader(message) && hadState(message, Again.otherPaused),
    at: atPause,
    hazard: 'HAZ-14',
    rule: 'MIR-41',
  },
  {
    ...traits.took_over,
    when: (message) => hasOtherLeader(message) || requeuedBy('MIR-33', 'MIR-34', 'MIR-41')(message),
  },
  ...givenUpByBroker,
  ...ackedOnNewChannel,
  {
    ...traits.channel_lost,
    kind: 'consumer_unreachable',
    identity: ['node', 'other', 'queue'],
    when: (message) => findUnreachableHost(message) !== undefined,
  },
  { ...traits.channel_lost, when: requeuedBy('MIR-40', 'BRK-36') },
  {
    kind: 'recovered',
    identity: ['node', 'queue'],
    when: (message) => hasFlag(message.copyFlags, CopyFlag.recovered) && !hadState(message, Again.promoted),
    at: atRedelivery,
    hazard: 'HAZ-33',
    rule: 'BRK-26',
  },
  {
    ...traits.took_over,
    when: (message) => hadState(message, Again.promoted),
    at: atRedelivery,
  },
  ...publishedAgain,
  joinedByLink,
];

const ofQuorum: DuplicateCauses = [
  ...sentAgain,
  ...forwardedAgain,
  {
    ...traits.refused_with_requeue,
    when: requeuedBy('QQ-22', 'QQ-23', 'Q4-26'),
    at: atRejection,
  },
  {
    kind: 'consumer_suspected',
    identity: ['queue'],
    chain: { dependsOn: 'prefetch' },
    when: requeuedBy('QQ-20', 'Q4-32'),
    hazard: 'HAZ-35',
  },
  {
    kind: 'held_too_long',
    identity: ['queue'],
    chain: { dependsOn: 'prefetch' },
    when: requeuedBy('Q4-30'),
    hazard: 'HAZ-38',
    rule: 'Q4-30',
  },
  ...givenUpByBroker,
  ...ackedOnNewChannel,
  {
    kind: 'channel_gone',
    identity: ['queue'],
    chain: { follows: 'channel_loss', dependsOn: 'prefetch' },
    when: requeuedBy('BRK-36'),
    hazard: 'HAZ-30',
    rule: 'BRK-36',
  },
  {
    ...traits.dead_letter_returned,
    when: cameBack,
  },
  ...refusedElsewhere,
  ...publishedAgain,
  {
    kind: 'former_queue_replayed',
    identity: ['queue'],
    when: (message) => atRedelivery(message).timeUs >= (message.queue.formerBackUs ?? Infinity),
    at: ({ queue }) => ({
      timeUs: queue.formerBackUs!,
      because: queue.deletions.at(-1)?.number ?? NO_RECORD,
    }),
    hazard: 'HAZ4-Q-1',
    rule: 'Q4-40',
  },
  joinedByLink,
];

const findRenumbering = (message: RepeatedCase): DecisionMoment | undefined =>
  message.queue.renumberings.findLast(({ timeUs }) => timeUs <= atRedelivery(message).timeUs);

const ofStream: DuplicateCauses = [
  {
    kind: 'read_again',
    identity: ['offset', 'client', 'queue'],
    when: ({ again }) => again?.kind === 'jumped',
    at: atRedelivery,
    hazard: 'HAZ4-Q-26',
    rule: 'S4-11',
  },
  ...forwardedAgain,
  {
    ...traits.dead_letter_returned,
    when: cameBack,
  },
  ...refusedElsewhere,
  ...publishedAgain,
  {
    ...delayReplayed,
    when: ({ idFlags, copyFlags }) =>
      hasFlag(idFlags, IdFlag.delayed) && hasFlag(copyFlags, CopyFlag.requeued),
    at: atRedelivery,
  },
  {
    kind: 'stored_again_after_resend',
    identity: ['queue'],
    when: (message) => findRenumbering(message) !== undefined,
    at: (message) => findRenumbering(message)!,
    hazard: 'HAZ4-Q-57',
    rule: 'S4-26',
  },
];

const tables = {
  classic: addProtocolRows(ofClassic),
  quorum: addProtocolRows(ofQuorum),
  stream: addProtocolRows(ofStream),
};

export function findRepeatCause(message: RepeatedCase): Cause {
  const { again, forwarded, queue, history } = message;
  const requeue = getBasis(message);
  return lookUpCause(tables[queue.type], {
    outcome: 'duplicated',
    message,
    history,
    names: {
      node: again?.node ?? '',
      queue: queue.name,
      link: forwarded?.link ?? '',
      source: requeue?.kind === 'sent_again' ? requeue.source : (forwarded?.queue ?? ''),
      other: findGivenUp(message)?.node ?? findUnreachableHost(message) ?? again?.earlierNode ?? '',
      holders: again === null ? [] : [again.earlierNode, again.node].toSorted(),
      target: message.republished?.target ?? '',
      refusedBy:
        (requeue && queue.failedAttempts.findLast(({ timeUs }) => timeUs <= requeue.timeUs)?.refusedBy) ?? '',
      client: again?.consumer ?? '',
      offset: again?.offset ?? '',
      dialect: findDialect([message.publisherProtocol]),
    },
    moment: atRequeue(message),
    otherwise: traits.handed_out_again,
  });
}

/**
 * The cause of messages that a consumer got again in the cluster to which it moved: a link brought them there
 * (`forwarded`), or their publisher published them there again (`republished`).
 */
export function findMoveCause(
  { client, former, move }: Followed,
  {
    queue,
    forwarded,
    republished,
    history,
  }: Pick<RepeatedCase, 'forwarded' | 'republished' | 'queue' | 'history'>,
): Cause {
  const isPublishedAgain = forwarded === null && republished !== null;
  // The link took a message from the queue again because the acknowledgement of the consumer had not arrived there.
  const because = (forwarded ?? republished)?.because || move.because;
  return createCause(
    history,
    'duplicated',
    isPublishedAgain ? traits.published_again_elsewhere : traits.consumer_moved,
    { queue: queue.name, source: former, client },
    { timeUs: move.timeUs, because },
  );
}
