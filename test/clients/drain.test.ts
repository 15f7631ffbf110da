// The drain at the end of a run empties every queue. Many queues take no longer than a hundred.
import { expect, test } from 'vitest';
import { drain } from '../../sim/clients/drain.ts';
import { SECOND, ClientWorld } from './fake-broker.ts';

/**
 * Drains `count` queues of one broker, each with a message. Returns the queues that were read and the duration of the
 * drain.
 */
function drained(
  count: number,
  lossAtS = Infinity,
): { readonly queues: Set<string>; readonly tookS: number } {
  const world = new ClientWorld();
  const broker = world.broker('rabbit1');
  const queues = Array.from({ length: count }, (_, nth) => ({ vhost: '/', name: `q${nth}` }));
  let tookS = 0;
  drain(world.context, ['rabbit1'], queues, () => (tookS = world.simulation.nowUs / SECOND));
  if (lossAtS < Infinity) {
    world.runTo(lossAtS);
    broker.session.break('reset');
  }
  world.runTo(200);
  const consumed = broker.sessions.flatMap((session) => session.of('basic.consume'));
  return { queues: new Set(consumed.map(({ queue }) => queue)), tookS };
}

test('the drain empties a thousand queues in about the time of a hundred', () => {
  const few = drained(100);
  const many = drained(1_000);
  expect([few.queues.size, many.queues.size]).toEqual([100, 1_000]);
  expect(many.tookS).toBeCloseTo(few.tookS, 0);
});

test('the drain reads every queue although its connection is lost on the way', () => {
  expect(drained(250, 10).queues.size).toBe(250);
});
