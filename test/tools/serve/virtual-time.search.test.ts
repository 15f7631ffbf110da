/**
 * Promise: an application in this process runs inside of the simulation, unchanged. Minutes take seconds, two runs are
 * the same, and the messages that the application missed are the messages that the verdict calls lost.
 */
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { type AddressInfo, connect as connectSocket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { connect } from 'amqplib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { rehearse, type RehearsalCluster, type RehearseOptions } from '../../../sim/tools/serve/rehearse.ts';
import { replayRecording } from '../../../sim/tools/serve/replay.ts';
import { VirtualCluster } from '../../../sim/tools/serve/virtual-time/virtual-cluster.ts';
import { type ServiceLog, services } from './services.ts';

/**
 * A partition of five minutes in which both sides go on. Then an operator restarts one side, which forgets its
 * messages.
 */
const [scenario] = parse(`
name: shop
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
cluster_partition_handling: ignore
policies:
  - { name: mirrors, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1, durable: true }
chaos:
  - { at: 1m, partition: [[rabbit1], [rabbit2, rabbit3]], for: 5m }
  - { at: 7m, rolling_restart: [rabbit1] }
`);

type Application = (cluster: RehearsalCluster) => Promise<void> | void;

function onVirtualTime(application: Application, options: RehearseOptions = {}) {
  return rehearse(scenario!, application, { time: 'virtual', ...options });
}

async function tenMinutes(library: keyof typeof services) {
  const seen: ServiceLog = { confirmed: new Set(), events: [] };
  const { result } = await onVirtualTime(({ urls }) => services[library](urls, seen, 10));
  return { result, seen };
}

test.each(Object.keys(services) as (keyof typeof services)[])(
  'in ten virtual minutes, a service with %s misses as many messages as the result counts as lost',
  async (library) => {
    const { result, seen } = await tenMinutes(library);
    const processed = new Set(seen.events.map((event) => event.split(' ')[1]));
    const missed = [...seen.confirmed].filter((order) => !processed.has(order));
    expect(seen.confirmed.size).toBeGreaterThan(5_000);
    expect(missed.length).toBeGreaterThan(0);
    expect(result.messages.confirmed_lost).toBe(missed.length);
  },
);

test('two rehearsals on virtual time are the same, event by event, also at the same time', async () => {
  const [first, second] = await Promise.all([tenMinutes('amqplib'), tenMinutes('amqplib')]);
  expect(second.result.trace_hash).toBe(first.result.trace_hash);
  expect(second.seen).toEqual(first.seen);
});

test('replay repeats a rehearsal on virtual time from its recording', async () => {
  const recording = path.join(tmpdir(), `watership-${process.pid}-virtual-time.run`);
  onTestFinished(() => rmSync(recording));
  const options = { version: '0', seed: 1, timeLimitUs: 600_000_000, recording };
  const cluster = new VirtualCluster(scenario!, options);
  const seen: ServiceLog = { confirmed: new Set(), events: [] };
  const { result } = await cluster.run(() => services.amqplib(cluster.urls, seen, 2));
  expect(replayRecording(recording, { version: '0', forReport: false }).result.trace_hash).toBe(
    result.trace_hash,
  );
});

// A module at the top of a file takes its functions before the rehearsal begins.
const promised = promisify(setTimeout);

test('all timers and clocks of an application follow virtual time', async () => {
  const times: number[] = [];
  await onVirtualTime(async (cluster) => {
    const note = (): unknown => times.push(cluster.nowSeconds);
    await cluster.at('1m');
    note();
    await promised(60_000);
    note();
    await sleep(60_000);
    note();
    const beforeMs = Date.now();
    await new Promise<void>((resolve) => {
      const interval = setInterval(() => {
        note();
        if (times.length < 5) return;
        clearInterval(interval);
        resolve();
      }, 30_000);
    });
    expect(Date.now() - beforeMs).toBe(60_000);
    expect(new Date().toISOString()).toBe('2026-01-01T00:04:00.000Z');
    expect(performance.now()).toBe(240_000);
  });
  expect(times).toEqual([60, 120, 180, 210, 240]);
});

test('on virtual time, a refreshed timer fires once at its new time, and a cleared timer never', async () => {
  const fired: string[] = [];
  await onVirtualTime(async (cluster) => {
    const timer = setTimeout(() => fired.push(`${cluster.nowSeconds}`), 10_000);
    const cleared = setTimeout(() => fired.push('cleared'), 20_000);
    await cluster.at('5s');
    timer.refresh();
    clearTimeout(cleared);
    await cluster.at('30s');
  });
  expect(fired).toEqual(['15']);
});

test('on virtual time, random numbers depend only on the seed', async () => {
  const draw = async (seed: number): Promise<readonly unknown[]> => {
    const drawn: unknown[] = [];
    await onVirtualTime(() => void drawn.push(Math.random(), randomUUID(), crypto.randomUUID()), { seed });
    return drawn;
  };
  const first = await draw(1);
  expect(await draw(1)).toEqual(first);
  expect(await draw(2)).not.toEqual(first);
  expect(first[1]).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
});

test('reading files and compressing data take no virtual time', async () => {
  await onVirtualTime(async (cluster) => {
    setTimeout(() => {}, 1);
    for (let time = 0; time < 20; time += 1) await promisify(gzip)(await readFile(import.meta.filename));
    await crypto.subtle.digest('SHA-256', Buffer.from('x'));
    expect(cluster.nowSeconds).toBe(0);
  });
});

test('an application on virtual time can cause and end faults', async () => {
  const seen: string[] = [];
  await onVirtualTime(async (cluster) => {
    const look = async (time: string): Promise<void> => {
      await cluster.at(time);
      seen.push(
        Object.values(cluster.observe().nodes)
          .map(({ state }) => state)
          .join(' '),
      );
    };
    cluster.kill('rabbit1');
    cluster.freeze('rabbit2');
    cluster.powerOff('rabbit3');
    await look('1s');
    cluster.start('rabbit1');
    cluster.unfreeze('rabbit2');
    cluster.start('rabbit3');
    await look('50s');
    cluster.partition(['rabbit1'], ['rabbit2', 'rabbit3']);
    cluster.heal();
    cluster.step({ rabbitmqctl: 'stop_app', on: 'rabbit2' });
    await look('55s');
  });
  expect(seen).toEqual(['down frozen down', 'running running running', 'running stopped running']);
});

test.each([
  [[], 'No fault was injected'],
  [['b'], 'Other faults'],
])('after live kills of %j, what is not covered begins with "%s"', async (killed, words) => {
  const [quiet] = parse(`
name: quiet
rabbitmq: "4.2"
nodes: [a, b, c]
queues: [{ name: orders, type: quorum, declare_on: a }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: a, rate: 2/s, stop: 3s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: a } }
`);
  const application: Application = async (cluster) => {
    await cluster.at('1s');
    for (const node of killed) cluster.kill(node);
    await cluster.at('2s');
    for (const node of killed) cluster.start(node);
    await cluster.at('30s');
  };
  const { result } = await rehearse(quiet!, application, { time: 'virtual' });
  expect(result.answer.not_covered).toContain(words);
});

test('on virtual time, a killed node refuses connections, and a node without power times out', async () => {
  const errors: string[] = [];
  const connectTo = (cluster: RehearsalCluster): Promise<void> =>
    new Promise((resolve) => {
      const socket = connectSocket(5672, new URL(cluster.url).hostname);
      socket.on('error', ({ message }) => errors.push(`${Math.floor(cluster.nowSeconds)} ${message}`));
      socket.on('close', () => resolve());
    });
  await onVirtualTime(async (cluster) => {
    cluster.kill('rabbit1');
    await connectTo(cluster);
    cluster.powerOff('rabbit1');
    await connectTo(cluster);
  });
  expect(errors).toEqual([
    '0 connect ECONNREFUSED rabbit1.invalid:5672',
    '127 connect ETIMEDOUT rabbit1.invalid:5672',
  ]);
});

test('an application on virtual time reaches its own HTTP server, twice with the same run', async () => {
  const told: unknown[] = [];
  const service = async ({ url }: RehearsalCluster): Promise<void> => {
    const connection = await connect(url);
    const channel = await connection.createConfirmChannel();
    const take = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
      const order = await text(request);
      channel.sendToQueue('orders', Buffer.from(order), { persistent: true });
      await channel.waitForConfirms();
      response.setHeader('X-Order', order.length);
      response.end(`took ${order.slice(0, 6)}`);
    };
    const server = createServer((request, response) => void take(request, response));
    await new Promise<void>((resolve) => {
      server.listen(0, '127.0.0.1', resolve);
    });
    const { port } = server.address() as AddressInfo;
    const address = `http://127.0.0.1:${port}/orders`;
    for (const order of ['a book', `a book${'!'.repeat(1_000_000)}`]) {
      const answer = await fetch(address, { method: 'POST', body: order });
      told.push(port, answer.status, answer.headers.get('X-Order'), await answer.text());
    }
    server.closeAllConnections();
    await new Promise((resolve) => {
      server.close(resolve);
    });
    await sleep(1);
    told.push(await fetch(address).catch(({ cause }: Error) => (cause as NodeJS.ErrnoException).code));
  };
  const runs = [await onVirtualTime(service), await onVirtualTime(service)];
  const once = [49_152, 200, '6', 'took a book', 49_152, 200, '1000006', 'took a book', 'ECONNREFUSED'];
  expect(told).toEqual([...once, ...once]);
  expect(runs.map(({ result }) => result.messages.confirmed)).toEqual([2, 2]);
  expect(runs[0]!.result.trace_hash).toBe(runs[1]!.result.trace_hash);
});

