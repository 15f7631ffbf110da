/** Promise: a part of a wait names the event that freed the work, and the fault that had held it up. */
import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

/** The kind of each part, and the time of its fault. */
function listParts(service: string, text: string): readonly string[] {
  const { parts } = simulateResult(text).answer.problems.find(({ key }) => key === `wait:${service}`)!;
  return parts!.map(({ kind, fault }) => `${kind} ${fault?.time}`);
}

const MIRRORED = `rabbitmq: "3.13"
nodes: [oak, elm, ash]
net_ticktime: 8s
queues: [{ name: orders, declare_on: oak }]
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all } }]`;

test('a net tick timeout belongs to the fault that started its timer', () => {
  const parts = listParts(
    'packer',
    `${MIRRORED}
workloads:
  - { name: till, publish: { routing_key: orders, via: elm, rate: 1/s, stop: 30s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: elm } }
chaos:
  - { at: 11s, partition: [oak], for: 12s }
  - { at: 18s, kill: oak, for: 8s }`,
  );
  expect(parts[0]).toBe('net_tick_timeout 11');
});

test('a later fault does not take over the wait before it, even from the same line', () => {
  const parts = listParts(
    'packer',
    `rabbitmq: "4.2"
nodes: [oak, elm, ash]
queues: [{ name: orders, type: quorum, declare_on: oak }]
workloads:
  - { name: till, publish: { routing_key: orders, via: elm, rate: 1/s, stop: 60s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: oak } }
chaos: [{ at: 10s, partition: [oak], for: 30s }, { at: 50s, kill: [elm, ash] }]`,
  );
  expect(parts.slice(-2)).toEqual(['obstacle 10', 'run_ended 50']);
});

test('a split-brain explains a wait that a restart of the consumer ends', () => {
  const parts = listParts(
    'packer',
    `${MIRRORED}
workloads:
  - { name: till, publish: { routing_key: orders, via: elm, rate: 1/s, stop: 60s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: [oak, elm] } }
chaos: [{ at: 5s, partition: [oak] }, { at: 40s, kill_client: packer }]`,
  );
  expect(parts.at(-1)).toBe('obstacle 5');
});

test('a boot with Khepri waits for the partition that hides its majority', () => {
  const parts = listParts(
    'till',
    `rabbitmq: "4.2"
nodes: [oak, elm]
queues: [{ name: orders, declare_on: elm }]
workloads: [{ name: till, publish: { routing_key: orders, via: elm, rate: 1/s, stop: 60s, confirms: true } }]
chaos: [{ at: 10s, kill: elm, for: 8s }, { at: 12s, partition: [oak], for: 28s }]`,
  );
  expect(parts.slice(0, 2)).toEqual(['node_started 10', 'boot_peer_reached 12']);
});

test('a boot that fails is not said to have finished', () => {
  const parts = listParts(
    'till',
    `rabbitmq: "3.13"
nodes: [oak, elm]
queues: [{ name: orders, declare_on: oak }]
workloads: [{ name: till, publish: { routing_key: orders, via: [elm, oak], rate: 1/s, stop: 6m, confirms: true } }]
chaos:
  - { at: 5s, rabbitmqctl: stop_app, on: oak }
  - { at: 10s, power_off: elm }
  - { at: 15s, rabbitmqctl: start_app, on: oak }`,
  );
  expect(parts.join()).not.toContain('node_booted');
});

test('the end of a partition ends no part if the consumer never recovers from it', () => {
  const parts = listParts(
    'packer',
    `rabbitmq: "3.10"
nodes: [mq1, mq2, mq3]
net_ticktime: 20s
queues: [{ name: orders, declare_on: mq1 }]
workloads:
  - { name: till, publish: { routing_key: orders, via: mq1, rate: 2/s, stop: 70s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: mq2, consumer_cancel_notify: false } }
chaos: [{ at: 10s, partition: [mq1], for: 26s }]`,
  );
  expect(parts).toEqual(['obstacle 10', expect.stringContaining('run_ended')]);
});

test('a blocked connection that closes ends no part while its alarm lasts', () => {
  const parts = listParts(
    'till',
    `rabbitmq: "3.13"
nodes: [oak, elm]
queues: [{ name: orders, declare_on: oak }]
workloads: [{ name: till, publish: { routing_key: orders, via: [elm, oak], rate: 1/s, stop: 60s, confirms: true } }]
chaos: [{ at: 5s, fill_memory: oak, for: 40s }, { at: 20s, kill: elm }]`,
  );
  expect(parts).toEqual(['obstacle 5', 'alarm_cleared 5']);
});

test('a lost quorum names the freeze of a member that votes before the end of its boot', () => {
  const parts = listParts(
    'till',
    `rabbitmq: "3.13"
nodes: [oak, elm]
cluster_partition_handling: pause_minority
queues: [{ name: orders, type: quorum, declare_on: oak }]
workloads: [{ name: till, publish: { routing_key: orders, via: [elm, oak], rate: 2/s, stop: 60s, confirms: true } }]
chaos:
  - { at: 8s, power_off: oak, for: 4s }
  - { at: 17s, freeze: elm, for: 30s }`,
  );
  expect(parts).toContain('node_thawed 17');
});
