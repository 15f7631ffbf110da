/** The pairs of queues between which dead letters went. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { deadLetterRouted } from '../../../world/records/messages.ts';

export class DeadLetterRoutes {
  readonly all: { readonly from: string; readonly to: string; readonly isRejection: boolean }[] = [];

  constructor(journal: Journal) {
    const targetsBySource = {
      rejected: new Map<number, Set<number>>(),
      other: new Map<number, Set<number>>(),
    };
    journal.on(deadLetterRouted, ({ from, queue, reason }) => {
      const isRejection = journal.text(reason) === 'rejected';
      const targets = getOrInsert(
        targetsBySource[isRejection ? 'rejected' : 'other'],
        from,
        () => new Set<number>(),
      );
      if (targets.has(queue)) return;
      targets.add(queue);
      this.all.push({ from: journal.text(from), to: journal.text(queue), isRejection });
    });
  }
}
