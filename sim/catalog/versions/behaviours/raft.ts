/** The Raft groups of quorum queues, by release. */
import { defineRow, read } from './cell.ts';

export const raft = {
  /** True: a quorum queue handles the end of a channel ahead of that channel's buffered publishes. */
  closeOvertakesPublishes: defineRow({
    rules: ['QQ-31'],
    step: 'close',
    source: 'ra_server:handle_down',
    in: {
      '3.10': read(true, 'ra v2.2.0'),
      '3.11': read(true, 'ra v2.6.3'),
      '3.12': read(true, 'ra v2.6.3'),
      '3.13': read(false, 'ra v2.13.5'),
      '4.0': read(false, 'ra v2.14.0'),
      '4.1': read(false, 'ra v2.16.13'),
      '4.2': read(false, 'ra v2.17.3'),
      '4.3': read(false, 'ra v3.1.10'),
    },
  }),
  /** Number of publishes that a leader writes at once, after acknowledgements and returns. */
  raftBatchSize: defineRow<number>({
    rules: ['QQ-4', 'Q4-6'],
    step: 'confirm',
    source: 'ra_server_proc:FLUSH_COMMANDS_SIZE',
    in: {
      '3.10': read(25, 'ra v2.2.0'),
      '3.11': read(16, 'ra v2.6.3'),
      '3.12': read(16, 'ra v2.6.3'),
      '3.13': read(16, 'ra v2.13.5'),
      '4.0': read(16, 'ra v2.14.0'),
      '4.1': read(16, 'ra v2.16.13'),
      '4.2': read(16, 'ra v2.17.3'),
      '4.3': read(16, 'ra v3.1.10'),
    },
  }),
  /** True: new members vote only when they have all earlier entries. False: they vote at once. */
  newMembersLearn: defineRow({
    rules: ['Q4-4'],
    source: 'rabbit_quorum_queue:add_member',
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
  /** True: a leader refuses to hand its role to a member that does not vote yet. */
  handsOverToVotersOnly: defineRow({
    rules: ['Q4-12'],
    source: 'ra_server:handle_leader',
    in: {
      '3.10': read(false, 'ra v2.2.0'),
      '3.11': read(false, 'ra v2.6.3'),
      '3.12': read(false, 'ra v2.6.3'),
      '3.13': read(false, 'ra v2.13.5'),
      '4.0': read(false, 'ra v2.14.0'),
      '4.1': read(true, 'ra v2.16.13'),
      '4.2': read(true, 'ra v2.17.3'),
      '4.3': read(true, 'ra v3.1.10'),
    },
  }),
  /** True: a follower treats its own last entries as its leader's, without comparing them. */
  trustsOwnLog: defineRow({
    rules: ['QQ-29'],
    step: 'confirm',
    source: 'ra_server:handle_follower',
    in: {
      '3.10': read(true, 'ra v2.2.0'),
      '3.11': read(true, 'ra v2.6.3'),
      '3.12': read(true, 'ra v2.6.3'),
      '3.13': read(true, 'ra v2.13.5'),
      '4.0': read(true, 'ra v2.14.0'),
      '4.1': read(false, 'ra v2.16.13'),
      '4.2': read(false, 'ra v2.17.3'),
      '4.3': read(false, 'ra v3.1.10'),
    },
  }),
  /**
   * True: members of a deleted group are taken for members of the next group of that name. False: they are told apart.
   */
  confusesGroupsOfOneName: defineRow({
    rules: ['Q4-40'],
    source: 'ra_server:process_pre_vote',
    in: {
      '3.10': read(true, 'ra v2.2.0'),
      '3.11': read(true, 'ra v2.6.3'),
      '3.12': read(true, 'ra v2.6.3'),
      '3.13': read(true, 'ra v2.13.5'),
      '4.0': read(true, 'ra v2.14.0'),
      '4.1': read(true, 'ra v2.16.13'),
      '4.2': read(true, 'ra v2.17.3'),
      '4.3': read(true, 'ra v3.1.10'),
    },
  }),
  /** True: a booting node takes the log of a deleted queue for that of the next queue of that name. */
  keepsFormerLogs: defineRow({
    rules: ['Q4-40'],
    source: 'rabbit_quorum_queue:recover',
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
  /** A member that is only in the record, as after a failed declaration, waits for a leader or stands for election. */
  memberWithoutLog: defineRow<'waits' | 'stands'>({
    rules: ['QQ-27'],
    source: 'rabbit_quorum_queue:recover',
    in: {
      '3.10': read('waits', 'v3.10.8'),
      '3.11': read('waits', 'v3.11.28'),
      '3.12': read('waits', 'v3.12.14'),
      '3.13': read('waits', 'v3.13.7'),
      '4.0': read('waits', 'v4.0.5'),
      '4.1': read('waits', 'v4.1.8'),
      '4.2': read('waits', 'v4.2.9'),
      '4.3': read('stands', 'v4.3.5'),
    },
  }),
  /** True: a node in maintenance waits for the successors of the leaders that it has stopped. */
  drainAwaitsElections: defineRow({
    rules: ['Q4-12', 'BRK-56'],
    source:
      'rabbit_maintenance:transfer_leadership_of_quorum_queues, rabbit_quorum_queue:transfer_leadership',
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
  /** True: a leader refuses to hand its role to a member to which it has not sent all entries. */
  handsOverToCurrentOnly: defineRow({
    rules: ['Q4-12'],
    source: 'ra_server:handle_leader',
    in: {
      '3.10': read(false, 'ra v2.2.0'),
      '3.11': read(false, 'ra v2.6.3'),
      '3.12': read(false, 'ra v2.6.3'),
      '3.13': read(false, 'ra v2.13.5'),
      '4.0': read(false, 'ra v2.14.0'),
      '4.1': read(false, 'ra v2.16.13'),
      '4.2': read(false, 'ra v2.17.3'),
      '4.3': read(true, 'ra v3.1.10'),
    },
  }),
  /** True: a new leader ticks at once. False: after 5 s. */
  ticksWhenElected: defineRow({
    rules: ['QQ-46'],
    source: 'ra_server_proc:candidate',
    in: {
      '3.10': read(false, 'ra v2.2.0'),
      '3.11': read(false, 'ra v2.6.3'),
      '3.12': read(false, 'ra v2.6.3'),
      '3.13': read(false, 'ra v2.13.5'),
      '4.0': read(false, 'ra v2.14.0'),
      '4.1': read(true, 'ra v2.16.13'),
      '4.2': read(true, 'ra v2.17.3'),
      '4.3': read(true, 'ra v3.1.10'),
    },
  }),
  /** True: a leader writes its members into the queue's record at each tick. */
  repairsRecordedMembers: defineRow({
    rules: ['QQ-49'],
    source: 'rabbit_quorum_queue:handle_tick',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7', { before: { patch: 4, value: false } }),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** How long a change of the members waits for a leader, except that of `add_member`. */
  memberChangeTimeoutUs: defineRow<number>({
    rules: ['QQ-49'],
    source: 'rabbit_quorum_queue:MEMBER_CHANGE_TIMEOUT',
    in: {
      '3.10': read(5_000_000, 'v3.10.8'),
      '3.11': read(5_000_000, 'v3.11.28'),
      '3.12': read(5_000_000, 'v3.12.14'),
      '3.13': read(20_000_000, 'v3.13.7', { before: { patch: 2, value: 5_000_000 } }),
      '4.0': read(20_000_000, 'v4.0.5'),
      '4.1': read(20_000_000, 'v4.1.8'),
      '4.2': read(20_000_000, 'v4.2.9'),
      '4.3': read(20_000_000, 'v4.3.5'),
    },
  }),
  /** True: the deletion of a quorum queue begins with its bindings. */
  unbindsBeforeDeleting: defineRow({
    rules: ['QQ-52'],
    source: 'rabbit_quorum_queue:delete',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9', { before: { patch: 5, value: false } }),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** Log entries after which an empty queue takes its snapshot early. Null: it does not. */
  earlySnapshotEntries: defineRow<number | null>({
    rules: ['QQ-56', 'DSK-7'],
    source: 'rabbit_fifo:do_checkpoints',
    in: {
      '3.10': read(null, 'v3.10.8'),
      '3.11': read(null, 'v3.11.28'),
      '3.12': read(null, 'v3.12.14'),
      '3.13': read(null, 'v3.13.7'),
      '4.0': read(null, 'v4.0.5', { since: { patch: 8, value: 32 } }),
      '4.1': read(32, 'v4.1.8'),
      '4.2': read(32, 'v4.2.9'),
      '4.3': read(null, 'v4.3.5'),
    },
  }),
  /** True: a member keeps the commands that arrive during a transfer of leadership. False: it drops them. */
  postponesCommands: defineRow({
    rules: ['QQ-57'],
    source: 'ra_server_proc:await_condition',
    in: {
      '3.10': read(false, 'ra v2.2.0'),
      '3.11': read(false, 'ra v2.6.3'),
      '3.12': read(false, 'ra v2.6.3'),
      '3.13': read(true, 'ra v2.13.5', { before: { patch: 2, value: false } }),
      '4.0': read(true, 'ra v2.14.0'),
      '4.1': read(true, 'ra v2.16.13'),
      '4.2': read(true, 'ra v2.17.3'),
      '4.3': read(true, 'ra v3.1.10'),
    },
  }),
  /** How long a rebalance waits for the new leader of each queue. */
  successorTimeoutUs: defineRow<number>({
    rules: ['QQ-58'],
    source: 'rabbit_quorum_queue:transfer_leadership, rabbit_queue_type_ra:transfer_leadership',
    in: {
      '3.10': read(5_000_000, 'v3.10.8'),
      '3.11': read(5_000_000, 'v3.11.28'),
      '3.12': read(5_000_000, 'v3.12.14'),
      '3.13': read(5_000_000, 'v3.13.7'),
      '4.0': read(5_000_000, 'v4.0.5'),
      '4.1': read(5_000_000, 'v4.1.8'),
      '4.2': read(30_000_000, 'v4.2.9'),
      '4.3': read(60_000_000, 'v4.3.5'),
    },
  }),
};
