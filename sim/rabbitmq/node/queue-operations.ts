/** Adds and removes members of quorum queues and streams, for the tools and for nodes that leave the cluster. */
import { toPlainName, getVhost } from '../../world/records/resource-name.ts';
import type { NodeContext } from '../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../broker/queue-record.ts';
import type { QueueMembership } from '../broker/queue-type.ts';
import type { TaskProcess } from '../../world/erlang/task-process.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import type { MemberChange, Refusal } from './node-commands.ts';
import { listRecords } from '../metadata/database.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';

const { S4_27 } = rulesByName;

/** Types of queues that have members. Each type has its own tool, which ignores queues of other types. */
type MemberType = 'quorum' | 'stream';

export function findMembership(
  context: NodeContext,
  { type }: QueueRecord,
  wanted: MemberType,
): QueueMembership | undefined {
  return type === wanted ? context.queueTypes.get(type)?.membership : undefined;
}

export interface MemberCommand {
  readonly change: 'add' | 'remove';
  /** The required type of `queue`. */
  readonly type: MemberType;
  readonly queue: string;
  readonly node: string;
}

/** Adds or removes one member. */
export function changeMember(
  context: NodeContext,
  steps: TaskProcess,
  { change, type, queue, node }: MemberCommand,
  done: (refusal: Refusal | null) => void,
): void {
  const record = context.database.read(rabbitQueue, queue);
  const membership = record === undefined ? undefined : findMembership(context, record, type);
  if (record === undefined) done({ reason: 'not_found' });
  else if (membership === undefined) done({ reason: 'has_no_members', detail: record.type });
  else {
    const operate = change === 'add' ? (membership.addToOne ?? membership.add) : membership.remove;
    operate(context, steps, record, node, (error) =>
      done(error === null ? null : { reason: 'invalid', detail: error }),
    );
  }
}

/** Removes the member on a node from every queue of the type that has a member there. */
export function shrink(
  context: NodeContext,
  steps: TaskProcess,
  type: MemberType,
  node: string,
  done: (changes: readonly MemberChange[]) => void,
): void {
  const remove = { change: 'remove', type, node } as const;
  changeEach(context, steps, remove, done, (_record, members) => members.includes(node));
}

/** Removes a node from all queues for good: first its members, then the other data of the queue types on it. */
export function forgetMembers(
  context: NodeContext,
  steps: TaskProcess,
  node: string,
  done: () => void,
): void {
  shrink(context, steps, 'quorum', node, () => {
    if (!context.config.forgetsStreamReplicas) return done();
    shrink(context, steps, 'stream', node, (changes) => {
      if (changes.length > 0) context.vm.markRule(S4_27);
      const streams = context.queueTypes.get('stream');
      if (streams?.forgetNode === undefined) done();
      else streams.forgetNode(context, steps, node, done);
    });
  });
}

export function changeEach(
  context: NodeContext,
  steps: TaskProcess,
  { change, type, node }: Omit<MemberCommand, 'queue'>,
  done: (changes: readonly MemberChange[]) => void,
  isChosen: (record: QueueRecord, members: readonly string[]) => boolean,
): void {
  const changes: MemberChange[] = [];
  const work = (record: QueueRecord, next: () => void): void => {
    const membership = findMembership(context, record, type);
    const members = membership?.members(record) ?? [];
    if (membership === undefined || !isChosen(record, members)) return next();
    membership[change](context, steps, record, node, (error) => {
      const size = error !== null ? members.length : members.length + (change === 'add' ? 1 : -1);
      changes.push({ vhost: getVhost(record.name), queue: toPlainName(record.name), size, error });
      next();
    });
  };
  inTurn(listRecords(context.database, rabbitQueue), work, () => done(changes));
}
