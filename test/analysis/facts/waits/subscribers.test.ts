/** Each reader of a stream waits alone. Competing consumers share the wait of their queue. */
import { describe, expect, test } from 'vitest';
import { listScreenFaults } from '../../../../bench/checker/check-screen.ts';
import { parse } from '../../../../sim/inputs/load.ts';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { renderTerminal } from '../../../../sim/output/document/terminal/render-terminal.ts';
import { simulate } from '../../../simulation.ts';
import { listWaits } from '../../list-waits.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';

function run(type: string, consumers: readonly object[], step: object): RunResult {
  const publish = { routing_key: 'log', via: 'b', rate: '2/s', start: '2s', stop: '50s', confirms: true };
  const scenario = {
    name: 'subscribers',
    rabbitmq: '4.2',
    nodes: ['a', 'b', 'c'],
    queues: [{ name: 'log', type, declare_on: 'a' }],
    workloads: [{ name: 'source', publish }, ...consumers],
    chaos: [{ at: '10s', ...step }],
  };
  const { result } = simulate(parse(JSON.stringify(scenario))[0]!);
  expect(listScreenFaults(result)).toEqual([]);
  return result;
}

const consume = (name: string, keys: object = {}) => ({
  name,
  consume: { queue: 'log', via: 'c', prefetch: 5, ...keys },
});
const healthy = consume('healthy', { via: 'b' });
const listWaiting = ({ lanes }: RunResult) =>
  lanes!.traffic.flatMap(({ workload, wait }) => (wait ? workload : []));

describe('a healthy reader of a stream', () => {
  test.each([
    ['catches up', { track_offset: true }, { kill: 'c', for: '20s' }],
    ['skips messages', {}, { crash: 'harmed', for: '20s' }],
    [
      'reads everything again',
      { arguments: { 'x-stream-offset': 'first' } },
      { crash: 'harmed', for: '20s' },
    ],
    ['never recovers', { reconnect: 'never' }, { kill_client: 'harmed' }],
    ['hangs for good', { heartbeat: 0 }, { freeze_client: 'harmed' }],
  ])('does not change the outage of one that %s', (_, keys, step) => {
    const alone = run('stream', [consume('harmed', keys)], step);
    const beside = run('stream', [healthy, consume('harmed', keys)], step);
    const { seconds, end } = alone.scorecard.outage;
    expect(seconds).toBeGreaterThan(19);
    expect(beside.scorecard.outage).toEqual({ seconds: expect.closeTo(seconds, 0), end });
    const listWaitCauses = (result: RunResult) =>
      summariseWaitCauses(result).map(({ kind, clients, cause }) => [kind, clients, cause]);
    expect(listWaitCauses(beside)).toEqual(listWaitCauses(alone));
    expect(listWaiting(beside)).toEqual(['harmed']);
  });

  test.each([
    ['20s', 'recovered'],
    [undefined, 'never'],
  ])('does not hide another instance that is frozen for %s', (length, end) => {
    const result = run('stream', [{ ...consume('reader', { heartbeat: 0 }), count: 2 }], {
      freeze_client: 'reader.2',
      for: length,
    });
    expect(listWaits(result)).toMatchObject([{ clients: ['reader'], reader: 'reader.2' }]);
    expect(result.scorecard.outage.end).toBe(end);
  });

  test.each([
    ['is slow', { prefetch: 1, processing_time: '15s' }],
    ['starts late', { start: '30s', arguments: { 'x-stream-offset': 'first' } }],
    ['stops early', { stop: '20s' }],
  ])('does not make one wait that %s', (_, keys) => {
    expect(
      listWaiting(run('stream', [healthy, consume('other', keys)], { rabbitmqctl: 'list_queues' })),
    ).toEqual([]);
  });
});

test('the wait of competing consumers is shown once, as that of their queue', () => {
  const result = run('quorum', [consume('north'), consume('south')], {
    kill: 'c',
    for: '20s',
  });
  const { lanes } = result;
  const waitCauses = summariseWaitCauses(result);
  const [, north, south] = lanes!.traffic;
  expect(north!.wait).toMatchObject({ queue: 'log' });
  expect(south!.wait).toEqual(north!.wait);
  const rows = renderTerminal({ kind: 'lanes', lanes: lanes! }).split('\n');
  expect(rows.filter((row) => /\d s\b/.test(row))).toEqual([expect.stringMatching(/^log: shared wait/)]);
  expect(waitCauses[0]!.sentence).toMatch(/^The consumers of queue "log" /);
});

test.each([
  ['cut off', '[{ at: 5s, cut: [east, west] }]', [['log']]],
  ['working', '[]', []],
])('a shovel that is %s is judged apart from a reader of its stream', (_, chaos, stalled) => {
  const [scenario] = parse(`name: shovel-and-reader
rabbitmq: "4.2"
nodes: { east: { cluster: one }, west: { cluster: two } }
queues: [{ name: log, type: stream }, { name: copy, cluster: two }]
parameters:
  - { component: shovel, name: mover, value: { src-uri: "amqp://", src-queue: log, dest-uri: "amqp://west?heartbeat=2", dest-queue: copy } }
workloads:
  - { name: source, publish: { routing_key: log, via: east, rate: 1/s, start: 2s, stop: 30s } }
  - { name: reader, consume: { queue: log, via: east, prefetch: 5 } }
chaos: ${chaos}
settle: 15s`);
  expect(summariseWaitCauses(simulate(scenario!).result).map(({ queues }) => queues)).toEqual(stalled);
});
