/** Accounts of publishes: written, confirmed, refused, returned, routed, dropped on the way. */
import type { Journal } from '../../../kernel/journal.ts';
import { fail } from '../../../kernel/invariant.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import {
  connectionLost,
  requestRefused,
  deadLetterCycle,
  staleBucketHit,
  staleBucketLeft,
} from '../../../world/records/cluster.ts';
import {
  confirmed,
  deadLetterRouted,
  nacked,
  published,
  publishRepeated,
  publishDropped,
  publishHeldUp,
  publishRefused,
  publishSkipped,
  returned,
  rolledBack,
  routed,
  unroutable,
} from '../../../world/records/messages.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { SECOND_US } from '../../../time.ts';
import type { History } from '../cluster/history.ts';
import type { Accounts, PublisherAccount } from './accounts.ts';
import { hasAllFlags, hasAnyFlag, hasFlag } from './flags.ts';
import { CopyFlag, IdFlag } from './message-flags.ts';
import { publishesTimedOut } from '../../../world/records/announcements.ts';
import { confirmTimedOut } from '../../../world/records/reasons.ts';
import { type Decision, NO_DECISION } from './decisions.ts';
import { watchRefusingQueues } from '../cluster/refusing-queues.ts';

const { K_6, K_32, B4_18, BRK_8, BRK_37, QQ_15 } = rulesByName;

/** Receives each confirm. `latencyUs` counts from the latest attempt; -1 if its time is no longer kept. */
export type ConfirmListener = (
  timeUs: number,
  publisher: PublisherAccount,
  sequence: number,
  latencyUs: number,
) => void;

export function watchPublishing(
  journal: Journal,
  accounts: Accounts,
  history: History,
  onConfirm: ConfirmListener,
): void {
  watchAttempts(journal, accounts, history);
  watchAnswers(journal, accounts, history, onConfirm);
  watchRouting(journal, accounts, history);
  watchLossesInFlight(journal, accounts, history);
}

/** Publishes that a client writes, repeats or leaves out. */
function watchAttempts(journal: Journal, accounts: Accounts, history: History): void {
  const { decisions } = accounts;
  journal.on(published, ({ timeUs, workload, publisher: name, sequence, attempt, node }) => {
    const publisher = accounts.publishing(name, workload);
    publisher.node = node;
    const workloadCounts = publisher.workload.counts;
    workloadCounts.publishes += 1;
    publisher.workload.lastPublishUs = timeUs;
    publisher.times.written(sequence, timeUs);
    const idFlags = publisher.ids.get(sequence);
    if (idFlags === 0) {
      publisher.sendTimes.note(sequence, timeUs);
      workloadCounts.published += 1;
      accounts.traffic.getClient(workload).published.add(timeUs, 1);
      publisher.publishedIds += 1;
      publisher.ids.set(sequence, IdFlag.published | (attempt > 1 ? IdFlag.republished : 0));
      if (sequence > publisher.highestPublished) publisher.highestPublished = sequence;
    } else if (!hasFlag(idFlags, IdFlag.republished)) {
      publisher.ids.set(sequence, idFlags | IdFlag.republished);
    }
  });

  /** The cause of each publisher's last nack. */
  const lastNacks = new Map<number, RecordNumber>();
  journal.on(nacked, ({ publisher, because }) => lastNacks.set(publisher, because));

  let timedOutRecord = NO_RECORD;
  journal.on(confirmTimedOut, () => (timedOutRecord = journal.nextRecord));

  journal.on(publishRepeated, ({ timeUs, publisher: name, sequence, because }) => {
    const state = Number(journal.recordsWritten === timedOutRecord);
    const publisher = accounts.publisher(name, sequence, 'publish_repeated');
    const { repeats, times, ids, copyAccounts } = publisher;
    const idFlags = ids.get(sequence);
    if (hasFlag(idFlags, IdFlag.repeatedNeedlessly)) return;
    const node = resolveBroker(history, publisher, publisher.node);
    // A publish that was refused without another cause had its queue unreachable.
    const apart = hasFlag(idFlags, IdFlag.nacked) ? history.peers.lasting(node) : NO_RECORD;
    const copies = copyAccounts
      .map(({ flags }) => flags.get(sequence))
      .filter((copyFlags) => copyFlags !== 0);
    const isPartlyRefused =
      hasFlag(idFlags, IdFlag.nacked) &&
      copies.length > 1 &&
      copies.some((copyFlags) => hasFlag(copyFlags, CopyFlag.stored));
    // The nack causes such a duplicate, even if the publisher lost its channel before it could publish again.
    const cited = isPartlyRefused ? (lastNacks.get(name) ?? NO_RECORD) : because;
    const refusal = isPartlyRefused ? findRefusal(accounts, publisher, sequence) : undefined;
    const behind = refusal ? NO_RECORD : cited || history.peers.since(node, times.of(sequence)) || apart;
    // Without a new cause, the cause of the previous repetition stays.
    if (behind !== NO_RECORD || refusal || repeats.get(sequence) === NO_DECISION) {
      const decision = decisions.add('published_again', {
        timeUs,
        because: behind,
        state,
        basis: refusal?.index,
        details: { target: isPartlyRefused ? findRefuser(accounts, publisher, sequence) : undefined },
      });
      repeats.set(sequence, decision);
      if (refusal) linkToRefusal(history, decisions.at(decision)!);
    }
    if (isPartlyRefused || hasFlag(idFlags, IdFlag.delivered))
      ids.set(sequence, idFlags | IdFlag.repeatedNeedlessly);
  });

  journal.on(publishSkipped, ({ workload }) => {
    accounts.workload(workload).counts.skipped_while_disconnected += 1;
  });
}

