/**
 * Keeps the accounts of jobs from the journal. An acknowledgement counts as a success unless the client has said
 * otherwise, which real clients never do.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import * as applications from '../../../world/records/applications.ts';
import { bulkDelivered, bulkPublished, bulkRedelivered } from '../../../world/records/bulk.ts';
import { consumerStarted, deadLetterCycle } from '../../../world/records/cluster.ts';
import { linkRouted } from '../../../world/records/links.ts';
import * as messages from '../../../world/records/messages.ts';
import { DEAD_LETTER_PROBE, isSubscriber, passesIdsOn } from '../../../scenario/workload-roles.ts';
import type { History } from '../cluster/history.ts';
import type { CopyAccount } from '../messages/accounts.ts';
import { clearFlags, hasAnyFlag, hasFlag } from '../messages/flags.ts';
import { CopyFlag } from '../messages/message-flags.ts';
import {
  CallFlag,
  countFailures,
  countInHand,
  isFinished,
  type JobAccounts,
  type JobBook,
  JobFlag,
  type JobMark,
  addFailure,
  addInHand,
  removeInHand,
} from './job-accounts.ts';
import type { JobReason } from '../../result/work.ts';
import type { MessageKey } from './message-map.ts';
import { findMessageRoutes } from './message-routes.ts';
import type { ProcessedSeries } from './processed-series.ts';
import { ProcessingOrder } from './processing-order.ts';
import type { Roles } from './roles.ts';
import { proxySession } from '../../../world/records/proxies.ts';
import { noteDelivery, noteRepeatedSuccess, noteRounds } from './repetitions.ts';
import { splitSeries, watchComputedOutputs } from './watch-computed-outputs.ts';
import { watchHolders } from './watch-holders.ts';

interface CopyRecord {
  readonly timeUs: number;
  readonly publisher: number;
  readonly sequence: number;
  readonly queue: number;
}

/** Subscribe after the other watchers of the ledger, which check that each record makes sense. */
export function watchJobs(
  journal: Journal,
  jobs: JobAccounts,
  roles: Roles,
  history: History,
  processed: ProcessedSeries,
): void {
  watchPublishes(journal, jobs, history);
  watchConsumers(journal, jobs, roles, processed);
  watchUnsentOutputs(journal, jobs, roles, history, processed);
  watchActors(journal, jobs, roles);
  watchHolders(journal, jobs, roles, history, (queue) => processed.isShared(queue));
  watchEnds(journal, jobs, history);
  watchResumptions(journal, jobs, roles, history);
  watchContinuations(journal, jobs, roles, history);
  watchComputedOutputs(journal, jobs);
}

function findCopies({ accounts }: JobAccounts, { publisher, sequence, queue }: CopyRecord): CopyAccount {
  return accounts.copies(publisher, sequence, queue, 'a record');
}

function setMark(
  jobs: JobAccounts,
  book: JobBook,
  record: CopyRecord,
  reason: JobMark['reason'],
  cause?: JobMark['cause'],
): void {
  book.marks.set(record.sequence, jobs.addMark(reason, record.queue, record.timeUs, cause));
}

function watchPublishes(journal: Journal, jobs: JobAccounts, history: History): void {
  const { accounts } = jobs;
  const getJobs = (publisher: number, workload: number) =>
    jobs.getPublisherJobs(accounts.publishing(publisher, workload));
  const proxies = new Set<number>();
  journal.on(proxySession, ({ proxy }) => proxies.add(proxy));
  journal.on(messages.published, ({ timeUs, workload, publisher, sequence, node }) => {
    const { clock, entryNodes } = getJobs(publisher, workload);
    clock.note(sequence, 1, timeUs, timeUs);
    const server = proxies.has(node) ? history.behindProxy(node, `client-${journal.text(workload)}`) : node;
    entryNodes.set(sequence, server + 1);
  });
  journal.on(bulkPublished, ({ timeUs, workload, publisher, sequence, messages: count, elapsedUs }) =>
    getJobs(publisher, workload).clock.note(sequence, count, timeUs - elapsedUs, timeUs),
  );
  const callRecords = [
    [applications.callMade, CallFlag.made],
    [applications.callAnswered, CallFlag.answered],
    [applications.callTimedOut, CallFlag.timedOut],
    [applications.callFailed, CallFlag.failed],
  ] as const;
  for (const [type, bit] of callRecords)
    journal.on(type, ({ workload, publisher, sequence }) => {
      if (jobs.isAfterEnd) return;
      const { calls } = getJobs(publisher, workload);
      calls.set(sequence, calls.get(sequence) | bit);
    });
}

