/** The runs that `watership test` would make of the scenario with a fix: its seeds, and its worst instants. */
import type { JudgedCheck } from '../../analysis/checks/judged-check.ts';
import { selectInstantLimits } from '../../analysis/checks/varied-limits.ts';
import { findAcceptedHazards } from '../../analysis/problems/unavoidable-hazards.ts';
import { listCheckedColumns } from '../../analysis/result/checked-expectation.ts';
import type { ScorecardColumn } from '../../analysis/result/scorecard-columns.ts';
import type { RunTotals } from '../../analysis/result/totals.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { aimInstants } from '../../runs/aim-instants.ts';
import type { PlannedSeeds } from '../../runs/check-seeds.ts';
import { describeOwnRun, type FaultVariation } from '../../runs/fault-lengths.ts';
import { NOTHING_NAMED } from '../../scenario/expect-model.ts';
import { type Edits, listChanges } from '../edits/edit.ts';
import { hasLostRace } from '../measures/lost-race.ts';
import { makeCaseSubject } from '../trials/case-subject.ts';
import { runPilots, type Steps, type Trial, type Trials } from '../trials/trials.ts';
import type { FixCase } from './fix-case.ts';
import { measureFailed, NO_PROBLEMS } from './sizes.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';

/** A run that the check judges. Its totals only count the damage on which the check fails. */
export type CheckCase = FixCase & { readonly plain: FixCase };

/** A check usually has so many runs at other instants, with their pilot. */
const INSTANT_RUNS = 6;
/** The runs are only made if they fit into this share of the budget. */
const BUDGET_SHARE = 0.4;

export class CheckRuns {
  /** The user's run, which need not be one of the check's. */
  readonly own: CheckCase;
  /** Empty if the runs are beyond the budget. */
  readonly seeds: readonly CheckCase[];
  /** About how many runs the check takes. */
  readonly size: number;
  private readonly cases = new Map<string, CheckCase>();
  private readonly madeAsWritten = new Set<FixCase>();

  constructor(
    private readonly trials: Trials,
    own: FixCase,
    readonly planned: PlannedSeeds,
  ) {
    const { scenario, firstSeed, seeds } = planned;
    const isAffordable = trials.countRunsLeft(BUDGET_SHARE) >= seeds + INSTANT_RUNS;
    this.own = judgeByCheck(own);
    this.size = isAffordable ? seeds + INSTANT_RUNS : 0;
    this.seeds = Array.from({ length: isAffordable ? seeds : 0 }, (_, nth) =>
      scenario === trials.scenario && firstSeed + nth === trials.own.seed
        ? this.own
        : this.getCase(describeOwnRun(scenario, firstSeed + nth)),
    );
  }

  /** Aims the faults again for each fix, because a fix changes the stages of a message. */
  *listInstants(edits: Edits): Steps<readonly CheckCase[]> {
    const fixed = this.trials.apply(listChanges(edits), this.planned.scenario);
    if (fixed === null || this.seeds.length === 0) return [];
    if (selectInstantLimits(fixed.expect ?? NOTHING_NAMED) === null) return [];
    const variations = yield* runPilots(this.trials, aimInstants(fixed, this.planned.firstSeed));
    return variations.map((variation) => this.getCase(variation));
  }

  /** The runs that were made without a fix, as they are if the user's run needs none. They are variations of it. */
  listMadeAsWritten(): readonly FixCase[] {
    return [...this.madeAsWritten];
  }

  private getCase(variation: FaultVariation): CheckCase {
    const { seed, changes } = variation;
    return getOrInsert(this.cases, JSON.stringify([seed, changes]), () => {
      const { trials, planned, madeAsWritten } = this;
      const each = { seed, changes, base: planned.scenario };
      const subject = makeCaseSubject('varied', variation, describeOwnRun(planned.scenario));
      const plain: FixCase = {
        subject,
        traffic: 'own',
        variation,
        *run(edits) {
          const trial = yield* trials.test(edits, each);
          const isVariation = edits.length === 0 && trial !== null && trial.run !== trials.baseline.run;
          if (isVariation && isQuotable(trial.run.result)) madeAsWritten.add(plain);
          return trial;
        },
      };
      return judgeByCheck(plain);
    });
  }
}

function judgeByCheck(plain: FixCase): CheckCase {
  return { ...plain, plain, judge: (trial) => measureForbidden(trial, plain) };
}

/** The checks by which `test` judges this run. At another instant, a hazard under `accept` fails none. */
export function listChecks(
  { scenario, run }: Pick<Trial, 'scenario' | 'run'>,
  { variation }: FixCase,
): readonly JudgedCheck[] {
  if (variation?.aim === undefined) return run.check?.asWritten.checked ?? [];
  return (run.check?.byLimits.checked ?? []).filter(
    (check) => check.held || findAcceptedHazards(run, check, scenario.expect).length === 0,
  );
}

/**
 * The columns with damage that the check forbids; null for a limit without a column. Gaps and exact counts are left
 * out: no setting closes a gap, and a scenario that expects 10 lost messages is not cured by losing them.
 */
export function listForbidden(trial: Trial, each: FixCase): readonly (ScorecardColumn | null)[] {
  const checks = each.variation?.aim ? listChecks(trial, each) : (trial.run.check?.byLimits.checked ?? []);
  return checks
    .filter(({ held, gap }) => !held && gap === undefined)
    .map((check) => check.brokenColumns ?? listCheckedColumns(check))
    .flatMap<ScorecardColumn | null>((columns) => (columns.length > 0 ? columns : [null]));
}

/** After a lost race only losses count, because any change can flip a race. `strategies.ts` sees to those. */
function measureForbidden(trial: Trial, each: FixCase): Required<RunTotals> {
  const sizes = measureFailed(trial.run.result, listForbidden(trial, each));
  return hasLostRace(trial.run) ? { ...NO_PROBLEMS, lost: sizes.lost } : sizes;
}
