/**
 * Keeps the repeated outputs of a service from counting as losses. A discarded output is not a loss if its subscriber
 * has processed another one for the same input. If all are discarded in the same way, they count as one loss.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Inbox, Inboxes } from './inboxes.ts';
import type { JobCounter, JobOrigin, JobSink } from './job-sink.ts';
import type { TracedJob } from './job-state.ts';
import type { TraceContext } from './lineage.ts';
import type { SiblingOutputs } from './repeated-outputs.ts';
import { traceMessage } from './trace-message.ts';
import type { JobReason } from '../../result/work.ts';

const isDiscarded = ({ state }: TracedJob): boolean => state === 'gone' || state === 'refused';

export class SurplusOutputs {
  /** For each work: `processed`, or else how its first output in an inbox was discarded. */
  private readonly endings = new Map<SiblingOutputs, Map<Inbox, JobReason>>();

  constructor(
    private readonly context: TraceContext,
    private readonly inboxes: Inboxes,
    private readonly sink: JobSink,
  ) {}

  /** Like `JobSink.createCounters`, but passes surplus jobs to `addSurplus`. */
  createCounters(jobs: readonly TracedJob[], origin: JobOrigin): readonly Pick<JobCounter, 'add'>[] {
    const { sink } = this;
    const { repeatedOutputs } = this.context.jobs;
    if (repeatedOutputs.isEmpty || !jobs.some(isDiscarded)) return sink.createCounters(jobs, origin);
    const add: JobCounter['add'] = (publisher, first, end) =>
      repeatedOutputs.split(publisher, first, end, (from, to, siblings) => {
        const surplus = siblings ? jobs.filter((job) => this.takeAsSurplus(job, siblings)) : [];
        const needed = jobs.filter((job) => !surplus.includes(job));
        for (const counter of sink.createCounters(needed, origin)) counter.add(publisher, from, to);
        if (surplus.length > 0) sink.addSurplus?.(surplus, publisher, from, to);
      });
    return [{ add }];
  }

  private takeAsSurplus(job: TracedJob, siblings: SiblingOutputs): boolean {
    const owed = this.inboxes.listOwed(job);
    if (!isDiscarded(job) || owed.length === 0) return false;
    const endings = getOrInsert(this.endings, siblings, () => this.findProcessed(siblings));
    if (owed.every((inbox) => endings.get(inbox) === 'processed' || endings.get(inbox) === job.reason))
      return true;
    for (const inbox of owed) if (!endings.has(inbox)) endings.set(inbox, job.reason);
    return false;
  }

  private findProcessed(siblings: SiblingOutputs): Map<Inbox, JobReason> {
    const served = siblings
      .flatMap((message) => traceMessage(this.context, message))
      .filter(({ reason }) => reason === 'processed')
      .flatMap((job) => this.inboxes.listOwed(job));
    return new Map(served.map((inbox) => [inbox, 'processed']));
  }
}
