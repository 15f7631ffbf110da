// The examples in docs/examples/failover pass a drill, and lose no message when a real cluster's leader fails.
import path from 'node:path';
import process from 'node:process';
import { beforeAll, describe, expect, test } from 'vitest';
import type { DrillResult } from '../../sim/tools/drill/drill.ts';
import { assignAddresses } from '../../sim/tools/conform/addresses.ts';
import { observeOnRealCluster } from '../../sim/tools/conform/laboratory.ts';
import { program } from '../build.ts';
import { WatchedProcess } from '../../bench/shared/processes.ts';
import { loadText } from '../simulation.ts';
import { noteMissing } from '../real-pair.ts';
import {
  buildExamples,
  EXAMPLE_NAMES,
  type ExampleCommands,
  missingLibrary as missing,
} from './failover-examples.ts';

const RELEASE = '4.2.5';
const NODES = ['rabbit1', 'rabbit2', 'rabbit3'];
const DEAD_LETTERS = {
  'x-dead-letter-exchange': '',
  'x-dead-letter-routing-key': 'orders.failed',
  'x-dead-letter-strategy': 'at-least-once',
  'x-overflow': 'reject-publish',
};

let commands: ExampleCommands;

describe.skipIf(missing)(`the examples${missing ? ` (skipped: ${missing} is missing)` : ''}`, () => {
  beforeAll(() => {
    commands = buildExamples();
  });

  test.concurrent.each(EXAMPLE_NAMES)('%s recovers from every failover of a drill', async (name) => {
    const drill = new WatchedProcess([process.execPath, program, 'drill', '--json', '--', ...commands[name]]);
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
    vhosts: EXAMPLE_NAMES.map((name) => ({ name })),
    permissions: EXAMPLE_NAMES.map((name) => ({
      user: 'guest',
      vhost: name,
      configure: '.*',
      write: '.*',
      read: '.*',
    })),
    queues: EXAMPLE_NAMES.flatMap((vhost) => [
      { name: 'orders.failed', vhost, type: 'quorum', declare_on: 'rabbit1' },
      { name: 'orders', vhost, type: 'quorum', declare_on: 'rabbit1', arguments: DEAD_LETTERS },
    ]),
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
    for (const name of EXAMPLE_NAMES.filter((each) => !running.has(each))) {
      const urls = NODES.map((node) => `amqp://guest:guest@${addresses.get(node)!.ip}/${name}`);
      running.set(
        name,
        new WatchedProcess(commands[name], { env: { ...process.env, AMQP_URLS: urls.join() } }),
      );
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
  expect(running.size).toBe(EXAMPLE_NAMES.length);
  return running;
}
