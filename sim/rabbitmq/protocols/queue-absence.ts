import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import type { Vm } from '../../world/erlang/vm.ts';
import type { QueueRecord } from '../broker/queue-record.ts';

/** The record of what keeps a node from the process of a queue; `NO_RECORD` if nothing does. For records only. */
export function explainQueueAbsence({ why }: Vm, { pid }: QueueRecord): RecordNumber {
  return pid === null ? NO_RECORD : why.ended(pid.process) || why.apart(pid.node);
}
