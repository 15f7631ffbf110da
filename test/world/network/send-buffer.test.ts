// NET-29: a connection with much to send leaves room for others on a narrow link.
import { expect, test } from 'vitest';
import { PERFECT_LINK } from '../../../sim/world/network/network.ts';
import { SECOND, Wire } from './world.ts';

const MB = 1_000_000;
/** A megabyte per second. */
const parameters = { ...PERFECT_LINK, bandwidthBps: 8 * MB };

/** At 2 s, one connection writes 50 MB. The wire holds a second one. */
function startBulk(writes: number): Wire {
  const wire = Wire.connected({ parameters });
  const bulk = wire.nearEnd;
  wire.dial();
  wire.run(2 * SECOND);
  wire.far.heard.length = 0;
  for (let nth = 0; nth < writes; nth += 1) bulk.send({ name: String(nth) }, (50 * MB) / writes);
  return wire;
}

const findArrivalS = ({ far }: Wire, word: string): number =>
  far.heard.find(({ what }) => what === word)!.atUs / SECOND;

test.each([1, 7, 500])('NET-29: a small write waits for one buffer, not for 50 MB in %i writes', (writes) => {
  const wire = startBulk(writes);
  wire.run(10 * SECOND);
  wire.say('urgent');
  wire.run(60 * SECOND);
  expect(findArrivalS(wire, 'urgent')).toBeGreaterThan(12);
  expect(findArrivalS(wire, 'urgent')).toBeLessThan(14.2);
  expect(findArrivalS(wire, String(writes - 1))).toBeCloseTo(52, 1);
});

test.each<[string, (wire: Wire) => void]>([
  ['a cut', (wire) => [wire.cut(), wire.run(12 * SECOND), wire.heal()]],
  ['a wider link', (wire) => wire.network.link('a', 'b').configure(PERFECT_LINK)],
  ['packet loss', (wire) => wire.network.link('a', 'b').configure({ ...parameters, loss: 0.001 })],
])('the waiting writes arrive once and in order after %s', (_, disturb) => {
  const wire = startBulk(10);
  wire.run(10 * SECOND);
  disturb(wire);
  wire.run(200 * SECOND);
  expect(wire.far.words.join('')).toBe('0123456789');
});

test('a link counts as saturated while writes wait, even if its own queue is short', () => {
  const wire = Wire.connected({ parameters: { ...PERFECT_LINK, bandwidthBps: 80 * MB } });
  wire.say('bulk', 100 * MB);
  wire.run(20 * SECOND);
  const [saturation, ...others] = wire.network.link('a', 'b').saturations;
  expect([saturation!.fromUs / SECOND, Math.round(saturation!.untilUs / SECOND), others]).toEqual([
    1,
    11,
    [],
  ]);
});
