/** The state machine of quorum queues (`rabbit_fifo`), by release. */
import { assumed, defineRow, read, recorded } from './cell.ts';

export const quorumMachine = {
  /** The version number that RabbitMQ gives to the state machine of its quorum queues. */
  quorumMachine: defineRow<2 | 3 | 5 | 7 | 8>({
    rules: ['U-32'],
    source: 'rabbit_fifo:version',
    in: {
      '3.10': read(2, 'v3.10.8'),
      '3.11': read(3, 'v3.11.28'),
      '3.12': read(3, 'v3.12.14'),
      '3.13': read(3, 'v3.13.7'),
      '4.0': read(5, 'v4.0.5'),
      '4.1': read(7, 'v4.1.8'),
      '4.2': read(7, 'v4.2.9'),
      '4.3': read(8, 'v4.3.5'),
    },
  }),
  /** True: a negative delivery limit means no limit. */
  hasUnlimitedDeliveries: defineRow({
    rules: ['Q4-28'],
    source: 'rabbit_fifo:update_config',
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
  /** True: quorum queues have deadlines, delayed retries and a target size, and count deliveries in two ways. */
  hasTimedQuorumQueues: defineRow({
    rules: ['Q4-29', 'Q4-30', 'Q4-32'],
    step: 'consume',
    source: 'rabbit_fifo:apply_',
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
  /** Order of waiting messages: by arrival, in two bands, or in one band for each priority. */
  quorumPriorities: defineRow<'none' | 'two_bands' | 'all'>({
    rules: ['V40-3', 'Q4-25'],
    source: 'rabbit_fifo:maybe_enqueue',
    in: {
      '3.10': read('none', 'v3.10.8'),
      '3.11': read('none', 'v3.11.28'),
      '3.12': read('none', 'v3.12.14'),
      '3.13': read('none', 'v3.13.7'),
      '4.0': read('two_bands', 'v4.0.5'),
      '4.1': read('two_bands', 'v4.1.8'),
      '4.2': read('two_bands', 'v4.2.9'),
      '4.3': read('all', 'v4.3.5'),
    },
  }),
  /**
   * True if a single active consumer also hands over to one of higher priority when it returns its last message. Until
   * 4.2.0 it only handed over when it settled the message; after a return, deliveries stopped until a consumer came or
   * went (rabbitmq-server issue 14141).
   */
  returnsHandOver: defineRow({
    rules: ['Q4-34'],
    source: 'rabbit_fifo:return',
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
  /** True: when a lost node returns, the leader prompts its publishing channels to send pending commands again. */
  tellsReturned: defineRow({
    rules: ['Q4-16'],
    step: 'close',
    source: 'rabbit_fifo:apply (nodeup)',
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
  /**
   * True: the prompt to send again, in releases that have one, does not reach the publishers of a node that is back.
   */
  forgetsReturnedPublishers: defineRow({
    rules: ['QQ-40'],
    step: 'close',
    source: 'rabbit_fifo:apply (nodeup)',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8', { before: { patch: 5, value: true, bug: 'QQ-40' } }),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True if dead letters carry their failed deliveries along, and a queue goes on counting from there. */
  failuresTravel: defineRow({
    rules: ['V40-5'],
    source: 'rabbit_fifo:maybe_set_msg_delivery_count',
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
  /** True if only failed deliveries count against the delivery limit. False: every return counts. */
  limitsFailures: defineRow({
    rules: ['Q4-28', 'QQ-24'],
    source: 'rabbit_fifo:return_one',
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
  /** True if a purge also removes kept dead letters. */
  purgesDeadLetters: defineRow({
    rules: ['Q4-38'],
    source: 'rabbit_fifo:apply (purge)',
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
  /** True if subscriptions are keyed by their index in the log, and not by their tag. */
  keysConsumersByIndex: defineRow({
    rules: ['QQ-33'],
    source: 'rabbit_fifo:consumer_key_from_id',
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
  /** True if publishers that were refused may go on when the queue's limits are removed. */
  unblocksWithoutLimits: defineRow({
    rules: ['QQ-32'],
    source: 'rabbit_fifo:unblock_enqueuers',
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
  /** True if a byte limit counts the properties of messages, too. */
  limitsPropertyBytes: defineRow({
    rules: ['QQ-36'],
    in: {
      '3.10': recorded(false, 'QQ-36 headers'),
      '3.11': assumed(false, '3.10'),
      '3.12': recorded(false, 'QQ-36 headers'),
      '3.13': recorded(false, 'QQ-36 headers'),
      '4.0': assumed(false, '3.13'),
      '4.1': recorded(false, 'QQ-36 headers'),
      '4.2': recorded(false, 'QQ-36 headers'),
      '4.3': recorded(true, 'QQ-36 headers'),
    },
  }),
  /** True if each returned message updates its consumer's place, and not only one that is dropped. */
  updatesOnEveryReturn: defineRow({
    rules: ['QQ-39'],
    source: 'rabbit_fifo:return_one',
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
  /** True if the log drops messages that have left the queue, although an older one is still in it (Ra 3). */
  compactsLog: defineRow({
    rules: [],
    source: 'rabbit_fifo:live_indexes',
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
  /** True: a quorum queue that drops several messages at once dead-letters the newest first. */
  dropsNewestFirst: defineRow({
    rules: ['QQ-34'],
    in: {
      '3.10': recorded(true, 'QQ-34 requeued overflow'),
      '3.11': assumed(true, '3.10'),
      '3.12': recorded(true, 'QQ-34 requeued overflow'),
      '3.13': recorded(true, 'QQ-34 requeued overflow'),
      '4.0': assumed(true, '3.13'),
      '4.1': recorded(true, 'QQ-34 requeued overflow'),
      '4.2': recorded(false, 'QQ-34 requeued overflow'),
      '4.3': recorded(false, 'QQ-34 requeued overflow'),
    },
  }),
  /** True: an `x-delivery-limit` that is a string switches off the default limit. */
  takesStringAsLimit: defineRow({
    rules: ['QQ-43'],
    in: {
      '3.10': assumed(false, '3.12'),
      '3.11': assumed(false, '3.12'),
      '3.12': recorded(false, 'QQ-43: how often a message returns if the delivery limit is a string'),
      '3.13': assumed(false, '3.12'),
      '4.0': assumed(true, '4.1'),
      '4.1': recorded(true, 'QQ-43: how often a message returns if the delivery limit is a string'),
      '4.2': assumed(false, '4.3'),
      '4.3': recorded(false, 'QQ-43: how often a message returns if the delivery limit is a string'),
    },
  }),
  /** True: when a lost node returns, the leader also prompts the channels that only consume. */
  tellsReturnedConsumers: defineRow({
    rules: ['Q4-16'],
    step: 'consume',
    source: 'rabbit_fifo:apply (nodeup)',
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
  /** True: new settings count as a use of the queue, for `x-expires`. */
  settingsRenewExpiry: defineRow({
    rules: ['QQ-44'],
    source: 'rabbit_fifo:update_config',
    in: {
      '3.10': read(true, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** The settings that a leader compares with the policy at each tick. */
  repairsPolicies: defineRow<'never' | 'all' | 'except_delivery_limit'>({
    rules: ['QQ-45'],
    source: 'rabbit_quorum_queue:maybe_apply_policies',
    in: {
      '3.10': read('never', 'v3.10.8'),
      '3.11': read('never', 'v3.11.28'),
      '3.12': read('never', 'v3.12.14'),
      '3.13': read('never', 'v3.13.7'),
      '4.0': read('all', 'v4.0.5', { before: { patch: 4, value: 'never' } }),
      '4.1': read('except_delivery_limit', 'v4.1.8', { before: { patch: 5, value: 'all' } }),
      '4.2': read('except_delivery_limit', 'v4.2.9'),
      '4.3': read('all', 'v4.3.5'),
    },
  }),
  /** True: the registration of a dead-letter worker ends its predecessor. */
  endsReplacedWorker: defineRow({
    rules: ['QQ-51'],
    source: 'rabbit_fifo_dlx:apply',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
};
