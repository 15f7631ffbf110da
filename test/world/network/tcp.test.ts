// A TCP connection delivers data in order and survives a short cut. It ends silently, by a reset, or in order.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { PERFECT_LINK } from '../../../sim/world/network/network.ts';
import { LATENCY_US, MS, SECOND, Wire } from './world.ts';

const GIVE_UP_S = 924;

describe('a TCP connection', () => {
  test('a connection delivers data in both directions after one latency', () => {
    const wire = Wire.connected();
    wire.say('question');
    wire.answer('already');
    wire.run(2 * MS);
    expect(wire.far.heard).toEqual([{ atUs: MS + LATENCY_US, what: 'question' }]);
    expect(wire.near.heard).toEqual([{ atUs: MS + LATENCY_US, what: 'already' }]);
  });

  describe('NET-9: packets in flight to a distant host', () => {
    function sendTwoWords(): Wire {
      const parameters = { ...PERFECT_LINK, latency: { medianUs: 100 * MS, p99Us: 100 * MS } };
      const wire = Wire.connected({ parameters, keepsPacketsInFlight: true });
      wire.answer('draws a reset');
      wire.simulation.after(10 * MS, 0, () => wire.say('sent'));
      wire.run(SECOND + 50 * MS);
      wire.say('unsent');
      return wire;
    }

    test('arrive ahead of a reset', () => {
      const wire = sendTwoWords();
      wire.nearEnd.close('reset');
      wire.run(2 * SECOND);
      expect(wire.far.words).toEqual(['sent', 'closed: reset']);
    });

    test.each([
      [false, ['sent']],
      [true, []],
    ])('outlast a power failure, but not a cut (%s)', (isCut, words) => {
      const wire = sendTwoWords();
      wire.nearEnd.host.powerOff();
      if (isCut) wire.cut();
      wire.run(2 * SECOND);
      expect(wire.far.words).toEqual(words);
    });
  });

  test('NET-12: a connection keeps its order over a link with varying delays and lost packets', () => {
    const wire = Wire.connected({
      parameters: { ...PERFECT_LINK, latency: { medianUs: 500, p99Us: 20_000 }, jitterUs: 300, loss: 0.2 },
    });
    const names = Array.from({ length: 200 }, (_, index) => String(index));
    names.forEach((name, index) => wire.simulation.after(index * 100, 0, () => wire.say(name)));
    wire.run(10 * SECOND);
    expect(wire.far.words).toEqual(names);
  });

  describe('over a link that loses every tenth packet', () => {
    /** The delays of 2,000 words, the shortest first. */
    function delaysUs(everyUs: number, latencyUs = 200): readonly number[] {
      const wire = Wire.connected({
        parameters: { ...PERFECT_LINK, latency: { medianUs: latencyUs, p99Us: latencyUs }, loss: 0.1 },
      });
      const beganUs = wire.simulation.nowUs;
      for (let index = 0; index < 2_000; index += 1)
        wire.simulation.after(index * everyUs, 0, () => wire.say(String(index)));
      wire.run(2_000 * everyUs + 60 * SECOND);
      return wire.far.heard
        .map(({ atUs, what }) => atUs - beganUs - Number(what) * everyUs)
        .toSorted((a, b) => a - b);
    }

    test('a lost packet is repeated after the next packet, or after a timeout if the repeat is lost, too', () => {
      const delays = delaysUs(20 * MS);
      expect(delays).toHaveLength(2_000);
      expect(delays[1_000]).toBe(200);
      const late = delays.filter((delay) => delay > 200);
      expect(late[0]).toBe(200 + 400);
      expect(late[late.length >> 1]).toBeLessThan(200 * MS);
      expect(delays.at(-1)).toBeGreaterThan(190 * MS);
    });

    test('on a long link, a lost packet is repeated only after a round trip', () => {
      const delays = delaysUs(30 * SECOND, 300 * MS);
      expect(delays[1_000]).toBe(300 * MS);
      expect(delays.find((delay) => delay > 300 * MS)).toBe((200 + 600 + 300) * MS);
    });

    test('a lost packet without a next packet is repeated after a timeout', () => {
      const late = delaysUs(30 * SECOND).filter((delay) => delay > 200);
      expect(late.length).toBeGreaterThan(100);
      expect(late[0]).toBeGreaterThanOrEqual(200 * MS);
    });
  });

  test('a reset removes the data that wait for a narrow link, so the next connection opens quickly', () => {
    const wire = Wire.connected({ parameters: { ...PERFECT_LINK, bandwidthBps: 8_000 } });
    for (let i = 0; i < 20; i += 1) wire.say(`${i}`, 1_000);
    wire.nearEnd.close('reset');
    wire.far.heard.length = 0;
    wire.dial();
    wire.run(3 * SECOND);
    expect(wire.far.words).toContain('accepted');
  });

  test('a connection counts the bytes that have not arrived', () => {
    const wire = Wire.connected();
    wire.cut();
    wire.say('a', 300);
    wire.say('b', 200);
    wire.run(5 * SECOND);
    expect(wire.nearEnd.bytesWaiting).toBe(500);
    wire.heal();
    wire.run(20 * SECOND);
    expect(wire.nearEnd.bytesWaiting).toBe(0);
  });

  describe('with watermarks', () => {
    const watermarks = { highWatermarkBytes: 500, lowWatermarkBytes: 250 };

    test('a connection is full from the high watermark on, until it drains below the low watermark', () => {
      const wire = Wire.connected(watermarks);
      wire.cut();
      wire.say('a', 300);
      expect(wire.nearEnd.isFull).toBe(false);
      wire.say('b', 200);
      expect(wire.nearEnd.isFull).toBe(true);
      wire.heal();
      wire.run(5 * SECOND);
      expect(wire.nearEnd.isFull).toBe(false);
      expect(wire.near.words).toEqual(['drained']);
    });

    test('unread data at a suspended receiver count for the watermarks', () => {
      const wire = Wire.connected(watermarks);
      wire.farEnd.mute(true);
      wire.say('a', 300);
      wire.run(2 * MS);
      wire.say('b', 300);
      wire.run(4 * MS);
      expect([wire.nearEnd.isFull, wire.nearEnd.bytesWaiting]).toEqual([true, 0]);
      wire.farEnd.mute(false);
      expect(wire.nearEnd.isFull).toBe(false);
      expect(wire.near.words).toEqual(['drained']);
    });

    test('a connection that is full in one direction is not full in the other', () => {
      const wire = Wire.connected(watermarks);
      wire.cut();
      wire.say('a', 600);
      wire.answer('b', 400);
      expect([wire.nearEnd.isFull, wire.farEnd.isFull]).toEqual([true, false]);
    });
  });

  test('NET-7, NET-8: a connection delivers everything once and in order after a cut, no later than the cut was long', () => {
    const duration = fc.integer({ min: 1, max: 60_000 }).map((ms) => ms * MS);
    fc.assert(
      fc.property(duration, fc.integer({ min: 0, max: 30 * SECOND }), (cutUs, chatterIntervalUs) => {
        const wire = Wire.connected({ chatterIntervalUs });
        wire.cut();
        wire.say('one');
        wire.simulation.after(Math.floor(cutUs / 2), 0, () => wire.say('two'));
        wire.run(MS + cutUs);
        wire.heal();
        wire.say('three');
        wire.run(MS + 3 * cutUs + SECOND);
        expect(wire.far.words).toEqual(['one', 'two', 'three']);
        const lateUs = wire.far.heard[2]!.atUs - MS - cutUs;
        expect(lateUs).toBeLessThanOrEqual(cutUs + 600 * MS);
      }),
      { numRuns: 50 },
    );
  });

  // The ranges are those of bare sockets on Linux.
  test.each([
    { healedS: 2, fromS: 3.1, toS: 3.62 },
    { healedS: 8, fromS: 13.1, toS: 14.58 },
    { healedS: 30, fromS: 53, toS: 58.83 },
  ])('NET-8: after a cut of $healedS s, data arrive after $fromS to $toS s', ({ healedS, fromS, toS }) => {
    const wire = Wire.connected();
    wire.cut();
    wire.say('one');
    wire.run(healedS * SECOND);
    wire.heal();
    wire.run(70 * SECOND);
    expect(wire.far.heard).toHaveLength(1);
    expect(wire.far.heard[0]!.atUs).toBeGreaterThan(fromS * SECOND);
    expect(wire.far.heard[0]!.atUs).toBeLessThan(toS * SECOND);
  });

  test('NET-8: with a round trip of 300 ms, the backoff doubles from 508 to 530 ms', () => {
    const latency = { medianUs: 150 * MS, p99Us: 150 * MS };
    const wire = Wire.connected({ parameters: { ...PERFECT_LINK, latency }, chatterIntervalUs: SECOND });
    wire.cut();
    wire.say('one');
    wire.run(14 * SECOND);
    wire.heal();
    wire.run(30 * SECOND);
    expect(wire.far.words).toEqual(['one']);
    const backoffUs = (wire.far.heard[0]!.atUs - SECOND - 500 * MS - 150 * MS) / (2 + 4 + 8 + 16);
    expect(backoffUs).toBeGreaterThanOrEqual(508 * MS);
    expect(backoffUs).toBeLessThanOrEqual(530 * MS);
  });

  test('NET-8: a cut without any traffic does not delay later data', () => {
    const wire = Wire.connected({ chatterIntervalUs: 30 * SECOND });
    wire.cut();
    wire.run(100 * MS);
    wire.heal();
    wire.say('one');
    wire.run(100 * MS + LATENCY_US);
    expect(wire.far.words).toEqual(['one']);
  });

  test('NET-8: a second cut before the recovery from the first loses no data', () => {
    const wire = Wire.connected({ chatterIntervalUs: 100 * MS });
    wire.cut();
    wire.say('one');
    wire.run(4 * SECOND);
    wire.heal();
    wire.say('two');
    wire.run(4 * SECOND + 10);
    wire.cut();
    wire.say('three');
    wire.run(9 * SECOND);
    wire.heal();
    wire.run(30 * SECOND);
    expect(wire.far.words).toEqual(['one', 'two', 'three']);
  });

  test('a connection delivers everything soon after its link stops losing packets', () => {
    const wire = Wire.connected();
    const link = wire.network.link('a', 'b');
    link.configure({ ...PERFECT_LINK, loss: 0.9 });
    for (let i = 0; i < 50; i++) wire.say(`${i}`);
    wire.run(SECOND);
    expect(wire.far.words.length).toBeLessThan(50);
    link.configure(PERFECT_LINK);
    wire.run(2 * SECOND);
    expect(wire.far.words).toEqual(Array.from({ length: 50 }, (_, i) => `${i}`));
  });

  test('data on the way at the time of a cut arrive only after the heal', () => {
    const wire = Wire.connected();
    wire.say('caught');
    wire.run(MS + LATENCY_US - 1);
    wire.cut();
    wire.run(3 * SECOND);
    expect(wire.far.words).toEqual([]);
    wire.heal();
    wire.run(10 * SECOND);
    expect(wire.far.words).toEqual(['caught']);
  });

  test('NET-6: a cut of one direction silences both ends of a busy connection within a retransmission timeout', () => {
    const wire = Wire.connected({ chatterIntervalUs: 100 * MS });
    wire.network.link('a', 'b').cut();
    wire.run(10 * SECOND);
    expect(wire.farEnd.lastHeardUs()).toBe(MS);
    expect(wire.nearEnd.lastHeardUs()).toBeGreaterThanOrEqual(MS + 200 * MS);
    expect(wire.nearEnd.lastHeardUs()).toBeLessThanOrEqual(MS + 300 * MS);
  });

  test('an end with regular traffic was last heard at this moment, and after a cut at the time of the cut', () => {
    const wire = Wire.connected({ chatterIntervalUs: 100 * MS });
    wire.run(5 * SECOND);
    expect(wire.nearEnd.lastHeardUs()).toBe(5 * SECOND);
    wire.cut();
    wire.run(9 * SECOND);
    expect(wire.nearEnd.lastHeardUs()).toBe(5 * SECOND);
    expect(wire.farEnd.lastHeardUs()).toBe(5 * SECOND);
  });

  test('NET-9: a suspended owner is silent at once, and a later loss of power does not change when it was last heard', () => {
    const wire = Wire.connected({ chatterIntervalUs: 100 * MS });
    wire.run(2 * SECOND);
    wire.farEnd.mute(true);
    wire.run(6 * SECOND);
    expect(wire.nearEnd.lastHeardUs()).toBe(2 * SECOND);
    wire.internet.host('b').powerOff();
    wire.run(7 * SECOND);
    expect(wire.nearEnd.lastHeardUs()).toBe(2 * SECOND);
  });

  test('a suspended owner is heard again when it resumes', () => {
    const wire = Wire.connected({ chatterIntervalUs: 100 * MS });
    wire.farEnd.mute(true);
    wire.run(3 * SECOND);
    wire.farEnd.mute(false);
    wire.run(4 * SECOND);
    expect(wire.nearEnd.lastHeardUs()).toBe(4 * SECOND);
  });
});