function watchConsumers(journal: Journal, jobs: JobAccounts, roles: Roles, processed: ProcessedSeries): void {
  const order = new ProcessingOrder(jobs);
  const succeed = (
    book: JobBook,
    record: CopyRecord & { readonly workload: number },
    jobFlags: number,
  ): void => {
    const { timeUs, sequence } = record;
    const copies = findCopies(jobs, record);
    processed.add(copies, book, record);
    const isFirst = !hasFlag(jobFlags, JobFlag.succeeded);
    order.add(copies, book, record.workload, sequence, isFirst);
    if (!isFirst) noteRepeatedSuccess(jobs, copies, book, record);
    const success = isFirst ? JobFlag.succeeded : JobFlag.repeated;
    const before = isFinished(jobFlags) ? JobFlag.finishedBefore : 0;
    book.flags.set(sequence, clearFlags(jobFlags, JobFlag.failures | JobFlag.owesOutput) | success | before);
    // Processing the same job again does not shorten a backlog.
    if (isFirst) book.subscription.progress.add(timeUs, 1);
    if (isFirst && (book.repetitions?.redeliveries.counts.get(sequence) ?? 0) > 1)
      book.subscription.lastLateSuccessUs = timeUs;
    if (sequence > book.highestSucceeded) book.highestSucceeded = sequence;
  };
  const noteReader = (book: JobBook, client: number, sequence: number): void => {
    book.subscription.clients.add(client);
    if (sequence < book.lowest) book.lowest = sequence;
    if (sequence <= book.highestReceived) return;
    // The first message after a resumption shows how far the reader has jumped.
    const resumption = book.resumptions.at(-1);
    if (resumption?.highestReceived === book.highestReceived) resumption.highestPassed = sequence - 1;
    book.highestReceived = sequence;
  };

  journal.on(consumerStarted, ({ timeUs, workload, queue }) => {
    const { clients, subscribedUs } = jobs.getSubscription(queue);
    clients.add(workload);
    getOrInsert(subscribedUs, roles.get(workload).workload, () => timeUs);
  });

  journal.on(messages.delivered, (record) => {
    const { workload, sequence } = record;
    const copies = findCopies(jobs, record);
    const book = jobs.getBook(copies, workload);
    const role = roles.get(workload);
    if (!role.isStep) noteReader(book, workload, sequence);
    noteDelivery(jobs, copies, book, record);
    if (record.redelivered) book.subscription.lastRedeliveryUs = record.timeUs;
    if (!(role.isAutoAck ?? hasFlag(copies.flags.get(sequence), CopyFlag.autoAck))) return;
    book.subscription.lastAckUs = record.timeUs;
    if (!roles.get(copies.publisher.workload.nameId).sendsReplies) jobs.acknowledgedEarly += 1;
    const jobFlags = book.flags.get(sequence);
    if (role.reportsWork) book.flags.set(sequence, addInHand(jobFlags));
    else succeed(book, record, jobFlags);
  });

  journal.on(bulkRedelivered, (record) => {
    const copies = findCopies(jobs, record);
    noteRounds(jobs, copies, jobs.getBook(copies, record.workload), record);
  });

  journal.on(bulkDelivered, (record) => {
    const { timeUs, workload, sequence, messages: count, stride } = record;
    const copies = findCopies(jobs, record);
    const book = jobs.getBook(copies, workload);
    // A bulk record covers the second before it.
    for (const part of splitSeries(jobs, { publisher: copies.publisher, sequence, messages: count, stride }))
      processed.add(
        copies,
        book,
        { timeUs: Math.max(0, timeUs - 1), workload, sequence: part.sequence },
        part.messages,
      );
    noteReader(book, workload, sequence);
    book.highestSucceeded = Math.max(book.highestSucceeded, sequence + (count - 1) * stride);
    book.flags.addBits({ sequence, messages: count, stride }, JobFlag.received | JobFlag.succeeded);
    book.subscription.progress.add(timeUs, count);
    const { isAutoAck, spec } = roles.get(workload);
    if (isAutoAck === true || (spec !== null && 'acksEarly' in spec)) jobs.acknowledgedEarly += count;
  });

  let flagsBeforeAck = 0;
  journal.on(messages.acked, (record) => {
    const { workload, sequence } = record;
    const book = jobs.getBook(findCopies(jobs, record), workload);
    const jobFlags = book.flags.get(sequence);
    flagsBeforeAck = jobFlags;
    book.subscription.lastAckUs = record.timeUs;
    if (!hasFlag(jobFlags, JobFlag.idleAck)) succeed(book, record, jobFlags);
    else book.flags.set(sequence, clearFlags(jobFlags, JobFlag.idleAck));
  });

  journal.on(messages.worked, (record) => {
    const { workload, sequence } = record;
    const book = jobs.getBook(findCopies(jobs, record), workload);
    succeed(book, record, removeInHand(book.flags.get(sequence)));
  });

  journal.on(applications.settledUnprocessed, (record) => {
    const { workload, sequence } = record;
    const reason = journal.text(record.reason) as applications.UnprocessedReason;
    const book = jobs.getBook(findCopies(jobs, record), workload);
    const jobFlags = book.flags.get(sequence) | JobFlag.idleAck;
    book.flags.set(sequence, reason === 'early' ? addInHand(jobFlags) : jobFlags);
    if (reason === 'early') jobs.acknowledgedEarly += 1;
    if (reason !== 'gave_up') return;
    book.flags.set(sequence, jobFlags | JobFlag.abandoned);
    setMark(jobs, book, record, 'discarded');
  });

  journal.on(messages.deduplicated, (record) => {
    const { workload, sequence } = record;
    const book = jobs.getBook(findCopies(jobs, record), workload);
    const jobFlags = removeInHand(book.flags.get(sequence));
    const { isAutoAck, spec } = roles.get(workload);
    const neverFinishes = spec !== null && 'ack' in spec && spec.ack === 'never';
    // An earlier instance of this copy is still being worked on, or has failed: the consumer only believes it done.
    const isDone = !neverFinishes && !hasAnyFlag(jobFlags, JobFlag.inHand | JobFlag.abandoned);
    const acknowledges = isAutoAck !== true;
    book.flags.set(
      sequence,
      jobFlags | (isDone ? JobFlag.recognised : 0) | (acknowledges ? JobFlag.idleAck : 0),
    );
  });

  journal.on(applications.handlerFailed, (record) => {
    const { workload, sequence, poison } = record;
    const book = jobs.getBook(findCopies(jobs, record), workload);
    const jobFlags = book.flags.get(sequence) | (poison ? JobFlag.poison : 0);
    book.flags.set(sequence, addFailure(jobFlags));
    // A disconnected consumer may still fail on a message that its queue has since dropped.
    if (hasFlag(jobFlags, JobFlag.departed)) return;
    // Most failures heal at the next attempt, and need no mark.
    if (poison || countFailures(jobFlags) > 0) setMark(jobs, book, record, 'failed');
  });

  journal.on(applications.handlerInterrupted, (record) => {
    if (jobs.isAfterEnd) return;
    const { workload, sequence } = record;
    const copies = findCopies(jobs, record);
    const { flags } = jobs.getBook(copies, workload);
    flags.set(sequence, flags.get(sequence) | JobFlag.interrupted);
    const ofQueue = getOrInsert(jobs.interruptions, copies.queue.name, () => ({
      handlers: 0,
      workloads: new Set<string>(),
    }));
    ofQueue.workloads.add(roles.get(workload).workload);
  });

  journal.on(messages.forgotten, (record) => {
    const book = jobs.getBook(findCopies(jobs, record), record.workload);
    const jobFlags = book.flags.get(record.sequence);
    book.flags.set(record.sequence, removeInHand(jobFlags) | JobFlag.abandoned);
    setMark(jobs, book, record, countFailures(jobFlags) === 0 ? 'lost' : 'discarded');
  });

  // With manual acknowledgements, this record directly follows an `acked` that did not mean success.
  journal.on(messages.skipped, (record) => {
    const { workload, sequence } = record;
    const book = jobs.getBook(findCopies(jobs, record), workload);
    const isAutoAck = roles.get(workload).isAutoAck === true;
    const jobFlags = isAutoAck
      ? removeInHand(book.flags.get(sequence))
      : clearFlags(flagsBeforeAck, JobFlag.idleAck);
    const wasCounted =
      !isAutoAck && hasFlag(flagsBeforeAck, JobFlag.repeated) && !hasFlag(flagsBeforeAck, JobFlag.idleAck);
    if (wasCounted) book.repetitions!.furtherSuccesses.add(sequence, -1);
    const wasFinished = isFinished(book.flags.get(sequence));
    book.flags.set(sequence, jobFlags | JobFlag.abandoned);
    if (!isAutoAck && !hasFlag(flagsBeforeAck, JobFlag.idleAck)) order.withdraw();
    if (wasFinished) processed.withdraw(findCopies(jobs, record), book, record);
    setMark(jobs, book, record, 'discarded');
  });
}

