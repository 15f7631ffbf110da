/** The sentences for the causes of messages that are stuck, and of nodes and pods that stay away. */
import { capitalise } from '../../../text/phrases.ts';
import type { CauseTexts } from './cause-phrases.ts';

export const stuckTexts = {
  overtaken_by_retention: ({ client, queue }) =>
    `Consumer "${client}" fell behind, and retention deleted the oldest messages in ${queue} before it read them`,
  began_behind: ({ client, queue, offset }) =>
    `Consumer "${client}" resubscribed to ${queue} at offset ${offset || 'next'}, skipping messages it had not read`,
  no_majority_at_end: ({ queue }) =>
    `${capitalise(queue)} lost quorum: too few of its replicas are available`,
  transfer_pending: ({ node, queue }) => `The leader of ${queue} was still waiting for ${node} to take over`,
  members_too_old: ({ queue }) =>
    `The nodes that host ${queue} were downgraded. The queue runs a newer state machine version, so none of them can become its leader`,
  erased_and_leader_gone: ({ node, queue }) =>
    `${node} started while the leader of ${queue} was down, and discarded its own mirror. The leader is still down`,
  leader_back_in_vain: ({ queue, node }) =>
    `${capitalise(queue)} has no mirror that it can promote. Its last leader's node, ${node}, is running, but has not restarted the queue`,
  waits_for_old_leader: ({ queue, node }) =>
    `${capitalise(queue)} has no mirror that it can promote, and its last leader, on ${node}, is unavailable`,
  home_away: ({ queue, node }) =>
    `${capitalise(queue)} exists only on ${node || 'one node'}, which is still unreachable`,
  home_emptied: ({ queue, node }) =>
    `${capitalise(queue)} existed only on ${node}, which came back with an empty disk`,
  locked_up: ({ queue, node }) =>
    `${capitalise(queue)} elected a new leader while ${node} was unreachable, and lost track of the consumers on that node. Their unacknowledged messages are never requeued`,
  left_out: ({ queue, node }) =>
    `${capitalise(queue)} elected a new leader while ${node} was unreachable, and no longer delivers to the consumers on that node`,
  never_handed_over: ({ queue }) =>
    `A higher-priority consumer of ${queue} is waiting to take over, but the active consumer requeued its messages instead of acknowledging them. Before RabbitMQ 4.3, the queue then delivers to neither`,
  awaited_in_vain: ({ queue, node }) =>
    `A higher-priority consumer subscribed to ${queue} while the active consumer, on ${node}, was unreachable. The handover is still waiting for the active consumer's acknowledgements`,
  everybody_late: ({ queue }) =>
    `Every consumer of ${queue} exceeded the consumer timeout, and gets no more deliveries until it settles the overdue ones`,
  still_synchronising: ({ queue }) =>
    `${capitalise(queue)} was still synchronising its mirrors when the run ended, and synchronisation blocks the queue`,
  blocked: ({ client }) =>
    `A resource alarm blocked the connection of "${client}", so the broker never read its messages`,
  unread_at_end: ({ queue }) =>
    `${capitalise(queue)} still had these messages when the run ended, but the final drain could not read them`,
  unconfirmed_at_end: ({ client, words }) =>
    `Publisher "${client}" was still waiting for ${words.confirms} when the run ended`,
  unsent: ({ client }) => `The broker had not yet read the last messages from "${client}" when the run ended`,
  only_replica_away: ({ queue }) => `${capitalise(queue)} has only one replica, which is unavailable`,
  unavailable_at_end: ({ queue }) => `No record shows why ${queue} was unavailable when the run ended`,
  in_flight_at_end: ({ client }) =>
    `Messages from publisher "${client}" were still in flight when the run ended`,
  pods_never_created: ({ node }) =>
    `${node} is waiting for the other pods, but Kubernetes does not create them until ${node} is ready (OrderedReady)`,
  pod_is_no_majority: ({ node }) =>
    `${node} cannot form a majority alone, but Kubernetes does not create the other pods until ${node} is ready (OrderedReady)`,
  paused_pod_blocks: ({ node }) =>
    `${node} has paused until it sees a majority, but Kubernetes does not create the other pods until ${node} is ready (OrderedReady)`,
  unready_pod_blocks: ({ node, other }) =>
    `${node} is not ready, so Kubernetes does not create ${other} (OrderedReady)`,
  pods_without_names: () =>
    'Only ready pods get a DNS record, and no pod becomes ready until it can resolve its peers (publishNotReadyAddresses)',
  machine_not_given_up: ({ node }) =>
    `Kubernetes does not replace ${node} until someone confirms that its worker node is shut down`,
  hook_awaits_others: ({ node }) =>
    `${node} is stuck in Terminating because its preStop hook waits until the node is safe to stop`,
  startup_probe_in_vain: ({ node }) =>
    `The startup probe of ${node} failed, so the kubelet restarted its container`,
  no_room_for_pod: ({ node }) => `${node} is Pending because no worker node has room for it`,
  volume_in_use: ({ node, other }) =>
    `${node} is waiting for its volume, which is still attached to ${other}`,
  volume_on_machine: ({ node, other }) => `${node} is Pending because its volume ties it to ${other}`,
  liveness_probe_in_vain: ({ node }) =>
    `The liveness probe of ${node} failed, so the kubelet restarted its container`,
  alarm_closes_service: ({ node }) =>
    `${node} has a resource alarm and fails its readiness probe, so the Service routes no clients to it`,
  readiness_probe_in_vain: ({ node }) =>
    `The readiness probe of ${node} is failing, so the Service routes no clients to it`,
  still_terminating: ({ node }) => `${node} is stuck in Terminating`,
  past_pod_deadlock: ({ node }) =>
    `${node} waited for the other pods, but Kubernetes would not create them until ${node} was ready (OrderedReady)`,
  out_of_memory: ({ node }) => `${node} ran out of memory and was OOM-killed`,
  out_of_memory_at_boot: ({ node }) =>
    `${node} ran out of memory while it read its WAL at boot, and was OOM-killed`,
  disk_full_of_wal: ({ node }) => `${node} ran out of disk space for its WAL and crashed`,
  disk_full: ({ node }) => `${node} ran out of disk space and crashed`,
} satisfies CauseTexts;
