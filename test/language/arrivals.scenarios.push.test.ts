import { expect, test } from 'vitest';
import { findScenarioObstacle } from '../../sim/engine/run/fast-forward/obstacles.ts';
import { refuseUndoable } from '../../sim/tools/conform/refusals.ts';
import { loadText } from '../simulation.ts';
import { complaintsAbout, simulateResult } from './one-run.ts';

const shop = (publish: string, more = '', seed = 1): string => `rabbitmq: "4.2"
seed: ${seed}
nodes: [mq1]
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: jobs, arrivals: random, ${publish} } }
  - { name: worker, consume: { queue: jobs } }
${more}`;

test.each([
  'rate: 0.1/s, stop: 300s',
  'rate: 0.1/s, stop: 300s, confirms: true',
  'rate: 1/s, stop: 100s, confirms: true',
  'rate: 0.5/s, stop: 100s, confirms: true, buffer: outbox',
  'rate: 0.5/s, stop: 100s, buffer: 10',
  'rate: 0.3/s, messages: 30, transaction: 5',
  'rate: 0.2/s, messages: 20, confirms: true',
  'rate: 0.002/s, messages: 5, confirms: true',
  'rate: 1/s, messages: 1000000000, stop: 20s',
  'rate: 100/s, stop: 2s, confirms: true',
])('a lull is no outage, and leaves no message unsent: %s', (publish) => {
  const results = [1, 2, 3].map((seed) => simulateResult(shop(publish, '', seed)));
  for (const { scorecard, answer, messages } of results) {
    expect(scorecard).toMatchObject({ refused: 0, stuck: 0, not_recovered: 0 });
    expect(scorecard.outage.seconds).toBeLessThan(0.1);
    expect(answer.problems).toEqual([]);
    expect(messages.delivered).toBe(messages.published);
  }
  expect(new Set(results.map(({ messages, duration }) => `${messages.published} ${duration}`)).size).not.toBe(
    1,
  );
});

test.each([1, 2, 3])(
  'a fault changes what becomes of the arrivals, and not their number: seed %i',
  (seed) => {
    const publish = 'rate: 2/s, stop: 60s, confirms: true, republish_unconfirmed: true';
    const due = simulateResult(shop(publish, '', seed)).messages.published;
    for (const fault of ['kill: mq1, for: 20s', 'kill: mq1', 'freeze: mq1, for: 20s']) {
      const { messages, scorecard } = simulateResult(shop(publish, `chaos: [{ at: 10s, ${fault} }]`, seed));
      expect(messages.published + scorecard.refused).toBe(due);
      expect(scorecard.outage.seconds).toBeGreaterThan(15);
    }
  },
);

test('bursts make messages wait for a consumer that keeps up with even arrivals', () => {
  const measure = (arrivals: string): number =>
    simulateResult(
      shop('rate: 8/s, stop: 60s')
        .replace('random', arrivals)
        .replace('queue: jobs }', 'queue: jobs, processing_time: 100ms }'),
    ).availability.end_to_end_latency_p99!;
  expect(measure('even')).toBeLessThan(0.12);
  expect(measure('random')).toBeGreaterThan(0.4);
});

test('random arrivals need a rate', () => {
  expect(complaintsAbout(shop('messages: 5'))).toEqual([expect.stringContaining('require rate')]);
});

test('random arrivals are neither computed in bulk nor compared with a real run', () => {
  const [scenario] = loadText('shop.yaml', `name: shop\n${shop('rate: 5/s, stop: 10s')}`);
  expect(findScenarioObstacle(scenario!)).toContain('random');
  expect(() => refuseUndoable(scenario!)).toThrow('arrivals: random');
});
