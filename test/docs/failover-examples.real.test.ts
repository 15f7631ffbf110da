// The examples in docs/examples/failover pass a drill, and lose no message when a real cluster's leader fails.
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { beforeAll, describe, expect, test } from 'vitest';
import type { DrillResult } from '../../sim/app/api/index.ts';
import { loadText } from '../../sim/core/scenario/load.ts';
import { assignAddresses } from '../../sim/tools/conform/addresses.ts';
import { observeOnRealCluster } from '../../sim/tools/conform/laboratory.ts';
import { program } from '../build.ts';
import { execFileSync, WatchedProcess } from '../processes.ts';
import { noteMissing } from '../real-pair.ts';

const SOURCES = 'docs/examples/failover';
const RELEASE = '4.2.5';
const NODES = ['rabbit1', 'rabbit2', 'rabbit3'];
const JARS = ['/usr/share/java/amqp-client.jar', '/usr/share/java/slf4j-api.jar'];
const LIBRARIES = [
  ...JARS,
  '/usr/lib/python3/dist-packages/pika',
  '/usr/share/gocode/src/github.com/rabbitmq/amqp091-go',
];

const compiled = mkdtempSync(path.join(tmpdir(), 'failover-'));
const examples = [
  { name: 'amqplib', command: [process.execPath, `${SOURCES}/amqplib.mjs`] },
  { name: 'pika', command: ['/usr/bin/python3', `${SOURCES}/pika_orders.py`] },
  { name: 'java', command: ['/usr/bin/java', '-cp', [...JARS, compiled].join(':'), 'Orders'] },
  { name: 'go', command: [path.join(compiled, 'orders')] },
];

// CI installs the libraries, so a missing one is a failure there.
const missing = process.env['CI'] === undefined ? LIBRARIES.find((file) => !existsSync(file)) : undefined;

describe.skipIf(missing)(`the examples${missing ? ` (skipped: ${missing} is missing)` : ''}`, () => {
  beforeAll(() => {
    const env = { ...process.env, GO111MODULE: 'off', GOPATH: '/usr/share/gocode' };
    execFileSync('/usr/bin/go', ['build', '-o', path.join(compiled, 'orders'), `${SOURCES}/amqp091.go`], {
      env,
    });
    execFileSync('/usr/bin/javac', ['-cp', JARS.join(':'), '-d', compiled, `${SOURCES}/Orders.java`]);
  });

  test.concurrent.each(examples)('$name recovers from every failover of a drill', async ({ command }) => {
    const drill = new WatchedProcess([process.execPath, program, 'drill', '--json', '--', ...command]);
    const { failovers, publishes } = await drill.readJson<DrillResult>();
    expect(publishes).toBe(true);
    expect(failovers.map(({ outcome }) => outcome)).toEqual(Array(9).fill('recovered'));
  });

  test.skipIf(noteMissing(RELEASE)).each([{ kill: 'rabbit1' }, { partition: ['rabbit1'], for: '25s' }])(
    `lose no message on a real cluster with %j${noteMissing(RELEASE)}`,
    async (fault) => {
      for (const [name, { stdout, stderr }] of await runOnRealCluster(fault)) {
        const processed = new Set(stdout.match(/(?<=^processed order-)\d+$/gm)?.map(Number));
        // At ten a second, these were submitted before, during and after the fault.
        const submitted = Array.from({ length: 400 }, (_, index) => index + 1);
        expect({ name, lost: submitted.filter((order) => !processed.has(order)), stderr }).toEqual({
          name,
          lost: [],
          // The fault made the publisher reconnect.
          stderr: expect.stringContaining('shop: '),
        });
      }
    },
  );
});

/** Each example has a virtual host of its own, and first connects to the node of its queue's leader. */
async function runOnRealCluster(fault: object): Promise<ReadonlyMap<string, WatchedProcess>> {
  const written = {
    name: 'failover',
    rabbitmq: '4.2',
    nodes: NODES,
    vhosts: examples.map(({ name }) => ({ name })),
    permissions: examples.map(({ name }) => ({
      user: 'guest',
      vhost: name,
      configure: '.*',
      write: '.*',
      read: '.*',
    })),
    queues: examples.map(({ name }) => ({
      name: 'orders',
      vhost: name,
      type: 'quorum',
      declare_on: 'rabbit1',
    })),
    // Its first event says that the cluster is ready.
    workloads: [
      { name: 'clock', publish: { exchange: 'amq.fanout', via: 'rabbit3', rate: '1/s', stop: '70s' } },
    ],
    chaos: [{ at: '12s', ...fault }],
    settle: '1s',
    drain: false,
  };
  const addresses = assignAddresses(NODES);
  const running = new Map<string, WatchedProcess>();
  const start = (): void => {
    for (const { name, command } of examples.filter((each) => !running.has(each.name))) {
      const urls = NODES.map((node) => `amqp://guest:guest@${addresses.get(node)!.ip}/${name}`);
      running.set(name, new WatchedProcess(command, { env: { ...process.env, AMQP_URLS: urls.join() } }));
    }
  };
  const stop = (): void => running.forEach((example) => example.kill());
  await observeOnRealCluster(loadText('failover.yaml', JSON.stringify(written))[0]!, {
    repeats: 1,
    tickMs: 20,
    brokerFolder: path.join(process.env['WATERSHIP_BROKERS']!, RELEASE),
    onWorkloadEvent: start,
    inspect: stop,
  }).finally(stop);
  expect(running.size).toBe(examples.length);
  return running;
}
