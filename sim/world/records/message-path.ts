/**
 * Writes the records that every message gets on its way from publisher to consumer. They are most of a journal, so
 * these functions pass slots by position. No other code does: it calls `journal.record`, which looks fields up by name.
 */
import type { Journal } from '../../kernel/journal.ts';
import type { PlainNumber, RecordedMessage, TextId } from '../../kernel/record-values.ts';
import * as records from './messages.ts';
import type { CopyArrival, CopyRole, CopyStage } from './messages.ts';
import type { ClientId, NodeId, QueueId } from './names.ts';
import { SECOND_US } from '../../time.ts';
import { autoAckedWritten, workLate, workStarted } from './announcements.ts';
import type { DueTime } from './due-time.ts';

export function recordPublished(
  journal: Journal,
  client: ClientId,
  sequence: PlainNumber,
  node: NodeId,
  attempt: PlainNumber,
): void {
  journal['writeSlots'](records.published, client, client, sequence, attempt, node);
}

export function recordRouted(
  journal: Journal,
  { publisher, sequence }: RecordedMessage,
  queue: QueueId,
  node: NodeId,
): void {
  journal['writeSlots'](records.routed, publisher, sequence, queue, node);
}

export function recordDelegated(
  journal: Journal,
  { publisher, sequence }: RecordedMessage,
  delegate: PlainNumber,
  node: NodeId,
  receivers: PlainNumber,
): void {
  journal['writeSlots'](records.delegated, publisher, sequence, node, delegate, receivers);
}

export function recordCopyStored(
  journal: Journal,
  { publisher, sequence }: RecordedMessage,
  queue: QueueId,
  node: NodeId,
  role: TextId<CopyRole>,
  how: TextId<CopyArrival>,
  stage: TextId<CopyStage>,
): void {
  journal['writeSlots'](records.copyStored, publisher, sequence, queue, node, role, how, stage);
}

export function recordCopyConfirmed(
  journal: Journal,
  { publisher, sequence }: RecordedMessage,
  queue: QueueId,
  node: NodeId,
  role: TextId<CopyRole>,
): void {
  journal['writeSlots'](records.copyConfirmed, publisher, sequence, queue, node, role);
}

export function recordConfirmed(
  journal: Journal,
  client: ClientId,
  sequence: PlainNumber,
  node: NodeId,
): void {
  journal['writeSlots'](records.confirmed, client, client, sequence, node);
}

export function recordCopyTaken(
  journal: Journal,
  { publisher, sequence }: RecordedMessage,
  queue: QueueId,
  node: NodeId,
  redelivered: boolean,
  autoAck: boolean,
): void {
  journal['writeSlots'](
    records.copyTaken,
    publisher,
    sequence,
    queue,
    node,
    redelivered ? 1 : 0,
    autoAck ? 1 : 0,
  );
}

export function recordDelivered(
  journal: Journal,
  client: ClientId,
  { publisher, sequence }: RecordedMessage,
  queue: QueueId,
  node: NodeId,
  redelivered: boolean,
): void {
  journal['writeSlots'](records.delivered, client, publisher, sequence, queue, node, redelivered ? 1 : 0);
}

export function announceAutoAckedWritten(
  journal: Journal,
  { publisher, sequence }: RecordedMessage,
  queue: QueueId,
): void {
  journal['announceSlots'](autoAckedWritten, publisher, sequence, queue);
}

export function announceWorkStarted(
  { journal, nowUs }: { readonly journal: Journal; readonly nowUs: number },
  client: ClientId,
  { publisher, sequence, due }: RecordedMessage & { readonly due: DueTime | null },
  queue: QueueId,
  backlogUs: number,
): void {
  const elapsedUs = due === null ? -1 : Math.max(0, nowUs - due.atUs);
  journal['announceSlots'](
    workStarted,
    client,
    publisher,
    sequence,
    queue,
    elapsedUs,
    due?.delayUs ?? -1,
    backlogUs,
  );
}

export function announceIfLate(
  { journal, nowUs }: { readonly journal: Journal; readonly nowUs: number },
  client: ClientId,
  { publisher, sequence, due }: RecordedMessage & { readonly due: DueTime | null },
  queue: QueueId,
  startedUs: number,
): void {
  const lateUs = due === null ? -1 : startedUs - due.firstUs;
  if (due === null || lateUs >= SECOND_US)
    journal['announceSlots'](workLate, client, publisher, sequence, queue, nowUs - startedUs, lateUs);
}

/** Takes the place of `recordAcked` for each message of a consumer that acknowledges automatically. */
export function recordWorked(
  journal: Journal,
  client: ClientId,
  { publisher, sequence }: RecordedMessage,
  queue: QueueId,
): void {
  journal['writeSlots'](records.worked, client, publisher, sequence, queue);
}

export function recordAcked(
  journal: Journal,
  client: ClientId,
  { publisher, sequence }: RecordedMessage,
  queue: QueueId,
): void {
  journal['writeSlots'](records.acked, client, publisher, sequence, queue);
}

export function recordCopyFinished(
  journal: Journal,
  { publisher, sequence }: RecordedMessage,
  queue: QueueId,
  node: NodeId,
): void {
  journal['writeSlots'](records.copyFinished, publisher, sequence, queue, node);
}
