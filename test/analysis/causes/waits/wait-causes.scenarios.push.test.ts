/**
 * Promise: if something is stalled in a run, the verdict begins with it and gives the reason, even if no message is
 * lost.
 */
import { describe, expect, test } from 'vitest';
import { findFix } from '../../../../sim/app/shared/find-fix.ts';
import { parse } from '../../../../sim/inputs/load.ts';
import { simulate } from '../../../simulation.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';
import type { ScenarioRun } from '../../../../sim/output/scenario-run.ts';
import { nameHeadline } from '../../../../sim/output/words/headline-kinds.ts';

const three = 'nodes: [rabbit1, rabbit2, rabbit3]\n';
const orders = 'queues: [{ name: orders, type: quorum }]\n';

function run(text: string): ScenarioRun {
  const [scenario] = parse(`name: x\n${text}`);
  return simulate(scenario!);
}

function simulateResult(text: string): ScenarioRun['result'] {
  return run(text).result;
}

/** The stalls of a run, the worst first, each as `kind hazard cause`. */
function waitCauses(text: string): readonly string[] {
  return summariseWaitCauses(simulateResult(text)).map(({ kind, hazard, cause }) =>
    [kind, hazard, cause].join(' '),
  );
}

test('a stopped node that is frozen for a while is still down because it was stopped', () => {
  const stopped = `nodes: [rabbit1]\nsettle: 60s\nchaos:\n  - { at: 5s, rabbitmqctl: stop_app, on: rabbit1 }\n`;
  const [plain] = summariseWaitCauses(simulateResult(stopped));
  const [frozen] = summariseWaitCauses(
    simulateResult(`${stopped}  - { at: 10s, for: 3s, freeze: rabbit1 }\n`),
  );
  expect(frozen).toMatchObject({
    kind: 'cluster_down',
    from: plain!.from,
    cause: plain!.cause,
    fault: { line: 5 },
  });
});

