// Promise: the map of a matrix hides no impact that needs the written traffic or the written length.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileWith, inFolder, perform } from '../../app/cli/captured.ts';
import { runScenarios } from '../../../sim/commands/run/run.ts';
import { drawSvg } from '../../../reports/sweep/vega.ts';
import { isResult } from '../../../sim/app/shared/result-signatures.ts';
import type { Simulate } from '../../../sim/runner/engine-types.ts';
import { getDefaultHost } from '../../../sim/runner/host.ts';
import { classifyMapCell } from '../../../sim/analysis/sweep/map-outcomes.ts';
import { simulate } from '../../simulation.ts';

function writeScenario(length: string, axis: string): string {
  return fileWith(
    'limits.yaml',
    `name: limits
rabbitmq: "4.1"
nodes: [a, b]
queues: [{ name: q, declare_on: a }]
workloads:
  - { name: web, publish: { routing_key: q, via: a, rate: 2/s, stop: 20s, confirms: true } }
  - { name: worker, consume: { queue: q, via: b } }
chaos: [{ at: 5s, kill: b, for: ${length} }]
matrix: { queues.q.arguments.${axis} }
expect: { dropped: 0 }
`,
  );
}

async function mapFile(file: string) {
  const { passed, internal } = await runScenarios(
    'run',
    { files: [file], seeds: 1 },
    { jobs: 1 },
    { showsComparison: true },
  );
  const { answer, recommendations } = internal.sweep!;
  return { passed, caveats: answer.caveats, choice: recommendations[0], ...answer.length_map! };
}

test('a limit that light traffic never reaches keeps the written traffic, and does not fail the check', async () => {
  const { passed, choice, columns, rows } = await mapFile(writeScenario('8s', 'x-max-length: [250, 900]'));
  expect(columns.filter(({ hasLightTraffic }) => hasLightTraffic)).toEqual([]);
  expect(rows[0]!.cells.map(classifyMapCell)).toEqual(['not_run', 'clean', 'dropped']);
  expect({ passed, choice }).toMatchObject({ passed: true, choice: { cell: 1, losers: [0] } });
});

test('a written fault that alone outlasts a TTL does not rank, but gets a caveat', async () => {
  const { choice, columns, caveats } = await mapFile(writeScenario('6m', 'x-message-ttl: [300000, 900000]'));
  expect(columns.at(-1)).toMatchObject({ seconds: 360, isWritten: true, isRanked: false });
  expect(choice!.losers).toEqual([]);
  expect(caveats).toContainEqual(expect.stringContaining('x-message-ttl 900000 did better'));
});

test('a limit that only the written length reaches keeps the written traffic in every cell', async () => {
  const file = writeScenario('6m', 'x-max-length: [500, 900]');
  const longer = fileWith('longer.yaml', readFileSync(file, 'utf8').replace('stop: 20s', 'stop: 6m'));
  const { columns, rows } = await mapFile(longer);
  expect(columns.map(({ hasLightTraffic }) => hasLightTraffic)).toEqual([false, false, false]);
  expect(rows.slice(0, 2).map(({ cells }) => classifyMapCell(cells.at(-1)))).toEqual(['dropped', 'clean']);
});

test('an internal error in a run of the map is reported, but does not fail the check', async () => {
  const error = new Error('a bug');
  const engine: Simulate = (scenario, options) => {
    if (options.seed === 2 && scenario.chaos[0]!.forUs === 150_000_000) throw error;
    return simulate(scenario, options);
  };
  const reported: unknown[] = [];
  const { passed, brokenRuns, internal } = await runScenarios(
    'run',
    { files: [writeScenario('8s', 'x-max-length: [800, 900]')], seeds: 1 },
    { jobs: 1, host: { ...getDefaultHost(), loadEngine: () => Promise.resolve(engine) } },
    { showsComparison: true, onBroken: (run) => void reported.push(run.error) },
  );
  expect({ passed, brokenRuns, reported }).toEqual({ passed: true, brokenRuns: [], reported: [error] });
  expect(internal.sweep!.answer.caveats).toContainEqual(expect.stringContaining('did not finish'));
});

test.each(['--json', '--answer=json'])(
  'with %s, each answer says that only the written fault was compared',
  async (flag) => {
    const { out } = await perform(['run', writeScenario('8s', 'x-max-length: [800, 900]'), flag]);
    expect(out.match(/Only the written \w+ was compared/g)).toHaveLength(2);
  },
);

test('export writes the map as a specification that Vega can draw', async () => {
  const out = inFolder('map.json');
  await perform([
    'export',
    writeScenario('8s', 'x-max-length: [50, 900]'),
    '--format',
    'vega-lite',
    '--out',
    out,
  ]);
  const text = readFileSync(out, 'utf8');
  expect(text).not.toContain('var(--');
  expect(isResult(Buffer.from(text))).toBe(true);
  const svg = await drawSvg(JSON.parse(text) as Parameters<typeof drawSvg>[0]);
  for (const words of ['>drop<', '>best: x-max-length 900<', '>8 s*<']) expect(svg).toContain(words);
});

test('the fix of the best configuration also cures a loss that only another length has', async () => {
  const file = fileWith(
    'strategies.yaml',
    `name: strategies
rabbitmq: "3.13"
nodes: [a, b, c]
policies: [{ name: ha, pattern: q, definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: q, declare_on: a }]
workloads:
  - { name: web, publish: { routing_key: q, via: a, rate: 1/s, stop: 3m, confirms: true } }
  - { name: worker, consume: { queue: q, via: b } }
chaos: [{ at: 10s, partition: [a], for: 2m }]
matrix: { cluster_partition_handling: [autoheal, pause_minority] }
`,
  );
  const { rows } = await mapFile(file);
  const [, ofBest, ofFix] = rows.map(({ cells }) => cells.map(classifyMapCell));
  expect([ofBest!.includes('lost'), ofFix!.includes('lost')]).toEqual([true, false]);
});
