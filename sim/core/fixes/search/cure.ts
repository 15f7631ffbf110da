/** The searches behind one answer. They differ only in their goals, and in the offers that they may use. */
import { isSerious } from '../../analysis/verdict/index.ts';
import type { Plan } from '../candidates/complete.ts';
import { needsLoad } from '../large-clusters/needs-load.ts';
import type { Steps, Trials } from '../trials/trials.ts';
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
import { type FullSize, buildFullSizeGoal, isWorthFullSize, needsFullSize } from './full-size.ts';
import { removeKnownRisks } from './known-risks.ts';
import type { Scenario } from '../../scenario/model.ts';
import { groupPlaces } from './places.ts';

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

/** What the phases so far have found, and what they all ask about. */
interface CureState extends FoundCure {
  readonly request: CureRequest;
  /** The damage of the user's run, in that run alone. */
  readonly ofOwnRun: FixGoal;
  readonly ofIdleClients: FixGoal;
  readonly ofFullSize: FixGoal;
  /** True if the failure is only serious with another seed or length. */
  readonly failsElsewhere: boolean;
}

interface CurePhase {
  readonly applies?: (state: CureState) => boolean;
  readonly find: (state: CureState) => Steps<Partial<CureState>>;
}

/** In the order in which they spend the budget. */
const PHASES: Readonly<Record<string, CurePhase>> = {
  cure: {
    *find({ searcher, goal, request: { proposed } }) {
      return { steps: yield* searcher.findSafeSteps(goal, { allow: allowCures, proposed }) };
    },
  },
  // If nothing helps this run, it may still have been the luckiest form of its failure.
  cureOfOtherRuns: {
    applies: ({ steps, goal, failsElsewhere }) => steps.length === 0 && goal.length > 0 && failsElsewhere,
    *find({ searcher, request, cases, ofIdleClients }) {
      const goal = [...buildCureGoal(includeLoss(request.limits), cases), ...ofIdleClients];
      return { goal, steps: yield* searcher.findSafeSteps(goal, { allow: allowCures }) };
    },
  },
  stopgap: {
    applies: ({ steps }) => steps.length === 0,
    *find({ searcher, ofOwnRun }) {
      return { steps: yield* searcher.findSafeSteps(ofOwnRun, { allow: () => ['stopgap'] }) };
    },
  },
  proof: {
    *find({ searcher, goal, steps, request: { fullSize } }) {
      const testable = steps.filter((step) => step.isNeeded || !needsFullSize(step, fullSize));
      return { steps: yield* dropUnprovenSteps(searcher, testable, goal) };
    },
  },
  fullSize: {
    applies: ({ request }) => request.fullSize !== undefined,
    *find({ searcher, steps, request }) {
      const base = listNeededMoves(steps);
      const ofFullSize = yield* buildFullSizeGoal(searcher, base, request.fullSize!);
      const scope = { base, allow: allowCures, isWorthTrying: isWorthFullSize };
      return { ofFullSize, steps: [...steps, ...(yield* searcher.findSafeSteps(ofFullSize, scope))] };
    },
  },
  choices: {
    *find({ searcher, goal, ofFullSize, steps }) {
      // A shorter wait is no reason to question a value of intent.
      const ofMessages = [...goal, ...ofFullSize].filter(
        ({ measure }) => measure !== 'outage' && measure !== 'latency',
      );
      const scope = { base: listNeededMoves(steps), allow: () => ['choice'] as const, isAside: true };
      return { choices: yield* searcher.findSteps(ofMessages, scope) };
    },
  },
  meanwhile: {
    *find({ searcher, goal, steps, request: { fullSize } }) {
      const cures = yield* findSmallerCures(searcher, steps, goal);
      return { meanwhile: cures.filter((step) => !needsFullSize(step, fullSize)) };
    },
  },
  // Steps against other faults would read as the cure of a failure that has none.
  otherFaults: {
    applies: ({ steps, failsElsewhere }) => steps.length > 0 || failsElsewhere,
    *find(state) {
      const { searcher, request } = state;
      const otherFaults = listOtherFaults(searcher.trials, request.hardens);
      return { otherFaults, hardening: request.hardens ? yield* harden({ ...state, otherFaults }) : null };
    },
  },
  options: {
    applies: (state) => !state.request.omitsDetails || !hasFix(state),
    *find(state) {
      const { searcher, ofOwnRun, cases } = state;
      const base = listAllMoves(state);
      const options = yield* searcher.findSteps(ofOwnRun, {
        base,
        allow: () => ['stopgap', 'redesign', 'option'],
      });
      const seeksRace = base.length > 0 && options.length === 0;
      return { options: seeksRace ? yield* findRaceOption(searcher, base, cases) : options };
    },
  },
  cureOfOwnRun: {
    applies: (state) => !hasFix(state),
    *find({ searcher, ofOwnRun, cases }) {
      const options = yield* findOwnCure(searcher, ofOwnRun, cases.deciding, allowCures);
      return options.length > 0 ? { options } : {};
    },
  },
};