/** A service has finished a job only once it has published. Whether a reply has arrived shows at its caller. */
function watchUnsentOutputs(
  journal: Journal,
  jobs: JobAccounts,
  roles: Roles,
  { records }: History,
  processed: ProcessedSeries,
): void {
  journal.on(applications.outputUnsent, (record) => {
    const { workload, sequence, because } = record;
    const book = jobs.getBook(findCopies(jobs, record), workload);
    const jobFlags = book.flags.get(sequence);
    if (roles.get(workload).sendsReplies || hasFlag(jobFlags, JobFlag.finishedBefore)) return;
    book.flags.set(sequence, jobFlags | JobFlag.owesOutput);
    if (isFinished(jobFlags)) processed.withdraw(findCopies(jobs, record), book, record);
    // The queue may have lost or dropped the input while the handler ran.
    if (book.marks.get(sequence) === 0) setMark(jobs, book, record, 'lost', records.get(because));
  });
}

/** Consumers share the jobs of their queue, but not all of them need have mishandled any. */
function watchActors(journal: Journal, jobs: JobAccounts, roles: Roles): void {
  const add = (reason: JobReason, { workload, queue }: { workload: number; queue: number }): void =>
    jobs.addActor(reason, journal.text(queue), roles.get(workload).workload);
  journal.on(applications.handlerFailed, (record) => add('circling', record));
  journal.on(messages.rejectSent, (record) => add(record.requeue ? 'circling' : 'rejected', record));
  journal.on(messages.skipped, (record) => add('discarded', record));
  journal.on(applications.failureHandled, (record) => {
    if (journal.text(record.outcome) === 'dropped') add('discarded', record);
  });
}

