/** A baseline during a test run: it judges each case against its entry, or records the cases for an update. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { formatCell } from '../../runner/plan.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { formatCounted, list } from '../../text/phrases.ts';
import { didYouMean } from '../../scenario/text/suggest.ts';
import {
  type BaselineContent,
  type BaselineEntry,
  formatBaseline,
  readBaseline,
  toBaselineName,
} from './baseline-file.ts';
import { type CaseIdentity, compareCases, findSameCase, toCaseName } from './case-identity.ts';
import { type ComparisonRules, judgeAgainstEntry } from './compare-entry.ts';
import { addChangesSince } from './failure-opening.ts';
import { storeCells } from './grid-moves.ts';
import { listObsoleteEntries, type SuiteFiles, toObsoleteScenario } from './obsolete-entries.ts';
import type { CaseReport, FileReport, TestFinding, TestReport } from './report.ts';
import type { Tolerances } from './tolerance.ts';
import { describeMissingEntry, describeUncompared, listUnrecordedParts } from './uncompared.ts';
import { describeWeakening, listFewerSeeds, listWeakenings } from './weakened-check.ts';

export interface BaselineRequest {
  readonly file: string;
  readonly update: boolean;
  /** Tolerances from the command line. They override those of the file. */
  readonly tolerances: Tolerances;
  readonly exact: boolean;
  readonly failOn: 'worse' | 'changed';
}

