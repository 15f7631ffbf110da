/**
 * Report of `watership test`, format 2. The reporter `json` writes this document, and `watership merge` reads it and
 * checks it strictly, because the result of a shard comes from another machine. The report is the same for any number
 * of workers and on every machine, so durations stay outside, in `Durations`. Field names are in snake_case, as in
 * results.
 */
import * as z from 'zod';
import { scorecardColumns } from '../../analysis/scorecard/scorecard.ts';
import { proofGapKinds } from '../../scenario/results.ts';
import { storedFaults, storedScorecard } from './stored-scorecard.ts';
import { storedCoverage, storedFlows, storedSurvival, storedSafeguards } from './stored-setup.ts';
import type { Problem } from '../../scenario/problem.ts';
import { maskExcerpt } from '../../scenario/redaction/passwords.ts';
import { storedProblem, storedService } from './stored-problems.ts';
import type { JsonProblem } from '../../analysis/result/json-result.ts';
import { messageStages } from '../../analysis/result/message-stage.ts';
import { headlineNames, nameHeadline, readHeadlineName } from '../../output/words/headline-kinds.ts';

export type ReadonlyDeep<T> = { readonly [K in keyof T]: ReadonlyDeep<T[K]> };

const place = z.int().min(1);

const problem = z.strictObject({
  kind: z.enum(['syntax', 'invalid', 'unmodelled']),
  file: z.string(),
  line: place,
  column: place,
  excerpt: z.string(),
  message: z.string(),
  hint: z.string().optional(),
});

/** When messages were lost, duplicated or redelivered, by series. Empty series are absent. */
export const bursts = z.record(
  z.string(),
  z.array(z.strictObject({ at: z.number(), count: z.int().min(0) })),
);

const storedRun = z.strictObject({
  seed: z.int(),
  verdict: z.enum(['passed', 'failed', 'unknown']),
  headline: z.enum(headlineNames),
  trace_hash: z.string(),
  /**
   * Counts of jobs (`work.gone`) and messages that are not zero, and all of availability, with null if not measured.
   */
  figures: z.record(z.string(), z.number().nullable()),
  /** Absent if no message was affected, and in reports of earlier versions. */
  bursts: bursts.optional(),
  /** Absent in reports of earlier versions. */
  scorecard: storedScorecard.optional(),
  faults: storedFaults.optional(),
  /** Absent if a limit ended the run, and in reports of 2.8.0 and earlier. */
  problems: z.array(storedProblem).optional(),
});

/** In memory, a run has its worst problem. Only a file has the name of that. */
const run = storedRun.transform(({ headline: name, ...metrics }) => ({
  ...metrics,
  problem: readHeadlineName(name),
}));

const variedRun = z.strictObject({
  seed: z.int(),
  /** Such as `partition`, with its length in this run. Null if the fault is as the scenario has it. */
  fault: z.strictObject({ name: z.string(), seconds: z.number() }).nullable(),
  /** `unknown`: a limit ended the run, or a step did not happen. That fails nothing. */
  verdict: z.enum(['passed', 'failed', 'unknown']),
  trace_hash: z.string(),
  scorecard: storedScorecard,
  /** The names of `accept` that the run needed. Absent if there are none. */
  accepted: z.array(z.string()).optional(),
  replay: z.string(),
});

/** A run in which a fault was moved to meet a message at one of its stages. */
const aimedRun = variedRun.omit({ fault: true }).extend({
  /** The number of the step in `chaos`, from 0. */
  step: z.int(),
  /** When it takes effect as written, in seconds. */
  at: z.number(),
  stage: z.enum(messageStages),
  /** The client that publishes or receives the message. */
  client: z.string(),
  /** The new times of the steps, as for `--set`. */
  set: z.record(z.string(), z.string()),
});

/** Something wrong, listed once for all seeds that show it. */
const finding = z.strictObject({
  /**
   * `moved`: a deviation from the baseline. `weakened`: the scenario expects less than its baseline did. `uncompared`:
   * the baseline cannot show that it is no worse. `error`: the file cannot run. `defect`: a bug in Watership.
   */
  kind: z.enum(['expectation', 'moved', 'weakened', 'uncompared', 'error', 'defect']),
  line: place,
  column: place,
  excerpt: z.string(),
  message: z.string(),
  /** Present if the run proves too little, whatever became of its messages. */
  gap: z.enum(proofGapKinds).optional(),
  /** For a gap or a risk: its name in `accept`. */
  subject: z.string().optional(),
  /** For a cell of `survives`: its fault, as for `--fault`. */
  fault: z.string().optional(),
  /** For such a cell: the workload whose own limit has failed. */
  workload: z.string().optional(),
  /** First seed that shows the finding; null if only the whole set shows it. */
  seed: z.int().nullable(),
  seeds: z.int().min(1),
  /** Command that shows the finding again; null if there is none. */
  replay: z.string().nullable(),
});