export function* findRunCure(searcher: FixSearcher, request: CureRequest): Steps<FoundCure> {
  let state = yield* prepareCure(searcher, request);
  for (const { applies = () => true, find } of Object.values(PHASES))
    if (applies(state)) state = { ...state, ...(yield* find(state)) };
  return state;
}

function* prepareCure(searcher: FixSearcher, request: CureRequest): Steps<CureState> {
  const { trials, own, system } = searcher;
  const { limits, hardens, variationsMax } = request;
  const present = limits.filter(({ isPresent }) => isPresent);
  const needsTraffic =
    needsLoad(trials.scenario, trials.baseline.run) ||
    (present[0]?.measure === 'duplicates' && !(system && (yield* hasDuplicatesWhenLight(trials))));
  const cases = yield* prepareRunCases(trials, own, needsTraffic, variationsMax, system !== undefined);
  const failing = yield* findFirst(cases.compared, failsAsWritten);
  const ofIdleClients = yield* buildIdleClientGoal(limits, cases);
  return {
    searcher,
    request,
    cases,
    goal: [...buildCureGoal(limits, cases), ...ofIdleClients],
    ofOwnRun: present.map((limit) => ({ ...limit, cases: [own] })),
    ofIdleClients,
    ofFullSize: [],
    failsElsewhere: failing !== undefined && failing !== own,
    steps: [],
    hardening: hardens ? [] : null,
    otherFaults: [],
    choices: [],
    options: [],
    meanwhile: [],
  };
}

/** Duplicates need messages in flight. Light traffic has enough if each service that had duplicates still has some. */
function* hasDuplicatesWhenLight(trials: Trials): Steps<boolean> {
  const light = yield* trials.test([], trials.lighten(trials.own));
  const [all, shown] = [trials.baseline, light].map((trial) =>
    trial === null
      ? []
      : groupPlaces(trial.run.result, { measure: 'duplicates', isTolerated: () => false }).flatMap(
          ({ places }) => places,
        ),
  );
  return all!.length > 0 && all!.every((place) => shown!.includes(place));
}

function listAllMoves({ steps, hardening }: FoundCure): Plan {
  return listNeededMoves([...steps, ...(hardening ?? [])]);
}

function hasFix(cure: FoundCure): boolean {
  return listAllMoves(cure).length > 0;
}

function* harden({ searcher, request, cases, steps, otherFaults }: CureState): Steps<readonly CureStep[]> {
  const { limits, countRisks } = request;
  const goal = [
    ...buildHardeningGoal(searcher.trials.scenario, cases, otherFaults),
    ...limits.map((limit) => ({ ...limit, cases: [searcher.own] })),
  ];
  const ofRisks =
    countRisks && otherFaults.length > 0
      ? yield* removeKnownRisks(searcher, listNeededMoves(steps), countRisks)
      : [];
  const base = listNeededMoves([...steps, ...ofRisks]);
  return [
    ...ofRisks,
    ...(yield* searcher.findSafeSteps(goal, { base, allow: () => ['fix'], coversAll: true })),
  ];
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
