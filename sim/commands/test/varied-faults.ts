/** `--vary-faults`: plans runs with other seeds and fault lengths, as `run` does, but with a larger budget. */
import {
  type FaultVariation,
  findMainFault,
  listFaults,
  resizeFault,
  type TimeChange,
} from '../../runs/fault-lengths.ts';
import type { PlannedSet } from '../../runner/plan.ts';
import type { Rounds } from '../../runner/rounds.ts';
import type { VariationBudget } from '../../runs/aim-variations.ts';
import { reread } from '../../fixes/edits/reread.ts';
import { planVariations } from '../../fixes/trials/try-variations.ts';
import type { Scenario } from '../../scenario/model.ts';
import { keepUpperLimits } from '../../analysis/checks/varied-limits.ts';
import { planVariedRun, type VariedRun } from '../run/index.ts';
import type { AimedRunReport, VariedRunReport } from './report.ts';

export interface VariedPlan {
  readonly runs: readonly VariedRun[];
  /** Why a case with faults has no further runs; null if it has some, or no fault. */
  readonly obstacle: string | null;
}

/** For each seed of the case. With its pilot runs, that stays below 100 runs. */
const BUDGET: VariationBudget = { aimed: 55, endsPerSeed: 2, asWritten: 4, messages: 600_000 };
/** Further seeds add no budget, because all variations of a suite are in memory at once. */
const BUDGETED_SEEDS_MAX = 20;

export function* planVariedRuns(plan: PlannedSet): Rounds<VariedPlan> {
  const { scenario, firstSeed, seeds, baseSeeds = seeds } = plan;
  if (scenario.expect === null || listFaults(scenario).length === 0) return { runs: [], obstacle: null };
  const expect = keepUpperLimits(scenario.expect);
  if (expect === null) return { runs: [], obstacle: 'it expects no upper limit, such as "lost: 0"' };
  const shares = Math.min(baseSeeds, BUDGETED_SEEDS_MAX);
  const budget = { ...BUDGET, aimed: BUDGET.aimed * shares, messages: BUDGET.messages * shares };
  const variations = yield* planVariations(scenario, firstSeed, budget);
  // The case itself runs the written fault with its own seeds.
  const isNew = ({ seed, changes }: FaultVariation): boolean =>
    changes.length > 0 || seed >= firstSeed + seeds;
  const runs = variations.filter(isNew).flatMap((variation) => planVariedRun(plan, variation, expect) ?? []);
  if (runs.some(({ variation }) => variation.changes.length > 0)) return { runs, obstacle: null };
  if (variations.length === 0) return { runs, obstacle: 'the scenario is too large to repeat' };
  return { runs, obstacle: 'no fault has a fixed time and a length that could vary' };
}

/** The scenario of a variation or an aimed run that has been made. */
export function rebuildVariation(scenario: Scenario, run: VariedRunReport | AimedRunReport): Scenario {
  const changes = listChanges(scenario, run);
  const varied = changes.length === 0 ? scenario : reread(scenario, changes);
  return { ...varied, expect: keepUpperLimits(scenario.expect!) };
}

function listChanges(scenario: Scenario, run: VariedRunReport | AimedRunReport): readonly TimeChange[] {
  if ('set' in run) return Object.entries(run.set).map(([path, value]) => ({ path, value }));
  if (run.fault === null) return [];
  const lengthUs = Math.round(run.fault.seconds * 1_000_000);
  return resizeFault(scenario, findMainFault(scenario)!, lengthUs)?.changes ?? [];
}