describe('the end of a connection', () => {
  test('an orderly close arrives after the data before it', () => {
    const wire = Wire.connected();
    wire.say('last words');
    wire.nearEnd.close('fin');
    wire.say('too late');
    wire.run(SECOND);
    expect(wire.far.words).toEqual(['last words', 'closed: fin']);
    expect(wire.near.words).toEqual([]);
  });

  test('a reset discards the data on the way', () => {
    const wire = Wire.connected();
    wire.say('never heard');
    wire.nearEnd.close('reset');
    wire.run(SECOND);
    expect(wire.far.words).toEqual(['closed: reset']);
  });

  test('two ends that close at the same time get no close notification', () => {
    const wire = Wire.connected();
    wire.nearEnd.close('fin');
    wire.farEnd.close('fin');
    wire.run(SECOND);
    expect([...wire.near.words, ...wire.far.words]).toEqual([]);
    expect([wire.nearEnd.isOpen, wire.farEnd.isOpen]).toEqual([false, false]);
  });

  test('a reset during a cut reaches the other end after the heal', () => {
    const wire = Wire.connected({ chatterIntervalUs: 100 * MS });
    wire.cut();
    wire.nearEnd.close('reset');
    wire.run(20 * SECOND);
    expect(wire.far.words).toEqual([]);
    wire.heal();
    wire.run(60 * SECOND);
    expect(wire.far.words).toEqual(['closed: reset']);
  });

  test('NET-9: a host without power sends nothing; after its restart, it answers old connections with a reset', () => {
    const wire = Wire.connected();
    wire.internet.host('b').powerOff();
    wire.say('anybody');
    wire.run(30 * SECOND);
    expect(wire.near.words).toEqual([]);
    wire.internet.host('b').powerOn();
    wire.run(120 * SECOND);
    expect(wire.near.words).toEqual(['closed: reset']);
    expect(wire.far.words).toEqual([]);
  });

  test('NET-9: an idle connection to a restarted host is reset by its next heartbeat', () => {
    const wire = Wire.connected({ chatterIntervalUs: 30 * SECOND });
    wire.internet.host('b').powerOff();
    wire.run(3 * SECOND);
    expect(wire.near.words).toEqual([]);
    wire.internet.host('b').powerOn();
    wire.run(31 * SECOND);
    expect(wire.near.words).toEqual(['closed: reset']);
  });

  test('NET-9: new data to a restarted host cause a reset before the next heartbeat', () => {
    const wire = Wire.connected({ chatterIntervalUs: 3_600 * SECOND });
    wire.internet.host('b').powerOff();
    wire.internet.host('b').powerOn();
    wire.run(SECOND);
    wire.say('anybody');
    wire.run(2 * SECOND);
    expect(wire.near.words).toEqual(['closed: reset']);
  });

  test('a connection times out after a quarter of an hour without an acknowledgement', () => {
    const wire = Wire.connected();
    wire.cut();
    wire.say('anybody');
    wire.run(GIVE_UP_S * SECOND);
    expect(wire.near.words).toEqual([]);
    wire.run((GIVE_UP_S + 130) * SECOND);
    expect(wire.near.words).toEqual(['closed: timeout']);
    // The other end had sent nothing, so its connection is still open.
    expect(wire.farEnd.isOpen).toBe(true);
  });

  test('a cut connection that both ends have closed leaves no events behind', () => {
    const wire = Wire.connected({ chatterIntervalUs: 100 * MS });
    wire.cut();
    wire.say('lost');
    wire.run(SECOND);
    wire.nearEnd.close('reset');
    wire.farEnd.close('reset');
    expect(wire.simulation.run({ untilUs: 2 * SECOND, maxEvents: 100 })).toBe('drained');
  });
});
