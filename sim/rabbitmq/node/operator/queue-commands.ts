/**
 * The commands of `rabbitmqctl` for single queues, and `list_queues`. Columns about memory and disk are refused,
 * because the simulator has no values for them.
 */
import type { FieldValue } from '../../broker/amqp/basic-message.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import type { QueueInfo, Refusal } from '../node-commands.ts';
import { defineListing, readTimeoutSeconds, type Call, type ToolCommand } from './command.ts';
import type { ToolArguments } from './command-line-words.ts';
import type { CommandRefusal } from './refusals.ts';
import { toFullName, success, type ResultCell } from './results.ts';

export const queueCommands: readonly ToolCommand[] = [
  {
    usage: 'purge_queue <queue>',
    banner: ({ arguments: [queue], vhost }) => `Purging queue '${queue}' in vhost '${vhost}' ...`,
    run: ({ control, arguments: [queue = ''], vhost }, finish) => control.purgeQueue(vhost, queue, finish),
  },
  {
    usage: 'delete_queue [--vhost <vhost>] <queue_name> [--if-empty|-e] [--if-unused|-u]',
    banner: (call) => {
      const { ifEmpty, ifUnused } = readConditions(call);
      const texts = [
        ...(ifEmpty ? ['if queue is empty '] : []),
        ...(ifUnused ? ['if queue is unused '] : []),
      ];
      return `Deleting queue '${call.arguments[0]}' on vhost '${call.vhost}' ${texts.join('and ')}...`;
    },
    run: (call, finish) =>
      call.control.deleteQueue(
        call.vhost,
        call.arguments[0]!,
        readConditions(call),
        (refusal, messageCount) => {
          const text = `Queue was successfully deleted with ${messageCount} ready messages`;
          finish(refusal === null ? success(text) : explainNotDeleted(call, refusal));
        },
      ),
  },
];

function readConditions({ flags }: ToolArguments): { readonly ifEmpty: boolean; readonly ifUnused: boolean } {
  return {
    ifEmpty: flags.has('if-empty') || flags.has('e'),
    ifUnused: flags.has('if-unused') || flags.has('u'),
  };
}

function explainNotDeleted(call: Call, refusal: Refusal): CommandRefusal {
  const queue = `queue '${call.arguments[0]}' in vhost '${call.vhost}'`;
  switch (refusal.reason) {
    case 'not_found':
      return { reason: 'no_queue_to_delete' };
    case 'not_empty':
    case 'in_use':
      return { ...refusal, detail: queue };
    case 'not_implemented':
      return {
        reason: 'deleted_at_once_only',
        queue,
        flag: readConditions(call).ifUnused ? 'if-unused' : 'if-empty',
      };
    default:
      return refusal;
  }
}

/** Commands for versions with mirrored queues. */
export const mirrorCommands: readonly ToolCommand[] = [
  {
    usage: 'sync_queue [--vhost <vhost>] <queue>',
    banner: ({ arguments: [queue], vhost }) => `Synchronising queue '${queue}' in vhost '${vhost}' ...`,
    run: ({ control, arguments: [queue = ''], vhost }, finish) => control.syncQueue(vhost, queue, finish),
  },
  {
    usage: 'cancel_sync_queue [--vhost <vhost>] <queue>',
    banner: ({ arguments: [queue], vhost }) =>
      `Stopping synchronising queue '${queue}' in vhost '${vhost}' ...`,
    run: ({ control, arguments: [queue = ''], vhost }, finish) =>
      control.cancelSyncQueue(vhost, queue, finish),
  },
];