/** Subscribe before the other watchers of the ledger: a move must be seen before its new copy exists. */
export function watchMoves(journal: Journal, jobs: JobAccounts, roles: Roles, history: History): void {
  const move = (record: CopyRecord & { readonly from: number }): CopyAccount => {
    const { publisher, sequence, queue, from } = record;
    const source = jobs.accounts.copies(publisher, sequence, from, 'a move');
    jobs.addMove(source, jobs.accounts.routedTo(source.publisher, queue), sequence);
    const routes = findMessageRoutes({ jobs, roles }, source.publisher);
    const { targetsByRoute } = jobs.getCopyJobs(source);
    if (routes !== null)
      getOrInsert(targetsByRoute, routes.find(sequence), () => new Set<string>()).add(journal.text(queue));
    return source;
  };
  journal.on(linkRouted, (record) => {
    const source = move(record);
    jobs.getCopyJobs(source).subscription.progress.add(record.timeUs, 1);
    if (source.queue.isStream) noteLinkPosition(jobs, history, source, record);
  });
  journal.on(messages.deadLetterRouted, (record) => {
    const { name } = move(record).queue;
    if (journal.text(record.reason) === 'expired')
      getOrInsert(jobs.expiryRoutes, name, () => new Set<string>()).add(journal.text(record.queue));
  });
}

