/** Gives the loop real runs, candidates and vetoes, and holds its result against the safety gate. */
import { getOrInsert } from '../../../model/kernel/get-or-insert.ts';
import { listCitedPaths } from '../candidates/causes.ts';
import { Completer, type Plan } from '../candidates/complete.ts';
import { omitIdleEdits } from '../candidates/idle-edits.ts';
import { isAboutFailover, listMissingParts } from '../candidates/standard-setup.ts';
import {
  type Edits,
  findIntent,
  identifyEdit,
  identifyEdits,
  isCorrection,
  listChanges,
  onlyContains,
} from '../edits/edit.ts';
import { hasLostRace } from '../measures/lost-race.ts';
import { countJobs } from '../measures/run-metrics.ts';
import type { RefusedFix, SafetyGate } from '../safety/safety-gate.ts';
import type { Steps, Trial, Trials } from '../trials/trials.ts';
import { type DamageSizes, type GoalMeasure, NO_DAMAGE, failureMeasures } from './compare.ts';
import { type CureStep, type FixCase, type FixGoal, createFailureCase, listNeededMoves } from './fix-case.ts';
import { SystemDamages } from './local-damage.ts';
import { type OfferKind, findOfferMeasure, offerCandidates, rateDisruption } from './offers.ts';
import { disruptions, type DamageInCase, type FixCandidate, type FixDisruption } from './search-terms.ts';
import { search } from './search.ts';
import { findCauseKind, measureSizes } from './sizes.ts';
import { vetoes } from './vetoes.ts';

interface SearchScope {
  /** The moves that the steps add to. */
  readonly base?: Plan;
  /** The offers that may be used against a damage. */
  readonly allow: (measure: GoalMeasure) => readonly OfferKind[];
  readonly disruptionMax?: FixDisruption;
  readonly isWorthTrying?: (edits: Edits, measure: GoalMeasure) => boolean;
  /** Tried before everything else. */
  readonly proposed?: readonly Plan[];
  /** If true, each step has to pass the safety gate. */
  readonly gatesSteps?: boolean;
  /** If true, a system is not divided into places, because the next failure may hit any of them. */
  readonly coversAll?: boolean;
  /** True for steps that no patch has, and that are only quoted with the user's run. */
  readonly isAside?: boolean;
}

interface SearcherOptions {
  readonly meetsFailovers?: boolean;
  /** Present if each service is cured by itself. `mayThin` is true if light traffic shows the damage too. */
  readonly system?: { readonly mayThin: boolean } | undefined;
}

export class FixSearcher {
  readonly refused: RefusedFix[] = [];
  /** The first change that the budget had no run for. */
  untested: Edits = [];
  readonly system: SearcherOptions['system'];
  private readonly meetsFailovers: boolean;
  private readonly completer: Completer;
  private readonly completed = new Map<string, Edits>();

  constructor(
    readonly trials: Trials,
    readonly own: FixCase,
    readonly gate: SafetyGate,
    { meetsFailovers = isAboutFailover(trials.scenario), system }: SearcherOptions = {},
  ) {
    this.meetsFailovers = meetsFailovers;
    this.system = system;
    const parts = listMissingParts(trials.scenario, trials.baseline.run);
    this.completer = new Completer(trials, parts, meetsFailovers, system !== undefined);
  }

  /** The edits of a plan, with their companions. */
  complete(plan: Plan): Edits {
    return getOrInsert(this.completed, JSON.stringify(plan.flat().map(identifyEdit)), () =>
      omitIdleEdits(this.trials, this.completer.complete(plan)),
    );
  }

  /** True if the edits do the same for different clients or queues, so that each can do without the others. */
  isOneChange(move: Edits): boolean {
    const kinds = move.map(
      (edit) => this.completer.findPart(edit) ?? edit.standsFor?.[0] ?? (edit.key || edit.label),
    );
    return new Set(kinds).size === 1;
  }

  countTried(): number {
    return new Set([...this.completed.values()].filter(({ length }) => length > 0).map(identifyEdits)).size;
  }

  run(plan: Plan, each = this.own): Steps<Trial | null> {
    return each.run(this.complete(plan));
  }

  /** Unless it is the damage in question, a lost race says nothing about a change. What it loses still counts. */
  *measure(plan: Plan, each: FixCase, measure: GoalMeasure): Steps<DamageSizes | null> {
    const trial = yield* this.run(plan, each);
    if (trial === null) return null;
    if (each.judge !== undefined) return each.judge(trial);
    const sizes = measureSizes(trial.run.result, this.trials.baseline.run.result);
    const isLuck = measure !== 'split' && hasLostRace(trial.run);
    if (this.isOwn(each)) return isLuck ? { ...sizes, split: 0 } : sizes;
    if (isLuck) return { ...NO_DAMAGE, lost: trial.run.result.scorecard.lost };
    if (trial.variation.length === 0) return sizes;
    // More traffic outgrows slow consumers, which must not count against a cure that lets it in.
    const backlog = measure === 'stuck' ? 0 : countJobs(trial.run.result, 'growing');
    // Expectations are written for the fault as it is.
    return { ...sizes, stuck: Math.max(0, sizes.stuck - backlog), expectations: 0 };
  }

