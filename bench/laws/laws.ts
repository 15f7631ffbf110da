/** The laws by which answers are judged. `docs/internals/answer-checker.md` describes them. */
import type { Violation } from '../checker/violation.ts';
import { checkBystander } from './bystander.ts';
import { checkComplete } from './complete.ts';
import { checkDecisive } from './decisive.ts';
import { checkDrawnWaits } from './drawn-waits.ts';
import { checkEquivalent } from './equivalent.ts';
import { type AnswerLaw, joinLaws } from './law.ts';
import { checkObservedWaits } from './observed-waits.ts';
import { checkParts } from './parts.ts';
import { checkSettled } from './settled.ts';
import { checkSound } from './sound.ts';
import { checkTimed } from './timed.ts';
import type { AnswerTrial, Tally } from './trial.ts';
import { checkClientCounts, checkObservedCounts } from './observed-counts.ts';
import { checkWitnessed } from './witnessed.ts';
import { checkLiveCauses } from './live/causes.ts';
import { checkLiveStates } from './live/live.ts';
import { listHistories } from './outcomes/histories.ts';
import { checkIndependent } from './outcomes/independent.ts';
import { checkOwnMessages } from './outcomes/own-messages.ts';
import { checkTabulated } from './outcomes/tabulated.ts';
import { checkWindowed } from './outcomes/windowed.ts';

/** Fast-forward records no single deliveries. */
const checkSubscribed: AnswerLaw = ({ scenario, recording, rows }) =>
  scenario.fastForward || listHistories(recording).length === 0 ? null : checkOwnMessages(recording, rows);

export const answerLaws: Readonly<Record<string, AnswerLaw>> = {
  complete: checkComplete,
  sound: checkSound,
  observed: joinLaws(checkObservedWaits, checkObservedCounts, checkDrawnWaits),
  counted: ({ recording }) => checkClientCounts(recording),
  tabulated: ({ recording, rows }) => checkTabulated(recording.run.result, rows),
  windowed: checkWindowed,
  subscribed: checkSubscribed,
  independent: checkIndependent,
  witnessed: checkWitnessed,
  live: checkLiveStates,
  'live-causes': checkLiveCauses,
  settled: checkSettled,
  equivalent: checkEquivalent,
  parts: checkParts,
  timed: checkTimed,
  decisive: checkDecisive,
  bystander: checkBystander,
};

export interface LawFindings {
  readonly applied: readonly string[];
  readonly violations: readonly (Violation & { readonly law: string })[];
  readonly tallies: readonly Tally[];
}

/** A run that hit a limit has messages in flight, and is not judged. */
export function applyLaws(
  trial: AnswerTrial,
  names: readonly string[] = Object.keys(answerLaws),
): LawFindings {
  const outcomes = (trial.recording.isIncomplete ? [] : names).flatMap((law) => {
    const violations = answerLaws[law]!(trial);
    return violations === null ? [] : { law, violations };
  });
  return {
    applied: outcomes.map(({ law }) => law),
    violations: outcomes.flatMap(({ law, violations }) => violations.map((each) => ({ law, ...each }))),
    tallies: trial.tallies,
  };
}
