/** Runs the cluster's scenario through the grid of `survives`, to find damage that no check foresees. */
import type { AuditCell } from '../../../faults/selections/audit-cells.ts';
import type { AuditedRun } from '../../adapters/audit/cell-damage.ts';
import type { AuditGrid } from '../../adapters/audit/audit-grid.ts';
import { describeOmittedFaults } from '../../../output/caveats/omitted-faults.ts';
import type { JobEnd } from '../../../runner/job.ts';
import type { Rounds } from '../../../runner/rounds.ts';
import { ScenarioError } from '../../../scenario/problem.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import type { RunResult } from '../../../analysis/result/result.ts';
import { formatNounWithNames } from '../../../text/phrases.ts';
import { type Allowance, formatError } from '../allowance.ts';
import { knows, type ModelledCluster, type Risk } from '../../rules/index.ts';
import type { ClusterAudit } from '../cluster-audit.ts';
import { noteExposure } from './exposure.ts';
import { listUnexplained } from './unexplained.ts';
import { noteModelRisks } from './model-risks.ts';
import { createGrid, noteDifferences } from './setup.ts';
import { reportUnforeseen } from './unforeseen.ts';

/** A shorter wait for a confirm is only the pause between two messages. */
const CONFIRM_WAIT_MIN_S = 2;

export function* sweep(
  audit: ClusterAudit,
  cluster: ModelledCluster,
  risks: readonly Risk[],
  allowance: Allowance,
): Rounds<void, unknown> {
  let grid = null as AuditGrid | null;
  const runs = new Map<AuditCell, AuditedRun | null>();
  function* work(): Rounds<void, unknown> {
    grid = allowance.withinBudget(() => createGrid(cluster));
    yield* runCells(audit, grid, grid.cells, runs, allowance);
    noteDifferences(audit, cluster, grid);
  }
  try {
    yield* allowance.unlessInterrupted(work());
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return noteFailedRun(audit, 'Failures of this cluster', error);
  }
  const cells = grid?.cells.filter(({ purpose }) => purpose !== 'control') ?? [];
  const untried = new Set(cells.filter((cell) => !runs.has(cell)).map(({ fault }) => fault.label));
  if (grid === null || untried.size > 0) {
    const because = `because ${allowance.leaveOut()}`;
    const message =
      grid === null
        ? `The general failure tests were not run, ${because}.`
        : `These failures were not simulated in full, ${because}: ${[...untried].join('; ')}.`;
    audit.skip('failures', message, { essential: true });
  }
  if (grid === null) return;
  for (const cell of cells) if (!runs.get(cell)) audit.withdrawSurvival(cell.fault);
  const lead = 'Not among the general failure tests';
  for (const sentence of describeOmittedFaults(
    grid.setup,
    cells.map(({ fault }) => fault),
    lead,
  ))
    audit.skip('omitted_faults', sentence);
  const tried = cells.filter((cell) => runs.has(cell)).map(({ fault }) => fault);
  noteExposure(audit, tried, [...risks, ...noteModelRisks(audit, allowance)]);
  yield* reportUnforeseen(audit, grid, listUnexplained(cluster, grid, runs, risks), allowance);
}

/** Fills the table of failures. A cell whose run shows nothing gets null in `runs`. */
export function* runCells(
  audit: ClusterAudit,
  grid: AuditGrid,
  cells: readonly AuditCell[],
  runs: Map<AuditCell, AuditedRun | null>,
  allowance: Allowance,
): Rounds<void, unknown> {
  const reached = new Set<string>();
  yield {
    scenarios: allowance.withinBudget(() => cells.map((cell) => grid.stage(cell))),
    isEnough: allowance.isSpent,
    onRun: () => undefined,
    onOutcome: (nth, outcome) => {
      const [cell, ended] = [cells[nth]!, outcome as JobEnd];
      allowance.runs += 1;
      runs.set(cell, null);
      const what = `The run in which ${cell.fault.words}`;
      if (ended.kind !== 'ended') return noteFailedRun(audit, what, ended.error);
      const { result } = ended.run;
      const run = grid.judge(cell, ended.run);
      if (run.doubt !== null)
        return audit.skip(
          'failed_run',
          `${what} shows nothing. ${run.doubt}`,
          result.verdict === 'unknown' ? { essential: true } : {},
        );
      runs.set(cell, run);
      for (const [queue, { published }] of Object.entries(result.by_queue)) if (published) reached.add(queue);
      addRow(audit, cell, run, result, runs.get(grid.cells[0]!));
    },
  };
  if (reached.size > 0) noteEmptyQueues(audit, grid, reached);
}

function addRow(
  audit: ClusterAudit,
  { fault, purpose }: AuditCell,
  { columns, damage, outage }: AuditedRun,
  { availability, messages }: RunResult,
  control: AuditedRun | null | undefined,
): void {
  const { cluster } = audit;
  // An invented client says nothing about the real ones, and a lost node takes its own clients with it.
  const countsClients = knows(cluster, 'clients') && fault.gone.length === 0;
  const isHarmful =
    damage.some(({ confirmed }) => confirmed) ||
    columns.some((column) => {
      if (column === 'stuck' || column === 'not_recovered') return countsClients;
      return column === 'dropped'
        ? !control?.columns.includes(column)
        : column === 'lost' || column === 'ends';
    });
  if (purpose === 'backlog' && isHarmful) audit.tried(fault, true);
  if (purpose !== 'fault') return;
  const waitS = availability.longest_without_confirm ?? 0;
  audit.tried(fault, isHarmful, {
    // No other source shows whether a publisher republishes, so the scenario of `init` allows these too.
    columns: columns.filter((column) => column !== 'unconfirmed' || cluster.scenario !== null),
    outage,
    confirmWaitS: messages.confirmed === 0 ? null : Math.round(waitS > CONFIRM_WAIT_MIN_S ? waitS : 0),
  });
}

function noteFailedRun(audit: ClusterAudit, what: string, error: unknown): void {
  audit.skip('failed_run', `${what} could not be simulated: ${formatError(error)}.`, { essential: true });
}

function noteEmptyQueues(audit: ClusterAudit, { setup }: AuditGrid, reached: ReadonlySet<string>): void {
  const empty = setup.topology.queues
    .filter(({ backlog, cluster }) => !backlog && cluster === undefined)
    .map(({ vhost, name }) => formatDisplayName(vhost, name))
    .filter((queue) => !reached.has(queue));
  if (empty.length > 0)
    audit.skip(
      'sweep',
      `No message reached ${formatNounWithNames('queue', empty)} in the general failure tests.`,
    );
}
