// The rules behind `any_zone` and `any_proxy`.
import { expect, test } from 'vitest';
import { findSetupRisks } from '../../../sim/tools/rules/setup-risks.ts';
import { loadText } from '../../simulation.ts';
import { PODS, TWO_SITES, writeZonedSetup, type ZonedParts } from '../../commands/survival/zoned-setup.ts';

function listRisks(parts: ZonedParts): readonly string[] {
  return findSetupRisks(loadText('zoned.yaml', writeZonedSetup(parts))[0]!)
    .risks.filter(({ kind }) => /^(?:proxy_|zones|replica_placement|idle_timeout)/.test(kind))
    .flatMap(({ kind, failsSurvives }) => (failsSurvives ? kind : []));
}

const placeFive = (keys = (_zone: string): string => ''): string =>
  ['a1', 'b1', 'c1', 'a2', 'b2'].map((name) => `${name}: { zone: ${name[0]}, ${keys(name[0]!)} }`).join(', ');
const declare = (keys: string): string => `{ name: bills, ${keys} }`;
const mirror = (params: number | string, mode = 'exactly'): ZonedParts => ({
  release: '3.13',
  queues: declare('type: classic'),
  more: `policies: [{ name: ha, pattern: bills, definition: { ha-mode: ${mode}, ha-params: ${params} } }]`,
});
const tag = (toValue: (zone: string) => string): ZonedParts => ({
  release: '4.4',
  nodes: `{ ${placeFive((zone) => `config: { node_tags.az: ${toValue(zone)} }`)} }`,
  queues: declare('type: quorum, arguments: { x-member-placement-tag: az }'),
});
const FAILS = ['replica_placement'];

test.each<[string, ZonedParts, readonly string[]]>([
  ['three of five nodes', {}, FAILS],
  ['the same without any_zone', { expected: 'survives: any_node' }, ['replica_placement']],
  ['all five', { queues: declare('type: quorum, arguments: { x-quorum-initial-group-size: 5 }') }, []],
  ['named members', { queues: declare('type: quorum, members: [a1, b1, c1]') }, []],
  ['named members in one zone', { queues: declare('type: quorum, members: [a1, a2, c1]') }, FAILS],
  ['named mirrors', mirror('[rabbit@a1, rabbit@b1]', 'nodes'), []],
  ['named mirrors in one zone', mirror('[rabbit@a1, rabbit@a2]', 'nodes'), FAILS],
  ['a small stream', { queues: declare('type: stream, arguments: { x-initial-cluster-size: 3 }') }, FAILS],
  ['one mirror', mirror(2), FAILS],
  ['two mirrors', mirror(3), []],
  ['tags that name the zones', tag((zone) => zone), []],
  ['tags that do not', tag(() => 'x'), FAILS],
  ['five pods', { nodes: PODS.replace('kind', 'replicas: 5, kind'), via: 'rabbitmq' }, FAILS],
  [
    'a second cluster',
    {
      nodes: `{ hub: { zone: a, cluster: one }, ${placeFive(() => 'cluster: two')} }`,
      queues: declare('type: quorum, cluster: two'),
    },
    FAILS,
  ],
  ['two sites', { nodes: TWO_SITES }, ['zones']],
])('placement: %s', (_, parts, risks) => {
  expect(listRisks({ nodes: `{ ${placeFive()} }`, ...parts })).toEqual(risks);
});

test.each([
  ['servers: [a1]', ['proxy_single_server']],
  ['check: none', ['proxy_without_health_check']],
  ['options: [timeout client 3600]', ['proxy_timeout']],
  ['options: [timeout server 30s]', ['proxy_timeout']],
  ['options: [timeout client 61s]', []],
  ['options: [timeout client 50s, timeout tunnel 1h]', []],
])('a proxy with %s', (keys, kinds) => {
  expect(listRisks({ via: 'p', more: `proxies: [{ name: p, ${keys} }]` })).toEqual(kinds);
});

test.each([
  ['{ clients: { idle_timeout: 60s } }', 'a1', ['idle_timeout']],
  ['{ clients: { idle_timeout: 61s } }', 'a1', []],
  ['{ between: all, idle_timeout: 60s }', 'a1', []],
  ['{ between: [p, a1], idle_timeout: 60s }', 'p', ['idle_timeout']],
])('the default heartbeat behind %s, via %s', (link, via, risks) => {
  const more = `proxies: [{ name: p }]\nlinks: [${link}]`;
  expect([...new Set(listRisks({ via, more, expected: 'survives: any_node' }))]).toEqual(risks);
});

const PROXY = 'proxies: [{ name: p, options: [timeout client 50s] }]';
const FIREWALL = 'proxies: [{ name: p }]\nlinks: [{ between: [p, a1], idle_timeout: 50s }]';
const LATER = [{ since: 3 }];

test.each([
  [PROXY, 'consume: { queue: bills, via: p, heartbeat: 60s }', LATER],
  [PROXY, 'consume: { queue: bills, via: p, heartbeat: 0s }', LATER],
  [PROXY, 'consume: { queue: bills, via: p, client: pika, heartbeat: 100s }', [{ since: 2 }]],
  [PROXY, 'publish: { routing_key: bills, via: p, rate: 1/m, stop: 2m }', LATER],
  [PROXY, 'publish: { routing_key: bills, via: p, rate: 1/s, stop: 2m }', []],
  [FIREWALL, 'consume: { queue: bills, via: p, client: java }', LATER],
  [FIREWALL, 'consume: { queue: bills, via: p }', [{ since: 2 }]],
])('a risk has the rule set that first reported it: %j, %s', (more, role, expected) => {
  const text = writeZonedSetup({ more, workloads: `{ name: w, ${role} }`, expected: 'survives: any_proxy' });
  const { risks } = findSetupRisks(loadText('zoned.yaml', text)[0]!);
  expect(risks.filter(({ kind }) => ['proxy_timeout', 'idle_timeout'].includes(kind))).toMatchObject(
    expected,
  );
});
