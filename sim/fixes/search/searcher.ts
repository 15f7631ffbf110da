/**
 * Runs candidate fixes in cases (combinations of fault, seed and traffic), and measures and compares those runs for
 * `choose-steps.ts`.
 */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { SummedKind } from '../../analysis/result/problem-order.ts';
import type { ProblemComparison } from '../../analysis/result/problems.ts';
import type { RunTotals } from '../../analysis/result/totals.ts';
import { compareProblems } from '../../analysis/scorecard/compare-problems.ts';
import { Completer, type Plan } from '../candidates/complete.ts';
import { omitIdleEdits } from '../candidates/idle-edits.ts';
import { isAboutFailover, listMissingParts, type MissingParts } from '../candidates/standard-setup.ts';
import { type Edits, findIntent, identifyEdit, identifyEdits, listChanges } from '../edits/edit.ts';
import { hasLostRace } from '../measures/lost-race.ts';
import { countJobs } from '../measures/run-metrics.ts';
import { omitWaivedTimeouts } from '../measures/waived-timeouts.ts';
import type { SafetyGate } from '../safety/safety-gate.ts';
import type { Steps, Trial, Trials } from '../trials/trials.ts';
import { compareStep, isRelief, isSmaller } from './compare.ts';
import type { FixCase } from './fix-case.ts';
import type { ProblemGoal } from './goals.ts';
import { sumOverServices } from './places.ts';
import { listOpenProblems } from './problems.ts';
import { measureSize, measureTotals, NO_PROBLEMS } from './sizes.ts';
import { vetoes } from './vetoes.ts';
import type { RefusedFix } from '../safety/objections.ts';
import { mayEndPartitioned } from './signs.ts';

interface SearcherOptions {
  readonly meetsFailovers?: boolean;
  /** The moves that the caller expects to help. They are tried first. */
  readonly proposed?: Plan;
  /** The same fault for longer, or longer traffic. A size that merely outlasts the user's run fails in these. */
  readonly longer?: readonly FixCase[];
  /** The other runs that were worse as written. */
  readonly worse?: readonly Trial[];
  /** About how many runs it takes to verify a fix. */
  readonly verifyingRuns?: number;
}

export class FixSearcher {
  readonly refused: RefusedFix[] = [];
  /** The first change that the budget had no run for. */
  untested: Edits = [];
  readonly parts: MissingParts;
  readonly proposed: Plan;
  readonly longer: readonly FixCase[];
  private readonly verifyingRuns: number;
  private readonly completer: Completer;
  private readonly completed = new Map<string, Edits>();
  private readonly tried = new Set<string>();

  constructor(
    readonly trials: Trials,
    readonly own: FixCase,
    readonly gate: SafetyGate,
    {
      meetsFailovers = isAboutFailover(trials.scenario),
      proposed = [],
      longer = [],
      worse = [],
      verifyingRuns = 1,
    }: SearcherOptions = {},
  ) {
    this.parts = listMissingParts(trials.scenario, trials.baseline.run);
    this.proposed = proposed;
    this.longer = longer;
    this.verifyingRuns = verifyingRuns;
    this.announce([]);
    this.completer = new Completer(trials, this.parts, meetsFailovers, worse);
  }

  /** The edits of a plan, with their companions and the settings that avoid a new finding of `audit`. */
  complete(plan: Plan): Edits {
    return getOrInsert(this.completed, JSON.stringify(plan.flat().map(identifyEdit)), () => {
      const edits = plan.length === 0 ? [] : omitIdleEdits(this.trials, this.completer.complete(plan));
      return edits.length === 0 ? edits : [...edits, ...this.gate.clearFindings(edits)];
    });
  }

  /** Notes the steps so far for the display of progress. Each new step has to be verified from the start. */
  announce(steps: readonly Edits[]): void {
    this.trials.progress = { steps, runsLeft: this.verifyingRuns };
  }

  countTried(): number {
    return this.tried.size;
  }

  *run(plan: Plan, each = this.own): Steps<Trial | null> {
    const edits = this.complete(plan);
    const trial = yield* each.run(edits);
    if (trial !== null && edits.length > 0) this.tried.add(identifyEdits(edits));
    return trial;
  }

  /** Measures the damages of a run. After a lost race, a split is ignored unless it is `kind`, but losses count. */
  *measure(plan: Plan, each: FixCase, kind: SummedKind): Steps<Required<RunTotals> | null> {
    const trial = yield* this.run(plan, each);
    if (trial === null) return null;
    if (each.judge !== undefined) return each.judge(trial);
    const sizes = measureTotals(trial.run.result, (each.baseline ?? this.trials.baseline).run.result);
    const isLuck = kind !== 'partitioned' && hasLostRace(trial.run);
    if (each === this.own)
      return {
        ...sizes,
        partitioned: isLuck ? 0 : Math.max(sizes.partitioned, Number(ignoresSplitBrain(trial))),
      };
    if (isLuck) return { ...NO_PROBLEMS, lost: trial.run.result.scorecard.lost };
    if (trial.variation.length === 0) return sizes;
    // A growing backlog is ignored in variations, or a fix would be blamed for letting more traffic in.
    const backlog = kind === 'stuck' ? 0 : countJobs(trial.run.result, 'growing');
    // Variations also ignore expectations, because those were written for the original fault.
    return { ...sizes, stuck: Math.max(0, sizes.stuck - backlog), expectations: 0 };
  }

