/** Facts about a queue's record that several parts of the broker need. */
import { notePurgeRequest } from './removal-records.ts';
import type { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import type { Vm } from '../../world/erlang/vm.ts';
import type { Pid } from '../../world/erlang/message.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import { fail } from '../../kernel/invariant.ts';
import { resourceLocked, type ChannelError } from './errors.ts';
import type { NodeContext } from './node-context.ts';
import { rabbitQueue, type QueueRecord } from './queue-record.ts';
import type { QueueType } from './queue-type.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';

const { BRK_16 } = rulesByName;

/** Returns whether the queue should have replicas. Another replica may then lead the queue when the leader is gone. */
export function isReplicated(context: NodeContext, record: QueueRecord): boolean {
  return context.queueTypes.get(record.type)?.leadership?.isReplicated(record) === true;
}

/** The error for a queue that another connection owns (BRK-16), or null. */
export function checkExclusivity(vm: Vm, record: QueueRecord, connection: Pid): ChannelError | null {
  if (record.exclusiveOwner === null || record.exclusiveOwner === connection) return null;
  vm.markRule(BRK_16);
  return resourceLocked(record.name);
}

/** Deletes queues, one after the other. Queues that do not belong to `owner` stay, if it is given. */
export function deleteQueues(
  context: NodeContext,
  caller: ErlangProcess,
  names: readonly string[],
  done: () => void,
  owner?: Pid,
): void {
  const deleteOne = (name: string, next: () => void): void => {
    const record = context.database.read(rabbitQueue, name);
    if (record === undefined || (owner !== undefined && record.exclusiveOwner !== owner)) next();
    else {
      notePurgeRequest(context, caller, name);
      getQueueType(context, record).delete(
        context,
        caller,
        record,
        { ifUnused: false, ifEmpty: false },
        next,
      );
    }
  };
  inTurn(names, deleteOne, done);
}

export function getQueueType(context: NodeContext, record: QueueRecord): QueueType {
  return context.queueTypes.get(record.type) ?? fail(`no queue type ${record.type} on ${context.node}`);
}

/** True if the queue counts as absent without a call to its process (C4-27). */
export function isSkippedAsStopped({ config }: NodeContext, { type, state }: QueueRecord): boolean {
  return config.skipsStoppedQueues && type === 'classic' && state === 'stopped';
}
