/**
 * Turns the safe fix of a search into steps, by reruns. A step stays if some run is worse without it. The fewest that
 * cure the main damage come first, and those that only help under another fault last.
 */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import type { StepMeasure } from '../../analysis/result/advice-steps.ts';
import type { BeforeAndAfter } from '../../analysis/result/claim.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { compareBeyondNoise } from '../acceptance/acceptance.ts';
import type { Judge } from '../acceptance/judge.ts';
import type { Plan } from '../candidates/complete.ts';
import { type Edit, type Edits, isCorrection, isEssential, sparesNodes } from '../edits/edit.ts';
import type { SafetyGate } from '../safety/safety-gate.ts';
import type { FoundFix } from '../search/search.ts';
import { nameVariedFault } from '../trials/fault-names.ts';
import type { Steps, Trial } from '../trials/trials.ts';
import { type NamedCase, OtherFaults } from './other-faults.ts';
import { findClearGain, findStepGain, reachesGoal, hasClearDamage } from '../acceptance/step-gain.ts';

/** A run with all other steps, and the same run with this one too. */
export interface StepNeed extends NamedCase, BeforeAndAfter<Trial> {
  readonly measure: StepMeasure;
}

export interface FixStep {
  readonly edits: Edits;
  /** The run of the table with the steps so far; null if it was not made. */
  readonly trial: Trial | null;
  /** Null if the runs were beyond the budget, or if a later step hides the mistake that this one corrects. */
  readonly need: StepNeed | null;
  readonly isForOtherFault: boolean;
}

export interface PlannedFix {
  /** Those of all steps, in the order in which they are applied. */
  readonly edits: Edits;
  readonly steps: readonly FixStep[];
}

/** The run of the table, and what the fix is to cure there. */
interface ShownCase extends NamedCase {
  readonly goal: StepMeasure;
}

export class StepPlanner {
  private readonly otherFaults: OtherFaults;
  /** Where each step was last needed, which is the first place to look again. */
  private readonly lastNeeded = new Map<Edits, NamedCase>();

  constructor(
    private readonly judge: Judge,
    private readonly gate: SafetyGate,
    private readonly found: FoundFix,
    private readonly whole: Edits,
  ) {
    this.otherFaults = new OtherFaults(judge, found);
  }

  *plan(): Steps<PlannedFix> {
    const { trials, variations } = this.judge;
    const parts = this.divide();
    if (parts.length > 1 && trials.countRunsLeft() < 2 * parts.length + variations.size)
      return {
        edits: this.whole,
        steps: parts.map((edits) => ({ edits, trial: null, need: null, isForOtherFault: false })),
      };
    let pruned = yield* this.prune(parts, false);
    // A variation that fails in a new way with the smaller fix may show what a removed part was for.
    while (pruned.flat().length < this.whole.length && (yield* this.judge.widen(this.join(pruned))))
      pruned = yield* this.prune(parts, false);
    // Most smaller fixes are safe, so single removals only meet the whole gate once the result has failed there.
    const kept = (yield* this.isAllowed(pruned, true)) ? pruned : yield* this.prune(parts, true);
    return { edits: this.join(kept), steps: yield* this.arrange(kept) };
  }

  /** The same change for several entries is one part. An outbox republishes by itself. */
  private divide(): Plan {
    const { completer } = this.found;
    const identify = (edit: Edit): string =>
      edit.key === 'buffer' ? 'republishing' : (completer.findPart(edit) ?? edit.instruction);
    return [...groupBy(this.whole, identify).values()];
  }

  private join(parts: Plan): Edits {
    const edits = new Set(parts.flat());
    return this.whole.filter((edit) => edits.has(edit));
  }

  private *findShown(parts: Plan): Steps<ShownCase> {
    const { judge } = this;
    const { pairs, reason, gain } = yield* judge.assess(this.join(parts));
    const { each, before, after } = pairs[reason?.index ?? 0]!;
    const shown = { each, fault: nameVariedFault(judge.variations.get(each)!.variation) };
    const [from, to] = [before.run.result, after.run.result];
    if (reason !== null) return { ...shown, goal: reason.measure };
    if (to.failures.length < from.failures.length) return { ...shown, goal: 'expectations' };
    const impact = from.answer.effects?.[0]?.column;
    const isLess = impact && compareBeyondNoise({ before: from.scorecard, after: to.scorecard }, impact) < 0;
    return { ...shown, goal: isLess ? impact : (gain ?? 'other_metric') };
  }

