/** Rules about queues, clients and the size of the cluster. */
import { detect, FIRST_SET, defineRules, detectOnUpgrade } from './define.ts';
import { NODE_FAULTS, NODE_STOPS, SPLITS } from './fault-groups.ts';
import { TRAFFIC } from './running.ts';
import { checkAutoAck, checkUnlimitedPrefetch } from '../messaging/acknowledgements.ts';
import {
  checkSingleNode,
  checkSingleNodeDowntime,
  checkTwoNodes,
  checkTwoNodesOnKhepri,
} from '../messaging/cluster-size.ts';
import { checkNoConfirms } from '../messaging/confirms.ts';
import { checkAtMostOnceDeadLettering } from '../messaging/dead-lettering.ts';
import { checkAutoDeleteQueue, checkNonDurableQueue } from '../messaging/durability.ts';
import {
  checkAbandonedFailures,
  checkEarlyAcknowledgement,
  checkEndlessRequeue,
  checkMissingAcknowledgement,
  checkEarlyWorkloads,
} from '../messaging/failed-messages.ts';
import { checkNoHeartbeat } from '../messaging/heartbeats.ts';
import { checkQueueTtl, deliveryLimit, lengthLimit, messageTtl } from '../messaging/limits.ts';
import { checkManualSynchronisation, checkUnsynchronisedMirrors } from '../messaging/mirrors.ts';
import { checkPartitionHandling } from '../messaging/partitions.ts';
import { checkRejections } from '../messaging/rejections.ts';
import { checkTooFewReplicas, checkUnreplicatedQueue, noteUnreplicatedQueue } from '../messaging/replicas.ts';
import { checkStreamRetention } from '../messaging/retention.ts';
import { checkTransientMessages } from '../messaging/transient-messages.ts';
import { checkUnconfirmedPublishing } from '../upgrade/clients.ts';
import { checkRefusedTransientQueues, checkSingleCopies, checkTransientQueues } from '../upgrade/queues.ts';

const ACKNOWLEDGEMENTS = detect(
  'acknowledgements',
  ['clients'],
  checkAutoAck,
  checkEarlyAcknowledgement,
  checkMissingAcknowledgement,
  checkEndlessRequeue,
  checkAbandonedFailures,
  checkRejections,
);
const REPLICAS = detect('replication', ['nodes'], checkTooFewReplicas);
const LIMITS = detect('queue limits', ['queues'], lengthLimit, messageTtl, checkQueueTtl, deliveryLimit);

const BY_RUNS = 'A scenario states which messages fail, and its runs show what becomes of them.';
const OF_HANDLERS = {
  detectors: [ACKNOWLEDGEMENTS],
  exceptions: { scenario: BY_RUNS, running: 'The management API does not show what a handler does.' },
};
const OF_HEARTBEATS = {
  impact: 'disruption',
  severity: 'warning',
  detectors: [detect('heartbeats', ['runtime'], checkNoHeartbeat)],
  exceptions: { files: 'Heartbeats are not read from code.' },
  bearsOn: [...SPLITS, 'power_off'],
} as const;