/** The first message that a link forwards from a stream after each start shows how far it has jumped. */
function noteLinkPosition(
  jobs: JobAccounts,
  history: History,
  source: CopyAccount,
  { timeUs, sequence }: CopyRecord,
): void {
  const { name, nameId } = source.queue;
  const { resumptions } = jobs.getCopyJobs(source);
  const end = history.records.get(history.links.findLastEnd(history.queue(name).link ?? '')?.number);
  if (resumptions.at(-1)?.mark.cause === end) return;
  const mark = jobs.getMark(jobs.addMark('skipped', nameId, timeUs, end))!;
  resumptions.push({ highestPassed: sequence - 1, mark });
}

/** The record by which a failure took away the route to a queue; null if it had none, or its users have left it. */
function findLostRoute(history: History, exchange: number, queue: number): JobMark['cause'] {
  const loss = history.missingRoutes.findLoss(exchange, queue);
  const gone = history.behind(loss, 'queue_gone');
  return gone !== null && history.queues.wasLeft(gone) ? null : history.records.get(loss);
}

/** A reader without a stored offset resumes at `next`, and so skips all that the stream has by then (S4-10). */
function watchResumptions(journal: Journal, jobs: JobAccounts, roles: Roles, { records }: History): void {
  journal.on(messages.streamResumed, ({ timeUs, workload, queue, because }) => {
    const mark = jobs.getMark(jobs.addMark('skipped', queue, timeUs, records.get(because)))!;
    const { spec } = roles.get(workload);
    const skipsUnread = spec !== null && isSubscriber(spec) && spec.tracksOffset !== true;
    for (const copies of jobs.accounts.publishers.flatMap(({ copyAccounts }) => copyAccounts)) {
      const book = copies.queue.nameId === queue ? jobs.getCopyJobs(copies).readers.get(workload) : undefined;
      if (book === undefined) continue;
      const { highestReceived, resumptions } = book;
      if (highestReceived !== resumptions.at(-1)?.highestReceived)
        resumptions.push({ highestPassed: highestReceived, highestReceived, mark });
      const latest = resumptions.at(-1)!;
      const highestPassed = skipsUnread
        ? findHighestStored(copies, latest.highestPassed)
        : latest.highestPassed;
      if (highestPassed === latest.highestPassed) continue;
      // A further attempt to subscribe skips what has been stored since, for the same reason but at its own time.
      const later = jobs.getMark(jobs.addMark('skipped', queue, timeUs, latest.mark.cause))!;
      resumptions.push({ highestPassed, highestReceived, mark: later });
    }
  });
}

function findHighestStored({ publisher, flags }: CopyAccount, lowest: number): number {
  let sequence = Math.max(lowest, publisher.highestPublished);
  while (sequence > lowest && !hasFlag(flags.get(sequence), CopyFlag.stored)) sequence -= 1;
  return sequence;
}

