/**
 * Accounts of the messages that the delayed message plugin holds. Such a message becomes a copy when it is due. One
 * that never is gets a copy for each queue that it was meant for, so that every subscriber counts it. The copy's last
 * decision says what became of it.
 */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import * as records from '../../../world/records/delays.ts';
import type { HeardRecord } from '../../../world/records/record.ts';
import type { History } from '../cluster/history.ts';
import type { Accounts, CopyAccount } from './accounts.ts';
import type { DecisionKind } from './decisions.ts';
import { hasFlag } from './flags.ts';
import { CopyFlag, IdFlag } from './message-flags.ts';

type DelayRecord = HeardRecord<'message queue node exchange rule'>;

/** Subscribe after `watchPublishing`. */
export function watchDelays(journal: Journal, accounts: Accounts, history: History): void {
  const decide = (kind: DecisionKind, record: DelayRecord, because: RecordNumber): number => {
    const { timeUs, node, queue, rule, exchange } = record;
    return accounts.decisions.add(kind, { timeUs, node, queue, rule, because, details: { exchange } });
  };

  const addUnroutedCopy = (kind: DecisionKind, record: DelayRecord, because: RecordNumber): void => {
    const { sequence, queue } = record;
    const publisher = accounts.publisher(record.publisher, sequence, kind);
    if (journal.text(queue) === '') return publisher.ends.set(sequence, decide(kind, record, because));
    const copies = accounts.routedTo(publisher, queue);
    if (copies.flags.get(sequence) === 0) {
      copies.flags.set(sequence, CopyFlag.routed);
      copies.routedCopies += 1;
      copies.queue.counts.published += 1;
    }
    // The loss of one instance is none while a node still holds another.
    const endDecision = accounts.decisions.at(copies.endDecisions.get(sequence));
    if (!hasArrived(copies, sequence) && endDecision?.kind !== 'delay_pending')
      copies.endDecisions.set(sequence, decide(kind, record, because));
  };

  journal.on(records.delayBegan, ({ publisher, sequence }) => {
    const { ids } = accounts.publisher(publisher, sequence, 'delay_began');
    ids.set(sequence, ids.get(sequence) | IdFlag.delayed);
  });

  journal.on(records.delayEnded, (record) => {
    const { publisher, sequence, queue } = record;
    const copies = accounts.copies(publisher, sequence, queue, 'delay_ended');
    copies.queue.hasDelayedMessages = true;
    if (!hasArrived(copies, sequence))
      copies.endDecisions.set(sequence, decide('delay_ended', record, history.queues.findGoneRecord(queue)));
  });

  journal.on(records.delayRepeated, ({ timeUs, publisher, sequence, queue, node, rule, because }) => {
    const { flags, returnDecisions } = accounts.copies(publisher, sequence, queue, 'delay_repeated');
    flags.set(sequence, flags.get(sequence) | CopyFlag.requeued);
    returnDecisions.set(
      sequence,
      accounts.decisions.add('sent_again', { timeUs, node, queue, rule, because }),
    );
  });

  journal.on(records.delayLost, (record) => addUnroutedCopy('delay_lost', record, record.because));
  journal.on(records.delayStranded, (record) => addUnroutedCopy('delay_stranded', record, record.because));
  journal.on(records.delayPending, (record) => addUnroutedCopy('delay_pending', record, NO_RECORD));
}

/** True if the queue has stored an instance of the message, and has not passed it on as a dead letter. */
function hasArrived({ flags }: CopyAccount, sequence: number): boolean {
  const copyFlags = flags.get(sequence);
  return hasFlag(copyFlags, CopyFlag.stored) && !hasFlag(copyFlags, CopyFlag.passedOn);
}
