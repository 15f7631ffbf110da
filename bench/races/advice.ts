/** Tries advice on real clusters. `NAME.advised.yaml` is `NAME.yaml` with the change that `run` advises for it. */
import { findFix } from '../../sim/app/shared/find-fix.ts';
import { rulesHook } from '../../sim/app/shared/rules-hook.ts';
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import { compareScorecards } from '../../sim/analysis/scorecard/compare-scorecards.ts';
import type { Scorecard, ScorecardColumn } from '../../sim/analysis/scorecard/scorecard.ts';
import { fixEnd } from '../../sim/engine/run/schedule.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { runScenarios } from '../../sim/commands/run/run.ts';
import { formatDraft } from '../../sim/fixes/edits/draft.ts';
import { toScenarioData } from '../../sim/fixes/edits/reread.ts';
import { type Blocks, column, group, table } from '../../sim/output/document/blocks.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { computePlannedEndUs } from '../../sim/scenario/queries/planned-size.ts';
import { parseOverride } from '../../sim/scenario/settings/overrides.ts';
import {
  type ComparedMetrics,
  ENDING_METRICS,
  type MatchedRuns,
  SCORECARD_METRICS,
} from '../../sim/tools/conform/conformance/match.ts';
import { formatMetricRange } from '../../sim/tools/conform/match-table.ts';
import { refuseUndoable } from '../../sim/tools/conform/refusals.ts';
import type { RaceFile } from './folder.ts';

export const ADVISED_SUFFIX = '.advised';

/**
 * The scenario as written and as advised; empty if no change is advised. Of a matrix, every cell is returned, and the
 * advice is that for its winner. Throws ScenarioError if a real cluster cannot run one of them.
 */
export async function adviseOn(name: string, file: string, text: string): Promise<readonly RaceFile[]> {
  const cells = loadText(file, text);
  const { cell, answer } = await findAdvice(file, cells);
  const { set = [], sentence = '' } = answer?.do_this ?? {};
  if (set.length === 0) return [];
  const written = cells.map((scenario) => {
    const values = JSON.stringify(Object.values(scenario.matrix)).match(/[\w.]+/g) ?? [];
    return toRaceFile([name, ...values].join('-'), scenario);
  });
  const advised = loadText(file, written[cell]!.text, { overrides: set.map(parseOverride) })[0]!;
  return [...written, toRaceFile(`${written[cell]!.name}${ADVISED_SUFFIX}`, advised, sentence)];
}

async function findAdvice(
  file: string,
  cells: readonly Scenario[],
): Promise<{ cell: number; answer: RunAnswer | undefined }> {
  if (cells.length === 1) return { cell: 0, answer: findFix(cells[0]!, simulate(cells[0]!)).result.answer };
  const { sweep } = (
    await runScenarios('run', { files: [file] }, { ...rulesHook, jobs: 1 }, { showsComparison: true })
  ).internal;
  return { cell: sweep?.recommendations[0]?.cell ?? 0, answer: sweep?.winnerAnswer };
}

function toRaceFile(name: string, scenario: Scenario, description = scenario.description): RaceFile {
  refuseUndoable(scenario);
  const { expect: _expect, matrix: _matrix, ...data } = toScenarioData(scenario);
  // A real cluster cannot be asked whether it is quiet, so both sides end at the planned time.
  const { settleUs } = scenario.settlesUntilQuiet
    ? fixEnd(scenario, computePlannedEndUs(scenario))
    : scenario;
  return { name, text: formatDraft({ ...data, name, description, settle: `${settleUs / 1_000_000}s` }) };
}

export interface AdviceEffect {
  readonly column: ScorecardColumn;
  readonly simulated: 'better' | 'worse' | 'same';
  readonly real: AdviceEffect['simulated'] | 'not measured';
}

/** The columns that the advice changes on either side, by the comparison with which advice is chosen. */
export function judgeAdvice(written: MatchedRuns, advised: MatchedRuns): readonly AdviceEffect[] {
  return [...SCORECARD_METRICS, 'ends' as const].flatMap((name) => {
    const judge = (side: keyof MatchedRuns): AdviceEffect['real'] => {
      const [before = [], after = []] = [written, advised].map((runs) =>
        runs[side].flatMap(({ metrics }) =>
          name === 'ends' || metrics[name] !== undefined ? toScorecard(metrics) : [],
        ),
      );
      if (before.length === 0 || after.length === 0) return 'not measured';
      const { better, worse } = compareScorecards(before, after);
      if (worse.includes(name)) return 'worse';
      return better.includes(name) ? 'better' : 'same';
    };
    const [simulated, real] = [judge('simulated'), judge('real')];
    return simulated === 'not measured' || (simulated === 'same' && real === 'same')
      ? []
      : { column: name, simulated, real };
  });
}

function toScorecard(metrics: ComparedMetrics): Scorecard {
  const {
    lost = 0,
    unconfirmed = 0,
    stuck = 0,
    parked = 0,
    refused = 0,
    duplicates = 0,
    outage = 0,
  } = metrics;
  const ends = ENDING_METRICS.filter((metric) => (metrics[metric] ?? 0) > 0).map((metric) =>
    metric === 'nodes_down' ? 'node_down' : metric,
  );
  const counts = { lost, unconfirmed, dropped: 0, unroutable: 0, stuck, parked, refused, duplicates };
  return {
    ...counts,
    outage: { seconds: outage, end: 'recovered' },
    not_recovered: 0,
    ends,
    isIncomplete: false,
  };
}

export function describeAdviceTrial(written: MatchedRuns, advised: MatchedRuns): Blocks {
  const headings = ['', 'real, written', 'real, advised', 'seeds, written', 'seeds, advised'];
  const sets = [written.real, advised.real, written.simulated, advised.simulated].map((runs) =>
    runs.map(({ metrics }) => metrics),
  );
  const cells = [...SCORECARD_METRICS, ...ENDING_METRICS].map((metric) => [
    metric,
    ...sets.map((runs) => formatMetricRange(metric, runs)),
  ]);
  return [
    group(
      table(
        headings.map((heading) => column('text', heading)),
        cells,
      ),
    ),
  ];
}

export function formatAdviceSummary(effects: readonly (AdviceEffect & { readonly name: string })[]): string {
  const promised = effects.filter(({ simulated }) => simulated === 'better');
  const unforeseen = effects.filter(({ simulated, real }) => simulated === 'same' && real === 'worse');
  const kept = promised.filter(({ real }) => real === 'better');
  return [
    `Columns that advice improves in the simulation, and on real clusters too: ${kept.length} of ${promised.length}`,
    ...promised.map(
      ({ name, column: one, real }) => `  ${name}, ${one}: ${real}${real === 'better' ? '' : ' (EXCEPTION)'}`,
    ),
    `Other columns that it makes worse only on real clusters: ${unforeseen.length}`,
    ...unforeseen.map(({ name, column: one }) => `  ${name}, ${one}`),
    '',
  ].join('\n');
}
