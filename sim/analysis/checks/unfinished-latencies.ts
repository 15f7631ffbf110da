/**
 * Computes latencies for the checks. The metrics of a result only cover what finished. Here, a message or a call that
 * never finished, or that timed out, takes infinitely long, so it can break a limit.
 */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../time.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import { wantsConfirms } from '../facts/messages/availability.ts';
import { LatencyHistogram } from '../facts/messages/latency-histogram.ts';
import { classifyGroup, type JobOutcome } from '../result/job-outcomes.ts';
import type { JobGroup } from '../result/work.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import type { MetricSet } from './expect-metrics.ts';
import { isMeantToBeParked } from './named-damage.ts';

/** Messages that were sent and never processed. One that was never sent, or that the broker refused, has no latency. */
const UNPROCESSED: ReadonlySet<JobOutcome | null> = new Set([
  'lost',
  'dropped',
  'stuck',
  'circling',
  'parked',
  'unconfirmed',
  'blocked',
  'timed out',
  'failed calls',
]);

interface LatencySample {
  readonly finished: LatencyHistogram;
  /** The number of messages or calls in all. */
  readonly total: number;
  readonly unfinished: number;
}

/** Each method returns only the metrics that unfinished messages change. */
export class UnfinishedLatencies {
  private readonly open: readonly JobGroup[];
  private readonly byQueue: ReadonlyMap<string, readonly JobGroup[]>;
  private readonly byConsumer: ReadonlyMap<string, readonly JobGroup[]>;
  private readonly byPublisher: ReadonlyMap<string, readonly JobGroup[]>;

  constructor(
    private readonly metrics: LedgerMetrics,
    private readonly durationUs: number,
  ) {
    this.open = metrics.work.groups.filter(
      (group) =>
        group.reason === 'draining' ||
        (UNPROCESSED.has(classifyGroup(group, metrics.messages)) && !isMeantToBeParked(group)),
    );
    this.byQueue = indexGroups(this.open, ({ queue }) => [queue]);
    this.byConsumer = indexGroups(this.open, ({ consumers }) => consumers);
    this.byPublisher = indexGroups(this.open, ({ publishers }) => publishers);
  }

  measureRun(): MetricSet {
    const { latencies, clientLatencies } = this.metrics;
    return {
      ...this.measureEndToEnd(latencies.endToEnd, this.open),
      ...this.measureConfirms(latencies.confirm, [...clientLatencies.keys()]),
    };
  }

  measureQueue(name: string): MetricSet {
    return this.measureEndToEnd(this.metrics.ages.get(name)!.processed, this.byQueue.get(name) ?? []);
  }

  measureClient(name: string): MetricSet {
    const clientLatencies = this.metrics.clientLatencies.get(name);
    if (clientLatencies === undefined) return {};
    const index = isPublisher(clientLatencies.workload) ? this.byPublisher : this.byConsumer;
    return {
      ...this.measureEndToEnd(clientLatencies.endToEnd, this.findGroups(index, name)),
      ...this.measureConfirms(clientLatencies.confirm, [name]),
      ...this.measureCalls(name),
    };
  }

  private findGroups(index: ReadonlyMap<string, readonly JobGroup[]>, client: string): readonly JobGroup[] {
    return index.get(client) ?? index.get(this.metrics.clientLatencies.get(client)!.workload.name) ?? [];
  }

  /** A backlog that drains counts with the time that its oldest message has waited, and that it would still need. */
  private measureEndToEnd(processed: LatencyHistogram, groups: readonly JobGroup[]): MetricSet {
    // Without any consumer there is nothing to measure, and an unmeasured latency meets no limit either.
    if (groups.length === 0 || Object.keys(this.metrics.work.by_consumer).length === 0) return {};
    const finished = new LatencyHistogram();
    finished.include(processed);
    const drainedUs = this.durationUs + this.metrics.work.time_to_drain * SECOND_US;
    for (const { from, jobs } of groups.filter(isDraining))
      finished.add(Math.max(0, Math.round(drainedUs - from * SECOND_US)), jobs);
    const unfinished = sumJobs(groups.filter((group) => !isDraining(group)));
    const latencies = { finished, unfinished, total: finished.count + unfinished };
    return {
      end_to_end_latency_p50: findPercentile(latencies, 0.5),
      end_to_end_latency_p99: findPercentile(latencies, 0.99),
      end_to_end_latency_max: unfinished > 0 ? Infinity : finished.maxUs / SECOND_US,
    };
  }

  private measureConfirms(finished: LatencyHistogram, clients: readonly string[]): MetricSet {
    const { byWorkload, clientLatencies } = this.metrics;
    let total = 0;
    let unfinished = 0;
    for (const name of clients.filter((each) => wantsConfirms(clientLatencies.get(each)!.workload))) {
      const { published, confirmed, confirm_timeouts: timeouts } = byWorkload.get(name)!;
      const inFlight = this.findGroups(this.byPublisher, name).filter(
        (group) => isDraining(group) && !group.confirmed,
      );
      total += published;
      unfinished += Math.min(published, Math.max(published - confirmed - sumJobs(inFlight), timeouts));
    }
    if (unfinished === 0) return {};
    const latencies = { finished, unfinished, total: Math.max(total, finished.count) };
    return {
      confirm_latency_p50: findPercentile(latencies, 0.5),
      confirm_latency_p99: findPercentile(latencies, 0.99),
    };
  }

  private measureCalls(client: string): MetricSet {
    const finished = this.metrics.callLatencies.get(client);
    if (finished === undefined) return {};
    const { calls_timed_out: timedOut, calls_failed: failed } = this.metrics.byWorkload.get(client)!;
    // A call without a timeout waits for its reply to the end.
    const waiting = this.findGroups(this.byPublisher, client).filter(
      (group) => group.state !== 'refused' && !isDraining(group),
    );
    const unfinished = timedOut! + failed! + sumJobs(waiting);
    const latencies = { finished, unfinished, total: finished.count + unfinished };
    return {
      call_latency_p50: findPercentile(latencies, 0.5),
      call_latency_p99: findPercentile(latencies, 0.99),
    };
  }
}

/** Returns a percentile of the latency in seconds, or Infinity if it falls among the unfinished messages. */
function findPercentile({ finished, total, unfinished }: LatencySample, share: number): number | null {
  const rank = Math.ceil(share * total);
  if (rank > total - unfinished) return Infinity;
  const us = finished.percentileUs((rank - 0.5) / finished.count);
  return us === null ? null : us / SECOND_US;
}

function indexGroups(
  groups: readonly JobGroup[],
  listNames: (group: JobGroup) => readonly string[],
): ReadonlyMap<string, readonly JobGroup[]> {
  const index = new Map<string, JobGroup[]>();
  for (const group of groups)
    for (const name of listNames(group)) getOrInsert(index, name, () => []).push(group);
  return index;
}

function isDraining({ reason }: JobGroup): boolean {
  return reason === 'draining';
}

function sumJobs(groups: readonly JobGroup[]): number {
  return groups.reduce((sum, { jobs }) => sum + jobs, 0);
}