/** The decision by which a full queue refused the message. For a quorum queue, the channel does that (QQ-15). */
function findRefusal(
  { decisions }: Accounts,
  { copyAccounts, ends }: PublisherAccount,
  sequence: number,
): Decision | undefined {
  return [...copyAccounts.map(({ endDecisions }) => endDecisions), ends]
    .flatMap((numbers) => decisions.at(numbers.get(sequence)) ?? [])
    .find(({ kind, rule }) => kind === 'refused' || rule === QQ_15.id);
}

/** Finds the queue that refused a message. Without a nack, as over STOMP, there may be no record of it. */
function findRefuser(
  { decisions }: Accounts,
  publisher: PublisherAccount,
  sequence: number,
): number | undefined {
  const target = decisions.at(publisher.ends.get(sequence))?.target;
  const recorded = publisher.copyAccounts.find(
    ({ queue, flags }) => queue.name === target && flags.get(sequence) !== 0,
  );
  return recorded?.queue.nameId ?? findLackingQueue(publisher, sequence);
}

/** The first of the queues to which the message was routed, and that have not stored it. */
export function findLackingQueue({ copyAccounts }: PublisherAccount, sequence: number): number | undefined {
  const isLacking = (copyFlags: number): boolean =>
    hasFlag(copyFlags, CopyFlag.routed) && !hasAnyFlag(copyFlags, CopyFlag.stored | CopyFlag.deadLetter);
  return copyAccounts.find(({ flags }) => isLacking(flags.get(sequence)))?.queue.nameId;
}

/** The log keeps refusals only as a series. */
function linkToRefusal({ records }: History, { record, target }: Decision): void {
  const refusals =
    records.selectSeries(publishRefused, { queue: target }).at(-1) ??
    records.listSeries(publishDropped).findLast(({ settings }) => settings[0]?.subject === target);
  records.get(record)?.addInferred(refusals ?? null);
}

