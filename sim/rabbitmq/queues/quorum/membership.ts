/**
 * Adds and removes members of a quorum queue on command, one at a time (QQ-2). A new member is started and then added
 * to the log. A removed member is taken out of the log and deleted with its data. A change is valid as soon as the
 * leader has it in its log; the queue's record is updated afterwards.
 */
import { isBareMajority } from '../../broker/connections/maintenance.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type { OnlineReplicas, QueueMembership } from '../../broker/queue-type.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Message, Recipient } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { askStatus } from '../../../world/raft/ask-status.ts';
import type { LocalQuery } from '../../../world/raft/raft-messages.ts';
import { changeMembers, type LeaderAnswer, type NoAnswer } from '../../../world/raft/leader-calls.ts';
import type { MemberEnd, RaftSupervisorCall } from '../../../world/raft/member-supervisor.ts';
import { Member } from '../../../world/raft/member.ts';
import { forcedToOneMember } from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { listQueueLocks, storeQueue } from '../shared/queue-store.ts';
import type { FifoConfig } from './fifo-config.ts';
import { toGroupName, createLeaderCall, listMemberNodes, toMemberName, SUPERVISOR } from './queue-group.ts';
import type { QuorumParts } from './quorum-parts.ts';

const { QQ_2, QQ_59, QQ_60 } = rulesByName;

const CHANGE_TIMEOUT_US = 5_000_000;
const RPC_TIMEOUT_US = 1_000_000;

/** Creates the membership commands for queues with these parts. */
export function createMembership(parts: QuorumParts): QueueMembership {
  const createAdd =
    (timeoutUs?: number): QueueMembership['add'] =>
    (context, caller, record, node, done) => {
      context.vm.markRule(QQ_2);
      if (!context.database.isRunning(node)) done('node_not_running');
      else if (record.quorum!.nodes.includes(node)) done(null);
      else perform(addMember(parts, context, caller, record, node, timeoutUs), done);
    };
  return {
    members: (record) => record.quorum?.nodes ?? [],

    add: createAdd(),
    addToOne: createAdd(CHANGE_TIMEOUT_US),

    remove(context, caller, record, node, done) {
      context.vm.markRule(QQ_2);
      const { nodes } = record.quorum!;
      if (!nodes.includes(node)) done(null);
      else if (nodes.length === 1) done('last_node');
      else perform(removeMember(context, caller, record, node), done);
    },

    keepOnlyThis(context, caller, record, done) {
      perform(keepOnlyThis(context, caller, record), done);
    },
  };
}

/** Adds a member on a node. Returns the error, or null. */
function* addMember(
  parts: QuorumParts,
  context: NodeContext,
  caller: ErlangProcess,
  record: QueueRecord,
  node: string,
  timeoutUs = context.config.memberChangeTimeoutUs,
): Task<string | null> {
  const { nodes, cluster } = record.quorum!;
  const born = yield* askInitialVersion(context, record);
  const config: FifoConfig = { born, ...parts.config(context, record) };
  const start: RaftSupervisorCall = {
    type: 'start_member',
    spec: { group: toGroupName(record.name), cluster, members: [...nodes, node], config },
  };
  const notStarted = yield* callMember(caller, { node, name: SUPERVISOR }, start);
  if (notStarted !== null) return notStarted;
  const refusal = yield* changeMember(caller, record, 'join', node, timeoutUs);
  if (refusal === null)
    yield* wait((written) => writeMembers(context, caller, record, [node, ...nodes], written));
  else yield* wait((deleted) => deleteMember(caller, record, node, 'removed', deleted));
  return refusal;
}

/** Removes the member on a node. Returns the error, or null. */
function* removeMember(
  context: NodeContext,
  caller: ErlangProcess,
  record: QueueRecord,
  node: string,
): Task<string | null> {
  const refusal = yield* changeMember(caller, record, 'leave', node, context.config.memberChangeTimeoutUs);
  if (refusal !== null) return refusal;
  const left = record.quorum!.nodes.filter((name) => name !== node);
  yield* wait((written) => writeMembers(context, caller, record, left, written));
  yield* wait((deleted) => deleteMember(caller, record, node, 'removed', deleted));
  return null;
}

/** Makes the member on this node the only one. Returns the error, or null. */
function* keepOnlyThis(
  context: NodeContext,
  caller: ErlangProcess,
  record: QueueRecord,
): Task<string | null> {
  const { node } = context;
  const others = listMemberNodes(record).filter((each) => each !== node);
  const { journal } = context.vm.simulation;
  const because = context.vm.why.acts(caller);
  journal.record(forcedToOneMember, { queue: context.queueId(record.name), node, because });
  const force: LocalQuery = { type: 'force_shrink', because };
  const failure = yield* callMember(caller, toMemberName(record.name, node), force);
  if (failure !== null) return failure;
  yield* wait((written) => writeMembers(context, caller, record, [node], written));
  yield* wait((deleted) => deleteEach(caller, record, others, 'removed', deleted));
  return null;
}

