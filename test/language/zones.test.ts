// Zones in steps, links and `survives`.
import { expect, test } from 'vitest';
import { createLinkLookup } from '../../sim/engine/run/topology.ts';
import { selectSearchFaults } from '../../sim/faults/selections/search.ts';
import { PODS, TWO_SITES, writeZonedSetup, type ZonedParts } from '../commands/survival/zoned-setup.ts';
import { applySurvives } from '../../sim/inputs/load-options.ts';
import { loadText, simulate } from '../simulation.ts';

const load = (parts: ZonedParts) => loadText('zoned.yaml', writeZonedSetup(parts))[0]!;

test.each<[ZonedParts, string]>([
  [{ nodes: '{ a1: { zone: a }, b1: { zone: b }, c1: {} }' }, 'c1 has none'],
  [{ nodes: PODS.replace('{ zone: c }', '{}'), via: 'rabbitmq' }, 'w3 has none'],
  [{ nodes: TWO_SITES.replace('zone: c', 'zone: a'), publisher: 'zone: b' }, 'at least two zones'],
  [{ expected: 'survives: [any_node, any_proxy]' }, 'any_proxy needs a proxy'],
  [{ more: 'chaos: [{ at: 1s, power_off: { zone: x } }]' }, 'unknown zone "x"'],
  [{ more: 'chaos: [{ at: 1s, cut_off: { zone: x } }]' }, 'unknown zone "x"'],
  [{ more: 'links: [{ between: [{ zone: x }, a1], latency: 1ms }]' }, 'unknown zone "x"'],
])('%j is an error', (parts, message) => {
  expect(() => load(parts)).toThrow(message);
});

test('a link between zones applies to their nodes, proxies and clients', () => {
  const more =
    'proxies: [{ name: p, zone: c }]\nlinks: [{ between: [{ zone: a }, { zone: c }], latency: 7ms }]';
  const findLink = createLinkLookup(load({ nodes: TWO_SITES, publisher: 'zone: c', more }));
  const far = ['b1', 'c1', 'p', 'client-till', 'client-clerk'].filter(
    (host) => findLink('a1', host).latency.medianUs === 7_000,
  );
  expect(far).toEqual(['c1', 'p', 'client-till']);
});

test.each([
  ['power_off: { zone: c }', 'start: { zone: c }'],
  ['cut_off: { zone: c }', 'heal: all'],
])('%s stops the clients of the zone until %s', (fault, repair) => {
  const more = `chaos: [{ at: 1s, ${fault} }, { at: 5s, ${repair} }]`;
  const { result } = simulate(load({ publisher: 'zone: c', more, expected: 'lost: 0' }), { seed: 1 });
  expect(result.by_workload['till']!['longest_without_confirm']).toBeGreaterThan(4);
  expect(result.messages.confirmed).toBeGreaterThan(1);
  expect(result.scorecard).toMatchObject({ lost: 0, not_recovered: 0 });
});

test('find treats a zone as a rack', () => {
  const faults = selectSearchFaults(load({ nodes: TWO_SITES }));
  expect(faults.map(({ gone }) => gone)).toContainEqual(['a1', 'b1']);
  expect(faults.filter(({ kind }) => kind === 'zone_outage')).toHaveLength(4);
});

test.each([
  ['none', false],
  ['inter 200ms', true],
])('a proxy with check: %s leaves a dead server: %s', (check, isLeft) => {
  const more = `proxies: [{ name: p, balance: first, check: ${check} }]\nchaos: [{ at: 3s, kill: a1 }]\nsettle: 5s`;
  const { result } = simulate(load({ via: 'p', more, expected: 'lost: 0' }), { seed: 1 });
  expect(result.messages.confirmed).toBeGreaterThan(0);
  expect(result.messages.confirmed > 1).toBe(isLeft);
});

test.each(['any_node', 'any_zone,any_node'])('--survives %s keeps the zones of a check', (scopes) => {
  const options = applySurvives({ overrides: [] }, scopes);
  const [scenario] = loadText('zoned.yaml', writeZonedSetup(), options);
  expect(scenario!.expect!.survival!.scopes).toEqual(['any_zone', 'any_node']);
});

test('a link applies to nodes that are named like the hosts of clients', () => {
  const nodes = '[client-eu, client-us]';
  const more = `links: [{ between: ${nodes}, latency: 7ms }]`;
  const findLink = createLinkLookup(load({ nodes, via: nodes, more, expected: 'lost: 0' }));
  expect(findLink('client-eu', 'client-us').latency.medianUs).toBe(7_000);
});
