// Against the failure of a node or a link, the advice has the parts of the standard setup that some run needs.
import { expect, test } from 'vitest';
import { findFix } from '../../../sim/app/shared/find-fix.ts';
import { parse } from '../../../sim/inputs/load.ts';
import type { Advice } from '../../../sim/analysis/result/answer.ts';
import { simulate } from '../../simulation.ts';

function advise(text: string): Advice {
  const [scenario] = parse(`name: standard\nrabbitmq: "3.13"\n${text}`);
  return findFix(scenario!, simulate(scenario!), { variationsMax: 3 }).result.answer.do_this!;
}

const listKeys = ({ set = [] }: Advice): readonly string[] =>
  set.map((change) => /([\w-]+)=/.exec(change)![1]!);

const clients = (consume = ''): string => `workloads:
  - { name: desk, publish: { routing_key: q, via: n2, rate: 1/s, stop: 50s, confirms: true } }
  - { name: depot, consume: { queue: q, via: n3, prefetch: 10${consume} } }`;

const CLASSIC = 'queues: [{ name: q, declare_on: n1 }]';
const MIRRORED = `${CLASSIC}\npolicies: [{ name: ha, pattern: q, definition: { ha-mode: all } }]`;

test.each(['partition: [n1], for: 30s', 'drop: { between: [n1, n2], loss: 90% }, for: 30s', 'power_off: n1'])(
  '%s gets the whole setup, and four nodes stay four',
  (fault) => {
    const advice = advise(`nodes: [n1, n2, n3, n4]
net_ticktime: 10s
${CLASSIC}
${clients()}
chaos: [{ at: 5s, ${fault} }]`);
    expect(listKeys(advice)).toEqual(expect.arrayContaining(['type', 'via']));
    // An outbox republishes by itself.
    expect(advice.set!.join().match(/republish_unconfirmed=true|buffer=outbox/g)).toHaveLength(1);
    expect(listKeys(advice)).not.toContain('nodes');
  },
);

test('a patch edits no policy that it deletes, and hardening follows the cure', () => {
  const advice = advise(`nodes: [n1, n2, n3]
${MIRRORED}
workloads:
  - { name: desk, publish: { routing_key: q, via: n1, messages: 5, confirms: true } }
  - { name: depot, consume: { queue: q, via: n3, start: 40s } }
chaos: [{ at: 5s, rolling_restart: [n2, n3], downtime: 2s, pause: 5s }, { at: 35s, kill: n1 }]`);
  expect(advice.set!.join()).not.toContain('ha-sync-mode');
  expect(advice.step_table!.rows[0]!.changes).toEqual(['policies.ha.definition.ha-sync-mode=automatic']);
  expect(advice.set).toContain('queues.q.type=quorum');
  // The publisher only knows the node that stays down, so its addresses are part of the cure.
  const { rows } = advice.step_table!;
  expect(rows[1]!.changes).toContain('workloads.desk.publish.via=[n1, n2, n3]');
  expect(rows.map(({ role }) => role)).toEqual(['cure', 'cure', 'optional', 'optional']);
  expect(advice.diff).toBeDefined();
});

test('a queue that loses its majority among five nodes gets five replicas', () => {
  const { set = [] } = advise(`nodes: [n1, n2, n3, n4, n5]
queues: [{ name: q, type: quorum, declare_on: n1 }]
${clients().replace('via: n2', 'via: n4')}
chaos: [{ at: 5s, kill: [n1, n2], for: 40s }]`);
  expect(set).toContain('queues.q.arguments.x-quorum-initial-group-size=5');
});

test('the step that ends an outage also restarts a consumer that has given up', () => {
  const text = `nodes: [n1, n2, n3]\n${CLASSIC}\n${clients(', client: dotnet')}\nchaos: [{ at: 5s, kill: n1 }]`;
  const { first_step: step } = advise(text.replace('stop: 50s', 'stop: 100s'));
  expect(step?.set.slice(0, 2)).toEqual([
    expect.stringContaining('start: [n1]'),
    expect.stringContaining('restart_client: [depot]'),
  ]);
});

test('an outbox is no fix for a publisher that cannot keep up', () => {
  const { set } = advise(`nodes: [n1, n2, n3]
links: [{ between: all, latency: 150ms }]
queues: [{ name: q, type: quorum, declare_on: n1 }]
${clients().replace('rate: 1/s, stop: 50s', 'rate: 8/s, stop: 20s, max_in_flight: 1')}`);
  expect(set).toEqual(['workloads.desk.publish.max_in_flight=10']);
});
