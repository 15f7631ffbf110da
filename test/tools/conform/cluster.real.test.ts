// A short run of `conform` on a real cluster: brokers form a cluster, messages pass, a killed node is noticed, and
// nothing is left behind. The test starts brokers as root. So it runs in CI, where it must succeed, and elsewhere
// only on request.

import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { execPath } from 'node:process';
import { expect, test } from 'vitest';
import type { ConformanceRecording } from '../../../sim/tools/conform/conformance/recording.ts';
import { chooseDialect } from '../../../sim/tools/conform/dialects.ts';
import { LaboratoryError } from '../../../sim/tools/conform/laboratory-error.ts';
import { checkComputer, thisComputer } from '../../../sim/tools/conform/this-computer.ts';
import { recordOnRealCluster } from '../../../sim/tools/conform/laboratory.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { program } from '../../build.ts';
import { scenarioWith } from './scenario.ts';
import { execFileSync, spawnSync } from '../../../bench/shared/processes.ts';

const isWanted = process.env['CI'] !== undefined || process.env['WATERSHIP_REAL'] === '1';
const skipped = isWanted ? '' : ' (skipped: it starts real brokers; set WATERSHIP_REAL=1)';

/**
 * The reason why there is no broker of version 4.3 on this machine; empty if there is one. Few machines have 4.3
 * beside their own version.
 */
function lackOf43(): string {
  if (!isWanted) return skipped;
  try {
    checkComputer(thisComputer, chooseDialect({ rabbitmq: '4.3' }));
    return '';
  } catch (error) {
    if (!(error instanceof LaboratoryError)) throw error;
    return ` (skipped: ${error.message})`;
  }
}
const skipped43 = lackOf43();

/** The time limit. Brokers boot in seconds, but a busy machine needs much longer. */
const limitMs = 400_000;

const scenario = scenarioWith(
  `net_ticktime: 5s
policies: [{ name: ha, pattern: "^ha", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: ha.q, durable: true, declare_on: rabbit1 }]
workloads:
  - { name: pub, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, start: 500ms, stop: 7s, confirms: true } }
  - { name: con, consume: { queue: ha.q, via: rabbit2, prefetch: 10, start: 500ms } }
chaos:
  - { at: 3s, kill: rabbit1 }
settle: 3s
`,
  '[rabbit1, rabbit2]',
);

/**
 * A scenario with all surroundings at once: another cluster, a shovel, a proxy, a virtual host, calls and a
 * transaction.
 */
const surroundings = scenarioWith(
  `vhosts: [{ name: shop }]
users: [{ name: clerk }]
permissions: [{ user: clerk, vhost: shop, configure: "", write: ".*", read: "" }]
queues:
  - { name: orders, durable: true, cluster: [east, west] }
  - { name: calls, durable: true }
  - { name: in-shop, vhost: shop, durable: true }
proxies: [{ name: lb, servers: [east1] }]
parameters: [{ component: shovel, name: s, value: { src-uri: "amqp://", src-queue: orders, dest-uri: "amqp://west1", dest-queue: orders } }]
workloads:
  - { name: pub, publish: { routing_key: orders, via: lb, messages: 20, transaction: 10 } }
  - { name: caller, rpc: { role: client, queue: calls, via: east1, messages: 5 } }
  - { name: server, rpc: { role: server, queue: calls, via: east1 } }
  - { name: clerk, publish: { routing_key: in-shop, user: clerk, vhost: shop, via: east1, messages: 7, confirms: true } }
settle: 4s
`,
  '{ east1: { cluster: east }, west1: { cluster: west } }',
);

function expectNothingLeft(): void {
  expect(execFileSync('ip', ['netns', 'list'], { encoding: 'utf8' })).not.toContain('watership');
  expect(existsSync('/var/lib/watership-laboratory')).toBe(false);
}

/**
 * Records a run with the built program, as a user does. The bundled program loads the client library in its own way.
 */
