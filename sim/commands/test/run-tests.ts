/** Reports each case in the order of the plan. `--bail` counts in this order, whatever the workers do. */
import { ExpectationPlaces } from '../../scenario/queries/expectation-place.ts';
import type { ScenarioError } from '../../scenario/problem.ts';
import type { PlannedSet } from '../../runner/plan.ts';
import { addFix } from '../run/index.ts';
import type { JobEnd } from '../../runner/job.ts';
import { type AnswerWithFix, CaseTally, type FileTally, type LoadWords, type TestJob } from './case-tally.ts';
import { Durations, toReportedProblem, type CaseReport, type FileReport } from './report.ts';
import type { PlannedCase, PlannedFile } from './test-plan.ts';
import { type AsyncFeature, type Rounds, runEach } from '../../runner/rounds.ts';
import { type BrokenRun, type FeatureOptions, runFeature, type Session } from '../../runner/runner.ts';
import { formatFaultId } from '../survival/index.ts';
import type { FoundFix } from '../../fixes/found-fix.ts';
import { type RiskFinder } from '../../runs/setup-risks.ts';
import type { FixSearchOptions } from '../../fixes/search-request.ts';
import { listEarlierValues } from './settings.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export interface TestOptions {
  readonly load: LoadWords;
  /** Number of cases that did not pass after which the rest are skipped; null: none are skipped. */
  readonly bail: number | null;
  readonly reporters?: {
    fileInvalid(file: FileReport): void;
    /** The cluster of a case cannot form. */
    refuse(error: ScenarioError): void;
    caseEnded(file: string, report: CaseReport, durations: Durations): void;
  };
  readonly baseline?: {
    judge(file: string, report: CaseReport, replay: (seed: number) => string): CaseReport;
    addChanges(file: string, report: CaseReport): CaseReport;
  } | null;

  /** False skips the search for fixes. */
  readonly remedies?: boolean;
  /** False skips the further seeds for the failed cells of `survives`. */
  readonly repeats?: boolean;
  /**
   * Called once with the verdicts: before the search for fixes, which adds to the same reports, or when the tests are
   * cancelled. The cases that have not ended are then skipped.
   */
  readonly onVerdicts?: (
    run: TestRun,
    state: { readonly isComplete: boolean; readonly searchesNext: boolean },
  ) => void;
}

/** Number of summaries that get remedies. Reporters show as many summaries in full. */
const SUMMARIES_WITH_REMEDIES = 5;

export interface TestRun {
  readonly files: readonly FileReport[];
  readonly durations: Durations;
  readonly brokenRuns: readonly BrokenRun[];
}

/** Runs the planned cases, and searches for fixes for the first ones that fail. */
export function runTests(
  planned: readonly PlannedFile[],
  options: TestOptions,
  featureOptions?: FeatureOptions,
): Promise<TestRun> {
  return runFeature((session) => testRounds(planned, options, session), featureOptions);
}

async function* testRounds(
  planned: readonly PlannedFile[],
  options: TestOptions,
  session: Session,
): AsyncFeature<TestRun> {
  const hasChecks = planned.some(({ cases }) => cases.some(({ plan }) => plan.scenario.expect !== null));
  const tests = new TestSession(planned, options, hasChecks ? await session.loadRules?.() : undefined);
  const run = { files: tests.files, durations: tests.durations, brokenRuns: session.brokenRuns };
  try {
    yield* runCases(tests, options, session);
    if (options.repeats !== false) yield* tests.repeatFailedCells();
  } catch (error) {
    if (session.signal.aborted) {
      tests.close();
      options.onVerdicts?.(run, { isComplete: false, searchesNext: false });
    }
    throw error;
  }
  tests.close();
  const searchesNext =
    options.remedies !== false && tests.files.some(({ cases }) => cases.some((each) => each.story !== null));
  options.onVerdicts?.(run, { isComplete: true, searchesNext });
  if (searchesNext)
    yield* tests.findRemedies(async function* (plan, failed, options) {
      let set: readonly string[] = [];
      const onFix = (fix: FoundFix): void => void (set = fix.set);
      const { result } = yield* addFix(failed, plan, session, { goal: 'expectations', onFix, ...options });
      return { answer: result.answer, set };
    });
  return run;
}

function* runCases(tests: TestSession, options: TestOptions, session: Session): Rounds<void> {
  const total = yield* tests.aim();
  session.announce({ total, status: () => `${tests.bad} failed` });
  tests.reportCompleted();
  yield* runEach(tests.jobs(), {
    isEnough: () => tests.isOver,
    getRerun:
      ({ tally, seed, varied, cell }) =>
      (file) =>
        varied?.replay ?? tally.replay(seed, file, cell && formatFaultId(cell.added)),
    onOutcome: (outcome, job) => {
      if (outcome.kind === 'refused') options.reporters?.refuse(outcome.error);
      tests.onEnd(outcome, job);
    },
  });
}

type GrowingFile = FileReport & { readonly cases: CaseReport[] };

class TestSession {
  readonly files: readonly GrowingFile[];
  readonly durations = new Durations();
  /** Cases in the order in which they are reported. An invalid file has no cases, and appears once with null. */
  private readonly units: readonly { readonly file: GrowingFile; readonly tally: CaseTally | null }[];
  private reported = 0;
  /** The cases so far that did not pass, be it against their expectations or their baseline. */
  bad = 0;

