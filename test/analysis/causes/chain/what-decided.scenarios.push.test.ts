// Promise: "Why" names what decided the outcome, and not something else that happened meanwhile.
import { expect, test } from 'vitest';
import { loadText, simulate } from '../../../simulation.ts';

const answer = (text: string) => simulate(loadText('quarry.yaml', `name: quarry\n${text}`)[0]!).result.answer;
const findProblem = (text: string, key: string) => answer(text).problems.find((each) => each.key === key)!;

test('messages that miss a queue which was declared again lack its binding', () => {
  const { chain } = answer(`nodes: [oak]
exchanges: [{ name: sales, type: fanout }]
queues: [{ name: orders }, { name: archive }]
bindings: [{ source: sales, destination: orders }, { source: sales, destination: archive }]
workloads:
  - { name: till, publish: { exchange: sales, rate: 1/s, stop: 20s, confirms: true } }
  - { name: packer, consume: { queue: orders, declare: { durable: true } } }
chaos: [{ at: 5s, amqp: { queue.delete: { queue: orders } }, via: oak }]`);
  expect(chain!.links.at(-1)!.text).toContain('"orders" was declared again without its binding');
});

test('the pause of a node that was already out of reach is no cause of nacks', () => {
  const { problems } = answer(`rabbitmq: "3.12"
nodes: [oak, elm, ash]
cluster_partition_handling: pause_minority
net_ticktime: 8s
queues: [{ name: orders, declare_on: ash }]
workloads: [{ name: till, publish: { routing_key: orders, via: oak, rate: 1/s, stop: 60s, confirms: true } }]
chaos: [{ at: 5s, partition: [ash], for: 70s }]`);
  const { causes } = problems.find(({ kind }) => kind === 'nacked')!;
  expect(causes.map(({ kind }) => kind)).toEqual(['found_home_out_of_reach']);
});

test('a wait for the messages of a dead connection says how few they were', () => {
  const { parts } = findProblem(
    `nodes: [oak]
queues: [{ name: orders }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 1/s, stop: 20s, confirms: true } }
  - { name: packer, consume: { queue: orders, prefetch: 3, reconnect: 5s } }
chaos: [{ at: 5s, half_open: packer }]`,
    'wait:packer',
  );
  expect(parts!.at(-1)!.text).toContain('Only 3 messages were outstanding');
});

test('a failed attempt to connect ends no part of a wait in a split-brain', () => {
  const { parts } = findProblem(
    `rabbitmq: "3.12"
nodes: [pit1, pit2, pit3]
cluster_partition_handling: autoheal
net_ticktime: 16s
queues:
  - { name: loads, declare_on: pit1 }
policies:
  - { name: ha, pattern: ^loads$, definition: { ha-mode: all, ha-sync-mode: automatic } }
workloads:
  - name: weighbridge
    publish: { routing_key: loads, via: [pit1, pit2], rate: 2/s, stop: 120s, confirms: true }
  - { name: invoicer, consume: { queue: loads, via: [pit2, pit3], ack: auto, processing_time: 900ms } }
chaos:
  - { at: 20s, partition: [pit1], for: 40s }
  - { at: 100s, restart_client: invoicer, grace: 0s, downtime: 12s }`,
    'wait:invoicer',
  );
  expect(parts!.map(({ kind }) => kind)).toEqual(['partition_ended', 'autoheal_restart']);
});

test('a failed attempt to connect ends a part if the work resumes with it', () => {
  const { parts } = findProblem(
    `rabbitmq: "3.10"
seed: 7
nodes: [oak, elm, ash]
net_ticktime: 5s
queues: [{ name: orders, declare_on: ash }]
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all } }]
workloads:
  - { name: till, publish: { routing_key: orders, via: oak, rate: 1/s, stop: 40s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: oak, ack: auto } }
chaos: [{ at: 10s, cut: [oak, ash], for: 30s }]`,
    'wait:packer',
  );
  expect(parts!.map(({ kind }) => kind)).toEqual(['net_tick_timeout', 'net_setup_timeout']);
});
