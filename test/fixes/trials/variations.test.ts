import { expect, test } from 'vitest';
import { listVariations } from '../../../sim/fixes/trials/variations.ts';
import { loadText } from '../../simulation.ts';

test('a fault moves to the start of a backlog, but stays behind the steps that set the scene', () => {
  const [scenario] = loadText(
    'backlog.yaml',
    `name: backlog
nodes: [mq1]
queues: [{ name: jobs }]
workloads: [{ name: worker, consume: { queue: jobs } }]
chaos: [{ at: 1s, amqp: { queue.declare: { queue: other } }, via: mq1 }, { at: 20s, kill: mq1 }, { at: 25s, start: mq1 }]
`,
  );
  const { changes } = listVariations(scenario!, undefined).find(({ kind }) => kind === 'other_moment')!;
  expect(changes.map(({ value }) => value)).toEqual(['1.1s', '6.1s']);
});
