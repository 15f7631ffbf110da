// The judge of the conformance suite: it finds agreement, agreement within a stated tolerance, and every
// disagreement.

import { describe, expect, test } from 'vitest';
import type { ConformanceEvidence } from '../../../../sim/tools/conform/conformance/evidence.ts';
import { judge, type ConformanceRow } from '../../../../sim/tools/conform/conformance/judge.ts';
import {
  asNotes,
  findNote,
  type RecordingNote,
  type ConformanceRecording,
} from '../../../../sim/tools/conform/conformance/recording.ts';

const nothing = findNote(asNotes({ everywhere: {}, experiments: {} }), 'any');

const quiet: ConformanceRecording = {
  name: 'any',
  description: 'any',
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

const generateSeeds = (
  one: (index: number) => Partial<ConformanceEvidence>,
  seeds = 100,
): readonly ConformanceEvidence[] =>
  Array.from({ length: seeds }, (_, index) => ({
    seed: index + 1,
    outcome: 'kept',
    metrics: {},
    answers: {},
    times: {},
    ...one(index),
  }));

function onlyRow(
  recording: Partial<ConformanceRecording>,
  evidence: readonly ConformanceEvidence[],
  note: RecordingNote = nothing,
): ConformanceRow {
  const rows = judge({ recording: { ...quiet, ...recording }, evidence, note, ratePerSecond: 100 });
  expect(rows).toHaveLength(1);
  return rows[0]!;
}

describe('figures of a recording', () => {
  const real = { figures: { confirmed_lost: [40, 42, 45] } };
  const between = (from: number, to: number): readonly ConformanceEvidence[] =>
    generateSeeds((index) => ({
      metrics: { confirmed_lost: from + Math.round(((to - from) * index) / 99) },
    }));

  test('a figure agrees if every repeat lies within the range of the seeds', () => {
    expect(onlyRow(real, between(30, 60))).toMatchObject({ verdict: 'agrees', real: '40..45' });
  });

  test('a figure agrees within the tolerance, and gives the reason', () => {
    const row = onlyRow(real, between(30, 40));
    expect(row.verdict).toBe('tolerance');
    expect(row.reason).not.toBe('');
  });

  test('a figure disagrees if one repeat lies beyond the tolerance', () => {
    expect(onlyRow(real, between(10, 20)).verdict).toBe('unexplained');
  });

  test('a figure that the notes explain is still listed as differing', () => {
    const note = findNote(
      asNotes({
        everywhere: {},
        experiments: {
          any: {
            differs: [{ on: ['confirmed_lost'], rules: ['MIR-16'], reason: 'a reason of some length' }],
          },
        },
      }),
      'any',
    );
    expect(onlyRow(real, between(10, 20), note)).toMatchObject({
      verdict: 'differs',
      reason: 'MIR-16: a reason of some length',
    });
  });

  test('a figure is wide if the seeds produce almost any value', () => {
    expect(onlyRow(real, between(0, 1000))).toMatchObject({ verdict: 'agrees', isWide: true });
    expect(onlyRow(real, between(35, 50)).isWide).toBe(false);
  });

  test('a figure with few seeds has a larger tolerance than a figure with many seeds', () => {
    const upTo32 = (index: number): Partial<ConformanceEvidence> => ({
      metrics: { confirmed_lost: 20 + 4 * (index % 4) },
    });
    expect(onlyRow(real, generateSeeds(upTo32, 4)).verdict).toBe('agrees');
    expect(onlyRow(real, generateSeeds(upTo32, 100)).verdict).toBe('unexplained');
  });

  test('a figure with several real outcomes needs one of them from few seeds, and all of them from many', () => {
    const outcomes = { figures: { confirmed_lost: [0, 400] } };
    const one = (): Partial<ConformanceEvidence> => ({ metrics: { confirmed_lost: 390 } });
    expect(onlyRow(outcomes, generateSeeds(one, 4)).verdict).toBe('agrees');
    expect(onlyRow(outcomes, generateSeeds(one, 100)).verdict).toBe('unexplained');
  });
});

describe('facts of a recording', () => {
  const always = { answers: { 'rabbit1 node_paused': { yes: 3 } } };
  const oneIn = (share: number, answer: string): readonly ConformanceEvidence[] =>
    generateSeeds((index) => (index % share === 0 ? {} : { answers: { 'rabbit1 node_paused': answer } }));

  test('a fact of every repeat has to hold in every seed', () => {
    expect(onlyRow(always, oneIn(1000, 'yes')).verdict).toBe('unexplained');
    expect(
      onlyRow(
        always,
        generateSeeds(() => ({ answers: { 'rabbit1 node_paused': 'yes' } })),
      ).verdict,
    ).toBe('agrees');
  });

  test('a fact may depend on chance if the notes name its rule', () => {
    const note = findNote(
      asNotes({
        everywhere: {
          chance: [
            {
              on: ['.* node_paused'],
              rules: ['PAR-9'],
              reason: 'two nodes may notice at once',
              answers: ['none'],
            },
          ],
        },
        experiments: {},
      }),
      'any',
    );
    expect(onlyRow(always, oneIn(10, 'yes'), note)).toMatchObject({ verdict: 'chance' });
    expect(onlyRow({ answers: { 'rabbit1 node_paused': { no: 3 } } }, oneIn(10, 'yes'), note).verdict).toBe(
      'unexplained',
    );
  });

  test('a fact with several outcomes needs each of these outcomes from some seed, and no other outcome', () => {
    const both = { answers: { 'rabbit2 queue_promoted ha.q': { '1': 2, '0': 1 } } };
    const answering = (answers: readonly string[]): readonly ConformanceEvidence[] =>
      generateSeeds((index) => ({
        answers: { 'rabbit2 queue_promoted ha.q': answers[index % answers.length]! },
      }));
    expect(onlyRow(both, answering(['1', '0'])).verdict).toBe('agrees');
    expect(onlyRow(both, answering(['1'])).verdict).toBe('unexplained');
    expect(onlyRow(both, answering(['0', '1', '2'])).verdict).toBe('unexplained');
  });

  test('a fact that only seeds show is unexplained', () => {
    expect(
      onlyRow(
        {},
        generateSeeds(() => ({ answers: { 'rabbit3 node_restarting': 'yes' } })),
      ),
    ).toMatchObject({
      verdict: 'unexplained',
      real: 'none',
    });
  });

  test('a fact about a figure agrees if the figure is within its tolerance', () => {
    const real = { answers: { 'figure duplicated': { some: 3 } }, figures: { duplicated: [1, 2, 1] } };
    const rows = judge({
      recording: { ...quiet, ...real },
      evidence: generateSeeds(() => ({
        answers: { 'figure duplicated': 'zero' },
        metrics: { duplicated: 0 },
      })),
      note: nothing,
      ratePerSecond: 100,
    });
    expect(rows.map(({ verdict }) => verdict)).toEqual(['tolerance', 'tolerance']);
  });
});

test('a different time is the fault of the machine if the machine was busy, and unexplained if it was quiet', () => {
  const real = { times: { 'rabbit1 rabbit_up rabbit2': [20, 32] } };
  const simulated = generateSeeds((index) => ({ times: { 'rabbit1 rabbit_up rabbit2': 20 + index / 100 } }));
  expect(onlyRow({ ...real, machine: 'busy' }, simulated).verdict).toBe('laboratory');
  expect(onlyRow(real, simulated).verdict).toBe('unexplained');
});

test.each([
  ['worker channel_closed 404: NOT_FOUND', '14', '15', 'tolerance'],
  ['worker channel_closed 404: NOT_FOUND', '14', '16', 'unexplained'],
  ['worker channel_closed 404: NOT_FOUND', '1', '2', 'unexplained'],
  ['a nodedown b', '14', '15', 'unexplained'],
])('"%s" with the real count %s and the simulated count %s is %s', (question, real, simulated, verdict) => {
  const recording = { ...quiet, answers: { [question]: { [real]: 3 } } };
  const evidence = generateSeeds(() => ({ answers: { [question]: simulated } }));
  expect(judge({ recording, note: nothing, evidence, ratePerSecond: 1 })).toMatchObject([{ verdict }]);
});
