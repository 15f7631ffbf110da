/** What the search is given, and what it returns. A case is something to run, and a move something to change. */
import type { Steps } from '../trials/trials.ts';
import type { DamageSizes, GoalMeasure } from './compare.ts';

/** The mildest first. */
export const disruptions = ['setting', 'client_code', 'migration', 'more_nodes'] as const;
export type FixDisruption = (typeof disruptions)[number];

export interface SearchCases<Case, Move> {
  /** The run that the answer is about. No step may make it worse, whichever case it is for. */
  readonly own: Case;
  /** Null if the run cannot be made. `measure` is the damage in question. */
  measure(plan: readonly Move[], each: Case, measure: GoalMeasure): Steps<DamageSizes | null>;
  /** Present for a system of several services. */
  readonly local?: LocalDamages<Case, Move> | undefined;
  /** True if what `added` gains in this case does not count. */
  isVetoed(plan: readonly Move[], added: readonly Move[], each: Case, measure: GoalMeasure): Steps<boolean>;
}

export interface LocalDamages<Case, Move> {
  /** False if only the user's run is repeated on the whole system, and the other cases on its parts alone. */
  readonly confirmsAllCases: boolean;
  /** The damage for each group of places at which it began, the worst first. What has no place stays undivided. */
  divide(plan: readonly Move[], left: DamageInCase<Case>): Steps<readonly DamageInCase<Case>[]>;
  /** Its size at its places. The run can be made. */
  size(plan: readonly Move[], local: DamageInCase<Case>): Steps<number>;
  /** The same damage in smaller cases, the smallest first. Each gives undefined if it loses the damage. */
  listReductions(
    plan: readonly Move[],
    local: DamageInCase<Case>,
  ): readonly (() => Steps<DamageInCase<Case> | undefined>)[];
  /** The same changes in smaller moves. The first is the first to go. */
  split(plan: readonly Move[], moves: readonly Move[], local: DamageInCase<Case>): Steps<readonly Move[]>;
}

export interface GoalDamage<Case> {
  readonly measure: GoalMeasure;
  /** A cure has to hold in all of them. */
  readonly cases: readonly Case[];
  readonly isTolerated: (size: number) => boolean;
  /** The services at which it began. Absent for the total. */
  readonly places?: readonly string[];
  /** If its cases are reduced: the user's run, reduced in the same way. */
  readonly own?: Case;
}

/** A damage, and one of its cases. */
export interface DamageInCase<Case> {
  readonly damage: GoalDamage<Case>;
  readonly each: Case;
}

export interface FixCandidate<Move> {
  /** Of several, only the needed ones are kept. The first is the first to go. */
  readonly moves: readonly Move[];
  readonly disruption: FixDisruption;
  /** True if the cause cites what it changes. It is then tried first. */
  readonly isCited?: boolean;
  /** True if it corrects a defect that other changes would only hide. It then stays beside them. */
  readonly isEssential?: boolean;
  /** Smaller values, the smallest first. `tight` has no headroom, and has to suffice too. */
  readonly milder?: readonly Readonly<Record<'moves' | 'tight', readonly Move[]>>[];
  /** The same with each candidate that only its own run points to. They are tried if nothing else helps. */
  readonly listSequels?: () => Steps<readonly FixCandidate<Move>[]>;
}

export type CandidateSource<Case, Move> = (
  plan: readonly Move[],
  left: DamageInCase<Case>,
) => Steps<readonly FixCandidate<Move>[]>;

/** It was added against this damage in this case. */
export interface FoundStep<Case, Move> extends DamageInCase<Case> {
  readonly moves: readonly Move[];
  /** In a system: the services whose share of the damage it is for. */
  readonly places?: readonly string[] | undefined;
  /** False if the other steps do as well without it. */
  readonly isNeeded: boolean;
}

export interface FoundSteps<Case, Move> {
  readonly steps: readonly FoundStep<Case, Move>[];
  /** The first candidate that the budget had no run for; empty if there is none. */
  readonly untested: readonly Move[];
}