const queueColumns: Readonly<Record<string, (queue: QueueInfo) => ResultCell>> = {
  name: ({ name }) => name,
  durable: ({ durable }) => durable,
  auto_delete: ({ autoDelete }) => autoDelete,
  arguments: (queue) => formatTerm(queue.arguments),
  policy: ({ policy }) => policy ?? '',
  operator_policy: ({ operatorPolicy }) => operatorPolicy ?? '',
  effective_policy_definition: ({ effectiveDefinition }) => formatTerm(effectiveDefinition ?? {}),
  pid: ({ pid }) => formatPid(pid),
  owner_pid: ({ ownerPid }) => formatPid(ownerPid),
  exclusive: ({ exclusive }) => exclusive,
  // A queue that did not answer has no metrics.
  messages_ready: ({ messagesReady }) => messagesReady ?? '',
  messages_unacknowledged: ({ messagesUnacknowledged }) => messagesUnacknowledged ?? '',
  messages: ({ messages }) => messages ?? '',
  consumers: ({ consumers }) => consumers ?? '',
  state: ({ state }) => state,
  type: ({ type }) => type,
  // The leader of a quorum queue is named only while it answers.
  leader: ({ pid, quorum }) => {
    const leader = quorum?.leader ?? pid?.node;
    return leader === undefined || quorum?.online.includes(leader) === false ? '' : toFullName(leader);
  },
  members: (queue) => formatNodes(queue.quorum?.members ?? listReplicas(queue)),
  online: (queue) => formatNodes(queue.quorum?.online ?? listReplicas(queue)),
};

const mirrorColumns: typeof queueColumns = {
  slave_pids: ({ slavePids }) => `[${slavePids.map(formatPid).join(', ')}]`,
  synchronised_slave_pids: ({ synchronisedSlavePids: pids }) => `[${pids.map(formatPid).join(', ')}]`,
};

function formatPid(value: Pid | null): string {
  return value === null ? '' : `<${toFullName(value.node)}.${value.creation}.${value.process.id}.0>`;
}

function formatNodes(values: readonly string[]): string {
  return `[${values.map(toFullName).join(', ')}]`;
}

function listReplicas({ pid: leader, slavePids }: QueueInfo): readonly string[] {
  return [...(leader === null ? [] : [leader]), ...slavePids].map(({ node }) => node);
}

/** A value as Erlang prints it in a list of arguments. */
export function formatTerm(value: FieldValue): string {
  if (Array.isArray(value)) return `[${value.map((element: FieldValue) => formatTerm(element)).join(', ')}]`;
  if (value === null || typeof value !== 'object') return String(value);
  const pairs = Object.entries(value).map(([key, inner]) => `{"${key}","${formatTerm(inner)}"}`);
  return `[${pairs.join(', ')}]`;
}

/** The non-mirrored queue: `down` if its node was shut down gracefully, omitted if the node was killed (C4-12). */
function listedOnce(queue: QueueInfo): QueueInfo | null {
  if (queue.type !== 'classic' || queue.state === 'running') return queue;
  return queue.state === 'stopped' ? { ...queue, state: 'down' } : null;
}

function isChosen({ control, flags }: Call, { pid, state }: QueueInfo): boolean {
  if (flags.has('local')) return pid?.node === control.name;
  const isOffline = state === 'down' || state === 'stopped';
  return flags.has('online') === flags.has('offline') || flags.has('offline') === isOffline;
}

/** The time in seconds that `list_queues` waits for queues that do not answer. */
export const LISTING_S = 60;

export function listQueues({ mirrorsQueues }: Version): ToolCommand {
  const listed = (call: Call, queues: readonly QueueInfo[]): readonly QueueInfo[] => {
    const known = mirrorsQueues ? queues : queues.flatMap((queue) => listedOnce(queue) ?? []);
    return known.filter((queue) => isChosen(call, queue));
  };
  return defineListing<QueueInfo>({
    usage:
      'list_queues [--vhost <vhost>] [--online] [--offline] [--local] [--no-table-headers] [<column> ...]',
    arguments: [0, Infinity],
    banner: (call) =>
      `Timeout: ${readTimeoutSeconds(call, LISTING_S)}.0 seconds ...\nListing queues for vhost ${call.vhost} ...`,
    shown: ['name', 'messages'],
    columns: { ...queueColumns, ...(mirrorsQueues && mirrorColumns) },
    ask: (call, done) =>
      call.control.listQueues(call.vhost, (refusal, queues) => done(refusal, listed(call, queues))),
  });
}