function recordByProgram({ source }: Scenario): ConformanceRecording {
  const folder = mkdtempSync(path.join(tmpdir(), 'watership-real-'));
  const file = path.join(folder, 'mirrored.yaml');
  const out = path.join(folder, 'recording.json');
  writeFileSync(file, source.text);
  const { stderr } = spawnSync(execPath, [program, 'conform', file, '--repeat', '1', '--out', out], {
    encoding: 'utf8',
  });
  if (!existsSync(out)) throw new Error(stderr);
  const recording = JSON.parse(readFileSync(out, 'utf8')) as ConformanceRecording;
  rmSync(folder, { recursive: true });
  return recording;
}

const recordOnce = (of: Scenario) => recordOnRealCluster(of, { repeats: 1 });

test.skipIf(!isWanted)(
  `real brokers run two clusters, a shovel, a proxy, a virtual host, calls and a transaction${skipped}`,
  async () => {
    const {
      figures: metrics,
      queue_figures: queueMetrics,
      workload_figures: workloadMetrics,
    } = await recordOnce(surroundings);
    expect(queueMetrics['orders@west']).toMatchObject({ drained_deliveries: [20] });
    expect(queueMetrics['shop/in-shop']).toMatchObject({ drained_deliveries: [7] });
    expect(workloadMetrics).toMatchObject({
      pub: { confirmed: [20] },
      server: { delivered: [5], published: [5] },
      caller: { published: [5], delivered: [5] },
    });
    expect(metrics).toMatchObject({ never_seen: [0], duplicated: [0] });
    expectNothingLeft();
  },
  limitMs,
);

test.skipIf(!isWanted)(
  `a mirrored queue on two real brokers survives the death of its leader's node${skipped}`,
  () => {
    const recording = recordByProgram(scenario);
    expect(recording.broker).toMatch(/^RabbitMQ 3\.10\.\d+, Erlang\/OTP 25/);
    expect(recording.figures).toMatchObject({ confirmed_lost: [0], unconfirmed_lost: [0] });
    expect(recording.figures['published']![0]).toBeGreaterThan(300);
    expect(recording.answers['rabbit2 nodedown rabbit1']).toEqual({ '1': 1 });
    expect(recording.answers['rabbit2 queue_promoted ha.q']).toEqual({ '1': 1 });
    expect(recording.answers['at the end: state of rabbit1']).toEqual({ down: 1 });
    expect(recording.answers['at the end: ha.q as rabbit2 sees it']).toEqual({
      'master rabbit2, mirrors [], synchronised []': 1,
    });
    expectNothingLeft();
  },
  limitMs,
);

const newer = scenarioWith(
  `rabbitmq: "4.3"
net_ticktime: 5s
config: { deprecated_features.permit.transient_nonexcl_queues: true }
queues:
  - { name: here, durable: true, declare_on: rabbit1 }
  - { name: everywhere, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: passing, durable: false, declare_on: rabbit2 }
workloads:
  - { name: pub, publish: { routing_key: everywhere, via: rabbit2, rate: 50/s, start: 500ms, stop: 7s, confirms: true } }
  - { name: con, consume: { queue: everywhere, via: rabbit2, prefetch: 10, start: 500ms } }
chaos:
  - { at: 3s, kill: rabbit1 }
settle: 3s
`,
);

test.skipIf(skipped43 !== '')(
  `a quorum queue of RabbitMQ 4.3 survives the death of its leader's node${skipped43}`,
  async () => {
    const { broker, figures: metrics, answers } = await recordOnce(newer);
    expect(broker).toMatch(/^RabbitMQ 4\.3\./);
    expect(metrics).toMatchObject({ confirmed_lost: [0], unconfirmed_lost: [0] });
    expect(metrics['published']![0]).toBeGreaterThan(300);
    expect(answers['rabbit2 nodedown rabbit1']).toEqual({ '1': 1 });
    expect(answers['at the end: rabbit2 sees running']).toEqual({ 'rabbit2,rabbit3': 1 });
    expect(answers['at the end: here as rabbit2 sees it']).toEqual({ 'down, master rabbit1': 1 });
    expect(Object.keys(answers['at the end: everywhere as rabbit2 sees it']!)[0]).toMatch(
      /master rabbit[23]$/,
    );
    expectNothingLeft();
  },
  limitMs,
);
