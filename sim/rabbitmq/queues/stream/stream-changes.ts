/** The effect of each command on the state of a stream (`update_stream0`), and the election of writers. */
import type { CallFrom } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import type { DownCommand, LeaderRequest } from '../../../world/raft/raft-messages.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { Tail } from './stream-log.ts';
import {
  isMajority,
  mapMembers,
  setMember,
  findWriter,
  type MemberRecord,
  type StreamCommand,
  type StreamRecord,
} from './coordinator-state.ts';
import type { StreamRetention } from './retention.ts';

const { S4_5, S4_30 } = rulesByName;
const US_PER_MS = 1_000;

/** Time and log index of the coordinator's decision. */
export interface CoordinatorMoment {
  readonly vm: Vm;
  readonly timeUs: number;
  readonly index: number;
}

type Of<Kind extends StreamCommand['kind']> = Extract<StreamCommand, { readonly kind: Kind }>;

/** The state of a new stream. It looks as if all members had stopped and the first one had been elected. */
export function createStream(
  { stream: id, queue, nodes, retention }: Of<'new_stream'>,
  replyTo: CallFrom<LeaderRequest> | null,
): StreamRecord {
  const epoch = 1;
  const members = nodes.map((node, at): [string, MemberRecord] => [
    node,
    { ...createMember(epoch, retention), isWriter: at === 0, state: { kind: 'ready', epoch } },
  ]);
  return {
    id,
    queue,
    epoch,
    nodes,
    members: new Map(members),
    listeners: [],
    replyTo,
    recorded: { epoch: 0, isBeingWritten: false },
    isDeleted: false,
    retention,
  };
}

function createMember(roleEpoch: number, retention: StreamRetention): MemberRecord {
  return {
    state: { kind: 'down', epoch: 0 },
    isWriter: false,
    roleEpoch,
    isPreferred: false,
    current: null,
    target: 'running',
    retention,
  };
}

/** The state after a command; null if nothing is left of a deleted stream. */
export function applyCommand(
  moment: CoordinatorMoment,
  stream: StreamRecord,
  command: StreamCommand,
  replyTo: CallFrom<LeaderRequest> | null,
): StreamRecord | null {
  switch (command.kind) {
    case 'new_stream':
      return stream;
    case 'delete_stream': {
      const members = mapMembers(stream, (member) => ({ ...member, target: 'deleted' }));
      return { ...stream, members, replyTo: null, isDeleted: true };
    }
    case 'restart_stream': {
      const members = mapMembers(stream, (member, node) => ({
        ...member,
        isPreferred: node === command.preferred,
        target: 'stopped',
      }));
      return { ...stream, members, replyTo };
    }
    case 'add_replica':
      return addReplica(stream, command.node);
    case 'delete_replica':
      return removeReplica(stream, command.node);
    case 'update_config':
      return { ...stream, retention: { ...stream.retention, ...command.retention } };
    case 'member_started':
      return handleStarted(stream, command);
    case 'member_stopped':
      return handleStopped(moment, stream, command);
    case 'member_deleted':
      return handleDeleted(stream, command.node);
    case 'retention_updated': {
      const member = stream.members.get(command.node);
      if (member === undefined) return stream;
      return setMember(stream, command.node, { ...member, current: null, retention: stream.retention });
    }
    case 'action_failed':
      return handleFailed(stream, command);
    case 'record_written':
      return { ...stream, recorded: { epoch: command.epoch, isBeingWritten: false } };
    case 'record_failed':
      return { ...stream, recorded: { ...stream.recorded, isBeingWritten: false } };
  }
}

/** Marks all running members to stop, so that the lengths of their logs can be compared. */
function stopAll(stream: StreamRecord): StreamRecord {
  const members = mapMembers(stream, (member) =>
    member.target === 'running' ? { ...member, target: 'stopped' } : member,
  );
  return { ...stream, members };
}

function addReplica(stream: StreamRecord, node: string): StreamRecord {
  const { members, nodes, epoch, retention } = stream;
  if (members.has(node)) return stream;
  const member = createMember(epoch, retention);
  return stopAll({ ...setMember(stream, node, member), nodes: [...nodes, node].toSorted() });
}

function removeReplica(stream: StreamRecord, node: string): StreamRecord {
  const member = stream.members.get(node);
  if (member === undefined) return stream;
  const left = stream.nodes.filter((name) => name !== node);
  return stopAll({ ...setMember(stream, node, { ...member, target: 'deleted' }), nodes: left });
}

function handleDeleted(stream: StreamRecord, node: string): StreamRecord | null {
  const members = new Map(stream.members);
  members.delete(node);
  if (members.size === 0) return null;
  return { ...stream, members, nodes: stream.nodes.filter((name) => name !== node) };
}

/** Notes that a member has started. If that was in an earlier epoch, the coordinator's next leader starts it again. */
function handleStarted(
  stream: StreamRecord,
  { node, epoch, index, pid }: Of<'member_started'>,
): StreamRecord {
  const member = stream.members.get(node);
  const isExpected =
    epoch === stream.epoch &&
    member?.roleEpoch === epoch &&
    member.current?.name === 'starting' &&
    member.current.index === index;
  if (!isExpected) return stream;
  return setMember(stream, node, { ...member, state: { kind: 'running', epoch, pid }, current: null });
}

