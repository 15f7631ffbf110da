// Opening a connection succeeds at once if a process listens, and is refused at once if none does. If packets are
// lost, no answer comes.
import { describe, expect, test } from 'vitest';
import { LATENCY_US, MS, SECOND, Wire } from './world.ts';

describe('dialling a TCP connection', () => {
  test('a dial opens after one round trip; the listener accepts half a round trip earlier', () => {
    const wire = new Wire();
    wire.listen();
    wire.dial();
    wire.run(MS);
    expect(wire.far.heard).toEqual([{ atUs: LATENCY_US, what: 'accepted' }]);
    expect(wire.near.heard).toEqual([{ atUs: 2 * LATENCY_US, what: 'opened' }]);
  });

  test('a dial is refused after one round trip if nothing listens', () => {
    const wire = new Wire();
    wire.dial();
    wire.run(10 * SECOND);
    expect(wire.near.heard).toEqual([{ atUs: 2 * LATENCY_US, what: 'failed: refused' }]);
  });

  test('a dial ends by its timeout if packets are lost in either direction, or the other host has no power', () => {
    for (const sabotage of [
      (wire: Wire) => wire.network.link('a', 'b').cut(),
      (wire: Wire) => wire.network.link('b', 'a').cut(),
      (wire: Wire) => wire.internet.host('b').powerOff(),
    ]) {
      const wire = new Wire();
      wire.listen();
      sabotage(wire);
      wire.dial({ timeoutUs: 5 * SECOND });
      wire.run(60 * SECOND);
      expect(wire.near.heard).toEqual([{ atUs: 5 * SECOND, what: 'failed: timeout' }]);
    }
  });

  test.each([
    [0.5, 1],
    [1.5, 2],
    [2.5, 3],
    [3.5, 4],
    [4.5, 5],
    [5.5, 7],
    [7.5, 11],
  ])(
    'after a cut of %d s, a dial opens with its next packet, a little more than %d s after its start',
    (cutS, packetS) => {
      const wire = new Wire();
      wire.listen();
      wire.cut();
      wire.dial({ timeoutUs: 20 * SECOND });
      wire.run(cutS * SECOND);
      wire.heal();
      wire.run(15 * SECOND);
      expect(wire.near.words).toEqual(['opened']);
      expect(wire.near.heard[0]!.atUs).toBeGreaterThan(packetS * SECOND);
      expect(wire.near.heard[0]!.atUs).toBeLessThan((packetS + 0.4) * SECOND);
    },
  );

  test('with redialUs, a dial repeats its packet that long after a cut, if the link still works', () => {
    const wire = new Wire(undefined, undefined, () => 500_000);
    wire.listen();
    wire.cut();
    wire.dial({ timeoutUs: 20 * SECOND });
    wire.run(3.5 * SECOND);
    wire.heal();
    wire.run(3.7 * SECOND);
    wire.cut();
    wire.run(4.5 * SECOND);
    expect(wire.near.words).toEqual([]);
    wire.heal();
    wire.run(30 * SECOND);
    expect(wire.near.heard).toEqual([{ atUs: 5 * SECOND + 2 * LATENCY_US, what: 'opened' }]);
    expect(wire.far.words).toEqual(['accepted']);
  });

  test('a cancelled dial does not notify its caller, and the accepted connection is reset', () => {
    const wire = new Wire();
    wire.listen();
    wire.dial();
    wire.run(LATENCY_US);
    wire.dialling.cancel();
    wire.run(SECOND);
    expect(wire.near.words).toEqual([]);
    expect(wire.far.words).toEqual(['accepted', 'closed: reset']);
  });
});