function watchEnds(journal: Journal, jobs: JobAccounts, history: History): void {
  const { records, removals } = history;
  const getReason = (book: JobBook, sequence: number) => jobs.getMark(book.marks.get(sequence))?.reason;
  const purgedLetters = new Map<
    string,
    { book: JobBook; queue: number; cause: JobMark['cause'] | undefined }
  >();

  journal.on(messages.copyEnded, (record) => {
    const { sequence } = record;
    const book = jobs.getCopyJobs(findCopies(jobs, record));
    const how = journal.text(record.how) as JobMark['reason'];
    book.flags.set(sequence, book.flags.get(sequence) | JobFlag.departed);
    const recordedReason = getReason(book, sequence);
    const isExplained = recordedReason === 'dead_letter_unroutable' || recordedReason === 'dead_letter_cycle';
    const cause = how === 'purged' ? removals.findPurgeCause(record.queue) : null;
    if (how !== 'dead_lettered' || !isExplained) setMark(jobs, book, record, how, cause);
    if (how === 'purged' && hasFlag(book.flags.get(sequence), JobFlag.kept))
      purgedLetters.set(`${record.publisher} ${sequence}`, { book, queue: record.queue, cause });
  });

  // A dead letter that was already on its way can outlive the purge, and then ends where and when it arrives.
  journal.on(messages.copyStored, ({ timeUs, publisher, sequence, queue }) => {
    const letter = purgedLetters.size === 0 ? undefined : purgedLetters.get(`${publisher} ${sequence}`);
    if (letter === undefined || letter.queue === queue) return;
    purgedLetters.delete(`${publisher} ${sequence}`);
    setMark(jobs, letter.book, { timeUs, publisher, sequence, queue: letter.queue }, 'purged', letter.cause);
  });

  journal.on(messages.deadLetterKept, (record) => {
    const { flags } = jobs.getCopyJobs(findCopies(jobs, record));
    flags.set(record.sequence, flags.get(record.sequence) | JobFlag.kept);
  });

  const markDeadEnd = (
    { timeUs, publisher, sequence, from }: CopyRecord & { readonly from: number },
    reason: JobMark['reason'],
    cause?: JobMark['cause'],
  ): void => {
    const source = { timeUs, publisher, sequence, queue: from };
    setMark(jobs, jobs.getCopyJobs(findCopies(jobs, source)), source, reason, cause);
  };
  journal.on(messages.deadLetterUnrouted, (record) =>
    markDeadEnd(record, 'dead_letter_unroutable', findLostRoute(history, record.exchange, record.queue)),
  );
  journal.on(deadLetterCycle, (record) => markDeadEnd(record, 'dead_letter_cycle'));

  journal.on(messages.copyDestroyed, (record) => {
    const copies = findCopies(jobs, record);
    const book = jobs.getCopyJobs(copies);
    const jobFlags = book.flags.get(record.sequence);
    // A replica may lose its copy before it hears that the leader is done with it.
    const isOver =
      hasFlag(copies.flags.get(record.sequence), CopyFlag.finished) ||
      hasFlag(jobFlags, JobFlag.departed) ||
      isFinished(jobFlags);
    if (!isOver) setMark(jobs, book, record, 'lost', records.get(record.because));
  });

  journal.on(messages.deliveryLost, (record) => {
    const book = jobs.getCopyJobs(findCopies(jobs, record));
    if (getReason(book, record.sequence) !== 'discarded')
      setMark(jobs, book, record, 'lost', records.get(record.because));
  });
}

/** A service that gets a message from several queues publishes for each copy. The record does not say for which. */
function chooseInputCopy(
  jobs: JobAccounts,
  sources: readonly CopyAccount[],
  input: MessageKey,
  client: number,
): CopyAccount | undefined {
  const processed = sources.filter((copies) =>
    hasFlag(jobs.getBook(copies, client).flags.get(input.sequence), JobFlag.succeeded),
  );
  const withoutOutput = processed.findLast(
    (copies) => !jobs.repeatedOutputs.hasOutput(jobs.getBook(copies, client).subscription, input),
  );
  return withoutOutput ?? processed.at(-1) ?? sources.at(-1);
}

