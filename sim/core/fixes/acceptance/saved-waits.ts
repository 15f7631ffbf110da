/**
 * A slow publisher that drops a message waits for nothing until its next one. Keeping that message shows the rest of
 * the same outage, which must not count against the change.
 */
import { isPublisher } from '../../scenario/workload-roles.ts';
import type { Trial } from '../trials/trials.ts';
import { findConfirmWait, measureWait } from '../../analysis/result/waits.ts';
import { TIMING_SLACK_SECONDS } from '../../analysis/verdict/index.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';

export function waitsForSavedMessages(before: Trial, after: Trial): boolean {
  const [from, to] = [before.run.result.scorecard.outage, after.run.result.scorecard.outage];
  const addedS = to.seconds - from.seconds;
  if (from.end === 'never' || to.end !== 'recovered' || addedS <= 0) return false;
  const wait = findConfirmWait(after.run.result);
  const publisher = after.scenario.workloads
    .filter(isPublisher)
    .find((each) => getWorkloadClients(each).some(({ name }) => name === wait?.client));
  if (publisher === undefined || to.seconds > measureWait(wait) + TIMING_SLACK_SECONDS) return false;
  const { name, ratePerSecond: rate } = publisher;
  return (
    rate !== null &&
    rate < 1 &&
    addedS <= 1 / rate &&
    dropsMessages(before, name) &&
    !dropsMessages(after, name)
  );
}

function dropsMessages({ run }: Trial, publisher: string): boolean {
  return run.result.work.groups.some(
    ({ reason, publishers }) => reason === 'unsent' && publishers.includes(publisher),
  );
}
