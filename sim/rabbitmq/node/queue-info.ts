/** The data of the queues that a node knows, for `list_queues` and for the observers of an experiment. */
import { toPlainName, getVhost } from '../../world/records/resource-name.ts';
import { rabbitDurableQueue, rabbitQueue, type QueueRecord } from '../broker/queue-record.ts';
import type { QueueStatistics } from '../broker/queue-type.ts';
import type { NodeContext } from '../broker/node-context.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import { perform, wait, type Task } from '../../kernel/task.ts';
import { askOnline } from '../queues/quorum/membership.ts';
import { findListedLeader } from '../queues/quorum/queue-group.ts';
import type { QueueInfo } from './node-commands.ts';
import type { TaskProcess } from '../../world/erlang/task-process.ts';
import { getMirrors } from '../queues/classic/mirror-lists.ts';
import { getStreamIdentity } from '../queues/stream/stream-identity.ts';
import { listRecords } from '../metadata/database.ts';
import { toReportedType } from '../../world/records/queue-types.ts';

/** The record of a queue. `live` is false if only the disk knows the queue, because its home node is down. */
export interface KnownQueue {
  readonly record: QueueRecord;
  readonly live: boolean;
}

/** Live queues first, then durable queues whose node is down. Without `vhost`, the queues of all virtual hosts. */
export function listKnownQueues({ database }: NodeContext, vhost?: string): KnownQueue[] {
  const live = listRecords(database, rabbitQueue).map((record) => ({ record, live: true }));
  const down = listRecords(database, rabbitDurableQueue)
    .filter(({ name }) => database.read(rabbitQueue, name) === undefined)
    .map((record) => ({ record, live: false }));
  return [...live, ...down].filter(({ record }) => vhost === undefined || getVhost(record.name) === vhost);
}

/** A queue's record with its statistics. Null: the queue's process did not answer. `syncing`: its mirrors catch up. */
function buildQueueInfo(
  { record, live }: KnownQueue,
  statistics: QueueStatistics | 'syncing' | null,
): QueueInfo {
  const counted = statistics === 'syncing' ? null : statistics;
  return {
    name: toPlainName(record.name),
    vhost: getVhost(record.name),
    type: toReportedType(record.type),
    durable: record.durable,
    autoDelete: record.autoDelete,
    exclusive: record.exclusiveOwner !== null,
    arguments: record.arguments,
    policy: record.policy?.name ?? null,
    ...(record.policy?.operator !== undefined && { operatorPolicy: record.policy.operator }),
    ...(record.policy && { effectiveDefinition: record.policy.definition }),
    pid: record.pid,
    ownerPid: record.exclusiveOwner,
    slavePids: live ? getMirrors(record).slavePids : [],
    synchronisedSlavePids: live ? getMirrors(record).syncSlavePids : [],
    messages: counted === null ? null : countMessages(counted),
    messagesReady: counted?.messagesReady ?? null,
    messagesUnacknowledged: counted?.messagesUnacknowledged ?? null,
    consumers: counted?.consumers ?? null,
    state: decideState(record, live, statistics),
  };
}

function countMessages(statistics: QueueStatistics): number {
  const { messagesReady, messagesUnacknowledged, messagesDelayed = 0, deadLettersKept = 0 } = statistics;
  return messagesReady + messagesUnacknowledged + messagesDelayed + deadLettersKept;
}

function decideState(
  record: QueueRecord,
  live: boolean,
  statistics: QueueStatistics | 'syncing' | null,
): QueueInfo['state'] {
  if (!live) return 'down';
  if (record.state === 'crashed' || record.state === 'stopped') return record.state;
  if (statistics === 'syncing') return 'syncing';
  if (statistics !== null) return 'running';
  return record.type === 'classic' && getMirrors(record).slavePids.length === 0 && record.policy !== null
    ? 'stopped'
    : 'down';
}

/** The members of a stream, and the members on running nodes. */
function listReplicas({ database }: NodeContext, { record }: KnownQueue): NonNullable<QueueInfo['quorum']> {
  const { nodes: members } = getStreamIdentity(record);
  return {
    leader: record.pid?.node ?? null,
    members,
    online: members.filter((node) => database.isRunning(node)),
  };
}

/** Asks all queues one after the other, like the tool. A queue that does not answer blocks the rest. */
export function askQueues(
  context: NodeContext,
  steps: TaskProcess,
  queues: readonly KnownQueue[],
  done: (infos: QueueInfo[]) => void,
): void {
  const infos: QueueInfo[] = [];
  const ask = (queue: KnownQueue, next: () => void): void =>
    perform(askQueue(context, steps, queue), (info) => {
      infos.push(info);
      next();
    });
  inTurn(queues, ask, () => done(infos));
}

function* askQueue(context: NodeContext, steps: TaskProcess, queue: KnownQueue): Task<QueueInfo> {
  const { record } = queue;
  const type = context.queueTypes.get(record.type);
  if (!queue.live || type === undefined) return buildQueueInfo(queue, null);
  const statistics = yield* wait<QueueStatistics | 'retry'>((answered) =>
    type.statistics(context, steps, record, answered),
  );
  const info = buildQueueInfo(queue, statistics === 'retry' ? null : statistics);
  if (record.quorum === undefined)
    return record.type === 'stream' ? { ...info, quorum: listReplicas(context, queue) } : info;
  const online = yield* wait<readonly string[]>((answered) => askOnline(steps, record, answered));
  const leader = findListedLeader(context, record);
  const state = leader !== null && online.includes(leader) ? 'running' : 'down';
  return { ...info, state, quorum: { leader, members: record.quorum.nodes, online } };
}