/** An expectation, or a check that applies by default, over all seeds of the scenario as it is written. */
const check = z.strictObject({
  /** Absent if the file does not spell it out. */
  line: place.optional(),
  expected: z.string(),
  /** If it failed, only what the failing seeds showed. */
  observed: z.string(),
  /** `accepted`: it held, and allows damage that a run had without requiring it. */
  result: z.enum(['passed', 'accepted', 'failed', 'undecided']),
  /** Absent unless it failed in single seeds. */
  failed_seeds: z.int().min(1).optional(),
});

const value = z.union([z.number(), z.string()]).nullable();

/** A metric, series or `trace_hash` of one seed that differs from the baseline. */
const moved = z.strictObject({
  seed: z.int(),
  figure: z.string(),
  was: value,
  is: value,
  /** Least and greatest value that was allowed; null if no other value was allowed. */
  allowed: z.tuple([z.number(), z.number()]).nullable(),
});

const column = z.enum(scorecardColumns);

export const fingerprint = z.strictObject({
  /** Hashes of what a scenario simulates: `structure` without its names and their order, and `written` with them. */
  structure: z.string(),
  written: z.string(),
});

/** Less work was done, fewer faults met traffic, a consumer lost a flow, or the setup survives faults less well. */
const shortfall = z.strictObject({
  kind: z.enum(['work', 'faults', 'intended_loss', 'flow', 'resilience', 'stage']),
  was: z.number(),
  is: z.number(),
  text: z.string(),
  /** The column of the grid that it is about. */
  column: column.optional(),
  /** The cell of `survives` that shows it, as for `--fault`, and the cause there. */
  cell: z.strictObject({ fault: z.string(), replay: z.string(), why: z.string().optional() }).optional(),
});

/** A figure of the grid that differs from the baseline. An outage without an end is null. */
const gridMove = z.strictObject({
  /** The cell, or its row if the nodes have other names now. */
  name: z.string(),
  column,
  was: z.number().nullable(),
  is: z.number().nullable(),
  text: z.string(),
  /** The worst cell of that part, as for `--fault`. */
  cell: z.strictObject({ fault: z.string(), replay: z.string() }),
});

const problemName = storedProblem.pick({ kind: true, service: true, queue: true });

/** A problem that has appeared or grown since the baseline, with the worst of all seeds. A wait without end is null. */
const problemCost = problemName.extend({
  /** The column that has its total. */
  column: column.optional(),
  was: z.number().nullable(),
  is: z.number().nullable(),
  /**
   * Why the problem is not a regression; absent if it is one. `trade`: a more serious problem of connected services has
   * shrunk. `peers`: clients were added or removed, and it is no larger than what a failover cost a comparable service.
   * `prefetch`: a new consumer repeats no more messages than its prefetch limit allows it to hold.
   */
  excuse: z.enum(['trade', 'peers', 'prefetch']).optional(),
  seed: z.int(),
  text: z.string(),
});

/** The scorecards of a case beside those of its baseline. */
const comparison = z.strictObject({
  /** `changed`: no column moved beyond noise, or some other than `lost` got worse and others better. */
  verdict: z.enum(['worse', 'better', 'changed']),
  /** The number of seeds that both have. */
  seeds: z.int().min(1),
  /** The columns that moved, with the worst of all seeds. An outage without an end is null. */
  columns: z.array(
    z.strictObject({
      column,
      change: z.enum(['worse', 'better', 'noise']),
      was: z.number().nullable(),
      is: z.number().nullable(),
      text: z.string(),
    }),
  ),
  /**
   * The problems that have appeared or grown, the worst first. Absent if there are none. Any without an `excuse` makes
   * the verdict `worse`.
   */
  problems: z.array(problemCost).optional(),
  /** What moved under the faults of `survives`, the largest first. Absent if nothing did. */
  grid: z.array(gridMove).optional(),
  /** Absent if there are none. Any of them makes the verdict `worse`. */
  shortfalls: z.array(shortfall).optional(),
  /** Present if only names or their order have changed. */
  renamed: z.literal(true).optional(),
  /** Present if another release wrote the baseline. `version` is null if it is not known which. */
  other_model: z.strictObject({ version: z.string().nullable() }).optional(),
  /** The columns that the baseline lacks. */
  not_compared: z.array(column),
  /** The command for the run that shows best what got worse. */
  replay: z.string().optional(),
});

