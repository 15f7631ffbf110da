/**
 * `npm run bench -- maps SEED COUNT` maps drawn matrices as written, reversed, and with another written length. It
 * exits with 1 if a recommendation changes, or if more than one in ten clean stretches loses a message in further runs.
 * With `names` as a third argument, it only reverses the order in which the names of the nodes sort.
 */
import process, { argv, stdout } from 'node:process';
import { parse as parseYaml, stringify } from 'yaml';
import { SetupDice } from '../planted/dice.ts';
import { drawLengthsCase } from '../lengths/draw.ts';
import { parse } from '../../sim/core/inputs/load.ts';
import { simulate } from '../../sim/core/engine/simulate.ts';
import type { Scenario } from '../../sim/core/scenario/model.ts';
import type { ScenarioRun } from '../../sim/core/engine/scenario-run.ts';
import { SeedSet } from '../../sim/core/features/run/seed-set.ts';
import { findSetupRisks } from '../../sim/tools/review/rules/setup-risks.ts';
import { buildSweepReport } from '../../sim/core/features/run/sweep-report.ts';
import { WorstRuns } from '../../sim/core/features/run/worst-runs.ts';
import { mapMatrix } from '../../sim/core/features/run/map/map-matrix.ts';
import type { SweepReport } from '../../sim/core/analysis/verdict/sweep/sweep.ts';
import { classifyMapCell, formatMapCell } from '../../sim/core/analysis/verdict/sweep/map-outcomes.ts';

const FURTHER_RUNS = 4;
/** Beyond those of any column. */
const FURTHER_FIRST_SEED = 101;
const LOSING_SHARE_MAX = 0.1;

type MatrixAxes = readonly (readonly [path: string, values: readonly unknown[]])[];

function drawAxes(dice: SetupDice, isSmall: boolean): MatrixAxes {
  const draw = (path: string, values: unknown[]) => [path, dice.shuffle(values).slice(0, 2)] as const;
  const strategy = draw('cluster_partition_handling', ['ignore', 'pause_minority', 'autoheal']);
  const tick = draw('net_ticktime', ['10s', '20s', '30s', '60s', '120s']);
  const type = draw('queues.jobs.type', ['classic', 'quorum']);
  if (isSmall) return dice.pick([[strategy], [strategy], [strategy], [tick], [type]]);
  return dice.pick([[strategy], [tick], [tick], [type], [strategy, tick], [strategy, tick]]);
}

/** Scenarios that differ only in how they were written share their runs. */
const made = new Map<string, ScenarioRun>();

function runOnce(scenario: Scenario, seed: number): ScenarioRun {
  const key = JSON.stringify({ ...scenario, seed, source: null, matrix: null }, (name, value: unknown) =>
    ['line', 'text'].includes(name) ? undefined : value,
  );
  if (!made.has(key)) made.set(key, { ...simulate(scenario, { seed }), history: undefined } as ScenarioRun);
  return made.get(key)!;
}

async function mapScenarios(scenarios: readonly Scenario[]): Promise<SweepReport> {
  const sets = scenarios.map(
    (scenario) => new SeedSet({ file: '', scenario, firstSeed: scenario.seed, seeds: 1 }),
  );
  for (const set of sets) set.add(runOnce(set.plan.scenario, set.plan.firstSeed));
  const rounds = mapMatrix(
    buildSweepReport(sets, new WorstRuns(0), () => '', findSetupRisks),
    sets,
  );
  for (;;) {
    const { done, value } = await rounds.next();
    if (done === true) return value;
    for (const [nth, scenario] of value.scenarios.entries())
      value.onRun(nth, runOnce(scenario, value.getSeed!(nth)));
  }
}

function describeChoice({ cells, recommendations: [choice], answer }: SweepReport): string {
  return `${answer.label}: ${Object.values(cells[choice!.cell]!.values).map(String).toSorted().join(', ')}`;
}

/** Each node keeps its role. */
function reverseNames(text: string): string {
  const { nodes } = parseYaml(text) as { nodes: string[] };
  return text.replaceAll(/rabbit\d/g, (name) => nodes.at(-1 - nodes.indexOf(name))!);
}

const isOfNames = argv[4] === 'names';
const [seed = 1, count = 30] = argv.slice(2).map(Number);
const totals = { changed: 0, stretches: 0, losing: 0 };
for (let index = 0; index < count; index++) {
  // Names break a tie only between sides of equal size.
  const drawn = drawLengthsCase(seed, index, isOfNames ? [2, 2, 3] : undefined);
  const dice = new SetupDice(`maps/${seed}/${index}`);
  const axes = drawAxes(dice, isOfNames);
  const firstSeed = dice.between(1, 90);
  const load = (lengthS: number, own = axes, write = drawn.write): readonly Scenario[] =>
    parse(
      stringify({
        ...(parseYaml(write(lengthS)) as object),
        seed: firstSeed,
        matrix: Object.fromEntries(own),
      }),
    );
  made.clear();
  const sweep = await mapScenarios(load(drawn.writtenS));
  const variants = isOfNames
    ? [load(drawn.writtenS, axes, (lengthS) => reverseNames(drawn.write(lengthS)))]
    : [
        load(drawn.writtenS, axes.map(([path, values]) => [path, values.toReversed()] as const).toReversed()),
        load(dice.between(3, 240)),
      ];
  const sweeps = [sweep];
  for (const variant of variants) sweeps.push(await mapScenarios(variant));
  const choices = [...new Set(sweeps.map(describeChoice))];
  totals.changed += Number(choices.length > 1);
  const { columns, rows } = sweep.answer.length_map!;
  stdout.write(
    `${drawn.name}, ${columns.map(({ seconds }) => seconds).join(' ')} s, ${made.size} runs. ${choices.join(' BUT ')}\n`,
  );
  for (const { answer } of choices.length > 1 ? sweeps : [sweep])
    for (const { name, cells } of answer.length_map!.rows)
      stdout.write(`  ${name}: ${cells.map((cell) => formatMapCell(cell)).join(', ')}\n`);
  if (isOfNames) continue;
  for (const [row, { name, cells }] of rows.entries()) {
    const outcomes = cells.map(classifyMapCell);
    for (let nth = 1; nth < columns.length; nth++) {
      const [fromS, toS] = [columns[nth - 1]!.seconds!, columns[nth]!.seconds!];
      if (fromS === toS || outcomes[nth - 1] !== 'clean' || outcomes[nth] !== 'clean') continue;
      const isLosing = Array.from({ length: FURTHER_RUNS }, (_, step) => {
        const lengthS = Number((fromS + ((toS - fromS) * (step + 1)) / (FURTHER_RUNS + 1)).toFixed(1));
        return simulate(load(lengthS)[row]!, { seed: FURTHER_FIRST_SEED + step }).result.messages
          .confirmed_lost;
      }).some((lost) => lost > 0);
      totals.stretches += 1;
      totals.losing += Number(isLosing);
      if (isLosing) stdout.write(`  ${name} loses between ${fromS} and ${toS} s\n`);
    }
  }
}
const { changed, stretches, losing } = totals;
stdout.write(
  `${changed} of ${count} recommendations changed; ${losing} of ${stretches} clean stretches lost messages\n`,
);
if (changed > 0 || losing > LOSING_SHARE_MAX * stretches) process.exitCode = 1;
