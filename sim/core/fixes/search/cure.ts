/** The searches behind one answer. They differ only in their goals, and in the offers that they may use. */
import { isSerious } from '../../analysis/verdict/index.ts';
import type { Plan } from '../candidates/complete.ts';
import { needsLoad } from '../large-clusters/needs-load.ts';
import type { Steps } from '../trials/trials.ts';
import { type GoalMeasure, failureMeasures } from './compare.ts';
import { type CureStep, type FixCase, type FixGoal, listNeededMoves } from './fix-case.ts';
import {
  type DamageLimit,
  buildCureGoal,
  buildHardeningGoal,
  buildIdleClientGoal,
  includeLoss,
} from './goals.ts';
import { type SmallerCure, dropUnprovenSteps, findOwnCure, findSmallerCures } from './meanwhile.ts';
import { findFirst } from './minimise.ts';
import type { OfferKind } from './offers.ts';
import { type RunCases, listOtherFaults, prepareRunCases } from './run-cases.ts';
import type { FixSearcher } from './searcher.ts';
import { type FullSize, buildFullSizeGoal, isWorthFullSize } from './full-size.ts';
import { removeKnownRisks } from './known-risks.ts';
import type { Scenario } from '../../scenario/model.ts';
import { sets } from '../edits/edit.ts';

export interface FoundCure {
  readonly searcher: FixSearcher;
  readonly cases: RunCases;
  readonly goal: FixGoal;
  readonly steps: readonly CureStep[];
  /** The steps against other faults; null if they were not searched for. */
  readonly hardening: readonly CureStep[] | null;
  readonly otherFaults: readonly FixCase[];
  /** Values that are the user's to choose, against what the steps leave. */
  readonly choices: readonly CureStep[];
  /** Stopgaps and redesigns against that. Without a fix, it may be a cure of the user's run that other runs refute. */
  readonly options: readonly (CureStep & Partial<SmallerCure>)[];
  /** Smaller cures of damage that otherwise has to wait for a migration. */
  readonly meanwhile: readonly SmallerCure[];
}

interface CureRequest {
  readonly limits: readonly DamageLimit[];
  readonly hardens: boolean;
  readonly countRisks?: ((scenario: Scenario) => number) | undefined;
  /** Present if the scenario is a reduced one. */
  readonly fullSize?: FullSize | undefined;
  readonly proposed: readonly Plan[];
  readonly variationsMax?: number | undefined;
  readonly omitsDetails?: boolean | undefined;
}

/** Only saved messages and a working cluster pay for a redesign. */
export function allowCures(measure: GoalMeasure): readonly OfferKind[] {
  return failureMeasures.includes(measure) && measure !== 'split' ? ['fix', 'redesign'] : ['fix'];
}