  constructor(
    planned: readonly PlannedFile[],
    private readonly options: TestOptions,
    findRisks: RiskFinder | undefined,
  ) {
    const units = planned.map(({ file, nth, error, cases }) => {
      const report: GrowingFile = {
        file,
        nth,
        problems: (error?.problems ?? []).map(toReportedProblem),
        cases: [],
      };
      return { report, tallies: createTallies(file, cases, options.load, findRisks) };
    });
    this.files = units.map(({ report }) => report);
    this.units = units.flatMap(({ report, tallies }) =>
      (tallies.length === 0 ? [null] : tallies).map((tally) => ({ file: report, tally })),
    );
  }

  /** Makes the pilot runs of all cases. Returns the number of all runs, with those. */
  *aim(): Rounds<number> {
    let total = 0;
    for (const tally of this.units.flatMap((unit) => unit.tally ?? [])) {
      for (const round of tally.aim()) {
        total += round.scenarios.length;
        yield round;
      }
      total += tally.runCount;
    }
    return total;
  }

  *jobs(): Iterable<TestJob> {
    for (const { tally } of this.units)
      for (const job of tally?.jobs() ?? []) {
        if (this.isOver) return;
        yield job;
      }
  }

  onEnd(outcome: JobEnd, job: TestJob): void {
    job.tally.add(job, outcome);
    this.reportCompleted();
  }

  reportCompleted(): void {
    for (;;) {
      const unit = this.units[this.reported];
      if (unit === undefined || unit.tally?.isComplete === false || this.isOver) return;
      this.reportOne(unit.file, unit.tally, false);
    }
  }

  /** Skips the rest. Later cells of a matrix may need wider limits than those that were reported first. */
  close(): void {
    for (const { file, tally } of this.units.slice(this.reported)) this.reportOne(file, tally, true);
    for (const { file, tally } of this.units) {
      const nth = file.cases.findIndex((report) => tally?.matchesCase(report) === true);
      const report = file.cases[nth];
      if (report?.accept !== undefined) file.cases[nth] = tally!.addAcceptingLine(report);
    }
  }

  *repeatFailedCells(): Rounds<void> {
    for (const { file, tally } of this.units) {
      const nth = file.cases.findIndex((report) => tally?.matchesCase(report) === true);
      const report = file.cases[nth];
      if (report?.status !== 'failed') continue;
      const repeated = yield* tally!.addRepeats(report);
      file.cases[nth] = tally!.locateEdits(
        this.options.baseline?.addChanges(file.file, repeated) ?? repeated,
      );
    }
  }

  /** Adds remedies to the first summaries. */
  async *findRemedies(
    find: (
      plan: PlannedSet,
      run: ScenarioRun,
      options: Pick<FixSearchOptions, 'check' | 'undo'>,
    ) => AsyncFeature<AnswerWithFix>,
  ): AsyncFeature<void> {
    const withSummary = this.units
      .flatMap(({ file, tally }) => {
        const nth = file.cases.findIndex((report) => tally?.matchesCase(report) === true);
        return tally !== null && (file.cases[nth]?.story ?? null) !== null ? [{ file, tally, nth }] : [];
      })
      .slice(0, SUMMARIES_WITH_REMEDIES);
    for (const { file, tally, nth } of withSummary) {
      const report = file.cases[nth]!;
      const undo = listEarlierValues(report.changed_settings ?? []);
      const answer = yield* tally.answered((plan, run, check) => find(plan, run, { check, undo }), undo);
      if (answer !== null && report.story !== null)
        file.cases[nth] = { ...report, story: { ...report.story, answer } };
    }
  }

  get isOver(): boolean {
    return this.options.bail !== null && this.bad >= this.options.bail;
  }

  private reportOne(file: GrowingFile, tally: CaseTally | null, skipped: boolean): void {
    const { reporters, baseline } = this.options;
    this.reported += 1;
    if (tally === null) {
      this.bad += 1;
      return reporters?.fileInvalid(file);
    }
    const whole = skipped ? tally.skipped() : tally.report();
    const report = tally.locateEdits(
      baseline?.judge(file.file, whole, (seed) => tally.replay(seed)) ?? whole,
    );
    if (!skipped) this.durations.set(file.file, report.nth, tally.elapsedMs);
    if (report.status !== 'passed' && report.status !== 'skipped') this.bad += 1;
    file.cases.push(report);
    reporters?.caseEnded(file.file, report, this.durations);
  }
}

/** Makes the tallies of a file. Its text is read again for places only if something fails. */
function createTallies(
  file: string,
  cases: readonly PlannedCase[],
  load: LoadWords,
  findRisks: RiskFinder | undefined,
): readonly CaseTally[] {
  let places: ExpectationPlaces | undefined;
  const text = cases[0]?.plan.scenario.source.text ?? '';
  const getPlaces = (): ExpectationPlaces => (places ??= new ExpectationPlaces(file, text));
  const ofFile: FileTally = { checkedRuns: [], checks: [] };
  return cases.map((planned) => new CaseTally(planned, getPlaces, load, ofFile, findRisks));
}
