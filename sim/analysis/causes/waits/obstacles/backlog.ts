/**
 * Infers causes that records cannot name. A queue that drops a message or fills its node knows its limit, but
 * not why nobody took the message. The cause is then whatever held up its consumers at the time.
 */
import type { Workload } from '../../../../scenario/model.ts';
import { getWorkloadClients } from '../../../../scenario/workload-clients.ts';
import { handlerFailed, redeliveryIgnored } from '../../../../world/records/applications.ts';
import {
  channelClosed,
  queueDeleted,
  replicaEnded,
  requestRefused,
} from '../../../../world/records/cluster.ts';
import * as messages from '../../../../world/records/messages.ts';
import { waitBegan } from '../../../../world/records/reasons.ts';
import { alarmCause, resourceExhausted } from '../../../../world/records/resources.ts';
import type { RecordType } from '../../../../kernel/journal.ts';
import type { RecordNumber } from '../../../../kernel/record-values.ts';
import type { Shortage } from '../../../facts/cluster/fact.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { MessageSet } from '../../../facts/cluster/message-set.ts';
import { listOwnRecords } from '../../evidence/own-records.ts';
import type { LoggedRecord, RecordTexts } from '../../../facts/cluster/record-log.ts';
import type { Span } from '../../../facts/cluster/spans.ts';
import type { Obstacles } from './obstacles.ts';
import { type Explanation, getCauses, listRecords, listEntryRecords } from '../../evidence/explanation.ts';
import { findRecords, listAncestors } from '../../evidence/trace.ts';
import { linkRequeued } from '../../../../world/records/links.ts';
import { clientDismissed } from '../../../../world/records/protocols.ts';

/** The reasons for a shortage in which consumers would have freed the space. */
const HELD_FOR_CONSUMERS: ReadonlySet<string> = new Set<Shortage['retained']>([
  'no_consumers',
  'slow_consumers',
  'unlimited_prefetch',
  'unacknowledged',
  'paging',
  'log_pinned',
]);

const DISCARDS: ReadonlySet<RecordType | null> = new Set([messages.copyEnded, messages.deadLetterKept]);

const UNUSED: ReadonlySet<string> = new Set(['expired', 'auto_delete', 'exclusive_owner_down']);

export class BacklogExplainer {
  private readonly extended = new Set<LoggedRecord>();

  constructor(
    private readonly history: History,
    private readonly obstacles: Obstacles,
    private readonly listConsumers: (queue: string, timeUs: number) => readonly Workload[],
  ) {}

  /** Infers causes for the records behind an explanation that have none. `affected` narrows the search. */
  extend(end: Pick<Explanation, 'record' | 'causes' | 'affected'>): void {
    for (const each of listAncestors(listRecords(end))) {
      if (this.extended.has(each)) continue;
      this.extended.add(each);
      // The search keeps to the affected messages that this record is about, or else to all of the record's messages.
      // The record behind a backlog is about other messages than the problem.
      const shared = end.affected && each.messages?.intersect(end.affected);
      const affected = shared?.size ? shared : each.messages;
      const found = each.causes.length === 0 ? this.findCauses(each, affected) : [];
      for (const cause of found) each.addInferred(cause);
      this.extend({ record: null, causes: found, affected });
    }
  }

  /** The rejections by the consumers of a queue, for messages that came back to it. */
  findRejections(queue: string): readonly LoggedRecord[] {
    const { records } = this.history;
    const returns = [messages.copyRequeued, messages.deadLetterRouted]
      .flatMap((type) => records.listSeries(type))
      .filter((record) => (records.read(record) as RecordTexts)['queue'] === queue);
    const affected = MessageSet.join(returns.map((record) => record.messages!));
    const rejections = this.findOwn(affected, [messages.rejectSent], queue, Infinity);
    return rejections.length > 0 ? rejections : this.findRejectedLetters(queue, affected);
  }

  /** Follows dead letters back to the queue whose consumers rejected them, since that may not be `target`. */
  private findRejectedLetters(target: string, affected: MessageSet): readonly LoggedRecord[] {
    const { records } = this.history;
    // The set grows while it is read.
    const queues = new Set([target]);
    for (const queue of queues) {
      const [routed] = this.findOwn(affected, [messages.deadLetterRouted], queue, Infinity);
      if (routed === undefined) break;
      const route = records.read(routed, messages.deadLetterRouted);
      if (route.reason === 'rejected')
        return this.findOwn(affected, [messages.deadLetterKept, messages.copyEnded], route.from, Infinity);
      queues.add(route.from);
    }
    return [];
  }

