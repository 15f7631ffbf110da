import { expect, test } from 'vitest';
import { verify } from '../../sim/app/api/verify.ts';
import { fileWith, perform } from '../app/cli/captured.ts';
import { listWarnings } from './one-run.ts';

const SETUP = `nodes: [a]
queues: [{ name: q }, { name: log, type: stream }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, stop: 2s } }
  - { name: packer, count: 2, consume: { queue: q, prefetch: 1 } }
settle: 1s
`;

test.each([
  [
    'messages: { confirmed_lost: 0 }',
    'cannot fail: confirmed_lost is always 0, because no publisher uses confirms',
  ],
  ['any_of: [{ messages: { confirmed_lost: "< 5" } }]', 'cannot fail: confirmed_lost'],
  ['workloads: { shop: { duplicated: 0 } }', 'move it to expect.workloads.packer or expect.messages'],
  ['workloads: { packer.2: { rejected: 0 } }', 'move it to expect.workloads.shop'],
  ['workloads: { packer: { longest_without_delivery: "< 5s" } }', 'such as packer.1'],
  ['queues: { q: { unroutable: 0 } }', 'not for a queue'],
  ['messages: { returned: 3 }', '8: returned is always 0'],
  ['messages: { delivered: { min: 0 } }', 'never negative'],
  ['resources: { a: { oom_kills: 0 } }', 'oom_kill: true'],
  ['at: [{ time: end, queues: { q: { messages_ready: "< 9" } } }]', 'before_drain'],
  ['at: [{ time: end, queues: { q: { messages_unacknowledged: 0 } } }]', 'before_drain'],
  ['timeline: [{ event: nodedown, after: 1m, never: true }]', 'the run ends at'],
  ['timeline: [{ event: nodedown, count: ">= 0" }]', 'never negative'],
])('%s gets a warning', (expectation, words) => {
  expect(listWarnings(`${SETUP}expect: { ${expectation} }`)).toEqual([expect.stringContaining(words)]);
});

test.each([
  'expect: { series: [{ lost: 0, duplicates: 0 }] }',
  'expect: { lost: 0, duplicates: ">= 0", messages: { expired: 0 } }',
  'expect: { at: [{ time: end, queues: { log: { messages_ready: 0 } } }] }',
  'expect: { at: [{ time: end, queues: { q: { messages_ready: 0 } } }] }\ndrain: false',
])('%s gets none', (lines) => {
  expect(listWarnings(SETUP + lines)).toEqual([]);
});

test('every command shows the warning, and those that judge a run fail', async () => {
  const file = fileWith(
    'idle.yaml',
    `name: idle\nrabbitmq: "4.2"\n${SETUP}expect: { messages: { nacked: 0 } }`,
  );
  const running = ['--jobs', '1', '--no-remedies'];
  const codes: number[] = [];
  for (const words of [['check'], ['run', '--report', 'none', ...running], ['test', ...running]]) {
    const { code, out, err } = await perform([...words, file]);
    expect(out + err).toContain('cannot fail');
    codes.push(code);
  }
  expect(codes).toEqual([0, 1, 1]);
  expect((await verify(file, { seeds: 1 })).failures).toMatchObject([{ gap: 'idle_expectation' }]);
});
