/** Promise: each cell of a matrix and each failure of a suite describes the run that it opens. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { unpackRows } from '../../reports/data/rows.ts';
import { selectShownMap } from '../../reports/sweep/answer.ts';
import { chartMap } from '../../reports/sweep/map-chart.ts';
import type { SweepPageData } from '../../reports/sweep/sweep-data.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { classifyMapCell } from '../../sim/analysis/sweep/map-outcomes.ts';
import { runScenarios } from '../../sim/commands/run/run.ts';
import { summariseScorecards } from '../../sim/output/scorecard/scorecard-words.ts';
import { formatMapCell, MAP_OUTCOMES } from '../../sim/output/sweep/map-outcomes.ts';
import { fileWith, inFolder, perform } from '../app/cli/captured.ts';
import { simulate } from '../simulation.ts';
import { STRATEGIES } from './sweep-sample.ts';

/** The first run that a printed command makes. */
async function rerun(command: string): Promise<RunResult> {
  const words = command.match(/'[^']*'|"[^"]*"|\S+/g)!.map((word) => word.replace(/^(['"])(.*)\1$/, '$2'));
  const results: RunResult[] = [];
  await perform([...words.slice(2), '--no-remedies'], {
    runner: (scenario, options) => {
      const run = simulate(scenario, options);
      results.push(run.result);
      return run;
    },
  });
  return results[0]!;
}

/** Every figure that is true of a run, in the words of a page. */
function listFigures({ scorecard }: RunResult): readonly string[] {
  const cell = { scorecard };
  return [
    ...summariseScorecards([scorecard]).split(', '),
    formatMapCell(cell),
    formatMapCell(cell, 'meaning'),
    MAP_OUTCOMES[classifyMapCell(cell)].meaning,
  ];
}

const SPLIT = STRATEGIES.replace(/^matrix.*\n/m, '');
const ALL = 'cluster_partition_handling: [ignore, autoheal, pause_minority]';

const MATRICES = {
  'lengths of a partition': [STRATEGIES, { seeds: 2 }],
  strategies: [`${SPLIT}matrix: { ${ALL} }`],
  'tick times': [`${SPLIT}cluster_partition_handling: autoheal\nmatrix: { net_ticktime: [4s, 10s, 12s] }`],
  'two cases': [`${SPLIT}matrix: { ${ALL}, chaos.0.for: [4s, 9s] }`],
  'a crash': [
    `${SPLIT.replace('partition: [a]', 'kill: a')}matrix: { workloads.shop.publish.confirms: [true, false] }`,
  ],
} as const;

test.each(Object.entries(MATRICES))('each cell has the figures of its run: %s', async (_, [text, more]) => {
  const request = { files: [fileWith('matrix.yaml', text)], ...(more ?? { seeds: 3, remedies: false }) };
  const result = await runScenarios('run', request, { jobs: 1 }, { showsComparison: true });
  const [, json] = /id="run-data">(.*?)<\/script>/s.exec((await result.report({ jobs: 1 }))!)!;
  const { runs } = unpackRows(JSON.parse(json!)) as SweepPageData;
  const { map, marks } = selectShownMap(result.internal.sweep!);
  const { values } = chartMap(map, marks, { widthPx: 2_000, isNarrow: false }).data as {
    values: { text: string }[];
  };
  expect(runs.filter(Boolean).length).toBeGreaterThan(more ? 6 : 1);
  for (const [nth, cell] of runs.entries()) {
    if (cell === null) continue;
    const { title, verdict, note, rerun: command } = cell;
    const run = await rerun(command);
    expect(title).toMatch(new RegExp(`seed ${run.seed}$`));
    expect(listFigures(run)).toEqual(
      expect.arrayContaining([...values[nth]!.text.split(', '), ...verdict.slice(0, -1).split(', ')]),
    );
    if (classifyMapCell(run) === 'at_stake') expect(note).toContain(formatMapCell(run, 'meaning'));
    const [, worse] = /Worse in other seeds: (.*)\.$/.exec(note) ?? [];
    for (const part of worse?.split('; ') ?? []) {
      const [, figures, seed] = /^(.*) \(seed (\d+)\)$/.exec(part)!;
      const other = await rerun(command.replace(/--seed \d+/, `--seed ${seed}`));
      expect(listFigures(other)).toEqual(expect.arrayContaining(figures!.split(', ')));
    }
  }
});

const AUTOHEAL = `${SPLIT}cluster_partition_handling: autoheal\nseeds: 4\n`;

/** As written, only the default checks fail. The loss needs a kill while a message is in its handler. */
const LATE_LOSS = `name: late-loss
rabbitmq: "4.2"
nodes: [a]
queues: [{ name: q, type: classic }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, stop: 8s, confirms: true } }
  - { name: worker, consume: { queue: q, ack: auto, processing_time: 100ms } }
  - { name: stray, publish: { routing_key: nowhere, rate: 1/s, stop: 3s, mandatory: true } }
chaos: [{ at: 3500ms, restart_client: worker, grace: 0s, downtime: 100ms }]
seeds: 2
expect: { lost: 0 }
`;

const SUITES = {
  'a split-brain': [
    [`${AUTOHEAL}expect: { duplicates: { max: 50 }, outage: "< 2s", lost: 0 }`, /^lost = 0/],
    [`${AUTOHEAL}expect: { outage: "< 2s" }`, /^outage < 2 s/],
    [`${AUTOHEAL}expect: { duplicates: { max: 50 } }`, /^lost = 0.* \(by default\)/],
  ],
  'other runs than the first': [
    [LATE_LOSS, /^lost = 0$/],
    [`${SPLIT}cluster_partition_handling: ignore\nseeds: 3\nexpect: { stuck: 0 }`, /^stuck = 0$/],
  ],
} as const;

test.each(Object.entries(SUITES))('each failure explains and opens its own run: %s', async (_, cases) => {
  const files = cases.map(([text], nth) => fileWith(`case-${nth}.yaml`, text));
  const path = inFolder('suite.html');
  const { out } = await perform(['test', ...files, '--no-remedies', '--report', path], { runner: simulate });
  const page = readFileSync(path, 'utf8');
  const entries = page
    .split(/id="scenario-\d+"/)
    .slice(1)
    .map((part) =>
      part
        .replaceAll(/<[^>]*>/g, '')
        .replaceAll('&lt;', '<')
        .replaceAll(/\s+/g, ' '),
    );
  const sections = out.split(' FAILED ').slice(1);
  for (const [nth, [, leading]] of cases.entries()) {
    const section = sections[nth]!.replaceAll(/\s+/g, ' ');
    const [, command] = /^Rerun +(.*)$/m.exec(sections[nth]!)!;
    const run = await rerun(command!);
    const failure = run.failures.find(({ expected }) => leading.test(expected))!;
    const stated = `xpected ${failure.expected}, observed ${String(failure.observed)}`;
    for (const text of [section, entries[nth]!].map((each) => each.replaceAll('"', ''))) {
      expect(text).toContain(stated);
      expect(text.indexOf(stated)).toBe(text.indexOf('xpected '));
      expect(text.indexOf(run.answer.why.replaceAll('"', '').slice(0, 30))).toBeGreaterThan(
        text.indexOf(stated),
      );
      expect(text).toContain(run.answer.sentence.replaceAll('"', ''));
    }
    const [, packed] = new RegExp(`id="run-${nth + 1}">([^<]*)`).exec(page)!;
    expect(gunzipSync(Buffer.from(packed!, 'base64')).toString()).toContain(run.trace_hash);
  }
});
