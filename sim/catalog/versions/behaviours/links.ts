/** Shovels and federation. */
import { defineRow, read } from './cell.ts';

export const links = {
  /** True: the `queue-type` of an upstream, by default classic, is the type of a federated exchange's queue there. */
  upstreamsHaveQueueType: defineRow({
    rules: ['BRK-54'],
    source: 'rabbit_federation_exchange_link:consume_from_upstream_queue',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7', { before: { patch: 1, value: false } }),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: a connection within a node gets `connection.blocked` during an alarm, which only shovels heed. */
  blocksDirectConnections: defineRow({
    rules: ['BRK-60'],
    source: 'rabbit_direct:connect1',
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
  /** True: a shovel publishes nothing while its destination reports `connection.blocked`. */
  shovelsPauseWhenBlocked: defineRow({
    rules: ['BRK-85'],
    source: 'rabbit_amqp091_shovel:init_dest',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28', { before: { patch: 3, value: false } }),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: an `on-publish` shovel needs credit from its destination connection. */
  shovelsUseCreditFlow: defineRow({
    rules: ['BRK-85'],
    source: 'rabbit_amqp091_shovel:publish',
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
  /** True: draining a node restarts the federation links that run on it. */
  drainRestartsFederation: defineRow({
    rules: ['BRK-86'],
    source: 'rabbit_maintenance:drain',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8', { before: { patch: 8, value: false } }),
      '4.2': read(true, 'v4.2.9', { before: { patch: 3, value: false } }),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: a stopping node ends its exchange links while they can still delete their upstream queues. */
  stopDeletesUpstreamQueues: defineRow({
    rules: ['BRK-89'],
    source: 'rabbit_federation_app:prep_stop, rabbit_exchange_federation_app:prep_stop',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8', { before: { patch: 8, value: false } }),
      '4.2': read(true, 'v4.2.9', { before: { patch: 3, value: false } }),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: a stopping shovel waits for each channel to close before it closes the connection. */
  shovelsCloseChannelsFirst: defineRow({
    rules: ['BRK-93'],
    source: 'rabbit_amqp091_shovel:close_dest',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9', { before: { patch: 5, value: false } }),
      '4.3': read(true, 'v4.3.5', { since: { patch: 8, value: false } }),
      '4.4': read(false, 'v4.4.2', { before: { patch: 1, value: true } }),
    },
  }),
  /** True: the supervisor of links survives a failed takeover, and starts orphaned links later. */
  reconcilesLinks: defineRow({
    rules: ['BRK-94', 'BRK-95'],
    source: 'mirrored_supervisor:reconcile_children',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5', { before: { patch: 3, value: false } }),
    },
  }),
  /** True: a shovel with `src-delete-after` restarts after any failure. False: only after a crash. */
  selfDeletingShovelsReconnect: defineRow({
    rules: ['BRK-87'],
    source: 'rabbit_shovel_dyn_worker_sup:init',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5', { before: { patch: 5, value: false } }),
    },
  }),
  /** True: `src-predeclared` and `dest-predeclared` keep a shovel from declaring a missing queue. */
  shovelsHavePredeclared: defineRow({
    rules: ['BRK-53'],
    source: 'rabbit_shovel_parameters:check_queue, rabbit_amqp091_shovel:check_queue',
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
  /** True: `src-consumer-name` sets a shovel's consumer tag. */
  shovelsHaveConsumerName: defineRow({
    rules: ['BRK-53'],
    source: 'rabbit_amqp091_shovel:parse_source',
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
  /** True: a shovel returns a refused message as a failed delivery. False: it returns it with `basic.nack`. */
  shovelsFailRefusedMessages: defineRow({
    rules: ['V44-1'],
    source: 'rabbit_amqp091_shovel:nack',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.6', { since: { patch: 7, value: true } }),
      '4.4': read(true, 'v4.4.2'),
    },
  }),
};
