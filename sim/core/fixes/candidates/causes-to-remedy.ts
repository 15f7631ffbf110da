/** Lists the causes of a run for which fixes are searched, in the order of its impacts. */
import type { CitedHazard } from '../../../model/catalog/rules/hazard-id.ts';
import type { DescribedCause } from '../../analysis/why/index.ts';
import type { Impact } from '../../analysis/verdict/index.ts';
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

/** The causes that had no impact come last. An expectation can still fail on them, as on redeliveries. */
export function listCausesToRemedy({ impacts, causes }: TriedRun): readonly CauseToRemedy[] {
  const ofImpacts = impacts.flatMap((impact): readonly (DescribedCause | Impact)[] =>
    impact.causes.length === 0 && impact.hazard !== '' ? [impact] : impact.causes,
  );
  return [...new Set([...ofImpacts, ...causes])].map((each) => {
    const { hazard, sentence } = each;
    return 'outcome' in each
      ? { fate: each.outcome, hazard, sentence, messages: each.messages, place: causes.indexOf(each) }
      : {
          fate: each.groups?.[0]?.reason ?? each.kind,
          hazard,
          sentence,
          messages: each.count ?? 0,
          place: null,
        };
  });
}
