/**
 * Helpers for tests of the command line: a terminal that keeps its output, a folder for files, and an engine with
 * prepared answers.
 */
import { History } from '../../../sim/analysis/facts/cluster/history.ts';
import { fail } from '../../../sim/kernel/invariant.ts';
import { Journal } from '../../../sim/kernel/journal.ts';
import { writeFileSync } from 'node:fs';
import type { SeededRunOptions, Simulate } from '../../../sim/runner/engine-types.ts';
import type { Terminal } from '../../../sim/app/cli/terminal.ts';
import { watership } from '../../../sim/app/cli/watership.ts';
import { inventWork } from '../../analysis/facts/jobs/sample-work.ts';
import type { MessageMetrics, RunResult } from '../../../sim/analysis/result/result.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { messageMetrics } from '../../../sim/scenario/results.ts';
import { inFolder } from '../../file-folder.ts';
import { sampleReport } from '../../reports/sample.ts';
import type { RunWithHistory, ScenarioRun } from '../../../sim/output/scenario-run.ts';
import { countJobs } from '../../../sim/analysis/diagnosis/message-symptoms.ts';
import type { RunDiagnosis } from '../../../sim/analysis/result/diagnosis.ts';
import { StatementList } from '../../../sim/analysis/diagnosis/statements.ts';
import { describeRun } from '../../../sim/output/describe-run.ts';
import { diagnoseRun } from '../../../sim/analysis/diagnosis/diagnose.ts';
import { narrateAnswer } from '../../../sim/output/single-run/narrate-answer.ts';

export { inFolder };

/** A scenario with three idle nodes. Tests add their own lines below. */
export const scenarioText = 'name: quiet-cluster\nnodes: [rabbit1, rabbit2, rabbit3]\n';

const sample = sampleReport();

/** Writes a file into the folder of this test file, and returns its path. */
export function fileWith(name: string, text: string | Uint8Array): string {
  const file = inFolder(name);
  writeFileSync(file, text);
  return file;
}

