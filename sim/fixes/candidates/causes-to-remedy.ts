/** Lists the causes of a run for which fixes are searched, in the order of its problems. */
import type { CitedHazard } from '../../catalog/rules/hazard-id.ts';
import { dependsOnTraffic } from '../../analysis/result/problems.ts';
import type { RecordedProblem } from '../../analysis/problems/problem.ts';
import type { DescribedCause } from '../../analysis/causes/chain/cause-list.ts';
import type { TriedRun } from '../trials/trials.ts';

export interface CauseToRemedy {
  /** With the hazard, this identifies the cause in another run. */
  readonly fate: string;
  readonly hazard: CitedHazard;
  readonly messages: number;
  readonly sentence: string;
  /** Its index among the causes of the run; null if a setting dropped the messages. */
  readonly place: number | null;
}

/** The causes of no problem come last. An expectation can still fail on them, as on a change of order. */
export function listCausesToRemedy({ result, problems, causes }: TriedRun): readonly CauseToRemedy[] {
  const ofProblems = problems
    .filter(({ evidence }) => evidence.weight !== 'slight')
    .flatMap((problem): readonly (DescribedCause | RecordedProblem)[] =>
      problem.evidence.causes.length === 0 && problem.evidence.hazard !== ''
        ? [problem]
        : problem.evidence.causes,
    );
  return [...new Set([...ofProblems, ...causes])].map((each) => {
    if ('outcome' in each) {
      const { outcome: fate, hazard, sentence, messages } = each;
      return { fate, hazard, sentence, messages, place: causes.indexOf(each) };
    }
    const { key, kind, size, evidence } = each;
    const { sentence = '' } = result.answer.problems?.find((stated) => stated.key === key)?.headline ?? {};
    const messages = dependsOnTraffic(kind) ? size : 0;
    return {
      fate: evidence.groups[0]?.reason ?? kind,
      hazard: evidence.hazard,
      sentence,
      messages,
      place: null,
    };
  });
}
