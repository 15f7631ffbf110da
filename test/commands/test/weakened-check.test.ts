// An edit of `expect` is reported if and only if it allows more.
import { expect, test } from 'vitest';
import { collectSettings } from '../../../sim/commands/test/settings.ts';
import { describeWeakening, listWeakenings } from '../../../sim/commands/test/weakened-check.ts';
import { expect as expectSchema } from '../../../sim/scenario/schema/expect.ts';
import { loadText } from '../../simulation.ts';

function load(limits: string, consumer = 'packer') {
  const text = `name: check
nodes: { mq1: { zone: a }, mq2: { zone: b }, mq3: { zone: c } }
queues: [{ name: ha.jobs }]
workloads:
  - { name: shop, publish: { routing_key: ha.jobs, rate: 1/s, stop: 60s, confirms: true } }
  - { name: ${consumer}, consume: { queue: ha.jobs } }
${limits.startsWith('when:') ? 'matrix: { workloads.shop.publish.rate: [1/s, 2/s] }' : ''}
expect: { ${limits} }
`;
  return collectSettings(loadText('check.yaml', text)[0]!);
}

const compare = (was: string, is: string) => listWeakenings(load(was), load(is), 85).map(describeWeakening);

const COUNTS =
  'lost unconfirmed dropped unroutable stuck parked refused duplicates not_recovered outage'.split(' ');
const ANY_NODE = 'survives: any_node';
const underFaults = (limits: string): string => `${ANY_NODE}, under_faults: { ${limits} }`;

/** The first allows less than the second. */
const ORDERED: readonly (readonly [string, string])[] = [
  ...COUNTS.map((column) => [`${column}: 0`, `${column}: any`] as const),
  ['', 'other_damage: any'],
  ['', 'dropped: any'],
  ['', 'ends: [healthy, degraded, partitioned]'],
  ['', 'accept: idle_fault'],
  ['', 'queues: { ha.jobs: { dropped: any } }'],
  ['total: 5', ''],
  ['processed: "= total"', ''],
  ['lost: 0', 'lost: "<= 3"'],
  ['lost: "< 3"', 'lost: { max: 3 }'],
  ['lost: { min: 1, max: 5 }', 'lost: { max: 5 }'],
  ['lost: 0', 'lost: any'],
  ['outage: "< 30s"', 'outage: "<= 30s"'],
  ['outage: "< 45s"', 'outage: "< 1m"'],
  ['ends: healthy', 'ends: [healthy, degraded]'],
  ['ends: [healthy, degraded]', 'ends: any'],
  ['guarantee: exactly_once', 'guarantee: at_least_once'],
  ['guarantee: at_least_once', 'lost: 0'],
  ['strict: true', 'guarantee: at_least_once'],
  ['strict: true', 'lost: 0'],
  ['strict: true', 'strict: true, duplicates: any'],
  ['strict: true', 'strict: true, ends: [healthy, degraded]'],
  ['strict: true', 'strict: true, not_recovered: any'],
  ['strict: true', 'strict: true, allow: idle_fault'],
  [`${ANY_NODE}, allow: { risk: "a:b" }`, `${ANY_NODE}, allow: { risk: ["a:b", "a:c"] }`],
  [`${ANY_NODE}, allow: [idle_fault, { risk: "a:b" }]`, `${ANY_NODE}, allow: [idle_fault, risk]`],
  [`${ANY_NODE}, strict: true`, 'strict: true'],
  ['survives: [any_node, any_zone]', ANY_NODE],
  [ANY_NODE, `${ANY_NODE}, accept: too_few_nodes`],
  [ANY_NODE, underFaults('lost: "< 5"')],
  [ANY_NODE, underFaults('freeze: { ends: any }')],
  [ANY_NODE, underFaults('outage: any')],
  [ANY_NODE, underFaults('kill: { outage: "< 2m" }')],
  [underFaults('kill: { outage: "< 30s" }'), ANY_NODE],
  [underFaults('outage: "< 2m"'), ANY_NODE],
  [underFaults('duplicates: 0'), underFaults('duplicates: 0, freeze: { duplicates: "< 9" }')],
  [underFaults('workloads: { packer: { outage: "< 9s" } }'), ANY_NODE],
  [`${ANY_NODE}, guarantee: at_least_once`, `${ANY_NODE}, guarantee: at_least_once, lost: any`],
  ['work: { by_consumer: { packer: { gone: 0 } } }', ''],
  ['messages: { confirmed: "= published" }', 'lost: any'],
  ['messages: { published: ">= 2k" }', 'messages: { published: "> 1000" }'],
  ['availability: { confirm_latency_p99: "< 500ms" }', 'availability: { confirm_latency_p99: "< 1" }'],
  ['workloads: { packer: { unprocessed: 0 } }', ''],
  ['queues: { ha.jobs: { expired: 0 } }', 'queues: { ha.jobs: { expired: "<= 1" } }'],
  ['resources: { mq1: { disk_bytes: "< 900MB" } }', 'resources: { mq1: { disk_bytes: "< 1GiB" } }'],
  ['at: [{ time: 5s, nodes: { mq1: running } }]', ''],
  ['timeline: [{ event: node_paused, never: true }]', ''],
  ['series: [{ after: 5s, lost: 0 }]', ''],
  ['causes: [{ hazard: HAZ-3, never: true }]', ''],
  ['receives: { packer: [a, b] }', 'receives: { packer: a }'],
  ['receives_only: { packer: a }', 'receives: { packer: a }'],
  ['any_of: [{ lost: 0 }]', 'any_of: [{ lost: 0 }, { stuck: 0 }]'],
  ['any_of: [{ lost: 0 }]', ''],
  ['any_of: [{ lost: 0 }], all_reached: true', 'any_of: [{ lost: 0 }]'],
  ['when: { 1/s: { lost: 0 } }', 'when: { 1/s: { lost: any } }'],
  ['sometimes: { lost: 0 }', ''],
  ['sometimes: { guarantee: exactly_once, ends: healthy }', 'sometimes: { ends: healthy }'],
  ['hazard: { id: HAZ-3 }', ''],
];

