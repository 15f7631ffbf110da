// The first steps of messages that one record stands for.
import { expect, test } from 'vitest';
import { BulkOrigins } from '../../../sim/output/report-data/steps/bulk-origins.ts';
import { StepKinds } from '../../../sim/output/report-data/steps/step-kinds.ts';
import { Journal } from '../../../sim/kernel/journal.ts';
import { bulkPublished, bulkStored } from '../../../sim/world/records/bulk.ts';

function openOrigins() {
  const clock = { nowUs: 0 };
  const journal = new Journal(clock);
  const origins = new BulkOrigins(journal, new StepKinds([bulkPublished, bulkStored]));
  return {
    store: (timeUs: number, sequence: number, messages: number, stride: number): void => {
      clock.nowUs = timeUs;
      const message = { publisher: 0, sequence };
      journal.record(bulkStored, { message, messages, stride, queue: '', node: 'rabbit1' });
    },
    listTimesUs: (sequence: number) => origins.list(0, sequence).map(({ timeUs }) => timeUs),
  };
}

test('each message has the step of its own record, in whatever order messages are asked for', () => {
  const { store, listTimesUs } = openOrigins();
  store(1, 0, 1_024, 1);
  store(2, 1_024, 1, 1);
  store(3, 1_025, 1_000, 3);
  const expectTimesUs = (sequence: number): number[] => {
    if (sequence <= 1_024) return [sequence < 1_024 ? 1 : 2];
    return sequence < 4_025 && (sequence - 1_025) % 3 === 0 ? [3] : [];
  };
  const sequences = Array.from({ length: 5_200 }, (_, sequence) => sequence);
  for (const order of [sequences, sequences.toReversed()])
    expect(order.map(listTimesUs)).toEqual(order.map(expectTimesUs));
});

test('a record counts although its neighbours were asked for before it was written', () => {
  const { store, listTimesUs } = openOrigins();
  store(1, 0, 10, 1);
  expect(listTimesUs(15)).toEqual([]);
  store(2, 10, 10, 1);
  expect(listTimesUs(15)).toEqual([2]);
});