  private isOwn(each: FixCase): boolean {
    return (each.part?.of ?? each) === this.own;
  }

  *isLeft(plan: Plan, { damage: { measure, isTolerated }, each }: DamageInCase<FixCase>): Steps<boolean> {
    const sizes = yield* this.measure(plan, each, measure);
    return sizes !== null && !isTolerated(sizes[measure]);
  }

  /** A failure in which the result loses more joins the goal. If that does not help, each step meets the gate. */
  *findSafeSteps(goal: FixGoal, scope: SearchScope): Steps<readonly CureStep[]> {
    const extend = (steps: readonly CureStep[]): Plan => [...(scope.base ?? []), ...listNeededMoves(steps)];
    const steps = yield* this.addSafeguards(yield* this.findSteps(goal, scope), scope);
    if (steps.length === 0 || (yield* this.isSafe(extend(steps)))) return steps;
    const regressions = yield* this.listRegressions(extend(steps));
    if (regressions.length > 0) {
      const guarded = yield* this.addSafeguards(
        yield* this.findSteps([...goal, ...regressions], scope),
        scope,
      );
      if (yield* this.isSafe(extend(guarded))) return guarded;
    }
    const gated = yield* this.findSteps(goal, { ...scope, gatesSteps: true });
    return (yield* this.isSafe(extend(gated))) ? gated : gated.map((step) => ({ ...step, isNeeded: true }));
  }

  /** Gives the step that brings a critical finding of `audit` the settings that avoid it. */
  private *addSafeguards(steps: readonly CureStep[], { base = [] }: SearchScope): Steps<readonly CureStep[]> {
    const extend = (some: readonly CureStep[]): Plan => [...base, ...listNeededMoves(some)];
    const list = (some: readonly CureStep[]): Edits => this.gate.clearFindings(this.complete(extend(some)));
    const safeguards = steps.length === 0 ? [] : list(steps);
    if (safeguards.length === 0) return steps;
    const risky = steps.find((_, nth) => list(steps.slice(0, nth + 1)).length > 0);
    const guarded = steps.map((step) =>
      step === risky ? { ...step, moves: [...step.moves, safeguards] } : step,
    );
    return (yield* this.run(extend(guarded))) === null ? steps : guarded;
  }

  *findSteps(goal: FixGoal, scope: SearchScope): Steps<readonly CureStep[]> {
    const { base = [] } = scope;
    const { system } = this;
    const asked = new Set<string>();
    const { steps, untested } = yield* search<FixCase, Edits>(
      {
        own: this.own,
        local:
          system && !scope.coversAll
            ? new SystemDamages(this, system.mayThin, base, !scope.isAside)
            : undefined,
        measure: (plan, each, measure) => this.measure([...base, ...plan], each, measure),
        isVetoed: (plan, added, each, measure) =>
          this.isVetoed([...base, ...plan], added, each, measure, scope),
      },
      goal,
      (plan, left) => this.offer([...base, ...plan], left, scope, asked),
      this.trials,
    );
    if (this.untested.length === 0) this.untested = omitChoices(untested).flat();
    return steps;
  }

  /** `asked` keeps a plan from meeting the same cause again in every further case. */
  private *offer(
    plan: Plan,
    left: DamageInCase<FixCase>,
    scope: SearchScope,
    asked: Set<string>,
  ): Steps<readonly FixCandidate<Edits>[]> {
    const { measure, places } = left.damage;
    const { run } = (yield* this.run(plan, left.each))!;
    const question = JSON.stringify([
      plan.length,
      this.isOwn(left.each),
      measure,
      // A refuted answer is sought again in a larger run.
      places && [places, left.each.part && run.events],
      findCauseKind(run.result, measure),
      listCitedPaths(run.result),
    ]);
    if (asked.has(question)) return [];
    asked.add(question);
    const offered = yield* this.listOffers(plan, left, scope);
    const known = new Set(offered.flatMap(({ moves }) => moves.flat().map(({ target }) => target)));
    return offered.map((first) =>
      this.isOwn(left.each) &&
      first.moves.length === 1 &&
      first.moves.every(([edit]) => isCorrection(edit!) || (edit!.prevention && edit!.cost !== 'high'))
        ? { ...first, listSequels: () => this.listSequels(plan, first, known, left, scope) }
        : first,
    );
  }

