/** Follows the records of the messages in a group of jobs: how they failed, and how they left their queue. */
import type { RecordType } from '../../../kernel/journal.ts';
import { failureHandled, type FailureOutcome, handlerFailed } from '../../../world/records/applications.ts';
import { deadLetterCycle } from '../../../world/records/cluster.ts';
import * as messages from '../../../world/records/messages.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord, RecordTexts } from '../../facts/cluster/record-log.ts';
import type { MessageSet } from '../../facts/cluster/message-set.ts';
import { listOwnRecords } from '../evidence/own-records.ts';
import type { JobGroup } from '../../result/work.ts';
import type { RecordSequel } from '../evidence/explanation-source.ts';
import { type Explanation, getCauses } from '../evidence/explanation.ts';
import { SECOND_US } from '../../../time.ts';
import { explainRecord } from '../waits/resolve-reason.ts';
import { findWorkloadName } from '../../result/client-names.ts';

export class JobRecords {
  private readonly isOfConsumers: (fields: RecordTexts) => boolean;

  /** `affected` has the messages of the group, if they are known. */
  constructor(
    private readonly history: History,
    private readonly group: JobGroup,
    private readonly affected: MessageSet | undefined,
  ) {
    this.isOfConsumers = group.consumers.length === 0 ? () => true : matchWorkloads(group.consumers);
  }

  /**
   * Explains the rejection of the messages. A consumer with an error queue only rejects a message without requeueing if
   * it cannot store it there.
   */
  traceRejection(): Explanation | null {
    const { consumers, from } = this.group;
    const rejection = this.find([messages.rejectSent], matchWorkloads(consumers));
    const isUnstored = rejection?.settings.some(({ key }) => key === 'error_queue_needs_dependency');
    if (isUnstored !== true) return this.endWith(this.findDiscard());
    const end = this.endWith(this.findDiscard(), { kind: 'unstored', consumers });
    // The end is not dated before the group, because the record also counts rejections before a retry.
    return end && { ...end, timeUs: Math.max(end.timeUs, Math.round(from * SECOND_US)) };
  }

  traceRetries(): Explanation | null {
    const { queue } = this.group;
    const record = this.findFailure(['uncounted', 'retried', 'republished']) ?? this.findRequeue();
    const returningLetter = this.find([messages.deadLetterRouted], (fields) => fields['queue'] === queue);
    if (record?.type !== messages.rejectSent || returningLetter === undefined) return this.endWith(record);
    const { from } = this.history.records.read(returningLetter, messages.deadLetterRouted);
    const away = this.find(
      [messages.deadLetterRouted],
      (fields) => fields['queue'] === from && fields['from'] === queue,
    );
    return this.endWith(record, away && { kind: 'dead_lettered_back', from, queue });
  }

  tracePurge(cause: LoggedRecord | undefined): Explanation | null {
    const { queue } = this.group;
    const discard = this.findDiscard();
    const isDeleted = discard && this.history.queue(queue).findDeletionAt(discard.timeUs);
    const end = this.endWith(discard, isDeleted ? { kind: 'deleted_with_queue', queue } : undefined);
    return end && cause ? { ...end, causes: [cause] } : end;
  }

  /** The dead letters left their queue for one reason, and found no other queue for another. */
  traceUnroutedLetters(): Explanation | null {
    const unrouted = this.find([messages.deadLetterUnrouted], ({ from }) => from === this.group.queue);
    const discard = this.findDiscard();
    if (unrouted === undefined || discard === undefined) return this.endWith(discard);
    return { ...this.endWith(unrouted)!, causes: [discard, ...unrouted.causes] };
  }

  /** A cycle begins where the messages left the queue to which they cannot return. */
  traceCycle(): Explanation | null {
    const cycle =
      this.find([deadLetterCycle], ({ kept, from }) => kept === '0' && from === this.group.queue) ??
      this.find([deadLetterCycle], ({ kept }) => kept === '0');
    if (cycle === undefined) return null;
    const end = this.endWith(cycle)!;
    const { queue } = this.history.records.read(cycle, deadLetterCycle);
    // A rejection anywhere on the way would have let the messages pass.
    const departure = this.find(
      [messages.copyEnded],
      (fields) => fields['queue'] === queue && fields['reason'] !== 'rejected',
      cycle.untilUs,
    );
    return departure === undefined ? end : { ...end, causes: [departure, ...getCauses(end)] };
  }

  /** A series of records that began before a fault also counts other messages, such as poison ones. */
  dateBy(end: Explanation | null): Explanation | null {
    if (end === null) return null;
    const fromUs = Math.round(this.group.from * SECOND_US);
    const followsStep = this.history.steps.all.some(({ timeUs }) => end.timeUs < timeUs && timeUs <= fromUs);
    return followsStep ? { ...end, timeUs: fromUs } : end;
  }

  endWith(record: LoggedRecord | undefined, sequel?: RecordSequel): Explanation | null {
    return record === undefined ? null : explainRecord(this.history, record, sequel);
  }

  findDiscard(): LoggedRecord | undefined {
    const { queue, reason } = this.group;
    const find = (isMeant: (fields: RecordTexts) => boolean): LoggedRecord | undefined =>
      this.find([messages.copyEnded], (fields) => fields['queue'] === queue && isMeant(fields));
    return find(({ how }) => how === reason) ?? find(() => true);
  }

  /** `outcomes` are the ways of handling a failure that end like the jobs, the most telling first. */
  findFailure(outcomes: readonly FailureOutcome[] = []): LoggedRecord | undefined {
    const handled = outcomes.map((outcome) => this.findHandling(outcome));
    return (
      handled.find((record) => record !== undefined) ??
      this.find([messages.rejectSent], this.isOfConsumers) ??
      this.find([handlerFailed], this.isOfConsumers)
    );
  }

  findHandling(outcome: FailureOutcome): LoggedRecord | undefined {
    return this.find(
      [failureHandled],
      (fields) => fields['outcome'] === outcome && this.isOfConsumers(fields),
    );
  }

  findRequeue(): LoggedRecord | undefined {
    return this.find([messages.copyRequeued], ({ queue }) => queue === this.group.queue);
  }

  /** The record by which these dead letters left their queue. */
  findDeadLettering(): LoggedRecord | undefined {
    const routed = this.find([messages.deadLetterRouted], ({ queue }) => queue === this.group.queue);
    if (routed === undefined) return undefined;
    const { from, reason } = this.history.records.read(routed, messages.deadLetterRouted);
    return this.find(
      [messages.deadLetterKept, messages.copyEnded],
      (fields) => fields['queue'] === from && fields['reason'] === reason,
    );
  }

  /** Returns the matching series of records that has most of the group's messages. */
  find(
    types: readonly RecordType[],
    isMeant: (fields: RecordTexts) => boolean,
    untilUs?: number,
  ): LoggedRecord | undefined {
    return listOwnRecords(this.history.records, this.affected, { types, isMeant, untilUs })[0];
  }
}

/** Selects the records of these workloads and their instances. */
export function matchWorkloads(names: readonly string[]): (fields: RecordTexts) => boolean {
  return ({ workload = '' }) => names.includes(workload) || names.includes(findWorkloadName(workload));
}
