/** The broker closes a channel or connection because of what a client did on it. */
import { formatCounted } from '../../../../text/phrases.ts';
import type { Signature } from '../signature.ts';

export const channelSignatures: readonly Signature[] = [
  {
    kind: 'consumer_timeout',
    label: 'Consumer timeout',
    severity: 'warning',
    formats: [
      /Consumer .{0,600}?has timed out waiting (?:for|on) (?:a )?(?:consumer|delivery) acknowledgement(?:.{0,100}?Timeout used: (?<timeout_ms>\d+) ms)?/,
      /delivery acknowledgement on channel \d+ timed out(?:\. Timeout value used: (?<timeout_ms>\d+) ms)?/,
      /consumer ack timed out on channel/,
    ],
    context: ['queue', 'vhost', 'client'],
    summary: (f) =>
      `a consumer${f.value('queue', '') && ` of ${f.queue}`} missed the acknowledgement timeout${f.aside('timeout_ms')}${f.times}, so the broker closed its channel and requeued its messages`,
    cause:
      'The consumer is stuck, never acknowledges, or needs longer than "consumer_timeout". Prefetched messages count while they wait their turn.',
    fix: 'Acknowledge sooner or lower the prefetch. If the work really takes that long, raise "consumer_timeout". Check that the consumer has resubscribed.',
    prevention: 'Make consumers idempotent, and let them reopen closed channels.',
    explains: ['unknown_delivery_tag'],
  },
  {
    kind: 'unknown_delivery_tag',
    label: 'Bad acknowledgement',
    severity: 'warning',
    formats: [/unknown delivery tag \d+/],
    context: ['client'],
    summary: (f) =>
      `${f.node} closed ${formatCounted(f.count, 'channel')}${f.from} for acknowledging an unknown delivery tag`,
    cause:
      'The message was acknowledged twice, on another channel, after a reconnect, or in automatic acknowledgement mode.',
    fix: 'Acknowledge each delivery once, on the channel that received it, and discard pending tags when a channel closes.',
    prevention: 'Do not share channels between threads.',
    followsOutage: true,
  },
  {
    kind: 'inequivalent_declaration',
    label: 'Declare conflict',
    severity: 'warning',
    formats: [
      /inequivalent arg '(?<setting>[^']*)' ?for (?:queue '(?<queue>[^']*)'|exchange '(?<exchange>[^']*)') in vhost '(?<vhost>[^']*)'/,
      /parameters for queue '(?<queue>[^']*)' in vhost '(?<vhost>[^']*)' not equivalent/,
      /cannot redeclare exchange '(?<exchange>[^']*)' in vhost '(?<vhost>[^']*)' with different/,
    ],
    context: ['client'],
    summary: (f) =>
      `clients tried${f.times} to redeclare ${f.queueOrExchange} with a different ${f.quoted('setting', 'argument')}`,
    meaning:
      'Properties and arguments cannot change after the first declaration, so the broker closes the channel with PRECONDITION_FAILED.',
    fix: 'Declare it with the existing values, or migrate to a new name. Deleting a queue to redeclare it loses its messages.',
    prevention: 'Declare topology in one place, and use policies for settings that change.',
    explains: ['connection_churn'],
  },
  {
    kind: 'queue_not_found',
    label: 'No such queue',
    severity: 'warning',
    formats: [/no queue '(?<queue>[^']*)' in vhost '(?<vhost>[^']*)'/],
    minCount: 3,
    context: ['client'],
    summary: (f) => `clients${f.from} asked${f.times} for ${f.queue}, which did not exist`,
    cause:
      'The queue was never declared, or it was exclusive, auto-delete, transient or expired, and disappeared. Passive declarations log this too.',
    fix: 'Check the name and the vhost, and declare the queue before using it, also after a reconnect.',
    prevention: 'Use durable queues, and server-named queues for temporary ones.',
    explains: ['connection_churn'],
    followsOutage: true,
  },
  {
    kind: 'exchange_not_found',
    label: 'No such exchange',
    severity: 'warning',
    formats: [/no exchange '(?<exchange>[^']*)' in vhost '(?<vhost>[^']*)'/],
    context: ['client'],
    summary: (f) => `clients${f.from} asked${f.times} for ${f.exchange}, which did not exist`,
    cause:
      'The exchange was never declared, or was auto-deleted. Messages published to it are dropped, and the channel is closed.',
    fix: 'Check the name and the vhost, and declare the exchange before publishing or binding.',
    prevention: 'Use durable exchanges and publisher confirms.',
    explains: ['connection_churn'],
    followsOutage: true,
  },
  {
    kind: 'permission_refused',
    label: 'Access refused',
    severity: 'warning',
    formats: [
      /(?:(?:configure|write|read) )?access to (?:topic '[^']*' in )?(?:queue '(?<queue>[^']*)'|exchange '(?<exchange>[^']*)') in vhost '(?<vhost>[^']*)' refused for user '(?<user>[^']*)'/,
    ],
    summary: (f) => `${f.node} refused ${f.user} access to ${f.queueOrExchange}${f.times}`,
    meaning:
      'The name does not match the configure, write or read pattern of the user. Declaring needs the configure permission.',
    fix: (f) =>
      `Check "rabbitmqctl list_user_permissions ${f.first('user', 'USER')}", and widen the pattern that is too narrow.`,
    prevention: 'Provision permissions together with the topology.',
    explains: ['connection_churn'],
  },
  {
    kind: 'queue_locked',
    label: 'Queue locked',
    severity: 'warning',
    formats: [/cannot obtain exclusive access to locked queue/, /queue '.*?' in exclusive use/],
    context: ['queue', 'vhost', 'client'],
    summary: (f) =>
      `clients could not use ${f.queue}${f.times}, because another connection held it exclusively`,
    cause:
      'Two instances use the same exclusive queue or consumer, or a client reconnected before its old connection timed out.',
    fix: 'Close the stale connection, or give each instance its own queue.',
    prevention: (f) =>
      `Use server-named exclusive queues, and single active consumer instead of exclusive consumers${f.needs('single active consumer')}.`,
    followsOutage: true,
  },
  {
    kind: 'message_too_large',
    label: 'Message too large',
    severity: 'warning',
    formats: [/message size \d+ is larger than (?:configured )?max(?:imum)? size (?<amount>\d+)/],
    context: ['client'],
    summary: (f) =>
      `${f.node} rejected ${formatCounted(f.count, 'message')}${f.from} above the size limit${f.aside('amount', '', ' bytes')}`,
    meaning:
      'The broker drops messages above "max_message_size" and closes the channel. The default fell to 16 MiB in 4.0.',
    fix: (f) => `Publish smaller messages, or raise "max_message_size"${f.needs('max_message_size')}.`,
    prevention: 'Put large payloads in object storage, and publish a reference.',
  },
  {
    kind: 'invalid_argument',
    label: 'Invalid declaration',
    severity: 'warning',
    formats: [
      /invalid (?:arg|property) '(?<setting>[\w-]*)' for/,
      /\w+ name '.*?' contains reserved prefix 'amq\.\*'/,
    ],
    context: ['queue', 'vhost'],
    summary: (f) =>
      `clients declared ${f.queue} with an invalid name, property or argument${f.aside('setting')}`,
    cause:
      'The value has the wrong type, or the queue type does not support it. Quorum queues must be durable, and neither exclusive nor auto-delete.',
    fix: 'Correct the declaration, and check the default queue type of the vhost.',
    prevention: 'Set "x-queue-type" explicitly, and pass numbers as integers.',
    explains: ['connection_churn'],
  },
  {
    kind: 'unknown_exchange_type',
    label: 'Plugin missing',
    severity: 'warning',
    formats: [/unknown exchange type '(?<setting>[\w-]*)'/, /invalid exchange type '(?<setting>[\w-]*)'/],
    summary: (f) => `clients declared an exchange of the unknown type ${f.quoted('setting', '')}${f.times}`,
    cause: 'The type is misspelled, or its plugin is not enabled on this node.',
    fix: 'Enable the plugin on every node with "rabbitmq-plugins enable".',
    prevention: 'Build community plugins into the image, and upgrade them with RabbitMQ.',
    explains: ['connection_churn'],
  },
  {
    kind: 'global_qos',
    label: 'Global QoS',
    severity: 'warning',
    formats: [/queue '.*?' does not support global qos/],
    context: ['queue', 'vhost'],
    summary: (f) => `consumers with a global prefetch could not consume from ${f.queue}`,
    meaning: 'Quorum queues and streams support only a per-consumer prefetch.',
    fix: 'Call basic.qos with global set to false.',
    prevention: 'Test clients against quorum queues before you migrate.',
    explains: ['connection_churn'],
  },
  {
    kind: 'deprecated_feature_denied',
    label: 'Feature denied',
    severity: 'warning',
    formats: [
      /Feature `(?<setting>\w+)` is deprecated\.(?:\\n| )*(?:By default, this feature is not permitted|Its use is not permitted)/,
      /failed_to_deny_deprecated_features, ?\[(?<setting>\w+)/,
    ],
    summary: (f) => `${f.node} refused the use of the deprecated feature ${f.quoted('setting', '')}`,
    bootFailure: (f) => `the deprecated feature ${f.quoted('setting', '')} is still in use`,
    meaning: 'This version, or its configuration, no longer permits the feature.',
    fix: (f) =>
      `Stop using it. While the feature still exists, "deprecated_features.permit.${f.first('setting', 'NAME')} = true" allows it.`,
    prevention: 'Run "rabbitmq-diagnostics check_if_any_deprecated_features_are_used" before an upgrade.',
    explains: ['connection_churn'],
  },
  {
    kind: 'deprecated_feature_used',
    label: 'Deprecation',
    severity: 'info',
    formats: [/Deprecated features: `(?<setting>\w+)`: Feature `\w+` is deprecated/],
    unless: /this feature is not permitted|Its use is not permitted/,
    isCommon: true,
    summary: (f) => `${f.node} warned of the deprecated feature ${f.quoted('setting', '')}`,
    meaning: 'The feature still works, but a later version will refuse or remove it.',
    fix: 'See what is in use with "rabbitmqctl list_deprecated_features --used", and move off it before you upgrade.',
  },
  {
    kind: 'resource_limit',
    label: 'Limit reached',
    severity: 'warning',
    formats: [
      /(?:cannot declare queue '.*?': )?queue limit (?:in vhost '(?<vhost>[^']*)'|on every node|on node).{0,60}? is reached/,
      /(?:cannot declare exchange '.*?': )?exchange limit of \d+ is reached/,
      /number of channels opened .{0,300}?has reached/,
      /reached maximum \(\d+\) of consumers per channel/,
    ],
    context: ['client'],
    summary: (f) =>
      `clients${f.from} hit a configured limit on queues, exchanges, channels or consumers${f.quoted('vhost', '') && ` in ${f.vhost}`}`,
    cause: 'A client creates them without closing or deleting the old ones, or the limit is too low.',
    fix: 'Look for the leak with "rabbitmqctl list_queues" and "list_connections name channels" before you raise the limit.',
    prevention: 'Reuse channels, and let temporary queues expire.',
  },
  {
    kind: 'protocol_violation',
    label: 'Protocol error',
    severity: 'warning',
    formats: [
      /operation \S+ caused a connection exception (?<reason>frame_error|unexpected_frame|channel_error)/,
      /fatal_frame_error/,
      /frame_too_large/,
      /attempt to reuse consumer tag/,
    ],
    context: ['client'],
    summary: (f) => `${f.node} closed connections${f.from} for violating the protocol${f.aside('reason')}`,
    cause:
      'Frames arrived out of order or malformed. Usually threads or forked processes share a channel, a closed channel is reused, or headers exceed frame_max.',
    fix: 'Use one channel per thread and one connection per process, and open a new channel after a channel error.',
    prevention: 'Keep the client library up to date, and keep message headers small.',
  },
  {
    kind: 'amqp10_error',
    label: 'AMQP 1.0 error',
    severity: 'warning',
    isFallback: true,
    formats: [/v1_0\.error', ?\{symbol, ?<<"amqp:(?<reason>[a-z:-]+)"/],
    summary: (f) =>
      `${f.node} closed AMQP 1.0 links, sessions or connections with an error${f.aside('reason')}`,
    cause:
      'The client used an address that is invalid or does not exist, lacked a permission, or exceeded a limit. The log line gives the details.',
    fix: 'Check the address ("/queues/NAME" or "/exchanges/NAME/KEY" since 4.0) and the permissions of the user.',
    prevention: 'Declare queues and exchanges before attaching links to them.',
  },
  {
    kind: 'internal_error',
    label: 'Internal error',
    severity: 'warning',
    isFallback: true,
    formats: [
      /operation \S+ caused a connection exception internal_error(?:.{0,400}?': (?<reason>[a-z_]+)")?/,
      /amqp_error, ?internal_error/,
    ],
    context: ['client', 'queue', 'vhost'],
    summary: (f) =>
      `${f.node} closed ${formatCounted(f.count, 'connection')}${f.from} with an internal error${f.value('queue', '') && ` on ${f.queue}`}${f.aside('reason')}`,
    meaning: 'The broker hit an error of its own while it served the connection.',
    fix: 'Read the first crash report before this line, and check that all nodes and queues are running.',
    prevention: 'Run the latest patch release, and let clients reconnect automatically.',
    followsOutage: true,
  },
  {
    kind: 'channel_error',
    label: 'Channel error',
    severity: 'warning',
    isFallback: true,
    formats: [
      /operation (?<setting>[\w.]+) caused a (?:channel|connection) exception (?!internal_error|connection_forced)(?<reason>\w+)/,
      // Up to 3.5.
      /amqp_error, ?(?<reason>precondition_failed|not_found|access_refused|resource_locked|not_allowed|command_invalid|channel_error|unexpected_frame), ?"[^"]*", ?'(?<setting>[a-z]+\.[a-z_]+)'/,
    ],
    context: ['client'],
    summary: (f) =>
      `${f.node} rejected ${f.value('setting', 'an operation')}${f.from}${f.times}${f.aside('reason')}`,
    meaning: 'The client asked for something that the broker does not allow. The log line gives the reason.',
    fix: 'Correct the operation in the client.',
    prevention: 'Log channel and connection errors in clients, and reopen closed channels.',
  },
];
