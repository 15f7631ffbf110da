/** A node runs out of memory, disk space, file descriptors or CPU. */
import type { DiagnosisFacts, Signature } from '../signature.ts';
import { compileTemplate } from './patterns.ts';

const blockedClients = ['missed_heartbeats', 'abrupt_disconnects', 'socket_errors'];
const afterKill = ['unclean_shutdown', 'old_incarnation'];

const GB = 1e9;
/** A node needs about this much memory without any load. */
const idleBytes = 200e6;

const formatSize = (bytes: number): string =>
  bytes >= GB ? `${(bytes / GB).toFixed(2)} GB` : `${Math.round(bytes / 1e6)} MB`;
const formatSizeAside = (bytes: number | undefined): string =>
  bytes === undefined ? '' : ` (${formatSize(bytes)})`;
const isWatermarkLow = (f: DiagnosisFacts): boolean =>
  f.numbers('limit_bytes').some((bytes) => bytes < idleBytes);
const hasSpaceLeft = (f: DiagnosisFacts): boolean => (f.numbers('free_bytes')[0] ?? 0) >= GB;

export const resourceSignatures: readonly Signature[] = [
  {
    kind: 'memory_alarm',
    label: 'Memory alarm',
    severity: 'critical',
    formats: [
      compileTemplate(/memory resource limit alarm set on node NODE/),
      /vm_memory_high_watermark set\. Memory used(?:: ?(?<used_bytes>\d+) allowed: ?(?<limit_bytes>\d+))?/,
    ],
    summary: (f) => `${f.node} raised a memory alarm, which blocks publishers on every node`,
    meaning: (f) =>
      `Memory use${formatSizeAside(f.numbers('used_bytes').at(-1))} passed the high watermark${formatSizeAside(f.numbers('limit_bytes')[0])}${isWatermarkLow(f) ? ', which is so low that even an idle node can reach it' : ''}.`,
    cause: (f) =>
      isWatermarkLow(f) ? '' : 'A backlog, unacknowledged messages, or many connections and channels.',
    fix: (f) =>
      isWatermarkLow(f)
        ? 'Raise "vm_memory_high_watermark", or give the node more memory.'
        : `See what uses the memory with "rabbitmq-diagnostics memory_breakdown"${f.needs('rabbitmq-diagnostics')}. Let consumers drain the longest queues, or add memory.`,
    prevention: (f) =>
      `Limit queue lengths and prefetch. In a container, set "vm_memory_high_watermark.absolute" to about 60% of its memory limit${f.needs('rabbitmq.conf', 'vm_memory_high_watermark.absolute')}.`,
    explains: ['oom_kill', 'allocation_failed', 'process_killed', ...blockedClients],
    endsWith: ['memory_alarm_cleared', 'restart'],
    supersedes: ['blocked'],
  },
  {
    kind: 'disk_alarm',
    label: 'Disk alarm',
    severity: 'critical',
    formats: [
      compileTemplate(/disk resource limit alarm set on node NODE/),
      /Free disk space is insufficient(?:\. Free bytes: ?(?<free_bytes>\d+)\. Limit: ?(?<limit_bytes>\d+))?/,
      /Disk free space (?:insufficient|limit now exceeded)(?:\. Free bytes: ?(?<free_bytes>\d+)\.? Limit: ?(?<limit_bytes>\d+))?/,
    ],
    summary: (f) => `${f.node} raised a disk alarm, which blocks publishers on every node`,
    meaning: (f) =>
      `Free space on the data volume${formatSizeAside(f.numbers('free_bytes')[0])} was below "disk_free_limit"${formatSizeAside(f.numbers('limit_bytes').at(-1))}.${hasSpaceLeft(f) ? ' The disk is not full, so the limit may be too high for this volume.' : ''}`,
    fix: (f) =>
      `${hasSpaceLeft(f) ? 'Compare the limit with the size of the volume ("df -h"). If they are close, lower "disk_free_limit". Otherwise grow' : 'Grow'} the volume, remove old logs, or let consumers drain the longest queues. Do not delete files from the data directory: they hold messages.`,
    prevention: (f) =>
      `Alert on free space well above the limit, and set length limits on queues and retention on streams${f.needs('streams')}.`,
    explains: ['disk_full', ...blockedClients],
    endsWith: ['disk_alarm_cleared', 'restart'],
    supersedes: ['blocked'],
  },
  {
    kind: 'oom_kill',
    label: 'OOM kill',
    severity: 'critical',
    isFromHost: true,
    formats: [
      /Killed process \d+(?:, UID \d+,)? \(beam(?:\.smp)?\)/,
      /Kill process \d+ \(beam(?:\.smp)?\)/,
      /oom-kill:.{0,900}?task=beam/,
      /rabbitmq[\w-]*\.service: (?:Failed with result 'oom-kill'|A process of this unit has been killed by the OOM)/,
      /OOMKilled/,
    ],
    summary: (f) => `the kernel killed RabbitMQ on ${f.node} for lack of memory`,
    cause:
      'The host or container reached its memory limit. A memory alarm only blocks publishers, so memory can keep growing, and no alarm fires if the watermark is above the limit.',
    fix: 'Give the node more memory, and drain its longest queues. Transient messages and unconfirmed publishes on this node may be lost.',
    prevention: (f) =>
      `Set "vm_memory_high_watermark.absolute" to about 60% of the memory limit, and limit queue lengths${f.needs('rabbitmq.conf', 'vm_memory_high_watermark.absolute')}.`,
    explains: afterKill,
    refines: ['process_killed'],
    endsWith: ['restart'],
    supersedes: ['died'],
  },
  {
    kind: 'allocation_failed',
    label: 'Out of memory',
    severity: 'critical',
    formats: [/\w+_alloc: Cannot (?:re)?allocate \d+ bytes of memory/],
    summary: (f) => `the Erlang VM of ${f.node} crashed, because it could not allocate memory`,
    cause:
      'The host ran out of memory. If this happens at once on startup, a huge open files limit is the usual reason: Erlang sizes its port table by it.',
    fix: 'Add memory, or lower the open files limit of the container to 65,536, and start the node.',
    prevention: 'Leave headroom above the memory watermark, and limit queue lengths and message sizes.',
    explains: afterKill,
    refines: ['process_killed'],
    endsWith: ['restart'],
    supersedes: ['died'],
  },
  {
    kind: 'process_killed',
    label: 'Killed',
    severity: 'critical',
    isFromHost: true,
    formats: [
      /rabbitmq[\w-]*\.service: [Mm]ain process exited, code=(?:killed|dumped|exited), status=(?<reason>9\/KILL|11\/SEGV|6\/ABRT|137|139)/,
      /(?:\d+ )?Killed start_rabbitmq_server/,
      /[\w-]*rabbit[\w-]* exited with code (?<reason>137|139)/,
    ],
    summary: (f) => `RabbitMQ on ${f.node} was ended by a signal${f.aside('reason', 'status ')}`,
    cause:
      'SIGKILL (9, or 137) comes from the OOM killer, an expired stop timeout or an operator. Other signals mean that the Erlang VM crashed.',
    fix: 'Look for an OOM kill in "dmesg -T" or "docker inspect", and start the node.',
    prevention:
      'Keep the memory watermark well below the limit, and allow enough time for a graceful shutdown.',
    explains: ['unclean_shutdown'],
    endsWith: ['restart'],
    supersedes: ['died'],
  },
  {
    kind: 'file_descriptors',
    label: 'File descriptors',
    severity: 'critical',
    formats: [
      /Ranch acceptor reducing accept rate: out of file descriptors/,
      /emfile/,
      /enfile\b/,
      /too many open files/,
      /Too many open files/,
      /file descriptor limit alarm set/,
    ],
    summary: (f) => `${f.node} ran out of file descriptors`,
    bootFailure: 'it ran out of file descriptors',
    cause:
      'Every connection and open queue file takes a descriptor. The limit is too low, or a client leaks connections.',
    fix: 'Look for a leak with "rabbitmqctl list_connections peer_host". Raise the open files limit to at least 65,536 (LimitNOFILE in systemd), and restart the node (not tested).',
    prevention: 'Alert on descriptor use, and set connection limits per user or vhost.',
    explains: [
      'queue_crashed',
      'queue_unavailable',
      'vhost_down',
      'quorum_replica_crashed',
      'ra_system_failed',
      'node_terminated',
      'disk_monitor_failed',
      'message_store_damaged',
      'mnesia_damaged',
      'handshake_timeout',
      'abrupt_disconnects',
    ],
    isLimitOfHost: true,
  },
  {
    kind: 'process_limit',
    label: 'Process limit',
    severity: 'critical',
    formats: [/Too many processes/, /system_limit/, /no more index entries in atom_tab/],
    summary: (f) => `${f.node} hit a limit of the Erlang VM on processes, ports, tables or atoms`,
    bootFailure: 'it hit a limit of the Erlang VM on processes, ports, tables or atoms',
    cause:
      'Clients leak channels, connections or queues. Each takes Erlang processes, and each quorum queue name takes an atom for good.',
    fix: 'Find the leak with "rabbitmqctl list_connections name channels", and close those connections. Raise RABBITMQ_MAX_NUMBER_OF_PROCESSES only if the load is real.',
    prevention: (f) =>
      `Set "channel_max" and per-vhost limits, and do not use quorum queues as temporary queues${f.needs('quorum queues')}.`,
    explains: ['queue_crashed', 'node_terminated', 'internal_error'],
    isLimitOfHost: true,
  },
  {
    kind: 'busy_distribution_port',
    label: 'Overloaded',
    severity: 'warning',
    formats: [/(?:rabbit_sysmon_handler |monitor )?busy_dist_port/],
    minCount: 3,
    summary: (f) => `the inter-node link of ${f.node} was saturated${f.times}`,
    cause:
      'The send buffer to another node was full, which suspends the sending processes. Large messages, replica synchronisation or a slow network cause this.',
    fix: 'Check the bandwidth between the nodes and the size of messages. For short bursts, raise RABBITMQ_DISTRIBUTION_BUFFER_SIZE.',
    prevention: 'Keep messages small, and connect clients to the node that leads their queues.',
    explains: ['peer_unresponsive', 'no_leader', 'metadata_timeout'],
  },
  {
    kind: 'scheduler_stalls',
    label: 'Overloaded',
    severity: 'warning',
    formats: [/rabbit_sysmon_handler (?<reason>long_schedule|long_gc|large_heap|busy_port)/],
    minCount: 3,
    summary: (f) => `processes on ${f.node} stalled${f.times}${f.aside('reason')}`,
    cause: 'The node is short of CPU, is being throttled or swapped, or has processes with very large heaps.',
    fix: (f) =>
      `Check CPU throttling, steal time and swap on the host, and find busy processes with "rabbitmq-diagnostics observer"${f.needs('rabbitmq-diagnostics observer')}.`,
    prevention: 'Give the node dedicated cores, and keep queues short.',
    explains: ['peer_unresponsive', 'missed_heartbeats', 'handshake_timeout'],
  },
  {
    kind: 'management_overloaded',
    label: 'Statistics',
    severity: 'warning',
    formats: [
      /Management delegate query returned errors/,
      /timeout, ?\{gen_server, ?call, ?\[(?:rabbit_mgmt_db|rabbit_mgmt_external_stats)/,
      /The statistics database currently has a queue/,
    ],
    minCount: 3,
    summary: (f) => `the management plugin on ${f.node} failed to collect or return statistics${f.times}`,
    cause:
      'A node was unreachable or too busy to return its statistics, often because monitoring lists all queues or connections.',
    fix: 'Check that all nodes are up, and poll the HTTP API less often.',
    prevention: 'Monitor through the Prometheus plugin, and raise "collect_statistics_interval".',
    followsOutage: true,
  },
  {
    kind: 'internal_timeouts',
    label: 'Overloaded',
    severity: 'warning',
    formats: [
      /timeout, ?\{gen_server2?, ?call, ?\[(?!rabbit_mgmt)(?<setting>[a-z_]{3,50})?/,
      /channel_termination_timeout/,
    ],
    summary: (f) => `internal calls on ${f.node} timed out${f.aside('setting')}`,
    cause:
      'A broker process did not answer for seconds. The node was starved of CPU, swapping, paused by its hypervisor, or waiting for its disk.',
    fix: 'Check CPU throttling, steal time, swap and disk latency on the host for that time.',
    prevention: 'Give the node dedicated cores and fast storage.',
    explains: ['peer_unresponsive', 'missed_heartbeats', 'internal_error'],
    followsOutage: true,
  },
  {
    kind: 'log_flood',
    label: 'Log flood',
    severity: 'warning',
    formats: [
      /lager_\w+ dropped \d+ messages in the last second that exceeded the limit/,
      /Handler :?\S+ switched from \w+ to drop mode/,
    ],
    minCount: 20,
    summary: (f) => `${f.node} dropped log entries${f.times}, because it logged too fast`,
    meaning:
      'Something produced a burst of log entries, such as crash reports or reconnects. No RabbitMQ messages were dropped, but this log is incomplete.',
    fix: 'Look at the entries just before this line, and at "crash.log" on versions before 3.9.',
    prevention: 'Fix the source of the burst, or raise the level of the connection log category.',
    followsOutage: true,
  },
];