/** In a system of several subscribers: those with substantial damage, the worst first. Absent if there are none. */
const hitServices = z.array(z.string()).readonly().optional();

const texts = z.array(z.string()).readonly();

const wordedAdvice = z.strictObject({
  opening: texts,
  steps: z
    .array(
      z.strictObject({
        actions: z.array(z.strictObject({ text: z.string(), mark: z.string(), lines: texts })).readonly(),
        note: z.string(),
        changes: z
          .array(z.strictObject({ is_gain: z.boolean().nullable(), text: z.string(), run: z.string() }))
          .readonly(),
        set: texts,
      }),
    )
    .readonly(),
  remarks: texts,
  rows: z.array(z.strictObject({ label: z.string(), now: z.string(), fixed: z.string() })).readonly(),
  open: texts,
});

/** As in the result of a run. */
const headline = z.strictObject({
  label: z.string(),
  sentence: z.string(),
  gravity: z.enum(['good', 'unsure', 'bad']),
});

const runSummary = z.strictObject({
  seed: z.int(),
  /** The answer of the run, as `watership run` prints it. */
  answer: z.strictObject({
    headline,
    why: z.string(),
    /** Empty if nothing is known to help. */
    do_this: z.string(),
    /** `do_this` as steps with their figures, if a fix was tested. Absent in reports of earlier versions. */
    advice: wordedAdvice.optional(),
    /** Present if `do_this` only lessens the problem, or leaves a value to the user. */
    advice_kind: z.enum(['mitigation', 'choice']).optional(),
  }),
  hit_services: hitServices,
  /** As in the result of a run. */
  problems: z.array(z.custom<JsonProblem>((each) => typeof each === 'object' && each !== null)).optional(),
  /** Remarks on parts of the file that explain the problem, with their lines. Absent in reports of earlier versions. */
  remarks: z.array(z.string()).optional(),
  /** The index of the remark that the answer gives as its reason. */
  why_remark: z.int().min(0).optional(),
  lines: z.array(
    z.strictObject({
      time: z.number(),
      sentence: z.string(),
      /** Rule that decided what happened to messages in this step; null if nothing happened to any. */
      rule: z.string().nullable(),
    }),
  ),
  /** The `expect` line with which all runs of the file would pass. Absent if there is none. */
  accept: z.string().optional(),
  /** The grave damage that this line would allow. Absent if there is none. */
  accept_warning: z.string().optional(),
  /** The fault of `survives` that the run had, as for `--fault`. Absent for the scenario as it is written. */
  fault: z.string().optional(),
  /** The command for that run of `survives`. */
  replay: z.string().optional(),
});

/** Values by path, as the scenario writes them, without secrets. */
export const storedSettings = z.record(z.string(), z.string());

/** Null: the setting is absent. */
const changedSetting = z.strictObject({
  path: z.string(),
  was: z.string().nullable(),
  is: z.string().nullable(),
  /** In the scenario file; for a removed setting, that of its parent. Absent if the file has neither. */
  line: z.int().optional(),
});

const leadingRisk = z.strictObject({
  subject: z.string(),
  text: z.string(),
  effect: z.string().optional(),
  location: z.strictObject({ file: z.string(), line: z.int() }).nullable(),
});

