/** Compares runs with a baseline. A changed trace hash is only a note, because any release can change hashes. */
import { formatCounted, listFew } from '../../output/words/phrases.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { didYouMean } from '../../scenario/text/suggest.ts';
import { formatCell } from '../../experiments/plan.ts';
import {
  formatBaseline,
  entryFileExists,
  toBaselineName,
  readBaseline,
  type BaselineContent,
  type BaselineEntry,
  type BaselineRun,
} from './baseline-file.ts';
import {
  addFinding,
  type BaselineComparison,
  type BaselineShortfall,
  type CaseReport,
  type FileReport,
  type TestFinding,
  type MovedMetric,
  type RunMetrics,
  type TestReport,
} from './report.ts';
import {
  compareWithBaseline,
  describeColumns,
  describeMoved,
  describeVerdict,
  measureMove,
  toMovedMetric,
  findGridMove,
} from './baseline-verdict.ts';
import { lacksBursts, findMovedBursts } from './bursts.ts';
import { listFlowShortfalls, matchConsumers } from './flow-changes.ts';
import { isToleratedMove, listRegressions, listSetupRegressions } from './regressions.ts';
import { listResilienceShortfalls } from './resilience-changes.ts';
import { computeAllowedRange, baselineMetrics, hasWork, type Tolerances } from './tolerance.ts';
import { describeUnmatchedCases } from './unmatched-cases.ts';
import { correctEntry, listOverstatedColumns, METRICS_REVISION } from './corrections.ts';
import { hasSameSeeds, listGridMoves, storeCells } from './grid-moves.ts';
import { addChangesSince } from './failure-opening.ts';
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import { type CaseIdentity, compareCases, findSameCase, toCaseName } from './case-identity.ts';
import { laterMessageMetrics } from '../../scenario/results.ts';
import { BaselineGaps } from './baseline-gaps.ts';
import {
  listObsoleteEntries,
  noteObsolete,
  type SuiteScope,
  toObsoleteScenario,
} from './obsolete-entries.ts';
import { describeWeakening, listWeakenings } from './weakened-check.ts';
import { listNewlyDamaged } from './damaged-services.ts';
import { ClientEdits } from './client-edits.ts';
import { isRenamedSince } from './unedited.ts';
import { ServiceMatches } from './service-matches.ts';

export interface BaselineRequest {
  readonly file: string;
  readonly update: boolean;
  /** Tolerances from the command line. They override those of the file. */
  readonly tolerances: Tolerances;
  readonly exact: boolean;
  readonly failOn: 'worse' | 'changed';
  /** A scenario that is gone, or that expects less than it did, fails the tests. */
  readonly isStrict: boolean;
}

/** Reads `--fail-on`. Throws UsageError. */
export function parseFailOn(written: string | null, exact: boolean): BaselineRequest['failOn'] {
  if (written === null || written === 'changed') return 'changed';
  if (written !== 'worse')
    throw new UsageError(
      `--fail-on must be worse or changed, not "${written}"`,
      didYouMean(written, ['worse', 'changed']),
    );
  if (exact)
    throw new UsageError('--exact cannot be combined with --fail-on worse', '--exact fails on any change');
  return written;
}

export interface ClosedBaseline extends Pick<TestReport, 'notes' | 'obsolete'> {
  /** The new content of the baseline file; null without `update`. */
  readonly text: string | null;
}

export class Baseline {
  private readonly was: BaselineContent;
  private readonly tolerances: Tolerances;
  private readonly entries: ReadonlyMap<string, readonly BaselineEntry[]>;
  private hashesMoved = 0;
  private readonly casesWithMovedHash: string[] = [];
  private readonly unmatchedCases: CaseIdentity[] = [];
  private readonly matchedEntries = new Set<BaselineEntry>();
  private unknownRuns = 0;
  private readonly gaps = new BaselineGaps();
  private readonly columnsNotCompared = new Set<string>();

  /** Throws UsageError. */
  constructor(
    private readonly request: BaselineRequest,
    private readonly version: string,
  ) {
    const read = readBaseline(request.file);
    if (read === null && !request.update)
      throw new UsageError(`the baseline ${request.file} does not exist`, 'create it with --update');
    this.was = read ?? { version, figures: baselineMetrics, tolerances: {}, entries: [] };
    this.tolerances = { ...this.was.tolerances, ...request.tolerances };
    this.entries = groupBy(this.was.entries, toCaseName);
  }

