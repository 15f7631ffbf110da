/**
 * Causes of messages that were delivered to workloads more than once. The case is a copy and the moment at which the
 * copy was handed out again.
 */
import {
  type CitingMoment,
  createCause,
  type Cause,
  type CauseRow,
  type CauseWords,
  lookUpCause,
  indexByKind,
} from './cause.ts';
import type { DecisionMoment } from '../../facts/cluster/fact.ts';
import { Again, type Decision } from '../../facts/messages/decisions.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { QueueHistory } from '../../facts/cluster/queue-history.ts';
import { CopyFlag, IdFlag } from '../../facts/messages/message-flags.ts';
import type { Followed } from '../../facts/messages/stays.ts';
import { capitalise, list } from '../../../output/words/phrases.ts';
import type { ProtocolName } from '../../../../model/world/records/protocols.ts';
import { chooseVocabulary } from '../../../output/words/vocabulary.ts';
import { addProtocolRows } from './repeated-in-protocols.ts';
import { requestRefused } from '../../../../model/world/records/cluster.ts';

export interface RepeatedCase {
  readonly id: number;
  readonly copy: number;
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
  /** Absent for AMQP 0-9-1. */
  readonly publisherProtocol?: ProtocolName | undefined;
  /** True if one of the deliveries was that of an MQTT retained message. */
  readonly wasRetained?: boolean;
  readonly queue: QueueHistory;
  readonly history: History;
  readonly endUs: number;
}

/** Words for causes that no row has, or several. */
const words = indexByKind({
  handed_out_again: {
    identity: ['node', 'queue'],
    hazard: 'unexplained',
    text: ({ queue, node }) => `The leader of ${queue} on ${node} redelivered messages`,
  },
  consumer_moved: {
    identity: ['client', 'queue', 'source'],
    hazard: 'HAZ-30',
    rule: 'BRK-36',
    text: ({ client, source, queue }) =>
      `Consumer "${client}" moved to another cluster before its acknowledgements reached ${source}, so the messages followed it to ${queue}`,
  },
  published_again_elsewhere: {
    identity: ['client', 'queue', 'source'],
    hazard: 'HAZ-32',
    rule: 'CLI-19',
    text: ({ client, source, queue, words }) =>
      `A publisher got no ${words.confirms} from ${source} and republished the messages to ${queue}, so consumer "${client}" received both copies`,
  },
  published_again: {
    identity: ['queue'],
    hazard: 'HAZ-32',
    rule: 'CLI-19',
    text: ({ queue, words }) =>
      `${capitalise(queue)} delivered further copies of messages that a publisher had republished for lack of ${words.aConfirm}`,
  },
  refused_with_requeue: {
    identity: ['queue', 'refusedBy'],
    chain: { follows: 'rejections' },
    hazard: 'HAZ-34',
    text: ({ queue, refusedBy }) =>
      refusedBy === ''
        ? `A consumer of ${queue} rejected messages and requeued them`
        : `Queue "${refusedBy}" did not accept a service's output, so the service requeued its input in ${queue}`,
    covers: 'requeue',
  },
  dead_letter_returned: {
    identity: ['queue'],
    chain: { follows: 'rejections' },
    hazard: 'HAZ-34',
    rule: 'BRK-40',
    text: ({ queue }) => `Messages were dead-lettered back into ${queue}, which had already held them`,
  },
  channel_lost: {
    identity: ['node', 'queue'],
    chain: { follows: 'channel_loss', dependsOn: 'prefetch' },
    hazard: 'HAZ-30',
    text: ({ node, queue, consumerWords }) =>
      `A consumer of ${queue} lost its ${consumerWords.channel}, so ${node} requeued its unacknowledged messages`,
  },
  took_over: {
    identity: ['node', 'queue'],
    chain: { dependsOn: 'prefetch' },
    hazard: 'HAZ-31',
    rule: 'MIR-33',
    text: ({ node, queue }) =>
      `${node} became the leader of ${queue} and redelivered messages for which it had no acknowledgement`,
    covers: 'promotion',
  },
});

const publishedAfterTimeout: CauseWords = {
  ...words.published_again,
  chain: { dependsOn: 'confirm_timeout' },
  text: ({ queue }) =>
    `${capitalise(queue)} delivered further copies of messages that a publisher had republished after its confirm timeout`,
};

type DuplicateCauses = readonly CauseRow<RepeatedCase>[];

