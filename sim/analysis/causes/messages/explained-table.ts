/**
 * Adds a cause to each row of the table of outcomes, which has one row for each message and subscriber: for example,
 * "shop-17 was lost for billing, because an unsynchronised mirror was promoted".
 *
 * Rows are handled in ranges of consecutive messages from one publisher. The root of a message is the original message
 * from which a chain of services derived it.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../../time.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { JobLedger } from '../../facts/jobs/job-ledger.ts';
import { WITHOUT_LEDGER_CAUSE } from '../../facts/jobs/job-sources.ts';
import { findLossPlace, type LossPlace } from '../../facts/jobs/loss-place.ts';
import type { OutcomeTable, RowFate, SettledRange, TableOutcome } from '../../facts/jobs/outcome-table.ts';
import { NO_DELIVERIES, type Redelivery } from '../../facts/jobs/repetitions.ts';
import { isRedelivered } from '../../result/job-outcomes.ts';
import { listRows, type OutcomeRange, type OutcomeRow, toRowOutcome } from '../../result/outcome-rows.ts';
import { joinFastForwarded } from './join-ranges.ts';
import type { CauseIndex } from './cause-index.ts';
import type { Cause } from './cause.ts';
import { findRedeliveryCause } from './causes-redelivered.ts';
import type { JobReason } from '../../result/work.ts';

/** A range of rows with the same outcome and cause. `range` is the plain data, and the other fields are its sources. */
export interface ExplainedRange {
  readonly range: OutcomeRange;
  /** The outcome and the job that the messages share. */
  readonly fate: RowFate;
  /** Why the messages had this outcome. Undefined if the records show no more than the job's `reason`. */
  readonly cause: Cause | undefined;
  /** Where the messages were when they were lost. Undefined for other outcomes. */
  readonly place: LossPlace | undefined;
  /** The number of messages after which the publisher's routing keys repeat. */
  readonly routes: number;
  /** The account of the publisher. Undefined for messages that were never sent. */
  readonly publisher: SettledRange['publisher'];
}

/** Each message of a range was redelivered `count` times in the time bin that begins at `atUs`. */
interface ExplainedRedelivery {
  readonly queue: string;
  readonly atUs: number;
  readonly count: number;
  readonly cause: Cause | undefined;
}

/** The outcomes that are not damage. Their rows only have a cause if the message was redelivered. */
const HARMLESS: ReadonlySet<TableOutcome> = new Set(['processed once', 'queued']);

export class ExplainedTable {
  private readonly redeliveryCauses = new Map<string, Cause | null>();

  constructor(
    private readonly table: OutcomeTable,
    private readonly ledger: JobLedger,
    private readonly causes: CauseIndex,
    private readonly history: History,
  ) {}

  *listRows(): Generator<OutcomeRow, void> {
    for (const { range } of this.select()) yield* listRows(range);
  }

  /** Yields the ranges whose outcome is wanted, each with its cause and its root. */
  *select(isWanted?: (fate: RowFate) => boolean): Generator<ExplainedRange, void> {
    for (const each of joinFastForwarded(this.explainAll(this.table.select(isWanted)))) {
      const root = this.findRoot(each.publisher, each.range.first);
      yield root === undefined ? each : { ...each, range: { ...each.range, root } };
    }
  }

  /** Yields when and why the messages of a range were redelivered. */
  *listRedeliveries({ job }: RowFate): Generator<ExplainedRedelivery, void> {
    const { jobs } = this.ledger;
    for (const { copies, sequence } of job?.received?.lastRedeliveries ?? [])
      for (const entry of jobs.getCopyJobs(copies).repetitions!.redeliveries.list(sequence)) {
        const mark = jobs.getMark(entry.mark)!;
        const cause = this.explainRedelivery({ copies, sequence, mark });
        yield { queue: copies.queue.name, atUs: mark.timeUs, count: entry.count, cause };
      }
  }

  /** Splits each range wherever the cause or the numbering of the roots changes, and explains each piece. */
  private *explainAll(ranges: Iterable<SettledRange>): Generator<ExplainedRange, void> {
    for (const range of ranges) {
      let { from } = range;
      while (from < range.to) {
        const { cause, to: endOfCause } = this.findCause(range, from);
        while (from < endOfCause) {
          const to = this.findRootChange(range.publisher, from, endOfCause);
          yield this.explain({ ...range, from, to }, cause);
          from = to;
        }
      }
    }
  }

  /**
   * Finds the root of a service's output. If output 7 stems from `shop-10`, the result is prefix `shop-` and offset 3.
   * Undefined if the publisher is not a service.
   */
  private findRoot(publisher: SettledRange['publisher'], sequence: number): OutcomeRange['root'] {
    const { ancestry } = this.ledger.jobs;
    if (publisher === undefined || !ancestry.hasOutputs(publisher)) return undefined;
    const root = ancestry.findRoot({ publisher, sequence });
    return { prefix: `${root.publisher.name}-`, offset: root.sequence - sequence };
  }

