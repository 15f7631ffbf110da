/**
 * Decides whether an alarm or a crash that the workload caused belongs at the top of a diagnosis. A run in which a node
 * ends with a memory alarm must not look clear, even if no client has noticed it.
 */
import { type ShortageFacts, findAlarm } from '../causes/chain/explain-shortage.ts';
import type { Rating } from '../result/wait-cause-kind.ts';
import type { RecordedCause } from '../causes/chain/cause-list.ts';
import type { Shortage } from '../facts/cluster/fact.ts';

export interface LeadingShortage {
  readonly shortage: Shortage;
  /** `cause`: the headline's problem goes back to it. `warning`: nothing else went wrong. */
  readonly role: 'cause' | 'warning';
  /** True for an alarm that has cleared. */
  readonly isOver: boolean;
}

/** `cause` is that of the headline, and `gravity` is the rating of the run without its shortages. */
export function findLeadingShortage(
  cause: RecordedCause | undefined,
  gravity: Rating,
  facts: ShortageFacts,
): LeadingShortage | undefined {
  const worst = findWorstShortage(facts);
  if (worst === undefined || (cause?.shortage === undefined && gravity !== 'good')) return undefined;
  const shortage = cause?.shortage ?? worst;
  return {
    shortage,
    role: cause?.shortage === undefined ? 'warning' : 'cause',
    isOver: shortage.effect === 'alarm' && findAlarm(shortage, facts)?.until !== null,
  };
}

/** The first shortage beyond a limit, or else that of the longest alarm. */
export function findWorstShortage(facts: ShortageFacts): Shortage | undefined {
  const measureAlarm = (shortage: Shortage): number => {
    const alarm = findAlarm(shortage, facts);
    return alarm === undefined ? 0 : (alarm.until ?? Number.MAX_SAFE_INTEGER) - alarm.from;
  };
  const { shortages } = facts;
  return (
    shortages.find(({ effect }) => effect === 'crash') ??
    shortages.find(({ effect }) => effect === 'exceeded') ??
    // The metrics end before the final drain, and so list no alarm that only the drain raised.
    shortages
      .filter((each) => measureAlarm(each) > 0)
      .toSorted((a, b) => measureAlarm(b) - measureAlarm(a))[0]
  );
}