  /** Returns the case with a finding for each metric that moved. `replay` returns the command that repeats a seed. */
  judge(file: string, report: CaseReport, replay: ((seed: number) => string) | null): CaseReport {
    if (this.request.update || report.runs.length === 0) return report;
    const identity = this.identify(file, report);
    const stored = findSameCase(this.entries, identity);
    if (stored === undefined) {
      this.unmatchedCases.push(identity);
      return { ...report, moved: [], not_in_baseline: true };
    }
    this.matchedEntries.add(stored);
    return addChangesSince(stored, this.guardCheck(stored, this.compare(file, stored, report, replay)));
  }

  /**
   * Reports the expectations that were removed or loosened since the baseline: as a note, or as findings under
   * `isStrict`.
   */
  private guardCheck({ settings: before }: BaselineEntry, report: CaseReport): CaseReport {
    const { settings: after, survival, status } = report;
    if (before === undefined || after === undefined) {
      if (this.request.isStrict) this.gaps.add('expectations');
      return report;
    }
    const weakenings = listWeakenings(before, after, survival?.downtime_seconds);
    if (weakenings.length === 0) return report;
    const texts = weakenings.map(describeWeakening);
    if (!this.request.isStrict) {
      const note = `it expects less than its baseline: ${texts.join('; ')}. --update accepts this.`;
      return { ...report, weakenings, notes: [...report.notes, note] };
    }
    const place = { line: 1, column: 1, excerpt: '', seed: null, seeds: 1, replay: null };
    const findings = texts.map((message): TestFinding => ({ kind: 'weakened', message, ...place }));
    return {
      ...report,
      weakenings,
      status: status === 'passed' ? 'failed' : status,
      findings: [...report.findings, ...findings],
    };
  }

  /** Adds what has changed since the baseline to a judged case that was explained anew. */
  addChanges(file: string, report: CaseReport): CaseReport {
    const stored = this.request.update ? undefined : findSameCase(this.entries, this.identify(file, report));
    return stored === undefined ? report : addChangesSince(stored, report);
  }

  private identify(file: string, { matrix, variant, fingerprint }: CaseReport): CaseIdentity {
    return { file: toBaselineName(this.request.file, file), cell: formatCell(matrix), variant, fingerprint };
  }

  private compare(
    file: string,
    stored: BaselineEntry,
    { matches_baseline: _ofShard, ...report }: CaseReport,
    replay: ((seed: number) => string) | null,
  ): CaseReport {
    const { entry, corrected, isOutdated } = correctEntry(stored, report, this.request.exact);
    if (isOutdated && stored.fingerprint !== undefined) this.gaps.add('corrections');
    const known = new Map(entry.runs.map((run) => [run.seed, run]));
    const moved: MovedMetric[] = [];
    const pairs: (readonly [BaselineRun, RunMetrics])[] = [];
    // The metrics added after 2.8.0 are only compared if both sides have `services`. A partial update can keep older
    // entries, which have neither.
    const hasLaterMetrics = stored.services !== undefined && report.services !== undefined;
    let hashesMoved = 0;
    for (const run of report.runs) {
      const before = known.get(run.seed);
      if (before === undefined) {
        this.unknownRuns += 1;
        continue;
      }
      pairs.push([before, run]);
      const metrics = this.listMovedMetrics(before, run).filter(
        ({ figure: metric }) => hasLaterMetrics || !laterMessageMetrics.includes(metric),
      );
      const bursts = findMovedBursts(before, run, this.tolerances, metrics);
      moved.push(...metrics, ...bursts);
      if (lacksBursts(before) || lacksBursts(run)) this.gaps.add('bursts');
      if (!hasWork(before) || !hasWork(run)) this.gaps.add('work');
      if (before.trace_hash === run.trace_hash) continue;
      const hashes = { was: before.trace_hash, is: run.trace_hash };
      if (this.request.exact) moved.push({ seed: run.seed, figure: 'trace_hash', ...hashes, allowed: null });
      else if (metrics.length + bursts.length + corrected.length === 0) hashesMoved += 1;
    }
    if (pairs.length === 0) return { ...report, moved, not_in_baseline: true };
    const gridMoves = listGridMoves(entry, report);
    const grid = gridMoves.filter((move) => !isToleratedMove(move, this.tolerances));
    moved.push(...grid.map((move) => toMovedMetric(move, pairs[0]![1].seed)));
    const edits = new ClientEdits(entry.settings, report.settings);
    const rename = createRenamer(entry, report);
    const services =
      entry.services &&
      report.services &&
      new ServiceMatches(entry.services, report.services, rename, (workloads) => edits.affects(workloads));
    if (entry.services === undefined && report.services !== undefined) this.gaps.add('problems');
    const runs = pairs.flatMap(([{ problems: before }, { seed, problems: after }]) =>
      before && after ? { seed, before, after } : [],
    );
    const comparison = compareWithBaseline(pairs, isRenamedSince(entry, report), {
      problems: services && runs.length === pairs.length ? { runs, services } : undefined,
      onlyAddsClients: edits.onlyAddsClients,
      shortfalls: [
        ...this.compareSetups(entry, report, rename),
        ...(services && entry.resilience && report.survival && hasSameSeeds(entry, report)
          ? listNewlyDamaged(entry.resilience, report.survival, services)
          : []),
      ],
      grid,
      doubtfulGains: isOutdated ? listOverstatedColumns(report) : [],
      allowsForRates: entry.resilience !== undefined && report.survival !== undefined,
      ignoresParkedPoison: entry.resilience?.routes !== undefined && report.survival !== undefined,
    });
    for (const column of comparison.not_compared) this.columnsNotCompared.add(column);
    const isMatch =
      hasSameSeeds(entry, report) &&
      entry.cells?.length === report.survival?.cells.length &&
      [moved, gridMoves, corrected, comparison.columns, comparison.not_compared].every(
        ({ length }) => length === 0,
      ) &&
      (comparison.shortfalls ?? comparison.problems) === undefined;
    const compared = {
      ...report,
      ...(isMatch && { matches_baseline: true as const }),
      notes: [...report.notes, ...describeCorrections(corrected)],
      moved,
      comparison,
    };
    const failsOnChange = this.request.failOn === 'changed';
    if (!failsOnChange && entry.fingerprint === undefined) this.gaps.add('fingerprint');
    const regressions = failsOnChange
      ? listSetupRegressions(comparison, this.tolerances)
      : listRegressions(comparison, pairs, this.tolerances);
    if (regressions.length + gridMoves.length + comparison.columns.length === 0 && hashesMoved > 0) {
      this.hashesMoved += hashesMoved;
      this.casesWithMovedHash.push(file);
    }
    if (regressions.length === 0 && !(failsOnChange && moved.length > 0)) return passCase(compared);
    // No metric shows how the cluster ends, that a fault is idle, or who gets what.
    if (moved.length === grid.length)
      moved.push(...regressions.map((each) => ({ seed: pairs[0]![1].seed, ...each })));
    return failCase(compared, replay);
  }

