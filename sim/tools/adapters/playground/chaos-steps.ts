/** The steps of `chaos` as plain data, each with the steps that end it. */
import { findMissingPrerequisites } from '../../../scenario/build/order.ts';
import type { ChaosVerb } from '../../../scenario/chaos/actions.ts';
import { findPlannedEndings } from '../../../scenario/chaos/endings.ts';
import { listWrittenRows } from '../../../scenario/chaos/repeats.ts';
import { describeStep } from '../../../scenario/chaos/step-text.ts';
import { getVerb } from '../../../scenario/chaos/verbs.ts';
import type { ChaosRow, Scenario } from '../../../scenario/model.ts';

/** A step of `chaos`, with its place in the file and its time. */
export interface ChaosStep {
  readonly index: number;
  readonly line: number;
  readonly verb: ChaosVerb;
  /** The time of the step. Null if the step waits for an event. */
  readonly atUs: number | null;
  readonly forUs: number | null;
  readonly takesFor: boolean;
  /** The indexes of the steps that end this one, the last one last. */
  readonly endings: readonly number[];
  readonly words: string;
  /** What the step does, as JSON. It stays the same when the step is moved. */
  readonly action: string;
}

export function listSteps(scenario: Scenario): readonly ChaosStep[] {
  return listWrittenRows(scenario.chaos).map((row) => ({
    index: row.index,
    line: row.line,
    verb: row.action.verb,
    forUs: row.forUs,
    atUs: row.when.kind === 'at' ? row.when.atUs : null,
    // Without `for`, a kill is over at once, and its outage lasts until another step ends it.
    takesFor:
      getVerb(row.action).takesFor && (row.forUs !== null || getVerb(row.action).endWith === undefined),
    endings: [...new Set(listEndings(row, scenario).map(({ index }) => index))],
    words: describeStep(row.action, row.forUs).shown.began,
    action: JSON.stringify(row.action),
  }));
}

/**
 * The order of time does not show what ends a step that names a role or waits for an event. Its endings are the steps
 * that would be invalid without it.
 */
function listEndings(row: ChaosRow, { chaos, nodes }: Scenario): readonly ChaosRow[] {
  const planned = findPlannedEndings(row, chaos);
  if (planned.length > 0) return planned;
  const others = chaos.filter(({ index }) => index !== row.index);
  const missing = findMissingPrerequisites(others, nodes);
  return [...missing].flatMap(([other, needs]) => (needs.length > 0 ? [other] : []));
}
