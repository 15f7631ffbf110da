// Fixes for a long run are tested on its outage alone, which must have the same impact as the whole run.
import { expect, test } from 'vitest';
import { findWindow, limitToWindow } from '../../../sim/fixes/trials/outage-alone.ts';
import { reread } from '../../../sim/fixes/edits/reread.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';

const S = 1_000_000;
const LENGTH_US = 560 * S;

function scenario(more = '', publisher = '') {
  return parse(`name: shop
nodes: [rabbit1, rabbit2]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, stop: 9m, confirms: true${publisher} } }
  - { name: till, consume: { queue: orders } }
chaos:
  - { at: 4m, kill: rabbit1 }
  - { at: 5m, start: rabbit1 }
${more}`)[0]!;
}

test('the outage alone has the same impact as the whole run, in less than half of its time', () => {
  const whole = scenario();
  const window = findWindow(whole, LENGTH_US)!;
  expect(window).toEqual({ fromUs: 210 * S, untilUs: 450 * S });
  const [long, short] = [whole, reread(whole, limitToWindow(whole, window))].map(
    (each) => simulate(each).result,
  );
  expect(short!.duration).toBeLessThan(long!.duration / 2);
  const unsent = /could not send \d+/;
  expect(unsent.exec(short!.answer.sentence)![0]).toBe(unsent.exec(long!.answer.sentence)![0]);
});

test.each([
  ['a step that waits for an event', scenario('  - { after: { event: rabbit_down }, kill: rabbit2 }')],
  ['a publisher that counts its messages', scenario('', ', messages: 900')],
])('a scenario with %s is repeated as a whole, not only its outage', (_, whole) => {
  expect(findWindow(whole, LENGTH_US)).toBeNull();
});
