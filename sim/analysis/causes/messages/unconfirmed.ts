/**
 * Classifies the messages that `unconfirmed_lost` counts. None of them reached a consumer, but only some are lost: the
 * publisher knows of a nack, and a blocked message would go on if the run did.
 */
import type { UnconfirmedCounts } from '../../result/result.ts';
import type { CauseGroup } from './cause-tally.ts';

const ALARM_HAZARD = 'HAZ-55';

/** `total` is the metric `unconfirmed_lost`. */
export function countUnconfirmed(groups: readonly CauseGroup[], total: number): UnconfirmedCounts {
  const metrics = { lost: 0, nacked: 0, blocked: 0, unsent: 0 };
  for (const { cause, messages, confirmed, nacked, unread } of groups) {
    metrics.nacked += nacked;
    metrics[cause.hazard === ALARM_HAZARD ? 'blocked' : 'unsent'] += unread;
    if (cause.outcome === 'lost') metrics.lost += messages - confirmed - nacked - unread;
  }
  const { lost, nacked, blocked, unsent } = metrics;
  return { lost, nacked, blocked, unsent, unreachable: total - lost - nacked - blocked - unsent };
}