export interface CapturedOutput {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

export interface TerminalSetup {
  readonly runner?: Simulate;
  /** True to show styles as `<red>text</red>`. */
  readonly colour?: boolean;
  readonly errIsTerminal?: boolean;
  readonly errColumns?: number;
  /** The width of the terminal that shows the output. If absent, the output is no terminal. */
  readonly outColumns?: number;
  readonly nowMs?: () => number;
  readonly environment?: Terminal['environment'];
}

/** A terminal that passes its output on. */
export function terminalTo(
  shown: Pick<Terminal, 'out' | 'err'>,
  setting: Omit<TerminalSetup, 'runner'> = {},
): Terminal {
  const paint: Terminal['paintOut'] = (style, text) =>
    setting.colour === true ? `<${style}>${text}</${style}>` : text;
  return {
    ...shown,
    paintOut: paint,
    paintErr: paint,
    errIsTerminal: setting.errIsTerminal ?? false,
    errColumns: setting.errColumns ?? 80,
    outColumns: setting.outColumns,
    environment: setting.environment ?? {},
    nowMs: setting.nowMs ?? (() => 0),
    breathe: () => Promise.resolve(),
    onInterrupt: () => () => undefined,
    periodically: () => () => undefined,
  };
}

/** Runs one command line to its end. */
export async function perform(args: readonly string[], setting: TerminalSetup = {}): Promise<CapturedOutput> {
  let out = '';
  let err = '';
  const shown = { out: (text: string) => void (out += text), err: (text: string) => void (err += text) };
  const terminal = terminalTo(shown, setting);
  const { runner } = setting;
  const code = await watership(
    args,
    terminal,
    runner && { load: () => Promise.resolve(runner), workers: null },
  );
  return { code, out, err };
}

export interface FakeOutcome {
  readonly verdict?: RunResult['verdict'];
  readonly failures?: RunResult['failures'];
  readonly messages?: Partial<MessageMetrics>;
  /** By default, all affected messages are at 10 s. */
  readonly series?: Partial<RunResult['series']>;
  readonly problems?: RunDiagnosis['problems'];
  /** The sentences that `problems` refer to. */
  readonly texts?: readonly string[];
  readonly run?: Partial<Omit<ScenarioRun, 'result'>>;
}

/** An engine whose runs have the results that `answer` returns. `answer` may throw, like a defect. */
export function engine(answer: (scenario: Scenario, options: SeededRunOptions) => FakeOutcome): Simulate {
  return (scenario, options) => fakeRun(scenario, options, answer(scenario, options));
}

function atTenSeconds(count: number): RunResult['series']['lost'] {
  return count === 0 ? [] : [{ at: 10, count }];
}

function fakeRun(
  scenario: Scenario,
  { seed, forReport }: SeededRunOptions,
  planned: FakeOutcome,
): RunWithHistory {
  const { verdict = 'passed', failures = [], messages = {}, run = {} } = planned;
  const zero = Object.fromEntries(messageMetrics.map((metric) => [metric, 0])) as unknown as MessageMetrics;

  const isDecided = verdict !== 'unknown';
  const counts = { ...zero, ...messages };
  const work = inventWork(counts);
  const traced = diagnoseRun({
    work,
    messages: counts,
    waitCauses: [],
    groups: [],
    byWorkload: new Map(),
    durationUs: 60_000_000,
    countMessages: countJobs,
    unroutable: [],
    causes: [],
    services: { bin_seconds: 1, nodes: [], queues: [] },
    damagedWork: new Map(),
    interruptions: new Map(),
    seriesCells: [],
    clients: {},
    scorecard: { unroutable: 0, ends: [] },
    statements: new StatementList(),
    notes: [],
    divideWait: () => undefined,
    faultLinks: [],
    checked: [],
    judged: [],
    traceOutage: () => undefined,
    explainUnroutable: () => fail('an invented run has no unroutable messages'),
    byQueue: new Map(),
  });
  const { problems, headline, diagnosis } = traced;
  const narration = narrateAnswer(traced, {
    publishingUs: 60_000_000,
    outage: sample.result.scorecard.outage,
    chaos: scenario.chaos,
    steps: [],
    hasClients: true,
    noteSummaries: [],
  });
  // A failed expectation belongs to the metric at its beginning.
  const checked = failures.map((failure) => ({
    ...failure,
    key: failure.expected,
    path: ['expect', 'messages', failure.expected.split(' ')[0]!],
    held: false,
  }));
  return describeRun({
    narration: { ...narration, texts: planned.texts ?? [] },
    result: {
      ...sample.result,
      // The sample's lanes would contradict the invented counts.
      lanes: undefined,
      scenario: scenario.name,
      seed,
      matrix: scenario.matrix as RunResult['matrix'],
      verdict,
      failures,
      failure_keys: checked.map(({ key }) => key),
      diagnosis: { ...diagnosis, problems: planned.problems ?? [] },
      work,
      headline,
      expectations: { held: 0, failed: isDecided ? failures.length : 0, undecided: isDecided ? 0 : 1 },
      messages: counts,
      series: {
        lost: atTenSeconds(counts.confirmed_lost),
        duplicated: atTenSeconds(counts.duplicated),
        redelivered: atTenSeconds(counts.redelivered),
        unconfirmed: atTenSeconds(counts.unconfirmed_lost),
        ...planned.series,
      },
    },
    problems: problems.map(({ evidence, ...problem }) => ({
      ...problem,
      evidence: { ...evidence, waitCauses: [], causes: run.causes ?? [] },
    })),
    causeSentences: [],
    outcomes: Object.assign([], { series: {}, waits: [] }),
    causes: [],
    events: 0,
    story: [],
    history: new History(new Journal({ nowUs: 0 })),
    judgement: { checked, failures: [], anyOf: [], sometimes: null, hazard: null },
    buildReport:
      forReport === true
        ? ({ result }: Pick<ScenarioRun, 'result' | 'judgement'>, replayCommand: string) => ({
            ...sample,
            result,
            scenarioPath: scenario.source.file,
            replayCommand,
          })
        : undefined,
    ...run,
  });
}
