// Promise: a fault is idle if no message is queued, in flight or due on what it hits, whatever else happens in the run.
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';

const publish = (name: string, queue: string, more: string): string =>
  `{ name: ${name}, publish: { routing_key: ${queue}, rate: 1/s, confirms: true, ${more} } }`;
const SHOP = publish('shop', 'jobs', 'via: mq1, stop: 30s');
const WORKER = '{ name: worker, consume: { queue: jobs, via: mq1 } }';
const EARLY = publish('shop', 'jobs', 'via: mq1, stop: 5s, persistent: false');
const LATE = publish('late', 'jobs', 'via: mq1, start: 60s, stop: 65s');
const SERVICE = '{ name: stage, service: { queue: jobs, via: mq1, publish: { routing_key: mail } } }';
const MAILER = '{ name: mailer, consume: { queue: mail, via: mq2 } }';

interface IdleCase {
  readonly workloads?: readonly string[];
  /** Each step gets a line of its own. */
  readonly chaos: readonly string[];
  readonly more?: string;
}

/** For each cell of the matrix, the indexes of the idle steps. Queue `jobs` is on mq1, and `mail` on mq2. */
function listIdleSteps({
  workloads = [SHOP, WORKER],
  chaos,
  more = '',
}: IdleCase): readonly (readonly number[])[] {
  const text = `chaos:
${chaos.map((step) => `  - { ${step} }`).join('\n')}
name: idle
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues:
  - { name: jobs, declare_on: mq1 }
  - { name: mail, declare_on: mq2 }
  - { name: prices, declare_on: mq1, arguments: { x-message-ttl: 500 } }
workloads: [${workloads.join(', ')}]
${more}`;
  return parse(text).map((scenario) =>
    simulate(scenario).result.proof.gaps.flatMap(({ kind, line }) =>
      kind === 'idle_fault' ? line! - 2 : [],
    ),
  );
}

const kill = (node: string, seconds = 10): string => `at: ${seconds}s, kill: ${node}, for: 2s`;
const viaProxy = (servers: string): IdleCase => ({
  workloads: [SHOP, WORKER].map((each) => each.replace('mq1', 'lb')),
  chaos: [kill('mq3')],
  more: `proxies: [{ name: lb, servers: [${servers}] }]`,
});

test.each<[string, IdleCase]>([
  [
    'on an unused node, although another queue drops messages',
    { workloads: [SHOP, WORKER, publish('feed', 'prices', 'via: mq1, stop: 30s')], chaos: [kill('mq3')] },
  ],
  ['on a node that the proxy does not serve', viaProxy('mq1')],
  [
    'on a node whose only queue and consumer get no message',
    { workloads: [SHOP, WORKER, MAILER], chaos: [kill('mq2')] },
  ],
  ['on the disk of an unused node', { chaos: ['at: 10s, slow_disk: { node: mq3, fsync: 1s }, for: 5s'] }],
  [
    'on a consumer without messages',
    { workloads: [SHOP, WORKER, MAILER], chaos: ['at: 10s, kill_client: mailer'] },
  ],
  ['in a pause between two publishers', { workloads: [EARLY, LATE, WORKER], chaos: [kill('mq1', 20)] }],
  [
    'behind a service, in such a pause',
    { workloads: [EARLY, LATE, SERVICE, MAILER], chaos: [kill('mq2', 20)] },
  ],
])('a fault is idle %s', (_, idle) => {
  expect(listIdleSteps(idle)).toEqual([[0]]);
});

test.each<[string, IdleCase]>([
  ['on a node that the proxy passes a client to', viaProxy('mq3, mq1')],
  [
    'on a node that a client may pick at random',
    {
      workloads: [SHOP, WORKER.replace('via: mq1', 'via: [mq1, mq2, mq3], client: java')],
      chaos: [kill('mq3'), kill('mq2', 20)],
    },
  ],
  ['in a pause, while messages wait', { workloads: [EARLY, LATE], chaos: [kill('mq1', 20)] }],
  [
    'in a pause, while a consumer works off a backlog',
    { workloads: [EARLY, LATE, WORKER.replace('mq1', 'mq1, processing_time: 6s')], chaos: [kill('mq1', 20)] },
  ],
  [
    'if its node is still booting when the traffic resumes',
    { workloads: [EARLY, LATE, WORKER], chaos: [kill('mq1', 57)] },
  ],
  [
    'behind a service, between two messages of slow traffic',
    {
      workloads: [publish('shop', 'jobs', 'via: mq1, stop: 200s').replace('1/s', '1/min'), SERVICE, MAILER],
      chaos: [kill('mq2', 80)],
    },
  ],
  ['on an unused node whose alarm blocks a publisher', { chaos: ['at: 2s, fill_memory: mq3', kill('mq3')] }],
  ['on an unused node, together with a used one', { chaos: [kill('mq1'), kill('mq3', 11)] }],
  ['in a sweep over all nodes', { chaos: [kill('mq1', 5), kill('mq2', 15), kill('mq3', 25)] }],
  [
    'on a disconnected publisher with an outbox',
    {
      workloads: [publish('shop', 'jobs', 'via: mq1, stop: 30s, buffer: outbox'), WORKER],
      chaos: ['at: 5s, kill: mq1, for: 15s', 'at: 15s, kill_client: shop'],
    },
  ],
])('a fault is not idle %s', (_, sound) => {
  expect(listIdleSteps(sound)).toEqual([[]]);
});

test('a sweep excuses neither a part of the nodes, nor a step after the traffic', () => {
  expect(listIdleSteps({ chaos: [kill('mq1', 5), kill('mq3', 25)] })).toEqual([[1]]);
  expect(listIdleSteps({ chaos: [kill('mq1', 5), kill('mq2', 15), kill('mq3', 50)] })).toEqual([[2]]);
});

test('a matrix is a sweep if it names all nodes', () => {
  const sweep = (nodes: string) =>
    listIdleSteps({ chaos: [kill('mq1')], more: `matrix: { chaos.0.kill: [${nodes}] }` });
  expect(sweep('mq1, mq2, mq3')).toEqual([[], [], []]);
  expect(sweep('mq1, mq3')).toEqual([[], [0]]);
});

test('stopping a new node so that it can join is no fault, but stopping it afterwards is', () => {
  const [scenario] = parse(`chaos:
  - { at: 2s, rabbitmqctl: stop_app, on: mq2 }
  - { at: 5s, rabbitmqctl: join_cluster rabbit@mq1, on: mq2 }
  - { at: 8s, rabbitmqctl: start_app, on: mq2 }
  - { at: 20s, rabbitmqctl: stop_app, on: mq2 }
  - { at: 25s, rabbitmqctl: start_app, on: mq2 }
name: idle
rabbitmq: "3.13"
nodes: { mq1: {}, mq2: { clustered: false } }
queues: [{ name: jobs, declare_on: mq1 }]
workloads: [${SHOP}, ${WORKER}]`);
  const { gaps } = simulate(scenario!).result.proof;
  expect(gaps.flatMap(({ kind, line }) => (kind === 'idle_fault' ? line! - 2 : []))).toEqual([3]);
});
