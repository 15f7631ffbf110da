/** A run without messages still shows what happened to the cluster. */
import { expect, test } from 'vitest';
import { loadText, simulate } from '../../simulation.ts';

const cluster = 'name: t\nrabbitmq: "3.13"\nnodes: [mq1, mq2, mq3]\nsettle: 20s\n';
const run = (keys: string) => simulate(loadText('t.yaml', cluster + keys)[0]!).result;

test.each([
  ['chaos: [{ at: 1s, kill: mq2 }]', 'down', ['mq2']],
  ['chaos: [{ at: 1s, kill: mq2 }, { at: 5s, start: mq2 }]', 'down', []],
  [
    'cluster_partition_handling: pause_minority\nchaos: [{ at: 1s, partition: [mq2], for: 100s }]',
    'paused',
    [],
  ],
])('%s', (keys, state, absent) => {
  const { answer, lanes } = run(keys);
  expect(answer.label).toBe('No messages');
  expect(lanes!.nodes).toMatchObject([
    { subject: 'mq2', periods: expect.arrayContaining([expect.objectContaining({ state })]) },
  ]);
  expect((answer.at_end ?? []).flatMap(({ subjects }) => subjects)).toEqual(absent);
});

test('a client that only declares has a lane', () => {
  const { lanes } = run('workloads: [{ name: sessions, declare: { rate: 5/s, stop: 1s } }]');
  expect(lanes!.traffic).toMatchObject([{ workload: 'sessions', measure: 'declared' }]);
  expect(lanes!.traffic[0]!.total).toBeGreaterThan(3);
});
