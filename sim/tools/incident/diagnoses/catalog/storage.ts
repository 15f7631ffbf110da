/** The data directory is damaged, full or not writable. */
import type { DiagnosisFacts, Signature } from '../signature.ts';
import { components } from './components.ts';

const durableStorage =
  'Shut nodes down gracefully, keep the disk from filling up, and use storage that honors fsync.';
const storageEffects = [
  'vhost_down',
  'queue_crashed',
  'queue_unavailable',
  'quorum_replica_crashed',
  'ra_system_failed',
  'node_terminated',
];
const damages = [
  'wal_damaged',
  'segment_damaged',
  'recovery_file_damaged',
  'node_file_damaged',
  'message_store_damaged',
];
/** A path in the data or log directory, or code that works only there. */
const ownFiles =
  /[/\\](?:mnesia|quorum|coordination|msg_stores)\b|[/\\][\w-]+@[\w.-]+|\/(?:lib|log)\/rabbitmq|RabbitMQ[/\\]+(?:db|log)|log file|cannot_log_to_file|mnesia_dir|data directory|\b(?:ra_log\w*|rabbit_(?:msg_store|queue_index|classic_queue_\w+|guid|recovery_terms))[:,]/;
const deniedAccess = [
  /eacces\b/,
  /erofs\b/,
  /failed to open log file at/,
  /cannot_log_to_file/,
  /cannot_create_mnesia_dir/,
  /(?:[Pp]ermission denied|[Rr]ead-only file system)/,
];

function describeDeniedTarget(f: DiagnosisFacts): string {
  const file = f.quoted('file', '');
  const caller = f.value('function', '');
  return `${file && ` to ${file}`}${caller && ` in ${caller}`}${f.aside('reason')}`;
}