function handleStopped(
  moment: CoordinatorMoment,
  stream: StreamRecord,
  { node, epoch, index, tail, variesWriter }: Of<'member_stopped'>,
): StreamRecord {
  const member = stream.members.get(node);
  const isExpected =
    member?.roleEpoch === stream.epoch &&
    member.current?.name === 'stopping' &&
    member.current.index === index;
  if (!isExpected) return stream;
  // A member that is marked for deletion stays marked.
  const target = member.target === 'deleted' || stream.isDeleted ? 'deleted' : 'running';
  if (!member.isWriter && hasWriter(stream)) {
    const state = { kind: 'ready' as const, epoch: stream.epoch };
    return setMember(stream, node, { ...member, state, current: null, target });
  }
  // A member that stopped in an earlier epoch is asked again.
  const then = epoch === stream.epoch ? target : member.target;
  const state = { kind: 'stopped' as const, epoch, tail };
  const stopped = setMember(stream, node, { ...member, state, current: null, target: then });
  return elect(moment, stopped, variesWriter);
}

/** True if a member writes in the present epoch, or is about to. */
function hasWriter(stream: StreamRecord): boolean {
  const [, writer] = findWriter(stream) ?? [];
  return (
    writer?.target === 'running' &&
    (writer.state.kind === 'ready' || writer.state.kind === 'running') &&
    writer.state.epoch === stream.epoch
  );
}

function handleFailed(stream: StreamRecord, { node, index, action }: Of<'action_failed'>): StreamRecord {
  const member = stream.members.get(node);
  if (member?.current?.name !== action || member.current.index !== index) return stream;
  const without = setMember(stream, node, { ...member, current: null });
  // A writer that does not start causes another election.
  return action === 'starting' && member.isWriter && member.state.kind === 'ready'
    ? stopAll(without)
    : without;
}

/** Handles a member whose process has ended or is unreachable. For a writer both have the same effect (S4-5). */
export function handleMemberDown(stream: StreamRecord, { pid, reason }: DownCommand): StreamRecord {
  const { epoch } = stream;
  const member = stream.members.get(pid.node);
  const state = member?.state;
  if (member === undefined || state === undefined || !('pid' in state) || state.pid !== pid) return stream;
  const down: StreamRecord = setMember(stream, pid.node, { ...member, state: { kind: 'down', epoch } });
  if (member.isWriter) return state.epoch === epoch ? stopAll(down) : stream;
  if (reason !== 'noconnection' || state.kind === 'disconnected') return down;
  return setMember(stream, pid.node, { ...member, state: { kind: 'disconnected', epoch, pid: state.pid } });
}

// --- elections ------------------------------------------------------------------------------------------------

/**
 * Starts the next epoch if a majority has stopped in the present one (`select_leader`). The member with the longest log
 * becomes the writer. Among equal logs the preferred member wins; without one, the time and the log index decide
 * (S4-5).
 */
export function elect(moment: CoordinatorMoment, stream: StreamRecord, variesWriter: boolean): StreamRecord {
  const { epoch, nodes, members } = stream;
  const isStopped = ({ state }: MemberRecord): boolean => state.kind === 'stopped' && state.epoch === epoch;
  const candidates = [...members].filter(([, member]) => isStopped(member) && member.target === 'running');
  if (!isMajority(nodes.length, candidates.length)) return stream;
  moment.vm.markRule(S4_5);
  const winner = chooseWriter(moment, candidates, variesWriter);
  const next = epoch + 1;
  return {
    ...stream,
    epoch: next,
    members: mapMembers(stream, (member, node) => {
      if (isStopped(member)) {
        const state = { kind: 'ready' as const, epoch: next };
        return { ...member, isWriter: node === winner, roleEpoch: next, isPreferred: false, state };
      }
      if (member.target === 'deleted') return member;
      return { ...member, isWriter: false, roleEpoch: next, isPreferred: false };
    }),
  };
}

function chooseWriter(
  { vm, timeUs, index }: CoordinatorMoment,
  candidates: readonly (readonly [string, MemberRecord])[],
  variesWriter: boolean,
): string {
  const tails = candidates.map(([, member]) => getTail(member));
  const furthest = tails.reduce((best, tail) => (goesFurther(tail, best) ? tail : best));
  const equals = candidates.filter((_candidate, at) => !goesFurther(furthest, tails[at]!));
  if (!variesWriter && equals.length > 1) {
    vm.markRule(S4_30);
    // RabbitMQ's sort keeps the order of equal logs, except that of empty ones.
    const nodes = equals.map(([node]) => node).toSorted();
    return nodes.at(furthest === null ? -1 : 0)!;
  }
  const preferred = equals.find(([, { isPreferred }]) => isPreferred);
  const [node] = preferred ?? equals[(Math.floor(timeUs / US_PER_MS) + index) % equals.length]!;
  return node;
}

function getTail({ state }: MemberRecord): Tail {
  return state.kind === 'stopped' ? state.tail : null;
}

function goesFurther(one: Tail, other: Tail): boolean {
  if (one === null) return false;
  if (other === null) return true;
  return one.epoch > other.epoch || (one.epoch === other.epoch && one.id > other.id);
}
