/** Tracks which consumer has a message, from when the queue delivers it until the leader removes it. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import { handlerInterrupted } from '../../../world/records/applications.ts';
import { copyAddressed, copyRequeued } from '../../../world/records/messages.ts';
import type { Accounts, CopyAccount } from './accounts.ts';
import { hasFlag } from './flags.ts';
import { CopyFlag } from './message-flags.ts';
import type { History } from '../cluster/history.ts';

interface HandOut {
  /** With automatic acknowledgement: the two ends of the consumer's connection, as interned names. */
  readonly details?: { readonly consumerHost: number; readonly consumerNode: number };
  /** The record of what interrupted the handler of this very message. */
  readonly interruption?: RecordNumber;
}

export class HandOuts {
  private readonly open = new Map<CopyAccount, Map<number, HandOut>>();

  constructor(journal: Journal, accounts: Accounts, history: History) {
    journal.on(copyAddressed, ({ publisher, sequence, queue, host, node }) => {
      const copies = accounts.copies(publisher, sequence, queue, 'copy_addressed');
      this.keep(copies, sequence, { details: { consumerHost: host, consumerNode: node } });
    });
    journal.on(copyRequeued, ({ publisher, sequence, queue }) => {
      this.take(accounts.copies(publisher, sequence, queue, 'copy_requeued'), sequence);
    });
    // The cumulative ACK of STOMP can remove a message before or after its handler is interrupted (SP-4).
    journal.on(handlerInterrupted, ({ timeUs, workload, publisher, sequence, queue, because }) => {
      if (history.protocols.of(journal.text(workload))?.name !== 'stomp') return;
      const { decisions } = accounts;
      const copies = accounts.copies(publisher, sequence, queue, 'handler_interrupted');
      const end = decisions.at(copies.endDecisions.get(sequence));
      if (end?.kind === 'finished') {
        const node = journal.intern(end.node);
        copies.endDecisions.set(sequence, decisions.add('finished', { timeUs, node, queue, because }));
      } else if (!hasFlag(copies.flags.get(sequence), CopyFlag.finished))
        this.keep(copies, sequence, { interruption: because });
    });
  }

  take(copies: CopyAccount, sequence: number): HandOut | undefined {
    const ofCopies = this.open.size === 0 ? undefined : this.open.get(copies);
    const handOut = ofCopies?.get(sequence);
    ofCopies?.delete(sequence);
    return handOut;
  }

  private keep(copies: CopyAccount, sequence: number, handOut: HandOut): void {
    getOrInsert(this.open, copies, () => new Map<number, HandOut>()).set(sequence, handOut);
  }
}