/**
 * Notes messages that carry on the job of another. A client says so with `republished`. The output of a success does
 * so, too, if it returns to the same consumer, which only the end of the run shows. So it is kept unless it goes
 * straight to another consumer or to a link.
 */
function watchContinuations(journal: Journal, jobs: JobAccounts, roles: Roles, history: History): void {
  const { accounts } = jobs;
  let candidates = 0;
  for (const type of [applications.republished, applications.followed])
    journal.on(type, ({ timeUs, workload, publisher: name, sequence, causePublisher, causeSequence }) => {
      const followsSuccess = type === applications.followed;
      if (followsSuccess && roles.get(workload).sendsReplies) return;
      const cause = {
        publisher: accounts.publisher(causePublisher, causeSequence, type.name),
        sequence: causeSequence,
      };
      const sources = cause.publisher.copyAccounts.filter(
        (copies) =>
          copies.flags.get(causeSequence) !== 0 &&
          jobs.getCopyJobs(copies).subscription.clients.has(workload),
      );
      const isAmbiguous = followsSuccess && sources.length > 1 && roles.get(workload).repeatsOutputs;
      const source = isAmbiguous ? chooseInputCopy(jobs, sources, cause, workload) : sources.at(-1);
      if (source === undefined) return;
      const publisher = accounts.publishing(name, workload);
      const { retriesOutputs, repeatsOutputs, spec } = roles.get(workload);
      const delivery = { copies: source, sequence: causeSequence };
      const job = followsSuccess ? jobs.findJob(delivery) : delivery;
      const input = { publisher: job.copies.publisher, sequence: job.sequence };
      const output = { publisher, sequence };
      jobs.ancestry.add(output, input, !followsSuccess || (spec !== null && passesIdsOn(spec)));
      if (followsSuccess && (retriesOutputs || repeatsOutputs)) {
        const book = jobs.getBook(job.copies, workload);
        jobs.openOutputs.add(book, job, output);
        if (repeatsOutputs) jobs.repeatedOutputs.add(book.subscription, input, output);
      }
      const { isAfterEnd } = jobs;
      const mark: JobMark = { reason: 'republished', timeUs, record: journal.recordsWritten, isAfterEnd };
      const continuation = { publisher, sequence, cause, source, mark, followsSuccess };
      jobs.getPublisherJobs(publisher).continuations.set(sequence, continuation);
      candidates += 1;
      if (followsSuccess) return;
      const { flags } = jobs.getBook(source, workload);
      const jobFlags = flags.get(causeSequence);
      if (countInHand(jobFlags) > 0) flags.set(causeSequence, removeInHand(jobFlags));
    });

  const isOriginal = (name: number, sequence: number): boolean => {
    const publisher = accounts.publisher(name, sequence, 'routed');
    const isCopy = jobs.getPublisherJobs(publisher).continuations.get(sequence)?.followsSuccess === false;
    return !isCopy && !publisher.name.startsWith(DEAD_LETTER_PROBE);
  };

  journal.on(messages.routed, ({ publisher: name, sequence, queue }) => {
    if (!jobs.entryQueues.has(queue) && isOriginal(name, sequence)) jobs.entryQueues.add(queue);
    if (candidates === 0) return;
    const { continuations } = jobs.getPublisherJobs(accounts.publisher(name, sequence, 'routed'));
    const continuation = continuations.get(sequence);
    if (continuation?.followsSuccess !== true || continuation.source.queue.nameId === queue) return;
    if (jobs.getSubscription(queue).clients.size === 0 && history.queue(journal.text(queue)).link === null)
      return;
    continuations.delete(sequence);
    candidates -= 1;
  });
}
