// The page of a live cluster and the steps that it sends.
import type { Socket } from 'node:net';
import { connect } from 'amqplib';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { LiveCluster } from '../../../sim/tools/serve/live-cluster.ts';
import { ControlServer } from '../../../sim/tools/serve/live/control-server.ts';
import { LiveWatch } from '../../../sim/tools/serve/live/live-watch.ts';
import { isFromHere } from '../../../sim/tools/serve/live/http.ts';
import type { LiveState } from '../../../sim/tools/serve/live/live-state.ts';
import { servedCluster } from './cluster-served.ts';
import { serve } from './live-cluster.ts';

const cluster = servedCluster();
let control: ControlServer;

beforeAll(async () => {
  control = await ControlServer.open(cluster, '<p>the page</p>');
});

afterAll(() => {
  control.close();
  cluster.end();
});

const state = async (): Promise<LiveState> =>
  (await fetch(new URL('state', control.url))).json() as Promise<LiveState>;

function order(step: object, headers: Record<string, string> = {}): Promise<Response> {
  return fetch(new URL('step', control.url), { method: 'POST', body: JSON.stringify(step), headers });
}

test('the control page needs the token in its address', async () => {
  expect(await (await fetch(control.url)).text()).toBe('<p>the page</p>');
  expect((await fetch(new URL('/', control.url))).status).toBe(404);
  expect((await fetch(new URL('/wrong/state', control.url))).status).toBe(404);
});

test('a fault from the control page happens at once, and is listed', async () => {
  expect((await order({ kill: 'rabbit2' })).status).toBe(200);
  const { nodes, steps, queues } = await state();
  expect(nodes.find(({ name }) => name === 'rabbit2')?.state).toBe('down');
  expect(steps[0]?.text).toBe('kill rabbit2');
  expect(queues.map(({ name }) => name)).toEqual(['orders']);
});

test('the control page shows cut links until they are healed', async () => {
  await order({ cut: ['rabbit1', 'rabbit3'] });
  expect((await state()).cuts).toEqual([['rabbit1', 'rabbit3']]);
  await order({ heal: 'all' });
  expect((await state()).cuts).toEqual([]);
});

test('the control page refuses an unknown fault, and suggests a known one', async () => {
  const refused = await order({ kil: 'rabbit1' });
  expect(refused.status).toBe(400);
  expect(((await refused.json()) as { error: string }).error).toContain('did you mean "kill"');
});

test('the control page refuses requests from pages of other origins', async () => {
  expect((await order({ kill: 'rabbit1' }, { Origin: 'http://example.org' })).status).toBe(403);
  expect((await state()).nodes.find(({ name }) => name === 'rabbit1')?.state).toBe('running');
});

test('the control page counts messages from the beginning of the run, so it never shows more confirms than messages', async () => {
  const { cluster: busy, urls } = await serve();
  const connection = await connect(urls[0]!);
  const channel = await connection.createConfirmChannel();
  await channel.assertQueue('jobs');
  for (let job = 0; job < 3; job += 1) channel.sendToQueue('jobs', Buffer.from(`${job}`));
  await channel.waitForConfirms();
  const page = await ControlServer.open(busy, '');
  onTestFinished(() => page.close());
  const { messages } = (await (await fetch(new URL('state', page.url))).json()) as LiveState;
  expect(messages).toEqual({
    published: 3,
    confirmed: 3,
    delivered: 0,
    acknowledged: 0,
    lost: 0,
    dropped: 0,
  });
  await connection.close();
});

test('the control page shows the queues of each consumer, and cancelled consumers', async () => {
  const served = await serve();
  const page = await ControlServer.open(served.cluster, '');
  onTestFinished(() => page.close());
  const now = async (): Promise<LiveState> =>
    (await fetch(new URL('state', page.url))).json() as Promise<LiveState>;
  const connection = await connect(served.urls[0]!, { clientProperties: { connection_name: 'shop' } });
  const channel = await connection.createChannel();
  await channel.assertQueue('jobs');
  const cancelled = new Promise((resolve) => void channel.consume('jobs', resolve));
  await channel.checkQueue('jobs');
  expect((await now()).clients).toMatchObject([{ name: 'shop', consumes: ['jobs'] }]);
  served.cluster.step({ amqp: { 'queue.delete': { queue: 'jobs' } }, via: 'rabbit2' });
  expect(await cancelled).toBe(null);
  const { clients, told } = await now();
  expect(clients).toMatchObject([{ consumes: [] }]);
  expect(told[0]).toMatchObject({ client: 'shop', event: 'consumer_cancelled', queue: 'jobs' });
  await connection.close();
});

test.each([
  [{ host: 'localhost:8080' }, true],
  [{ host: '127.0.0.1:8080', origin: 'http://127.0.0.1:8080' }, true],
  [{ host: 'localhost:8080', origin: 'http://localhost:3000' }, false],
  [{ host: 'example.org:15672' }, false],
])('a forwarded port is accepted, and a foreign name or origin is not: %j', (headers, isAccepted) => {
  const socket = { localPort: 15_672, localAddress: '127.0.0.1' } as Socket;
  expect(isFromHere({ headers, socket })).toBe(isAccepted);
});

test('the control page lists each simulated client once, and both leaders of a split-brain', () => {
  const [scenario] = parse(`name: split
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 4s
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all } }]
queues: [{ name: jobs, declare_on: mq1 }]
workloads: [{ name: worker, count: 2, consume: { queue: jobs } }]
chaos: [{ at: 1s, partition: [[mq1], [mq2, mq3]] }]
`);
  const options = { version: '0', seed: 1, speed: 1, forReport: false, nowMs: null, epochSeconds: 0 };
  const split = new LiveCluster(scenario!, options);
  const watch = new LiveWatch(split);
  expect(watch.now().queues[0]!.sides).toBeUndefined();
  split.broker.advance(20_000_000);
  const { clients, queues } = watch.now();
  expect(clients.map(({ name }) => name)).toEqual(['worker.1', 'worker.2']);
  expect(clients[0]!.connected_to).not.toEqual([]);
  expect(queues[0]!.sides?.map(({ leader }) => leader)).toEqual(['mq1', expect.stringMatching(/^mq[23]$/)]);
});

test('the timelines of the control page show faults and outages, and count what the final result counts', () => {
  const [scenario] = parse(`name: crash
nodes: [mq1, mq2]
queues: [{ name: jobs, declare_on: mq1 }, { name: mail, declare_on: mq2 }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: mq1, rate: 10/s, stop: 4s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: [mq2, mq1], prefetch: 5, processing_time: 200ms } }
chaos: [{ at: 3s, kill: mq2 }]
`);
  const options = { version: '0', seed: 1, speed: 1, forReport: false, nowMs: null, epochSeconds: 0 };
  const live = new LiveCluster(scenario!, options);
  const watch = new LiveWatch(live);
  live.broker.advance(30_000_000);
  const { faults, waitBars, counts } = watch.now().timeline;
  expect(faults).toMatchObject([{ fromUs: 3_000_000, label: 'kill mq2' }]);
  expect(waitBars.map(({ sentence }) => sentence)).toEqual(
    expect.arrayContaining(['Client "worker" was disconnected.', 'Queue "mail" was unavailable.']),
  );
  const { duplicated, redelivered } = live.end().result.messages;
  expect(duplicated).toBeGreaterThan(0);
  expect(Object.fromEntries(counts.map(({ kind, count }) => [kind, count]))).toEqual({
    duplicated,
    redelivered,
  });
});
