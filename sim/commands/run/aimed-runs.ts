/** Plans the runs of a check in which a fault meets a message at its worst instants. */
import type { Expectations } from '../../scenario/model.ts';
import { aimInstants } from '../../runs/aim-instants.ts';
import type { PlannedSet } from '../../runner/plan.ts';
import type { Rounds } from '../../runner/rounds.ts';
import { allowsNone, selectUpperLimits } from '../../analysis/checks/upper-limits.ts';
import { keepUpperLimits } from './varied-expectations.ts';
import { planVariedRun, type VariedRun } from './varied-run.ts';

/** The columns and counters that count messages which nobody processed or knows to be missing. */
const LOSSES: ReadonlySet<string> = new Set([
  'lost',
  'unconfirmed',
  'unprocessed',
  'gone',
  'confirmed_lost',
  'unconfirmed_lost',
]);

export function* planAimedRuns(plan: PlannedSet): Rounds<readonly VariedRun[]> {
  const { scenario, firstSeed } = plan;
  const expect = scenario.expect && keepUpperLimits(scenario.expect);
  if (expect === null || (expect.otherDamage === 'any' && !forbidsLoss(expect))) return [];
  const variations = yield* aimInstants(scenario, firstSeed);
  return variations.flatMap((variation) => planVariedRun(plan, variation, expect) ?? []);
}

/** True if it has a guarantee, or a limit of 0 on a loss. */
function forbidsLoss(expect: Expectations): boolean {
  const { scorecard, services, messages, workloads, queues, outcomes } = selectUpperLimits(expect);
  const limits = [
    ...scorecard.flatMap((each) => ('bounds' in each ? { ...each, figure: each.column } : [])),
    ...services.map((each) => ({ ...each, figure: each.measure })),
    ...[...workloads, ...queues].flatMap(({ figures }) => figures),
    ...messages,
    ...outcomes,
  ];
  return (
    expect.guarantee !== undefined ||
    limits.some(({ figure, bounds }) => LOSSES.has(figure) && allowsNone(bounds))
  );
}
