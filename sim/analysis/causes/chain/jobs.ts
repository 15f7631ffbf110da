/**
 * Finds the last event in the causal chain of jobs (one per message and subscriber) that were not processed exactly
 * once.
 */
import { getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import type { Workload } from '../../../scenario/model.ts';
import { callTimedOut } from '../../../world/records/applications.ts';
import * as messages from '../../../world/records/messages.ts';
import { findBinEndUs } from '../../facts/jobs/publish-clock.ts';
import type { LineageBreak } from '../../facts/jobs/lineage.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import type { Span } from '../../facts/cluster/spans.ts';
import type { MessageSet } from '../../facts/cluster/message-set.ts';
import { listOwnRecords } from '../evidence/own-records.ts';
import type { JobGroup, JobReason } from '../../result/work.ts';
import { type Explanation, listEntryRecords } from '../evidence/explanation.ts';
import { findRecords } from '../evidence/trace.ts';
import { type ConfirmLatencyLookup, explainConfirmWindow } from './confirm-window.ts';
import { explainFailedCalls, explainLostReplies } from './lost-replies.ts';
import { createOrigin, listKeys } from './conclusions.ts';
import type { HoldUpTracer, PublisherLeads } from './hold-ups.ts';
import { JobRecords, matchWorkloads } from './job-records.ts';
import { explainMissingRoute } from './unrouted-jobs.ts';
import { SECOND_US } from '../../../time.ts';
import { DEAD_LETTER_PROBE, isCaller, isSubscriber } from '../../../scenario/workload-roles.ts';
import { conclude } from '../evidence/chain-finding.ts';

/** Jobs with these reasons take their cause from the ledger, which says more than their own records. */
export const DECIDED_BY_LEDGER: ReadonlySet<JobReason> = new Set([
  'lost',
  'unroutable',
  'dead_letter_unroutable',
  'skipped',
  'unreachable',
  'stalled',
  'processed',
  'nacked',
  'returned',
  'unconfirmed',
]);

/** What the accounts of the jobs know about their cause. */
export interface JobLeads extends PublisherLeads {
  /** The record that the ends of most of them name. */
  readonly cause?: LoggedRecord | undefined;
  /** The messages of the jobs, if they are known. */
  readonly affected?: MessageSet | undefined;
  /** For unroutable jobs: when the last of their messages was published; -1 if that is not known. */
  readonly lastSentUs?: number | undefined;
  readonly lineageBreak?: LineageBreak | undefined;
  /** True if their queue redelivers its backlog only because the consumers take so long to work it off. */
  readonly isOnlySlow?: boolean | undefined;
}

export class JobTracer {
  constructor(
    private readonly history: History,
    private readonly holdUps: HoldUpTracer,
    private readonly workloads: readonly Workload[],
    private readonly endUs: number,
    private readonly findConfirmSeconds: ConfirmLatencyLookup,
  ) {}

  /** Explains what finally happened to the jobs, which ends their chain. Null if the journal has nothing about them. */
  findEnd(group: JobGroup, leads: JobLeads): Explanation | null {
    const end = this.traceReason(group, leads);
    return end && { ...end, affected: leads.affected };
  }

  private traceReason(group: JobGroup, leads: JobLeads): Explanation | null {
    const { cause, affected, targets } = leads;
    const { holdUps } = this;
    const records = new JobRecords(this.history, group, affected);
    const { reason, queue, consumers, publishers } = group;

    const fromUs = Math.round(group.from * SECOND_US) - 1;
    switch (reason) {
      case 'expired':
      case 'dropped_by_limit':
        return records.endWith(records.findDiscard());
      case 'dropped_by_delivery_limit':
        return records.dateBy(records.endWith(records.findDiscard()));
      case 'rejected':
        return records.dateBy(records.traceRejection());
      case 'purged':
        return records.tracePurge(cause);
      case 'dead_letter_unroutable':
        return records.traceUnroutedLetters();
      case 'lost':
        return cause === undefined ? this.findDeletion(group) : this.explainLostPrefetch(group, cause);
      case 'dead_letter_cycle':
        return records.traceCycle();
      case 'set_aside':
        return records.dateBy(
          records.endWith(records.findDeadLettering() ?? records.findFailure(['set_aside', 'republished'])),
        );
      case 'misrouted':
        return records.endWith(records.findFailure(['retried', 'set_aside']));
      case 'discarded':
        return (
          records.endWith(records.findHandling('dropped')) ??
          this.findSkippedRedeliveries(group, affected) ??
          records.endWith(records.findFailure())
        );
      case 'skipped':
        if (this.isReadByLinkOnly(group)) return this.explainJumpOfLink(group, cause);
        return cause === undefined ? null : this.explainAbandonedDeliveries(group, cause);
      case 'circling':
        return records.traceRetries();
      case 'processed':
        return records.endWith(records.findRequeue() ?? records.findFailure());
      case 'no_consumer':
        return explainUnconsumed(group);
      case 'unroutable':
      case 'returned':
        return explainMissingRoute(this.history, group, leads.lastSentUs);
      case 'unattended':
        return createOrigin(group, conclude('stoppedConsumers', consumers), {
          written: listKeys(consumers, ['stop']),
        });
      case 'delayed':
        return createOrigin(group, conclude('heldUntilTtl', queue), {
          written: listKeys([queue], ['x-message-ttl'], 'queue'),
        });
      case 'growing':
        return holdUps.pace.explain(group);
      case 'draining':
        if (leads.isOnlySlow) return holdUps.pace.explain(group);
        return (
          holdUps.findHoldUp(consumers, queue, 'relief', fromUs, this.endUs) ?? holdUps.pace.explain(group)
        );
      case 'stalled':
        return (
          holdUps.findHoldUp(consumers, queue, 'relief', this.endUs - 1, this.endUs) ??
          this.findUnacknowledged(group) ??
          this.findLinkHoldUp(queue) ??
          this.findIncompleteBatch(group)
        );
      case 'nacked':
        return records.endWith(
          records.find([messages.publishRefused], (fields) => fields['queue'] === queue) ??
            records.find([messages.nacked], matchWorkloads(publishers)),
        );
      case 'timed_out':
        return this.findTimeout(publishers, records, leads.episode);
      case 'unsent':
        return (
          holdUps.findUnsent(group, leads) ??
          explainConfirmWindow(group, this.workloads, this.findConfirmSeconds) ??
          this.blameServers(publishers, fromUs + 1, true)
        );
      case 'call_failed':
        return (
          explainFailedCalls(this.history, this.findWorkloads(publishers), fromUs) ??
          holdUps.findHoldUp(publishers, queue, 'episode', fromUs, this.endUs, { targets })
        );
      case 'blocked':
      case 'unconfirmed':
      case 'no_reply':
        return holdUps.findHoldUp(publishers, queue, 'episode', fromUs, this.endUs, { targets });
      default:
        return null;
    }
  }

  /** Returns the explanation that a publisher republished messages, or null if none did. */
  findRepublishing(): Explanation | null {
    const [record, another] = this.history.records.listSeries(messages.publishRepeated);
    if (record === undefined) return null;
    const names = this.workloads.flatMap((each) =>
      'republishUnconfirmed' in each && each.republishUnconfirmed ? each.name : [],
    );

    const finding = conclude('republished', names);
    const subject = {
      reason: 'unconfirmed',
      queue: names[0] ?? '',
      from: record.timeUs / SECOND_US,
    } as const;
    const causes = another === undefined ? record.causes : [];
    return createOrigin(subject, finding, { written: listKeys(names, ['republish_unconfirmed']), causes });
  }

  private findDeletion(group: JobGroup): Explanation | null {
    const deletion = this.history.queue(group.queue).findDeletionAt(group.from * SECOND_US);
    if (deletion === undefined) return null;
    const finding = conclude('deletedOnArrival', group.queue);
    return createOrigin(group, finding, { causes: findRecords(this.history, deletion.number) });
  }

  /** The ledger counts these messages as delivered, so it has no cause for them. */
  private explainLostPrefetch(group: JobGroup, cause: LoggedRecord): Explanation {
    const { queue, consumers, publishers } = group;
    const finding = conclude('lostPrefetch', consumers, queue);
    return createOrigin(group, finding, {
      written: [...listKeys(publishers, ['persistent']), ...listKeys(consumers, ['ack'])],
      causes: [cause],
    });
  }

  /** A stream redelivers nothing, so what a consumer had received but not processed goes with its connection. */
  private explainAbandonedDeliveries(group: JobGroup, cause: LoggedRecord): Explanation {
    const { queue, consumers } = group;
    const finding = conclude('abandonedDeliveries', consumers, queue);
    const written = listKeys(consumers, ['track_offset', 'offset', 'arguments.x-stream-offset']);
    return createOrigin(group, finding, { written, causes: [cause] });
  }

  /** True if the consumers of the jobs get them through a shovel or a federation link. */
  private isReadByLinkOnly({ queue, consumers }: JobGroup): boolean {
    const isReadDirectly = this.findWorkloads(consumers).some((each) =>
      getWorkloadQueues(each).includes(queue),
    );
    return this.history.queue(queue).link !== null && !isReadDirectly;
  }

  private explainJumpOfLink(group: JobGroup, cause: LoggedRecord | undefined): Explanation {
    const link = this.history.queue(group.queue).link!;
    const finding = conclude('linkJumped', link, group.queue, cause !== undefined);
    return createOrigin(group, finding, { causes: cause ? [cause] : [] });
  }

  private findSkippedRedeliveries(group: JobGroup, affected: MessageSet | undefined): Explanation | null {
    const { queue, consumers } = group;
    const skipper = this.workloads.find(
      (each) => consumers.includes(each.name) && 'skipsRedelivered' in each && each.skipsRedelivered,
    );
    if (skipper === undefined) return null;
    const requeues = listOwnRecords(this.history.records, affected, {
      types: [messages.copyRequeued],
      isMeant: (fields) => fields['queue'] === queue,
    });
    const finding = conclude(
      'skipsRedelivered',
      skipper.name,
      requeues.map(({ timeUs, untilUs }) => ({ fromUs: timeUs, untilUs })),
    );
    // Without a requeue, the last promotion is the cause, because a new leader also sets the redelivered flag.
    const promotion = this.history
      .queue(queue)
      .promotions.findLast(({ timeUs }) => timeUs <= findBinEndUs(group.from * SECOND_US));
    const flagged = requeues[0] ?? findRecords(this.history, promotion?.number)[0];
    return createOrigin(group, finding, {
      written: listKeys([skipper.name], ['dedupe']),
      causes: flagged ? [flagged] : [],
    });
  }

  private findWorkloads(names: readonly string[]): readonly Workload[] {
    return this.workloads.filter(({ name }) => names.includes(name));
  }

  /** Consumers behind a shovel or federation link get nothing while that link is down. */
  private findLinkHoldUp(queue: string): Explanation | null {
    if (this.history.queue(queue).link === null) return null;
    return this.holdUps.findHoldUp([], queue, 'relief', this.endUs - 1, this.endUs);
  }

  /** Explains jobs that a consumer holds and never acknowledges. Without a prefetch limit, it records no wait. */
  private findUnacknowledged(group: JobGroup): Explanation | null {
    const holder = this.workloads.find(
      (workload) => group.consumers.includes(workload.name) && 'ack' in workload && workload.ack === 'never',
    );
    if (holder === undefined) return null;
    return createOrigin(group, conclude('neverAcknowledges', holder.name), {
      written: listKeys([holder.name], ['ack']),
    });
  }

  /** Without a timeout, each instance of a consumer keeps the messages that do not fill a batch. */
  private findIncompleteBatch(group: JobGroup): Explanation | null {
    const holder = this.findWorkloads(group.consumers)
      .filter(isSubscriber)
      .filter((each) => getWorkloadQueues(each).includes(group.queue))
      .find(({ batch, count }) => batch?.timeoutUs === null && group.jobs <= (batch.size - 1) * count);
    if (holder === undefined) return null;
    return {
      ...createOrigin(group, conclude('incompleteBatch', holder.name)),
      defaults: [{ scope: 'workload', subject: holder.name, key: 'batch.timeout', value: 'never' }],
    };
  }

  /** A caller knows its timeout, but not why the reply was late. `episode` is when the calls in question were made. */
  private findTimeout(callers: readonly string[], records: JobRecords, episode?: Span): Explanation | null {
    const record = records.find([callTimedOut], matchWorkloads(callers));
    if (record === undefined) return null;
    const timeoutUs = Math.max(
      0,
      ...this.findWorkloads(callers).map((each) => (isCaller(each) && each.timeoutUs) || 0),
    );
    const timeUs = episode ? episode.fromUs + timeoutUs : record.timeUs;
    const { fromUs, untilUs } = episode
      ? { fromUs: episode.fromUs, untilUs: Math.max(timeUs, episode.untilUs) }
      : { fromUs: timeUs - 1, untilUs: record.untilUs };
    const holdUp = this.holdUps.findHoldUp(callers, '', 'reply', fromUs, untilUs);
    const end = {
      ...records.endWith(record)!,
      timeUs,
      causes: listEntryRecords(holdUp),
      ...(holdUp?.isUnavailable && { condition: holdUp }),
      written: listKeys(
        callers.filter((name) => matchWorkloads([name])(this.history.records.read(record))),
        ['timeout'],
      ),
    };
    const unrouted = holdUp ? null : explainLostReplies(this.history, this.findWorkloads(callers), record);
    return this.blameServers(callers, record.timeUs, (holdUp ?? unrouted) !== null) ?? unrouted ?? end;
  }

  /** Servers that are slower than the timeout always fail. Overloaded ones count if nothing else does. */
  private blameServers(callers: readonly string[], timeUs: number, wasHeldUp: boolean): Explanation | null {
    const all = this.workloads.filter((each) => each.kind === 'rpc');
    const clients = all.filter(({ name }) => callers.includes(name));
    const servers = all
      .filter(({ role, queue }) => role === 'server' && clients.some((each) => each.queue === queue))
      .map(({ name, count, concurrency = 1, processingTime: time }) => ({
        name,
        shortestUs: time.kind === 'fixed' ? time.us : 0,
        perSecond:
          (count * (concurrency || Infinity) * SECOND_US) / (time.kind === 'fixed' ? time.us : time.medianUs),
      }));
    const timeoutUs = Math.max(...clients.map((each) => each.timeoutUs ?? Infinity));
    const areSlow = servers.every(({ shortestUs }) => shortestUs >= timeoutUs);
    const areOverloaded =
      clients.reduce((sum, { count, ratePerSecond }) => sum + count * (ratePerSecond ?? 0), 0) >
      servers.reduce((sum, { perSecond }) => sum + perSecond, 0);
    const queue = clients[0]?.queue;
    if (queue !== undefined && servers.length === 0 && this.workloads.every(isCaller))
      return createOrigin(
        { reason: 'timed_out', queue, from: timeUs / SECOND_US },
        conclude('noServer', queue),
      );
    if (servers.length === 0 || !(areSlow || (areOverloaded && !wasHeldUp))) return null;
    const names = servers.map(({ name }) => name);

    const subject = { reason: 'timed_out', queue: names[0]!, from: timeUs / SECOND_US } as const;
    return createOrigin(subject, conclude('slowServers', names, areSlow), {
      written: [...listKeys(names, ['processing_time']), ...listKeys(callers, ['timeout'])],
    });
  }
}

function explainUnconsumed(group: JobGroup): Explanation {
  const { queue, publishers } = group;
  const isTest = publishers.length > 0 && publishers.every((name) => name.startsWith(DEAD_LETTER_PROBE));
  return createOrigin(group, isTest ? conclude('testMessage', queue) : conclude('noConsumer', queue));
}
