// A change is not advised if it takes replicas away or switches off a policy.
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import type { Change } from '../../../sim/fixes/edits/change.ts';
import { findPolicy } from '../../../sim/scenario/queries/queue-policy.ts';
import { findObjection } from './gate-trials.ts';

const inPolicy = (key: string, value: string | number): Change => ({
  path: `policies.ha.definition.${key}`,
  value,
});

test.each([
  ['an upgrade that ends mirroring', [{ path: 'rabbitmq', value: '4.2' }], /fewer replicas/],
  ['fewer mirrors', [inPolicy('ha-mode', 'exactly'), inPolicy('ha-params', 2)], /fewer replicas/],
  [
    'a key that classic queues lack',
    [inPolicy('dead-letter-strategy', 'at-least-once')],
    /^switches off max-length/,
  ],
  [
    'a queue type that ignores the policy',
    [{ path: 'queues.q.type', value: 'quorum' }],
    /^switches off max-length/,
  ],
])('%s is refused', (_, changes, objection) => {
  expect(findObjection(changes)).toMatch(objection);
});

test('a policy for another type of queue does not govern a classic queue', () => {
  const [own] = parse(`name: types
rabbitmq: "3.13"
nodes: [n1]
policies: [{ name: qq, pattern: ".*", apply-to: quorum_queues, definition: { dead-letter-exchange: amq.fanout } }]
queues: [{ name: old }, { name: new, type: quorum }]
`);
  expect(own!.topology.queues.map((queue) => findPolicy(own!, queue)?.name)).toEqual([undefined, 'qq']);
});
