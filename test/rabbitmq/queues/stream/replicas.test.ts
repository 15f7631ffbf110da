// Replicas of a stream that `rabbitmq-streams` adds and removes, and their fate when a node is forgotten (S4-16,
// K-22).
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { consumer, elections, publisher, run, type QuorumExperiment } from '../quorum/run.ts';

const stream = (size: number) => ({
  name: 'q',
  declare_on: 'rabbit1',
  arguments: { 'x-queue-type': 'stream', 'x-initial-cluster-size': size },
});

/** Runs an experiment with a stream that has two replicas, on the first two nodes. */
const onStream = (experiment: QuorumExperiment) =>
  run({ rabbitmq: '4.3', queues: [stream(2)], ...experiment });

/** Command lines on the first node, ten seconds apart. */
const typed = (...commands: readonly string[]) =>
  commands.map((command, index) => ({ at: `${2 + 10 * index}s`, 'rabbitmq-streams': command }));

/** The exit code and the last line of output of each command. */
const said = ({ timeline }: RunResult) =>
  timeline.flatMap(({ event, exit, output }) =>
    event === 'operator' ? [[exit, String(output).split('\n').at(-1)]] : [],
  );

test('a replica that an operator adds keeps the stream running at the next loss', () => {
  const text = readFileSync('scenarios/failover/stream-gets-a-new-replica.yaml', 'utf8');
  const silence = (written: string) =>
    simulate(loadText('stream.yaml', written)[0]!, { seed: 1 }).result.availability.longest_without_confirm;
  const without = text.replace(/^.*rabbitmq-streams: add_replica.*$/m, '');
  expect(without).not.toBe(text);
  expect(silence(text)).toBeLessThan(5);
  expect(silence(without)).toBeGreaterThan(25);
});

test('a forgotten node is no longer counted among the replicas (K-22)', () => {
  const result = onStream({
    queues: [stream(3)],
    workloads: [publisher('rabbit1', { stop: '60s' })],
    chaos: [
      { at: '5s', kill: 'rabbit3' },
      { at: '10s', rabbitmqctl: 'forget_cluster_node rabbit@rabbit3', on: 'rabbit1' },
      { at: '20s', 'rabbitmq-streams': 'delete_replica q rabbit@rabbit2' },
      { at: '30s', kill: 'rabbit2' },
    ],
  });
  expect(said(result).map(([exit]) => exit)).toEqual([0, 0]);
  expect(result.messages.confirmed).toBe(result.messages.published);
});

test('a stream accepts no new replica while another replica is far behind', () => {
  const result = onStream({
    nodes: ['rabbit1', 'rabbit2', 'rabbit3', 'rabbit4'],
    queues: [stream(3)],
    workloads: [publisher('rabbit1', { stop: '60s' })],
    chaos: [
      { at: '2s', kill: 'rabbit3' },
      ...typed(
        'restart_stream q',
        'add_replica q rabbit4',
        'delete_replica q rabbit3',
        'add_replica q rabbit4',
      ),
    ],
  });
  expect(said(result).slice(1)).toEqual([
    [69, '{:disallowed, :out_of_sync_replica}'],
    [0, 'Removing a replica of queue q on node rabbit@rabbit3...'],
    [0, 'Adding a replica for stream q on node rabbit@rabbit4...'],
  ]);
});

test('restart_stream moves the writer to the preferred node', () => {
  const result = onStream({
    chaos: typed(
      'restart_stream q --preferred-leader-node rabbit2',
      'restart_stream q --preferred-leader-node rabbit1',
    ),
  });
  expect(said(result)).toEqual([
    [0, 'rabbit@rabbit2'],
    [0, 'rabbit@rabbit1'],
  ]);
  expect(elections(result).map(({ node }) => node)).toEqual(['rabbit2', 'rabbit1']);
});

