/** Tries alert rules on simulated failures: which impact fires an alert, how late, and which goes undetected. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { AsyncFeature } from '../../runner/rounds.ts';
import { type BrokenRun, type FeatureOptions, runFeature, type Session } from '../../runner/runner.ts';
import { findPackageRoot } from '../../engine/package.ts';
import { loadFiles } from '../../inputs/scenario-files.ts';
import { readText } from '../../inputs/text-file.ts';
import { type SetOptions, toReaderOptions } from '../../inputs/load-options.ts';
import type { Labels } from '../../engine/metrics/sample.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import type { ToolAnswer } from '../../analysis/result/answer.ts';
import type { Finding } from '../../analysis/result/finding.ts';
import { refuseDelayedMessages } from '../../scenario/delayed-exchanges.ts';
import { requireAmqp091 } from '../../scenario/protocol-support.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { AlertsAnswer } from './answer.ts';
import { buildAlertsData } from './data.ts';
import { prolongRun } from './long-run.ts';
import { formatRules } from './promtool-test.ts';
import { type PromtoolEnvironment, findPromtool, Promtool } from './promtool.ts';
import { readRuleGroups } from './rule-file.ts';
import { buildTrialAnswer, planTrial } from './trial.ts';
import { type TestSink, tryAll } from './try-all.ts';

export const RULE_BYTES_MAX = 10_000_000;

export interface AlertsRequest extends SetOptions {
  /** Files with Prometheus rules. */
  readonly rules: readonly string[];
  /** Scenario files; by default the bundled incidents. */
  readonly scenarios?: readonly string[];
  /** Labels that your Prometheus adds to each target. */
  readonly labels?: Labels;
  /** The endpoint that your Prometheus scrapes; by default the one that the rules suggest. */
  readonly endpoint?: 'aggregated' | 'per-object' | undefined;
  readonly seed?: number | undefined;
  /** Also tries each alert with other thresholds. Each copy costs as much as its alert. */
  readonly thresholds?: boolean;
  /** The program promtool, if it is not in the PATH. */
  readonly promtool?: string | undefined;
  /** Additional environment variables for promtool. */
  readonly environment?: PromtoolEnvironment;
  /** Called before the first run, with the rule file of the promtool tests. Its result receives these tests. */
  readonly keepTests?: (rules: string, hasPromtool: boolean) => TestSink | null;
}

export interface AlertsResult {
  readonly answer: ToolAnswer;
  /** True only if the rules were evaluated, and each failure fired an alert. */
  readonly passed: boolean;
  /** `unchecked`: promtool evaluated nothing. `unproven`: a failure has no alert, or none that could be checked. */
  readonly outcome: AlertsAnswer['outcome'];
  readonly hasPromtool: boolean;
  /** What `watership alerts --json` prints. */
  readonly data: ReturnType<typeof buildAlertsData>;
  /** One finding for each failure, and one for each rule that is ineffective or was not checked. */
  readonly findings: readonly Finding[];
  readonly brokenRuns: readonly BrokenRun[];
}

/** Adds what the command's own text and pages need. */
export interface InternalAlertsResult extends AlertsResult {
  readonly internal: AlertsAnswer;
}

/** Rejects with UsageError or ScenarioError if the request is wrong. */
export function alerts(request: AlertsRequest, options?: FeatureOptions): Promise<InternalAlertsResult> {
  return runFeature((session) => tryRules(request, session), options);
}

async function* tryRules(request: AlertsRequest, session: Session): AsyncFeature<InternalAlertsResult> {
  const { rules, scenarios: files = [], environment = {} } = request;
  if (rules.length === 0) throw new UsageError('no Prometheus rule file was given');
  const own = rules.flatMap((file) => readRuleGroups(file, readText(file, RULE_BYTES_MAX)));
  const scenarios = loadScenarios(files, request);
  for (const scenario of scenarios) {
    requireAmqp091(scenario, 'alerts');
    refuseDelayedMessages(scenario, 'alerts');
  }
  const plan = planTrial({
    own,
    bundledText: readBundledRules(),
    scenarios,
    areBundled: files.length === 0,
    labels: request.labels ?? {},
    endpoint: request.endpoint ?? null,
    seed: request.seed ?? null,
    triesThresholds: request.thresholds === true,
  });
  const program = await findPromtool(request.promtool ?? null, environment);
  const hasPromtool = program !== null;
  const tests = request.keepTests?.(formatRules(plan.groups), hasPromtool) ?? null;
  const promtool = hasPromtool ? new Promtool(program, environment, session.signal) : null;
  try {
    const found = buildTrialAnswer(plan, yield* tryAll(plan, promtool, tests, session));
    const { answer, outcome } = found;
    const { brokenRuns } = session;
    const data = buildAlertsData(found);
    return {
      answer,
      passed: outcome === 'passed',
      outcome,
      hasPromtool,
      data,
      findings: data.findings,
      brokenRuns,
      internal: found,
    };
  } finally {
    await promtool?.close();
  }
}

export function readBundledRules(): string {
  return readFileSync(path.join(findPackageRoot(), 'docs/alerts/silent-harms.yml'), 'utf8');
}

/** The scenarios of these files, or else the bundled incidents. Throws ScenarioError. */
function loadScenarios(files: readonly string[], options: SetOptions): readonly Scenario[] {
  const folder = path.join(findPackageRoot(), 'scenarios/incidents');
  const bundled = (): readonly string[] =>
    readdirSync(folder)
      .filter((file) => file.endsWith('.yaml'))
      .toSorted()
      .map((file) => path.join(folder, file));
  return loadFiles(files.length > 0 ? files : bundled(), toReaderOptions(options)).flatMap((loaded) => {
    if ('error' in loaded) throw loaded.error;
    return files.length > 0 ? loaded.scenarios.map(prolongRun) : loaded.scenarios;
  });
}
