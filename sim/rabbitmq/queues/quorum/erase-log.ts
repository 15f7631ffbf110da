/**
 * Erases logs that no member will use any more. The applied messages in a log are recorded as lost copies. Only other
 * members know whether the messages are still in the queue.
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import type { Disk } from '../../../world/erlang/disk.ts';
import type { Journal } from '../../../kernel/journal.ts';
import type { MemberEnd } from '../../../world/raft/member-supervisor.ts';
import { RaftLog } from '../../../world/raft/raft-log.ts';
import type { DiskEnd } from '../../../world/records/circumstances.ts';
import { copyDestroyed } from '../../../world/records/messages.ts';
import { toQueueKey } from '../../../world/records/queue-key.ts';
import type { QueueId } from '../../../world/records/names.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import { getMessage } from './commands.ts';
import type { FifoState } from './fifo-state.ts';
import { GROUP_PREFIX, toQueueName } from './queue-group.ts';

const { QQ_2, BRK_52 } = rulesByName;

/** Erases all logs of a node whose data directory is lost (CLU-2, CLU-6). */
export function wipeLogs(disk: Disk, journal: Journal, end: DiskEnd): void {
  for (const group of RaftLog.groups(disk, GROUP_PREFIX))
    erase(disk, journal, group, journal.intern(toQueueKey(end.cluster, toQueueName(group))), 'wiped', end);
}

/** Erases the log of one group. */
export function eraseLog(context: NodeContext, group: string, why: MemberEnd, because: RecordNumber): void {
  const { vm, node } = context;
  const end = { node, rule: why === 'deleted' ? BRK_52 : QQ_2, because };
  erase(vm.disk, vm.simulation.journal, group, context.queueId(toQueueName(group)), 'erased', end);
}

function erase(
  disk: Disk,
  journal: Journal,
  group: string,
  queue: QueueId,
  why: 'erased' | 'wiped',
  end: Omit<DiskEnd, 'cluster'>,
): void {
  const log = RaftLog.find(disk, group)!;
  const { rule, because } = end;
  const node = journal.intern(end.node);
  const role = journal.intern('member');
  const reason = journal.intern(why);
  const gone = new Set<BasicMessage>((log.snapshot?.state as FifoState | undefined)?.all() ?? []);
  for (const { command, index } of log.take((log.snapshot?.index ?? 0) + 1, Infinity)) {
    if (index > log.appliedIndex) break;
    const message = getMessage(command);
    if (message !== undefined) gone.add(message);
  }
  for (const message of gone)
    journal.record(copyDestroyed, { message, queue, node, role, why: reason, rule, because });
  RaftLog.remove(disk, group);
}
