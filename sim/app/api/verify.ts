/** A regression check as one call, for any test runner. The matchers of `watership/vitest` are built on it. */
import type { Failure } from '../../analysis/result/result.ts';
import { checkResultFile, writeWhole } from '../shared/output-file.ts';
import { renderTerminal } from '../../output/document/terminal/render-terminal.ts';
import { renderHtmlReport } from '../../runner/html-report.ts';
import { checkCount } from '../../runs/check-count.ts';
import { getDefaultHost } from '../../runner/host.ts';
import { type FeatureOptions, runFeature } from '../../runner/runner.ts';
import { SEEDS_MAX } from '../../commands/run/plan.ts';
import { repeatForReport } from '../../commands/run/repeat-for-report.ts';
import { formatFaultId, planCell } from '../../commands/survival/index.ts';
import { describeVerification, listFailures, listWarnings } from '../../commands/verify/document.ts';
import { readSubject, type ScenarioInput, type VerifiedScenario } from '../../commands/verify/subject.ts';
import {
  adviseOnGrid,
  runSets,
  type VerificationStatus,
  VerifiedSet,
} from '../../commands/verify/verify-runs.ts';
import { tryIfValid } from '../../fixes/edits/change.ts';
import { checkOptionTypes } from '../../inputs/check-arguments.ts';
import { applyStrict, applySurvives, toReaderOptions, type SetOptions } from '../../inputs/load-options.ts';
import { listInputFiles } from '../../inputs/scenario-files.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import type { ScenarioDefinition } from '../../scenario/scenario-definition.ts';
import { findKeys } from '../../scenario/checks/schema-keys.ts';
import { scenario as schema } from '../../scenario/schema/scenario.ts';
import { rulesHook } from '../shared/rules-hook.ts';
import type { SurvivalScope } from '../../scenario/results.ts';
import type { JsonResult } from '../../analysis/result/json-result.ts';
import { writeResult } from '../../output/document/json/write-result.ts';
import { claimsNoLoss, selectKeptExpectations } from '../../commands/verify/kept-expectations.ts';
import type { FieldTable } from '../../scenario/model.ts';
import { describeRun } from '../../output/describe-run.ts';

export interface VerifyOptions extends SetOptions {
  /**
   * The number of seeds of each configuration. By default the scenario's `seeds`, or else 5 if it has a fault or
   * anything random.
   */
  readonly seeds?: number;
  /** The first seed; by default the scenario's own. */
  readonly seed?: number;
  /** Replaces the `expect` of the scenario. With a `guarantee` or `lost: 0`, its `survives` and `accept` stay. */
  readonly expect?: ScenarioDefinition['expect'];
  /** Adds `strict: true` to the expectations, like `test --strict`. */
  readonly strict?: boolean;
  /** Adds `survives` to the expectations, like `test --survives`. */
  readonly survives?: SurvivalScope | readonly SurvivalScope[];
  /** Writes the HTML report of the first failing run, or else of the first run, to this file. */
  readonly report?: string;
  /** False skips the search for a fix, which takes some seconds. */
  readonly fix?: boolean;
  /** The share of the usual budget that the search for a fix may use. By default 1, and less in Vitest's matchers. */
  readonly fixEffort?: number;
  /** Runs the seeds in this many worker processes. By default they run in this process. */
  readonly jobs?: number;
}

export interface Verification {
  /** True only if `status` is `passed`. */
  readonly passed: boolean;
  /** `incomplete`: nothing failed, but the runs prove nothing, for example because one hit a limit. */
  readonly status: VerificationStatus;
  /**
   * True if an expectation failed in a run that proves something. With the option `expect`, it must be one that the
   * option names, unless the check is strict.
   */
  readonly refuted: boolean;
  /** For people. After a failure it has the headline, the causes, the fix and the command to rerun. */
  readonly message: string;
  /** What a passing check does not cover. */
  readonly warnings: readonly string[];
  /** The number of runs. */
  readonly runs: number;
  /** The seed that `failures`, `headline`, `answer` and `rerun` are about: the first that failed, or else the first. */
  readonly seed: number;
  readonly failures: readonly Failure[];
  readonly headline: JsonResult['headline'];
  readonly answer: JsonResult['answer'];
  /** A command for a POSIX shell in the current folder. */
  readonly rerun: string;
}

/**
 * Runs a scenario with several seeds, and checks its expectations. Rejects with ScenarioError if the scenario is
 * invalid, and with UsageError if an argument is wrong.
 */
