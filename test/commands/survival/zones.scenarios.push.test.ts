// The cells of `any_zone` and `any_proxy`, and the check's own probes.
import { expect, test } from 'vitest';
import { formatFaultId, SurvivalCheck } from '../../../sim/commands/survival/index.ts';
import { loadText, simulate } from '../../simulation.ts';
import { PODS, SAFE, TWO_SITES, writeZonedSetup, type ZonedParts } from './zoned-setup.ts';

function openCheck(parts: ZonedParts): SurvivalCheck {
  const scenario = loadText('zoned.yaml', writeZonedSetup(parts))[0]!;
  return new SurvivalCheck({ file: 'zoned.yaml', scenario, firstSeed: 1, seeds: 1 });
}

function runCell(parts: ZonedParts, fault: string) {
  const check = openCheck(parts);
  const cell = check.cells.find(({ added }) => formatFaultId(added) === fault)!;
  const run = simulate(cell.scenario, { seed: 1 });
  check.add(cell, run);
  const text = check
    .listFailures()
    .map(({ sentence }) => sentence)
    .join(' ');
  const { state, scorecard } = cell.outcome;
  return { state, scorecard, text, shown: check.shown?.run.result.answer, why: run.result.answer.why };
}

const LOCAL = {
  queues: '{ name: bills, type: quorum }, { name: tips, type: quorum }',
  workloads: `{ name: kiosk, zone: a, publish: { routing_key: tips, via: a1, ${SAFE}, buffer: outbox } },
  { name: waiter, consume: { queue: tips, via: [b1, c1], prefetch: 5 } },
  { name: aide, zone: a, count: 2, consume: { queue: bills, via: a1, prefetch: 5 } }`,
};
const MQTT = {
  more: 'config: { mqtt.durable_queue_type: quorum }',
  workloads: `{ name: meter, publish: { protocol: mqtt, topic: heat, qos: 1, via: b1, start: 1s, rate: 0.5/s, stop: 9s } },
  { name: dial, zone: a, consume: { protocol: mqtt, topic: heat, qos: 1, clean_session: false, reconnect_when_refused: true, via: b1 } }`,
};
const PROXIES = {
  more: 'proxies: [{ name: p, zone: a }, { name: q, zone: b }]',
  expected: 'survives: [any_zone, any_proxy]',
};
const limitOutage = (limit: string): string => `survives: any_zone, under_faults: { outage: ${limit} }`;

test.each<[string, ZonedParts, string, string]>([
  ['three zones', {}, 'passed', ''],
  ['pods', { nodes: PODS, via: 'rabbitmq' }, 'passed', ''],
  [
    'clients in the zone, whose waits do not count',
    { ...LOCAL, via: '[b1, c1]', expected: limitOutage('"< 2m"') },
    'passed',
    '',
  ],
  ['an MQTT client in the zone', MQTT, 'passed', ''],
  ['a proxy in each of two zones', { ...PROXIES, via: '[p, q]' }, 'passed', ''],
  ['a slow failover', { expected: limitOutage('"< 30s"') }, 'failed', 'outage < 30 s'],
  ['two sites', { nodes: TWO_SITES }, 'failed', '"bills" has 2 of its 3 replicas in zone a (a1 and b1)'],
  ['two sites that may wait', { nodes: TWO_SITES, expected: limitOutage('any') }, 'accepted', ''],
  ['a classic queue', { queues: '{ name: bills, type: classic }' }, 'failed', 'its only replica in zone a'],
  [
    'a stream on two sites',
    { nodes: TWO_SITES, queues: '{ name: bills, type: stream }' },
    'failed',
    '2 of its 3 replicas',
  ],
  ['one proxy', { ...PROXIES, via: 'p' }, 'failed', 'no address left'],
  ['a consumer without heartbeats', { consumer: 'heartbeat: 0s' }, 'failed', '"clerk" was still waiting'],
  ['no publisher elsewhere', { publisher: 'zone: a' }, 'not_applied', 'No publisher runs outside zone a'],
])('zone a fails, with %s', (_, parts, state, cause) => {
  for (const fault of ['zone_power_off:a', 'zone_cut_off:a'])
    expect.soft(runCell(parts, fault)).toMatchObject({ state, text: expect.stringContaining(cause) });
});

