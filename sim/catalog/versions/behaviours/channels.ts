/** Connections, channels and messages, by release. */
import { assumed, defineRow, read, recorded } from './cell.ts';

export const channels = {
  /** True if the simulator models direct reply-to in this version. RabbitMQ has had it since 3.4. */
  modelsDirectReplies: defineRow({
    rules: ['B4-12'],
    source: 'rabbit_volatile_queue:deliver',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9', { onMnesia: false }),
      '4.3': read(true, 'v4.3.5', { onMnesia: false }),
    },
  }),
  /** The error for an exchange of an unknown type. 503 ends the connection. */
  unknownExchangeTypeCode: defineRow<406 | 503>({
    rules: ['BRK-12'],
    source: 'rabbit_exchange:check_type',
    in: {
      '3.10': read(503, 'v3.10.8'),
      '3.11': read(503, 'v3.11.28'),
      '3.12': read(503, 'v3.12.14'),
      '3.13': read(406, 'v3.13.7'),
      '4.0': read(406, 'v4.0.5'),
      '4.1': read(406, 'v4.1.8'),
      '4.2': read(406, 'v4.2.9'),
      '4.3': read(406, 'v4.3.5'),
    },
  }),
  /** True: a connection's read buffer grows with its traffic. False: it is as large as the kernel's. */
  hasDynamicReadBuffer: defineRow({
    rules: ['NET-28'],
    source: 'rabbit_reader:maybe_resize_buffer',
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
  /** True: clients may log in as the default user without a password (`ANONYMOUS`). */
  hasAnonymousLogin: defineRow({
    rules: [],
    source: 'rabbit_auth_mechanism_anonymous:handle_response',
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
  /** True: a queue can have its own limit for unacknowledged deliveries (`consumer-timeout`), by argument or policy. */
  hasConsumerTimeouts: defineRow({
    rules: ['BRK-35'],
    source: 'rabbit_channel:get_queue_consumer_timeout, rabbit_policies:validate_policy0',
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
  /** True: queues apply `consumer_timeout` themselves, if their type has the timeout. False: channels apply it. */
  queuesTimeConsumers: defineRow({
    rules: ['B4-10'],
    source: 'rabbit_channel:evaluate_consumer_timeout',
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
  /** True: a setting lets clients declare an existing quorum queue as classic. */
  hasRelaxedChecks: defineRow({
    rules: ['BRK-61'],
    source: 'rabbit_amqqueue:equivalence_check_level',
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
  /** True: the node's default queue type is added to a declaration before it is compared with the queue. */
  comparesDefaultType: defineRow({
    rules: ['BRK-61'],
    source: 'rabbit_amqqueue:augment_declare_args',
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
  /** True: a missing queue type is added to the arguments for their checks, even if it is not stored. */
  checksWithQueueType: defineRow({
    rules: ['BRK-67'],
    in: {
      '3.10': assumed(false, '3.12'),
      '3.11': assumed(false, '3.12'),
      '3.12': recorded(false, 'BRK-67 order of arguments'),
      '3.13': recorded(true, 'BRK-67 order of arguments'),
      '4.0': assumed(false, '4.1'),
      '4.1': recorded(false, 'BRK-67 order of arguments'),
      '4.2': recorded(false, 'BRK-67 order of arguments'),
      '4.3': recorded(false, 'BRK-67 order of arguments'),
    },
  }),
  /** True: the `user_id` of a publish is checked after its other properties. False: before them. */
  checksUserIdLast: defineRow({
    rules: ['BRK-67'],
    in: {
      '3.10': assumed(false, '3.13'),
      '3.11': assumed(false, '3.13'),
      '3.12': assumed(false, '3.13'),
      '3.13': recorded(false, 'BRK-67 user ID'),
      '4.0': assumed(true, '4.1'),
      '4.1': recorded(true, 'BRK-67 user ID'),
      '4.2': assumed(true, '4.1'),
      '4.3': assumed(true, '4.1'),
    },
  }),
  /**
   * What a commit does with a publish whose queue was deleted meanwhile: the publish is refused, or the connection is
   * closed. Null: the queue is skipped.
   */
  commitToDeletedQueue: defineRow<'refused' | 'closes' | null>({
    rules: ['BRK-66'],
    in: {
      '3.10': recorded(null, 'BRK-66 classic queue'),
      '3.11': assumed(null, '3.10'),
      '3.12': recorded(null, 'BRK-66 classic queue'),
      '3.13': recorded('refused', 'BRK-66 classic queue'),
      '4.0': assumed('refused', '3.13'),
      '4.1': recorded('refused', 'BRK-66 classic queue'),
      '4.2': recorded('closes', 'BRK-66 classic queue'),
      '4.3': recorded('closes', 'BRK-66 classic queue'),
    },
  }),
  /** True: a channel does not check its state for a queue against the queue's record before it uses it. */
  trustsQueueState: defineRow({
    rules: ['BRK-74'],
    in: {
      '3.10': assumed(false, '3.12'),
      '3.11': assumed(false, '3.12'),
      '3.12': recorded(false, 'BRK-74 consume'),
      '3.13': recorded(false, 'BRK-74 consume'),
      '4.0': assumed(false, '3.13'),
      '4.1': recorded(false, 'BRK-74 consume'),
      '4.2': recorded(true, 'BRK-74 consume'),
      '4.3': recorded(true, 'BRK-74 consume'),
    },
  }),
  /** True: a channel passes `basic.nack` and `basic.reject` on as different operations. */
  tellsNackFromReject: defineRow({
    rules: ['Q4-27', 'BRK-64'],
    source: 'rabbit_channel:settle',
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
  /** True: an error text shows the type of a queue as an Erlang binary. */
  printsTypeAsBinary: defineRow({
    rules: [],
    in: {
      '3.10': recorded(false, 'BRK-12 error texts'),
      '3.11': assumed(false, '3.10'),
      '3.12': recorded(false, 'BRK-12 error texts'),
      '3.13': recorded(false, 'BRK-12 error texts'),
      '4.0': assumed(false, '3.13'),
      '4.1': recorded(false, 'BRK-12 error texts'),
      '4.2': recorded(true, 'BRK-12 error texts'),
      '4.3': recorded(true, 'BRK-12 error texts'),
    },
  }),
  /**
   * True: routing keys and deaths are annotations of a message, and its content stays as published. False: the broker
   * edits the content.
   */
  hasMessageContainers: defineRow({
    rules: ['BRK-63', 'S4-22'],
    source: 'mc:record_death',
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
  /**
   * True: an `x-death` header from a client is passed on, but the broker counts deaths from zero. False: the broker
   * continues the client's counts.
   */
  countsOwnDeaths: defineRow({
    rules: ['B4-13'],
    source: 'mc_amqpl:headers_to_deaths, rabbit_dead_letter:update_x_death_header',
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
  /** True: each new death turns the order of the earlier ones in `x-death` round. False: it stays. */
  turnsDeathsRound: defineRow({
    rules: ['BRK-59'],
    source: 'rabbit_dead_letter:group_by_queue_and_reason',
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
  /** True: a deleted exchange keeps its buckets in the rings of consistent-hash exchanges. */
  keepsStaleBuckets: defineRow({
    rules: ['B4-18'],
    in: {
      '3.10': assumed(false, '3.12'),
      '3.11': assumed(false, '3.12'),
      '3.12': recorded(false, 'B4-18 fixed'),
      '3.13': recorded(false, 'B4-18 fixed'),
      '4.0': assumed(false, '3.13'),
      '4.1': recorded(false, 'B4-18 fixed'),
      '4.2': recorded(false, 'B4-18 fixed'),
      '4.3': recorded(false, 'B4-18 fixed', { before: { patch: 6, value: true, bug: 'B4-18' } }),
    },
  }),
  /** True if the search for a dead-letter cycle goes by the names of the queues, and not by the order of the deaths. */
  sortsDeathsByName: defineRow({
    rules: ['BRK-100'],
    source: 'mc:is_death_cycle',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7', { before: { patch: 3, value: true, bug: 'BRK-100' } }),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
};
