/** Calls to leaders of classic queues, and to the queue supervisors. */
import type { NodeContext } from '../../broker/node-context.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import { askIfRunning, mayHaveLiveProcesses } from '../../broker/running-nodes.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import {
  defineName,
  type CallAnswer,
  type CallRequest,
  type Message,
  type Pid,
} from '../../../world/erlang/message.ts';
import type { QueuePid, QueueRequest } from './leader-messages.ts';
import { getLeaderPid } from './mirror-lists.ts';

/** Name of the queue supervisor, which exists on every node with a running application. */
export const SUPERVISOR_NAME = defineName<never, QueueSupervisorCall>('rabbit_amqqueue_sup_sup');

export type QueueSupervisorCall =
  /** The new process waits for `init`. */
  | (CallRequest<'start_leader', QueuePid> & { readonly record: QueueRecord })
  /** Stands for `rpc:call` of `is_process_alive` on the node of `pid`. */
  | (CallRequest<'is_process_alive', boolean> & { readonly pid: Pid })
  /** Ends all replica processes and the supervisor itself. The answer comes at the end. */
  | CallRequest<'stop_all', 'ok'>;

/** Calls the queue supervisor of a node. `failed`: the node does not answer, or has no running application. */
export function callSupervisor<Type extends QueueSupervisorCall['type']>(
  caller: ErlangProcess,
  node: string,
  request: QueueSupervisorCall & Message<Type>,
  reply: (answer: CallAnswer<QueueSupervisorCall, Type>) => void,
  failed: () => void,
): void {
  caller.call<QueueSupervisorCall, Type>({ node, name: SUPERVISOR_NAME }, request, { reply, failed });
}

/** Calls the leader that the record names. The answer is `retry` if no leader answers (MIR-45). */
export function askLeader<Type extends QueueRequest['type']>(
  caller: ErlangProcess,
  record: QueueRecord,
  request: QueueRequest & Message<Type>,
  done: (answer: CallAnswer<QueueRequest, Type> | 'retry') => void,
): void {
  const pid = getLeaderPid(record);
  if (pid === null) done('retry');
  else caller.call<QueueRequest, Type>(pid, request, { reply: done, failed: () => done('retry') });
}

/**
 * Asks whether any of these replicas is alive (`rabbit_process:is_process_alive`). A node that cannot answer counts as
 * having none. The caller is blocked until `done` is called.
 */
export function anyAlive(
  context: NodeContext,
  caller: ErlangProcess,
  pids: readonly Pid[],
  done: (alive: boolean) => void,
): void {
  const [pid, ...rest] = pids;
  if (pid === undefined) return done(false);
  const next = (): void => anyAlive(context, caller, rest, done);
  if (!mayHaveLiveProcesses(context, pid.node)) return next();
  const answered = (alive: boolean): void => (alive ? done(true) : next());
  const ask = (): void => callSupervisor(caller, pid.node, { type: 'is_process_alive', pid }, answered, next);
  if (!context.config.checksLivenessWhenConnected || pid.node === context.node) ask();
  else askIfRunning(caller, pid.node, (isRunning) => (isRunning ? ask() : next()));
}