/** One scenario (a cell of a matrix is one) with all its seeds. */
const caseReport = z.strictObject({
  scenario: z.string(),
  /** On one line. Absent if the scenario has none, and in reports of earlier versions. */
  description: z.string().optional(),
  nth: z.int().min(0),
  matrix: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]).nullable()),
  /** As in a baseline: tells apart the cells that differ only in a secret. */
  variant: z.int().optional(),
  /**
   * `failed`: an expectation did not hold, or a metric moved since the baseline. `unknown`: a limit stopped a run
   * first. `refused`: the cluster of the file cannot form. `defect`: Watership contradicted itself. `skipped`: `--bail`
   * ended the tests before.
   */
  status: z.enum(['passed', 'failed', 'unknown', 'refused', 'defect', 'skipped']),
  /** Only in reports of earlier releases, which passed a case that checked nothing. */
  expects: z.boolean().optional(),
  seeds: z.strictObject({ first: z.int(), count: z.int().min(1) }),
  runs: z.array(run),
  findings: z.array(finding),
  /** Every metric of every seed that moved; null without a baseline. */
  moved: z.array(moved).nullable(),
  /** Only if the baseline has none of its runs, so that nothing was compared. */
  not_in_baseline: z.literal(true).optional(),
  /** Only if the baseline has all of its runs and cells, and no figure differs. */
  matches_baseline: z.literal(true).optional(),
  notes: z.array(z.string()),
  /** The settings and parts of plugins that `--allow-unmodelled` let through. Absent if there are none. */
  unmodelled: texts.optional(),
  /** What the scenario guesses. Absent if nothing. */
  assumed: z.array(z.string()).optional(),
  /** Summary of the first seed that did not pass; null if all passed. */
  story: runSummary.nullable(),
  /** The `expect` line with which all runs of the file would pass. Absent if there is none. */
  accept: z.string().optional(),
  /** Absent for a skipped case, and in reports of earlier versions. */
  fingerprint: fingerprint.optional(),
  /** Absent for a skipped case, and in reports of earlier versions. */
  checks: z.array(check).optional(),
  /** The columns in which the scenario requires damage, as `lost: 5` does. Absent if there are none. */
  required: z.array(column).optional(),
  /** Absent for a skipped case, and in reports of earlier versions. */
  settings: storedSettings.optional(),
  /** Absent for a skipped case, and in reports of 3.0.0 and earlier. */
  safeguards: storedSafeguards.optional(),
  /** Only for a case that did not pass, if its baseline has settings. */
  changed_settings: z.array(changedSetting).optional(),
  /** The edits by which it expects less than its baseline did. Absent if there are none. */
  weakenings: z.array(changedSetting).optional(),
  /** The risks behind a failure, the most likely first. Absent if there are none. */
  leading_risks: z.array(leadingRisk).optional(),
  /** The entries of `assumed` that concern all the damage that failed the run in `story`. Absent if there are none. */
  leading_guesses: z.array(z.string()).optional(),
  /** The further runs of `--vary-faults`. A baseline leaves them out. Absent if there are none. */
  varied_runs: z.array(variedRun).optional(),
  /** Absent if no fault could be aimed at a message. */
  aimed_runs: z.array(aimedRun).optional(),
  /** Who got what with the first seed. Absent if no run ended, and in reports of earlier versions. */
  flows: storedFlows.optional(),
  /** The services of the first run. Absent if no run ended, and in reports of 2.8.0 and earlier. */
  services: z.array(storedService).optional(),
  /** Only for a check that is strict, or claims in another way that messages are safe. */
  coverage: storedCoverage.optional(),
  /** Only under `survives`. */
  survival: storedSurvival.optional(),
  /** For each column that is not empty, its worst seed and its cause there. Absent if all are empty. */
  column_causes: z.array(z.strictObject({ column, seed: z.int(), text: z.string() })).optional(),
  /** The same for each problem whose cause is known. Absent if there are none, and in reports of 2.8.0 and earlier. */
  problem_causes: z.array(problemName.extend({ seed: z.int(), text: z.string() })).optional(),

  /** Absent without a baseline, and if nothing moved. */
  comparison: comparison.optional(),
});

/** Part of a whole that several machines share. `index` counts from 1. */
const shard = z.strictObject({ index: z.int().min(1), of: z.int().min(1) });

const fileReport = z.strictObject({
  file: z.string(),
  /** Place of the file among all files, whichever shard ran it. */
  nth: z.int().min(0),
  /** Reasons why the file cannot run. Such a file has no cases. */
  problems: z.array(problem),
  cases: z.array(caseReport),
});

/** A scenario or matrix cell that a baseline has, and the suite no longer has. */
const obsoleteScenario = z.strictObject({
  file: z.string(),
  cell: z.string(),
  baseline: z.string(),
});

export const testReport = z.strictObject({
  watership_test: z.literal(2),
  version: z.string(),
  /** Part of the tests in this report; null: all tests. */
  shard: shard.nullable(),
  /** Present if a signal ended the tests, so that the rest are skipped. */
  interrupted: z.literal(true).optional(),

  /** Present if `--grep` may have left out cases. */
  filtered: z.literal(true).optional(),
  /** The scenarios of the baseline that are gone. Absent if there are none. Only the first shard reports them. */
  obsolete: z.array(obsoleteScenario).optional(),
  /** Files in the order in which they were found. */
  files: z.array(fileReport),
  /** Notes that concern no single case, such as runs that the baseline does not know. */
  notes: z.array(z.string()),
});

