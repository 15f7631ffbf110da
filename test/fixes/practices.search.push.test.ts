// Incidents for which the usual advice is known. Each figure of its two tables is repeated from its command.
import { expect, test } from 'vitest';
import { checkSteps } from '../../bench/checker/check-steps.ts';
import { adviseWithCommands, createCommandRunner } from '../../bench/checker/commands.ts';
import { loadText, simulate } from '../simulation.ts';
import type { RemedyOptions } from '../../sim/commands/with-remedies.ts';

function advise(text: string, options: RemedyOptions = {}) {
  const scenario = loadText('practice.yaml', `name: practice\n${text}`)[0]!;
  const usual = { goal: 'damage', variationsMax: 2 } as const;
  const { answer } = adviseWithCommands(scenario, simulate(scenario), { ...usual, ...options }).result;
  expect(checkSteps(answer, createCommandRunner(scenario))).toEqual([]);
  const advice = answer.do_this!;
  const { set = [], step_table: table } = advice;
  const runs = table?.rows.map(({ run }) => run!.scorecard) ?? [];
  // It is safe to stop after any step.
  expect(runs.filter(({ lost }) => lost > table!.as_written.scorecard.lost)).toEqual([]);
  return { ...advice, set, paths: set.map((change) => change.split('=')[0]!), fixed: runs.at(-1)! };
}

test('a publisher that times out on an isolated node moves on, and gets no longer timeout', () => {
  const { paths, fixed } = advise(`rabbitmq: "4.2"
nodes: [n1, n2, n3]
queues: [{ name: berths, type: quorum, declare_on: n1 }]
workloads:
  - { name: quay, publish: { routing_key: berths, via: [n1, n2, n3], rate: 2/s, stop: 70s, confirms: true, republish_unconfirmed: true, confirm_timeout: 10s, buffer: 500 } }
  - { name: pilot, consume: { queue: berths, via: [n2, n3, n1], prefetch: 10, processing_time: 50ms } }
chaos: [{ at: 5s, partition: [n1], for: 60s }]`);
  expect(paths).toContain('workloads.quay.publish.watchdog');
  expect(paths).not.toContain('workloads.pilot.consume.prefetch');
  expect(fixed.outage.seconds).toBeLessThan(30);
});

test('all mirrored queues of a path are converted together', () => {
  const { paths } = advise(`rabbitmq: "3.13"
nodes: [n1, n2, n3]
cluster_partition_handling: autoheal
net_ticktime: 12s
policies: [{ name: ha, pattern: ".*", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: dough, declare_on: n2 }, { name: loaves, declare_on: n3 }]
workloads:
  - { name: till, publish: { via: [n1, n2, n3], routing_key: dough, rate: 1/s, stop: 45s, confirms: true } }
  - { name: oven, service: { via: [n2, n3, n1], queue: dough, prefetch: 10, publish: { routing_key: loaves, confirms: true } } }
  - { name: shelf, consume: { via: [n3, n2, n1], queue: loaves, prefetch: 10 } }
chaos: [{ at: 5s, partition: [n1], for: 35s }]`);
  expect(paths).toEqual(expect.arrayContaining(['queues.dough.type', 'queues.loaves.type']));
});

test('every client gets the same heartbeat against a dead node, and no consumer a watchdog', () => {
  const { set, paths, fixed } = advise(`rabbitmq: "4.2"
nodes: [n1, n2, n3]
queues: [{ name: chores, type: quorum, declare_on: n3 }]
workloads:
  - { name: desk, publish: { routing_key: chores, via: [n2, n3, n1], rate: 1/s, stop: 200s, confirms: true, buffer: outbox, heartbeat: 60s } }
  - { name: porter, consume: { queue: chores, via: [n1, n2, n3], prefetch: 10, heartbeat: 60s } }
chaos: [{ at: 5s, power_off: n1 }]`);
  expect(set).toEqual(
    expect.arrayContaining([
      'workloads.desk.publish.heartbeat=10s',
      'workloads.porter.consume.heartbeat=10s',
    ]),
  );
  expect(paths).not.toContain('workloads.porter.consume.watchdog');
  expect(fixed.outage.seconds).toBeLessThanOrEqual(30);
});

test("a shorter heartbeat comes before a proxy's longer idle timeout", () => {
  const { paths, fixed } = advise(`rabbitmq: "3.13"
nodes: [n1]
config: { heartbeat: 400 }
queues: [{ name: letters }]
proxies: [{ name: lb, options: [timeout client 50s, timeout server 50s] }]
workloads:
  - { name: form, publish: { client: java, routing_key: letters, via: lb, rate: 0.019/s, stop: 15m, heartbeat: 400s } }
  - { name: courier, consume: { client: java, queue: letters, via: lb, heartbeat: 400s } }`);
  expect(paths.join()).toContain('heartbeat');
  expect(paths).not.toContain('proxies.lb.options');
  expect(fixed).toMatchObject({ lost: 0, refused: 0 });
});

