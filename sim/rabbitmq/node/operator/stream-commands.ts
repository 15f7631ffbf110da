/**
 * The commands of `rabbitmq-streams` add and remove single replicas, restart a stream with a new writer, and print its
 * status.
 */
import type { Version } from '../../../catalog/versions/versions.ts';
import type { ReplicaMetrics } from '../../broker/queue-type.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import type { Refusal } from '../node-commands.ts';
import type { Call, ToolCommand, Finish } from './command.ts';
import { drawn, failure, toFullName, toShortName, success, type ResultCell } from './results.ts';

/** The tool's output for some errors: an Erlang term or a message of the tool. Other errors are printed as they are. */
const ERRORS: Readonly<Record<string, string>> = {
  out_of_sync_replica: '{:disallowed, :out_of_sync_replica}',
  writer_unavailable: '{:noproc, {:gen_batch_server, :call, [...]}}',
  last_stream_member: 'Cannot delete the last member of a stream',
};

/** `otherType`: the message for another type of queue. `unavailable`: if no majority of the coordinator answers. */
function changeReplica(
  { control, arguments: [stream = '', node = ''], vhost }: Call,
  change: 'add' | 'remove',
  otherType: (type: string) => string,
  unavailable: string,
  finish: Finish,
): void {
  const changed = (refusal: Refusal | null): void => {
    const { reason, detail = '' } = refusal ?? {};
    if (reason === 'has_no_members') finish(failure(otherType(detail)));
    else if (detail === 'coordinator_unavailable') finish(failure(unavailable));
    else finish(reason === 'invalid' ? failure(ERRORS[detail] ?? detail) : refusal);
  };
  control.streams.changeReplica(change, toResourceName(vhost, stream), toShortName(node), changed);
}

/** The metrics that the tool prints for each replica, in the order of their columns. */
const METRICS: readonly (readonly [column: string, of: (metrics: ReplicaMetrics) => number])[] = [
  ['epoch', ({ epoch }) => epoch],
  ['offset', ({ offset }) => offset],
  ['committed_offset', ({ committedOffset }) => committedOffset],
  ['committed_chunk_id', ({ committedChunk }) => committedChunk],
  ['first_offset', ({ firstOffset }) => firstOffset],
  ['readers', ({ readers }) => readers],
  ['segments', ({ segments }) => segments],
];

const restartStream: ToolCommand = {
  usage: 'restart_stream [--vhost <vhost>] <stream> [--preferred-leader-node <node>]',
  banner: ({ arguments: [stream] }) => `Restarting stream ${stream}...`,
  run: ({ control, arguments: [stream = ''], values, vhost }, finish) => {
    const preferred = values.get('preferred-leader-node');
    const node = preferred === undefined ? null : toShortName(preferred);
    control.streams.restart(toResourceName(vhost, stream), node, (refusal, leader) => {
      if (refusal?.reason === 'has_no_members')
        finish(failure(`{:not_supported_for_type, :rabbit_${refusal.detail}_queue}`));
      else if (refusal !== null) finish(refusal);
      else finish(leader === null ? failure('coordinator_unavailable') : success(toFullName(leader)));
    });
  },
};

const replicaCommands: readonly ToolCommand[] = [
  {
    usage: 'add_replica [--vhost <vhost>] <stream> <node>',
    banner: ({ arguments: [stream, node = ''] }) =>
      `Adding a replica for stream ${stream} on node ${toFullName(node)}...`,
    run: (call, finish) => {
      const otherType = (type: string): string => `Cannot add replicas to ${type} queues`;
      changeReplica(call, 'add', otherType, 'coordinator_unavailable', finish);
    },
  },
  {
    usage: 'delete_replica [--vhost <vhost>] <stream> <node>',
    banner: ({ arguments: [stream, node = ''] }) =>
      `Removing a replica of queue ${stream} on node ${toFullName(node)}...`,
    run: (call, finish) => {
      const otherType = (type: string): string => `Cannot delete replicas from a ${type} queue`;
      // RabbitMQ does not expect this error and prints the place in its code where the command failed.
      const unavailable =
        '{{:badmatch, {:error, :coordinator_unavailable}}, [{:rabbit_stream_queue, :delete_replica, 3, [file: ~c"rabbit_stream_queue.erl", line: 1138]}]}';
      changeReplica(call, 'remove', otherType, unavailable, finish);
    },
  },
  {
    // `--tracking` prints nothing more here, because no client stores its offset on the broker.
    usage: 'stream_status [--vhost <vhost>] [--tracking] <stream>',
    banner: ({ node, arguments: [stream] }) => `Status of stream ${stream} on node ${node} ...`,
    run: ({ control, arguments: [stream = ''], vhost }, finish) =>
      control.streams.status(toResourceName(vhost, stream), (refusal, replicas) => {
        const rows = replicas.map(({ node, isWriter, metrics }) => [
          isWriter ? 'writer' : 'replica',
          toFullName(node),
          ...buildMetricCells(metrics),
        ]);
        if (refusal?.reason === 'has_no_status')
          finish(failure(`Cannot get stream status of a ${refusal.detail} queue`));
        else finish(refusal ?? drawn(['role', 'node', ...METRICS.map(([column]) => column)], rows));
      }),
  },
];

export function defineRabbitmqStreams({ movesStreamWriters }: Version): readonly ToolCommand[] {
  return movesStreamWriters ? [...replicaCommands, restartStream] : replicaCommands;
}

function buildMetricCells(metrics: ReplicaMetrics | null): readonly ResultCell[] {
  return METRICS.map(([, of]) => (metrics === null ? 'undefined' : of(metrics)));
}