  *isLeft(plan: Plan, { kind, isTolerated, needsProblem }: ProblemGoal, each = this.own): Steps<boolean> {
    const sizes = yield* this.measure(plan, each, kind);
    if (sizes === null || isTolerated(sizes[kind])) return false;
    return !needsProblem || listOpenProblems((yield* this.run(plan, each))!.run.result, kind).length > 0;
  }

  /** What `to` gains and costs for each service. After a lost race, only losses and the ending itself count. */
  *compare(from: Plan, to: Plan, each: FixCase): Steps<ProblemComparison | null> {
    const [before, after] = [yield* this.run(from, each), yield* this.run(to, each)];
    if (before === null || after === null) return null;
    const isLuck = hasLostRace(before.run) || hasLostRace(after.run);
    const select = ({ run }: Trial) =>
      run.result.diagnosis.problems.filter(
        ({ kind }) => !isLuck || kind === 'lost' || kind === 'partitioned',
      );
    const { gains, costs } = compareProblems(select(before), select(after));
    return { gains: omitWaivedTimeouts(gains, after.scenario), costs };
  }

  /** True if `to` has clearly less of the problem than `from`, in all or at the services where it began. */
  *gains(from: Plan, to: Plan, problem: ProblemGoal, each: FixCase): Steps<boolean> {
    const { kind, isTolerated } = problem;
    const before = (yield* this.measure(from, each, kind))?.[kind];
    const after = (yield* this.measure(to, each, kind))?.[kind];
    if (before === undefined || after === undefined || compareStep(kind, before, after) > 0) return false;
    if (isSmaller(kind, before, after) && (isTolerated(after) || isRelief(kind, before, after))) return true;
    if (kind === 'wait') return yield* this.shortensWait(from, to, problem, each);
    const had = sumOverServices((yield* this.run(from, each))!.run.result, problem);
    const has = sumOverServices((yield* this.run(to, each))!.run.result, problem);
    return isSmaller(kind, had, has) && isRelief(kind, had, has);
  }

  /** True if the wait of some service is clearly shorter, however long others wait, and none is clearly longer. */
  private *shortensWait(from: Plan, to: Plan, { isTolerated }: ProblemGoal, each: FixCase): Steps<boolean> {
    const { gains = [], costs = [] } = (yield* this.compare(from, to, each)) ?? {};
    const isClear = (longer: number, shorter: number): boolean =>
      !isTolerated(longer) &&
      (isRelief('wait', longer, shorter) || (isTolerated(shorter) && isSmaller('wait', longer, shorter)));
    return (
      gains.some(
        ({ kind, before, after }) => kind === 'wait' && isClear(measureSize(before), measureSize(after)),
      ) &&
      !costs.some(
        ({ kind, before, after }) => kind === 'wait' && isClear(measureSize(after), measureSize(before)),
      )
    );
  }

  /** True if a veto refuses what `to` gains over `from`. */
  *isVetoed(from: Plan, to: Plan, kind: SummedKind, each: FixCase): Steps<boolean> {
    const [before, after] = [(yield* this.run(from, each))!, (yield* this.run(to, each))!];
    const tried = {
      before: before.run.result,
      after: after.run.result,
      scenario: after.scenario,
      scenarioBefore: before.scenario,
      edits: to.slice(from.length).flat(),
      kind,
    };
    return vetoes.some(({ ofRuns }) => ofRuns?.(tried));
  }

  /** False if the plan is not valid, or if the safety gate refuses it. */
  *isSafe(plan: Plan): Steps<boolean> {
    if (this.trials.apply(listChanges(this.complete(plan))) === null) return false;
    const edits = this.complete(plan.filter((move) => findIntent(move) === undefined));
    const objection = edits.length === 0 ? null : yield* this.gate.findObjection(edits);
    if (objection !== null) this.refused.push({ edits, objection });
    return objection === null;
  }
}

/** Such a run counts as partitioned even if a later step has joined the sides, because the next one may not. */
function ignoresSplitBrain({ scenario, run }: Trial): boolean {
  const hasSplitBrain = run.result.diagnosis.split_brains !== undefined;
  return hasSplitBrain && scenario.partitionHandling.kind === 'ignore' && mayEndPartitioned(scenario);
}