  private compareSetups(
    entry: BaselineEntry,
    report: CaseReport,
    rename: (workload: string) => string,
  ): readonly BaselineShortfall[] {
    const { flows, survival } = report;
    if (entry.resilience && survival && !hasSameSeeds(entry, report)) this.gaps.add('seeds');
    else if (entry.resilience?.outages && entry.cells === undefined) this.gaps.add('cells');
    if (entry.flows === undefined && flows !== undefined) this.gaps.add('flows');
    if (entry.resilience === undefined && survival !== undefined) this.gaps.add('resilience');
    if (entry.resilience && entry.resilience.routes === undefined) this.gaps.add('routes');
    if (entry.resilience && entry.resilience.outages === undefined) this.gaps.add('outages');
    if (entry.flows === undefined || flows === undefined) return [];
    return [
      ...listFlowShortfalls(entry.flows, flows, survival !== undefined),
      ...(entry.resilience ? listResilienceShortfalls(entry.resilience, survival, rename) : []),
    ];
  }

  /**
   * Returns the updated baseline, or else the notes and the obsolete scenarios. `complete` means that no case of these
   * files was filtered out, so an update drops their other entries. `suite` is null if a filter may hide scenarios, or
   * if another shard reports the obsolete ones.
   */
  close(files: readonly FileReport[], complete: boolean, suite: SuiteScope | null): ClosedBaseline {
    const { file, update, isStrict } = this.request;
    if (update) return this.updated(files, complete);
    const gone = suite === null ? [] : listObsoleteEntries(file, this.was.entries, suite);
    const obsolete = gone.map((entry) => toObsoleteScenario(file, entry, isStrict));
    return {
      notes: [...noteObsolete(obsolete), ...this.listNotes()],
      ...(gone.length > 0 && { obsolete }),
      text: null,
    };
  }

