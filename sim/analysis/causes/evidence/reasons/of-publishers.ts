/**
 * Publishes that are refused, or never confirmed. For example, a queue with `overflow: reject-publish` has reached its
 * length limit, so its publishers get nacks: `full`.
 */
import { findDialect } from '../../../result/dialects.ts';
import { type ClientProtocols, defineReason } from './reason-row.ts';

export const reasonsOfPublishers = {
  full: defineReason<{ queue: string }>({
    cites: ['HAZ-66', 'BRK-41'],
    say: ({ queue }) => `Queue "${queue}" reached its length limit and rejected new messages`,
  }),
  refusesPublishes: defineReason<{ node: string; protocols: ClientProtocols }>({
    cites: ['HAZ-62', 'QQ-10'],
    identity: ({ node, protocols }) => [node, findDialect(protocols)],
    say: ({ node, protocols }, { chooseVocabulary }) => {
      const { nacks } = chooseVocabulary(protocols);
      return `${node} looks for a quorum queue's leader on the node where it last saw it, and ${nacks} publishes while that node is unavailable`;
    },
  }),
  registersElsewhere: defineReason<{
    publisher: string;
    protocols: ClientProtocols;
    awaited: string;
    queue: string;
  }>({
    cites: ['', 'QQ-55'],
    say: ({ publisher, protocols, awaited, queue }, { chooseVocabulary, nameQueue }) => {
      const blocked = `The ${chooseVocabulary(protocols).channel} of "${publisher}" was blocked until it could register with ${nameQueue(awaited, 'quorum')}`;
      // A message that the channel has not routed yet has no queue.
      return queue === '' ? blocked : `${blocked}, which also held up its messages for "${queue}"`;
    },
  }),
  commandLost: defineReason<{ queue: string; protocols: ClientProtocols }>({
    cites: ['HAZ-50', 'QQ-13'],
    neverConfirms: true,
    identity: ({ queue, protocols }) => [queue, findDialect(protocols)],
    say: ({ queue, protocols }, { chooseVocabulary }) => {
      const { channel } = chooseVocabulary(protocols);
      return `A publish was lost on its way to the leader of queue "${queue}". The ${channel} does not know that it must resend it`;
    },
  }),
  waitsForOldLeader: defineReason<{ queue: string; client: string; protocols: ClientProtocols }>({
    cites: ['HAZ-77', 'QQ-30'],
    neverConfirms: true,
    say: ({ queue, client, protocols }, { chooseVocabulary }) =>
      `Client "${client}" has a ${chooseVocabulary(protocols).channel} that still waits for the old leader of queue "${queue}", and does not look for the new one`,
  }),
  confirmsWithheld: defineReason<{ node: string }>({
    cites: ['', 'K-30'],
    say: ({ node }) =>
      `${node} was in a minority, where pause_minority withholds all confirms, although with Khepri no node pauses`,
  }),
  mirrorNeverConfirms: defineReason<{ node: string; queue: string }>({
    cites: ['HAZ-49', 'MIR-38'],
    neverConfirms: true,
    say: ({ node, queue }) =>
      `The cluster is still partitioned, and ${node} confirms a message only once every mirror of queue "${queue}" that it sent the message to has confirmed it`,
  }),
  writerMoved: defineReason<{ queue: string }>({
    cites: ['HAZ4-Q-41', 'S4-8'],
    neverConfirms: true,
    say: ({ queue }) =>
      `A channel missed a leader change in stream "${queue}" and kept publishing to the old leader`,
  }),
  deletedWriter: defineReason<{ queue: string }>({
    cites: ['HAZ4-Q-60', 'S4-38'],
    say: ({ queue }) =>
      `Stream "${queue}" was redeclared, but a channel kept publishing to the deleted leader`,
  }),
  resendNeverConfirmed: defineReason<{ queue: string }>({
    cites: ['HAZ4-Q-57', 'S4-26'],
    say: ({ queue }) =>
      `A channel resent messages to the new leader of stream "${queue}" with the wrong sequence numbers, so they are never confirmed`,
  }),
};
