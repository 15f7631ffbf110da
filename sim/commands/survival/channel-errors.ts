/** Errors with which the broker closes channels. A client that recovers hides them from every column. */
import type { TimelineEvent } from '../../analysis/result/result.ts';
import { quote } from '../../text/phrases.ts';
import type { StoredRisk } from '../../runs/setup-risks.ts';

/** ACCESS_REFUSED and PRECONDITION_FAILED. Other errors, such as NOT_FOUND, are a normal part of a failover. */
const CONFIGURATION_ERRORS: readonly number[] = [403, 406];

export function listChannelErrors(timeline: readonly TimelineEvent[]): readonly StoredRisk[] {
  return CONFIGURATION_ERRORS.flatMap((code) => {
    const first = timeline.find((each) => each.event === 'channel_closed' && each['code'] === code);
    if (first === undefined) return [];
    return {
      kind: `channel_error_${code}`,
      text: `The broker closes a channel of ${quote(String(first['workload']))} with ${code} ${String(first['text'])}`,
    };
  });
}
