// On a link that loses packets, data, chatter and connection attempts suffer alike.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { PERFECT_LINK, type LinkParameters } from '../../../sim/world/network/network.ts';
import { LATENCY_US, MS, SECOND, Wire } from './world.ts';

const SEEDS = Array.from({ length: 20 }, (_, index) => `seed ${index}`);

function configure(wire: Wire, parameters: Partial<LinkParameters>): void {
  wire.network.link('a', 'b').configure({ ...PERFECT_LINK, ...parameters });
  wire.network.link('b', 'a').configure({ ...PERFECT_LINK, ...parameters });
}

function makeLatency(us: number): Pick<LinkParameters, 'latency'> {
  return { latency: { medianUs: us, p99Us: us } };
}

/** The longest silence of a connection that carries only chatter, within a minute. */
function measureSilenceUs(loss: number, seed: string): number {
  const wire = Wire.connected({ chatterIntervalUs: 100 * MS, seed });
  configure(wire, { loss });
  let longestUs = 0;
  for (let nowUs = SECOND; nowUs <= 60 * SECOND; nowUs += 250 * MS) {
    wire.run(nowUs);
    longestUs = Math.max(longestUs, nowUs - wire.farEnd.lastHeardUs());
  }
  return longestUs;
}

function measureBytesPerSecond(parameters: Partial<LinkParameters>): number {
  const wire = Wire.connected();
  configure(wire, parameters);
  for (let i = 0; i < 1_000; i += 1) wire.say('bulk', 64_000);
  wire.run(60 * SECOND);
  return (wire.far.heard.length * 64_000) / 60;
}

