/** When a message is due in a queue: at its publish or planned commit, plus its time in the delay queues on its way. */
import { getOrInsert } from '../../../../model/kernel/get-or-insert.ts';
import type { Journal } from '../../../../model/kernel/journal.ts';
import { linkRouted } from '../../../../model/world/records/links.ts';
import { deadLetterRouted } from '../../../../model/world/records/messages.ts';
import { isPublisher } from '../../../scenario/workload-roles.ts';
import type { QueuePurposes } from '../jobs/queue-purposes.ts';
import type { Roles } from '../jobs/roles.ts';
import type { Accounts, CopyAccount } from '../messages/accounts.ts';
import { computeTurnUs } from '../messages/availability.ts';
import { CopyFlag } from '../messages/message-flags.ts';
import type { Stays } from '../messages/stays.ts';
import type { MessageTtls } from './message-ttls.ts';

export class DueTimes {
  /** For copies that come from other queues: the planned time from the publish, by the queue before. */
  private readonly delaysUs = new Map<CopyAccount, Map<CopyAccount, number>>();

  /** Subscribe before the other watchers of the ledger: a move must be seen before its new copy exists. */
  constructor(
    journal: Journal,
    accounts: Accounts,
    private readonly stays: Stays,
    private readonly roles: Roles,
    private readonly purposes: QueuePurposes,
    ttls: MessageTtls,
  ) {
    journal.on(linkRouted, ({ publisher, sequence, queue, from }) => {
      const source = accounts.copies(publisher, sequence, from, 'link_routed');
      const target = accounts.routedTo(source.publisher, queue);
      if (target.flags.get(sequence) === 0) this.getSources(target).set(source, this.findDelayUs(source));
    });
    journal.on(deadLetterRouted, ({ publisher, sequence, queue, from }) => {
      const source = accounts.copies(publisher, sequence, from, 'dead_letter_routed');
      const target = accounts.routedTo(source.publisher, queue);
      if (target.flags.get(sequence) !== 0) return;
      const sources = this.getSources(target);
      if (!this.isDelay(source)) return void sources.set(source, Infinity);
      // A length limit lets some messages out early, which does not change when they are due.
      const enteredUs = this.findDelayUs(source);
      const knownUs = sources.get(source) ?? enteredUs + this.findTtlUs(source);
      sources.set(source, Math.min(knownUs, enteredUs + ttls.findUs(source, sequence)));
    });
  }

  /** Infinity for copies that nobody can expect at any time, such as those in a dead-letter queue. */
  findDelayUs(copies: CopyAccount): number {
    const sources = this.delaysUs.get(copies);
    return sources === undefined ? this.findCommitDelayUs(copies) : Math.max(0, ...sources.values());
  }

  /** Infinity if it is not known. `word` has the flags of the copy. */
  findDueUs(copies: CopyAccount, sequence: number, word: number): number {
    const sentUs = copies.publisher.sendTimes.of(sequence);
    const hasReturned = (word & CopyFlag.deadLetter) !== 0 && !this.delaysUs.has(copies);
    return sentUs === -1 || hasReturned ? Infinity : sentUs + this.findDelayUs(copies);
  }

  /** The first message of a transaction is not routed before the last one has had its turn. */
  private findCommitDelayUs({ publisher }: CopyAccount): number {
    const { spec } = this.roles.get(publisher.workload.nameId);
    if (spec === null || !('transaction' in spec) || spec.transaction === undefined) return 0;
    return Math.round((spec.transaction.messages - 1) * computeTurnUs(spec));
  }

  private getSources(target: CopyAccount): Map<CopyAccount, number> {
    return getOrInsert(this.delaysUs, target, () => new Map<CopyAccount, number>());
  }

  /** A handler module can give each message a delay of its own. */
  private isDelay(source: CopyAccount): boolean {
    const { spec, repeatsOutputs } = this.roles.get(source.publisher.workload.nameId);
    return (
      (repeatsOutputs || (spec !== null && isPublisher(spec))) &&
      this.stays.possibleConsumers(source.queue.name).length === 0 &&
      this.findDelayUs(source) !== Infinity
    );
  }

  private findTtlUs({ publisher, queue }: CopyAccount): number {
    const { spec } = this.roles.get(publisher.workload.nameId);
    const expirationUs = spec !== null && isPublisher(spec) ? spec.expirationUs : null;
    return Math.min(expirationUs ?? Infinity, this.purposes.findTtlUs(queue.name));
  }
}
