/** Classic and mirrored queues, by release. */
import { assumed, defineRow, read, recorded } from './cell.ts';

export const classicQueues = {
  /** True: classic queues can have copies on other nodes. */
  mirrorsQueues: defineRow({
    rules: ['MIR-1', 'C4-1'],
    step: 'publish',
    source: 'rabbit_mirror_queue_slave:promote_me',
    in: {
      '3.10': read(true, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: no operation is tried on a queue whose record says that it is stopped. */
  skipsStoppedQueues: defineRow({
    rules: ['C4-27'],
    source: 'rabbit_amqqueue:with',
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
  /** The queues whose retried removal from Khepri also removes a successor of the same name. */
  queuesRemovedByName: defineRow<'none' | 'non_exclusive' | 'all'>({
    rules: ['K-39'],
    source: 'rabbit_amqqueue_process:infinite_internal_delete, rabbit_amqqueue:internal_delete',
    in: {
      '3.10': read('none', 'v3.10.8'),
      '3.11': read('none', 'v3.11.28'),
      '3.12': read('none', 'v3.12.14'),
      '3.13': read('none', 'v3.13.7'),
      '4.0': read('none', 'v4.0.5'),
      '4.1': read('none', 'v4.1.8'),
      '4.2': read('non_exclusive', 'v4.2.9', { before: { patch: 3, value: 'all' } }),
      '4.3': read('non_exclusive', 'v4.3.5'),
    },
  }),
  /** True: when a peer is announced, its transient queues are deleted from Khepri unless it answers in time. */
  deletesSilentTransientQueues: defineRow({
    rules: ['K-40'],
    source: 'rabbit_amqqueue:on_node_up',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: policies of operators can mirror queues, too. */
  operatorsMirrorQueues: defineRow({
    rules: ['CLU-31'],
    source: 'rabbit_mirror_queue_misc:merge_policy_value',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28', { before: { patch: 10, value: false } }),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: policies of operators can set `queue-version`. */
  operatorsSetQueueVersion: defineRow({
    rules: ['CLU-31'],
    source: 'rabbit_policies:register',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28', { before: { patch: 24, value: false } }),
      '3.12': read(true, 'v3.12.14', { before: { patch: 7, value: false } }),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: policies of operators can set `overflow`. */
  operatorsSetOverflow: defineRow({
    rules: ['CLU-31'],
    source: 'rabbit_policies:register',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14', { before: { patch: 7, value: false } }),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: policies of operators can set `target-group-size`. */
  operatorsSetGroupSize: defineRow({
    rules: ['CLU-31'],
    source: 'rabbit_quorum_queue:merge_policy_value',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: a promoted mirror tells the other mirrors which messages it has requeued. */
  promotionRequeuesOnMirrors: defineRow({
    rules: ['MIR-59'],
    source: 'rabbit_mirror_queue_master:promote_backing_queue_state',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: mirrors handle all copies in the order of their arrival. False: copies from the ring go first. */
  mirrorsKeepOrder: defineRow({
    rules: ['MIR-11'],
    step: 'publish',
    source: 'rabbit_mirror_queue_slave:prioritise_cast',
    in: {
      '3.10': read(false, 'v3.10.8', { since: { patch: 14, value: true } }),
      '3.11': read(true, 'v3.11.28', { before: { patch: 4, value: false } }),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: a publish costs one credit for a mirror, instead of two. */
  mirrorsCostOneCredit: defineRow({
    rules: ['MIR-47'],
    step: 'publish',
    source: 'rabbit_classic_queue:deliver',
    in: {
      '3.10': read(false, 'v3.10.8', { since: { patch: 10, value: true } }),
      '3.11': read(true, 'v3.11.28', { before: { patch: 2, value: false } }),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: every cast to a queue on another node needs a delegate, so a new channel first waits for that node. */
  delegatesEveryCast: defineRow({
    rules: ['V40-7', 'NET-13'],
    step: 'publish',
    source: 'delegate:invoke_no_result',
    in: {
      '3.10': read(false, 'v3.10.8', { since: { patch: 10, value: true } }),
      '3.11': read(true, 'v3.11.28', { before: { patch: 2, value: false } }),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: Mnesia keeps a durable classic queue on record while its node is away. Khepri always does. */
  keepsLostQueues: defineRow({
    rules: ['V40-1', 'BRK-14'],
    step: 'publish',
    source: 'rabbit_amqqueue:on_node_down',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9', { onMnesia: true }),
      '4.3': read(false, 'v4.3.5', { onMnesia: true }),
    },
  }),
  /** True: consumers of a lost leader are cancelled. False: their channel subscribes again for them. */
  cancelsLostConsumers: defineRow({
    rules: ['C4-11', 'MIR-43'],
    step: 'consume',
    source: 'rabbit_channel:handle_consuming_queue_down_or_eol',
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
  /** True: with Khepri, too, nodes delete the transient queues of a node that they have lost. */
  deletesLostTransientQueues: defineRow({
    rules: ['V40-6'],
    step: 'close',
    source: 'rabbit_amqqueue:on_node_down',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /**
   * The storage format of classic queues (`x-queue-version`). Version 1 confirms a message when it is on the disk,
   * version 2 when the operating system has it.
   */
  classicStorage: defineRow<1 | 2>({
    rules: ['C4-4', 'BRK-22'],
    step: 'confirm',
    source: 'rabbit_variable_queue:queue_version',
    in: {
      '3.10': read(1, 'v3.10.8'),
      '3.11': read(1, 'v3.11.28'),
      '3.12': read(1, 'v3.12.14'),
      '3.13': read(1, 'v3.13.7'),
      '4.0': read(2, 'v4.0.5'),
      '4.1': read(2, 'v4.1.8'),
      '4.2': read(2, 'v4.2.9'),
      '4.3': read(2, 'v4.3.5'),
    },
  }),
  /** True: the shared store of large messages syncs them to disk before they are confirmed. */
  syncsMessageStore: defineRow({
    rules: ['BRK-88'],
    source: 'rabbit_msg_store:internal_sync',
    in: {
      '3.10': read(true, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: classic queues can no longer use the first storage format (`x-queue-version: 1`, C4-24). */
  refusesFirstStorage: defineRow({
    rules: ['C4-24'],
    source: 'rabbit_amqqueue:check_queue_version',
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
  /** True: `x-queue-mode` may have any value, since no queue has modes any more. */
  ignoresQueueModes: defineRow({
    rules: ['BRK-51'],
    source: 'rabbit_amqqueue:declare_args',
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
  /** True: classic queues flag each message as redelivered, and count its failed deliveries. */
  classicQueuesCountFailures: defineRow({
    rules: ['C4-7', 'BRK-68'],
    source: 'rabbit_variable_queue:maybe_inc_delivery_count',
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
   * True: a purged classic queue recovers from its next clean shutdown as from a crash. 4.2.9 has a fix, but the model
   * follows the patches before it.
   */
  purgeLosesRecoveryTerms: defineRow({
    rules: ['BRK-71'],
    in: {
      '3.10': assumed(false, '4.3'),
      '3.11': assumed(false, '4.3'),
      '3.12': assumed(false, '4.3'),
      '3.13': assumed(false, '4.3'),
      '4.0': assumed(true, '4.1'),
      '4.1': recorded(true, 'BRK-71 purge before a restart'),
      '4.2': assumed(true, '4.1'),
      '4.3': recorded(false, 'BRK-71 purge before a restart'),
    },
  }),
  /** True: a classic queue crashes if a new message can be delivered while older ones are ready. */
  crashesWhenOvertaken: defineRow({
    rules: ['BRK-38'],
    source: 'rabbit_amqqueue_process:attempt_delivery',
    in: {
      '3.10': read(true, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: after a cancel, a classic queue hands its ready messages to the next single active consumer. */
  deliversAfterCancel: defineRow({
    rules: ['BRK-38'],
    in: {
      '3.10': assumed(false, '3.12'),
      '3.11': assumed(false, '3.12'),
      '3.12': recorded(false, 'BRK-38 after a cancel'),
      '3.13': recorded(false, 'BRK-38 after a cancel'),
      '4.0': assumed(true, '4.1'),
      '4.1': recorded(true, 'BRK-38 after a cancel'),
      '4.2': assumed(true, '4.1'),
      '4.3': recorded(true, 'BRK-38 after a cancel'),
    },
  }),
  /** True: classic queues keep only the next message in memory, and leave the others encoded. */
  leavesBacklogEncoded: defineRow({
    rules: ['BRK-69'],
    in: {
      '3.10': recorded(false, 'BRK-69 backlog'),
      '3.11': assumed(false, '3.10'),
      '3.12': recorded(true, 'BRK-69 backlog'),
      '3.13': recorded(false, 'BRK-69 backlog'),
      '4.0': assumed(false, '3.13'),
      '4.1': recorded(false, 'BRK-69 backlog'),
      '4.2': recorded(false, 'BRK-69 backlog'),
      '4.3': recorded(false, 'BRK-69 backlog'),
    },
  }),
  /** True: classic queues write transient messages to disk as soon as they wait behind another message. */
  pagesOutBacklog: defineRow({
    rules: ['BRK-75'],
    source: 'rabbit_variable_queue:publish1',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** A lower `x-max-priority` is raised to this one. */
  lowestMaxPriority: defineRow<number | null>({
    rules: ['BRK-78'],
    source: 'rabbit_priority_queue:priorities',
    in: {
      '3.10': read(null, 'v3.10.8'),
      '3.11': read(null, 'v3.11.28'),
      '3.12': read(null, 'v3.12.14'),
      '3.13': read(1, 'v3.13.7'),
      '4.0': read(1, 'v4.0.5'),
      '4.1': read(1, 'v4.1.8'),
      '4.2': read(1, 'v4.2.9'),
      '4.3': read(1, 'v4.3.5'),
    },
  }),
  /** True: a classic queue that falls behind or is silent blocks its publishers. */
  classicQueuesGrantCredit: defineRow({
    rules: ['BRK-46', 'C4-15', 'MIR-47'],
    step: 'publish',
    source: 'rabbit_channel:init (delivery_flow)',
    in: {
      '3.10': read(true, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5', { before: { patch: 5, value: false } }),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
};
