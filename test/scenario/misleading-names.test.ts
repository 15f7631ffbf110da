// A name that is valid, but probably means something else than its author thinks, gets a warning.
import { expect, test } from 'vitest';
import { loadText } from '../simulation.ts';

const ZONED = 'nodes:\n  a: { zone: west }';
const PODS = 'nodes:\n  { kind: StatefulSet, name: mq, replicas: 1, machines: { m: { zone: west } } }';

test.each([
  [ZONED, '  b: { zone: West }', 'only in case'],
  [ZONED, 'proxies: [{ name: p, zone: West }]', 'only in case'],
  [PODS, 'workloads: [{ name: w, zone: WEST, consume: { queue: q } }]', 'only in case'],
  [ZONED, 'proxies: [{ name: p, zone: east }]', null],
  [PODS, 'chaos: [{ at: 1s, power_off: mq-0 }]', 'restarts at once'],
  [PODS, 'chaos: [{ at: 1s, power_off: { leader_of: q } }]', 'restarts at once'],
  [PODS, 'chaos: [{ at: 1s, power_off: m }]', null],
  [PODS, 'chaos: [{ at: 1s, power_off: { zone: west } }]', null],
  [ZONED, 'chaos: [{ at: 1s, power_off: a }]', null],
])('%j with %s', (nodes, text, words) => {
  const { warnings = [] } = loadText('t.yaml', `name: t\nqueues: [{ name: q }]\n${nodes}\n${text}`)[0]!;
  expect(warnings).toMatchObject(
    words === null ? [] : [{ line: 5, message: expect.stringContaining(words) }],
  );
});
