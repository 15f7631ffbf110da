// Real and simulated runs have one definition of an outcome, and `conform` compares how often each occurs.
import { describe, expect, test } from 'vitest';
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import { compareWithSeeds } from '../../../sim/tools/conform/compare-with-seeds.ts';
import {
  classifySimulatedRun,
  type ConformanceEvidence,
} from '../../../sim/tools/conform/conformance/evidence.ts';
import { measureEnding } from '../../../sim/tools/conform/conformance/outcome.ts';
import type { ConformanceRecording } from '../../../sim/tools/conform/conformance/recording.ts';
import { describeExperiment } from '../../../sim/tools/conform/document.ts';
import { readView } from '../../../sim/tools/conform/end-state.ts';
import { classifyRealRun } from '../../../sim/tools/conform/recording.ts';
import { simulateResult } from '../../language/one-run.ts';

describe('the outcome of a run', () => {
  const node = 'node\trunning\trabbit@a\t\n';
  const partitioned = 'node\trunning\trabbit@a\trabbit@b\n';
  const led = 'queue\t113\tclassic\trunning\trabbit@a\t\t\t0\t0';
  const down = 'queue\t113\tdown\trabbit@b';
  const leaderless = "queue\t113\tquorum\tdown\t''\trabbit@a\t\t0\t0";

  test.each([
    ['kept', 0, [node + led]],
    ['lost', 1, [node + led]],
    ['lost, partitioned', 1, [node + down, partitioned + led]],
    ['kept', 0, [node + led, 'node\tstopped', '']],
    ['queue down', 9, [node + down, node + down]],
    ['queue down', 0, [node + leaderless]],
    ['queue down', 9, ['node\tstopped', 'node\tstopped']],
    ['queue down, partitioned', 0, [partitioned + down]],
  ])('is "%s" on a real cluster with %i unseen messages (%#)', (outcome, unseen, printed) => {
    const views = new Map(printed.map((text, index) => [`node${index}`, readView(text)]));
    expect(classifyRealRun({ metrics: { confirmed_lost: unseen }, views })).toBe(outcome);
  });

  test.each([
    [
      0,
      'kept',
      [
        { state: 'running', partitions: [] },
        { state: 'down', partitions: null },
      ],
    ],
    [
      undefined,
      'kept',
      [
        { state: 'running', partitions: [] },
        { state: 'running', partitions: null },
      ],
    ],
    [
      1,
      'kept, partitioned',
      [
        { state: 'running', partitions: ['b'] },
        { state: 'running', partitions: null },
      ],
    ],
  ] as const)('has "partitioned" %s if a node does not answer (%#)', (expected, outcome, views) => {
    expect(measureEnding(outcome, views).partitioned).toBe(expected);
  });

  test.each([
    ['kept', true, ', { at: 3s, start: b }'],
    ['lost', false, ', { at: 3s, start: b }'],
    ['queue down', true, ''],
  ])('is "%s" in the simulator', (outcome, isPersistent, restart) => {
    const result = simulateResult(`nodes: [a, b]
queues: [{ name: q, declare_on: b }]
workloads:
  - { name: p, publish: { routing_key: q, via: a, rate: 5/s, stop: 1s, confirms: true, persistent: ${isPersistent} } }
chaos: [{ at: 2s, kill: b }${restart}]
`);
    expect(classifySimulatedRun(result)).toBe(outcome);
  });
});

describe('a comparison with two seeds', () => {
  const quiet: ConformanceRecording = {
    name: 'any',
    description: '',
    broker: 'RabbitMQ 3.10.8',
    machine: 'quiet',
    repeats: 3,
    figures: {},
    queue_figures: {},
    confirm_latency: {},
    answers: {},
    times: {},
    command_seconds: [],
  };

  /** Only the seed `rare` loses messages and pauses a node. */
  async function compare(real: Partial<ConformanceRecording>, rare: number) {
    const recording = { ...quiet, runs: [{ outage: 77 }], ...real };
    const toEvidence = (seed: number): ConformanceEvidence => ({
      seed,
      outcome: seed === rare ? 'lost' : 'kept',
      answers: seed === rare ? { 'a node_paused': 'yes' } : {},
      metrics: {},
      compared: { outage: seed === rare ? 11 : 77 },
      times: {},
    });
    const found = await compareWithSeeds(
      { recording, seeds: 2, ratePerSecond: 5 },
      async ({ seeds, skipped }) =>
        Array.from({ length: seeds }, (_, index) => toEvidence(skipped + index + 1)),
    );
    const { evidence, rows, shares, agrees } = found;
    const text = renderTerminal(describeExperiment(recording, evidence.length, rows, evidence, shares));
    return { agrees, seeds: evidence.length, text };
  }

  test('fails on an unmatched scorecard only after 60 seeds', async () => {
    const real = { runs: [{ outage: 12 }] };

    expect(await compare(real, 60)).toMatchObject({ agrees: true, seeds: 60 });
    expect(await compare(real, 61)).toMatchObject({ agrees: false, seeds: 60 });
  });

  test('stays with them if they reach everything', async () => {
    expect(await compare({ outcomes: ['kept', 'lost', 'kept'] }, 2)).toMatchObject({
      agrees: true,
      seeds: 2,
    });
  });

  test.each<[string, Partial<ConformanceRecording>]>([
    ['an outcome', { outcomes: ['kept', 'lost', 'kept'] }],
    ['a fact of every repeat', { answers: { 'a node_paused': { yes: 3 } } }],
    ['a fact of one repeat', { answers: { 'a node_paused': { yes: 1, no: 2 } } }],
  ])('runs 60 before it judges %s that they do not reach', async (_, real) => {
    expect(await compare(real, 60)).toMatchObject({ agrees: true, seeds: 60 });
    expect(await compare(real, 61)).toMatchObject({ agrees: false, seeds: 60 });
  });

  test('shows the real shares beside the simulated ones', async () => {
    const { text } = await compare({ outcomes: ['kept', 'queue down', 'kept'] }, 7);
    expect(text).toMatch(/queue down +1 of 3 +6\.\.79% +0 of 60 \(0%\) +UNREACHED/);
    expect(text).toMatch(/lost +0 of 3 +0\.\.56% +1 of 60 \(2%\) +within the interval/);
  });
});