/** The answers that a publisher gets. */
function watchAnswers(
  journal: Journal,
  accounts: Accounts,
  history: History,
  onConfirm: ConfirmListener,
): void {
  const { decisions } = accounts;
  journal.on(confirmed, ({ timeUs, publisher: name, sequence }) => {
    const publisher = accounts.publisher(name, sequence, 'confirmed');
    const idFlags = requireKnown(publisher, sequence, 'confirmed');
    publisher.hasConfirms = true;
    const sentUs = publisher.times.take(sequence);
    onConfirm(timeUs, publisher, sequence, sentUs < 0 ? -1 : timeUs - sentUs);
    if (hasFlag(idFlags, IdFlag.confirmed)) return;
    publisher.ids.set(sequence, idFlags | IdFlag.confirmed);
    publisher.workload.counts.confirmed += 1;
    accounts.traffic.getClient(publisher.workload.nameId).confirmed.add(timeUs, 1);
  });

  const findRefusingQueue = watchRefusingQueues(journal);
  journal.on(nacked, ({ timeUs, publisher: name, sequence, node, because }) => {
    const publisher = accounts.publisher(name, sequence, 'nacked');
    const idFlags = requireKnown(publisher, sequence, 'nacked');
    publisher.hasConfirms = true;
    publisher.times.take(sequence);
    if (publisher.ends.get(sequence) === NO_DECISION) {
      const at = resolveBroker(history, publisher, node);
      const end = decisions.add('nacked', {
        timeUs,
        node: at,
        because,
        details: { target: findRefusingQueue() },
      });
      publisher.ends.set(sequence, end);
    }
    if (hasFlag(idFlags, IdFlag.nacked)) return;
    publisher.ids.set(sequence, idFlags | IdFlag.nacked);
    publisher.workload.counts.nacked += 1;
  });

  journal.on(publishesTimedOut, ({ client, messages }) => {
    accounts.workload(client).counts.confirm_timeouts += messages;
  });

  journal.on(returned, ({ publisher: name, sequence }) => {
    const publisher = accounts.publisher(name, sequence, 'returned');
    const idFlags = requireKnown(publisher, sequence, 'returned');
    if (hasAnyFlag(idFlags, IdFlag.returned | IdFlag.returnedDelayed)) return;
    publisher.ids.set(
      sequence,
      idFlags | (hasFlag(idFlags, IdFlag.delayed) ? IdFlag.returnedDelayed : IdFlag.returned),
    );
    publisher.workload.counts.returned += 1;
  });

  journal.on(rolledBack, ({ publisher: name, sequence }) => {
    const publisher = accounts.publisher(name, sequence, 'rolled_back');
    publisher.ids.set(sequence, requireKnown(publisher, sequence, 'rolled_back') | IdFlag.ended);
    publisher.workload.counts.rolled_back += 1;
  });
}

/** Messages and dead letters that become copies of queues. */
function watchRouting(journal: Journal, accounts: Accounts, history: History): void {
  const { decisions } = accounts;
  /** Counts a copy that goes to this queue. `bits` of `CopyFlag` say how the copy came. */
  const route = (
    timeUs: number,
    publisher: PublisherAccount,
    sequence: number,
    queue: number,
    bits: number,
  ): void => {
    const copies = accounts.routedTo(publisher, queue);
    copies.queue.counts.publishes += 1;
    const copyFlags = copies.flags.get(sequence);
    if (!hasAllFlags(copyFlags, bits)) copies.flags.set(sequence, copyFlags | bits);
    if (hasFlag(copyFlags, CopyFlag.routed)) return;
    copies.routedCopies += 1;
    copies.queue.counts.published += 1;
    if (accounts.isAfterEnd && hasFlag(bits, CopyFlag.deadLetter)) copies.cameAfterEnd.add(sequence);
    else copies.queue.take(timeUs);
  };

  journal.on(routed, ({ timeUs, publisher: name, sequence, queue }) => {
    const publisher = accounts.publisher(name, sequence, 'routed');
    const idFlags = requireKnown(publisher, sequence, 'routed');
    if (!hasFlag(idFlags, IdFlag.routed)) publisher.ids.set(sequence, idFlags | IdFlag.routed);
    route(timeUs, publisher, sequence, queue, CopyFlag.routed);
  });

  journal.on(deadLetterRouted, ({ timeUs, publisher: name, sequence, queue, node }) => {
    const publisher = accounts.publisher(name, sequence, 'dead_letter_routed');
    requireKnown(publisher, sequence, 'dead_letter_routed');
    route(timeUs, publisher, sequence, queue, CopyFlag.routed | CopyFlag.deadLetter);
    const { endDecisions, queue: target } = accounts.routedTo(publisher, queue);
    target.deadLetters += 1;
    if (endDecisions.get(sequence) === NO_DECISION)
      endDecisions.set(
        sequence,
        decisions.add('letter_sent', { timeUs, node, queue, because: history.queues.findGoneRecord(queue) }),
      );
  });

  journal.on(deadLetterCycle, ({ publisher: name, sequence, queue, kept }) => {
    const publisher = accounts.publisher(name, sequence, 'dead_letter_cycle');
    const idFlags = publisher.ids.get(sequence);
    publisher.ids.set(sequence, idFlags | IdFlag.circled);
    const isHandled = publisher.copyAccounts.some(({ flags }) =>
      hasFlag(flags.get(sequence), CopyFlag.acked),
    );
    if (!hasFlag(idFlags, IdFlag.delivered) || hasFlag(idFlags, IdFlag.circled) || isHandled || kept) return;
    publisher.workload.counts.dropped_in_circles += 1;
    accounts.queue(queue).counts.dropped_in_circles += 1;
  });
}