test('rabbitmq-streams refuses impossible changes with the texts of a real node', () => {
  const other = { name: 'c' };
  const quorum = { name: 'qq', arguments: { 'x-queue-type': 'quorum' } };
  const refused = [
    ['add_replica nope rabbit2', 65, 'Object (queue, stream, exchange, etc) was not found'],
    ['add_replica c rabbit2', 69, 'Cannot add replicas to classic queues'],
    ['add_replica qq rabbit2', 69, 'Cannot add replicas to quorum queues'],
    ['add_replica q nowhere', 69, 'node_not_running'],
    ['delete_replica qq rabbit2', 69, 'Cannot delete replicas from a quorum queue'],
    ['restart_stream c', 69, '{:not_supported_for_type, :rabbit_classic_queue}'],
    ['delete_replica q rabbit1', 69, 'Cannot delete the last member of a stream'],
  ] as const;
  const result = onStream({
    queues: [stream(1), other, quorum],
    chaos: typed(...refused.map(([command]) => command)),
  });
  expect(said(result)).toEqual(refused.map(([, exit, text]) => [exit, text]));
});

test.each(['3.10', '3.13', '4.1'])(
  'RabbitMQ %s: a stream survives the death of its writer with Mnesia',
  (version) => {
    const { messages, queues } = onStream({
      rabbitmq: version,
      queues: [stream(3)],
      workloads: [publisher('rabbit2', { stop: '30s' })],
      chaos: [{ at: '10s', kill: 'rabbit1' }],
    });
    expect(messages.confirmed).toBe(messages.published);
    expect(messages.confirmed_lost).toBe(0);
    expect(queues['q']).toMatchObject({ state: 'running' });
  },
);

test('stream_status shows the figures of each running replica', () => {
  const result = onStream({
    queues: [stream(3)],
    workloads: [
      publisher('rabbit1', { messages: 50 }),
      consumer('rabbit2', { arguments: { 'x-stream-offset': 'first' } }),
    ],
    chaos: [
      { at: '10s', 'rabbitmq-streams': 'stream_status q --formatter json' },
      { at: '12s', kill: 'rabbit3' },
      { at: '15s', 'rabbitmq-streams': 'stream_status q --formatter json' },
    ],
  });
  const [whole, later] = result.timeline.flatMap(({ event, output }) =>
    event === 'operator' ? [JSON.parse(String(output)) as object[]] : [],
  );
  const has50 = { epoch: 1, offset: 49, committed_offset: 49, first_offset: 0, segments: 1 };
  expect(whole).toMatchObject([
    { node: 'rabbit@rabbit1', role: 'writer', readers: 2, ...has50 },
    { node: 'rabbit@rabbit2', role: 'replica', readers: 1, ...has50 },
    { node: 'rabbit@rabbit3', role: 'replica', readers: 0, ...has50 },
  ]);
  expect(later).toMatchObject([{ readers: 1 }, { readers: 1 }, { role: 'replica', offset: 'undefined' }]);
});

test('the writer of a stream starts where the stream is declared, or elsewhere with `balanced` (S4-17)', () => {
  const declared = (name: string, more: object) => ({
    name,
    declare_on: 'rabbit2',
    arguments: { 'x-queue-type': 'stream', ...more },
  });
  const { timeline } = onStream({
    queues: [declared('a', {}), declared('b', { 'x-queue-leader-locator': 'balanced' })],
    chaos: typed('stream_status a --formatter json', 'stream_status b --formatter json'),
  });
  const writers = timeline.flatMap(({ event, output }) =>
    event === 'operator'
      ? (JSON.parse(String(output)) as { node: string; role: string }[]).filter(
          ({ role }) => role === 'writer',
        )
      : [],
  );
  expect(writers[0]!.node).toBe('rabbit@rabbit2');
  expect(writers[1]!.node).not.toBe('rabbit@rabbit2');
});