const getBasis = ({ again }: RepeatedCase): Decision | null => again?.basis ?? null;
const getCitedRule = (message: RepeatedCase): string => getBasis(message)?.rule ?? '';
const putBackBy =
  (...rules: readonly string[]) =>
  (message: RepeatedCase): boolean =>
    rules.includes(getCitedRule(message));
const otherLeader = ({ again }: RepeatedCase): boolean =>
  again !== null && again.earlierNode !== '' && again.earlierNode !== again.node;
const hadState = ({ again }: RepeatedCase, state: number): boolean =>
  again !== null && (again.state & state) !== 0;
const timedOut = (message: RepeatedCase): boolean => message.republished?.state === 1;
/** True for a dead letter, unless its publisher sent it twice: a delay queue passes on both copies. */
const cameBack = (message: RepeatedCase): boolean =>
  (message.copy & CopyFlag.deadLetter) !== 0 && !republished(message);
const republished = ({ id }: RepeatedCase): boolean => (id & IdFlag.republished) !== 0;
/** True if the copy came to the queue a second time: the same leader handed the copy out, and nothing was put back. */
const arrivedAgain = (message: RepeatedCase): boolean => !otherLeader(message) && getBasis(message) === null;
/** The record in which a broker took the consumer's client for dead, and ended its channel. */
const findGivenUp = (message: RepeatedCase) =>
  message.history.behind(getBasis(message)?.because ?? 0, 'given_up');
