/**
 * Declares the case: one combination of fault, seed and traffic under which a fix is tested. It also creates the basic
 * cases.
 */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { RunTotals } from '../../analysis/result/totals.ts';
import type { VariationKind } from '../trials/variations.ts';
import { disablesStep } from '../../analysis/result/skipped-steps.ts';
import { type FaultVariation, describeOwnRun } from '../../runs/fault-lengths.ts';
import type { StagedFailure } from '../../faults/selections/fixes.ts';
import type { Scenario } from '../../scenario/model.ts';
import { type Edits, listChanges } from '../edits/edit.ts';
import { listFailureChanges } from '../trials/other-failures.ts';
import { CASE_SEED, type Steps, type Trial, type TrialCase, type Trials } from '../trials/trials.ts';
import { type CaseSubject, makeCaseSubject } from '../trials/case-subject.ts';

export interface FixCase {
  /** How it differs from the user's run. */
  readonly subject: CaseSubject;
  /** The answer omits counts unless this is `own`, because they say little about the user's traffic. */
  readonly traffic: 'own' | 'light' | 'extended';
  /** The same case at the user's traffic, if this one has only lowered the rates. */
  readonly withFullTraffic?: FixCase;
  /** Runs the case with these edits. Returns null if the run cannot be made. */
  readonly run: (edits: Edits) => Steps<Trial | null>;
  /** The run without a fix, if the case has another scenario than the search, and so fails other expectations. */
  readonly baseline?: Trial;
  /** For a caller that decides by itself what is damage. */
  readonly judge?: (trial: Trial) => Required<RunTotals>;
  /** For a run of the user's check: the same run without `judge`, as the advice quotes it. */
  readonly plain?: FixCase;
  readonly variation?: FaultVariation;
  readonly check?: VariationKind | 'same_fault';
}

/** `place` gets the scenario with the edits, so that the fault fits its nodes and its timers. */
export function createCase(
  trials: Trials,
  about: Omit<FixCase, 'run'>,
  place: (fixed: Scenario, edits: Edits) => TrialCase | undefined,
): FixCase {
  const places = new Map<Scenario, TrialCase | undefined>();
  const placeFull: typeof place = (fixed, edits) => {
    const each = place(fixed, edits);
    return each?.full ?? each;
  };
  const isLowered = about.traffic === 'light' && (about.variation ?? about.check) !== undefined;
  return {
    ...about,
    ...(isLowered && { withFullTraffic: createCase(trials, { ...about, traffic: 'extended' }, placeFull) }),
    *run(edits) {
      const fixed = trials.apply(listChanges(edits));
      const each = fixed && getOrInsert(places, fixed, () => place(fixed, edits));
      const trial = each ? yield* trials.test(edits, each) : null;
      // A trial is discarded if its variation disables one of the user's steps, because it then tests another fault.
      const isVaried = trial?.variation.some(({ path }) => path.startsWith('chaos.')) === true;
      return isVaried && disablesStep(trial.run.result, trials.baseline.run.result) ? null : trial;
    },
  };
}

export function createOwnCase(trials: Trials): FixCase {
  const variation = describeOwnRun(trials.scenario, trials.own.seed);
  const subject = makeCaseSubject('own', variation);
  const about = { subject, traffic: 'own', check: 'same_fault', variation } as const;
  return { ...createCase(trials, about, () => trials.own), run: (edits) => trials.test(edits) };
}

/** Another failure instead of the user's, with light traffic. */
export function createFailureCase(trials: Trials, failure: StagedFailure): FixCase {
  const subject = makeCaseSubject('otherFailure', failure);
  return createCase(trials, { subject, traffic: 'light' }, (fixed) => ({
    seed: CASE_SEED,
    changes: listFailureChanges(fixed, failure),
    isLight: true,
  }));
}