export type TestReport = ReadonlyDeep<z.infer<typeof testReport>>;
export type ObsoleteScenario = ReadonlyDeep<z.infer<typeof obsoleteScenario>>;
export type Shard = ReadonlyDeep<z.infer<typeof shard>>;
export type FileReport = ReadonlyDeep<z.infer<typeof fileReport>>;

/** The report of a file as programs get it. */
export function writeFileReport(file: FileReport) {
  const cases = file.cases.map((each) => ({ ...each, runs: each.runs.map(writeRun) }));
  return { ...file, cases };
}

function writeRun({
  seed,
  verdict,
  problem: worst,
  ...metrics
}: RunMetrics): ReadonlyDeep<z.infer<typeof storedRun>> {
  return { seed, verdict, headline: nameHeadline({ problem: worst }), ...metrics };
}

/** Returns a problem with the fields of the report only. */
export function toReportedProblem(found: Problem): FileReport['problems'][number] {
  const { kind, file, line, column, excerpt, message, hint } = found;
  return {
    kind,
    file,
    line,
    column,
    excerpt: maskExcerpt(excerpt),
    message,
    ...(hint !== undefined && { hint }),
  };
}
export type CaseReport = ReadonlyDeep<z.infer<typeof caseReport>>;
export type CaseStatus = CaseReport['status'];
export const statusesWorstFirst: readonly CaseStatus[] = [
  'defect',
  'refused',
  'failed',
  'unknown',
  'skipped',
  'passed',
];
export type RunMetrics = ReadonlyDeep<z.infer<typeof run>>;
export type AimedRunReport = ReadonlyDeep<z.infer<typeof aimedRun>>;
export type VariedRunReport = ReadonlyDeep<z.infer<typeof variedRun>>;
export type SurvivalReport = ReadonlyDeep<z.infer<typeof storedSurvival>>;
export type StoredSafeguards = ReadonlyDeep<z.infer<typeof storedSafeguards>>;
export type Resilience = SurvivalReport['resilience'];
export type ChangedSetting = ReadonlyDeep<z.infer<typeof changedSetting>>;
export type MovedMetric = ReadonlyDeep<z.infer<typeof moved>>;
export type BaselineComparison = ReadonlyDeep<z.infer<typeof comparison>>;
export type ProblemCost = ReadonlyDeep<z.infer<typeof problemCost>>;
export type GridMove = ReadonlyDeep<z.infer<typeof gridMove>>;
export type BaselineShortfall = ReadonlyDeep<z.infer<typeof shortfall>>;
export type ScenarioFingerprint = ReadonlyDeep<z.infer<typeof fingerprint>>;
export type ReportedCheck = ReadonlyDeep<z.infer<typeof check>>;
export type TestFinding = ReadonlyDeep<z.infer<typeof finding>>;
export type ReportedAnswer = NonNullable<RunSummary['answer']>;
export type RunSummary = ReadonlyDeep<z.infer<typeof runSummary>>;

/** True for a finding that a new baseline would remove. */
export function isOfBaseline({ kind }: TestFinding): boolean {
  return kind === 'moved' || kind === 'weakened' || kind === 'uncompared';
}

/** Adds a finding. If another seed has shown it before, only the number of its seeds grows. */
export function addFinding(findings: Map<string, TestFinding>, key: string, finding: TestFinding): void {
  const known = findings.get(key);
  findings.set(key, known === undefined ? finding : { ...known, seeds: known.seeds + 1 });
}

/** Durations of cases in milliseconds. They are not in the report, because they differ from run to run. */
export class Durations {
  private readonly ms = new Map<string, number>();
  totalMs = 0;

  set(file: string, nth: number, ms: number): void {
    this.ms.set(`${nth} ${file}`, ms);
  }

  /** Returns the duration of a case; null if it was not measured, as in a merged report. */
  of(file: string, { nth }: CaseReport): number | null {
    return this.ms.get(`${nth} ${file}`) ?? null;
  }
}

/** The runs of a case in which its faults were moved, or lasted for another time. */
export function listAddedRuns(report: CaseReport): readonly (AimedRunReport | VariedRunReport)[] {
  return [...(report.aimed_runs ?? []), ...(report.varied_runs ?? [])];
}
