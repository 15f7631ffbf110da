// A change that cures one failure is not advised if it makes the cluster less safe in another.
import { expect, test } from 'vitest';
import { parse, simulate } from '../../../../sim/app/api/index.ts';
import type { Change } from '../../../../sim/core/fixes/edits/change.ts';
import { createEdit } from '../../../../sim/core/fixes/edits/edit.ts';
import { SafetyGate } from '../../../../sim/core/fixes/safety/safety-gate.ts';
import { findPolicy } from '../../../../sim/core/scenario/queries/queue-policy.ts';
import { Trials } from '../../../../sim/core/fixes/trials/trials.ts';
import { loadText } from '../../../../sim/core/scenario/load.ts';
import { text, finish, findObjection } from './gate-trials.ts';

const inPolicy = (key: string, value: string | number): Change => ({
  path: `policies.ha.definition.${key}`,
  value,
});

test.each([
  ['an upgrade that ends mirroring', [{ path: 'rabbitmq', value: '4.2' }], /a lost disk|switches off/],
  ['manual synchronisation', [inPolicy('ha-sync-mode', 'manual')], /^lost \d+ more messages .* a lost disk/],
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

test('a lower net_ticktime is refused if it turns a short partition into a loss', () => {
  const patient = text
    .replace('4s\n', '60s\n')
    .replace('pause_minority', 'autoheal')
    .replace('via: [n2, n3], rate', 'via: n1, rate');
  const [own] = parse(patient);
  const ownTrials = new Trials(own!, simulate(own!), ({ overrides }) =>
    loadText('s.yaml', patient, { overrides }),
  );
  const changes = [{ path: 'net_ticktime', value: '5s' }];
  const fix = [createEdit({ label: '', instruction: '', changes })];
  expect(finish(new SafetyGate(ownTrials).examine(fix)).objection).toMatch(
    /^lost \d+ more messages .* partition/,
  );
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
