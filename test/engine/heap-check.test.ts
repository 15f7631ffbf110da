import { expect, test } from 'vitest';
import { checkHeap, findUsualHeapShortage } from '../../sim/engine/heap-check.ts';
import { listHeapWarnings } from '../../sim/output/notes/size-warnings.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { loadText, simulate } from '../simulation.ts';

const load = (count: number, consume: string, more = '') =>
  loadText(
    'fleet.yaml',
    `name: fleet\nrabbitmq: "4.2"\nnodes: [mq1]\nqueues: [{ name: jobs }]
workloads: [{ name: device, count: ${count}, consume: { ${consume} } }]\n${more}`,
  );
const warnOfUsualHeap = (scenarios: readonly Scenario[]) =>
  listHeapWarnings(findUsualHeapShortage(scenarios));
const DEVICE = 'protocol: mqtt, topic: "commands/{n}", clean_session: false';

test('a run is refused only if it cannot fit, counting the queue of each session', () => {
  expect(checkHeap(load(100, DEVICE), 20e6)).toBeNull();
  expect(listHeapWarnings(checkHeap(load(100, 'queue: jobs'), 4e6))).toMatchObject([{ line: 5 }]);
  expect(() => checkHeap(load(100, DEVICE), 4e6)).toThrow(/count of "device".*--max-old-space-size=/);
});

test('a run with written limits only gets a warning', () => {
  expect(checkHeap(load(100, DEVICE, 'limits: { events: 1000 }'), 4e6)).toMatchObject({ heapBytes: 4e6 });
});

test('check warns of a scenario that needs several GB', () => {
  expect(warnOfUsualHeap(load(10_000, 'queue: jobs'))).toEqual([]);
  expect(warnOfUsualHeap(load(100_000, 'queue: jobs'))).toHaveLength(1);
});

const backlogs = (queue: string) =>
  loadText(
    'full.yaml',
    `name: full\nrabbitmq: "3.13"\nnodes: [a, b, c]\nqueues: [${['x', 'y', 'z'].map((name) => `{ name: ${name}, backlog: 4000000${queue} }`).join()}]`,
  );

test('backlogs count together, unless quorum queues hold them', () => {
  expect(warnOfUsualHeap(backlogs(''))).toMatchObject([
    { line: 4, message: expect.stringContaining('12,000,000') },
  ]);
  expect(warnOfUsualHeap(backlogs(', type: quorum'))).toEqual([]);
});

const broadcast = (consume: string, more = '') =>
  loadText(
    'feed.yaml',
    `name: feed\nrabbitmq: "4.2"\nnodes: [mq1]\n${more}\nworkloads:
  - { name: feed, publish: { exchange: amq.fanout, rate: 500/s, start: 2s, stop: 202s } }
  - { name: screen, count: 600, consume: { queue: "s-{n}", bind: [{ exchange: amq.fanout }], ${consume} } }`,
  );

test('each copy counts that waits in a queue whose consumer has left', () => {
  const [warning] = warnOfUsualHeap(broadcast('declare: { durable: true }, stop: 102s'));
  expect(warning?.message).toContain('30,000,000 copies in 600 queues');
});

test.each([
  ['stays', 'declare: { durable: true }', ''],
  ['takes its queue along', 'declare: { exclusive: true }, stop: 1s', ''],
  ['has a length limit', 'declare: { durable: true, arguments: { x-max-length: 9 } }, stop: 1s', ''],
  ['has left a node that can raise an alarm', 'declare: { durable: true }, stop: 1s', 'memory: 1GB'],
])('no copies count for a consumer that %s', (_, consume, more) => {
  expect(warnOfUsualHeap(broadcast(consume, more))).toEqual([]);
});

test('a run that is out of memory stops without a verdict, and names its longest queues', () => {
  const [scenario] = broadcast('declare: { durable: true }, stop: 1s', 'limits: { messages: 1000 }');
  let nowUs = 0;
  const { result } = simulate(scenario!, {
    onProgress: (timeUs) => (nowUs = timeUs),
    isOutOfMemory: () => nowUs > 2_000_000,
  });
  expect(result).toMatchObject({
    verdict: 'unknown',
    failures: [{ limit: 'memory', observed: expect.stringMatching(/\d in "s-\d+"/) }],
  });
});