test('rabbitmq-streams cannot delete a replica or restart a stream without a majority of the coordinator', () => {
  const result = onStream({
    chaos: [
      { at: '2s', kill: ['rabbit2', 'rabbit3'] },
      { at: '5s', 'rabbitmq-streams': 'delete_replica q rabbit2' },
      { at: '50s', 'rabbitmq-streams': 'restart_stream q' },
    ],
    settle: '50s',
  });
  expect(said(result)).toEqual([
    [69, expect.stringContaining('{:badmatch, {:error, :coordinator_unavailable}}')],
    [69, 'coordinator_unavailable'],
  ]);
});

test('messages that only deleted replicas had are lost, and the deletion is named as the cause', () => {
  const result = onStream({
    queues: [stream(3)],
    workloads: [publisher('rabbit2', { stop: '10s' })],
    chaos: [
      { at: '5s', kill: 'rabbit1' },
      { at: '12s', 'rabbitmq-streams': 'delete_replica q rabbit2', on: 'rabbit2' },
      { at: '22s', 'rabbitmq-streams': 'delete_replica q rabbit3', on: 'rabbit2' },
      { at: '30s', start: 'rabbit1' },
    ],
    settle: '20s',
  });
  expect(said(result).map(([exit]) => exit)).toEqual([0, 0]);
  expect(result.messages.confirmed_lost).toBeGreaterThan(200);
  expect(result.causes).toMatchObject([{ rule: 'S4-16', outcome: 'lost' }]);
});

test('a stream that was restarted without its other replica has no writer when the replica returns (S4-20)', () => {
  const { causes, timeline } = onStream({
    workloads: [publisher('rabbit1', { stop: '90s' })],
    chaos: [
      { at: '5s', kill: 'rabbit2' },
      { at: '10s', 'rabbitmq-streams': 'restart_stream q' },
      { at: '60s', start: 'rabbit2' },
    ],
    settle: '30s',
  });
  expect(timeline.filter(({ event }) => event === 'queue_promoted')).toEqual([]);
  expect(causes[0]).toMatchObject({ hazard: 'HAZ4-Q-53', rule: 'S4-20', fault: { time: 10 } });
});

test('a restart that brings back a deleted replica is named as the cause of lost messages (S4-21)', () => {
  const deleted = (...restart: object[]) =>
    onStream({
      workloads: [publisher('rabbit1', { stop: '70s' })],
      chaos: [
        { at: '5s', kill: 'rabbit2' },
        { at: '7s', 'rabbitmq-streams': 'delete_replica q rabbit2' },
        ...restart,
        { at: '20s', start: 'rabbit2' },
        { at: '40s', partition: [['rabbit1'], ['rabbit2', 'rabbit3']], for: '25s' },
      ],
      settle: '20s',
    });
  // The channel on the writer's side does not hear of the new writer. The partition causes this.
  const untold = { hazard: 'HAZ4-Q-41', confirmed: 0, fault: { time: 40 } };
  const restarted = deleted({ at: '12s', 'rabbitmq-streams': 'restart_stream q' });
  expect(restarted.messages.confirmed_lost).toBeGreaterThan(400);
  expect(restarted.causes).toMatchObject([
    { hazard: 'HAZ4-Q-55', rule: 'S4-21', fault: { time: 12 } },
    untold,
  ]);
  const left = deleted();
  expect(left.messages.confirmed_lost).toBe(0);
  expect(left.causes).toMatchObject([untold]);
});

test('delete_replica gives a stuck stream a new writer, although the command reports a failure', () => {
  const result = onStream({
    workloads: [publisher('rabbit3', { start: '160s', stop: '170s' })],
    chaos: [
      { at: '5s', kill: 'rabbit2' },
      { at: '10s', 'rabbitmq-streams': 'restart_stream q' },
      { at: '80s', start: 'rabbit2' },
      { at: '100s', 'rabbitmq-streams': 'delete_replica q rabbit1' },
    ],
  });
  expect(said(result)).toEqual([
    [69, 'coordinator_unavailable'],
    [69, 'Cannot delete the last member of a stream'],
  ]);
  expect(elections(result).map(({ node }) => node)).toEqual(['rabbit2']);
  expect(result.messages.confirmed).toBe(result.messages.published);
});
