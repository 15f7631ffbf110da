import { expect, test } from 'vitest';
import { checkHeap, listHeapWarnings } from '../../sim/engine/heap-check.ts';
import { loadText } from '../../sim/scenario/load.ts';

const load = (count: number, consume: string, more = '') =>
  loadText(
    'fleet.yaml',
    `name: fleet\nrabbitmq: "4.2"\nnodes: [mq1]\nqueues: [{ name: jobs }]
workloads: [{ name: device, count: ${count}, consume: { ${consume} } }]\n${more}`,
  );
const DEVICE = 'protocol: mqtt, topic: "commands/{n}", clean_session: false';

test('a run is refused only if it cannot fit, counting the queue of each session', () => {
  expect(checkHeap(load(100, DEVICE), 20e6)).toEqual([]);
  expect(checkHeap(load(100, 'queue: jobs'), 4e6)).toMatchObject([{ line: 5 }]);
  expect(() => checkHeap(load(100, DEVICE), 4e6)).toThrow(/count of "device".*--max-old-space-size=/);
});

test('a run with written limits only gets a warning', () => {
  expect(checkHeap(load(100, DEVICE, 'limits: { events: 1000 }'), 4e6)).toHaveLength(1);
});

test('check warns of a scenario that needs several GB', () => {
  expect(listHeapWarnings(load(10_000, 'queue: jobs'))).toEqual([]);
  expect(listHeapWarnings(load(100_000, 'queue: jobs'))).toHaveLength(1);
});