  /** The error that a consumer got, if the broker's refusal of one of its requests is the cause of this end. */
  findChannelError(queue: string, end: Explanation): readonly LoggedRecord[] {
    const refusals = getCauses(end).filter(({ type }) => type === requestRefused);
    const errors = this.listConsumers(queue, end.timeUs)
      .flatMap(getWorkloadClients)
      .flatMap(({ name }) => this.history.waits.list('client', name))
      .flatMap(({ record }) => record.causes)
      .filter(({ type, causes }) => type === channelClosed && causes.some((each) => refusals.includes(each)));
    return errors.slice(0, 1);
  }

  /** Why a queue had no consumer. One that shuts down gracefully unsubscribes before its downtime begins. */
  findAbsence(queue: string, timeUs: number): readonly LoggedRecord[] {
    const consumers = this.listConsumers(queue, timeUs);
    const moment = { fromUs: timeUs - 1, untilUs: timeUs };
    const waits = consumers.flatMap((each) => listEntryRecords(this.obstacles.explainOwn(each, moment)));
    if (waits.length > 0) return waits;
    return consumers
      .flatMap(getWorkloadClients)
      .flatMap(({ name }) => this.history.waits.list('client', name))
      .filter(({ kind, untilUs }) => kind === 'process_restart' && untilUs >= timeUs)
      .flatMap(({ record }) => record.causes.filter((cause) => cause.timeUs <= timeUs));
  }

  private findCauses(record: LoggedRecord, affected: MessageSet | undefined): readonly LoggedRecord[] {
    const { type, timeUs, untilUs } = record;
    const {
      queue = '',
      reason,
      retained = '',
      why,
      kind = '',
    }: RecordTexts = this.history.records.read(record);
    const period = { fromUs: timeUs - 1, untilUs };
    if (type === alarmCause || type === resourceExhausted) {
      if (retained === 'mirror_sync') return this.findSynchronisation(queue, timeUs);
      return HELD_FOR_CONSUMERS.has(retained) ? this.findHoldUp(queue, period) : [];
    }
    if (type === queueDeleted || type === replicaEnded)
      return UNUSED.has(why ?? kind) ? this.findAbsence(queue, timeUs) : [];
    if (type === clientDismissed && (reason === 'send_refused' || reason === 'transfer_refused'))
      return this.findOwn(undefined, [messages.publishRefused], queue, timeUs);
    if (type === linkRequeued) return this.findRefusals(queue, untilUs, affected);
    if (type === redeliveryIgnored) return this.findRedelivery(queue, timeUs);
    if (type === messages.rejectSent) return this.findFailures(record, affected);
    if (DISCARDS.has(type) && reason === 'rejected')
      return this.findOwn(affected, [messages.rejectSent], queue, untilUs);
    if (DISCARDS.has(type) && reason === 'delivery_limit') {
      const returns = this.findOwn(
        affected,
        [messages.rejectSent, linkRequeued, messages.copyRequeued],
        queue,
        untilUs,
      );
      // Without a requeue, the consumer's absence is the cause, but not the wait that only gives its length.
      return returns.length > 0
        ? returns
        : this.findAbsence(queue, timeUs).flatMap((each) => (each.type === waitBegan ? each.causes : [each]));
    }
    if (DISCARDS.has(type) || type === messages.publishRefused)
      return reason === 'purged' ? [] : this.findHoldUp(queue, period);
    const full = type === messages.publishDropped ? record.settings[0]?.subject : undefined;
    return full === undefined ? [] : this.findHoldUp(full, period);
  }

