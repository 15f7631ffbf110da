/** The channel's part of quorum queues, by release. */
import { defineRow, read } from './cell.ts';

export const quorumClients = {
  /**
   * True if a channel asks the leader's node for its version before it registers as a publisher, and fails if that node
   * is down. False if it does not ask, and waits for the next leader.
   */
  asksLeadersVersion: defineRow({
    rules: ['QQ-10'],
    step: 'publish',
    source: 'rabbit_fifo_client:enqueue',
    in: {
      '3.10': read(true, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14', { before: { patch: 5, value: true } }),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: a publish goes to its queues in descending order of their names. False: in ascending order. */
  servesLastQueueFirst: defineRow({
    rules: ['QQ-55'],
    step: 'publish',
    source: 'rabbit_exchange:route',
    in: {
      '3.10': read(true, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.9'),
      '4.1': read(false, 'v4.1.4'),
      '4.2': read(false, 'v4.2.5'),
      '4.3': read(false, 'v4.3.0'),
    },
  }),
  /** Time after which a slow channel looks for the leader; null: it waits for news of the leader. */
  resendAfterUs: defineRow<number | null>({
    rules: ['QQ-12', 'QQ-30'],
    step: 'confirm',
    source: 'rabbit_fifo_client:enqueue',
    in: {
      '3.10': read(10_000_000, 'v3.10.8'),
      '3.11': read(10_000_000, 'v3.11.28'),
      '3.12': read(10_000_000, 'v3.12.14'),
      '3.13': read(10_000_000, 'v3.13.7'),
      '4.0': read(10_000_000, 'v4.0.5'),
      '4.1': read(null, 'v4.1.8', { before: { patch: 5, value: 10_000_000 } }),
      '4.2': read(null, 'v4.2.9'),
      '4.3': read(null, 'v4.3.5'),
    },
  }),
  /** True if redelivered messages have a header for all deliveries besides the one for failures. */
  tellsAcquiredCount: defineRow({
    rules: ['Q4-27'],
    source: 'rabbit_fifo_client:add_delivery_count_header',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /**
   * True: `basic.get` of a quorum queue adds `x-delivery-count: 0` to a message that was never returned. False: such a
   * message has no count, as with `basic.consume` in every version.
   */
  countsFirstGet: defineRow({
    rules: ['QQ-22'],
    source: 'rabbit_fifo_client:add_delivery_count_header',
    in: {
      '3.10': read(true, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: a node lists the leader that its member of a quorum queue follows. False: the recorded one. */
  listsFollowedLeader: defineRow({
    rules: ['QQ-42'],
    source: 'rabbit_quorum_queue:leader',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /**
   * True: a channel first turns to the leader that its node's member follows. False: to the one in the queue's record,
   * which Mnesia cannot update while a node is silent.
   */
  findsLeaderLocally: defineRow({
    rules: ['Q4-13'],
    step: 'publish',
    source: 'rabbit_quorum_queue:init',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14', { before: { patch: 5, value: false } }),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: a redeclaration asks the followed leader for the message count. False: it asks the recorded one. */
  countsAtFollowedLeader: defineRow({
    rules: ['QQ-28'],
    step: 'declare',
    source: 'rabbit_quorum_queue:stat',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9', { before: { patch: 4, value: false } }),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: a channel sends its pending commands again when another leader than the known one answers. */
  resendsOnNewLeadersAnswer: defineRow({
    rules: ['QQ-12'],
    step: 'confirm',
    source: 'rabbit_fifo_client:handle_ra_event (applied)',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5', { since: { patch: 6, value: true } }),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: without confirms, a channel forgets a publish that the queue skipped because an earlier one is missing. */
  forgetsSkippedPublishes: defineRow({
    rules: ['QQ-13'],
    step: 'publish',
    source: 'rabbit_fifo_client:seq_applied',
    in: {
      '3.10': read(true, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8', { before: { patch: 5, value: true } }),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: a declaration asks the nodes of the future members for their versions, and gives them 1 s. */
  asksMembersVersions: defineRow({
    rules: ['QQ-2'],
    step: 'declare',
    source: 'rabbit_quorum_queue:start_cluster',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** The time that a declaration waits for a queue whose first leader is on another node. */
  remoteStartTimeoutUs: defineRow<number>({
    rules: ['QQ-3'],
    step: 'declare',
    source: 'rabbit_quorum_queue:START_CLUSTER_RPC_TIMEOUT',
    in: {
      '3.10': read(7_000_000, 'v3.10.8'),
      '3.11': read(60_000_000, 'v3.11.28', { before: { patch: 24, value: 7_000_000 } }),
      '3.12': read(60_000_000, 'v3.12.14', { before: { patch: 7, value: 7_000_000 } }),
      '3.13': read(60_000_000, 'v3.13.7'),
      '4.0': read(60_000_000, 'v4.0.5'),
      '4.1': read(60_000_000, 'v4.1.8'),
      '4.2': read(60_000_000, 'v4.2.9'),
      '4.3': read(60_000_000, 'v4.3.5'),
    },
  }),
  /** True: a cancel first sends the consumer's acknowledgements that the channel has held back. */
  cancelSendsHeldAcks: defineRow({
    rules: ['QQ-50'],
    source: 'rabbit_fifo_client:cancel_checkout',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: a request for the missed deliveries of a consumer that is not active fails. False: it finds none. */
  refusesUnknownConsumers: defineRow({
    rules: ['QQ-50'],
    source: 'rabbit_fifo:handle_aux',
    in: {
      '3.10': read(false, 'v3.10.8', { since: { patch: 9, value: true } }),
      '3.11': read(true, 'v3.11.28', { before: { patch: 1, value: false } }),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
};
