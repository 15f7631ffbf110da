/** Applies edits to one sound setup, and tests each as `watership test --baseline` does by default. */
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { parse, stringify } from 'yaml';
import { readPackageVersion } from '../../sim/engine/package.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { Baseline, parseFailOn } from '../../sim/commands/test/baseline.ts';
import { CaseTally } from '../../sim/commands/test/case-tally.ts';
import type { CaseReport } from '../../sim/commands/test/report.ts';
import { readScorecard } from '../../sim/commands/test/stored-scorecard.ts';
import { planTests } from '../../sim/commands/test/test-plan.ts';
import { toReaderOptions } from '../../sim/inputs/load-options.ts';
import { loadFiles } from '../../sim/inputs/scenario-files.ts';
import { ExpectationPlaces } from '../../sim/scenario/queries/expectation-place.ts';
import { findSetupRisks } from '../../sim/tools/rules/setup-risks.ts';
import { type ClientHistoryCounts, isSoundRun, judgeEdit, watchClients } from './client-history.ts';
import type { EditedSetup } from './setups.ts';

interface EditOutcome {
  readonly truth: ReturnType<typeof judgeEdit>;
  readonly fails: { readonly rule: boolean; readonly baseline: boolean };
  readonly evidence: object;
}

/** The first of these that fails an edit. Each is added to those before it. */
export type SurvivalOutcome = 'survives' | 'limit on failover' | 'baseline' | 'none';

interface EditTrial {
  /** Null for an edit that makes the file invalid. */
  readonly tryEdit: (edited: EditedSetup) => EditOutcome | null;
  /** Checks an edit with `survives`, at one seed. */
  readonly trySurvival: (edited: EditedSetup) => SurvivalOutcome;
}

/** Null if the setup is not sound. */
export function prepareTrial(sound: EditedSetup, folder: string): EditTrial | null {
  const file = path.join(folder, 'setup.yaml');
  const expect = {};
  const before = runCase(file, { ...sound, expect });
  if (before === null || !before.clients.every(isSoundRun)) return null;
  // Clients do not notice a node that fails to boot. The check would fail before the edit, and say nothing about it.
  if (before.report.runs.some((run) => readScorecard(run).ends.length > 0)) return null;
  const judge = saveBaseline(file, 'baseline.json', before.report);

  const tryEdit: EditTrial['tryEdit'] = (edited) => {
    const after = runCase(file, { ...edited, expect });
    if (after === null) return null;
    const { status, comparison } = judge(after.report);
    const findings = after.report.findings.map(({ message }) => message);
    return {
      truth: judgeEdit(before.clients, after.clients),
      fails: { rule: after.report.status !== 'passed', baseline: status !== 'passed' },
      evidence: {
        before: before.clients,
        after: after.clients,
        findings,
        comparison,
        scenario: { ...edited, expect },
      },
    };
  };
  // A grid costs many runs, so that of the sound setup waits until an edit needs it.
  let trySurvival: EditTrial['trySurvival'] | undefined;
  return { tryEdit, trySurvival: (edited) => (trySurvival ??= prepareSurvival(file, sound))(edited) };
}

/** The limit that the guide recommends for the outage after a node is killed. */
const FAILOVER_SECONDS_MAX = 30;

/** If the sound setup does not survive, as with mirrored queues, the check is the one of its `Accept` line. */
function prepareSurvival(file: string, sound: EditedSetup): EditTrial['trySurvival'] {
  const wanted = { survives: 'any_node' };
  const first = runCase(file, { ...sound, seeds: 1, expect: wanted })!.report;
  const { expect } = first.accept === undefined ? { expect: wanted } : parse(first.accept);
  const report = expect === wanted ? first : runCase(file, { ...sound, seeds: 1, expect })!.report;
  const judge = saveBaseline(file, 'survival.json', report);
  const failsOver = ({ survival }: CaseReport): boolean =>
    survival!.cells.every(
      ({ fault, scorecard }) => fault !== 'kill' || scorecard!.outage.seconds < FAILOVER_SECONDS_MAX,
    );
  return (edited) => {
    const after = runCase(file, { ...edited, seeds: 1, expect }, { stopsAtFailure: true })!.report;
    if (after.status !== 'passed') return 'survives';
    if (failsOver(report) && !failsOver(after)) return 'limit on failover';
    return judge(after).status === 'passed' ? 'none' : 'baseline';
  };
}

/** Returns the function that compares a later report with this one, as `--baseline` does by default. */
export function saveBaseline(
  file: string,
  name: string,
  report: CaseReport,
): (after: CaseReport) => CaseReport {
  const request = {
    file: path.join(path.dirname(file), name),
    tolerances: {},
    exact: false,
    failOn: parseFailOn(null, false),
  } as const;
  const open = (update: boolean) => new Baseline({ ...request, update }, readPackageVersion());
  writeFileSync(
    request.file,
    open(true).close([{ file, nth: 0, problems: [], cases: [report] }], true, null).text!,
  );
  // The baseline has to fail by itself.
  return (after) => open(false).judge(file, { ...after, status: 'passed', findings: [] }, null);
}

/** What `watership test` does, without its search for fixes. */
export function runCase(
  file: string,
  setup: object,
  { stopsAtFailure = false } = {},
): { report: CaseReport; clients: readonly ClientHistoryCounts[] } | null {
  const text = stringify(setup, { aliasDuplicateObjects: false });
  writeFileSync(file, text);
  const load = toReaderOptions({});
  const [planned] = planTests(loadFiles([file], load), {
    seeds: null,
    patterns: [],
    shard: null,
    isPart: false,
  })[0]!.cases;
  if (planned === undefined) return null;
  const tally = new CaseTally(
    planned,
    () => new ExpectationPlaces(file, text),
    load,
    undefined,
    findSetupRisks,
  );
  const readers: (() => ClientHistoryCounts)[] = [];
  for (const job of tally.jobs()) {
    const { scenario, seed } = job;
    const run = simulate(scenario, {
      seed,
      onJournal: (journal) => void readers.push(watchClients(scenario, journal)),
    });
    tally.add(job, { kind: 'ended', run });
    if (stopsAtFailure && run.result.verdict !== 'passed') break;
  }
  return { report: tally.report(), clients: readers.map((read) => read()) };
}