test('each key of `expect` has a case', () => {
  const untested = Object.keys(expectSchema.shape).filter(
    (key) => !ORDERED.flat().some((limits) => new RegExp(`(?:^|, )${key}:`).test(limits)),
  );
  expect(untested).toEqual([]);
});

test.each(ORDERED)('{ %s } is stronger than { %s }', (strong, weak) => {
  expect(compare(strong, weak)).not.toEqual([]);
  expect(compare(weak, strong)).toEqual([]);
});

test.each([
  ['outage: "< 1m"', 'outage: "<60s"'],
  ['lost: 0', 'lost: "< 1"'],
  ['lost: "<= 3"', 'lost: { max: 3 }'],
  ['strict: true, lost: 0', 'strict: true'],
  ['lost: 0', ''],
  ['guarantee: at_least_once, lost: 0', 'guarantee: at_least_once'],
  ['ends: [healthy, degraded]', 'ends: [degraded, healthy]'],
  ['duplicates: any', ''],
])('{ %s } is the same as { %s }', (a, b) => {
  expect([compare(a, b), compare(b, a)]).toEqual([[], []]);
});

test('a limit may follow its client to a new name, but not move to another client', () => {
  const limit = (name: string, seconds: number): string =>
    `workloads: { ${name}: { outage: "< ${seconds}s" } }`;
  const before = load(limit('packer', 9));
  expect(listWeakenings(before, load(limit('boxer', 9), 'boxer'))).toEqual([]);
  expect(listWeakenings(before, load(limit('boxer', 10), 'boxer'))).toHaveLength(1);
  expect(listWeakenings(before, load(limit('shop', 9)))).toHaveLength(1);
});

test('the texts name the expectation', () => {
  expect(
    compare('strict: true, outage: "< 30s", not_recovered: 0', 'strict: true, outage: "< 1m", lost: any'),
  ).toEqual([
    'the expectation outage was loosened from < 30s to < 1m',

    'the check was loosened by lost: any',
  ]);
});
