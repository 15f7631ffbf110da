/** A quorum queue as a Raft group: its name, the nodes of its members, and calls to its leader. */
import type { RaftCall, ToRaftMember } from '../../../world/raft/raft-messages.ts';
import type { RaftSupervisorCall } from '../../../world/raft/member-supervisor.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { defineName, type NamedRecipient } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import type { LeaderCall } from '../../../world/raft/leader-calls.ts';
import { Member } from '../../../world/raft/member.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { AskCheckedOut, AskStatistics, ReturnCommand } from './commands.ts';

const { Q4_13 } = rulesByName;

/** Prefix of the names of all groups of quorum queues. */
export const GROUP_PREFIX = 'quorum/';

export function toGroupName(queue: string): string {
  return `${GROUP_PREFIX}${queue}`;
}

export function toQueueName(group: string): string {
  return group.slice(GROUP_PREFIX.length);
}

/** The registered name of a queue's member on a node. */
export function toMemberName(
  queue: string,
  node: string,
): NamedRecipient<ToRaftMember | ReturnCommand, RaftCall | AskStatistics | AskCheckedOut> {
  return { node, name: defineName(toGroupName(queue)) };
}

/** The supervisor of all members of quorum queues on a node. */
export const SUPERVISOR = defineName<never, RaftSupervisorCall>('ra_server_sup_sup');

/** The nodes of a queue's members. The leader in the record comes first. */
export function listMemberNodes({ pid, quorum }: QueueRecord): readonly string[] {
  const nodes = quorum?.nodes ?? [];
  return pid === null ? nodes : [pid.node, ...nodes.filter((node) => node !== pid.node)];
}

/**
 * The leader in the queue's record. Purges, new policies and at-most-once dead letters only go to this node, even if
 * the member on this node knows another leader.
 */
export function getRecordedLeader(record: QueueRecord): string {
  return listMemberNodes(record)[0]!;
}

/**
 * The nodes of all members. The leader that the member on this node knows comes first. Without such a member, the
 * leader in the record comes first; records are updated late, and only with a majority (Q4-13).
 */
export function listMembersLocalFirst({ vm }: NodeContext, record: QueueRecord): readonly string[] {
  const leader = findFollowedLeader(vm, record);
  if (leader === null) return listMemberNodes(record);
  vm.markRule(Q4_13);
  return [leader, ...listMemberNodes(record).filter((node) => node !== leader)];
}

/** The leader that this node names to an operator (QQ-42). */
export function findListedLeader({ vm, config, node }: NodeContext, record: QueueRecord): string | null {
  const followed = config.listsFollowedLeader ? findFollowedLeader(vm, record) : null;
  const isConnected = followed !== null && (followed === node || vm.connectedNodes().includes(followed));
  return isConnected ? followed : (record.pid?.node ?? null);
}

function findFollowedLeader(vm: Vm, record: QueueRecord): string | null {
  const member = vm.whereis(toGroupName(record.name));
  return member instanceof Member ? member.state.leader : null;
}

/** A call to the queue's leader, through these members. */
export function createLeaderCall(
  caller: ErlangProcess,
  record: QueueRecord,
  timeoutUs: number,
  members: readonly string[] = listMemberNodes(record),
): LeaderCall {
  return { caller, group: toGroupName(record.name), members, timeoutUs };
}
