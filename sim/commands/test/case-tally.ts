/** Collects the results of one case, in the order of its seeds. */
import type { Advice } from '../../analysis/result/answer.ts';
import { markUnchecked } from '../../output/advice/check-outcome.ts';
import { isDetectionUntried } from '../../runs/aim-variations.ts';
import type { Judgement } from '../../analysis/checks/expectations.ts';
import { keepForSeeds } from '../../analysis/checks/judge-seeds.ts';
import { measureScorecard, type ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { findLeadCause } from '../../output/words/main-cause.ts';
import type { ExpectationPlaces } from '../../scenario/queries/expectation-place.ts';
import type { Scenario } from '../../scenario/model.ts';
import { formatReplayCommand, type Replayable } from '../../engine/replay.ts';
import { formatCellValues, type PlannedSet } from '../../runner/plan.ts';
import type { AsyncFeature, Rounds } from '../../runner/rounds.ts';
import type { RunJob, JobEnd } from '../../runner/job.ts';
import { CaseChecks } from './case-checks.ts';
import { GridTally } from './grid-tally.ts';
import {
  type CaseReport,
  isOfBaseline,
  type RunMetrics,
  type CaseStatus,
  statusesWorstFirst,
  type RunSummary,
  type SurvivalReport,
  type ReportedAnswer,
  type AimedRunReport,
  type VariedRunReport,
} from './report.ts';
import { storeAdvice, storeGridAdvice } from './advice-text.ts';
import { CaseFindings } from './case-findings.ts';
import { toRunMetrics } from './run-metrics.ts';
import { computeFingerprint } from './fingerprint.ts';
import { ColumnCauses } from './column-causes.ts';
import { ProblemCauses } from './problem-causes.ts';
import { storeScorecard } from './stored-scorecard.ts';
import type { PlannedCase } from './test-plan.ts';
import { planVariedRuns, type VariedPlan } from './varied-faults.ts';
import {
  assessCoverage,
  type CheckCoverage,
  describeFixedCells,
  describeGridFix,
  extendAdviceToGrid,
  formatAcceptance,
  formatFaultId,
  type GridCell,
  listLeadingRisks,
  listSafeguards,
  loadGridSearch,
  repeatFailedCells,
  SurvivalCheck,
  toSetupEvidence,
  describeIdleParts,
} from '../survival/index.ts';
import type { RunFlows } from '../../analysis/result/flows.ts';
import { measureLatencies, reportCoverage, reportSurvival } from './survival-report.ts';
import { describeCellWhy, summariseRun, listFailedColumns, storeOutcome } from './run-summary.ts';
import { collectAssumed } from '../../output/words/assumed.ts';
import { listWarningNotes } from '../../scenario/warnings/list-warnings.ts';
import type { RiskFinder } from '../../runs/setup-risks.ts';
import {
  omitRepetitions,
  listBrokenChecks,
  planAimedRuns,
  type VariedRun,
  waiveAcceptedHazards,
} from '../run/index.ts';
import { tryIfValid, type Change } from '../../fixes/edits/change.ts';
import { collectSettings, locateChangedSettings } from './settings.ts';
import { listLeadingGuesses } from './guessed-failure.ts';
import { listOldReleaseCaveats } from '../../output/caveats/version-caveats.ts';
import { describeWorstRange, type MappedRun } from '../../output/scorecard/risk-ranges.ts';
import { listRequiredColumns } from '../../output/checks/describe-pass.ts';
import { describeSeedChecks, NOT_JUDGED } from '../../output/checks/describe-check.ts';
import { describeBlindSpots } from '../../output/notes/blind-spot-caveats.ts';
import { StepRemarks } from '../../output/notes/step-remarks.ts';
import { type CheckedRunSummary, summariseChecks } from '../../output/checks/accepting-line.ts';
import { listUnmodelledNames } from '../../output/caveats/ignored-settings.ts';
import { listCheckedColumns } from '../../analysis/result/checked-expectation.ts';
import { type StoredService, storeServices } from './stored-problems.ts';
import { getCheckVerdict, isLeftOpen } from '../../analysis/result/check-verdict.ts';
import type { RunAnswer } from '../../analysis/result/answer.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { dropReport, getStatedVerdict } from '../../output/describe-run.ts';
import { keepFailedChecks, listKeyedFailures } from '../../analysis/checks/stated-verdict.ts';

export interface AnswerWithFix {
  readonly answer: RunAnswer;
  /** The tested fix as arguments of `--set`; empty if none was found. */
  readonly set: readonly string[];
}

export type LoadWords = Pick<Replayable, 'overrides' | 'allowUnmodelled'>;

export interface TestJob extends RunJob {
  readonly tally: CaseTally;
  /** Absent for the seeds of the scenario as it is written. */
  readonly varied?: VariedRun;
  /** Present for a fault that `survives` adds. */
  readonly cell?: GridCell;
}

/** Shared by the cases of a file, because one `expect` serves all cells of its matrix. */
export interface FileTally {
  readonly checkedRuns: CheckedRunSummary[];
  readonly checks: SurvivalCheck[];
}

export class CaseTally {
  private readonly judgements: Judgement[] = [];
  private readonly runs: RunMetrics[] = [];
  private readonly variedRuns: VariedRunReport[] = [];
  private readonly aimedRuns: AimedRunReport[] = [];
  private readonly findings: CaseFindings;
  private readonly checks = new CaseChecks();
  private readonly causes = new ColumnCauses();
  private readonly problemCauses = new ProblemCauses();

  private summary: RunSummary | null = null;
  /** The run behind the summary, for the search for remedies. */
  private failed: { readonly run: ScenarioRun; readonly scenario: Scenario } | null = null;

  private readonly stepRemarks = new StepRemarks();
  /** The blind spots of the first seed. Those of the file are the same for all seeds. */
  private blindSpots: readonly string[] = [];
  /** The sentences of the gaps that `accept` lists. They need no note. */
  private readonly acceptedGaps = new Set<string>();
  private worst: CaseStatus = 'passed';
  /** Undefined without `--vary-faults`. */
  private varied: VariedPlan | undefined;
  private aimed: readonly VariedRun[] = [];
  private readonly mappedRuns: MappedRun[] = [];
  /** Null without `survives`. */
  private readonly survival: SurvivalCheck | null = null;
  /** This field and the next three come from the first seed. */
  private flows: RunFlows | undefined;
  private services: readonly StoredService[] | undefined;
  private latencies: Readonly<Record<string, number>> = {};
  private coverage: CheckCoverage | null = null;
  private readonly gridRuns = new GridTally();
  private added = 0;
  elapsedMs = 0;

  constructor(
    private readonly planned: PlannedCase,
    getPlaces: () => ExpectationPlaces,
    private readonly load: LoadWords,
    private readonly ofFile: FileTally = { checkedRuns: [], checks: [] },
    private readonly findRisks?: RiskFinder,
  ) {
    const { expect } = planned.plan.scenario;
    this.findings = new CaseFindings(getPlaces, (seed, fault) => this.replay(seed, undefined, fault));

    if (expect?.survival === undefined) return;
    this.survival = new SurvivalCheck(planned.plan);
    ofFile.checks.push(this.survival);
  }

  matchesCase({ nth }: CaseReport): boolean {
    return nth === this.planned.nth;
  }

  get isComplete(): boolean {
    return this.added === this.runCount;
  }

  get runCount(): number {
    return this.planned.plan.seeds + this.addedRuns.length + (this.survival?.runCount ?? 0);
  }

  private get addedRuns(): readonly VariedRun[] {
    return [...this.aimed, ...(this.varied?.runs ?? [])];
  }

  /** Makes the pilot runs, which decide the further jobs. */
  *aim(): Rounds<void> {
    this.aimed = yield* planAimedRuns(this.planned.plan);
    if (this.planned.variesFaults === true) this.varied = yield* planVariedRuns(this.planned.plan);
  }

  *jobs(): Iterable<TestJob> {
    const { scenario, firstSeed, seeds } = this.planned.plan;
    for (let nth = 0; nth < seeds; nth++) yield { scenario, seed: firstSeed + nth, tally: this };
    for (const varied of this.addedRuns)
      yield { scenario: varied.scenario, seed: varied.variation.seed, tally: this, varied };
    for (const job of this.survival?.jobs() ?? []) yield { ...job, tally: this };
  }

  /** Returns the command that repeats one run of the case. `file` may be a copy of the scenario file. */
  replay(seed: number, file = this.planned.plan.file, fault?: string): string {
    const { scenario } = this.planned.plan;
    return formatReplayCommand({ file, seed, fault, matrix: scenario.matrix, ...this.load });
  }

  /** Adds the outcome of a seed. Outcomes must come in the order of jobs. */
  add({ seed, varied, cell }: TestJob, outcome: JobEnd): void {
    this.added += 1;
    const where = cell === undefined ? (varied ?? seed) : { seed, fault: formatFaultId(cell.added) };
    if (cell !== undefined && outcome.kind !== 'ended') cell.counts.not_applied += 1;
    switch (outcome.kind) {
      case 'ended':
        this.elapsedMs += outcome.elapsedMs ?? 0;
        if (cell !== undefined) return this.gridRuns.add(this.survival!, cell, outcome.run);
        return varied === undefined ? this.addRun(outcome.run) : this.addVariedRun(outcome.run, varied);
      case 'refused':
        this.worsen('refused');
        for (const { line, column, message, hint } of outcome.error.problems)
          this.findings.add(
            'error',
            { line, column, message: hint === undefined ? message : `${message}: ${hint}` },
            seed,
          );
        return;
      case 'broken':
        this.worsen('defect');
        this.findings.addDefect(outcome.error, where);
    }
  }

  report(): CaseReport {
    const { expect } = this.planned.plan.scenario;
    const ofTheSet = describeSeedChecks(expect, this.judgements);
    for (const check of ofTheSet.filter(({ judged, held }) => judged && !held)) {
      this.findings.addFailure(check, check, null);
      this.worsen('failed');
    }
    for (const check of ofTheSet.filter(({ judged }) => !judged)) {
      this.findings.add('expectation', { line: check.line, column: 1, message: NOT_JUDGED }, null);
      this.worsen('unknown');
    }
    if (this.survival !== null) this.worsen(this.survival.verdict);
    // An imported file may have changed since it was loaded.
    const settings = tryIfValid(() => collectSettings(this.planned.plan.scenario));

    const causes = this.causes.list();
    const problemCauses = this.problemCauses.list();
    const window = describeWorstRange(this.mappedRuns);
    const notes = [
      ...(window === null ? [] : [`${window}.`]),
      ...this.listCaveats(),
      ...listOldReleaseCaveats(this.planned.plan.scenario, this.survival !== null),
    ];
    const unmodelled = listUnmodelledNames(this.planned.plan.scenario);
    return this.addAcceptingLine({
      ...this.skipped(),
      status: this.worst,
      fingerprint: computeFingerprint(this.planned.plan.scenario),
      ...collectAssumed([this.planned.plan.scenario]),
      runs: this.runs,
      checks: this.checks.list(ofTheSet),
      ...(this.aimedRuns.length > 0 && { aimed_runs: this.aimedRuns }),
      ...(this.variedRuns.length > 0 && { varied_runs: this.variedRuns }),
      ...(this.flows && { flows: this.flows }),
      ...(this.coverage && { coverage: reportCoverage(this.coverage) }),
      ...(settings && { settings }),
      safeguards: listSafeguards(this.planned.plan.scenario),
      ...(this.services && { services: this.services }),
      ...this.explain(),
      notes,
      ...(unmodelled.length > 0 && { unmodelled }),
      ...(causes.length > 0 && { column_causes: causes }),
      ...(problemCauses.length > 0 && { problem_causes: problemCauses }),
    });
  }

  /** Adds their lines to the edits since the baseline. */
  locateEdits(report: CaseReport): CaseReport {
    const { changed_settings: changes } = report;
    const { source } = this.planned.plan.scenario;
    return changes ? { ...report, changed_settings: locateChangedSettings(source, changes) } : report;
  }

  /** The parts of the report that depend on which cell is the worst. */
  private explain(): Pick<
    CaseReport,
    'survival' | 'findings' | 'story' | 'leading_risks' | 'leading_guesses'
  > {
    const { survival, failed, coverage, planned } = this;
    const ofCell = this.summariseWorstCell();
    const summary = ofCell ?? this.summary;
    const risks =
      ofCell === null && failed !== null
        ? listLeadingRisks(planned.plan.scenario, coverage, {
            run: failed.run,
            columns: this.listFailedColumns(),
          })
        : (survival?.leadingRisks ?? []);
    const shown = ofCell && survival?.shown;
    const guesses = listLeadingGuesses(
      planned.plan.scenario,
      (shown ?? failed)?.run.problems ?? [],
      shown?.cell.outcome.failedColumns ?? this.listFailedColumns(),
    );
    return {
      ...(survival && { survival: this.reportGrid(survival) }),
      findings: this.findings.list(
        survival?.listFailures(
          shown ? shown.failure.cause : failed?.run && findLeadCause(failed.run.result.answer),
        ),
        ofCell !== null,
      ),
      story: summary,
      ...(this.worst === 'failed' && risks.length > 0 && { leading_risks: risks }),
      ...(guesses.length > 0 && { leading_guesses: guesses }),
    };
  }

  /** Null unless a cell says more than the runs as written. */
  private summariseWorstCell(): RunSummary | null {
    if (!this.survival?.outweighs(this.listFailedColumns())) return null;
    const { run, cell, failure } = this.survival.shown!;
    const fault = formatFaultId(cell.added);
    // The notes of a cell are about steps and clients that the file does not have.
    const { why_remark: _, ...summary } = summariseRun(
      run,
      failure.isBeyondExpect ? undefined : describeCellWhy(run),
    );
    return { ...summary, remarks: [], fault, replay: this.replay(summary.seed, undefined, fault) };
  }

  private listFailedColumns(): readonly ScorecardColumn[] {
    const checked = this.failed?.run.judgement.checked ?? [];
    return checked.filter(({ held }) => !held).flatMap(listCheckedColumns);
  }

  /** Returns the report with the share of seeds in which each failed cell fails, which can make another the worst. */
  *addRepeats(report: CaseReport): Rounds<CaseReport> {
    const { survival } = this;
    if (survival === null || report.survival === undefined) return report;
    yield* repeatFailedCells([survival], (_, { seed, fault }, file) => this.replay(seed, file, fault));
    const { leading_risks: _risks, leading_guesses: _guesses, ...rest } = report;
    const { findings, ...explained } = this.explain();
    const ofBaseline = report.findings.filter(isOfBaseline);
    return this.addAcceptingLine({ ...rest, ...explained, findings: [...findings, ...ofBaseline] });
  }

  private reportGrid(check: SurvivalCheck): SurvivalReport {
    return reportSurvival(
      check,
      this.gridRuns,
      { latencies: this.latencies, flows: this.flows },
      (seed, fault) => this.replay(seed, undefined, fault),
    );
  }

  /** The line covers the runs of the file so far. It is in the summary too, for the reporters that print only that. */
  addAcceptingLine({ accept: _earlier, ...report }: CaseReport): CaseReport {
    const evidence = { ...this.ofFile, flows: this.flows };
    const accepting = this.worst === 'passed' ? null : formatAcceptance(this.planned.plan.scenario, evidence);
    const { accept: _inSummary, accept_warning: _warning, ...summary } = report.story ?? ({} as RunSummary);
    const line = accepting === null ? {} : { accept: accepting.line };
    const warning = accepting?.warning ?? null;
    const withLine = report.story && {
      ...summary,
      ...line,
      ...(warning !== null && { accept_warning: warning }),
    };
    return { ...report, story: withLine, ...line };
  }

  /** Returns the answer for the summary with a remedy that `seek` has found; null if the case has no summary. */
  async *answered(
    seek: (plan: PlannedSet, run: ScenarioRun, check: PlannedSet | null) => AsyncFeature<AnswerWithFix>,
    undo: readonly Change[],
  ): AsyncFeature<ReportedAnswer | null> {
    const ofCell = this.summariseWorstCell();
    const { survival, planned } = this;
    const options = { undo, findRisks: this.findRisks };
    // The search does not make the runs of `--vary-faults`, so it cannot tell that this check passes.
    const { variesFaults = false } = planned;
    const qualify = (advice: Advice | null) => (variesFaults ? markUnchecked(advice) : advice);
    if (survival !== null && ofCell !== null) {
      const fix = yield* (await loadGridSearch()).findGridFix(survival, options);
      const { headline, why } = ofCell.answer;
      return { headline, why, ...storeGridAdvice(qualify(fix && describeGridFix(fix))) };
    }
    if (this.failed === null) return null;
    const { run, scenario } = this.failed;
    const check = variesFaults ? null : planned.plan;
    const { answer, set } = yield* seek({ ...planned.plan, scenario }, run, check);
    const ofRun = { ...options, isVaried: scenario !== planned.plan.scenario };
    const fix = survival && (yield* (await loadGridSearch()).extendFixToGrid(survival, set, run, ofRun));
    const extended = fix ? qualify(extendAdviceToGrid(answer.do_this, fix)) : answer.do_this;
    const failed = fix?.kind === 'found' ? [] : listFailedColumns(run.judgement);
    const advice = storeAdvice(extended, failed, fix ? describeFixedCells(fix) : '');
    return { ...storeOutcome(answer), ...advice };
  }

  /** Returns the report of a case that was not run, or not to its end. */
  skipped(): CaseReport {
    const { scenario, firstSeed, seeds } = this.planned.plan;
    const required = listRequiredColumns(scenario.expect);
    const description = scenario.description.trim().replaceAll(/\s+/g, ' ');
    return {
      scenario: scenario.name,
      ...(description !== '' && { description }),
      nth: this.planned.nth,
      matrix: formatCellValues(scenario.matrix),
      ...(this.planned.variant && { variant: this.planned.variant }),
      ...(required.length > 0 && { required }),
      status: 'skipped',
      seeds: { first: firstSeed, count: seeds },
      runs: [],
      findings: [],
      moved: null,
      notes: [],
      story: null,
    };
  }

  private addRun(run: ScenarioRun): void {
    const { result, judgement } = run;
    this.judgements.push(keepForSeeds(judgement));
    this.checks.add(result, judgement.checked, listRequiredColumns(this.planned.plan.scenario.expect));

    this.ofFile.checkedRuns.push(summariseChecks(result, judgement));
    const { seed, verdict } = result;
    const scorecard = measureScorecard(result);
    this.causes.add(result, scorecard);
    this.problemCauses.add(result);
    this.runs.push(toRunMetrics(this.planned.plan.scenario, result, scorecard));
    if (this.runs.length === 1) this.assessSetup(run);
    this.stepRemarks.add(result);
    const { allowedGaps = [] } = this.planned.plan.scenario.expect!;
    for (const { kind, sentence } of result.proof.gaps)
      if (allowedGaps.includes(kind)) this.acceptedGaps.add(sentence);

    if (verdict === 'passed') return;
    this.worsen(getCheckVerdict(result));
    // A run that a limit stopped may have ended before its expectations could hold. So only the limit is reported.
    const keyed = listKeyedFailures(result);
    const failures = verdict === 'unknown' ? keyed.filter(({ limit }) => limit !== undefined) : keyed;
    const leads = omitRepetitions(failures).map(({ key, ...failure }) => {
      const check = judgement.checked.find((each) => each.line === failure.line && each.key === key);
      return this.findings.addFailure(failure, check, seed);
    });
    if (this.failed === null || leads.includes(true)) this.keepFailure(run, this.planned.plan.scenario);
  }

  private assessSetup(run: ScenarioRun): void {
    const { scenario } = this.planned.plan;
    this.blindSpots = describeBlindSpots(run.result.notes);
    // A run that a limit ended has only some of its flows.
    if (run.result.verdict !== 'unknown') this.flows = run.flows;
    this.services = storeServices(scenario, run.result);
    this.latencies = measureLatencies(this.planned.plan.scenario, run);
    if (scenario.expect!.otherDamage !== 'any' || this.survival !== null)
      this.coverage = assessCoverage(scenario, toSetupEvidence(run), this.findRisks);
    if (this.survival !== null) this.survival.coverage = this.coverage;
  }

  private addVariedRun(ended: ScenarioRun, varied: VariedRun): void {
    const { run, accepted } = waiveAcceptedHazards(this.planned.plan.scenario, ended);
    const { result, judgement } = run;
    const { seed, fault, faultSeconds, aim, changes } = varied.variation;
    const broken = listBrokenChecks(run);
    const scorecard = measureScorecard(result);
    const reported = {
      seed,
      verdict: result.verdict === 'failed' && broken.length === 0 ? 'unknown' : getCheckVerdict(result),
      trace_hash: result.trace_hash,
      scorecard: storeScorecard(scorecard),
      ...(accepted.length > 0 && { accepted }),
      replay: varied.replay,
    } as const;
    if (aim === undefined) {
      this.mappedRuns.push({ configuration: '', fault, faultSeconds, scorecard });
      const length = changes.length === 0 ? null : { name: fault, seconds: faultSeconds! };
      this.variedRuns.push({ ...reported, fault: length });
    } else {
      const { step, atSeconds: at, stage, client } = aim;
      const set = Object.fromEntries(changes.map(({ path, value }) => [path, value]));
      this.aimedRuns.push({ ...reported, step, at, stage, client, set });
    }
    // A step that did not happen fails no variation.
    const ofChecks = keepFailedChecks(getStatedVerdict(run));
    if (result.verdict !== 'unknown')
      this.ofFile.checkedRuns.push(summariseChecks({ ...result, failures: ofChecks.failures }, judgement));
    if (broken.length === 0) return;
    this.worsen(isLeftOpen(broken) ? 'unknown' : 'failed');
    const stated = omitRepetitions(listKeyedFailures(ofChecks)).map(({ key }) => key);
    const leads = broken
      .filter(({ key }) => stated.includes(key))
      .map((check) => this.findings.addFailure(check, check, varied));
    if (this.failed === null || leads.includes(true)) this.keepFailure(run, varied.scenario);
  }

  /** Makes this the run that the summary explains, and that the search for a fix starts from. */
  private keepFailure(run: ScenarioRun, scenario: Scenario): void {
    this.summary = summariseRun(run);
    this.failed = { run: dropReport(run), scenario };
  }

  /** What limits a pass. */
  private listCaveats(): readonly string[] {
    const hasPassed = this.worst === 'passed';

    const limits = hasPassed
      ? [
          ...listWarningNotes(this.planned.plan.scenario, this.stepRemarks.missedLines),
          ...(this.planned.plan.scenario.bootCaveats ?? []),
          ...this.blindSpots,
          ...this.describeBasis(),
          ...this.describeSetup(),
        ]
      : (this.survival?.describeNotedRisks(this.explain().leading_risks ?? []) ?? []);
    return [...new Set([...this.stepRemarks.sentences, ...limits])].filter(
      (note) => !this.acceptedGaps.has(note),
    );
  }

  private describeSetup(): readonly string[] {
    const { coverage, survival, blindSpots } = this;
    if (survival !== null) return survival.caveats;
    const gaps = coverage?.gaps.filter(({ sentence }) => !blindSpots.includes(sentence)) ?? [];
    return [(coverage && describeIdleParts({ ...coverage, gaps })) ?? []].flat();
  }

  /** What a pass rests on, where that is less than a reader would assume. */
  private describeBasis(): readonly string[] {
    const { varied } = this;
    if (varied === undefined) return [];
    const { plan } = this.planned;
    const open = this.variedRuns.filter(({ verdict }) => verdict === 'unknown');
    return [
      ...(varied.obstacle === null ? [] : [`no other fault length was tried: ${varied.obstacle}.`]),
      ...(varied.obstacle === null && varied.runs.length > 0 && isDetectionUntried(plan.scenario)
        ? ['the fault was not ended while nodes detect it, because another step of "chaos" lies within it.']
        : []),
      ...open
        .slice(0, 1)
        .map(
          ({ replay }) =>
            `${open.length} of ${this.variedRuns.length} variations prove nothing, because a step did not happen or a limit was reached: ${replay}`,
        ),
    ];
  }

  private worsen(status: CaseStatus): void {
    const rank = (each: CaseStatus): number => statusesWorstFirst.indexOf(each);
    if (rank(status) < rank(this.worst)) this.worst = status;
  }
}