  /** Returns the first message in [from, to) whose root has another prefix or offset, or `to` if there is none. */
  private findRootChange(publisher: SettledRange['publisher'], from: number, to: number): number {
    const first = this.findRoot(publisher, from);
    if (first === undefined || this.ledger.jobs.getPublisherJobs(publisher!).clock.isFastForwarded(from))
      return to;
    for (let sequence = from + 1; sequence < to; sequence += 1) {
      const { prefix, offset } = this.findRoot(publisher, sequence)!;
      if (prefix !== first.prefix || offset !== first.offset) return sequence;
    }
    return to;
  }

  /** Finds the cause for message `sequence`. The returned `to` is the end of the messages that share it, exclusive. */
  private findCause(
    { fate, publisher, to }: SettledRange,
    sequence: number,
  ): { cause: Cause | undefined; to: number } {
    const { outcome, job, group } = fate;
    if (publisher === undefined || job === undefined || group === undefined) return { cause: undefined, to };
    if (HARMLESS.has(outcome)) {
      const { received = NO_DELIVERIES } = job;
      const cause = isRedelivered(received)
        ? this.explainRedelivery(received.lastRedeliveries!.at(-1)!)
        : undefined;
      return { cause, to };
    }
    if (WITHOUT_LEDGER_CAUSE.has(job.reason)) return { cause: undefined, to };
    // If a consumer republished the message, as for a retry, the cause belongs to that copy, the carrier.
    if (job.carrier !== undefined) return { cause: this.causes.find(group, job.carrier), to };
    const sameCause = this.causes.findWithRangeEnd(group, { publisher, sequence });
    return { cause: sameCause.cause, to: Math.min(to, sameCause.to) };
  }

  private explainRedelivery({ copies, sequence, mark }: Redelivery): Cause | undefined {
    const copyFlags = copies.flags.get(sequence);
    const redelivery = this.ledger.jobs.accounts.decisions.at(mark.decision);
    const find = () =>
      findRedeliveryCause(
        { queue: copies.queue.name, timeUs: mark.timeUs, copyFlags, again: redelivery },
        this.history,
      );
    return getOrInsert(this.redeliveryCauses, `${mark.record} ${copyFlags}`, find) ?? undefined;
  }

  private explain(
    { fate, client, publisher, from, to, publishedUs, atUs }: SettledRange,
    cause: Cause | undefined,
  ): ExplainedRange {
    const { jobs, roles } = this.ledger;
    const { outcome, job, group, origin } = fate;
    const { deliveries, redeliveries, lastRedeliveries } = job?.received ?? NO_DELIVERIES;
    const clock = publisher && jobs.getPublisherJobs(publisher).clock;
    const isHarmless = HARMLESS.has(outcome);
    const outcomeUs = isHarmless ? lastRedeliveries?.at(-1)?.mark.timeUs : atUs;
    const reason = (job && findDiscard(job)) ?? (group ?? job)?.reason ?? 'unroutable';
    // Without a recorded cause, a row shows the job's reason, unless that only repeats its outcome.
    const fallbackCause = isHarmless || reason === 'processed' || reason === 'lost' ? '' : reason;
    const range: OutcomeRange = {
      prefix: publisher ? `${client}-` : `${client}-unsent-`,
      first: from,
      step: 1,
      messages: to - from,
      publisher: origin.publisher,
      published_s: (clock?.estimateUs(from) ?? publishedUs) / SECOND_US,
      last_published_s: (clock?.estimateUs(to - 1) ?? publishedUs) / SECOND_US,
      isFastForwarded: clock?.isFastForwarded(from) ?? false,
      confirmed: origin.isConfirmed,
      queue: job === undefined ? '' : job.queue || job.home,
      consumers: job?.reader === undefined ? (job?.consumers ?? []) : [job.reader],
      outcome: toRowOutcome(outcome),
      at_s: outcomeUs === undefined ? null : outcomeUs / SECOND_US,
      deliveries,
      redeliveries,
      processed: job?.successes ?? 0,
      cause: cause?.kind ?? fallbackCause,
    };
    const place =
      publisher && job && outcome === 'lost'
        ? findLossPlace(jobs, job.carrier ?? { publisher, sequence: from }, job.queue)
        : undefined;
    return {
      range,
      fate,
      cause,
      place,
      publisher,
      routes: (publisher && roles.get(publisher.workload.nameId).routes) ?? 1,
    };
  }
}

/** The limit, TTL or purge that ended a message which its publisher only knows as unconfirmed. */
function findDiscard({ reason, mark }: NonNullable<RowFate['job']>): JobReason | undefined {
  return reason === 'unconfirmed'
    ? [...WITHOUT_LEDGER_CAUSE].find((each) => each === mark?.reason)
    : undefined;
}
