/** The steps that delete a quorum queue, on request or because it went unused. */
import type { NodeContext } from '../../broker/node-context.ts';
import { readQueueSettings } from '../../broker/policies/queue-settings.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import { noteBindingRemoval } from '../../broker/removal-records.ts';
import { rabbitRoute, removeBindingsTo } from '../../broker/routing/binding.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Message } from '../../../world/erlang/message.ts';
import { TaskProcess } from '../../../world/erlang/task-process.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { processCommand, type LeaderAnswer, type NoAnswer } from '../../../world/raft/leader-calls.ts';
import { DELETE, type LogCommand } from '../../../world/raft/raft-messages.ts';
import { addCause, Wait } from '../../../world/records/reasons.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { deleteRecords, listQueueLocks } from '../shared/queue-store.ts';
import { callMember, deleteEach } from './membership.ts';
import { createLeaderCall, listMemberNodes, toMemberName } from './queue-group.ts';

const { BRK_17, QQ_3, QQ_41, QQ_52 } = rulesByName;

const DELETE_TIMEOUT_US = 5_000_000;
/** Number of checks within that time whether the leader of a deleted queue has ended. */
const LOOKS = 10;
const STATUS: Message<'ra_status'> = { type: 'ra_status' };

/** The deletion of an unused queue. Its state cannot tell, because a consumer may have subscribed meanwhile. */
export const EXPIRE_QUEUE: LogCommand = { ...DELETE };
/** A deletion that no user has asked for (SP-11). */
export const DELETE_UNWANTED: LogCommand = { ...DELETE };

/** Removes the bindings, in releases that begin with that (QQ-52). Returns false if the metadata store times out. */
export function* unbindFirst(context: NodeContext, caller: ErlangProcess, queue: string): Task<boolean> {
  if (!context.config.unbindsBeforeDeleting) return true;
  context.vm.markRule(QQ_52);
  const bindings = [...context.database.entries(rabbitRoute)]
    .map(([, binding]) => binding)
    .filter(({ destination, destinationKind }) => destination === queue && destinationKind === 'queue');
  const unrecorded = new Set(bindings.map(({ source }) => source));
  return yield* wait<boolean>((done) =>
    context.database.transaction(
      caller,
      { locks: listQueueLocks(queue) },
      (transaction) => {
        removeBindingsTo(transaction, 'queue', [queue], 'for good');
        for (const exchange of unrecorded) noteBindingRemoval(context, caller, exchange, queue);
        // The transaction may run twice.
        unrecorded.clear();
      },
      () => done(true),
      () => done(false),
    ),
  );
}

/**
 * Deletes all members of a queue with their data (`ra:delete_cluster`). The leader commits the deletion, tells the
 * other members, and ends when all of them know. If that is not possible in time, each reachable member is deleted by
 * force (QQ-3).
 */
export function* deleteMembers(
  context: NodeContext,
  caller: ErlangProcess,
  record: QueueRecord,
  command = DELETE,
): Task {
  const call = createLeaderCall(caller, record, DELETE_TIMEOUT_US);
  const answer = yield* wait<LeaderAnswer<unknown> | NoAnswer>((answered) =>
    processCommand(call, command, answered),
  );
  if ('leader' in answer) {
    context.vm.markRule(QQ_41);
    for (let look = 0; look < LOOKS; look += 1) {
      const end = yield* callMember(caller, toMemberName(record.name, answer.leader), STATUS);
      if (end !== null) return;
      yield* wait((rested) => caller.sleep(DELETE_TIMEOUT_US / LOOKS, rested));
    }
  } else if (answer.nobody) return;
  else context.vm.markRule(QQ_3);
  yield* deleteByForce(context, caller, record);
}

/** Deletes the members one by one, and records the wait for a silent one (QQ-60). */
function* deleteByForce(context: NodeContext, caller: ErlangProcess, record: QueueRecord): Task {
  const { simulation, netKernel, why } = context.vm;
  const { journal } = simulation;
  const nodes = listMemberNodes(record);
  const silent = nodes.find((node) => netKernel.isConnected(node) && why.apart(node) !== NO_RECORD);
  const blocked = new Wait(journal, 'queue', journal.text(context.queueId(record.name)));
  if (silent !== undefined)
    addCause(journal, blocked.begin('deletion', why.apart(silent), silent), why.acts(caller));
  yield* wait((deleted) => deleteEach(caller, record, nodes, 'deleted', deleted));
  blocked.end();
}

/** Deletes an unused queue (BRK-17). This needs a process of its own: the leader cannot wait for its own end. */
export function deleteUnused(context: NodeContext, queue: string, because: RecordNumber): void {
  TaskProcess.start(context.vm, `deleter of ${queue}`, (deleter) => {
    if (because !== NO_RECORD) context.vm.why.noteRequest(deleter, because);
    perform(deleteExpired(context, deleter, queue), () => deleter.finish());
  });
}

function* deleteExpired(context: NodeContext, deleter: TaskProcess, queue: string): Task {
  const record = context.database.read(rabbitQueue, queue);
  if (record === undefined) return;
  context.vm.markRule(BRK_17);
  if (!(yield* unbindFirst(context, deleter, queue))) return;
  yield* deleteMembers(context, deleter, record, EXPIRE_QUEUE);
  const { expiresUs } = readQueueSettings(record);
  const settings = { 'x-expires': expiresUs === null ? undefined : expiresUs / 1_000 };
  yield* wait<boolean>((deleted) => deleteRecords(context, deleter, queue, 'expired', deleted, settings));
}
