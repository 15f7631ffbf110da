/** Causes of losses that follow from STOMP or AMQP 1.0. Other losses of their clients are those of AMQP 0-9-1. */
import { CopyFlag } from '../../facts/messages/message-flags.ts';
import type { ClientProtocol } from '../../facts/cluster/protocol-history.ts';
import { capitalise } from '../../../output/words/phrases.ts';
import {
  all,
  atEnd,
  atLossOfRecipient,
  cites,
  citedOr,
  endedAs,
  findDeletion,
  gone,
  type LossCauseRows,
  type Test,
} from './lost-case.ts';

const isConsumedBy =
  (fits: (consumer: ClientProtocol) => boolean): Test =>
  ({ history, queue }) =>
    history.protocols.listConsumers(queue?.name ?? '').some((each) => each !== undefined && fits(each));
const isUnacknowledged: Test = ({ copyFlags }) => (copyFlags & CopyFlag.acked) === 0;

export const inStompAndAmqp10: LossCauseRows = [
  {
    kind: 'refused_with_connection',
    identity: ['node'],
    when: all(endedAs('publish_dropped'), cites('SP-3', 'A1-15')),
    hazard: 'P-HAZ-9',
    rule: citedOr('SP-3'),
    text: ({ node, words }) =>
      `These messages ended with the connection to ${node}, without ${words.aConfirm}, and were not sent again`,
  },
  {
    kind: 'refused_with_connection',
    identity: ['node'],
    when: all(endedAs('publish_dropped'), cites('SP-10')),
    hazard: '',
    rule: 'SP-10',
    text: ({ node }) => `${node} discarded these oversized messages`,
  },
  {
    kind: 'sent_on_ended_link',
    identity: ['node'],
    when: all(endedAs('publish_dropped'), cites('A1-6', 'A1-8')),
    hazard: 'HAZ-23',
    rule: citedOr('A1-8'),
    text: ({ node }) => `${node} detached the sender's link, and dropped the messages that were still on it`,
  },
  {
    kind: 'deleted_with_subscription',
    identity: ['queue'],
    when: all(endedAs('destroyed'), cites('SP-11')),
    at: (message) => gone(findDeletion(message) ?? null) ?? atEnd(message),
    hazard: '',
    rule: 'SP-11',
    text: ({ queue }) => `${capitalise(queue)} was deleted with its messages`,
    covers: 'deletion',
  },
  {
    kind: 'settled_when_sent',
    identity: ['queue'],
    when: all(
      endedAs('delivery_lost', 'finished'),
      isUnacknowledged,
      isConsumedBy(({ isAtMostOnce }) => isAtMostOnce),
    ),
    at: atLossOfRecipient,
    hazard: 'HAZ-20',
    rule: 'MIR-42',
    text: ({ queue, consumerWords }) =>
      `A consumer of ${queue} ${consumerWords.autoAcks[0]}, so the broker deletes each message as it sends it. The consumer never processed these messages`,
  },
  {
    kind: 'covered_by_later_ack',
    identity: ['queue'],
    // After a promotion, an acknowledgement may also have hit another message (MIR-39).
    when: all(
      endedAs('finished'),
      isUnacknowledged,
      isConsumedBy(({ name }) => name === 'stomp'),
      ({ queue }) => !queue!.mirrored || queue!.promotions.length === 0,
    ),
    hazard: 'P-HAZ-10',
    rule: 'SP-4',
    text: ({ queue }) =>
      `With ack:client, the ACK of a later message had already removed these messages from ${queue}, and the consumer never finished processing them`,
  },
];
