/** Streams, by release. */
import { assumed, defineRow, read, recorded } from './cell.ts';

export const streams = {
  /** True: the error for a stream consumer without a prefetch limit puts the queue in quotes. */
  quotesStreamInError: defineRow({
    rules: ['S4-9'],
    source: 'rabbit_stream_queue:consume',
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
  /** True: an invalid `x-stream-offset` closes the channel. False: it crashes the channel. */
  checksStreamOffsets: defineRow({
    rules: ['S4-10'],
    in: {
      '3.10': recorded(false, 'S4-10 invalid offset'),
      '3.11': assumed(false, '3.10'),
      '3.12': recorded(false, 'S4-10 invalid offset'),
      '3.13': recorded(false, 'S4-10 invalid offset'),
      '4.0': assumed(false, '3.13'),
      '4.1': recorded(false, 'S4-10 invalid offset'),
      '4.2': recorded(false, 'S4-10 invalid offset'),
      '4.3': recorded(true, 'S4-10 invalid offset'),
    },
  }),
  /** True: a stream consumer gets the rest of a chunk beyond its prefetch limit. */
  streamsSendWholeChunks: defineRow({
    rules: ['S4-23'],
    source: 'rabbit_stream_queue:stream_entries',
    in: {
      '3.10': recorded(true, 'S4-23 commit'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': recorded(true, 'S4-23 commit'),
      '3.13': recorded(true, 'S4-23 commit'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': recorded(false, 'S4-23 commit'),
      '4.2': recorded(false, 'S4-23 commit'),
      '4.3': recorded(false, 'S4-23 commit'),
    },
  }),
  /** True: any answer to a stream's delivery other than an acknowledgement closes the connection. */
  streamsOnlyTakeAcks: defineRow({
    rules: ['S4-24'],
    source: 'rabbit_stream_queue:settle',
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
  /** True: a stream ignores a message that is dead-lettered to it at most once. */
  streamsIgnoreDeadLetters: defineRow({
    rules: ['S4-25'],
    in: {
      '3.10': recorded(true, 'S4-25 from a classic queue'),
      '3.11': assumed(true, '3.10'),
      '3.12': recorded(false, 'S4-25 from a classic queue'),
      '3.13': assumed(false, '3.12'),
      '4.0': assumed(false, '3.12'),
      '4.1': assumed(false, '3.12'),
      '4.2': assumed(false, '3.12'),
      '4.3': assumed(false, '3.12'),
    },
  }),
  /** True: a channel resends to a new writer under its confirm numbers, instead of the stream's sequence numbers. */
  resendsUnderConfirmNumbers: defineRow({
    rules: ['S4-26'],
    step: 'confirm',
    source: 'rabbit_stream_queue:resend_all',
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
  /** True: `forget_cluster_node` also removes the node from its streams and from their coordinator. */
  forgetsStreamReplicas: defineRow({
    rules: ['S4-27'],
    source: 'ForgetClusterNodeCommand.run',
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
  /** True: a replica can be deleted while its node is down, and is given up once that node has left the cluster. */
  deletesUnreachableReplicas: defineRow({
    rules: ['S4-28'],
    source: 'rabbit_stream_queue:delete_replica, rabbit_stream_coordinator:phase_delete_member',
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
  /** True: the quorum checks include streams. */
  checksStreamQuorum: defineRow({
    rules: ['S4-29'],
    source: 'rabbit_upgrade_preparation:list_with_minimum_quorum_for_cli',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28', { before: { patch: 4, value: false } }),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: the quorum checks include the stream coordinator. */
  checksCoordinatorQuorum: defineRow({
    rules: ['S4-29'],
    source: 'rabbit_upgrade_preparation:endangered_critical_components',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28', { before: { patch: 6, value: false } }),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /**
   * True: `restart_stream` and `rebalance` can move a writer, and any of several equally long logs can win an election.
   */
  movesStreamWriters: defineRow({
    rules: ['S4-30'],
    source: 'rabbit_stream_coordinator:restart_stream, select_leader',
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
  /** True: a node that enters maintenance mode hands over the leadership of the stream coordinator. */
  drainsStreamCoordinator: defineRow({
    rules: ['S4-17'],
    source: 'rabbit_maintenance:transfer_leadership_of_stream_coordinator',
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
  /** True: deleting a running replica cancels consumers. False: those that read from it fall silent. */
  cancelsOnReplicaDeletion: defineRow({
    rules: ['S4-31'],
    source: 'rabbit_stream_coordinator:eval_listener',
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
  /** True: the coordinator asks a new replica in a second call whether it has started. */
  awaitsReplicaStart: defineRow({
    rules: ['S4-32'],
    source: 'osiris_replica:start',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28', { before: { patch: 4, value: false } }),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: a command tries the coordinator's members in the order of their names. False: the local one comes first. */
  asksCoordinatorsByName: defineRow({
    rules: ['S4-33'],
    source: 'rabbit_stream_coordinator:ensure_coordinator_started',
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
  /** True: a redeclaration may give a stream's `x-max-age` in another unit. Null: in no patch of this series. */
  comparesAgesAsDurations: defineRow<boolean | null>({
    rules: ['BRK-81'],
    in: {
      '3.10': assumed(null, '4.2'),
      '3.11': assumed(null, '4.2'),
      '3.12': assumed(null, '4.2'),
      '3.13': assumed(null, '4.2'),
      '4.0': assumed(null, '4.2'),
      '4.1': assumed(null, '4.2'),
      '4.2': recorded(null, 'BRK-81: the same age in another unit, and another age'),
      '4.3': recorded(true, 'BRK-81: the same age in another unit, and another age', {
        before: { patch: 6, value: false, bug: 'BRK-81' },
      }),
    },
  }),
  /** How much of a chunk a reader keeps in memory, if that is more than one message. Null: all of it. */
  streamReadAheadBytes: defineRow<number | null>({
    rules: ['S4-35'],
    source: 'rabbit_stream_queue:stream_entries, osiris_log:iter_read_ahead',
    in: {
      '3.10': read(null, 'v3.10.8'),
      '3.11': read(null, 'v3.11.28'),
      '3.12': read(null, 'v3.12.14'),
      '3.13': read(null, 'v3.13.7'),
      '4.0': read(0, 'v4.0.5'),
      '4.1': read(0, 'v4.1.8'),
      '4.2': read(4096, 'v4.2.9'),
      '4.3': assumed(4096, '4.2'),
    },
  }),
  /** True: a stream keeps its first segment size. False: a member takes that of a later policy when it restarts. */
  fixesStreamSegmentSize: defineRow({
    rules: ['S4-36'],
    source: 'rabbit_stream_coordinator:policy_changed',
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
  /** True: a stream applies `max-age` again an hour after it last did. */
  checksStreamAgeHourly: defineRow({
    rules: ['S4-37'],
    source: 'osiris_retention:schedule',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28', { before: { patch: 4, value: false } }),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': assumed(true, '4.2'),
    },
  }),
  /**
   * True: only the coordinator tells a channel of a new writer. False: it finds a redeclared stream's in the record.
   */
  keepsDeletedStreamWriter: defineRow({
    rules: ['S4-38'],
    source: 'rabbit_stream_queue:update, rabbit_queue_type:get_ctx_with',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28', { before: { patch: 22, value: false } }),
      '3.12': read(true, 'v3.12.14', { before: { patch: 4, value: false } }),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
};
