/** The table of outcomes with the recorded cause of each row. */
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

/** Rows as plain data, with what they were made from. */
export interface ExplainedRange {
  readonly range: OutcomeRange;
  readonly fate: RowFate;
  /** Absent if the reason of the jobs is all that the records show. */
  readonly cause: Cause | undefined;
  /** For lost messages. */
  readonly place: LossPlace | undefined;
  /** After so many messages, the routing keys of their publisher repeat. */
  readonly routes: number;
  /** Absent for messages that were never sent. */
  readonly publisher: SettledRange['publisher'];
}

/** Each message of a range was redelivered `count` times within a bin of time from `atUs`. */
interface ExplainedRedelivery {
  readonly queue: string;
  readonly atUs: number;
  readonly count: number;
  readonly cause: Cause | undefined;
}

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

  *select(isWanted?: (fate: RowFate) => boolean): Generator<ExplainedRange, void> {
    for (const each of joinFastForwarded(this.explainAll(this.table.select(isWanted)))) {
      const root = this.findRoot(each.publisher, each.range.first);
      yield root === undefined ? each : { ...each, range: { ...each.range, root } };
    }
  }

  *listRedeliveries({ job }: RowFate): Generator<ExplainedRedelivery, void> {
    const { jobs } = this.ledger;
    for (const { copies, sequence } of job?.received?.lastRedeliveries ?? [])
      for (const entry of jobs.getCopyJobs(copies).repetitions!.redeliveries.list(sequence)) {
        const mark = jobs.getMark(entry.mark)!;
        const cause = this.explainRedelivery({ copies, sequence, mark });
        yield { queue: copies.queue.name, atUs: mark.timeUs, count: entry.count, cause };
      }
  }

  private *explainAll(ranges: Iterable<SettledRange>): Generator<ExplainedRange, void> {
    for (const range of ranges)
      for (let { from } = range; from < range.to;) {
        const { cause, to: end } = this.findCause(range, from);
        while (from < end) {
          const to = this.findRootChange(range.publisher, from, end);
          yield this.explain({ ...range, from, to }, cause);
          from = to;
        }
      }
  }

  /** Undefined unless the publisher is a service. */
  private findRoot(publisher: SettledRange['publisher'], sequence: number): OutcomeRange['root'] {
    const { ancestry } = this.ledger.jobs;
    if (publisher === undefined || !ancestry.hasOutputs(publisher)) return undefined;
    const root = ancestry.findRoot({ publisher, sequence });
    return { prefix: `${root.publisher.name}-`, offset: root.sequence - sequence };
  }

  /** The first of the messages [from, to) whose root does not follow that of the one before; else `to`. */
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

  /** The cause of the messages [sequence, to). */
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
    if (job.carrier !== undefined) return { cause: this.causes.find(group, job.carrier), to };
    const run = this.causes.findRun(group, { publisher, sequence });
    return { cause: run.cause, to: Math.min(to, run.to) };
  }

  private explainRedelivery({ copies, sequence, mark }: Redelivery): Cause | undefined {
    const copy = copies.flags.get(sequence);
    const again = this.ledger.jobs.accounts.decisions.at(mark.decision ?? 0);
    const find = () =>
      findRedeliveryCause({ queue: copies.queue.name, timeUs: mark.timeUs, copy, again }, this.history);
    return getOrInsert(this.redeliveryCauses, `${mark.record} ${copy}`, find) ?? undefined;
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
    const shownUs = isHarmless ? lastRedeliveries?.at(-1)?.mark.timeUs : atUs;
    const reason = (group ?? job)?.reason ?? 'unroutable';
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
      at_s: shownUs === undefined ? null : shownUs / SECOND_US,
      deliveries,
      redeliveries,
      processed: job?.successes ?? 0,
      cause: cause?.kind ?? (isHarmless || reason === 'processed' || reason === 'lost' ? '' : reason),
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