describe('clients', () => {
  test('a client that the broker always disconnects is reported with the reason of the broker', () => {
    const text = `rabbitmq: "4.3"\n${three}${orders}workloads:
  - { name: shop, publish: { routing_key: orders, rate: 5/s, stop: 30s, confirms: true } }
  - { name: worker, consume: { queue: pidbox, declare: { durable: false, auto_delete: true } } }\n`;
    expect(waitCauses(text)).toEqual([
      expect.stringMatching(
        /^not_consumed  rabbit1 closed the connection of "worker" \(541 .*transient_nonexcl_queues/,
      ),
    ]);
    expect(run(text).story.map(({ sentence }) => sentence)).toContainEqual(
      expect.stringMatching(/^Client "worker" is disconnected from rabbit1: INTERNAL_ERROR/),
    );
  });

  test('numbered clients without their queues are reported with the names of the queues', () => {
    const found = summariseWaitCauses(
      simulateResult(`rabbitmq: "4.3"\n${three}workloads:
  - { name: worker, count: 2, consume: { queue: "worker-{n}.pidbox", declare: { durable: false } } }
settle: 60s\n`),
    );
    expect(found).toMatchObject([
      {
        sentence:
          'Consumer "worker" was never able to consume from queues "worker-1.pidbox" and "worker-2.pidbox".',
        queues: ['worker-1.pidbox', 'worker-2.pidbox'],
      },
    ]);
  });

  test.each([
    ['durable: true', ['queue_master_locator']],
    // Without auto_delete, it could become a quorum queue, which needs neither setting.
    ['durable: false, auto_delete: true', ['transient_nonexcl_queues', 'queue_master_locator']],
  ])(
    'a client that declares a deprecated queue gets the settings that permit the queue (%s)',
    (durable, features) => {
      const [scenario] = parse(`name: x\nrabbitmq: "4.3"\n${three}workloads:
  - name: worker
    consume: { queue: pidbox, declare: { ${durable}, arguments: { x-queue-master-locator: random } } }
settle: 60s\n`);
      const { set } = findFix(scenario!, simulate(scenario!)).result.answer.do_this!;
      expect(set?.toSorted()).toEqual(
        features.map((feature) => `config.deprecated_features.permit.${feature}=true`).toSorted(),
      );
    },
  );

  test('a publisher behind a leader without a majority is explained by the election of another leader', () => {
    const text = `rabbitmq: "4.3"\n${three}
queues: [{ name: orders, type: quorum, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 10/s, stop: 60s, confirms: true } }
chaos:
  - { at: 10s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 30s }\n`;
    expect(waitCauses(text)).toEqual([
      expect.stringMatching(
        /^long_wait HAZ-59 rabbit1 kept acting as the leader of queue "orders" without a quorum/,
      ),
    ]);
  });

  test('a publisher to a queue without a majority waits until the majority is back', () => {
    const found = summariseWaitCauses(
      simulateResult(`rabbitmq: "3.12"\n${three}
queues: [{ name: orders, type: quorum, declare_on: rabbit1 }]
workloads:
  - { name: bus, publish: { routing_key: orders, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, stop: 90s, confirms: true } }
chaos:
  - { at: 20s, kill: rabbit1 }
  - { at: 30s, kill: rabbit2 }
  - { at: 60s, start: rabbit2 }
`),
    );
    const [wait] = found;
    expect(wait).toMatchObject({ clients: ['bus'], hazard: 'HAZ-62' });
    expect(wait!.from).toBeCloseTo(30, 0);
    expect(wait!.until).toBeGreaterThan(60);
    expect(wait!.until).toBeLessThan(75);
  });

  test('no client waits in a run without trouble', () => {
    const text = `${three}queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 0.05/s, stop: 90s, confirms: true } }
  - { name: till, consume: { queue: orders } }\n`;
    expect(waitCauses(text)).toEqual([]);
  });
});

describe('a cluster', () => {
  test('a cluster stays down while only one of its three nodes has started again', () => {
    const found = waitCauses(`rabbitmq: "4.3"\n${three}${orders}workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, stop: 60s, confirms: true } }
chaos:
  - { at: 20s, kill: [rabbit1, rabbit2, rabbit3] }
  - { at: 30s, start: rabbit1 }\n`);
    expect(found[0]).toMatch(/^cluster_down HAZ4-16 rabbit1 gave up waiting for a majority/);
  });

  test('the first node founds a new cluster after the loss of its disk, other nodes join again (KB-64)', () => {
    const after = (node: string): readonly string[] =>
      waitCauses(`rabbitmq: "4.3"\n${three}config: { cluster_formation.peer_discovery_backend: k8s }
chaos:
  - { at: 20s, wipe_disk: ${node} }
  - { at: 30s, start: ${node} }
settle: 60s\n`);
    expect(after('rabbit1')).toEqual([
      expect.stringMatching(/^cluster_split HAZ4-24 rabbit1 booted with an empty disk/),
    ]);
    expect(after('rabbit2')).toEqual([]);
  });

  test('a cluster under ignore stays split after a partition, and under pause_minority it does not', () => {
    const after = (strategy: string): readonly string[] =>
      waitCauses(`${three}net_ticktime: 5s
cluster_partition_handling: ${strategy}
queues: [{ name: orders, declare_on: rabbit1 }]
policies: [{ name: all, pattern: ".*", definition: { ha-mode: all } }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 10/s, stop: 60s, confirms: true } }
chaos: [{ at: 10s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 30s }]\n`);
    expect(after('ignore')[0]).toMatch(/^cluster_split HAZ-10 /);
    expect(after('pause_minority').join('\n')).not.toContain('split');
  });
});

test('an upgrade to Khepri keeps waiting for nodes that are stopped (U-28)', () => {
  const found = waitCauses(`rabbitmq: "4.2"\nmetadata_store: mnesia\n${three}chaos:
  - { at: 5s, rabbitmqctl: stop, on: rabbit2 }
  - { at: 10s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 20s, upgrade: rabbit1, to: "4.3" }
settle: 90s\n`);
  expect(found.join()).toMatch(/rabbit1 cannot start: the migration to Khepri requires all cluster nodes/);
});

test.each(['kill', 'freeze', 'power_off'])(
  'a queue whose only node is down by %s is unreachable',
  (fault) => {
    const { causeSentences } = run(`${three}queues: [{ name: jobs, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: rabbit1, messages: 20, rate: 10/s, confirms: true } }
chaos: [{ at: 10s, ${fault}: rabbit1 }]
settle: 120s\n`);
    expect(causeSentences[0]).toMatch(/^Queue "jobs" exists only on rabbit1, which is still unreachable/);
  },
);

test('a queue without a majority is stalled from the end of its last majority, although its leader runs', () => {
  const found = summariseWaitCauses(
    simulateResult(`rabbitmq: "4.3"\n${three}
queues: [{ name: orders, type: quorum, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 5/s, stop: 60s, confirms: true } }
chaos:
  - { at: 10s, kill: rabbit2 }
  - { at: 30s, kill: rabbit3 }
settle: 30s\n`),
  );
  expect(found).toContainEqual(expect.objectContaining({ kind: 'queue_down', from: 30 }));
});

test('messages that fill a disk block publishers for good', () => {
  const result = simulateResult(`rabbitmq: "4.3"\nnodes: [rabbit1]
disks: { rabbit1: { free: 30MB } }
config: { disk_free_limit.absolute: 10MB }
queues: [{ name: events, type: stream }]
workloads:
  - { name: sensors, publish: { routing_key: events, rate: 100/s, body: 10kB, stop: 60s, confirms: true } }\n`);
  const { headline } = result;
  const found = summariseWaitCauses(result);
  expect(nameHeadline(headline)).toBe('not_published');
  expect(found[0]).toMatchObject({ until: null, hazard: 'HAZ-55' });
});

test('messages that a shovel moved and no binding takes are lost at the exchange, not by the shovel', () => {
  const { causes } = simulateResult(`rabbitmq: "4.0"
nodes: { blue: { cluster: blue }, green: { cluster: green } }
exchanges: [{ name: deliver, type: topic, cluster: [blue, green] }]
queues:
  - { name: delay, type: quorum, cluster: [blue, green], arguments: { x-message-ttl: 10000, x-dead-letter-exchange: deliver } }
  - { name: reminders, type: quorum, cluster: [blue, green] }
bindings: [{ source: deliver, destination: reminders, routing_key: reminder, cluster: [blue, green] }]
chaos:
  - at: 5s
    rabbitmqctl: >-
      set_parameter shovel move '{"src-uri": "amqp://", "src-queue": "delay", "dest-uri": "amqp://green", "dest-queue": "delay"}'
    on: blue
workloads: [{ name: crm, publish: { routing_key: delay, via: blue, rate: 20/s, messages: 20, confirms: true } }]
settle: 30s\n`);
  expect(causes.map(({ hazard }) => hazard)).toEqual(['HAZ-27']);
});

test('a node that starts again while its cluster forgets it keeps its messages', () => {
  const { causes, messages } = simulateResult(`rabbitmq: "4.3"
nodes: [rabbit1, rabbit2]
net_ticktime: 3s
exchanges: [{ name: again, type: fanout }]
queues: [{ name: orders, type: quorum, arguments: { x-dead-letter-exchange: again, x-dead-letter-strategy: at-least-once, x-overflow: reject-publish } }]
bindings: [{ source: again, destination: orders }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 2/s, confirms: true, expiration: 6s } }]
chaos:
  - { at: 5s, rabbitmqctl: stop_app }
  - { at: 6s, rabbitmqctl: start_app }
  - { at: 6600ms, partition: [[rabbit1], [rabbit2]], for: 11200ms }
  - { at: 7s, rabbitmqctl: forget_cluster_node rabbit@rabbit1, on: rabbit2 }\n`);
  expect(causes.map(({ hazard }) => hazard)).not.toContain('unexplained');
  expect(messages.confirmed_lost).toBe(0);
});

test('a run goes on after a forgotten node returned and leads its streams alone', () => {
  const { verdict } = simulateResult(`rabbitmq: "4.3"
nodes: [rabbit1, rabbit2]
queues: [{ name: readings, type: stream }]
chaos:
  - { at: 15400ms, kill: rabbit1 }
  - { at: 15900ms, rabbitmqctl: forget_cluster_node rabbit@rabbit1, on: rabbit2 }
  - { at: 40s, start: rabbit1 }\n`);
  expect(verdict).toBe('passed');
});