/** Makes a call whose answer has no content. Returns the reason if the call fails, or null. */
export function callMember<Request extends Message = never>(
  caller: ErlangProcess,
  to: Recipient<never, Request>,
  request: NoInfer<Request>,
): Task<string | null> {
  return wait<string | null>((over) =>
    caller.call<Request, Request['type']>(to, request, {
      reply: () => over(null),
      failed: over,
      timeoutUs: CHANGE_TIMEOUT_US,
    }),
  );
}

/** Asks the leader to change the members. Returns the error, or null. */
function* changeMember(
  caller: ErlangProcess,
  record: QueueRecord,
  change: 'join' | 'leave',
  node: string,
  timeoutUs: number,
): Task<string | null> {
  const call = createLeaderCall(caller, record, timeoutUs);
  const answer = yield* wait<LeaderAnswer<unknown> | NoAnswer>((answered) =>
    changeMembers(call, change, node, answered),
  );
  return 'error' in answer ? answer.error : null;
}

/**
 * The version of the state machine with which the other members began. A new member begins with the same one, whatever
 * its node can run (U-31).
 */
function* askInitialVersion(context: NodeContext, { name, quorum }: QueueRecord): Task<FifoConfig['born']> {
  const other = quorum!.nodes.find((node) => context.database.isRunning(node));
  if (context.featureFlags === undefined || other === undefined) return undefined;
  return yield* wait<FifoConfig['born']>((answered) =>
    context.vm.remoteCall(other, (vm) => readInitialVersion(vm.whereis(toGroupName(name))), {
      reply: answered,
      failed: () => answered(undefined),
    }),
  );
}

/** The version of the state machine with which the log of a member began. */
function readInitialVersion(member: unknown): FifoConfig['born'] {
  return member instanceof Member ? (member.log.initialConfig as FifoConfig).born : undefined;
}

/** The queues whose member on this node leads or follows. One without a vote only counts on the node that asks. */
export function listOnlineQueues(vm: Vm, queues: readonly string[], askingNode: string): readonly string[] {
  return queues.filter((queue) => {
    const member = vm.whereis(toGroupName(queue));
    if (!(member instanceof Member)) return false;
    const { state } = member;
    if (state.role !== 'follower') return state.role === 'leader';
    return vm.node === askingNode || state.isVoter(vm.node);
  });
}

/** True if the queue has a member on this node, and no more members online than its majority needs (QQ-59). */
export function isCritical(context: NodeContext, record: QueueRecord, online: OnlineReplicas): boolean {
  const nodes = listMemberNodes(record);
  if (!nodes.includes(context.node)) return false;
  context.vm.markRule(QQ_59);
  return isBareMajority(nodes, (node) => online.get(node)?.has(record.name) === true);
}

/** Finds the nodes whose members answer within a second. They are asked one after the other. */
export function askOnline(
  caller: ErlangProcess,
  { name, quorum }: QueueRecord,
  done: (online: readonly string[]) => void,
): void {
  const members = (quorum?.nodes ?? []).map((node) => toMemberName(name, node));
  const isOnline = ({ answer }: { readonly answer: unknown }): boolean => typeof answer !== 'string';
  askStatus(
    caller,
    members,
    (answers) => done(answers.filter(isOnline).map(({ node }) => node)),
    RPC_TIMEOUT_US,
  );
}

function writeMembers(
  context: NodeContext,
  caller: ErlangProcess,
  { name, quorum }: QueueRecord,
  nodes: readonly string[],
  done: () => void,
): void {
  context.database.transaction(
    caller,
    { locks: listQueueLocks(name) },
    (transaction) => {
      const current = transaction.read(rabbitQueue, name);
      if (current?.quorum?.cluster !== quorum!.cluster) return;
      storeQueue(transaction, { ...current, quorum: { ...current.quorum, nodes } });
    },
    done,
  );
}

export function deleteEach(
  caller: ErlangProcess,
  record: QueueRecord,
  nodes: readonly string[],
  why: MemberEnd,
  then: () => void,
): void {
  inTurn(nodes, (node, next) => deleteMember(caller, record, node, why, next), then);
}

/**
 * Deletes a member with its data. The call waits for a silent node (QQ-60). If the node is down, the data stays there
 * until it boots again.
 */
function deleteMember(
  caller: ErlangProcess,
  { name, quorum }: QueueRecord,
  node: string,
  why: MemberEnd,
  then: () => void,
): void {
  const { cluster = 0 } = quorum ?? {};
  const because = caller.vm.why.acts(caller);
  const request: RaftSupervisorCall = {
    type: 'delete_member',
    group: toGroupName(name),
    cluster,
    why,
    because,
  };
  caller.vm.markRule(QQ_60);
  caller.call({ node, name: SUPERVISOR }, request, { reply: then, failed: then });
}
