import type { Vm } from '../../world/erlang/vm.ts';
import type { QueueRecord } from '../broker/queue-record.ts';

/** The record of what keeps a node from the process of a queue; 0 if nothing does. For records only. */
export function explainQueueAbsence({ why }: Vm, { pid }: QueueRecord): number {
  return pid === null ? 0 : why.ended(pid.process) || why.apart(pid.node);
}
