/** Compares one case with its entry in a baseline, seed by seed, and decides whether the differences fail it. */
import type { BaselineEntry, BaselineRun } from './baseline-file.ts';
import {
  compareWithBaseline,
  describeColumns,
  describeMoved,
  describeVerdict,
  findGridMove,
  measureMove,
  toMovedMetric,
} from './baseline-verdict.ts';
import { findMovedBursts } from './bursts.ts';
import { ClientEdits } from './client-edits.ts';
import { listNewlyDamaged } from './damaged-services.ts';
import { isOnlyRenamed } from './fingerprint.ts';
import { listFlowShortfalls, matchConsumers } from './flow-changes.ts';
import { coversSeeds, listGridMoves, listComparableGrids } from './grid-moves.ts';
import { isToleratedMove, listRegressions, listSetupRegressions } from './regressions.ts';
import {
  addFinding,
  type BaselineComparison,
  type BaselineShortfall,
  type CaseReport,
  type GridMove,
  type MovedMetric,
  type RunMetrics,
  type TestFinding,
} from './report.ts';
import { listResilienceShortfalls } from './resilience-changes.ts';
import { ServiceMatches } from './service-matches.ts';
import { baselineMetrics, BURSTS, computeAllowedRange, type Tolerances } from './tolerance.ts';
import { listUnrecordedParts } from './uncompared.ts';
import { listLostSafeguards } from './lost-safeguards.ts';
import { createRenameTest } from './renamed-owners.ts';
import { listExperimentShortfalls } from './weakened-experiment.ts';
import { listStageShortfalls } from './stage-changes.ts';

export interface ComparisonRules {
  /** The release that made the runs. */
  readonly version: string;
  readonly tolerances: Tolerances;
  readonly exact: boolean;
  readonly failOn: 'worse' | 'changed';
}

type SeedPair = readonly [before: BaselineRun, after: RunMetrics];

/** Returns the case with its comparison. Only the seeds that both sides have are compared. */
export function judgeAgainstEntry(
  entry: BaselineEntry,
  report: CaseReport,
  rules: ComparisonRules,
  replay: ((seed: number) => string) | null,
): CaseReport {
  const { survival, findings } = report;
  const grids = entry.resilience && survival ? listComparableGrids(entry.resilience, survival) : [];
  if (grids.every((grid) => grid === survival)) return compareCase(entry, report, rules, replay);
  const bySeed = grids.map((grid) => compareCase(entry, { ...report, survival: grid }, rules, replay));
  // The baseline does not have all of the grid, so the case cannot match it.
  const { matches_baseline: _matches, ...worst } =
    bySeed.find((each) => each.findings.length > findings.length) ?? bySeed[0]!;
  return { ...worst, survival };
}

function compareCase(
  entry: BaselineEntry,
  report: CaseReport,
  rules: ComparisonRules,
  replay: ((seed: number) => string) | null,
): CaseReport {
  const { tolerances } = rules;
  const stored = new Map(entry.runs.map((run) => [run.seed, run]));
  const pairs = report.runs.flatMap((run): SeedPair[] =>
    stored.has(run.seed) ? [[stored.get(run.seed)!, run]] : [],
  );
  if (pairs.length === 0) return { ...report, moved: [], not_in_baseline: true };
  const { seed } = pairs[0]![1];
  const ofRuns = pairs.flatMap((pair) => listMovedMetrics(pair, entry.unknown.figures, rules));
  const gridMoves = listGridMoves(entry, report);
  const grid = gridMoves.filter((move) => !isToleratedMove(move, tolerances));
  const moved = [...ofRuns, ...grid.map((move) => toMovedMetric(move, seed))];
  const comparison: BaselineComparison = {
    ...compareScorecards(entry, report, pairs, grid),
    ...(entry.version !== rules.version && { other_model: { version: entry.version } }),
  };
  const differences = [moved, gridMoves, comparison.columns, comparison.shortfalls, comparison.problems];
  const isMatch =
    pairs.length === report.runs.length &&
    entry.cells?.length === report.survival?.cells.length &&
    [...differences, comparison.not_compared, listUnrecordedParts(entry, report)].every(
      (each) => !each?.length,
    );
  const compared = { ...report, ...(isMatch && { matches_baseline: true as const }), moved, comparison };
  const failsOnChange = rules.failOn === 'changed';
  const regressions = failsOnChange
    ? listSetupRegressions(comparison, tolerances)
    : listRegressions(comparison, pairs, tolerances);
  if (regressions.length === 0 && !(failsOnChange && moved.length > 0)) return passCase(compared);
  if (ofRuns.length > 0) return failCase(compared, replay);
  // No metric shows how the cluster ends, that a fault is idle, or who gets what.
  return failCase(
    { ...compared, moved: [...moved, ...regressions.map((each) => ({ seed, ...each }))] },
    replay,
  );
}

function listMovedMetrics(
  [before, run]: SeedPair,
  unknown: readonly string[],
  { tolerances, exact }: ComparisonRules,
): readonly MovedMetric[] {
  const { seed } = run;
  const metrics = baselineMetrics
    .filter((metric) => !unknown.includes(metric))
    .flatMap((metric): MovedMetric[] => {
      const { [metric]: was = 0 } = before.figures;
      const { [metric]: is = 0 } = run.figures;
      const allowed = computeAllowedRange(metric, was, tolerances);
      const held = allowed === null || is === null ? was === is : is >= allowed[0] && is <= allowed[1];
      return held ? [] : [{ seed, figure: metric, was, is, allowed }];
    });
  const hashes = { was: before.trace_hash, is: run.trace_hash };
  return [
    ...metrics,
    ...(unknown.includes(BURSTS) ? [] : findMovedBursts(before, run, tolerances, metrics)),
    ...(exact && hashes.was !== hashes.is ? [{ seed, figure: 'trace_hash', ...hashes, allowed: null }] : []),
  ];
}

