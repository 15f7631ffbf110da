// The same file and seed give the same run: twice in one process, in two processes, and on every supported version of
// Node. The hashes are compared with each other, not with stored ones, because the behaviour may change from version
// to version.
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { build } from 'esbuild';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Printed } from './hashes-of-runs.ts';
import { execFileSync } from '../../bench/shared/processes.ts';
import { loadFile, simulate } from '../simulation.ts';

const root = path.resolve(import.meta.dirname, '../..');

/**
 * A cluster whose links draw from lognormal and uniform streams for every packet. Differences in arithmetic between
 * machines would show there.
 */
const cluster = `
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
config: { queue_master_locator: random }
links:
  - { between: all, latency: { median: 800us, p99: 9ms }, jitter: 90us, loss: 1% }
  - { between: all, clients: { latency: { median: 300us, p99: 2ms } } }
policies:
  - { name: two, pattern: "^two\\\\.", definition: { ha-mode: exactly, ha-params: 2, ha-sync-mode: automatic } }
  - { name: all, pattern: "^all\\\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: two.q, durable: true }
  - { name: all.q, durable: true }
workloads:
  - { name: shop, count: 2, publish: { routing_key: [two.q, all.q], via: [rabbit1, rabbit2, rabbit3], rate: 30/s, stop: 25s,
      confirms: true, republish_unconfirmed: true, confirm_timeout: 2s } }
  - { name: house, consume: { queue: all.q, via: [rabbit2, rabbit3], prefetch: 5, fail: 10%, requeue: true,
      processing_time: { median: 5ms, p99: 60ms } } }
  - { name: poll, get: { queue: two.q, via: rabbit3, every: 40ms } }
settle: 10s
chaos:
`;

const chaos: Readonly<Record<string, string>> = {
  partition:
    '  - { at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 9s }\ncluster_partition_handling: autoheal\n',
  failover: `  - { at: 4s, kill: rabbit1 }
  - { at: 9s, start: rabbit1 }
  - { at: 15s, power_off: rabbit2 }
  - { at: 21s, start: rabbit2 }
`,
  nemesis: `  - { at: 2s, nemesis: { kinds: [partition, cut_one_way, kill, freeze, stop_app, delay, drop, reset, slow_disk],
      every: 3s, lasting: [1s, 6s], until: 22s } }
cluster_partition_handling: pause_minority
`,
};

const cache = path.join(root, 'node_modules/.cache');
mkdirSync(cache, { recursive: true });
const folder = mkdtempSync(path.join(cache, 'determinism-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const files = Object.entries(chaos).map(([name, rows]) => {
  const file = path.join(folder, `${name}.yaml`);
  writeFileSync(file, `name: ${name}${cluster}${rows}`);
  return file;
});
files.push(path.join(root, 'scenarios/partitions/autoheal-staggered-heal.yaml'));

const seeds = [1, 2] as const;

/** Every file with every seed, as the arguments of `hashes-of-runs.ts`. */
const runs = files.flatMap((file) => seeds.map((seed) => ({ file, seed })));

const program = path.join(folder, 'hashes-of-runs.mjs');

function hashHere(file: string, seed: number): string {
  return simulate(loadFile(file)[0]!, { seed }).result.trace_hash;
}

function runUnder(node: string): Printed {
  const words = runs.flatMap(({ file, seed }) => [file, String(seed)]);
  return JSON.parse(execFileSync(node, [program, ...words], { cwd: folder, encoding: 'utf8' })) as Printed;
}

/**
 * The path of a version of Node: named by an environment variable, or downloaded by `.ci/run`. Null if there is none.
 */
function locateNode(major: number): string | null {
  const named = process.env[`WATERSHIP_NODE_${major}`];
  if (named !== undefined) return named;
  const fetched = path.join(tmpdir(), `watership-node-${major}/bin/node`);
  return existsSync(fetched) ? fetched : null;
}

const firstTime = new Map(runs.map(({ file, seed }) => [`${file} ${seed}`, hashHere(file, seed)]));
const inThisProcess = [...firstTime.values()];

describe.each(files.map((file) => ({ name: path.basename(file, '.yaml'), file })))('$name', ({ file }) => {
  test('a scenario has the same hash in its second run in this process', () => {
    for (const seed of seeds) expect(hashHere(file, seed)).toBe(firstTime.get(`${file} ${seed}`));
  });

  test('a scenario has another hash with another seed (OVR-6)', () => {
    expect(new Set(seeds.map((seed) => firstTime.get(`${file} ${seed}`))).size).toBe(seeds.length);
  });
});

test('different scenarios have different hashes', () => {
  expect(new Set(inThisProcess).size).toBe(runs.length);
});

describe('runs in separate processes', () => {
  let first: Printed | undefined;

  beforeAll(async () => {
    // The program is built from the sources, so that the test never compares an older build.
    await build({
      entryPoints: [path.join(import.meta.dirname, 'hashes-of-runs.ts')],
      outfile: program,
      bundle: true,
      packages: 'external',
      platform: 'node',
      format: 'esm',
      target: 'node20',
      logLevel: 'warning',
    });
  });

  test('two more processes give the same hashes, reports and answers of services', () => {
    first = runUnder(process.execPath);
    expect(first.hashes).toEqual(inThisProcess);
    expect(runUnder(process.execPath)).toEqual(first);
  });

  // The version of this process was tested above.
  const others = [20, 22, 24].filter((major) => !process.versions.node.startsWith(`${major}.`));
  test.for(others)(
    'runs on Node %i give the same hashes, reports and answers of services',
    (major, { skip }) => {
      const node = locateNode(major);
      if (node === null) {
        const missing = `Node ${major} is not here; name one with WATERSHIP_NODE_${major}=/path/to/node`;
        if (process.env['CI'] !== undefined) throw new Error(missing);
        skip(missing);
        return;
      }
      const printed = runUnder(node);
      expect(printed.node).toMatch(new RegExp(`^${major}\\.`));
      expect(printed.hashes).toEqual(inThisProcess);
      const here = first ?? runUnder(process.execPath);
      expect(printed.report).toBe(here.report);
      expect(printed.services).toBe(here.services);
    },
  );
});