export const storageSignatures: readonly Signature[] = [
  {
    kind: 'disk_full',
    label: 'Disk full',
    severity: 'critical',
    formats: [/enospc/, /no space left on device/, /No space left on device/, /edquot/],
    summary: (f) => `${f.node} ran out of disk space, and writes failed`,
    bootFailure: 'its disk is full',
    cause:
      'The volume filled up before the disk alarm could stop publishers, or something else writes to it.',
    fix: 'Grow the volume or remove old logs and crash dumps, then restart the node (not tested). Do not delete files from the data directory: they hold messages.',
    prevention: (f) =>
      `Set "disk_free_limit.absolute" to several gigabytes (the default is 50 MB), and limit queue lengths${f.needs('rabbitmq.conf')}.`,
    explains: [...storageEffects, ...damages, 'mnesia_damaged'],
    endsWith: ['restart'],
    isLimitOfHost: true,
  },
  {
    kind: 'permission_denied',
    label: 'Permissions',
    severity: 'critical',
    formats: deniedAccess,
    onlyIf: ownFiles,
    context: ['file'],
    summary: (f) => `${f.node} was denied access to ${f.quoted('file', 'one of its files')}`,
    bootFailure: (f) => `it has no permission to use ${f.quoted('file', 'its data or log directory')}`,
    cause:
      'The files belong to another user, or the volume is read-only. This happens after running RabbitMQ as root, restoring a backup or mounting a new volume. On Windows, virus scanners lock files.',
    fix: 'Give the user that runs RabbitMQ ownership of its data and log directories ("chown -R"), mount them writable, and restart the node (not tested).',
    prevention: 'Always run RabbitMQ as the same user. On Kubernetes, set runAsUser and fsGroup.',
    explains: [
      ...storageEffects,
      ...damages,
      'plugin_missing',
      'definitions_import_failed',
      'mnesia_damaged',
    ],
    refines: ['access_denied'],
    endsWith: ['restart'],
  },
  {
    kind: 'access_denied',
    label: 'Permissions',
    severity: 'warning',
    formats: deniedAccess,
    unless: ownFiles,
    context: ['file', 'function', 'reason'],
    summary: (f) => `${f.node} was denied access${describeDeniedTarget(f)}`,
    bootFailure: (f) => `it was denied access${describeDeniedTarget(f)}`,
    cause: (f) => {
      if (f.value('file', '') !== '')
        return 'The user that runs RabbitMQ may not use this file, or it is on a read-only mount.';
      const known = 'The operating system refused to open a file or socket. The log does not say which.';
      return f.value('function', '').startsWith('rabbit_peer_discovery_k8s:')
        ? `${known} Kubernetes peer discovery reads the service account token and CA certificate of the pod.`
        : known;
    },
    fix: (f) =>
      `Check that the user that runs RabbitMQ can open ${f.quoted('file', 'the files that this step needs')}, and look for SELinux or AppArmor denials.`,
    prevention: 'Check the owner and mode of mounted files whenever the user or security context changes.',
    explains: [...storageEffects, 'peer_discovery_failed', 'plugin_missing'],
  },
  {
    kind: 'data_missing',
    label: 'Data missing',
    severity: 'critical',
    formats: [
      /bad_config, ?dir,/,
      /file_error, ?"[^"]*(?:mnesia|@|quorum|msg_stores)[^"]*", ?enoent/,
      /could_not_write_file, ?"[^"]*(?:mnesia|@)[^"]*", ?enoent/,
      /cluster_already_initialized_but_tables_empty/,
    ],
    context: ['file'],
    summary: (f) => `${f.node} did not find files of its data directory${f.aside('file')}`,
    bootFailure: (f) => `files are missing from its data directory${f.aside('file')}`,
    cause: 'The directory was deleted, moved or unmounted, or a cleanup job removed files from it.',
    fix: 'Stop the node, and remount or restore the directory. In a cluster with a healthy majority, you can instead rejoin the node empty, which loses the messages of its unreplicated queues.',
    prevention:
      'Keep the data directory on a persistent volume, away from temporary directories and cleanup jobs.',
    explains: [...storageEffects, 'mnesia_damaged'],
    endsWith: ['restart'],
  },
  {
    kind: 'io_error',
    label: 'I/O error',
    severity: 'critical',
    formats: [/(?<reason>eio|estale)\b/],
    summary: (f) => `${f.node} got I/O errors from its storage${f.aside('reason')}`,
    bootFailure: 'its storage returns I/O errors',
    cause: 'The disk is failing, or a network volume was detached.',
    fix: 'Check "dmesg" and the health of the volume. Repair or reattach it, then restart the node (not tested).',
    prevention: 'Use local or block storage rather than NFS, and replicate important queues.',
    explains: [...storageEffects, ...damages, 'mnesia_damaged'],
    endsWith: ['restart'],
  },
  {
    kind: 'wal_damaged',
    label: 'Damaged WAL',
    severity: 'critical',
    formats: [
      /unknown_wal_file_format/,
      /wal_checksum_validation_failure/,
      /WAL(?: in \S+)?: record failed CRC check/,
    ],
    hints: [/ra_log_wal[:,] ?(?:open_existing|recover_\w+|validate_\w+|open_at_first_record)/],
    summary: (f) => `${f.node} cannot read the write-ahead log of its Raft data`,
    bootFailure: 'the write-ahead log (WAL) of its Raft data is damaged',
    cause: 'A ".wal" file was truncated or overwritten, usually by a power loss or a full disk.',
    fix: 'Back up the data directory. If the other nodes have a majority, remove this node from the cluster and rejoin it empty: its classic queues lose their messages. On a single node, move the damaged ".wal" file aside, which loses the recent quorum queue messages or Khepri changes in it.',
    prevention: durableStorage,
    explains: storageEffects,
    endsWith: ['restart'],
    step: 'reading the Raft write-ahead log',
  },
  {
    kind: 'segment_damaged',
    label: 'Damaged replica',
    severity: 'critical',
    formats: [
      /ra_log_segment_(?:crc_check_failure|unexpected_eof)/,
      /crc_failed_for/,
      /corrupt_log, ?gap_between/,
      /invalid_segment_format/,
      /missing_segment_header/,
    ],
    hints: [/ra_log_failed_to_open_segment/],
    codes: ['enoent'],
    context: ['queue', 'vhost'],
    summary: (f) => `the replica of ${f.queue} on ${f.node} crashed on a damaged Raft log segment`,
    bootFailure: 'a Raft log segment is damaged',
    cause: 'A segment file is truncated or fails its checksum, so this replica cannot recover.',
    fix: (f) =>
      `Check with "rabbitmq-queues quorum_status ${f.queueOperands}" that a majority of replicas is healthy. Only then replace this one with "rabbitmq-queues delete_member ${f.queueOperands} NODE" and "add_member" with the same arguments. If it is the only replica, the queue must be deleted, and its messages are lost.`,
    prevention: durableStorage,
    explains: [...storageEffects, 'no_leader'],
    refines: ['quorum_replica_crashed'],
    step: 'opening a Raft log segment',
  },
  {
    kind: 'recovery_file_damaged',
    label: 'Damaged file',
    severity: 'critical',
    formats: [
      /not_a_dets_file, ?"[^"]*recovery\.dets/,
      /format_8_no_longer_supported, ?"[^"]*recovery\.dets/,
      /not_closed, ?"[^"]*recovery\.dets/,
      // The error is one of DETS, and a vhost has no other DETS file, so a truncated path is enough.
      /premature_eof, ?"+[^"]*(?:recovery\.dets|\/msg_st[^".]*(?:\.{3}|"|$))/,
    ],
    context: ['vhost'],
    summary: (f) => `${f.vhost} is down on ${f.node}, because its "recovery.dets" file is damaged`,
    bootFailure: 'a "recovery.dets" file is damaged',
    cause: 'The file was left empty or half-written, usually by a power loss or a full disk.',
    fix: 'Stop the node, back up the data directory, move that "recovery.dets" aside and start again. It holds no messages: RabbitMQ rebuilds its indexes from the message files.',
    prevention: durableStorage,
    refines: ['vhost_down'],
    endsWith: ['vhost_started'],
  },
  {
    kind: 'raft_metadata_damaged',
    label: 'Damaged file',
    severity: 'critical',
    formats: [
      /not_a_dets_file, ?"[^"]*?(?<file>(?:names|meta)\.dets)/,
      /premature_eof, ?"+[^"]*?(?<file>(?:names|meta)\.dets)/,
      /format_8_no_longer_supported, ?"[^"]*?(?<file>(?:names|meta)\.dets)/,
    ],
    bootFailure: (f) => `its Raft metadata file ${f.quoted('file', '')} is damaged`,
    cause: 'The file was left empty or half-written, usually by a power loss or a full disk.',
    fix: 'Back up the data directory. If the other nodes have a majority, remove this node from the cluster and rejoin it empty: its classic queues lose their messages. On a single node, restore a backup, because deleting the file loses its quorum queues or Khepri data.',
    prevention: durableStorage,
    explains: ['ra_system_failed'],
  },
  {
    kind: 'ra_system_failed',
    label: 'Raft storage',
    severity: 'critical',
    formats: [
      /Failed to start Ra system/,
      /failed_to_start_child, ?ra_log_(?:wal|sup|ets|meta|pre_init)/,
      /Ra could not create its data directory/,
      /segment_writer_(?:append_error|segment_write_failure)/,
      /wal_down/,
    ],
    summary: (f) => `the Raft storage of ${f.node} failed or was down`,
    bootFailure: 'it cannot open the Raft storage of its quorum queues or of Khepri',
    cause:
      'Files in the "quorum" or "coordination" directory are unreadable or damaged, or cannot be written.',
    fix: components.raft_storage.check,
    prevention: durableStorage,
    explains: ['quorum_replica_crashed', 'node_terminated'],
    endsWith: ['restart'],
  },
  {
    kind: 'raft_storage_timeout',
    label: 'Raft storage',
    severity: 'critical',
    formats: [/timeout, ?\{gen_batch_server, ?call, ?\[ra_\w*log_(?:meta|wal)/],
    summary: (f) => `a write to the Raft storage of Khepri or quorum queues timed out on ${f.node}`,
    bootFailure: 'a write to the Raft storage of Khepri or quorum queues timed out',
    cause:
      'The write is local and needs no other node, so the disk was most likely too slow, or the node was starved of CPU.',
    fix: 'Check disk latency, IOPS limits and CPU throttling on the host, and start the node again if it is down. Keep the data directory: a timeout does not mean that it is damaged.',
    prevention: 'Give the node dedicated cores and fast storage.',
    explains: ['ra_system_failed', 'quorum_replica_crashed', 'metadata_timeout', 'node_terminated'],
  },
  {
    kind: 'node_file_damaged',
    label: 'Damaged file',
    severity: 'critical',
    formats: [/corrupt_(?:or_missing_)?cluster_(?:status_)?files/],
    hints: [
      /cannot_read_file, ?"[^"]*?(?<file>cluster_nodes\.config|nodes_running_at_shutdown|node-type\.txt)/,
      /rabbit_node_monitor[:,] ?prepare_cluster_status_files/,
      /rabbit_guid[:,] ?update_disk_serial/,
    ],
    codes: ['enoent'],
    bootFailure: (f) => `${f.quoted('file', 'a status file')} in its data directory is damaged or missing`,
    cause: 'The file was left empty or half-written, usually by a power loss or a full disk.',
    fix: 'Back up the data directory. Restore the file ("cluster_nodes.config", "nodes_running_at_shutdown", "rabbit_serial" or the feature flags file) from a backup or a healthy node. These files hold no messages.',
    prevention: durableStorage,
    explains: ['required_feature_flag'],
    step: 'reading a status file in the data directory',
  },
  {
    kind: 'mnesia_damaged',
    label: 'Damaged schema',
    severity: 'critical',
    formats: [
      /not_a_dets_file, ?"[^"]*\.DAT/,
      /format_8_no_longer_supported, ?"[^"]*\.DAT/,
      /premature_eof, ?"+[^"]*\.DAT/,
      /not_a_log_file/,
      /Bad decision log/,
    ],
    hints: [/Cannot open (?:dets|disc) ?(?:table|file)/, /\*\* FATAL \*\* (?!Failed to merge schema)/],
    summary: (f) => `Mnesia on ${f.node} hit a fatal error`,
    bootFailure: 'its Mnesia database is damaged',
    cause:
      'A table or log file of the metadata store is unreadable, usually after a power loss or a full disk.',
    fix: 'Back up the data directory. In a cluster, remove this node and rejoin it empty, which loses the messages of its unreplicated queues. On a single node, restore a backup.',
    prevention: `${durableStorage} Export the definitions regularly.`,
    explains: ['node_terminated'],
    endsWith: ['restart'],
    step: 'an operation of Mnesia',
  },
  {
    kind: 'schema_mismatch',
    label: 'Schema',
    severity: 'critical',
    formats: [/schema_integrity_check_failed/, /schema integrity check failed/, /table_attributes_mismatch/],
    bootFailure: 'its Mnesia schema is not the one that this version expects',
    cause:
      'The data directory was written by another version or under another node name, or its first start was interrupted.',
    fix: 'Start the version and node name that wrote the data, and follow the supported upgrade path. Starting from an empty directory also works, but loses all messages and definitions of this node.',
    prevention: 'Pin the version and the hostname, and never downgrade in place.',
  },
  {
    kind: 'slow_queue_recovery',
    label: 'Slow recovery',
    severity: 'warning',
    // A minute or more.
    formats: [/Recovering \d+ queues of type \w+ took (?<duration_ms>[6-9]\d{4}|\d{6,}) ?ms/],
    summary: (f) =>
      `${f.node} took ${f.value('duration_ms', 'minutes')} to recover the queues of a vhost, which was unavailable on it meanwhile`,
    cause:
      'Recovery takes longer with many queues, long backlogs and slow disks, and much longer after an unclean shutdown.',
    fix: 'Check queue lengths and disk latency, and make sure that no probe or service timeout restarts the node during recovery.',
    prevention: 'Keep queues short, and shut nodes down gracefully.',
  },
  {
    kind: 'message_store_damaged',
    label: 'Message store',
    severity: 'critical',
    formats: [/Per-queue store CRC32 check failed/, /premature_eof, ?"+[^"]*\.(?:rdq|idx|qi|qs)\b/],
    hints: [
      /Failed to start message store of type \w+ for vhost '(?<vhost>[^']*)': (?!the vhost no longer)/,
      /rabbit_queue_index[:,] ?(?:parse_segment_entries|journal_minus_segment1|segment_plus_journal1|action_to_entry)/,
      /rabbit_msg_store[:,] ?(?:read_from_disk|reader_pread\w*|scan_file\w*|scan_data|build_index\w*)/,
    ],
    codes: ['enoent'],
    context: ['vhost', 'queue'],
    summary: (f) => `${f.node} cannot read the stored messages of classic queues in ${f.vhost}`,
    bootFailure: 'it cannot read the stored messages of its classic queues',
    cause: 'A message store or queue index file is damaged, usually after a power loss or a full disk.',
    fix: "Stop the node and back up the data directory. Move the affected queue's directory under msg_stores/vhosts aside, and start again. The messages in that queue are lost.",
    prevention: (f) =>
      `${durableStorage} Use quorum queues for messages that matter${f.needs('quorum queues')}.`,
    explains: ['vhost_down', 'queue_crashed', 'queue_unavailable'],
    step: 'opening or reading the stored messages of classic queues',
  },
  {
    kind: 'unclean_shutdown',
    label: 'Unclean shutdown',
    severity: 'warning',
    // `BootMeter` adds the index rebuilds that are not those of a new vhost.
    formats: [
      // The queue is captured only if it dropped persistent messages.
      /Queue (?:(?<queue>.{1,255}?) in vhost (?<vhost>.{1,255}?) dropped (?:0\/)*[1-9])?.{0,600}? messages after unclean shutdown/,
      /dets: file .{0,600}?not properly closed, repairing/,
    ],
    hints: [/Failed to open a recovery terms DETS file/],
    step: 'opening the recovery file of a vhost',
    summary: (f) =>
      `${f.node} found data files that had not been closed cleanly, and set about repairing them${f.value('queue', '') && `, which dropped persistent messages of ${f.queue}`}`,
    cause: 'The node was killed, crashed or lost power before it could close its files.',
    fix: 'Find out what ended it: "dmesg -T" shows OOM kills, and "kubectl describe pod" shows failed probes. Messages that were not yet confirmed may be gone.',
    prevention:
      'Allow enough time for a graceful shutdown (Docker waits only 10 s by default), and use publisher confirms.',
    explains: ['slow_queue_recovery'],
    followsOutage: true,
  },
  {
    kind: 'disk_monitor_failed',
    label: 'Disk monitor',
    severity: 'warning',
    formats: [
      /Command timed out: '[^']*\bdf /,
      /Free disk space monitor(?:ing)? (?:failed|encountered an error(?! retrieving total memory))/,
      /Disabling disk free space monitoring/,
    ],
    summary: (f) => `${f.node} could not measure its free disk space${f.times}`,
    cause: 'The "df" command hung or printed something unexpected, which points to slow or stuck storage.',
    fix: 'Run "df -kP" on the data directory, and check the latency of the volume. Until it works, no disk alarm protects this node.',
    prevention: 'Monitor free space and disk latency outside RabbitMQ as well.',
  },
];
