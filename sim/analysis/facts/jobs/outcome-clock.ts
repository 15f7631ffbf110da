/** Finds the time at which a job reached its outcome. Tables, timelines and time windows all use this time. */
import type { JobAccounts, MessageKey } from './job-accounts.ts';
import type { JobOrigin } from './job-sink.ts';
import type { TracedJob } from './job-state.ts';
import type { LossClock } from './loss-clock.ts';

export class OutcomeClock {
  constructor(
    private readonly jobs: JobAccounts,
    private readonly lossClock: LossClock,
  ) {}

  /** No event makes a job stuck, and a publisher may learn of a refusal much later, so these count at their publish. */
  findUs(job: TracedJob, { decision }: JobOrigin, publishedUs: number, message?: MessageKey): number {
    const { state, mark, repeatedUs } = job;
    if (state === 'waiting' || state === 'refused' || job.reason === 'no_consumer') return publishedUs;
    if (state === 'parked') return Math.max(publishedUs, mark?.timeUs ?? 0);
    const ownUs = state === 'processed_repeatedly' ? repeatedUs : message && this.findLossUs(job, message);
    return Math.max(publishedUs, ownUs ?? mark?.timeUs ?? decision?.timeUs ?? 0);
  }

  /**
   * Finds when the job's message was lost. A message that was delivered but not processed has no time of its own, and
   * takes the time of the next lost message if one event destroyed both.
   */
  private findLossUs({ reason, queue, mark, carrier }: TracedJob, original: MessageKey): number | undefined {
    const { publisher, sequence } = carrier ?? original;
    // A job that was lost on its way to the next queue still names the one that it left.
    const hasLeft = mark?.reason === 'dead_lettered' || mark?.reason === 'republished';
    if (reason !== 'lost') return undefined;
    const copies = publisher.copyAccounts.find((each) => each.queue.name === queue);
    const loss = this.lossClock.findFrom(publisher, copies, sequence);
    if (loss !== undefined && loss.from <= sequence && (hasLeft || loss.queue === queue || loss.queue === ''))
      return loss.timeUs;
    // A copy that its queue has handed out for good was lost then, even if another queue lost the message later.
    const end =
      copies && mark === null ? this.jobs.accounts.decisions.at(copies.endDecisions.get(sequence)) : null;
    if (end?.kind === 'finished') return end.timeUs;
    if (loss?.queue !== queue || copies === undefined) return undefined;
    const markOfLoss = this.jobs.getMark(this.jobs.getCopyJobs(copies).marks.get(loss.from));
    return mark !== null && mark === markOfLoss ? loss.timeUs : undefined;
  }
}