function compareScorecards(
  entry: BaselineEntry,
  report: CaseReport,
  pairs: readonly SeedPair[],
  grid: readonly GridMove[],
): BaselineComparison {
  const edits = new ClientEdits(entry.settings, report.settings);
  const rename = createRenamer(entry, report);
  const services =
    entry.services &&
    report.services &&
    new ServiceMatches(entry.services, report.services, rename, (workloads) => edits.affects(workloads));
  const runs = pairs.flatMap(([{ problems: before }, { seed, problems: after }]) =>
    before && after ? { seed, before, after } : [],
  );
  return compareWithBaseline(pairs, isOnlyRenamed(entry.fingerprint, report.fingerprint), {
    unknownColumns: entry.unknown.columns,
    problems: services && runs.length === pairs.length ? { runs, services } : undefined,
    shortfalls: [
      ...(entry.settings && report.settings ? listExperimentShortfalls(entry.settings, report.settings) : []),
      ...compareSetups(entry, report, rename, services),
      ...listStageShortfalls(entry, report),
      ...(entry.safeguards && report.safeguards
        ? listLostSafeguards(entry.safeguards, report.safeguards, createRenameTest(entry, report))
        : []),
    ],
    grid,
    allowsForRates: entry.resilience !== undefined && report.survival !== undefined,
    ignoresParkedPoison: entry.resilience?.routes !== undefined && report.survival !== undefined,
  });
}

function compareSetups(
  { flows: flowsBefore, resilience, safeguards }: BaselineEntry,
  { flows, survival }: CaseReport,
  rename: (workload: string) => string,
  services: ServiceMatches | undefined,
): readonly BaselineShortfall[] {
  if (flowsBefore === undefined || flows === undefined) return [];
  const ofFlows = listFlowShortfalls(flowsBefore, flows, survival !== undefined);
  if (resilience === undefined) return ofFlows;
  const comparesDamage = services && survival && coversSeeds(resilience, survival.resilience);
  return [
    ...ofFlows,
    ...listResilienceShortfalls(resilience, survival, rename, Object.keys(safeguards?.publishers ?? {})),
    ...(comparesDamage ? listNewlyDamaged(resilience, survival, services) : []),
  ];
}

/** Returns a function that gives today's name of a consumer of the baseline. */
function createRenamer(
  { flows: before }: BaselineEntry,
  { flows }: CaseReport,
): (workload: string) => string {
  const successors = before && flows && matchConsumers(before, flows);
  return (name) => successors?.get(name)?.name ?? name;
}

type ComparedCase = CaseReport & {
  readonly moved: readonly MovedMetric[];
  readonly comparison: BaselineComparison;
};

function failCase(report: ComparedCase, replay: ((seed: number) => string) | null): CaseReport {
  const { seed, cell } = describeVerdict(report)!;
  const rerun = seed === null ? cell?.replay : replay?.(seed);
  return {
    ...report,
    status: report.status === 'passed' ? 'failed' : report.status,

    findings: [...report.findings, ...toFindings(report, replay)],
    comparison: { ...report.comparison, ...(rerun !== undefined && { replay: rerun }) },
  };
}

/** A difference that does not fail the case becomes a note. */
function passCase(compared: ComparedCase): CaseReport {
  const { comparison, ...report } = compared;
  const addNote = (note: string): CaseReport => ({ ...compared, notes: [...report.notes, note] });
  const found = describeVerdict(compared);
  if (found !== null && found.verdict !== 'worse')
    return report.status === 'passed'
      ? addNote(`${found.label}: ${found.text} --update accepts this.`)
      : compared;
  if (comparison.verdict !== 'worse' && comparison.columns.every(({ change }) => change !== 'worse'))
    return report;
  const reason = found === null ? 'no metric left its tolerance' : 'that is within the tolerance';
  return addNote(`it got worse, but passes because ${reason}. ${describeColumns(comparison)}`);
}

/** Metrics that count affected messages. Reporters show only the first findings, so these come first. */
const problems = [
  'confirmed_lost',
  'work.gone',
  'unreachable',
  'work.unfinished',
  'work.parked',
  'work.refused',
  'unconfirmed_lost',
  'duplicated',
  'work.processed_repeatedly',
];

/** Returns a finding for each metric, in line 1 of the file, because no line belongs to the baseline. */
function toFindings(
  { moved, comparison: { grid = [] } }: ComparedCase,
  replay: ((seed: number) => string) | null,
): readonly TestFinding[] {
  const findings = new Map<string, TestFinding>();
  const rank = ({ figure: metric }: MovedMetric): number =>
    problems.includes(metric) ? problems.indexOf(metric) : problems.length;
  for (const each of moved.toSorted((a, b) => rank(a) - rank(b) || measureMove(b) - measureMove(a))) {
    const { figure: metric, seed } = each;
    const cell = findGridMove(each, grid)?.cell;
    const details = {
      message: describeMoved(each),
      seed: cell ? null : seed,
      seeds: 1,
      replay: cell?.replay ?? replay?.(seed) ?? null,
    };
    addFinding(findings, metric, { kind: 'moved', line: 1, column: 1, excerpt: '', ...details });
  }
  return [...findings.values()];
}