  /** Removes one needless part at a time, the last first. One that another part cannot do without joins that part. */
  private *prune(parts: Plan, isCareful: boolean): Steps<Plan> {
    const shown = yield* this.findShown(parts);
    let kept = parts;
    for (let open = [...kept]; open.length > 0 && kept.length > 1;) {
      const part = open.pop()!;
      if ((yield* this.findNeed(part, kept, shown)) || (yield* this.curesMistake(part, kept, shown)))
        continue;
      const others = omit(kept, [part]);
      const host = yield* this.findHost(part, others, isCareful);
      kept = others.map((each) => (each === host ? [...host, ...part] : each));
      // The parts that were needed may only have made up for this one, so they are asked again at the end.
      open = [...omit(kept, open), ...kept.filter((each) => open.includes(each))];
    }
    return kept;
  }

  /** Other changes may hide a mistake, but its correction is still the smallest cure. A higher limit is none. */
  private *curesMistake(part: Edits, parts: Plan, { each, goal }: ShownCase): Steps<boolean> {
    const corrects = (edit: Edit): boolean =>
      edit.entersRange === true || isEssential(edit) || (isCorrection(edit) && edit.direction !== 'higher');
    if (!part.some(corrects)) return false;
    const alone = yield* this.judge.trials.test(this.join([part]), each);
    const best = yield* this.judge.trials.test(this.join(parts), each);
    return alone !== null && best !== null && reachesGoal(alone.run.result, best.run.result, goal);
  }

  /** The part that is incomplete, invalid or unsafe without this one. */
  private *findHost(part: Edits, others: Plan, isCareful: boolean): Steps<Edits | undefined> {
    const targets = new Set(part.map(({ target }) => target));
    const named = others.find((other) =>
      this.found.completer.complete([other]).some(({ target }) => targets.has(target)),
    );
    if (named !== undefined || (yield* this.isAllowed(others, isCareful))) return named;
    for (const other of others) if (yield* this.isAllowed(omit(others, [other]), false)) return other;
    return others[0];
  }

  /** A run that the budget prevented is no evidence of safety. */
  private *isAllowed(parts: Plan, isCareful: boolean): Steps<boolean> {
    const { judge, gate, found } = this;
    const edits = this.join(parts);
    if (edits.length === this.whole.length) return true;
    if ((yield* judge.trials.test(edits)) === null || gate.inspect(edits).objection !== null) return false;
    if (!isCareful) return true;
    const impact = yield* judge.findImpact(found.choices.flat());
    return (
      (yield* judge.findObjection(edits, { impact })) === null &&
      (yield* gate.examine(edits)).objection === null &&
      judge.trials.countRunsLeft() > 0
    );
  }

  /** The first run that is worse without the step. */
  private *findNeed(step: Edits, all: Plan, shown: ShownCase): Steps<StepNeed | null> {
    const { judge } = this;
    const [without, whole] = [this.join(omit(all, [step])), this.join(all)];
    const own = { each: judge.trials.own, fault: 'the fault as written' };
    const cases = [shown, own, this.lastNeeded.get(step) ?? own, ...this.otherFaults.list(step, whole)];
    for (const { each, fault } of cases) {
      const before = yield* judge.trials.test(without, each);
      const isOther = each !== shown.each && each !== own.each;
      if (before === null || (isOther && !hasClearDamage(before.run.result))) continue;
      const after = yield* judge.trials.test(whole, each);
      if (after === null) continue;
      const [from, to] = [before.run.result, after.run.result];
      const isLuck = reshufflesRace(step, before, after);
      if (isOther && (isLuck || !isQuotable(from) || !isQuotable(to) || !judge.keepsSteps(after))) continue;
      const measure = isOther ? findClearGain(from, to) : findStepGain(from, to, shown.goal, isLuck);
      if (measure === null) continue;
      this.lastNeeded.set(step, { each, fault });
      return { each, fault, before, after, measure };
    }
    return null;
  }