  /** A consumer rejects a message if its handler fails, and a service also if the broker nacks its output. */
  private findFailures(rejections: LoggedRecord, affected: MessageSet | undefined): readonly LoggedRecord[] {
    const { records } = this.history;
    const { queue, workload } = records.read(rejections, messages.rejectSent);
    const failures = this.findOwn(affected, [handlerFailed], queue, rejections.untilUs);
    if (failures.length > 0) return failures;
    const nacks = records
      .selectSeries(messages.nacked, { workload })
      .find(({ timeUs }) => timeUs === rejections.timeUs);
    if (nacks === undefined) return [];
    const [full, another] = [messages.publishRefused, messages.publishDropped]
      .flatMap((type) => records.listSeries(type))
      .filter(({ timeUs, settings }) => timeUs <= nacks.timeUs && settings[0]?.scope === 'queue');
    if (nacks.causes.length === 0 && another === undefined) nacks.addInferred(full ?? null);
    return [nacks];
  }

  /** The refusals of the full queues to which a link forwards from this one. */
  private findRefusals(
    source: string,
    untilUs: number,
    affected: MessageSet | undefined,
  ): readonly LoggedRecord[] {
    const { history } = this;
    const { records } = history;
    const targets = history.queues.all.filter(({ linkSources }) => linkSources.has(history.queue(source)));
    return targets.flatMap(({ name }) => [
      ...this.findOwn(affected, [messages.publishRefused], name, untilUs),
      ...records.listSeries(messages.publishDropped).filter(({ settings }) => settings[0]?.subject === name),
    ]);
  }

  /** What made the queue deliver messages again: a requeue, or else a new leader. */
  private findRedelivery(queue: string, timeUs: number): readonly LoggedRecord[] {
    const requeues = this.history.records.selectSeries(messages.copyRequeued, { queue });
    if (requeues.some((each) => each.timeUs <= timeUs))
      return this.findOwn(undefined, [messages.copyRequeued], queue, timeUs);
    const promotion = this.history.queue(queue).promotions.findLast((each) => each.timeUs <= timeUs);
    return findRecords(this.history, promotion?.number);
  }

  /** What kept the consumers of a queue from taking its messages. */
  findHoldUp(queue: string, period: Span): readonly LoggedRecord[] {
    const workloads = this.listConsumers(queue, period.fromUs);
    if (workloads.length === 0 && this.history.queue(queue).link === null) return [];
    const reason = this.obstacles.explain({ ...period, workloads, queue, wants: 'relief', isLasting: false });
    const found = [reason, ...(reason?.further ?? [])].flatMap(listEntryRecords);
    if (found.length > 0) return found;
    const facts = [...this.findDeadLink(queue, period.fromUs), ...this.findBurst(queue, period.fromUs)];
    return facts.flatMap(({ number }) => this.history.records.get(number) ?? []);
  }

  /** A link that dies with its node leaves no record, so the outage of the node stands for it. */
  private findDeadLink(queue: string, timeUs: number): readonly { readonly number: RecordNumber }[] {
    const { history } = this;
    const outages = history.links.placements
      .filter(({ link }) => link === history.queue(queue).link)
      .map(({ node }) => history.node(node).outages.at(timeUs));
    return outages.every(({ length }) => length > 0) ? outages.flat() : [];
  }

  /** A link that is back forwards its backlog at once. That is taken to last no longer than its outage did. */
  private findBurst(queue: string, timeUs: number): readonly { readonly number: RecordNumber }[] {
    return [...this.history.queue(queue).linkSources]
      .flatMap(({ link }) => (link === null ? [] : this.history.links.listOutages(link)))
      .filter(({ fromUs, untilUs }) => untilUs <= timeUs && timeUs - untilUs <= untilUs - fromUs)
      .map(({ end }) => end);
  }

  private findSynchronisation(queue: string, timeUs: number): readonly LoggedRecord[] {
    const sync = this.history.queue(queue).synchronisations.all.findLast(({ fromUs }) => fromUs <= timeUs);
    return findRecords(this.history, sync?.record);
  }

  /**
   * Finds the record about the affected messages in this queue, trying `types` in order. Returns one record at most.
   */
  private findOwn(
    affected: MessageSet | undefined,
    types: readonly RecordType[],
    queue: string,
    untilUs: number,
  ): readonly LoggedRecord[] {
    const isMeant = (fields: RecordTexts): boolean => fields['queue'] === queue;
    return types
      .flatMap((type) => listOwnRecords(this.history.records, affected, { types: [type], isMeant, untilUs }))
      .slice(0, 1);
  }
}