/** Reads `--fail-on`. Throws UsageError. */
export function parseFailOn(written: string | null, exact: boolean): BaselineRequest['failOn'] {
  if (written === null) return exact ? 'changed' : 'worse';
  if (written === 'changed') return written;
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
  private readonly rules: ComparisonRules;
  private readonly entries: ReadonlyMap<string, readonly BaselineEntry[]>;
  private furtherRuns = 0;
  private readonly unrecordedParts = new Set<string>();

  /** Throws UsageError. */
  constructor(
    private readonly request: BaselineRequest,
    private readonly version: string,
  ) {
    const read = readBaseline(request.file);
    if (read === null && !request.update)
      throw new UsageError(`the baseline ${request.file} does not exist`, 'create it with --update');
    this.was = read ?? { tolerances: {}, entries: [] };
    this.rules = { ...request, version, tolerances: { ...this.was.tolerances, ...request.tolerances } };
    this.entries = groupBy(this.was.entries, toCaseName);
  }

  /**
   * Fails the case if it is worse than its entry, is checked less, or cannot be compared with it. `replay` returns the
   * command that repeats a seed.
   */
  judge(file: string, report: CaseReport, replay: ((seed: number) => string) | null): CaseReport {
    if (this.request.update || report.runs.length === 0) return report;
    const identity = this.identify(file, report);
    const entry = findSameCase(this.entries, identity);
    if (entry === undefined) {
      const message = describeMissingEntry(this.request.file, identity, this.was.entries);
      return addFailures({ ...report, moved: [], not_in_baseline: true }, 'uncompared', [message]);
    }
    const compared = judgeAgainstEntry(entry, report, this.rules, replay);
    if (!compared.not_in_baseline) {
      const seeds = new Set(entry.runs.map(({ seed }) => seed));
      this.furtherRuns += report.runs.filter(({ seed }) => !seeds.has(seed)).length;
      for (const part of listUnrecordedParts(entry, report)) this.unrecordedParts.add(part);
    }
    const judged = addFailures(compared, 'uncompared', describeUncompared(entry, compared));
    return addChangesSince(entry, guardCheck(entry, judged));
  }

  /** Adds what has changed since the baseline to a judged case that was explained anew. */
  addChanges(file: string, report: CaseReport): CaseReport {
    const entry = this.request.update ? undefined : findSameCase(this.entries, this.identify(file, report));
    return entry === undefined ? report : addChangesSince(entry, report);
  }

  /**
   * Returns the updated baseline, or else the notes and the obsolete scenarios. `complete` means that no case of these
   * files was filtered out, so an update drops their other entries. `suite` is null if a filter may hide scenarios, or
   * if another shard reports the obsolete ones.
   */
  close(files: readonly FileReport[], complete: boolean, suite: SuiteFiles | null): ClosedBaseline {
    const { file, update } = this.request;
    if (update) return this.update(files, complete);
    const gone = suite === null ? [] : listObsoleteEntries(file, this.was.entries, suite);
    return {
      notes: this.listNotes(),
      ...(gone.length > 0 && { obsolete: gone.map((entry) => toObsoleteScenario(file, entry)) }),
      text: null,
    };
  }

  private identify(file: string, { matrix, variant, fingerprint }: CaseReport): CaseIdentity {
    return { file: toBaselineName(this.request.file, file), cell: formatCell(matrix), variant, fingerprint };
  }

  private listNotes(): readonly string[] {
    const { file } = this.request;
    const notes: string[] = [];
    if (this.furtherRuns > 0)
      notes.push(`${formatCounted(this.furtherRuns, 'run is', 'runs are')} not in ${file} yet: use --update`);
    if (this.unrecordedParts.size > 0)
      notes.push(
        `for some scenarios, ${file} does not record ${list([...this.unrecordedParts])}: use --update`,
      );
    return notes;
  }

  private update(files: readonly FileReport[], complete: boolean): ClosedBaseline {
    const { file: baseline } = this.request;
    // Another shard may have updated the file during the runs.
    const current = readBaseline(baseline) ?? this.was;
    const fresh = files.flatMap(({ file, cases }) =>
      cases.filter(({ runs }) => runs.length > 0).map((report) => this.toEntry(file, report)),
    );
    const gone = new Set(listObsoleteEntries(baseline, current.entries, complete ? files : []));
    const byName = groupBy(fresh, toCaseName);
    const kept = current.entries.filter((entry) => !gone.has(entry) && !findSameCase(byName, entry));
    // A file can be named twice, by different paths.
    const added = fresh.filter((entry) => findSameCase(byName, entry) === entry);
    const runs = added.reduce((sum, entry) => sum + entry.runs.length, 0);
    const content = {
      tolerances: { ...current.tolerances, ...this.request.tolerances },
      entries: [...kept, ...added].toSorted(compareCases),
    };
    return {
      notes: [`${baseline} was updated with ${formatCounted(runs, 'run')}`],
      text: formatBaseline(content, this.version),
    };
  }

  private toEntry(file: string, report: CaseReport): BaselineEntry {
    const { runs, flows, services, survival, settings, safeguards, coverage } = report;
    return {
      ...this.identify(file, report),
      version: this.version,
      unknown: { figures: [], columns: [] },
      stages: report.aimed_runs?.map(({ step, at, stage, client, scorecard }) => ({
        step,
        at,
        stage,
        client,
        scorecard,
      })),
      flows,
      services,
      resilience: survival?.resilience,
      cells: survival && storeCells(survival),
      settings,
      safeguards,
      risks: coverage?.risks?.flatMap(({ subjects = [] }) => subjects),
      runs: runs.map(({ verdict: _verdict, problem: _problem, ...run }) => ({
        ...run,
        scorecard: run.scorecard!,
      })),
    };
  }
}

/** Fails the case for each expectation that was removed or loosened since the baseline, and for fewer seeds. */
function guardCheck({ settings: before, runs, resilience }: BaselineEntry, report: CaseReport): CaseReport {
  const { settings: after, survival, seeds } = report;
  const ofRuns = listFewerSeeds(runs.length, seeds.count);
  const ofGrid =
    resilience && survival ? listFewerSeeds(resilience.seeds.count, survival.resilience.seeds.count) : [];
  const weakenings = [
    ...(before && after ? listWeakenings(before, after, survival?.downtime_seconds) : []),
    ...(ofRuns.length > 0 ? ofRuns : ofGrid),
  ];
  if (weakenings.length === 0) return report;
  return addFailures({ ...report, weakenings }, 'weakened', weakenings.map(describeWeakening));
}

/** The findings are in line 1 of the file, because no line belongs to the baseline. */
function addFailures(report: CaseReport, kind: TestFinding['kind'], messages: readonly string[]): CaseReport {
  if (messages.length === 0) return report;
  const place = { line: 1, column: 1, excerpt: '', seed: null, seeds: 1, replay: null };
  return {
    ...report,
    status: report.status === 'passed' ? 'failed' : report.status,
    findings: [...report.findings, ...messages.map((message) => ({ kind, message, ...place }))],
  };
}
