/** Keeps what is needed to find the causes of a group of jobs: their messages, and the records that ended them. */
import type { PublisherAccount } from '../messages/accounts.ts';
import { MessageSet } from '../cluster/message-set.ts';
import type { LoggedRecord } from '../cluster/record-log.ts';
import type { JobReason } from '../../result/work.ts';
import type { LineageBreak } from './lineage.ts';
import type { TracedJob } from './job-state.ts';
import type { UnsentBatch } from './unsent.ts';

/** The ledger has no cause for messages that wait in a queue, or that a setting or a consumer ended. */
export const WITHOUT_LEDGER_CAUSE: ReadonlySet<JobReason> = new Set([
  'draining',
  'delayed',
  'not_due',
  'circling',
  'no_consumer',
  'set_aside',
  'expired',
  'dropped_by_limit',
  'dropped_by_delivery_limit',
  'rejected',
  'discarded',
  'purged',
  'misrouted',
]);

export class JobSources {
  /** The messages that carried the jobs last, to which the ledger's causes belong. */
  readonly ranges: { readonly publisher: PublisherAccount; readonly from: number; to: number }[] = [];
  /** All messages that carried the jobs, copies for retries included. */
  readonly messages = new MessageSet();
  /** For messages that were never sent: when they were due. */
  readonly unsent: UnsentBatch[] = [];
  private readonly jobsByCause = new Map<LoggedRecord, number>();
  private firstBreak: LineageBreak | undefined;
  /** The number of jobs with a `LineageBreak`, minus the number of jobs without one. */
  private breakMajority = 0;

  /** The first break in the lineage of these jobs. Undefined unless it explains at least half of them. */
  get lineageBreak(): LineageBreak | undefined {
    return this.breakMajority >= 0 ? this.firstBreak : undefined;
  }

  /** The record that the ends of most jobs name as their cause; undefined if none names any. */
  get cause(): LoggedRecord | undefined {
    return [...this.jobsByCause].toSorted(([, a], [, b]) => b - a)[0]?.[0];
  }

  add(
    { reason, mark, carrier, carriers = [], lineageBreak }: TracedJob,
    publisher: PublisherAccount,
    from: number,
    to: number,
  ): void {
    if (mark?.cause) this.jobsByCause.set(mark.cause, (this.jobsByCause.get(mark.cause) ?? 0) + to - from);
    this.messages.add(publisher.number, from, to);
    for (const copy of carriers) this.messages.add(copy.publisher.number, copy.sequence);
    this.firstBreak ??= lineageBreak;
    this.breakMajority += lineageBreak === undefined ? from - to : to - from;
    if (WITHOUT_LEDGER_CAUSE.has(reason)) return;
    if (carrier === undefined) this.addRange(publisher, from, to);
    else this.addRange(carrier.publisher, carrier.sequence, carrier.sequence + 1);
  }

  private addRange(publisher: PublisherAccount, from: number, to: number): void {
    const last = this.ranges.at(-1);
    if (last?.publisher === publisher && last.to === from) last.to = to;
    else this.ranges.push({ publisher, from, to });
  }
}
