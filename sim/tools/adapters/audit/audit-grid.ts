/** The grid of `survives` with the faults of `audit`. A fault that both commands try is the same run in both. */
import { type AuditCell, type AuditScope, selectAuditCells } from '../../../faults/selections/audit-cells.ts';
import { judgeCellRun, removeFaults, SurvivalGrid } from '../../../commands/survival/index.ts';
import { type Change, tryIfValid } from '../../../fixes/edits/change.ts';
import { formatDraft, setKeys } from '../../../fixes/edits/draft.ts';
import { reread, toScenarioData } from '../../../fixes/edits/reread.ts';
import { lightenLoad } from '../../../fixes/large-clusters/lighten.ts';
import { type QueueSample, sampleQueues } from '../../../fixes/large-clusters/sample.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { isSubscriber } from '../../../scenario/workload-roles.ts';
import { type AuditedRun, describeCellRun } from './cell-damage.ts';
import type { ScenarioRun } from '../../../output/scenario-run.ts';

export class AuditGrid {
  /** The first one has no fault. */
  readonly cells: readonly AuditCell[];
  /** Null if no queue was removed. */
  readonly sample: QueueSample | null;
  readonly hasLessLoad: boolean;
  private readonly grid: SurvivalGrid;

  /** `addClients` gets the setup after its reduction. Throws ScenarioError, and so does `stage`. */
  constructor(
    scenario: Scenario,
    private readonly scope: AuditScope,
    addClients: (setup: Scenario) => readonly Change[],
  ) {
    const plain = removeMatrix(scenario);
    const whole = plain.chaos.length === 0 && plain.expect === null ? plain : removeFaults(plain).scenario;
    this.sample = sampleQueues(whole);
    const setup = this.sample?.scenario ?? whole;
    const lighter = lightenLoad(setup, this.sample !== null);
    this.hasLessLoad = lighter.length > 0;
    const expect = (...survives: readonly string[]): Scenario =>
      reread(setup, [...lighter, ...addClients(setup), { path: 'expect', value: { survives } }]);
    const withZones = setup.statefulSet && tryIfValid(() => expect('any_node', 'any_zone'));
    this.grid = new SurvivalGrid(withZones ?? expect('any_node'));
    this.cells = selectAuditCells(this.setup, this.grid.faults, scope);
  }

  get setup(): Scenario {
    return this.grid.scenario;
  }

  /** The grid with one queue, its clients, and the queues that these need. Null if that removes nothing. */
  narrow(queue: string): AuditGrid | null {
    const sample = sampleQueues(this.setup, queue);
    return sample && new AuditGrid(sample.scenario, this.scope, () => []);
  }

  stage(cell: AuditCell): Scenario {
    const staged = this.grid.stageFault(cell);
    return cell.purpose === 'backlog' && cell.clusterSize === 1 ? limitPrefetch(staged) : staged;
  }

  judge(cell: AuditCell, run: ScenarioRun): AuditedRun {
    const gaps = run.result.proof.gaps.filter(({ kind }) => kind === 'nothing_published');
    return describeCellRun(this.setup, cell, run, judgeCellRun(this.grid, cell, run, gaps));
  }
}

/** Stands for a backlog beyond any prefetch, because a consumer still processes the messages that it holds. */
function limitPrefetch(staged: Scenario): Scenario {
  return staged.workloads.filter(isSubscriber).reduce((scenario, { name, kind }) => {
    const change = { path: `workloads.${name}.${kind}.prefetch`, value: 1 };
    return tryIfValid(() => reread(scenario, [change])) ?? scenario;
  }, staged);
}

/** Writes out the values of its cell, because an axis may point into a step or a client that is about to be removed. */
function removeMatrix(scenario: Scenario): Scenario {
  if (Object.keys(scenario.matrix).length === 0) return scenario;
  const text = formatDraft(
    setKeys(toScenarioData(scenario), { matrix: undefined, expect: undefined, definitions: undefined }),
  );
  return reread({ ...scenario, matrix: {}, source: { ...scenario.source, text, overrides: [] } }, []);
}
