/** Puts one setup through the grid of `test` and the general failure tests of `audit`, for the same faults. */
import { runFeature } from '../../sim/runner/runner.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { formatFaultId, judgeCellRun, SurvivalGrid } from '../../sim/commands/survival/index.ts';
import { GridCell } from '../../sim/commands/survival/grid-cell.ts';
import { loadText } from '../../sim/scenario/load.ts';
import { Allowance } from '../../sim/tools/audit/allowance.ts';
import type { TriedFailure } from '../../sim/tools/audit/audit-finding.ts';
import { survey } from '../../sim/tools/audit/survey.ts';
import { createGrid } from '../../sim/tools/audit/sweep/setup.ts';
import { runCells } from '../../sim/tools/audit/sweep/sweep.ts';
import { requireModel } from '../../sim/tools/rules/index.ts';
import { SetupDice } from '../planted/dice.ts';
import { drawIncident } from '../laws/incidents/draw.ts';
import { formatIncident } from '../laws/incidents/incident.ts';

/** Null if the command says that the run shows nothing. */
type FaultReport = Pick<TriedFailure, 'damage' | 'outage'> | null;

export interface ComparedFault {
  readonly fault: string;
  readonly ofTest: FaultReport;
  readonly ofAudit: FaultReport;
}

/** Draws the setup of an incident, and `count` of the faults that both commands try. Each command makes its own run. */
export async function compareFaults(
  seed: number,
  index: number,
  count: number,
): Promise<readonly ComparedFault[]> {
  const { name, data } = drawIncident(seed, index);
  const text = formatIncident({ ...data, chaos: [], expect: { survives: 'any_node' } });
  const scenario = loadText('setup.yaml', text)[0]!;
  const ofTest = new SurvivalGrid(scenario);
  const startAudit = () =>
    survey({ source: 'scenario', name, file: 'setup.yaml', scenario }, () => undefined).audit;
  const grid = createGrid(requireModel(startAudit().cluster));
  const open = new Set(
    ofTest.faults.filter((added) => grid.cells.some(({ fault }) => fault.id === added.fault.id)),
  );
  const dice = new SetupDice(`${name}-faults`);
  const compared: ComparedFault[] = [];
  while (open.size > 0 && compared.length < count) {
    const added = dice.pick([...open]);
    open.delete(added);
    const cell = new GridCell(added, ofTest.stageFault(added));
    const run = simulate(cell.scenario);
    cell.add(run.result, judgeCellRun(ofTest, added, run, []));
    const { state, failedColumns, scorecard } = cell.outcome;
    const audit = startAudit();
    const own = grid.cells.find(({ fault }) => fault.id === cell.added.fault.id)!;
    await runFeature((session) => runCells(audit, grid, [own], new Map(), new Allowance(session)), {
      jobs: 1,
    });
    const [row] = audit.summary().tried;
    compared.push({
      fault: formatFaultId(cell.added),
      ofTest:
        state === 'not_applied' ? null : { damage: failedColumns.toSorted(), outage: scorecard!.outage },
      ofAudit: row === undefined ? null : { damage: row.damage!.toSorted(), outage: row.outage! },
    });
  }
  return compared;
}
