/**
 * A slow publisher that drops a message waits for nothing until its next one. Keeping that message shows the rest of
 * the same outage, which must not count against the change.
 */
import { isPublisher } from '../../scenario/workload-roles.ts';
import type { Trial } from '../trials/trials.ts';

export function waitsForSavedMessages(before: Trial, after: Trial): boolean {
  const [from, to] = [before.run.result.scorecard, after.run.result.scorecard];
  const addedS = to.outage.seconds - from.outage.seconds;
  return (
    to.refused < from.refused &&
    to.outage.end === 'recovered' &&
    addedS > 0 &&
    before.scenario.workloads
      .filter(isPublisher)
      .some(({ ratePerSecond: rate }) => rate !== null && rate < 1 && addedS <= 1 / rate)
  );
}