export const messagingRules = defineRules(FIRST_SET, {
  unsynchronised_mirrors: {
    impact: 'message_loss',
    needsPeers: true,
    severity: 'critical',
    detectors: [detect('replication', ['policies', 'queues', 'nodes'], checkUnsynchronisedMirrors)],
    exceptions: { files: 'Files do not show the state of mirrors.' },
    bearsOn: NODE_FAULTS,
  },
  transient_messages: {
    impact: 'message_loss',
    damages: ['lost'],
    severity: 'critical',
    detectors: [detect('persistence', [], checkTransientMessages)],
    bearsOn: NODE_STOPS,
  },
  non_durable_queue: {
    impact: 'message_loss',
    damages: ['lost', 'dropped'],
    severity: 'critical',
    fix: 'Declare the queue as durable, and publish persistent messages. An existing queue has to be deleted and redeclared.',
    label: 'not durable',
    detectors: [
      {
        ...detect('durability', ['queues'], checkNonDurableQueue),
        onUpgrade: detectOnUpgrade(['queues'], checkTransientQueues, checkRefusedTransientQueues),
      },
    ],
    bearsOn: NODE_FAULTS,
  },
  auto_ack: {
    impact: 'message_loss',
    damages: ['lost'],
    severity: 'critical',
    label: 'automatic acknowledgement',
    detectors: [ACKNOWLEDGEMENTS],
    bearsOn: [...NODE_FAULTS, 'consumer_crash'],
  },
  early_ack: {
    impact: 'message_loss',
    damages: ['lost'],
    severity: 'warning',
    fix: 'Acknowledge tasks after they have run, and make them idempotent.',
    detectors: [ACKNOWLEDGEMENTS, { ...detect('acknowledgements', [], checkEarlyWorkloads), since: 2 }],
    exceptions: { running: OF_HANDLERS.exceptions.running },
    bearsOn: ['consumer_crash'],
  },
  requeue_loop: {
    impact: 'outage',
    severity: 'warning',
    fix: 'Limit the attempts, then reject the message without requeueing it, and give the queue a dead-letter exchange.',
    ...OF_HANDLERS,
  },
  failed_messages_dropped: {
    impact: 'discard',
    damages: ['dropped'],
    severity: 'warning',
    fix: 'Keep failed messages in a queue of their own. If that gives a queue new arguments, it has to be deleted and declared again.',
    ...OF_HANDLERS,
  },
  no_retries: {
    impact: 'disruption',
    severity: 'warning',
    fix: 'Retry failed messages with a delay, and monitor the error queues.',
    ...OF_HANDLERS,
  },
  consumer_never_acknowledges: {
    impact: 'outage',
    severity: 'warning',
    fix: 'Acknowledge or reject every delivery, also when processing fails. Only then set a prefetch limit, which would otherwise stop the consumer.',
    detectors: [TRAFFIC, ACKNOWLEDGEMENTS],
    exceptions: { scenario: BY_RUNS },
    bearsOn: ['consumer_crash'],
  },
  unreplicated_queue: {
    impact: 'message_loss',
    needsPeers: true,
    damages: ['outage', 'stuck', 'not_recovered', 'lost', 'dropped'],
    severity: 'critical',
    label: 'not replicated',
    detectors: [
      {
        ...detect('replication', ['nodes'], checkUnreplicatedQueue),
        onUpgrade: detectOnUpgrade(['policies', 'queues', 'nodes'], checkSingleCopies),
      },
      detect('replication', [], noteUnreplicatedQueue),
    ],
    bearsOn: NODE_FAULTS,
  },
  single_replica: {
    impact: 'message_loss',
    needsPeers: true,
    damages: ['outage'],
    severity: 'critical',
    label: 'only one replica',
    detectors: [REPLICAS],
    bearsOn: NODE_FAULTS,
  },
  two_replicas: {
    impact: 'outage',
    needsPeers: true,
    damages: ['outage'],
    severity: 'critical',
    label: 'only two replicas',
    detectors: [REPLICAS],
    bearsOn: NODE_FAULTS,
  },
  two_nodes: {
    impact: 'outage',
    needsPeers: true,
    severity: 'critical',
    fix: 'Add a third node, and give every quorum queue and stream a replica on it.',
    fixNeeds: ['quorum queues', 'streams'],
    label: 'only two nodes',
    detectors: [
      {
        ...detect('the number of nodes', ['nodes'], checkTwoNodes),
        onUpgrade: detectOnUpgrade(['nodes'], checkTwoNodesOnKhepri),
      },
    ],
    alias: 'replicas',
    bearsOn: NODE_FAULTS,
  },
  partition_handling: {
    impact: 'message_loss',
    needsPeers: true,
    damages: ['ends'],
    severity: 'critical',
    patch: 'lines',
    label: 'split-brain in a partition',
    detectors: [detect('network partitions', ['partitionHandling'], checkPartitionHandling)],
    isAboutAbsence: true,
    exceptions: { running: 'The management API does not show the strategy.' },
    bearsOn: SPLITS,
  },
  manual_synchronisation: {
    impact: 'message_loss',
    needsPeers: true,
    severity: 'critical',
    patch: 'policy',
    fix: 'Synchronise mirrors automatically, or migrate to quorum queues.',
    fixNeeds: ['quorum queues'],
    label: 'mirrors need a manual sync',
    detectors: [detect('replication', ['nodes'], checkManualSynchronisation)],
    bearsOn: NODE_FAULTS,
  },
  no_confirms: {
    impact: 'message_loss',
    damages: ['lost'],
    severity: 'warning',
    fix: 'Enable publisher confirms, and republish messages that are nacked or never confirmed.',
    label: 'no publisher confirms',
    detectors: [
      {
        ...detect('publisher confirms', ['clients'], checkNoConfirms),
        onUpgrade: detectOnUpgrade(['runtime'], checkUnconfirmedPublishing),
      },
    ],
    bearsOn: NODE_FAULTS,
  },
  auto_delete_queue: {
    impact: 'message_loss',
    damages: ['lost', 'dropped'],
    severity: 'warning',
    fix: 'Declare the queue as durable and without auto-delete. To clean up abandoned queues, use a long queue TTL (expires) instead.',
    label: 'auto-delete',
    detectors: [detect('durability', ['queues'], checkAutoDeleteQueue)],
    bearsOn: [...NODE_FAULTS, 'consumer_crash'],
  },
  length_limit: {
    impact: 'discard',
    damages: ['dropped'],
    severity: 'warning',
    fix: 'Reject new messages instead, so that publishers get a nack and can retry.',
    label: 'messages dropped when full',
    detectors: [LIMITS],
  },
  message_ttl: {
    impact: 'discard',
    damages: ['dropped'],
    severity: 'warning',
    label: 'messages expire',
    detectors: [LIMITS],
  },
  queue_ttl: {
    impact: 'discard',
    damages: ['lost', 'dropped'],
    severity: 'warning',
    fix: 'Remove the queue TTL (expires or x-expires) from queues whose messages matter.',
    label: 'deleted when unused',
    detectors: [LIMITS],
  },
  delivery_limit: {
    impact: 'discard',
    severity: 'warning',
    label: 'messages dropped at the delivery limit',
    detectors: [LIMITS],
    bearsOn: ['consumer_crash'],
  },
  default_delivery_limit: { impact: 'discard', severity: 'info', detectors: [LIMITS] },
  at_most_once_dead_lettering: {
    impact: 'message_loss',
    severity: 'warning',
    fix: 'Use at-least-once dead-lettering, which needs both of these settings.',
    label: 'at-most-once dead-lettering',
    detectors: [detect('dead-lettering', ['queues', 'nodes'], checkAtMostOnceDeadLettering)],
    bearsOn: NODE_FAULTS,
  },
  no_heartbeat: OF_HEARTBEATS,
  long_heartbeat: OF_HEARTBEATS,
  unlimited_prefetch: {
    impact: 'disruption',
    severity: 'warning',
    fix: 'Set a prefetch limit close to the number of messages that the consumer processes at once.',
    detectors: [detect('prefetch', ['clients'], checkUnlimitedPrefetch)],
    bearsOn: ['consumer_crash'],
  },
  stream_without_retention: {
    impact: 'outage',
    severity: 'warning',
    fix: 'Limit its age and its size, to values that suit your consumers and your disks.',
    detectors: [detect('queue limits', ['queues'], checkStreamRetention)],
  },
  single_node: {
    impact: 'outage',
    severity: 'info',
    fix: 'For high availability, run three nodes and use quorum queues.',
    fixNeeds: ['quorum queues'],
    label: 'on a single node',
    detectors: [
      {
        ...detect('the number of nodes', ['nodes'], checkSingleNode),
        onUpgrade: detectOnUpgrade(['nodes'], checkSingleNodeDowntime),
      },
    ],
    bearsOn: NODE_FAULTS,
  },
});
