/** Promise: every step of chaos is described in plain words, on one line, and never as YAML. */
import { describe, expect, test } from 'vitest';
import { describeStep } from '../../../sim/scenario/chaos/step-text.ts';
import type { ChaosAction } from '../../../sim/scenario/chaos/actions.ts';

const began = (action: ChaosAction, forUs: number | null = null): string => describeStep(action, forUs).began;

describe('words for a step', () => {
  test('the text of a partition names its sides and its length, and has forms for its end and for the past', () => {
    const groups = [['rabbit1'], ['rabbit2', 'rabbit3']];
    expect(describeStep({ verb: 'partition', groups }, 16_000_000)).toMatchObject({
      began: 'partition: rabbit1 | rabbit2 rabbit3 for 16 s',
      ended: 'the partition rabbit1 | rabbit2 rabbit3 ends',
      past: 'A network partition isolated rabbit1 for 16 s',
      now: 'A network partition isolated rabbit1',
      outage: { how: 'cut_off', nodes: ['rabbit1'] },
    });
  });

  test('the text of a step without a length has no end', () => {
    const steps: [ChaosAction, string][] = [
      [{ verb: 'kill', nodes: ['rabbit1'] }, 'kill rabbit1'],
      [
        { verb: 'rabbitmqctl', command: 'stop_app', words: ['stop_app'], on: 'rabbit2' },
        'rabbitmqctl stop_app on rabbit2',
      ],
      [{ verb: 'heal', pairs: [['rabbit1', 'rabbit3']] }, 'heal the link between rabbit1 and rabbit3'],
      [{ verb: 'heal', pairs: null }, 'heal every link'],
      [
        { verb: 'amqp', via: 'rabbit1', call: { method: 'queue.purge', queue: 'orders' } },
        'queue.purge orders via rabbit1',
      ],
    ];
    for (const [action, words] of steps) {
      expect(describeStep(action, 5_000_000)).toMatchObject({ began: words, ended: '' });
    }
  });

  test('a sentence about a past partition names the smaller side, and counts many nodes', () => {
    const past = (groups: readonly (readonly string[])[]): string =>
      describeStep({ verb: 'partition', groups }, 5_000_000).past;
    expect(past([['a', 'b', 'c'], ['d']])).toBe('A network partition isolated d for 5 s');
    expect(past([['a'], ['b']])).toMatchInlineSnapshot(`"A network partition isolated a from b for 5 s"`);
    expect(
      past([
        ['a', 'b', 'c', 'd'],
        ['e', 'f', 'g', 'h', 'i'],
      ]),
    ).toBe('A network partition isolated 4 nodes for 5 s');
  });

  test('texts of steps have readable units', () => {
    expect(began({ verb: 'freeze', nodes: ['rabbit1'] }, 1_500_000)).toBe('freeze rabbit1 for 1.5 s');
    expect(began({ verb: 'delay', between: ['a', 'b'], latency: { kind: 'fixed', us: 250_000 } })).toBe(
      'delay of 250 ms between a and b',
    );
    expect(began({ verb: 'drop', between: ['a', 'b'], loss: 0.07 })).toBe('loss of 7 % between a and b');
    expect(began({ verb: 'throttle', between: ['a', 'b'], bandwidthBitsPerSecond: 30_000_000 })).toBe(
      'limit of 30 Mbit/s between a and b',
    );
  });

  test('long names of clients give way to the verb', () => {
    const workloads = ['a', 'b', 'c'].map((letter) => letter.repeat(35));
    expect(describeStep({ verb: 'freeze_client', workloads }, null).past).toBe('3 clients were frozen');
  });

  test('the text of a step shortens long names, keeps the length of the fault, and has no line breaks', () => {
    const long = began({ verb: 'freeze', nodes: ['x'.repeat(500)] }, 2_000_000);
    expect([...long]).toHaveLength(120);
    expect(long.endsWith('… for 2 s')).toBe(true);
    expect(began({ verb: 'crash_queue', queue: 'a\nb', on: 'rabbit1' })).toBe(
      'crash the process of a b on rabbit1',
    );
  });
});
