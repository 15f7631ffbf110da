/** Checks that the fault of a cell happened. Otherwise, a run without damage proves nothing. */
import { SECOND_US } from '../../time.ts';
import type { FaultEffect } from '../../analysis/result/flows.ts';
import { formatSeconds, list } from '../../text/phrases.ts';
import type { RequiredEffect } from '../../faults/selections/survives.ts';

const PARTICIPLES = {
  killed: 'killed',
  powered_off: 'powered off',
  frozen: 'frozen',
  isolated: 'isolated',
  stopped: 'restarted',
  crashed: 'disconnected',
} as const satisfies Partial<Record<FaultEffect['how'], string>>;

/** A sentence; null if the fault happened. `effects` are those since it began. */
export function describeMissingEffect(
  required: readonly RequiredEffect[],
  effects: readonly FaultEffect[],
): string | null {
  for (const { subjects, how, forUs } of required) {
    // A preStop hook may stop the application first, and a pod that outlasts its grace period is killed.
    const kinds: readonly string[] = how === 'stopped' ? [how, 'app_stopped', 'killed'] : [how];
    const lengthsUs = effects
      .filter((each) => subjects.includes(each.subject) && kinds.includes(each.how))
      .map(({ fromUs, untilUs }) => (untilUs ?? Infinity) - fromUs);
    if (lengthsUs.some((lengthUs) => lengthUs >= forUs)) continue;
    const subject = `${list(subjects)} ${subjects.length === 1 ? 'was' : 'were'}`;
    if (lengthsUs.length === 0) return `${subject} never ${PARTICIPLES[how]}.`;
    return `${subject} ${PARTICIPLES[how]} for only ${formatSeconds(Math.max(...lengthsUs) / SECOND_US)}.`;
  }
  return null;
}
