/** Adds an operator's procedure, such as a rolling upgrade, to a scenario. */
import { type FaultStep, planned } from '../../../faults/fault.ts';
import { Stage } from '../../../commands/find/stage.ts';
import { setKeys } from '../../../fixes/edits/draft.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { DataMap } from '../../../scenario/text/document.ts';

/** Rows of `chaos` with times from the start of the procedure. */
export interface Procedure {
  readonly steps: readonly FaultStep[];
  readonly lastsUs: number;
}

/** Clients work until a little after the procedure, and the cluster then has time to recover. */
export interface StagedProcedure {
  readonly scenario: Scenario;
  /** The same traffic without the procedure. */
  readonly control: Scenario;
  /** `scenario` as the data of a file, without a name, a seed or expectations. */
  readonly draft: DataMap;
}

/** Throws ScenarioError if the cluster does not accept a step. */
export function stageProcedure(
  cluster: Scenario,
  { steps, lastsUs }: Procedure,
  beginsUs: number,
): StagedProcedure {
  const fault = planned('other', ['procedure', 'the procedure'], 1, lastsUs, steps);
  const stage = new Stage(cluster, [fault]);
  const placed = [{ fault, atUs: beginsUs }];
  return {
    scenario: stage.with(placed),
    control: stage.with([], beginsUs + lastsUs),
    draft: setKeys(stage.buildDraft(placed).draft, { expect: undefined }),
  };
}