test('a queue that vanishes with its emptyDir gets persistent volumes, and no mandatory flag', () => {
  const { paths, fixed } = advise(`rabbitmq: "3.13"
nodes: { kind: StatefulSet, replicas: 3, volumes: emptyDir, podManagementPolicy: Parallel }
queues: [{ name: forms }]
workloads:
  - { name: counter, publish: { client: java, routing_key: forms, rate: 1/s, stop: 70s } }
  - { name: filer, consume: { queue: forms, prefetch: 10 } }
chaos: [{ at: 10s, kubectl: delete pod --all }]`);
  expect(paths[0]).toBe('nodes.volumes');
  expect(paths).not.toContain('workloads.counter.publish.mandatory');
  expect(fixed.lost).toBe(0);
});

test('a StatefulSet that is stuck under OrderedReady is recreated, without loss', () => {
  const { first_step: plan } = advise(`rabbitmq: "3.8"
nodes: { kind: StatefulSet, operator: "1.4", replicas: 3 }
queues: [{ name: parcels, type: quorum }]
workloads:
  - { name: gate, publish: { routing_key: parcels, rate: 1/s, stop: 20s, confirms: true } }
  - { name: sorter, consume: { queue: parcels, prefetch: 10 } }
chaos: [{ at: 10s, kubectl: delete pod --all }]`);
  expect(plan).toMatchObject({ lost: 0, steps: [{ move: 'recreate_stateful_set' }] });
});

test("a stream's reader only gets a stored offset", () => {
  const { paths } = advise(`rabbitmq: "4.2"
nodes: [n1, n2, n3]
queues: [{ name: ticks, type: stream }]
workloads:
  - { name: clock, publish: { routing_key: ticks, via: [n1, n2, n3], rate: 10/s, stop: 10s, confirms: true } }
  - { name: scribe, consume: { queue: ticks, via: [n1, n2, n3], prefetch: 10, processing_time: 200ms } }
chaos: [{ at: 12s, kill: n1, for: 10s }]`);
  expect(paths).toEqual(['workloads.scribe.consume.track_offset']);
});

test('poison messages in the advised dead-letter queue are no remaining damage, and can be replayed', () => {
  const {
    claims = [],
    caveats,
    fixed,
  } = advise(`rabbitmq: "4.2"
nodes: [n1]
queues: [{ name: bills, type: quorum }]
workloads:
  - { name: desk, publish: { routing_key: bills, rate: 5/s, stop: 10s, confirms: true } }
  - { name: clerk, consume: { queue: bills, prefetch: 20, processing_time: 20ms, poison: 10% } }`);
  expect(fixed.dropped).toBe(0);
  expect(claims.filter(({ kind }) => kind === 'remains')).toEqual([]);
  expect(caveats).toEqual([expect.stringContaining('shovel')]);
});

test("late acknowledgement in Celery comes with the framework's second key", () => {
  const { paths } = advise(`rabbitmq: "4.2"
nodes: [n1]
queues: [{ name: prints }]
workloads:
  - { name: booth, publish: { client: celery, routing_key: prints, rate: 2/s, stop: 10s } }
  - { name: lab, consume: { client: celery, queue: prints, processing_time: 1500ms } }
chaos: [{ at: 5s, crash: lab, for: 5s }]`);
  const keys = ['task_acks_late', 'task_reject_on_worker_lost'];
  expect(paths).toEqual(expect.arrayContaining(keys.map((key) => `workloads.lab.consume.settings.${key}`)));
});

test('a service that acknowledges last also has its output confirmed', () => {
  const { set } = advise(
    `rabbitmq: "3.13"
nodes: [n1]
queues: [{ name: logs }, { name: planks }]
workloads:
  - { name: forest, publish: { routing_key: logs, rate: 4/s, stop: 10s, confirms: true } }
  - { name: saw, service: { queue: logs, ack: auto, concurrency: 8, processing_time: 700ms, publish: { routing_key: planks } } }
  - { name: joiner, consume: { queue: planks, prefetch: 50 } }
chaos: [{ at: 5s, crash: saw, for: 5s }]`,
    { goal: 'hardening' },
  );
  expect(set).toEqual(
    expect.arrayContaining([
      'workloads.saw.service.ack=manual',
      'workloads.saw.service.publish.confirms=true',
    ]),
  );
});