  /** A prevention can expose another hazard, and a correction a second mistake or a setting that had no effect. */
  private *listSequels(
    plan: Plan,
    first: FixCandidate<Edits>,
    known: ReadonlySet<string>,
    left: DamageInCase<FixCase>,
    scope: SearchScope,
  ): Steps<readonly FixCandidate<Edits>[]> {
    const grown = [...plan, ...first.moves];
    const exposes =
      failureMeasures.includes(left.damage.measure) &&
      left.damage.measure !== 'split' &&
      !(yield* this.isLeft(grown, left));
    if (!exposes && !first.moves.every(([edit]) => isCorrection(edit!))) return [];
    const offered = yield* this.listOffers(grown, left, {
      ...scope,
      allow: (measure) => [...scope.allow(measure), 'fix'],
      ...(!exposes && { disruptionMax: 'client_code' }),
    });
    // As a move of its own, the correction could be left out in favour of what only hides its mistake.
    const prepend = (moves: Plan): Plan => moves.map((move) => [...first.moves.flat(), ...move]);
    return offered
      .filter(({ moves }) => !moves.flat().some(onlyContains))
      .filter(({ moves }) => exposes || moves.flat().some(({ target }) => !known.has(target)))
      .map(({ moves, milder = [] }) => ({
        moves: prepend(moves),
        disruption: rateDisruption(prepend(moves).flat()),
        milder: milder.map((form) => ({ moves: prepend(form.moves), tight: prepend(form.tight) })),
      }));
  }

  private *listOffers(
    plan: Plan,
    { damage: { measure }, each }: DamageInCase<FixCase>,
    { allow, proposed = [], disruptionMax = 'more_nodes', isWorthTrying = () => true }: SearchScope,
  ): Steps<readonly FixCandidate<Edits>[]> {
    const { trials } = this;
    const taken = this.complete(plan);
    const run = (yield* each.run(taken))?.run;
    const scenario = trials.apply(listChanges(taken));
    if (scenario === null || run === undefined) return [];
    const parts = this.meetsFailovers ? this.completer.parts : null;
    return [
      ...proposed.map((moves) => ({ moves, disruption: rateDisruption(moves.flat()), isCited: true })),
      ...offerCandidates({
        trials,
        scenario,
        taken,
        run,
        measure: findOfferMeasure(measure, run),
        parts,
        kinds: allow(measure),
      }),
    ]
      .map((candidate) => (each.part ? omitEntries(candidate, each.part.omitted) : candidate))
      .filter(
        ({ moves, disruption }) =>
          moves.length > 0 &&
          isWorthTrying(moves.flat(), measure) &&
          disruptions.indexOf(disruption) <= disruptions.indexOf(disruptionMax),
      );
  }

  private *isVetoed(
    plan: Plan,
    added: Plan,
    each: FixCase,
    measure: GoalMeasure,
    scope: SearchScope,
  ): Steps<boolean> {
    const grown = [...plan, ...added];
    for (const [test, where] of [
      ['ofRuns', each],
      ['ofOwnRuns', each.part?.findOwn() ?? this.own],
    ] as const) {
      const [before, after] = [yield* this.run(plan, where), yield* this.run(grown, where)];
      if (before === null || after === null) return true;
      const tried = {
        before: before.run.result,
        after: after.run.result,
        scenario: after.scenario,
        scenarioBefore: before.scenario,
        edits: added.flat(),
        measure,
      };
      const veto = vetoes.find((one) => one[test]?.(tried));
      if (veto === undefined) continue;
      this.refused.push({ edits: this.complete(grown), objection: veto.name, isSafe: true });
      return true;
    }
    return scope.gatesSteps === true && !(yield* this.isSafe(grown));
  }

  *isSafe(plan: Plan): Steps<boolean> {
    const edits = this.complete(omitChoices(plan));
    const objection = edits.length === 0 ? null : (yield* this.gate.examine(edits)).objection;
    if (objection !== null) this.refused.push({ edits, objection });
    return objection === null;
  }

  private *listRegressions(plan: Plan): Steps<FixGoal> {
    const { runs = [] } = yield* this.gate.examine(this.complete(omitChoices(plan)));
    return runs
      .filter(({ isLossier }) => isLossier)
      .flatMap(({ failure, before }) => {
        const cases = [createFailureCase(this.trials, failure)];
        return (['lost', 'dropped', 'stuck'] as const).map((measure) => ({
          measure,
          cases,
          isTolerated: (size: number) => size <= before.scorecard[measure],
        }));
      });
  }
}

function omitEntries(candidate: FixCandidate<Edits>, omitted: ReadonlySet<string>): FixCandidate<Edits> {
  const omit = (moves: Plan): Plan =>
    moves
      .map((move) => move.filter(({ entryName }) => !omitted.has(entryName)))
      .filter(({ length }) => length > 0);
  const { moves, milder = [] } = candidate;
  return {
    ...candidate,
    moves: omit(moves),
    milder: milder.map((form) => ({ moves: omit(form.moves), tight: omit(form.tight) })),
  };
}

function omitChoices(plan: Plan): Plan {
  return plan.filter((move) => findIntent(move) === undefined);
}