test.each<[string, Application, RegExp]>([
  ['throws', () => Promise.reject(new Error('the shop is closed')), /^the shop is closed$/],
  [
    'throws in a timer',
    async () => {
      setTimeout(() => {
        throw new Error('the shop is closed');
      }, 10);
      await sleep(1_000);
    },
    /^the shop is closed$/,
  ],
  [
    'does not end',
    async () => {
      for (;;) await sleep(1_000);
    },
    /is still running after 3600 s of virtual time; raise `timeLimit`/,
  ],
  [
    'connects to something else',
    () => void connectSocket(5432, 'database.invalid'),
    /connects to database\.invalid:5432: in virtual time it can only reach the cluster/,
  ],
])(
  'an application that %s ends the rehearsal with an error, and the clocks are real again',
  async (_what, application, message) => {
    const functions = (): readonly unknown[] => [Date, Date.now, Math.random, randomUUID, process.hrtime];
    const before = functions();
    await expect(onVirtualTime(application)).rejects.toThrow(message);
    expect(functions()).toEqual(before);
    expect(Math.abs(Date.now() - performance.timeOrigin - performance.now())).toBeLessThan(60_000);
  },
);

test('a rehearsal on virtual time refuses fake timers of a test runner', async () => {
  vi.useFakeTimers();
  try {
    await expect(onVirtualTime(() => {})).rejects.toThrow(/fake timers/);
  } finally {
    vi.useRealTimers();
  }
});
