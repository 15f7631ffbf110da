/** A step and the steps that end it are one outage when a reader drags it. */
import { expect, test } from 'vitest';
import { findEndings } from '../../sim/scenario/chaos/endings.ts';
import { loadText } from '../simulation.ts';

function endings(...steps: readonly string[]): readonly (readonly number[])[] {
  const rows = steps.map((step) => `  - { ${step} }\n`).join('');
  const { chaos } = loadText('a.yaml', `name: a\nnodes: [a, b, c]\nchaos:\n${rows}`)[0]!;
  return chaos.map((row) => findEndings(row, chaos).map(({ index }) => index));
}

test.each([
  [
    'a machine starts again',
    ['at: 1s, kill: a', 'at: 2s, kill: b', 'at: 3s, start: a', 'at: 4s, start: b'],
    [[2], [3], [], []],
  ],
  [
    'several machines start one after the other',
    ['at: 1s, power_off: [a, b]', 'at: 3s, start: b', 'at: 2s, start: a'],
    [[2, 1], [], []],
  ],
  [
    'an application is stopped',
    ['at: 1s, rabbitmqctl: stop_app, on: a', 'at: 2s, rabbitmqctl: start_app, on: a'],
    [[1], []],
  ],
  ['all links heal', ['at: 1s, cut: [a, b]', 'at: 2s, cut: [b, c]', 'at: 3s, heal: all'], [[2], [2], []]],
  [
    'links heal one by one',
    ['at: 1s, partition: [[a], [b, c]]', 'at: 2s, heal: [[b, a]]', 'at: 3s, heal: [[c, a]]'],
    [[1, 2], [], []],
  ],
  ['a cut has its own end', ['at: 1s, cut: [a, b], for: 1s', 'at: 3s, heal: all'], [[], []]],
  [
    'only the first start counts',
    ['at: 1s, kill: a', 'at: 2s, start: a', 'at: 3s, kill: a', 'at: 4s, start: a'],
    [[1], [], [3], []],
  ],
])('findEndings finds the steps that end a fault: %s', (_, steps, expected) => {
  expect(endings(...steps)).toEqual(expected);
});
