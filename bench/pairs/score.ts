/** Judges both setups of a case as `watership test` does, without its search for fixes and its repeats. */
import { simulate } from '../../sim/runner/simulate.ts';
import { planRuns } from '../../sim/runner/plan.ts';
import { formatFaultId } from '../../sim/commands/survival/index.ts';
import { CaseTally, type TestJob } from '../../sim/commands/test/case-tally.ts';
import { toReaderOptions } from '../../sim/inputs/load-options.ts';
import { loadText } from '../../sim/scenario/load.ts';
import { ExpectationPlaces } from '../../sim/scenario/queries/expectation-place.ts';
import { findSetupRisks } from '../../sim/tools/rules/setup-risks.ts';
import type { PairCase } from './cases.ts';
import { type OrderCounts, watchOrders } from './orders.ts';

export interface PairScore {
  readonly name: string;
  readonly mistake: string;
  /** Why the sound setup did not pass; empty if it did. */
  readonly alarms: readonly string[];
  /** Its runs that did not pass, and those of them in which orders really stayed unfinished. */
  readonly redRuns: readonly string[];
  readonly damagedRuns: readonly string[];
  readonly acceptedCells: number;
  /** Those of them in which an order is missing. */
  readonly acceptedLosses: readonly string[];
  /** Its runs that report lost or dropped messages although no order is missing. */
  readonly falseLosses: readonly string[];
  /** Its runs that passed although an order is unfinished or missing. */
  readonly falsePasses: readonly string[];
  /** The first new finding of the broken setup; null if it has none. */
  readonly caughtBy: string | null;
}

export function scorePairCase({ name, features, sound, broken, mistake }: PairCase): PairScore {
  const tally = openTally(name, sound);
  const runs = [...tally.jobs()].map((job) => {
    let countOrders!: () => OrderCounts;
    const run = simulate(job.scenario, {
      seed: job.seed,
      onJournal: (journal) =>
        void (countOrders = watchOrders(journal, features.chain ? 'archive' : 'worker')),
    });
    tally.add(job, { kind: 'ended', run });
    const { verdict, scorecard } = run.result;
    const { unfinished, missing } = countOrders();
    return {
      id: identify(job),
      state: job.cell?.outcome.state ?? verdict,
      isDamaged: unfinished + missing > 0,
      hasLoss: missing > 0,
      isFalseLoss: scorecard.lost + scorecard.dropped > 0 && missing === 0,
    };
  });
  const list = (isMeant: (run: (typeof runs)[number]) => boolean) => runs.filter(isMeant).map(({ id }) => id);
  const { status, findings } = tally.report();
  const alarms = status === 'passed' ? [] : [status, ...findings.map(({ message }) => message)];
  const redRuns = list(({ state }) => state !== 'passed' && state !== 'accepted');
  return {
    name,
    mistake,
    alarms,
    redRuns,
    damagedRuns: list(({ id, isDamaged }) => isDamaged && redRuns.includes(id)),
    acceptedCells: list(({ state }) => state === 'accepted').length,
    acceptedLosses: list(({ state, hasLoss }) => state === 'accepted' && hasLoss),
    falseLosses: list(({ isFalseLoss }) => isFalseLoss),
    falsePasses: list(({ state, isDamaged }) => state === 'passed' && isDamaged),
    caughtBy: findNewFailure(openTally(name, broken), alarms, redRuns),
  };
}

/** How a case differs from a sound setup that passes and a broken one that fails. */
export function listPairDifferences(score: PairScore): readonly string[] {
  const { alarms, redRuns, damagedRuns, falseLosses, falsePasses, caughtBy } = score;
  return [
    ...redRuns.map((id) => `${id} fails${damagedRuns.includes(id) ? ' with unfinished orders' : ''}`),
    ...(redRuns.length === 0 ? alarms : []),
    ...falseLosses.map((id) => `${id} reports a false loss`),
    ...falsePasses.map((id) => `${id} passes with unfinished orders`),
    ...(caughtBy === null ? ['the mistake is not caught'] : []),
  ];
}

/** What was already red without the mistake does not catch it. */
function findNewFailure(
  tally: CaseTally,
  alarms: readonly string[],
  redRuns: readonly string[],
): string | null {
  for (const job of tally.jobs()) {
    if (job.cell !== undefined && redRuns.includes(identify(job))) continue;
    tally.add(job, { kind: 'ended', run: simulate(job.scenario, { seed: job.seed }) });
    const { status, findings } = tally.report();
    const found = findings.find(({ message }) => !alarms.includes(message));
    if (status === 'failed' && found !== undefined) return found.message;
  }
  return null;
}

function identify({ cell }: TestJob): string {
  return cell === undefined ? 'written' : formatFaultId(cell.added);
}

export function openTally(name: string, text: string): CaseTally {
  const file = `${name}.yaml`;
  const [plan] = planRuns([{ file, scenarios: loadText(file, text) }], { seed: null, seeds: null });
  return new CaseTally(
    { nth: 0, plan: plan! },
    () => new ExpectationPlaces(file, text),
    toReaderOptions({}),
    undefined,
    findSetupRisks,
  );
}