describe('a connection that loses packets', () => {
  test.each([0.01, 0.05])('NET-26: chatter is never silent for long at a loss of %f', (loss) => {
    for (const seed of SEEDS) expect(measureSilenceUs(loss, seed)).toBeLessThan(2 * SECOND);
  });

  test.each([0.9, 0.99])('NET-26: chatter waits behind lost packets at a loss of %f', (loss) => {
    for (const seed of SEEDS) expect(measureSilenceUs(loss, seed)).toBeGreaterThan(10 * SECOND);
  });

  test('NET-26: lost acknowledgements silence the direction that loses nothing', () => {
    const wire = Wire.connected({ chatterIntervalUs: 100 * MS });
    wire.network.link('b', 'a').configure({ ...PERFECT_LINK, loss: 0.9999 });
    wire.run(30 * SECOND);
    expect(wire.farEnd.lastHeardUs()).toBeLessThan(SECOND);
  });

  test('NET-26: connection attempts survive light loss, and time out under heavy loss', () => {
    const countOpened = (loss: number): number =>
      SEEDS.filter((seed) => {
        const wire = new Wire({ ...PERFECT_LINK, loss }, seed);
        wire.listen();
        wire.dial();
        wire.run(8 * SECOND);
        return wire.near.words.includes('opened');
      }).length;
    expect(countOpened(0.05)).toBe(SEEDS.length);
    expect(countOpened(0.99)).toBeLessThan(2);
  });

  test.each([0.01, 0.05])('NET-27: throughput is near the bound of Mathis et al. at a loss of %f', (loss) => {
    const bound = (1_448 / 0.05) * Math.sqrt(1.5 / loss);
    const share = measureBytesPerSecond({ ...makeLatency(25 * MS), loss }) / bound;
    expect(share).toBeGreaterThan(0.6);
    expect(share).toBeLessThan(1.2);
  });

  test('a narrow link with little loss is used fully', () => {
    const share = measureBytesPerSecond({ bandwidthBps: 800_000, loss: 0.001 }) / 100_000;
    expect(share).toBeGreaterThan(0.9);
    expect(share).toBeLessThanOrEqual(1);
  });

  test('NET-8: data wait for the next retransmission after the loss has ended, and later data do not', () => {
    const wire = Wire.connected();
    configure(wire, { loss: 0.9999 });
    wire.say('one');
    wire.run(4 * SECOND);
    configure(wire, {});
    wire.run(10 * SECOND);
    wire.say('two');
    wire.run(11 * SECOND);
    // A probe after 0.2 s, and then timeouts of 0.2, 0.4, 0.8, 1.6 and 3.2 s.
    expect(wire.far.heard).toEqual([
      { atUs: MS + 6_400 * MS + LATENCY_US, what: 'one' },
      { atUs: 10 * SECOND + LATENCY_US, what: 'two' },
    ]);
  });

  test('the kernel gives up after a quarter of an hour without an acknowledgement', () => {
    const wire = Wire.connected();
    configure(wire, { loss: 0.9999 });
    wire.say('anybody');
    wire.run(924 * SECOND);
    expect(wire.near.words).toEqual([]);
    wire.run(1_050 * SECOND);
    expect(wire.near.words).toEqual(['closed: timeout']);
  });

  test.each([1, 100, 400])(
    'CLI-34: at a latency of %i ms, a user timeout counts from the first retransmission timeout',
    (latencyMs) => {
      const wire = Wire.connected({ userTimeoutUs: SECOND });
      configure(wire, { ...makeLatency(latencyMs * MS), loss: 0.9999 });
      wire.say('anybody');
      wire.run(10 * SECOND);
      // The probe and the first retransmission each wait for a round trip and 0.2 s.
      const retransmittedUs = MS + 2 * (2 * latencyMs + 200) * MS;
      expect(wire.near.heard).toEqual([{ atUs: retransmittedUs + SECOND, what: 'closed: timeout' }]);
    },
  );

  test('CLI-34: an acknowledgement resets the user timeout', () => {
    const wire = Wire.connected({ userTimeoutUs: SECOND });
    for (const fromUs of [SECOND, 5 * SECOND]) {
      wire.run(fromUs);
      configure(wire, { loss: 0.9999 });
      wire.say('delayed');
      wire.run(fromUs + 500 * MS);
      configure(wire, { loss: 0.0001 });
    }
    wire.run(10 * SECOND);
    expect(wire.near.words).toEqual([]);
    expect(wire.far.words).toEqual(['delayed', 'delayed']);
  });

  test('NET-9: a restarted host answers chatter with a reset', () => {
    const wire = Wire.connected({ chatterIntervalUs: 100 * MS });
    configure(wire, { loss: 0.05 });
    wire.internet.host('b').powerOff();
    wire.run(5 * SECOND);
    expect(wire.near.words).toEqual([]);
    wire.internet.host('b').powerOn();
    wire.run(60 * SECOND);
    expect(wire.near.words).toEqual(['closed: reset']);
  });

  test('NET-12: everything arrives once and in order, however loss, bandwidth and cuts alternate', () => {
    const phase = fc.record({
      loss: fc.constantFrom(0, 0.02, 0.3, 0.9),
      bandwidthBps: fc.constantFrom(0, 1_000_000),
      latencyUs: fc.constantFrom(100, 80 * MS),
      isCut: fc.boolean(),
      writes: fc.array(fc.integer({ min: 0, max: 20_000 }), { maxLength: 5 }),
      lengthUs: fc.integer({ min: 1, max: 3 * SECOND }),
    });
    fc.assert(
      fc.property(fc.array(phase), fc.constantFrom(0, 100 * MS), (phases, chatterIntervalUs) => {
        const wire = Wire.connected({ chatterIntervalUs });
        const said: string[] = [];
        for (const { loss, bandwidthBps, latencyUs, isCut, writes, lengthUs } of phases) {
          configure(wire, { loss, bandwidthBps, ...makeLatency(latencyUs) });
          if (isCut) wire.cut();
          for (const bytes of writes) {
            wire.say(`${said.length}`, bytes);
            wire.answer(`${said.length}`, bytes);
            said.push(`${said.length}`);
          }
          wire.run(wire.simulation.nowUs + lengthUs);
          if (isCut) wire.heal();
        }
        configure(wire, {});
        const end = wire.simulation.run({ untilUs: 600 * SECOND, maxEvents: 100_000 });
        expect([wire.far.words, wire.near.words, end]).toEqual([said, said, 'drained']);
        expect([wire.nearEnd.isHeldUp, wire.farEnd.lastHeardUs()]).toEqual([false, wire.simulation.nowUs]);
      }),
      { numRuns: 200 },
    );
  });
});
