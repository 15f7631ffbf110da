// A value that has the right form but is too large is told its limit, and that limit is exact.
import { expect, test } from 'vitest';
import * as units from '../../sim/scenario/units.ts';
import { describeWrongQuantity, respellQuantity } from '../../sim/scenario/values/quantity-spellings.ts';
import { perform } from '../app/cli/captured.ts';
import { reported } from './a-file.ts';

const { time, size, capacity, bandwidth, rate, share, amount } = units;

test.each([time, size, capacity, bandwidth, rate, share, amount])('$what, in every unit', (quantity) => {
  const isValid = (text: string): boolean => quantity.pattern.test(respellQuantity(quantity, text));
  for (const unit of Object.keys(quantity.units)) {
    const message = describeWrongQuantity(quantity, `${'9'.repeat(20)}${unit}`, 'it');
    const limit = Number(/too large: the limit is (\d+)/.exec(message)?.[1]);
    expect([unit, isValid(`${limit}${unit}`), isValid(`${limit + 1}${unit}`)]).toEqual([unit, true, false]);
  }
});

test.each([
  ['workloads: [{ name: p, publish: { routing_key: q, rate: 1000000000/s } }]', 'the limit is 999999999/s'],
  ['settle: 99999999999999 days', /the limit is \d+ days/],
  ['expect: { outage: "< 99999999999999999999h" }', /the limit is \d+h/],
  ['settle: 1.0000000001s', 'expected a time such as'],
  ['settle: 99999999999999 parsecs', 'expected a time such as'],
])('%s', (line, message) => {
  expect(reported(`name: t\nnodes: [a]\nqueues: [{ name: q }]\n${line}\n`)[0]).toMatch(message);
});

test.each([
  ['find a.yaml --budget 9999999h', 'the limit is 999999h'],
  ['run a.yaml --seed 99999999999999999999', /to \d{16}, not/],
])('%s', async (line, message) => {
  expect((await perform(line.split(' '))).err).toMatch(message);
});