export function* findRunCure(searcher: FixSearcher, request: CureRequest): Steps<FoundCure> {
  const { trials, own } = searcher;
  const { limits, hardens, proposed, variationsMax, omitsDetails, fullSize, countRisks } = request;
  const needsTraffic =
    needsLoad(trials.scenario, trials.baseline.run) ||
    limits.find(({ isPresent }) => isPresent)?.measure === 'duplicates';
  const cases = yield* prepareRunCases(
    trials,
    own,
    needsTraffic,
    variationsMax,
    searcher.system !== undefined,
  );
  const failing = yield* findFirst(cases.compared, failsAsWritten);
  const ofIdle = yield* buildIdleClientGoal(limits, cases);
  let goal = [...buildCureGoal(limits, cases), ...ofIdle];
  const ofOwnRun = limits.filter(({ isPresent }) => isPresent).map((limit) => ({ ...limit, cases: [own] }));
  let steps = yield* searcher.findSafeSteps(goal, { allow: allowCures, proposed });
  // If nothing helps this run, it may still have been the luckiest form of its failure.
  if (steps.length === 0 && goal.length > 0 && failing !== undefined && failing !== own) {
    goal = [...buildCureGoal(includeLoss(limits), cases), ...ofIdle];
    steps = yield* searcher.findSafeSteps(goal, { allow: allowCures });
  }
  if (steps.length === 0) steps = yield* searcher.findSafeSteps(ofOwnRun, { allow: () => ['stopgap'] });
  // Only the patch is run at full size, where a smaller prefetch may not keep up.
  const needsFullSize = ({ moves }: CureStep): boolean =>
    fullSize !== undefined && moves.flat().some((edit) => sets(edit, 'prefetch'));
  steps = yield* dropUnprovenSteps(
    searcher,
    steps.filter((step) => step.isNeeded || !needsFullSize(step)),
    goal,
  );
  const ofFullSize = fullSize ? yield* buildFullSizeGoal(searcher, listNeededMoves(steps), fullSize) : [];
  const scope = { base: listNeededMoves(steps), allow: allowCures, isWorthTrying: isWorthFullSize };
  steps = [...steps, ...(yield* searcher.findSafeSteps(ofFullSize, scope))];
  const base = listNeededMoves(steps);
  // A shorter wait is no reason to question a value of intent.
  const ofMessages = [...goal, ...ofFullSize].filter(
    ({ measure }) => measure !== 'outage' && measure !== 'latency',
  );
  const choices = yield* searcher.findSteps(ofMessages, { base, allow: () => ['choice'], isAside: true });
  const meanwhile = (yield* findSmallerCures(searcher, steps, goal)).filter((step) => !needsFullSize(step));
  // Steps against other faults would read as the cure of a failure that has none.
  const hasReason = steps.length > 0 || (failing !== undefined && failing !== own);
  const otherFaults = hasReason ? listOtherFaults(trials, hardens) : [];
  const ofHardening = hasReason
    ? [
        ...buildHardeningGoal(trials.scenario, cases, otherFaults),
        ...limits.map((limit) => ({ ...limit, cases: [own] })),
      ]
    : [];
  const ofRisks =
    hardens && countRisks && otherFaults.length > 0
      ? yield* removeKnownRisks(searcher, base, countRisks)
      : [];
  const safer = [...base, ...listNeededMoves(ofRisks)];
  const hardening = hardens
    ? [
        ...ofRisks,
        ...(yield* searcher.findSafeSteps(ofHardening, {
          base: safer,
          allow: () => ['fix'],
          coversAll: true,
        })),
      ]
    : null;
  const whole = [...base, ...listNeededMoves(hardening ?? [])];
  let options =
    omitsDetails && whole.length > 0
      ? []
      : yield* searcher.findSteps(ofOwnRun, { base: whole, allow: () => ['stopgap', 'redesign', 'option'] });
  if (!omitsDetails && whole.length > 0 && options.length === 0)
    options = yield* findRaceOption(searcher, whole, cases);
  const ofOwn = whole.length > 0 ? [] : yield* findOwnCure(searcher, ofOwnRun, cases.deciding, allowCures);
  if (ofOwn.length > 0) options = ofOwn;
  return { searcher, cases, goal, steps, hardening, otherFaults, choices, options, meanwhile };
}

/** The way out of a race that the fix only loses with other seeds or lengths. */
function* findRaceOption(
  searcher: FixSearcher,
  base: Plan,
  { deciding, confirming, races }: RunCases,
): Steps<readonly CureStep[]> {
  const damage = { measure: 'split', cases: [], isTolerated: (size: number) => size === 0 } as const;
  const lost = yield* findFirst([...deciding, ...confirming, ...races], (each) =>
    searcher.isLeft(base, { damage, each }),
  );
  return lost
    ? yield* searcher.findSteps([{ ...damage, cases: [lost] }], { base, allow: () => ['option'] })
    : [];
}

function* failsAsWritten(each: FixCase): Steps<boolean> {
  const { scorecard } = (yield* each.run([]))!.run.result;
  return isSerious(scorecard) || scorecard.atStake !== undefined;
}
