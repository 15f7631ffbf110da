/**
 * Updates the accounts from fast-forward's bulk records, each of which stands for many messages. They leave the same
 * state as single records would.
 */
import type { Journal } from '../../../kernel/journal.ts';
import {
  bulkConfirmed,
  bulkDelivered,
  bulkDrained,
  bulkPublished,
  bulkRefilling,
  bulkRouted,
  bulkStored,
} from '../../../world/records/bulk.ts';
import type { Accounts, CopyAccount } from './accounts.ts';
import type { Availability } from './availability.ts';
import { CopyFlag, IdFlag, toPresenceBit } from './message-flags.ts';
import type { Progression } from './state-table.ts';
import type { StreamReaders } from './stream-readers.ts';

/** Delivered once and acknowledged. A queue then removes the message, and a stream keeps it. */
const READ = 1 | CopyFlag.stored | CopyFlag.acked;
const HANDLED = READ | CopyFlag.finished;
/** Number of ages that stand for the messages of one record. */
const AGE_SAMPLES = 100;

/** Receives the messages of a record that were delivered after a later message of the same publisher. */
interface BulkLateListener {
  lateInBulk(copies: CopyAccount, sequence: number, messages: number): void;
}

export function watchBulk(
  journal: Journal,
  accounts: Accounts,
  availability: Availability,
  disorder: BulkLateListener,
  readers: StreamReaders,
): void {
  journal.on(bulkPublished, ({ timeUs, workload, publisher: name, sequence, messages, elapsedUs }) => {
    const publisher = accounts.publishing(name, workload);
    publisher.ids.addBits({ sequence, messages, stride: 1 }, IdFlag.published);
    publisher.sendTimes.noteSpan(sequence, messages, timeUs - elapsedUs, timeUs);
    publisher.publishedIds += messages;
    publisher.highestPublished = sequence + messages - 1;
    publisher.workload.counts.published += messages;
    publisher.workload.counts.publishes += messages;
    publisher.workload.lastPublishUs = timeUs;
    accounts.traffic.addBulk(workload, 'published', timeUs, messages);
    availability.publishedInBulk(timeUs, workload, messages);
  });

  journal.on(bulkConfirmed, ({ timeUs, publisher: name, sequence, messages, latencyUs }) => {
    const publisher = accounts.publisher(name, sequence, 'bulk_confirmed');
    publisher.hasConfirms = true;
    publisher.ids.addBits({ sequence, messages, stride: 1 }, IdFlag.confirmed);
    publisher.workload.counts.confirmed += messages;
    accounts.traffic.addBulk(publisher.workload.nameId, 'confirmed', timeUs, messages);
    if (latencyUs >= 0) availability.confirmedInBulk(timeUs, publisher, messages, latencyUs);
  });

  journal.on(bulkRouted, ({ timeUs, publisher: name, sequence, messages, stride, queue }) => {
    const copies = accounts.routedTo(accounts.publisher(name, sequence, 'bulk_routed'), queue);
    copies.publisher.ids.addBits({ sequence, messages, stride }, IdFlag.routed);
    copies.flags.addBits({ sequence, messages, stride }, CopyFlag.routed);
    copies.routedCopies += messages;
    copies.queue.counts.published += messages;
    copies.queue.counts.publishes += messages;
    copies.queue.take(timeUs, messages);
  });

  journal.on(bulkStored, ({ publisher, sequence, messages, stride, queue, node }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'bulk_stored');
    const bits = CopyFlag.stored | toPresenceBit(copies.queue.getSlot(node));
    copies.flags.addBits({ sequence, messages, stride }, bits);
  });

  journal.on(bulkDelivered, (record) => {
    const { timeUs, workload, publisher, sequence, messages, stride, queue, latencyUs, late } = record;
    const copies = accounts.copies(publisher, sequence, queue, 'bulk_delivered');
    const range = { sequence, messages, stride };
    const { isStream } = copies.queue;
    const unique = copies.flags.addBits(range, isStream ? READ : HANDLED);
    if (isStream) readers.readInBulk(workload, copies, range);
    accounts.deliveredIds += copies.publisher.ids.addBits(range, IdFlag.delivered);
    copies.highestDelivered = Math.max(copies.highestDelivered, sequence + (messages - 1) * stride);
    for (const { counts } of [accounts.workload(workload), copies.queue]) {
      counts.delivered += messages;
      counts.delivered_unique += unique;
      counts.delivered_out_of_order += late;
      counts.out_of_order += late;
      if (availability.acknowledges(workload)) counts.acked += messages;
    }
    if (late > 0) disorder.lateInBulk(copies, sequence, late);
    copies.queue.deliverInBulk(timeUs, messages);
    accounts.traffic.addBulk(workload, 'received', timeUs, isStream ? messages : unique);
    availability.deliveredInBulk(timeUs, workload, messages);
    const handled = (us: number, count: number): void => {
      copies.queue.endToEnd.add(us, count);
      availability.handled(copies.publisher, workload, us, count);
    };
    if (latencyUs >= 0) handled(latencyUs, messages);
    else eachAge(timeUs, copies, range, handled);
  });

  journal.on(bulkRefilling, ({ queue, messages }) => void (accounts.queue(queue).refills = messages));

  journal.on(bulkDrained, ({ timeUs, publisher, sequence, messages, stride, queue }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'bulk_drained');
    const range = { sequence, messages, stride };
    copies.flags.addBits(range, CopyFlag.drained | CopyFlag.finished);
    copies.publisher.ids.addBits(range, IdFlag.drained);
    copies.queue.counts.drained_deliveries += messages;
    copies.publisher.workload.counts.drained_deliveries += messages;
    eachAge(timeUs, copies, range, (us, count) => copies.queue.waitingAges.add(us, count));
  });
}

/** Splits the messages into parts, and visits each with the age of its first message. */
function eachAge(
  timeUs: number,
  { publisher }: CopyAccount,
  { sequence, messages, stride }: Progression,
  visit: (ageUs: number, count: number) => void,
): void {
  const size = Math.max(AGE_SAMPLES, Math.ceil(messages / AGE_SAMPLES));
  for (let nth = 0; nth < messages; nth += size) {
    const sentUs = publisher.sendTimes.of(sequence + nth * stride);
    if (sentUs !== -1) visit(timeUs - sentUs, Math.min(size, messages - nth));
  }
}