test.each<[string, ZonedParts, string, string]>([
  ['a second one', { via: '[p, q]' }, 'passed', ''],
  ['no other address', { via: 'q' }, 'failed', 'no address left'],
  ['a client that never reconnects', { via: '[p, q]', consumer: 'reconnect: never' }, 'failed', '"clerk"'],
  ['no client', { via: 'p' }, 'not_applied', 'No client has proxy q'],
])('a proxy fails, with %s', (_, parts, state, cause) => {
  for (const fault of ['proxy_kill:q', 'proxy_power_off:q'])
    expect
      .soft(runCell({ ...PROXIES, ...parts }, fault))
      .toMatchObject({ state, text: expect.stringContaining(cause) });
});

test('further scopes leave the cells of any_node as they are', () => {
  const [alone, withZones] = ['any_node', '[any_zone, any_node]'].map((scopes) =>
    openCheck({ expected: `survives: ${scopes}` }).cells.map(({ scenario }) => ({
      ...scenario,
      source: null,
    })),
  );
  expect(withZones!.slice(0, -6)).toEqual(alone);
});

const deadLetterTo = (table: string): ZonedParts => ({
  queues: `{ name: bills, type: quorum, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: bin } }, { name: bin, ${table} }`,
});

test.each<[string, ZonedParts]>([
  ['an error queue that does not exist yet', { consumer: 'error_queue: bin' }],
  ["a framework's error queue", { consumer: 'client: masstransit, settings: { SetQuorumQueue: true }' }],
  ['a queue whose messages expire', deadLetterTo('type: quorum, arguments: { x-message-ttl: 5000 }')],
  ['a queue that expires', deadLetterTo('type: quorum, arguments: { x-expires: 9000 }')],
  ['a queue that keeps nothing', deadLetterTo('arguments: { x-max-length: 0 }')],
])('no probe fails a cell with %s', (_, parts) => {
  expect(runCell({ ...parts, expected: 'survives: any_node' }, 'consumer_crash').state).toBe('passed');
});

test('neither the probe nor the hang of the consumers takes the blame', () => {
  const { why } = runCell({ ...PROXIES, via: '[p, q]', consumer: 'reconnect: never' }, 'proxy_kill:p');
  expect(why).toContain('p was killed');
  const classic = deadLetterTo('type: quorum')!.queues!.replace('quorum', 'classic');
  const frozen = runCell(
    { release: '3.13', queues: classic, via: '[b1, c1]', expected: 'survives: any_node' },
    'freeze:a1',
  );
  expect(frozen.why).not.toContain('probe');
});

test('the longer faults of zones take no probe away from any_node', () => {
  const { cells } = openCheck({
    ...deadLetterTo('type: quorum, arguments: { x-message-ttl: 590000 }'),
    expected: 'survives: [any_node, any_zone]',
  });
  expect([cells[0]!, cells.at(-1)!].map(({ scenario }) => scenario.workloads.length)).toEqual([3, 2]);
});

test('the outage of a zone includes the wait after its return', () => {
  const { scorecard } = runCell({ nodes: TWO_SITES }, 'zone_power_off:a');
  expect(scorecard!.outage.seconds).toBeGreaterThan(300);
});

test('the outage of a zone is not blamed on the clients inside it', () => {
  const { shown } = runCell({ ...LOCAL, expected: limitOutage('"< 30s"') }, 'zone_cut_off:a');
  expect(shown!.why).toMatch(/^Outside zone a, client "(?:till|clerk)"/);
  expect(shown!.chain).toBeUndefined();
});