/** The node of a consumer whose channel is still open, but out of its leader's reach. */
const findUnreachableHost = (message: RepeatedCase): string | undefined => {
  if (!putBackBy('MIR-40')(message) || otherLeader(message)) return undefined;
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

/** The moment at which the copy was put back. The queue may have lost its consumer then, for a reason of its own. */
const dateRequeue = (message: RepeatedCase): CitingMoment => {
  const back = getBasis(message);
  if (back === null) return dateRedelivery(message);
  if (back.because !== 0) {
    if (!putBackBy('BRK-36')(message)) return back;
    return { ...back, provokedBy: findCauseAt(message.queue.staleAnswers, back.timeUs) };
  }
  const lost = message.queue.consumersLost.findLast(({ timeUs }) => timeUs === back.timeUs);
  const isClosedByError = !lost?.because && putBackBy('MIR-40', 'BRK-36')(message);
  const stale = isClosedByError ? findCauseAt(message.queue.staleAnswers, back.timeUs) : 0;
  // A node that shuts down ends its channels without a reason of their own.
  const [outage] = lost?.because ? [] : message.history.node(back.node).outages.at(back.timeUs);
  return { ...back, because: stale || (outage ?? lost)?.number || 0 };
};
/** The moment at which a rejected copy was put back. Its cause is what made the handler fail. */
const dateRejection = (message: RepeatedCase): DecisionMoment => {
  const back = dateRequeue(message);
  return { ...back, because: findCauseAt(message.queue.failedAttempts, back.timeUs) || back.because };
};
const findCauseAt = (changes: readonly DecisionMoment[], timeUs: number): number =>
  changes.findLast((change) => change.timeUs <= timeUs)?.because ?? 0;
const dateRedelivery = ({ again, endUs }: RepeatedCase): DecisionMoment =>
  again ?? { timeUs: endUs, because: 0 };
/** The moment at which the copy was handed out again. Its cause is the promotion of one of the two leaders. */
const dateSplitLeadership = (message: RepeatedCase): DecisionMoment => {
  const { timeUs, because } = dateRedelivery(message);
  const promotion = message.queue.promotions.findLast(
    (one) => one.timeUs <= timeUs && [message.again?.node, message.again?.earlierNode].includes(one.node),
  );
  return { timeUs, because: promotion?.number ?? because };
};
/** The moment at which the copy was handed out again. Its cause is the pause of the leader that delivered it first. */
const datePause = (message: RepeatedCase): DecisionMoment => {
  const { timeUs, because } = dateRedelivery(message);
  const pauses = message.history.node(message.again!.earlierNode).listOutages('paused');
  return { timeUs, because: pauses.findLast(({ fromUs }) => fromUs <= timeUs)?.number ?? because };
};
/** When the copy was handed out again. Its cause is the record that made the publisher publish again. */
const dateRepublish = (message: RepeatedCase): DecisionMoment => ({
  timeUs: dateRedelivery(message).timeUs,
  because: (message.republished?.basis ? message.republished.record : message.republished?.because) ?? 0,
});

const delayReplayed: CauseRow<RepeatedCase> = {
  kind: 'delay_replayed',
  identity: ['queue'],
  when: putBackBy('DM-5'),
  at: (message) => getBasis(message)!,
  hazard: 'D-HAZ-3',
  rule: 'DM-5',
  text: ({ queue }) =>
    `The delayed message plugin had not yet recorded on disk that it had routed these messages, so it sent them to ${queue} again after the boot`,
};
/** Rows for messages that a queue or the delayed message plugin sent again, to a classic queue or a quorum queue. */
const sentAgain: DuplicateCauses = [
  delayReplayed,
  {
    kind: 'dead_letter_replayed',
    identity: ['queue', 'source'],
    when: putBackBy('QQ-47'),
    hazard: 'HAZ4-Q-59',
    rule: 'QQ-47',
    text: ({ source, queue }) =>
      `${capitalise(source)} replayed the last seconds of its log, and dead-lettered the same messages to ${queue} again`,
  },
  {
    kind: 'dead_letter_sent_again',
    identity: ['queue', 'source'],
    when: (message) => getBasis(message)?.kind === 'sent_again',
    hazard: 'HAZ-36',
    rule: 'QQ-25',
    text: ({ source, queue }) =>
      `${capitalise(source)} got no confirm for the messages it had dead-lettered to ${queue}, so it sent them again`,
  },
];
/** Rows for messages that a link forwarded twice, unless their publisher had sent them twice. */
const forwardedAgain: DuplicateCauses = [
  {
    kind: 'link_sent_again',
    identity: ['link', 'queue', 'source'],
    when: (message) =>
      !republished(message) &&
      (message.id & IdFlag.forwardedAgain) !== 0 &&
      message.forwarded !== null &&
      getBasis(message) === null,
    at: ({ forwarded }) => forwarded!,
    hazard: 'HAZ-36',
    text: ({ link, source, queue }) =>
      `${capitalise(link)} got messages from ${source} again, and forwarded them to ${queue} again`,
  },
];
/** The last row of a table: a link brought the message once, nothing was put back, and its publisher sent it once. */
const joinedByLink: CauseRow<RepeatedCase> = {
  kind: 'link_joined_routes',
  identity: ['link', 'queue', 'source'],
  when: (message) => message.forwarded !== null && message.queues > 1 && arrivedAgain(message),
  at: ({ forwarded }) => ({ timeUs: forwarded!.timeUs, because: 0 }),
  hazard: 'HAZ-100',
  rule: 'BRK-53',
  text: ({ link, source, queue }) =>
    `${capitalise(link)} forwarded messages from ${source} to ${queue}, which also got them by another route`,
};
const refusedElsewhere: DuplicateCauses = [
  {
    kind: 'refused_by_another_queue',
    identity: ['queue', 'target'],
    when: (message) => republished(message) && (message.id & IdFlag.nacked) !== 0 && message.queues > 1,
    at: dateRepublish,
    hazard: 'HAZ-69',
    rule: 'MIR-30',
    text: ({ queue, target }) =>
      `Messages ${target === '' ? 'for several queues' : `that queue "${target}" had not accepted`} were nacked and republished, so ${queue} delivered further copies`,
  },
];
/** Rows for consumers whose channel or connection the broker ended, because it timed out. */
const givenUpByBroker: DuplicateCauses = [
  {
    kind: 'acked_too_late',
    identity: ['other', 'queue'],
    chain: { dependsOn: 'prefetch' },
    when: (message) => putBackBy('MIR-40', 'BRK-36')(message) && findGivenUp(message)?.rule === 'BRK-35',
    hazard: 'HAZ-38',
    rule: 'BRK-35',
    text: ({ other, queue, consumerWords }) =>
      `A consumer of ${queue} did not acknowledge its deliveries within consumer_timeout, so ${other} closed the ${consumerWords.channel} and the messages were redelivered`,
    covers: 'consumer_timeout',
  },
  {
    kind: 'consumer_taken_for_dead',
    identity: ['other', 'queue'],
    chain: { dependsOn: 'prefetch' },
    when: (message) => putBackBy('MIR-40', 'BRK-36')(message) && findGivenUp(message) !== null,
    hazard: 'HAZ-38',
    rule: (message) => findGivenUp(message)!.rule,
    text: ({ other, queue }) =>
      `${other} considered a consumer of ${queue} dead, so its unacknowledged messages were requeued`,
  },
];
const ackedOnNewChannel: DuplicateCauses = [
  {
    kind: 'acked_on_new_channel',
    identity: ['queue'],
    chain: { follows: 'channel_loss' },
    when: (message) => putBackBy('MIR-40', 'BRK-36')(message) && followsStaleAnswer(message),
    hazard: 'HAZ-30',
    text: ({ queue }) =>
      `A consumer of ${queue} used the delivery tags of a closed channel on its new one, so the broker closed that too and requeued its messages`,
  },
];
const publishedAgain: DuplicateCauses = [
  { ...publishedAfterTimeout, when: timedOut, at: dateRepublish },
  {
    ...words.published_again,
    when: republished,
    at: dateRepublish,
  },
];

const ofClassic: DuplicateCauses = [
  ...sentAgain,
  ...forwardedAgain,
  {
    ...words.refused_with_requeue,
    when: putBackBy('BRK-32', 'BRK-31'),
    at: dateRejection,
    rule: 'BRK-32',
  },
  ...refusedElsewhere,
  {
    ...words.dead_letter_returned,
    when: (message) => cameBack(message) && arrivedAgain(message),
    at: dateRedelivery,
  },
  {
    kind: 'unpaired_copies',
    identity: ['node', 'queue'],
    when: (message) =>
      !republished(message) &&
      (message.copy & CopyFlag.storedAgain) !== 0 &&
      hadState(message, Again.promoted),
    at: dateRedelivery,
    hazard: 'HAZ-37',
    rule: 'MIR-38',
    text: ({ node, queue }) =>
      `${node} became the leader of ${queue} without knowing that these messages had already been consumed`,
    covers: 'promotion',
  },
  {
    ...publishedAfterTimeout,
    when: (message) => timedOut(message) && arrivedAgain(message),
    at: dateRepublish,
  },
  {
    ...words.published_again,
    when: (message) => republished(message) && arrivedAgain(message),
    at: dateRepublish,
  },
  {
    kind: 'both_led',
    identity: ['holders', 'queue'],
    when: (message) => otherLeader(message) && hadState(message, Again.bothLead),
    at: dateSplitLeadership,
    hazard: 'HAZ-12',
    rule: 'MIR-48',
    text: ({ holders, queue }) => `${list(holders)} both led ${queue}, and each delivered these messages`,
  },
  {
    kind: 'acked_on_paused',
    identity: ['node', 'other', 'queue'],
    when: (message) => otherLeader(message) && hadState(message, Again.otherPaused),
    at: datePause,
    hazard: 'HAZ-14',
    rule: 'MIR-41',
    text: ({ other, node, queue }) =>
      `${node} had no acknowledgement for messages of ${queue} that ${other} had delivered before it paused, and redelivered them`,
  },
  {
    ...words.took_over,
    when: (message) => otherLeader(message) || putBackBy('MIR-33', 'MIR-34', 'MIR-41')(message),
  },
  ...givenUpByBroker,
  ...ackedOnNewChannel,
  {
    ...words.channel_lost,
    kind: 'consumer_unreachable',
    identity: ['node', 'other', 'queue'],
    when: (message) => findUnreachableHost(message) !== undefined,
    text: ({ node, other, queue }) =>
      `${node} lost contact with a consumer of ${queue} on ${other}, and requeued its unacknowledged messages`,
  },
  { ...words.channel_lost, when: putBackBy('MIR-40', 'BRK-36') },
  {
    kind: 'recovered',
    identity: ['node', 'queue'],
    when: (message) => (message.copy & CopyFlag.recovered) !== 0 && !hadState(message, Again.promoted),
    at: dateRedelivery,
    hazard: 'HAZ-33',
    rule: 'BRK-26',
    text: ({ node, queue }) =>
      `${node} had recovered ${queue} from disk without acknowledgements for these messages, and redelivered them`,
  },
  {
    ...words.took_over,
    when: (message) => hadState(message, Again.promoted),
    at: dateRedelivery,
  },
  ...publishedAgain,
  joinedByLink,
];

const ofQuorum: DuplicateCauses = [
  ...sentAgain,
  ...forwardedAgain,
  {
    ...words.refused_with_requeue,
    when: putBackBy('QQ-22', 'QQ-23', 'Q4-26'),
    at: dateRejection,
  },
  {
    kind: 'consumer_suspected',
    identity: ['queue'],
    chain: { dependsOn: 'prefetch' },
    when: putBackBy('QQ-20', 'Q4-32'),
    hazard: 'HAZ-35',
    text: ({ queue }) =>
      `${capitalise(queue)} lost contact with a consumer's node and requeued that consumer's unacknowledged messages`,
  },
  {
    kind: 'held_too_long',
    identity: ['queue'],
    chain: { dependsOn: 'prefetch' },
    when: putBackBy('Q4-30'),
    hazard: 'HAZ-38',
    rule: 'Q4-30',
    text: ({ queue }) =>
      `A consumer of ${queue} did not acknowledge its deliveries within the consumer timeout, so they were requeued`,
  },
  ...givenUpByBroker,
  ...ackedOnNewChannel,
  {
    kind: 'channel_gone',
    identity: ['queue'],
    chain: { follows: 'channel_loss', dependsOn: 'prefetch' },
    when: putBackBy('BRK-36'),
    hazard: 'HAZ-30',
    rule: 'BRK-36',
    text: ({ queue, consumerWords }) =>
      `A consumer of ${queue} lost its ${consumerWords.channel}, so its unacknowledged messages were requeued`,
  },
  {
    ...words.dead_letter_returned,
    when: cameBack,
  },
  ...refusedElsewhere,
  ...publishedAgain,
  {
    kind: 'former_queue_replayed',
    identity: ['queue'],
    when: (message) => dateRedelivery(message).timeUs >= (message.queue.formerBackUs ?? Infinity),
    at: ({ queue }) => ({ timeUs: queue.formerBackUs!, because: queue.deletions.at(-1)?.number ?? 0 }),
    hazard: 'HAZ4-Q-1',
    rule: 'Q4-40',
    text: ({ queue }) =>
      `${capitalise(queue)} was declared anew, but a member of the former queue replayed its log into it, including messages that had been consumed`,
  },
  joinedByLink,
];

const findRenumbering = (message: RepeatedCase): DecisionMoment | undefined =>
  message.queue.renumberings.findLast(({ timeUs }) => timeUs <= dateRedelivery(message).timeUs);

const ofStream: DuplicateCauses = [
  {
    kind: 'read_again',
    identity: ['offset', 'client', 'queue'],
    when: ({ again }) => again?.kind === 'jumped',
    at: dateRedelivery,
    hazard: 'HAZ4-Q-26',
    rule: 'S4-11',
    text: ({ client, queue, offset }) =>
      `Consumer "${client}" resubscribed to ${queue} at offset ${offset} and received the same messages again`,
  },
  ...forwardedAgain,
  {
    ...words.dead_letter_returned,
    when: cameBack,
  },
  ...refusedElsewhere,
  ...publishedAgain,
  {
    ...delayReplayed,
    when: ({ id, copy }) => (id & IdFlag.delayed) !== 0 && (copy & CopyFlag.requeued) !== 0,
    at: dateRedelivery,
  },
  {
    kind: 'stored_again_after_resend',
    identity: ['queue'],
    when: (message) => findRenumbering(message) !== undefined,
    at: (message) => findRenumbering(message)!,
    hazard: 'HAZ4-Q-57',
    rule: 'S4-26',
    text: ({ queue }) =>
      `Before RabbitMQ 4.0, a channel that also publishes elsewhere resends to a new leader with sequence numbers that are too high, so ${queue} stored messages that it already had`,
  },
];

const tables = {
  classic: addProtocolRows(ofClassic),
  quorum: addProtocolRows(ofQuorum),
  stream: addProtocolRows(ofStream),
};

export function findRepeatCause(message: RepeatedCase): Cause {
  const { again, forwarded, queue, history } = message;
  const back = getBasis(message);
  return lookUpCause(tables[queue.type], {
    outcome: 'duplicated',
    message,
    history,
    names: {
      node: again?.node ?? '',
      queue: queue.name,
      link: forwarded?.link ?? '',
      source: back?.kind === 'sent_again' ? back.source : (forwarded?.queue ?? ''),
      other: findGivenUp(message)?.node ?? findUnreachableHost(message) ?? again?.earlierNode ?? '',
      holders: again === null ? [] : [again.earlierNode, again.node].toSorted(),
      target: message.republished?.target ?? '',
      refusedBy:
        (back && queue.failedAttempts.findLast(({ timeUs }) => timeUs <= back.timeUs)?.refusedBy) ?? '',
      client: again?.consumer ?? '',
      offset: again?.offset ?? '',
      words: chooseVocabulary([message.publisherProtocol]),
    },
    moment: dateRequeue(message),
    otherwise: words.handed_out_again,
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
    isPublishedAgain ? words.published_again_elsewhere : words.consumer_moved,
    { queue: queue.name, source: former, client },
    { timeUs: move.timeUs, because },
  );
}
