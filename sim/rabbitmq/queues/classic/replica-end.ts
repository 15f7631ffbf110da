/** The end of a replica of a classic queue. The journal tells of it before the messages that are lost with it. */
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { replicaEnded } from '../../../world/records/cluster.ts';
import { QueueIndex } from './queue-index.ts';
import type { QueueProcess } from './queue-process.ts';

/**
 * Ways in which a replica ends. `vm_died`: with its VM. `crash`: its process crashed. `shutdown`: in order, with its
 * application. `dropped`: the policy does not want it. `outdated`: others went on without it. `not_synchronised`: it
 * may not become leader. `deleted`, `auto_delete`, `expired`, `exclusive_owner_down`, `rival_leader`: the queue was
 * deleted. `never_recorded`: the declaration was given up. `outlived_by_record`: the queue is gone, but its record
 * cannot be removed yet.
 */
export type ReplicaEnd =
  | 'vm_died'
  | 'crash'
  | 'shutdown'
  | 'dropped'
  | 'outdated'
  | 'not_synchronised'
  | 'deleted'
  | 'auto_delete'
  | 'expired'
  | 'exclusive_owner_down'
  | 'rival_leader'
  | 'never_recorded'
  | 'outlived_by_record';

/**
 * Records the end of the replica in this process and returns the number of that record. `leadership` is the record that
 * says since when the replica, or its leader, led the queue.
 */
export function endReplica(
  context: NodeContext,
  process: QueueProcess,
  queue: string,
  kind: ReplicaEnd,
  leadership: RecordNumber,
): RecordNumber {
  const { vm } = context;
  const { outage, lostPeer } = vm.why.now;
  const { journal } = vm.simulation;
  // An outdated replica on a serving node lost contact to its peers: other replicas took over meanwhile.
  const because = outage || (kind === 'outdated' ? lostPeer : vm.why.acts(process));
  const queueId = context.queueId(queue);
  const ended = journal.record(replicaEnded, {
    queue: queueId,
    node: context.node,
    kind,
    leadership,
    because,
  });
  vm.why.noteEnd(process, ended);
  const role = process.leadership === NO_RECORD ? 'mirror' : 'leader';
  QueueIndex.leave(vm.disk, queue, role, ended, vm.simulation.nowUs);
  return ended;
}
