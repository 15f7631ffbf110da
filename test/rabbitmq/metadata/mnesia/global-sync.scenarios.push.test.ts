// Promise: if the name servers of two nodes are out of step, a starting application hangs until their connection is
// lost (CLU-29). No other application hangs.
import { expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { parse } from '../../../../sim/inputs/load.ts';
import { simulate } from '../../../simulation.ts';

const SECOND_CUT_S = 50;

/** A run with a cut, the restart of an application, and another cut half a minute later. */
function run(seed: number, netTicktime: string): RunResult {
  const [scenario] = parse(`name: restarted-after-a-cut
nodes: [n1, n2]
net_ticktime: ${netTicktime}
chaos:
  - { at: 3s, cut: [n1, n2], for: 9500ms }
  - { at: 20s, rabbitmqctl: stop_app, on: n1 }
  - { at: 23s, rabbitmqctl: start_app, on: n1 }
  - { at: ${SECOND_CUT_S}s, cut: [n1, n2], for: 7s }
settle: 20s
`);
  return simulate(scenario!, { seed }).result;
}

const seeds = Array.from({ length: 24 }, (_, index) => index + 1);

function startedAt({ timeline }: RunResult): number | undefined {
  return timeline.find(({ event, time }) => event === 'node_started' && time > 23)?.time;
}

test('some applications that start after a cut hang until the two nodes disconnect again', () => {
  const results = seeds.map((seed) => run(seed, '4s'));
  const hanging = results.filter(({ timeline }) =>
    timeline.some(({ event }) => event === 'waiting_for_global'),
  );
  expect(hanging.length).toBeGreaterThan(0);
  expect(hanging.length).toBeLessThan(seeds.length);
  for (const result of results) {
    if (hanging.includes(result)) expect(startedAt(result)).toBeGreaterThan(SECOND_CUT_S);
    else expect(startedAt(result)).toBeLessThan(26);
  }
});

test('no application hangs after a cut with a longer net_ticktime', () => {
  for (const seed of seeds) expect(startedAt(run(seed, '8s'))).toBeLessThan(26);
});

test.each([
  ['3.10.8', 'never'],
  ['3.10.9', 'after 20 s'],
])('on %s, a start without a handshake is freed %s', (rabbitmq, expected) => {
  const [scenario] = parse(`name: heals-as-it-is-detected
rabbitmq: "${rabbitmq}"
nodes: [n1, n2, n3]
net_ticktime: 16s
chaos:
  - { at: 3s, partition: [n1], for: 17s }
  - { at: 30s, rabbitmqctl: stop_app, on: n1 }
  - { at: 50s, rabbitmqctl: start_app, on: n1 }
settle: 60s
`);
  const waits = seeds
    .map((seed) => simulate(scenario!, { seed }).result)
    .filter(({ timeline }) => timeline.some(({ event }) => event === 'waiting_for_global'))
    .map(startedAt)
    .map((timeS) => (timeS === undefined ? 'never' : `after ${10 * Math.floor((timeS - 50) / 10)} s`));
  expect(new Set(waits)).toEqual(new Set([expected]));
});
