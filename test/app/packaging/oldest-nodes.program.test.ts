// Every command works on the oldest release of each line of Node.js that `engines` allows.
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { crc32 } from 'node:zlib';
import { describe, expect, inject, test } from 'vitest';
import { commands } from '../../../sim/app/cli/commands.ts';
import { completionCommand } from '../../../sim/app/cli/help.ts';
import { PNG_SIGNATURE } from '../../../sim/app/shared/result-signatures.ts';
import { program } from '../../build.ts';
import { spawnSync } from '../../../bench/shared/processes.ts';

/** `.ci/run --all` downloads these. */
const RELEASES = /lowest=\((\d.*)\)/.exec(readFileSync('.ci/run', 'utf8'))![1]!.split(' ');

const SMALL = `name: small
rabbitmq: "4.2"
nodes: [rabbit1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, stop: 3s, confirms: true } }
  - { name: warehouse, consume: { queue: orders } }
chaos: [{ at: 4s, kill: rabbit1 }, { at: 5s, start: rabbit1 }]
expect: { messages: { confirmed_lost: 0 } }
`;

const FILES = {
  'small.yaml': SMALL,
  'handled.yaml': SMALL.replace('queue: orders', '$&, handler: ./handle.ts'),
  'handle.ts': 'export default (): object => ({ durationMs: 1 });\n',
  'rules.yml': 'groups: [{ name: rabbitmq, rules: [{ alert: Down, expr: up == 0 }] }]\n',
  // Stands in for Chromium, which takes seconds to start.
  browser: `#!/bin/sh\nfor word; do case $word in --screenshot=*) printf %40s '' >"\${word#*=}";; esac; done\n`,
};

const examples = path.resolve('docs/examples');

interface Start {
  /** NODE is the release under test, and EXAMPLES is docs/examples. */
  readonly words: string;
  readonly status?: number;
  /** Looks at the files that the command wrote. */
  readonly check?: (folder: string) => void;
}

/** A small job for each command, because --help loads none of a command's code. They run in this order. */
const STARTS: Readonly<Record<string, Start>> = {
  run: { words: 'handled.yaml --report run.html --picture run.png', check: checkPicture },
  init: { words: 'EXAMPLES/shop --out imported.yaml' },
  compare: { words: 'small.yaml small.yaml' },
  test: { words: 'small.yaml --shard 1/1 --reporter json=shard.json' },
  audit: { words: 'EXAMPLES/deploy --budget 1 --jobs 1', status: 1 },
  find: { words: 'small.yaml --budget 2 --jobs 1' },
  check: { words: 'small.yaml' },
  incident: { words: 'EXAMPLES/incident/failed-start.txt' },
  upgrade: { words: 'small.yaml --to 4.3 --no-rehearsal' },
  capacity: { words: 'small.yaml --consumers-away 1m --memory 4GiB --disk 50GiB --jobs 1', status: 1 },
  alerts: { words: 'rules.yml small.yaml --jobs 1', status: 1 },
  drill: { words: '--only node-killed -- NODE EXAMPLES/failover/amqplib.mjs' },
  serve: { words: '--port 0 -- NODE PROGRAM break kill rabbit1' },
  explain: { words: 'poison message' },
  export: { words: 'small.yaml --format conf --out exported' },
  play: { words: 'small.yaml' },
  // `serve` starts it with a cluster.
  break: { words: 'kill rabbit1', status: 2 },
  merge: { words: 'shard.json' },
  // It stops where it needs real brokers.
  conform: { words: 'small.yaml --broker no-broker', status: 2 },
  schema: { words: '' },
  matrix: { words: 'small.yaml --set matrix={net_ticktime:[8s,60s]} --jobs 1' },
  seeds: { words: 'small.yaml --seeds 2 --jobs 2' },
  list: { words: 'autoheal' },
  gallery: { words: 'HAZ-20 --seeds 1 --jobs 1' },
  [completionCommand]: { words: '' },
};

test('each command has a job', () => {
  const names = [...commands.map(({ name }) => name), completionCommand];
  expect(Object.keys(STARTS).toSorted()).toEqual(names.toSorted());
});

test('the releases begin where the ranges of `engines` begin', () => {
  const { engines } = JSON.parse(readFileSync('package.json', 'utf8')) as { engines: { node: string } };
  expect(RELEASES).toEqual(expect.arrayContaining(engines.node.match(/\d[\d.]+/g)!));
});

describe.each(RELEASES)('Node %s', (release) => {
  const node = path.join(tmpdir(), `watership-node-${release}/bin/node`);
  const folder = mkdtempSync(path.join(inject('temporaryFolder'), 'oldest-'));
  for (const [name, text] of Object.entries(FILES))
    writeFileSync(path.join(folder, name), text, { mode: 0o755 });
  const places: Readonly<Record<string, string>> = { NODE: node, PROGRAM: program, EXAMPLES: examples };
  // With a temporary folder of its own, `break` finds no cluster of another test.
  const env = { ...process.env, TMPDIR: folder, CHROME_PATH: path.join(folder, 'browser') };

  // In CI, a missing release is a failure.
  test.skipIf(process.env['CI'] === undefined && !existsSync(node)).each(Object.entries(STARTS))(
    'starts %s',
    (name, { words, status = 0, check }) => {
      const args = (words.match(/\S+/g) ?? []).map((word) =>
        word.replace(/^[A-Z]+\b/, (key) => places[key] ?? key),
      );
      const ended = spawnSync(node, [program, name, ...args], { cwd: folder, env, encoding: 'utf8' });
      expect({ status: ended.status, stdout: ended.stdout, stderr: ended.stderr }).toMatchObject({
        status,
        stderr: expect.not.stringMatching(/Error|Warning/),
      });
      check?.(folder);
    },
  );
});

function checkPicture(folder: string): void {
  const png = readFileSync(path.join(folder, 'run.png'));
  expect(png.readUInt32BE(png.indexOf(PNG_SIGNATURE) + PNG_SIGNATURE.length)).toBe(crc32(PNG_SIGNATURE));
}