  private *arrange(parts: Plan): Steps<readonly FixStep[]> {
    const { trials } = this.judge;
    const shown = yield* this.findShown(parts);
    const elsewhere: Edits[] = [];
    for (const part of parts) {
      const need = yield* this.findNeed(part, parts, shown);
      if (need !== null && need.each !== shown.each && !(yield* this.curesMistake(part, parts, shown)))
        elsewhere.push(part);
    }
    const curing = yield* this.orderByGain(omit(parts, elsewhere), elsewhere, shown);
    const rows = [
      ...curing.map((row) => (row.length === 1 ? row[0]! : row.flat())),
      ...(yield* this.joinByFault(omit(elsewhere, curing.flat()), parts, shown)),
    ];
    const makingUp = omit(parts, [...curing.flat(), ...elsewhere]).flat();
    // These gain nothing over the rows above, but undo what a step for another fault costs in this run.
    if (makingUp.length > 0) rows.push([...(rows.pop() ?? []), ...makingUp]);
    const steps: FixStep[] = [];
    for (const [nth, row] of rows.entries()) {
      const need = yield* this.findNeed(row, rows, shown);
      steps.push({
        edits: this.join([row]),
        trial: yield* trials.test(this.join(rows.slice(0, nth + 1)), shown.each),
        need,
        isForOtherFault: nth >= curing.length && need !== null && need.each !== shown.each,
      });
    }
    return steps;
  }

  /** Parts that one figure of one run needs only reach it together, so they share a row. */
  private *joinByFault(elsewhere: Plan, all: Plan, shown: ShownCase): Steps<Plan> {
    const needs = new Map<Edits, StepNeed>();
    for (const part of elsewhere) needs.set(part, (yield* this.findNeed(part, all, shown))!);
    const rows: Edits[] = [];
    for (const group of groupBy(needs, ([, { fault, measure }]) => `${fault} ${measure}`).values()) {
      const parts = group.map(([part]) => part);
      const row = parts.flat();
      this.lastNeeded.set(row, group[0]![1]);
      const need = yield* this.findNeed(row, [...omit(all, parts), row], shown);
      rows.push(...(need === null ? parts : [row]));
    }
    return rows;
  }

  /** Rows of parts, of which each improves the run of the table. The parts of the cure come first. */
  private *orderByGain(needed: Plan, elsewhere: Plan, shown: ShownCase): Steps<readonly Plan[]> {
    const parts = [...needed, ...elsewhere];
    const { each, goal } = shown;
    const run = (some: Plan) => this.judge.trials.test(this.join(some), each);
    const { result: best } = (yield* run(parts))!.run;
    function* cures(some: Plan): Steps<boolean> {
      const trial = yield* run(some);
      return trial !== null && reachesGoal(trial.run.result, best, goal);
    }
    // Of two parts that each cure this run, neither is needed in it.
    const cure = yield* findFewest(needed.length > 0 && (yield* cures(needed)) ? needed : parts, cures);
    const rows: Plan[] = [];
    function* gains(some: Plan): Steps<boolean> {
      const [before, after] = [yield* run(rows.flat()), yield* run([...rows.flat(), ...some])];
      return (
        before !== null &&
        after !== null &&
        findStepGain(
          before.run.result,
          after.run.result,
          goal,
          reshufflesRace(some.flat(), before, after),
        ) !== null
      );
    }
    for (const pool of [cure, needed])
      while (yield* gains(omit(pool, rows.flat())))
        rows.push(yield* findFewest(omit(pool, rows.flat()), gains));
    return rows.length > 0 ? rows : [cure];
  }
}

/** All parts together suffice. Returns one that does so alone, or else some of which none can be spared. */
function* findFewest(parts: Plan, suffices: (some: Plan) => Steps<boolean>): Steps<Plan> {
  for (const part of parts) if (yield* suffices([part])) return [part];
  let fewest = parts;
  for (const part of parts.toReversed())
    if (fewest.length > 2 && (yield* suffices(omit(fewest, [part])))) fewest = omit(fewest, [part]);
  return fewest;
}

function omit(parts: Plan, omitted: Plan): Plan {
  return parts.filter((part) => !omitted.includes(part));
}

/** Queues and clients have no say in whether nodes rejoin, but any change of timing can decide that race. */
function reshufflesRace(step: Edits, before: Trial, after: Trial): boolean {
  const isSplit = ({ run }: Trial): boolean => run.result.scorecard.ends.includes('partitioned');
  return sparesNodes(step) && isSplit(before) !== isSplit(after);
}
