/** Metrics of Raft: the logs of quorum queues, and since Khepri those of the metadata. Followers have them, too. */
import { family, notModelled, type MetricFamily, type Metric } from '../family.ts';
import type { MemberHere } from '../scraped-node.ts';
import { buildQueueLabels } from './queues.ts';

type Names = Readonly<Record<'term' | 'snapshot' | 'applied' | 'committed' | 'written', string>>;

/** The metrics of a member's log, in a family whose names are these. */
function readLogMetrics(
  names: Names,
  types: { readonly term: 'counter'; readonly index: 'counter' | 'gauge' },
): Metric<MemberHere>[] {
  return [
    [names.term, types.term, ({ member }) => member.log.term],
    [names.snapshot, types.index, ({ member }) => member.log.snapshot?.index ?? 0],
    [names.applied, 'gauge', ({ member }) => member.state.lastApplied],
    [names.committed, types.index, ({ member }) => member.state.commitIndex],
    [names.written, types.index, ({ member }) => member.log.lastWritten],
  ];
}

const logs = readLogMetrics(
  {
    term: 'raft_term_total',
    snapshot: 'raft_log_snapshot_index',
    applied: 'raft_log_last_applied_index',
    committed: 'raft_log_commit_index',
    written: 'raft_log_last_written_index',
  },
  { term: 'counter', index: 'gauge' },
);

const groups = readLogMetrics(
  {
    term: 'raft_term',
    snapshot: 'raft_snapshot_index',
    applied: 'raft_last_applied',
    committed: 'raft_commit_index',
    written: 'raft_last_written_index',
  },
  { term: 'counter', index: 'counter' },
);

export const familiesOfRaft: readonly MetricFamily[] = [
  family({
    name: 'ra_metrics',
    in: 'raft_log',
    rows: (node) => node.membersOfQueues,
    labels: ({ queue }) => buildQueueLabels(queue),
    metrics: [...logs, ['raft_entry_commit_latency_seconds', 'gauge', null]],
  }),
  family({
    name: 'ra_metrics',
    in: 'raft',
    at: ['per-object', 'detailed'],
    rows: (node) => node.membersOfQueues,
    labels: ({ queue }) => buildQueueLabels(queue),
    metrics: [
      ...groups,
      ['raft_commit_latency_seconds', 'gauge', null],
      ['raft_num_segments', 'gauge', null],
    ],
  }),
  family({
    in: 'raft',
    rows: (node) => node.memberOfMetadata,
    labels: () => ({ ra_system: 'coordination', module: 'rabbit_khepri' }),
    isNeverSummed: true,
    metrics: [
      ...groups,
      ['raft_last_index', 'counter', ({ member }) => member.log.lastIndex],
      ...raftNotModelled(
        'counter',
        'aer_received_follower aer_received_follower_empty aer_replies_fail aer_replies_success aux_commands batches',
        'bytes_written checkpoint_bytes_written checkpoint_index checkpoints checkpoints_promoted checkpoints_written',
        'command_flushes commands consistent_queries dropped_sends elections entries fetch_term forced_gcs',
        'invalid_reply_mode_commands local_queries major_compaction_segments_compacted',
        'major_compaction_segments_written major_compactions mem_tables minor_compactions msgs_sent',
        'pre_vote_elections read_cache read_closed_mem_tbl read_mem_table read_ops read_segment release_cursors',
        'reserved_1 reserved_2 rpcs_sent segments send_msg_effects_sent snapshot_bytes_written snapshot_installed',
        'snapshots_sent snapshots_written term_and_voted_for_updates wal_files write_ops write_resends writes',
      ),
      ...raftNotModelled(
        'gauge',
        'commit_latency_seconds current_file_size effective_machine_version max_commit_latency_seconds max_file_size',
        'max_num_segments num_segments open_segments',
      ),
    ],
  }),
];

/** Metrics without modelled values, whose names begin with `raft_`. */
function raftNotModelled(type: 'counter' | 'gauge', ...lines: readonly string[]): Metric<MemberHere>[] {
  return notModelled(type, ...lines).map(([name]) => [`raft_${name}`, type, null]);
}