  private listNotes(): readonly string[] {
    const { version } = this;
    const { file } = this.request;
    const unused = this.was.entries.filter((entry) => !this.matchedEntries.has(entry));
    const notes = [...describeUnmatchedCases(file, this.unmatchedCases, unused)];
    if (this.hashesMoved > 0) {
      const where = listFew([...new Set(this.casesWithMovedHash)], 'files');
      const made =
        this.was.version === version
          ? ''
          : ` (${file} was written by Watership ${this.was.version}; this is ${version})`;
      const outcome = Object.keys(this.tolerances).length > 0 ? 'are within their tolerance' : 'match';
      notes.push(
        `the trace hash of ${formatCounted(this.hashesMoved, 'run')} changed, but ${this.gaps.isGridPartial ? 'the compared' : 'all'} metrics ${outcome}${made}: ${where}`,
      );
    }
    if (this.unknownRuns > 0)
      notes.push(`${formatCounted(this.unknownRuns, 'run is', 'runs are')} not in ${file} yet: use --update`);
    if (this.columnsNotCompared.size > 0)
      notes.push(
        `not compared, because an earlier version did not record them: ${[...this.columnsNotCompared].join(', ')}. Use --update`,
      );
    return [...notes, ...this.gaps.notes];
  }

  private listMovedMetrics(before: BaselineRun, run: RunMetrics): readonly MovedMetric[] {
    return this.was.figures.flatMap((metric): MovedMetric[] => {
      // Metrics that this version does not have are not compared.
      if (!baselineMetrics.includes(metric)) return [];
      // A partial update keeps entries of an earlier version, in which an absent count is unknown rather than 0.
      if (metric.startsWith('work.') && !(hasWork(before) && hasWork(run))) return [];
      const { [metric]: was = 0 } = before.figures;
      const { [metric]: is = 0 } = run.figures;
      const allowed = computeAllowedRange(metric, was, this.tolerances);
      const held = allowed === null || is === null ? was === is : is >= allowed[0] && is <= allowed[1];
      return held ? [] : [{ seed: run.seed, figure: metric, was, is, allowed }];
    });
  }

  private updated(files: readonly FileReport[], complete: boolean): ClosedBaseline {
    const { version } = this;
    // Another shard may have updated the file during the runs.
    const current = readBaseline(this.request.file) ?? this.was;
    const tolerances = { ...current.tolerances, ...this.request.tolerances };
    const fresh: BaselineEntry[] = [];
    for (const { file, cases } of files)
      for (const report of cases) {
        const { runs, flows, services, survival, settings, coverage } = report;
        if (runs.length === 0) continue;
        fresh.push({
          ...this.identify(file, report),
          revision: METRICS_REVISION,
          flows,
          services,
          resilience: survival?.resilience,
          cells: survival && storeCells(survival),
          settings,
          risks: coverage?.risks?.flatMap(({ subjects = [] }) => subjects),
          runs: runs.map(({ seed, trace_hash, figures: metrics, bursts, scorecard, faults, problems }) => ({
            seed,
            trace_hash,
            figures: metrics,
            bursts,
            scorecard,
            faults,
            problems,
          })),
        });
      }
    const gone = new Set(
      complete ? listObsoleteEntries(this.request.file, current.entries, { folders: [], files }) : [],
    );
    const byName = groupBy(fresh, toCaseName);
    const kept = current.entries.filter(
      (entry) =>
        !gone.has(entry) && !findSameCase(byName, entry) && entryFileExists(this.request.file, entry),
    );
    // A file can be named twice, by different paths.
    const added = fresh.filter((entry) => findSameCase(byName, entry) === entry);
    const entries = [...kept, ...added].toSorted(compareCases);
    const runs = added.reduce((sum, entry) => sum + entry.runs.length, 0);
    return {
      notes: [`${this.request.file} was updated with ${formatCounted(runs, 'run')}`],
      text: formatBaseline({ version, figures: baselineMetrics, tolerances, entries }),
    };
  }
}

/** Returns a function that gives today's name of a consumer of the baseline. */
function createRenamer(
  { flows: before }: BaselineEntry,
  { flows }: CaseReport,
): (workload: string) => string {
  const successors = before && flows && matchConsumers(before, flows);
  return (name) => successors?.get(name)?.name ?? name;
}

function describeCorrections(corrected: readonly string[]): readonly string[] {
  if (corrected.length === 0) return [];
  return [
    `not judged, because the baseline predates a correction in Watership: ${corrected.join(', ')}. Use --update`,
  ];
}

type ComparedCase = CaseReport & {
  readonly moved: readonly MovedMetric[];
  readonly comparison: BaselineComparison;
};

function failCase(
  { flows_note: flowsNote, ...report }: ComparedCase,
  replay: ((seed: number) => string) | null,
): CaseReport {
  const { seed, cell } = describeVerdict(report)!;
  const rerun = seed === null ? cell?.replay : replay?.(seed);
  return {
    ...report,
    status: report.status === 'passed' ? 'failed' : report.status,
    // Following this note would make the changed flows the expected ones.
    notes: report.notes.filter((_, nth) => nth !== flowsNote),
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
const impacts = [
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
    impacts.includes(metric) ? impacts.indexOf(metric) : impacts.length;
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