export async function verify(scenario: ScenarioInput, options: VerifyOptions = {}): Promise<Verification> {
  checkOptions(options);
  const { seed = null, seeds = null, expect, report = null, fix = true, fixEffort = 1, jobs = 1 } = options;
  const { overrides, allowUnmodelled } = toReaderOptions(options);
  const read = (input: ScenarioInput): readonly VerifiedScenario[] => {
    const kept =
      expect && claimsNoLoss(expect) ? readKeptExpectations(input, { overrides, allowUnmodelled }) : {};
    const expected =
      expect === undefined ? [] : [['expect', JSON.stringify({ ...kept, ...expect })] as const];
    return readSubject(
      input,
      applySurvives(
        applyStrict({ overrides: [...overrides, ...expected], allowUnmodelled }, options.strict === true),
        options.survives,
      ),
    );
  };
  // Each scenario of a list has expectations of its own.
  const listed: readonly ScenarioInput[] =
    Array.isArray(scenario) && scenario.length > 0 ? scenario.map((each) => [each]) : [scenario];
  const sets = listed
    .flatMap(read)
    .map((subject) => new VerifiedSet(subject, { seed, seeds }, expect === undefined));
  const ignored =
    expect === undefined || sets.some(({ subject }) => subject.scenario.expect?.survival)
      ? []
      : listIgnoredSurvival(scenario, { overrides, allowUnmodelled });
  const files = sets.filter((each) => each.subject.pipe === '').map((each) => each.subject.file);
  const inputs = report === null ? [] : listInputFiles([...new Set(files)], overrides);
  checkResultFile(report, inputs);
  const running = chooseHost(jobs);
  await runFeature((session) => runSets(sets, session), { ...rulesHook, ...running });

  const findSet = (wanted: VerificationStatus) => sets.find(({ status }) => status === wanted);
  const set = findSet('failed') ?? findSet('incomplete') ?? sets[0]!;
  const { status, subject } = set;
  const { counts, survival } = set.seeds;
  const written = set.seeds.checkedRuns.flatMap(({ failedColumns }) => failedColumns);
  const isOfGrid = set.shown!.verdict === 'passed' || survival?.outweighs(written) === true;
  const ofGrid = isOfGrid ? (survival?.shown ?? null) : null;
  const firstRun = ofGrid?.run ?? set.shownRun!;
  const first = firstRun.result;
  const fault = ofGrid === null ? undefined : formatFaultId(ofGrid.cell.added);
  const aimed = ofGrid === null ? set.shownAim : null;
  const plan = {
    ...set.seeds.plan,
    ...(aimed && { scenario: aimed.scenario }),
    ...(fault && planCell(set.seeds.plan.scenario, fault)),
  };
  const remedies = fix && ofGrid === null && first.verdict === 'failed';
  const run =
    remedies || report !== null
      ? await repeatForReport(plan, first, { ...rulesHook, ...running, remedies, effort: fixEffort })
      : null;
  const isOfAllSeeds =
    status === 'failed' && counts.failed + set.failedAims === 0 && survival?.verdict !== 'failed';
  const rerun = `${subject.pipe}${aimed?.replay ?? set.rerun(first.seed, fault)}${isOfAllSeeds ? ` --seeds ${plan.seeds}` : ''}`;
  if (run !== null && report !== null)
    writeWhole(report, 'result', await renderHtmlReport(run, rerun), inputs);
  const gridAdvice =
    fix && ofGrid !== null
      ? await runFeature((session) => adviseOnGrid(survival!, session, fixEffort), {
          ...rulesHook,
          ...running,
        })
      : undefined;
  const described = describeRun(run ?? firstRun, { gridAdvice });
  const isStrict = options.strict === true || expect?.strict === true;
  const named = expect === undefined || isStrict ? null : expect;
  const shown = writeResult(described.result);
  return {
    passed: status === 'passed',
    status,
    refuted: sets.some((each) => each.isRefuted(named)),
    message: renderTerminal(describeVerification(set, sets, { run: described, rerun, report })).trimEnd(),
    warnings: [...ignored, ...listWarnings(sets)],
    runs: sets.reduce(
      (sum, each) => sum + each.seeds.ended + each.aimed.length + (each.seeds.survival?.runCount ?? 0),
      0,
    ),
    seed: first.seed,
    failures: listFailures(set, writeResult(set.shown!).failures),
    headline: shown.headline,
    answer: shown.answer,
    rerun,
  };
}

function readKeptExpectations(...[input, changes]: Parameters<typeof readSubject>): FieldTable {
  // The scenario's own expectations need not fit the overrides.
  const [own] =
    tryIfValid(() => readSubject(input, changes)) ??
    tryIfValid(() => readSubject(input, { ...changes, overrides: [] })) ??
    [];
  return own === undefined ? {} : selectKeptExpectations(own.scenario);
}

/** An expectation that replaces `survives` also takes away its faults, which may be the only ones. */
function listIgnoredSurvival(...written: Parameters<typeof readSubject>): readonly string[] {
  // The scenario's own expectations need not fit the overrides.
  const warnings = (tryIfValid(() => readSubject(...written)) ?? []).flatMap(
    ({ scenario: { name, expect } }) =>
      expect?.survival
        ? `${name}: This check ignores the scenario's "survives", so those faults did not run. Add the option { survives: ${JSON.stringify(expect.survival.scopes ?? ['any_node'])} }.`
        : [],
  );
  return [...new Set(warnings)];
}

function checkOptions(options: VerifyOptions): void {
  const misplaced = Object.keys(Object(options)).find(
    (key) => !['strict', 'survives'].includes(key) && findKeys(schema, ['expect']).keys.includes(key),
  );
  if (misplaced !== undefined)
    throw new UsageError(`"${misplaced}" is an expectation: write { expect: { ${misplaced}: ... } }`);
  checkOptionTypes('verify', options, {
    seeds: 'number',
    seed: 'number',
    set: 'object',
    expect: 'object',
    report: 'string',
    strict: 'boolean',
    survives: Array.isArray(options?.survives) ? 'object' : 'string',
    fix: 'boolean',
    fixEffort: 'number',
    jobs: 'number',
    allowUnmodelled: 'boolean',
  });
  checkCount('seeds', options.seeds, SEEDS_MAX);
  checkCount('jobs', options.jobs);
  if (options.fixEffort !== undefined && !(options.fixEffort > 0 && Number.isFinite(options.fixEffort)))
    throw new UsageError(`fixEffort must be a number above 0, not ${options.fixEffort}`);
  if (options.seed !== undefined && !Number.isSafeInteger(options.seed))
    throw new UsageError(`seed must be a whole number, not ${options.seed}`);
}

/**
 * In this process, the runs never yield to the event loop. Otherwise the test runner's timeout could fire during the
 * search for a fix, and replace the explanation of a failure.
 */
function chooseHost(jobs: number): FeatureOptions {
  return jobs > 1 ? { jobs } : { jobs, host: { ...getDefaultHost(), pause: () => Promise.resolve() } };
}