/** Publishes that no queue stores. */
function watchLossesInFlight(journal: Journal, accounts: Accounts, history: History): void {
  const { decisions } = accounts;
  journal.on(publishRefused, ({ timeUs, publisher, sequence, queue, node, rule }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'publish_refused');
    copies.endDecisions.set(sequence, decisions.add('refused', { timeUs, node, queue, rule }));
  });

  /** The record behind the deletion of each exchange that kept its bucket. */
  const deletedBy = new Map<number, RecordNumber>();
  journal.on(staleBucketLeft, ({ exchange, because }) => {
    deletedBy.set(exchange, because);
  });
  let deletedExchange = 0;
  journal.on(staleBucketHit, ({ exchange }) => {
    deletedExchange = exchange;
  });

  journal.on(unroutable, ({ timeUs, publisher: name, sequence, node, rule, queue, exchange }) => {
    const publisher = accounts.publisher(name, sequence, 'unroutable');
    const idFlags = requireKnown(publisher, sequence, 'unroutable');
    if (!hasFlag(idFlags, IdFlag.unroutable)) publisher.ids.set(sequence, idFlags | IdFlag.unroutable);
    const details = { exchange, deletedExchange: rule === B4_18.index ? deletedExchange : undefined };
    const because =
      deletedBy.get(details.deletedExchange ?? -1) ??
      (rule === K_32.index
        ? history.node(journal.text(node)).cutOffBy
        : history.missingRoutes.findLoss(exchange, queue, rule !== K_6.index));
    const end = decisions.add('unroutable', { timeUs, node, queue, rule, because, details });
    publisher.ends.set(sequence, end);
  });

  journal.on(publishHeldUp, ({ timeUs, publisher, sequence, queue, node, rule, because }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'publish_held_up');
    const end = decisions.add('held_up', { timeUs, node, queue, rule, because });
    copies.endDecisions.set(sequence, end);
  });

  // A channel drops what follows the request for which it is closed (BRK-8).
  const refusals = new Map<number, RecordNumber>();
  journal.on(requestRefused, ({ number, node }) => refusals.set(node, number));

  const findRefusingQueue = watchRefusingQueues(journal);
  journal.on(publishDropped, ({ timeUs, publisher: name, sequence, node, rule, because }) => {
    const publisher = accounts.publisher(name, sequence, 'publish_dropped');
    const idFlags = requireKnown(publisher, sequence, 'publish_dropped');
    if (!hasFlag(idFlags, IdFlag.dropped)) publisher.ids.set(sequence, idFlags | IdFlag.dropped);
    // A repeated publish that is never read does not replace the reason for the nack.
    if (rule === BRK_37.index && hasFlag(idFlags, IdFlag.nacked) && hasFlag(idFlags, IdFlag.dropped)) return;
    const refusal = rule === BRK_8.index ? history.records.get(refusals.get(node)) : null;
    const closer = refusal !== null && timeUs - refusal.timeUs < SECOND_US ? refusal.causes[0] : undefined;
    const behind = because || ((history.node(journal.text(node)).outage ?? closer)?.number ?? NO_RECORD);
    const details = { target: findRefusingQueue() };
    publisher.ends.set(
      sequence,
      decisions.add('publish_dropped', { timeUs, node, rule, because: behind, details }),
    );
  });

  journal.on(connectionLost, ({ timeUs, node, client, because }) => {
    // A unique `state` keeps lost connections from sharing a decision, because a missing publish is
    // attributed to the next connection that was lost.
    const state = journal.recordsWritten;
    for (const publisher of accounts.workload(client).publishers) {
      const decision = decisions.add('connection_lost', { timeUs, node, because, state });
      publisher.connectionsLost.push({ highest: publisher.highestPublished, decision });
    }
  });
}

/** The node that serves the publisher. `node` may be a proxy before it. */
function resolveBroker(history: History, { name }: PublisherAccount, node: number): number {
  return history.behindProxy(node, `client-${name}`);
}

function requireKnown(publisher: PublisherAccount, sequence: number, record: string): number {
  const idFlags = publisher.ids.get(sequence);
  return idFlags !== 0
    ? idFlags
    : fail(`${record} of ${publisher.formatName(sequence)}, which was never published`);
}
