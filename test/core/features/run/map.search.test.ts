// Promise: the map of a matrix hides no impact that needs the written traffic or the written length.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileWith, inFolder, perform } from '../../../app/cli/captured.ts';
import { runScenarios } from '../../../../sim/core/features/run/run.ts';
import { drawSvg } from '../../../../reports/sweep/vega.ts';
import { isResult } from '../../../../sim/app/shared/result-signatures.ts';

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
  expect(rows[0]!.cells.map((cell) => cell!.scorecard.dropped > 0)).toEqual([false, false, true]);
  expect({ passed, choice }).toMatchObject({ passed: true, choice: { cell: 1, losers: [0] } });
});

test('a written fault that alone outlasts a TTL does not rank, but gets a caveat', async () => {
  const { choice, columns, caveats } = await mapFile(writeScenario('6m', 'x-message-ttl: [300000, 900000]'));
  expect(columns.at(-1)).toMatchObject({ seconds: 360, isWritten: true, isRanked: false });
  expect(choice!.losers).toEqual([]);
  expect(caveats).toContainEqual(expect.stringContaining('x-message-ttl 900000 did better'));
});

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
