/** Applies edits to one sound setup, and runs its strict check and its baseline on each. */
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { stringify } from 'yaml';
import { readPackageVersion } from '../../sim/core/engine/package.ts';
import { simulate } from '../../sim/core/engine/simulate.ts';
import { Baseline } from '../../sim/core/features/test/baseline.ts';
import { CaseTally } from '../../sim/core/features/test/case-tally.ts';
import type { CaseReport } from '../../sim/core/features/test/report.ts';
import { readScorecard } from '../../sim/core/features/test/stored-scorecard.ts';
import { planTests } from '../../sim/core/features/test/test-plan.ts';
import { toReaderOptions } from '../../sim/core/inputs/load-options.ts';
import { loadFiles } from '../../sim/core/inputs/scenario-files.ts';
import { ExpectationPlaces } from '../../sim/core/scenario/queries/expectation-place.ts';
import { type ClientHistoryCounts, isSoundRun, judgeEdit, watchClients } from './client-history.ts';
import type { EditedSetup } from './setups.ts';

interface EditOutcome {
  readonly truth: ReturnType<typeof judgeEdit>;
  readonly fails: { readonly strict: boolean; readonly baseline: boolean };
  readonly evidence: object;
}

/** Null if the setup is not sound. The function returns null for an edit that makes the file invalid. */
export function prepareTrial(
  sound: EditedSetup,
  folder: string,
): ((edited: EditedSetup) => EditOutcome | null) | null {
  const file = path.join(folder, 'setup.yaml');
  const before = runCase(file, sound);
  if (before === null || !before.clients.every(isSoundRun)) return null;
  // Clients do not notice a node that fails to boot. The check would fail before the edit, and say nothing about it.
  if (before.report.runs.some((run) => readScorecard(run).ends.length > 0)) return null;
  const request = {
    file: path.join(folder, 'baseline.json'),
    tolerances: {},
    exact: false,
    failOn: 'worse',
  } as const;
  const open = (update: boolean) => new Baseline({ ...request, update }, readPackageVersion());
  writeFileSync(
    request.file,
    open(true).close([{ file, nth: 0, problems: [], cases: [before.report] }], true).text!,
  );
  const expect = chooseLimits(before.report);
  return (edited) => {
    const after = runCase(file, { ...edited, expect });
    if (after === null) return null;
    // The baseline has to fail by itself.
    const { status, comparison } = open(false).judge(
      file,
      { ...after.report, status: 'passed', findings: [] },
      null,
    );
    const findings = after.report.findings.map(({ message }) => message);
    return {
      truth: judgeEdit(before.clients, after.clients),
      fails: { strict: after.report.status !== 'passed', baseline: status !== 'passed' },
      evidence: {
        before: before.clients,
        after: after.clients,
        findings,
        comparison,
        scenario: { ...edited, expect },
      },
    };
  };
}

/** As a user would write them: half as much again as the sound setup needs, and a little more. */
function chooseLimits({ runs }: CaseReport): object {
  const scorecards = runs.map(readScorecard);
  const addRoom = (values: readonly number[]): number => Math.ceil(1.5 * Math.max(...values)) + 3;
  return {
    strict: true,
    outage: `<= ${addRoom(scorecards.map(({ outage }) => outage.seconds))}s`,
    refused: `<= ${addRoom(scorecards.map(({ refused }) => refused))}`,
    duplicates: `<= ${addRoom(scorecards.map(({ duplicates }) => duplicates))}`,
  };
}

/** What `watership test` does, without its search for fixes. */
function runCase(
  file: string,
  setup: EditedSetup,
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
  const tally = new CaseTally(planned, () => new ExpectationPlaces(file, text), load);
  const readers: (() => ClientHistoryCounts)[] = [];
  for (const job of tally.jobs()) {
    const { scenario, seed } = job;
    const run = simulate(scenario, {
      seed,
      onJournal: (journal) => void readers.push(watchClients(scenario, journal)),
    });
    tally.add(job, { kind: 'ended', run });
  }
  return { report: tally.report(), clients: readers.map((read) => read()) };
}
