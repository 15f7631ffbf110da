/** A run's answer opens with its worst problem, which the check may allow. That of a cell opens with what failed it. */
import type { RunAnswer } from '../../analysis/result/answer.ts';
import { stateAll } from '../words/headline.ts';
import { capitalise } from '../../text/phrases.ts';
import { formatMainCause } from '../words/main-cause.ts';
import { getHeadlineWords } from '../words/headline-kinds.ts';
import {
  type FailedColumn,
  findColumnProblem,
  findUnexplainedCause,
  focusDiagnosis,
} from '../../analysis/diagnosis/focus-diagnosis.ts';

export interface CellFocus extends FailedColumn {
  /** What the check says of the damage, for a run that has no sentence about it. */
  readonly damage: string;
  readonly cause?: string | undefined;
}

/** The part of an answer that says what happened and why. */
type OpeningAndWhy = Omit<RunAnswer, 'do_this' | 'caveats'>;

export function focusOnFailure(ofRun: OpeningAndWhy, focus: CellFocus): OpeningAndWhy {
  const { column, isBeyondExpect, cause } = focus;
  const problem = findColumnProblem(ofRun, column);
  const answer = {
    ...focusDiagnosis(ofRun, focus),
    ...(findUnexplainedCause(ofRun, column) && { why: formatMainCause(ofRun, column) }),
  };
  const { statements } = answer;
  if (problem !== undefined && problem.key === statements[0]?.problem && !isBeyondExpect) return answer;
  // The run's own sentence about a wait also covers the clients that went down with their zone.
  const effect = isBeyondExpect ? undefined : problem?.headline;
  const stated = statements.filter((each) => effect !== undefined && each.problem === problem?.key);
  const opening = stated.length > 0 ? stated : [{ text: effect?.sentence ?? `${focus.damage}.` }];
  // The check has found this cause itself, so the run's own answer lacks it.
  const hasOwnCause = isBeyondExpect === true && cause !== undefined;
  return {
    ...answer,
    ...stateAll([...opening, ...statements.filter((each) => !stated.includes(each))]),
    label:
      column === 'ends' && effect
        ? getHeadlineWords(effect.problem).label
        : capitalise(column.replace('_', ' ')),
    ...(hasOwnCause && { why: cause }),
  };
}
