import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { checkAgainstControl } from '../../../bench/checker/control/check-against-control.ts';
import { RunRecording } from '../../../bench/checker/recording.ts';
import { type ControlPair, recordControl } from '../../../bench/checker/control/pair.ts';
import { loadText } from '../../simulation.ts';

const folder = path.join(import.meta.dirname, 'cases');

function record(text: string): ControlPair {
  const scenario = loadText('control.yaml', text)[0]!;
  return recordControl(new RunRecording(scenario, scenario.seed, { forReport: true }));
}

test.each(readdirSync(folder))('%s agrees with its control run', (file) => {
  const { violations, checked } = checkAgainstControl(record(readFileSync(path.join(folder, file), 'utf8')));
  expect(violations).toEqual([]);
  expect(checked).toContain('arrivals');
});

describe('the checker', () => {
  const pair = record(`name: control
rabbitmq: "4.1"
nodes: [oak, ash]
queues: [{ name: orders, declare_on: ash }, { name: bills }]
workloads:
  - { name: till, publish: { exchange: amq.fanout, rate: 1/s, start: 2s, stop: 30s, confirms: true, persistent: false } }
  - { name: clerk, service: { queue: orders, concurrency: 9, processing_time: 2s, publish: { routing_key: bills } } }
  - { name: books, consume: { queue: bills } }
chaos:
  - { at: 1s, amqp: { queue.bind: { queue: orders, exchange: amq.fanout } } }
  - { at: 8.5s, kill: ash, for: 8s }`);
  const { result } = pair.run.run;
  const { scorecard, work, answer } = result;
  const waits = result.waits.filter(({ awaited }) => awaited === 'delivery');
  const { entered, stages } = work.end_to_end!;

  test('keeps the setup steps in the control run, and accepts a true result', () => {
    expect(pair.control.run.result.work.processed_once).toBe(2 * entered);
    expect(checkAgainstControl(pair).violations).toEqual([]);
  });

  test.each<readonly [string, Partial<RunResult>]>([
    ['uncounted messages', { scorecard: { ...scorecard, lost: scorecard.lost - 1 } }],
    ['messages counted twice', { scorecard: { ...scorecard, stuck: 1 } }],
    [
      'wrong stage',
      {
        work: {
          ...work,
          end_to_end: { entered, stages: stages.with(0, { ...stages[0]!, processed: entered }) },
        },
      },
    ],
    [
      'lost before its publish',
      { timeline: result.timeline.map((event) => ({ ...event, time: 0, until: 0 })) },
    ],
    ['bursts differ from series', { series: { ...result.series, lost: [], unconfirmed: [] } }],
    ['wait too short', { waits: waits.map((wait) => ({ ...wait, untilUs: wait.untilUs - 3_000_000 })) }],
    ['wait too long', { waits: waits.map((wait) => ({ ...wait, untilUs: wait.untilUs + 4_000_000 })) }],
    ['silence without wait', { waits: [] }],
    [
      'wait without silence',
      { waits: [...waits, { ...waits[0]!, fromUs: 24_000_000, untilUs: 30_000_000 }] },
    ],
    [
      'stages added',
      {
        answer: {
          ...answer,
          problems: [
            {
              ...answer.problems[0]!,
              headline: {
                problem: { kind: 'lost', confirmed: true },
                sentence: `2 of ${work.total} were lost.`,
              },
            },
          ],
        },
      },
    ],
  ])('finds: %s', (kind, mistake) => {
    expect(
      checkAgainstControl(pair, { ...result, ...mistake }).violations.map((each) => each.kind),
    ).toContain(kind);
  });
});
