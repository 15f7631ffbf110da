/** Tracks the publish times of the messages that their consumers never processed. */
import { extendSpans, type Span } from '../cluster/spans.ts';
import { type PublisherAccount, SHORT_WAIT_US } from '../messages/accounts.ts';
import type { TracedJob } from './job-state.ts';
import type { PublishClock } from './publish-clock.ts';

export interface MissedJobs {
  readonly publisher: PublisherAccount;
  readonly job: Pick<TracedJob, 'queue' | 'consumers' | 'reason' | 'hadRoute'>;
  /** From the first to the last publish of each run of such messages. */
  readonly spans: Span[];
}

/** Adds the messages [from, to). */
export function addMissedJobs({ spans }: MissedJobs, clock: PublishClock, from: number, to: number): void {
  clock.split(from, to, (fromUs, messages, first) =>
    extendSpans(spans, { fromUs, untilUs: clock.estimateUs(first + messages - 1) }, SHORT_WAIT_US),
  );
}
