/** Promise: a stall is explained by what kept the client or the queue from working, and by nothing else. */
import { expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { findFix } from '../../../../sim/app/shared/find-fix.ts';
import { parse } from '../../../../sim/inputs/load.ts';
import { simulate } from '../../../simulation.ts';
import { simulateResult } from '../../../language/one-run.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';
import { nameHeadline } from '../../../../sim/output/words/headline-kinds.ts';

interface Case {
  readonly version: string;
  readonly type?: string;
  /** Further arguments of the queue. */
  readonly args?: string;
  readonly handling?: string;
  readonly publisher?: string;
  readonly consumer: string;
  readonly chaos?: readonly string[];
}

/** A publisher on rabbit2, a consumer, and a queue that was declared on rabbit1. */
function run(about: Case): RunResult {
  const {
    version,
    type = 'classic',
    args = '',
    handling = 'ignore',
    publisher = 'confirms: true',
    chaos = [],
  } = about;
  return simulateResult(`rabbitmq: "${version}"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: ${handling}
queues: [{ name: orders, declare_on: rabbit1, arguments: { x-queue-type: ${type}, ${args} } }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 10/s, stop: 80s, ${publisher} } }
  - { name: till, consume: { queue: orders, via: rabbit3, prefetch: 10, ${about.consumer} } }
${chaos.length === 0 ? '' : 'chaos:'}
${chaos.map((step) => `  - { ${step} }`).join('\n')}
`);
}

const listHazards = (result: RunResult, kind: string): readonly string[] =>
  summariseWaitCauses(result)
    .filter((each) => each.kind === kind)
    .map(({ hazard }) => hazard);

test.each([
  ['classic', 'partition: [[rabbit2], [rabbit1, rabbit3]]', 'autoheal'],
  ['stream', 'cut: [rabbit1, rabbit3]', 'pause_minority'],
])('%s queue: a frozen consumer is frozen, although nodes were apart before', (type, fault, handling) => {
  const chaos = [`at: 5s, ${fault}, for: 20s`, 'at: 60s, freeze_client: till'];
  const result = run({ version: '4.1', type, handling, consumer: 'start: 40s', chaos });
  expect(listHazards(result, 'not_consumed')).toEqual(['HAZ-56']);
});

test('a stream forgets a consumer when the link between the nodes is cut, before the nodes notice the cut', () => {
  const chaos = ['at: 5s, cut: [rabbit1, rabbit3], for: 20s'];
  const result = run({ version: '4.1', type: 'stream', handling: 'pause_minority', consumer: '', chaos });
  expect(listHazards(result, 'not_consumed')).toEqual(['HAZ4-Q-41']);
});

test('a consumer gets nothing because an alarm blocks its publisher, which uses no confirms', () => {
  const chaos = ['at: 30s, fill_memory: rabbit1, for: 20s'];
  const publisher = 'confirms: false';
  const result = run({ version: '4.3', publisher, consumer: '', chaos });
  expect(new Set(listHazards(result, 'long_wait'))).toEqual(new Set(['HAZ-55']));
});

test('messages that a delivery limit ends do not come repeatedly', () => {
  const consumer = 'fail: 100%, requeue: true, processing_time: 20ms';
  const { headline, answer } = run({ version: '4.3', type: 'quorum', args: 'x-delivery-limit: 3', consumer });
  expect(nameHeadline(headline)).toBe('dropped');
  expect(answer.why).toContain('delivery limit');
});

test('a consumer of a stream that the broker refused did not begin at its end', () => {
  const { answer } = run({ version: '4.3', type: 'stream', consumer: 'declare: { durable: true }' });
  expect(answer.why).toContain("received 'classic' but current is 'stream'");
});

test('a stream whose writer fell silent waits for net_ticktime, and has its majority', () => {
  const chaos = ['at: 30s, power_off: rabbit1'];
  const result = run({ version: '4.3', type: 'stream', consumer: '', chaos });
  expect(listHazards(result, 'long_wait')).toEqual(['HAZ4-Q-44']);
});

test('a queue that works on one side of a split is not down', () => {
  const chaos = [
    'at: 10s, cut: [rabbit1, rabbit2], for: 20s',
    'at: 50s, kill: rabbit1',
    'at: 60s, start: rabbit1',
  ];
  const result = run({
    version: '3.13',
    type: 'stream',
    publisher: 'start: 30s, confirms: true',
    consumer: 'start: 30s',
    chaos,
  });
  expect(listHazards(result, 'queue_down')).toEqual([]);
  expect(listHazards(result, 'partitioned')).toEqual(['HAZ-9']);
});

test('a queue that was deleted on one side of a split does not lack members', () => {
  const chaos = [
    'at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s',
    'at: 50s, amqp: { queue.delete: { queue: orders } }, via: rabbit2',
  ];
  const waitCauses = summariseWaitCauses(run({ version: '4.0', type: 'quorum', consumer: '', chaos }));
  expect(waitCauses.find(({ kind }) => kind === 'queue_down')?.cause).toContain('deleted on one side');
});

test('a publisher that was frozen and then sent everything has published everything', () => {
  const { headline } = run({
    version: '4.0',
    consumer: '',
    chaos: ['at: 30s, freeze_client: shop, for: 20s'],
  });
  expect(nameHeadline(headline)).toBe('long_wait');
});

test('a consumer that waits for the net tick and is then cancelled names the cut', () => {
  const chaos = ['at: 5s, cut: [rabbit1, rabbit3], for: 20s'];
  const waitCauses = summariseWaitCauses(run({ version: '4.0', handling: 'autoheal', consumer: '', chaos }));
  expect(waitCauses).toContainEqual(
    expect.objectContaining({
      clients: ['till'],
      hazard: 'HAZ-45',
      fault: { line: 11, time: 5 },
    }),
  );
});

test('a classic queue that some nodes still take for down is unreachable for their clients only', () => {
  const waitCauses = summariseWaitCauses(
    simulateResult(`nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: pause_minority
queues: [{ name: orders, declare_on: rabbit2 }]
workloads:
  - { name: till, consume: { queue: orders, via: rabbit2 } }
  - { name: shop, publish: { routing_key: orders, via: rabbit3, rate: 1/s, start: 40s, stop: 50s } }
chaos: [{ at: 5s, cut: [rabbit1, rabbit2], for: 20s }]
`),
  );
  expect(waitCauses[0]?.sentence).toBe('Queue "orders" is unavailable to clients of rabbit1 and rabbit3.');
});

const lostDisks = (nodes: string): string => `rabbitmq: "4.3"
nodes: [${nodes}]
queues: [{ name: orders }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 10/s, stop: 20s, confirms: true } }]
chaos:
  - { at: 10s, wipe_disk: [${nodes}] }
  - { at: 12s, start: [${nodes}] }
`;

test('several disks that are lost in one step are reported once', () => {
  expect(simulateResult(lostDisks('rabbit1, rabbit2')).answer.why).toBe(
    'rabbit1 and rabbit2 lost their disks. These messages in queue "orders" were in a data directory that was lost.',
  );
});

test('a single node that lost its disk gets the advice to have more nodes', () => {
  const [scenario] = parse(`name: single\n${lostDisks('rabbit1')}`);
  const { result } = findFix(scenario!, simulate(scenario!));
  expect(result.answer.do_this?.set).toContain('nodes=[rabbit1, rabbit2, rabbit3]');
});

test("a mirrored queue that is down on its leader's own node is not blamed on lost contact", () => {
  const waitCauses = summariseWaitCauses(
    simulateResult(`rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4, rabbit5]
links: [{ bandwidth: 20Mbit }]
policies:
  - name: mirrors
    pattern: "^ha[.]"
    definition: { ha-mode: all, ha-sync-mode: automatic, ha-promote-on-shutdown: always, ha-promote-on-failure: when-synced }
queues: [{ name: ha.a, durable: false, declare_on: rabbit5 }]
workloads: [{ name: house-1, consume: { protocol: amqp10, via: rabbit4, address: /amq/queue/ha.a } }]
seed: 2
chaos: [{ at: 10.35s, reset: [rabbit1, rabbit2] }]
`),
  );
  const rules = waitCauses.map(({ rule }) => rule);
  expect(rules).toContain('MIR-20');
  expect(rules).not.toContain('BRK-14');
});
