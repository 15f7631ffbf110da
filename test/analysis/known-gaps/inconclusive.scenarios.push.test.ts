// A check that depends on a known gap of the model is inconclusive until its scenario accepts that gap.
import { expect, test } from 'vitest';
import type { TestReport } from '../../../sim/commands/test/report.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';

const SHOP = `name: shop
rabbitmq: "4.2"
nodes: [a]
queues: [{ name: jobs }]
workloads:
  - { name: worker, consume: { queue: jobs } }
  - { name: shop, publish: { routing_key: jobs, start: 1s, rate: 1/s, stop: 5s, confirms: true } }
`;
/** Real publishers can wait while flags are enabled. */
const WAITS = `${SHOP}chaos: [{ at: 2s, rabbitmqctl: enable_feature_flag all }]\n`;
/** A real probe can restart the pod, which can do lasting damage. */
const LASTING = SHOP.replace(
  '[a]',
  '{ kind: StatefulSet, replicas: 1, livenessProbe: { exec: ./alive.sh, timeoutSeconds: 10 } }',
);

/** A real node that crashes at this rate can lose acknowledgements. */
const BUSY = `${SHOP.replace('1/s, stop: 5s', '200/s, stop: 3s').replace('jobs }]', 'jobs, type: quorum }]')}chaos: [{ at: 3500ms, kill: a, for: 1s }]\n`;
const EXACTLY_ONCE = 'guarantee: exactly_once, accept: idle_fault';

async function check(scenario: string, expectation: string) {
  const file = fileWith('shop.yaml', `${scenario}expect: { ${expectation} }`);
  const { code, out } = await perform(['test', file, '--json', '--seeds', '1', '--no-remedies']);
  const [report] = (JSON.parse(out) as TestReport).files[0]!.cases;
  return { code, report: report! };
}

test.each([
  ['unknown', LASTING, 'guarantee: at_least_once'],
  ['unknown', LASTING, 'lost: 0, other_damage: any'],
  ['unknown', LASTING, 'lost: 0, accept: broker_cpu'],
  ['passed', LASTING, 'guarantee: at_least_once, accept: unknown_probe'],
  ['passed', LASTING, 'messages: { published: "> 0" }, other_damage: any'],
  ['failed', LASTING, 'lost: 0, messages: { published: 0 }'],
  ['passed', WAITS, 'lost: 0'],
  ['unknown', WAITS, 'lost: 0, outage: "< 3s"'],
  ['unknown', WAITS, 'availability: { confirm_latency_p99: "< 1" }'],
  ['unknown', WAITS, 'any_of: [{ outage: "< 3s" }, { lost: 1 }]'],
  ['passed', WAITS, 'outage: "< 3s", accept: feature_flag_pause'],
  ['unknown', BUSY, EXACTLY_ONCE],
  ['passed', BUSY.replace('queue: jobs', '$&, dedupe: shared'), EXACTLY_ONCE],
])('check %# is %s', async (status, scenario, expectation) => {
  const { code, report } = await check(scenario, expectation);
  expect({ status: report.status, code }).toEqual({ status, code: status === 'passed' ? 0 : 1 });
});

test('an inconclusive check names its gap, and the line that accepts it', async () => {
  const { report } = await check(LASTING, 'lost: 0');
  expect(report.findings.map(({ gap }) => gap)).toEqual(['unknown_probe']);
  expect(report.accept).toBe('expect: { lost: 0, accept: unknown_probe }');
});

test('a gap that only an added fault meets leaves "survives" inconclusive', async () => {
  const sensors = `name: sensors
rabbitmq: "4.2"
nodes: [a, b]
net_ticktime: 4s
workloads:
  - { name: sensor, publish: { protocol: mqtt, topic: t, via: a, start: 1s, rate: 1/s, stop: 5s } }
  - { name: chart, consume: { protocol: mqtt, topic: t, via: a, qos: 0 } }
`;
  const { report } = await check(sensors, 'survives: any_node');
  expect(report.runs.map(({ verdict }) => verdict)).toEqual(['passed']);
  const kill = report.survival!.cells.find(({ fault, node }) => fault === 'kill' && node === 'b');
  expect(kill?.verdict).toBe('unknown');
});

test('a gap of an added fault is named in the findings and the Accept line', async () => {
  // The scenario names no version, which is a gap of the whole run and must not hide those of its cells.
  const retries = `name: retries
nodes: [a, b, c]
net_ticktime: 4s
cluster_partition_handling: pause_minority
policies: [{ name: ha, pattern: ^wait$, definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues:
  - { name: wait, declare_on: a, arguments: { x-message-ttl: 100, x-dead-letter-exchange: "", x-dead-letter-routing-key: jobs } }
  - { name: jobs, type: quorum, declare_on: a }
workloads:
  - { name: shop, publish: { routing_key: wait, via: [a, b, c], rate: 1/s, start: 1s, stop: 5s, confirms: true, republish_unconfirmed: true } }
  - { name: worker, consume: { queue: jobs, via: [a, b, c], prefetch: 5 } }
`;
  const { report } = await check(retries, 'survives: any_node, accept: [no_version, mnesia_split_brain]');
  expect(report.findings.flatMap(({ gap }) => gap ?? [])).toEqual(['messages_in_flight']);
  expect(report.accept).toContain('messages_in_flight');
});
