/**
 * Runs a scenario and keeps its journal: every message with its copies, and every other record. The checker judges
 * answers by this alone, and by the final state of nodes and queues. It uses neither the ledger nor the history.
 */
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import type { Journal } from '../../sim/kernel/journal.ts';
import { type RenderedRecord, renderRecord } from '../../sim/kernel/journal-text.ts';
import * as bulk from '../../sim/world/records/bulk.ts';
import { queueDepth, faultBegan, stepLocated } from '../../sim/world/records/cluster.ts';
import { delayBegan, delayPending, delayStranded } from '../../sim/world/records/delays.ts';
import { forwarded, linkRouted } from '../../sim/world/records/links.ts';
import * as records from '../../sim/world/records/messages.ts';
import type { Scenario, Workload } from '../../sim/scenario/model.ts';
import { getWorkloadClients } from '../../sim/scenario/workload-clients.ts';
import type { HeardRecord } from '../../sim/world/records/record.ts';
import { createAttempts, listenToAttempts } from './attempts.ts';
import { listenToTraces, type TracedRecord } from './traces.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import type { RunWithHistory } from '../../sim/output/scenario-run.ts';

export interface TrackedMessage {
  readonly client: string;
  readonly sequence: number;
  readonly publishedUs: number;
  attempts: number;
  lastAttemptUs: number;
  confirmedUs: number | null;
  /** The confirms after the first one. */
  readonly reconfirmedUs: number[];
  nacks: number;
  /** True if the last attempt was nacked. */
  isNacked: boolean;
  returns: number;
  isRolledBack: boolean;
  /** Set if a channel found no queue. `queue` is one that the message would have reached, or empty. */
  unroutable: { readonly queue: string; readonly timeUs: number } | null;
  /** The time at which a broker discarded the last attempt with its connection. */
  discardedUs: number | null;
  /** Set if the delayed message plugin took it. `heldFor` are its queues if the plugin still has it at the end. */
  delay: { readonly dueUs: number; readonly heldFor: string[]; isStranded: boolean } | null;
  /** The nodes and proxies to which it was sent, and the nodes that routed or discarded it. */
  readonly passed: Set<string>;
  readonly copies: TrackedCopy[];
  readonly trace: TracedRecord[];
}

/** A message in one queue. */
export interface TrackedCopy {
  readonly message: TrackedMessage;
  readonly queue: string;
  readonly routedUs: number;
  /** How often the message was routed to the queue. */
  arrivals: number;
  /** The time at which a replica last lost the copy; -1 if none did. */
  destroyedUs: number;
  /** When each node lost the copy, unless it has stored it again. */
  readonly destroyedOn: Map<string, number>;
  isDeadLetter: boolean;
  storedUs: number | null;
  /** The nodes whose replicas have the copy now, once for each instance. */
  readonly holders: string[];
  /** Every node that ever stored the copy. */
  readonly storedOn: string[];
  /** The leaders that handed it out. With automatic acknowledgement, they need not store it first. */
  readonly takenOn: Set<string>;
  readonly deliveries: TrackedDelivery[];
  /** Deliveries that the consumer did not handle: it crashed with them, or skipped them. */
  unhandled: number;
  deduplicated: number;
  /** The time of the first acknowledgement, or of the end of the work with automatic acknowledgement. */
  handledUs: number | null;
  drains: number;
  drainedUs: number | null;
  isAutoAcked: boolean;
  isFinished: boolean;
  /** A leader has removed its last instance, and none has stored another since. Followers record no removals. */
  isRemoved: boolean;
  finishedUs: number;
  isForwarded: boolean;
  isLockedUp: boolean;
  /** The queue was at its limit, and did not take the copy. */
  isRefused: boolean;
  isKeptDeadLetter: boolean;
  /** How a policy, a consumer or an operator ended the copy, such as `expired`. */
  readonly endings: { readonly how: string; readonly timeUs: number }[];
  /** Periods between an ending and the message's return to the same queue. */
  readonly absences: { readonly fromUs: number; readonly untilUs: number }[];
}

export interface TrackedDelivery {
  readonly client: string;
  readonly timeUs: number;
  /** The time of the previous delivery to this client, from any queue. */
  readonly previousUs: number;
  readonly isRedelivered: boolean;
  readonly copy: TrackedCopy;
}

/** Any record that is not part of a message's normal flow. */
export interface JournalEvent {
  readonly number: number;
  readonly timeUs: number;
  readonly fields: RenderedRecord;
}

export class RunRecording {
  readonly run: RunWithHistory;
  readonly messages: TrackedMessage[] = [];
  readonly copies: TrackedCopy[] = [];
  readonly deliveries: TrackedDelivery[] = [];
  /** When the messages were due that their publishers never sent. */
  readonly unsentDueUs: number[] = [];
  readonly attempts = createAttempts();
  /** The workload of each client, with the client's number filled in. */
  readonly clients: ReadonlyMap<string, Workload>;
  /** The time at which the clients were closed. */
  readonly endUs: number;
  private readonly eventsByType = new Map<string, JournalEvent[]>();

  constructor(
    readonly scenario: Scenario,
    readonly seed = scenario.seed,
    options: { readonly forReport?: boolean } = {},
  ) {
    this.clients = new Map(
      scenario.workloads.flatMap(getWorkloadClients).map(({ name, spec }) => [name, spec]),
    );
    this.run = simulate(scenario, { seed, ...options, onJournal: (journal) => this.listen(journal) });
    this.endUs = Math.round(this.run.result.duration * 1_000_000);
  }

  /** The records of these types in order of time; those of all types if none is given. */
  events(...types: readonly string[]): readonly JournalEvent[] {
    if (types.length === 1) return this.eventsByType.get(types[0]!) ?? [];
    return (types.length === 0 ? [...this.eventsByType.keys()] : types)
      .flatMap((type) => this.eventsByType.get(type) ?? [])
      .toSorted((a, b) => a.timeUs - b.timeUs);
  }

  /** True if a limit ended the run, so that messages were still in flight. */
  get isIncomplete(): boolean {
    return this.run.result.verdict === 'unknown';
  }

  private listen(journal: Journal): void {
    const byPublisher: TrackedMessage[][] = [];
    const getMessage = ({ publisher, sequence }: MessageId): TrackedMessage =>
      byPublisher[publisher]![sequence]!;
    const getCopy = (
      record: MessageId & { readonly queue: number; readonly timeUs: number },
    ): TrackedCopy => {
      const message = getMessage(record);
      const queue = journal.text(record.queue);
      const known = message.copies.find((copy) => copy.queue === queue);
      if (known !== undefined) return known;
      const copy = newCopy(message, queue, record.timeUs);
      message.copies.push(copy);
      this.copies.push(copy);
      return copy;
    };
    const publish = ({ timeUs, workload, publisher, sequence }: Publish): void => {
      const message = ((byPublisher[publisher] ??= [])[sequence] ??= newMessage(
        journal.text(workload),
        sequence,
        timeUs,
      ));
      if (message.attempts === 0) this.messages.push(message);
      message.attempts += 1;
      message.lastAttemptUs = timeUs;
      message.isNacked = false;
      message.discardedUs = null;
    };
    const deliver = deliverer(journal, getCopy, this.deliveries);
    journal.on(records.published, publish);
    journal.on(records.delivered, deliver);
    listenToAttempts(journal, { getMessage, getCopy }, this.attempts);
    listenToBulk(journal, { publish, deliver, getMessage, getCopy });
    listenToPublishes(journal, getMessage);
    listenToTraces(journal, ({ publisher, sequence }) => byPublisher[publisher]?.[sequence]);
    listenToDelays(journal, getMessage);
    listenToReplicas(journal, getCopy);
    listenToConsumers(journal, getCopy);
    journal.on(records.publishSkipped, ({ timeUs, durationUs }) =>
      this.unsentDueUs.push(timeUs - durationUs),
    );
    const frequent = new Set<unknown>([
      ...Object.values(records),
      ...Object.values(bulk),
      queueDepth,
      forwarded,
      linkRouted,
    ]);
    frequent.delete(records.bufferDropped);
    frequent.delete(records.streamJumped);
    frequent.delete(records.streamResumed);
    // The line of a step is only announced, just before its record.
    let line = 0;
    journal.on(stepLocated, (located) => void (line = located.line));
    journal.onAny((type, record) => {
      if (frequent.has(type)) return;
      const { timeUs, slots } = record;
      const fields = { ...renderRecord(type, timeUs, slots, journal), ...(type === faultBegan && { line }) };
      getOrInsert(this.eventsByType, type.name, () => []).push({
        number: journal.recordsWritten,
        timeUs,
        fields,
      });
    });
  }
}

interface MessageId {
  readonly publisher: number;
  readonly sequence: number;
}

type GetCopy = (record: MessageId & { readonly queue: number; readonly timeUs: number }) => TrackedCopy;

type Publish = MessageId & { readonly workload: number; readonly timeUs: number };
type Deliver = (record: Publish & { readonly queue: number; readonly redelivered: boolean }) => void;

/** Expands the records of fast-forward and of starting backlogs into single messages. */
function listenToBulk(
  journal: Journal,
  single: {
    publish: (record: Publish) => void;
    deliver: Deliver;
    getMessage: (id: MessageId) => TrackedMessage;
    getCopy: GetCopy;
  },
): void {
  const { publish, deliver, getMessage, getCopy } = single;
  /** The record once for each of its messages. */
  const each = <Run extends MessageId & { readonly messages: number; readonly stride?: number }>(run: Run) =>
    Array.from({ length: run.messages }, (_, nth) => ({
      ...run,
      sequence: run.sequence + nth * (run.stride ?? 1),
    }));
  const finish = (copy: TrackedCopy, timeUs: number): void => {
    Object.assign(copy, { isFinished: true, isRemoved: true, finishedUs: timeUs });
    copy.storedUs ??= timeUs;
    copy.holders.length = 0;
  };
  journal.on(bulk.bulkPublished, ({ timeUs, workload, publisher, sequence, messages, elapsedUs }) => {
    for (let nth = 0; nth < messages; nth += 1) {
      const sentUs = timeUs - Math.round((elapsedUs * (messages - 1 - nth)) / messages);
      publish({ timeUs: sentUs, workload, publisher, sequence: sequence + nth });
    }
  });
  journal.on(bulk.bulkConfirmed, ({ publisher, sequence, messages, latencyUs }) => {
    for (const message of each({ publisher, sequence, messages }).map(getMessage))
      message.confirmedUs = message.publishedUs + Math.max(0, latencyUs);
  });
  journal.on(bulk.bulkRouted, ({ timeUs, publisher, sequence, messages, stride, queue }) =>
    each({ timeUs, publisher, sequence, messages, stride, queue }).forEach(getCopy),
  );
  journal.on(bulk.bulkStored, ({ timeUs, publisher, sequence, messages, stride, queue, node }) => {
    for (const copy of each({ timeUs, publisher, sequence, messages, stride, queue }).map(getCopy)) {
      copy.storedUs ??= timeUs;
      // A replica that takes a backlog back records it again.
      for (const nodes of [copy.storedOn, copy.holders])
        if (!nodes.includes(journal.text(node))) nodes.push(journal.text(node));
    }
  });
  journal.on(bulk.bulkRedelivered, ({ timeUs, workload, publisher, sequence, queue, rounds }) => {
    for (let round = 0; round < rounds; round += 1)
      deliver({ timeUs, workload, publisher, sequence, queue, redelivered: true });
  });
  journal.on(bulk.bulkDelivered, ({ timeUs, workload, publisher, sequence, messages, stride, queue }) => {
    for (const record of each({
      timeUs,
      workload,
      publisher,
      sequence,
      messages,
      stride,
      queue,
      redelivered: false,
    })) {
      deliver(record);
      getCopy(record).handledUs ??= timeUs;
      finish(getCopy(record), timeUs);
    }
  });
  journal.on(bulk.bulkDrained, ({ timeUs, publisher, sequence, messages, stride, queue }) => {
    for (const copy of each({ timeUs, publisher, sequence, messages, stride, queue }).map(getCopy)) {
      copy.drains += 1;
      copy.drainedUs = timeUs;
      finish(copy, timeUs);
    }
  });
}

function listenToDelays(journal: Journal, getMessage: (id: MessageId) => TrackedMessage): void {
  journal.on(delayBegan, (record) => {
    getMessage(record).delay = { dueUs: record.timeUs + record.delayUs, heldFor: [], isStranded: false };
  });
  for (const type of [delayPending, delayStranded])
    journal.on<HeardRecord<'message queue'>>(type, (record) => {
      const delay = getMessage(record).delay!;
      delay.heldFor.push(journal.text(record.queue));
      delay.isStranded = type === delayStranded;
    });
}

function listenToPublishes(journal: Journal, getMessage: (id: MessageId) => TrackedMessage): void {
  journal.on(records.confirmed, (record) => {
    const message = getMessage(record);
    if (message.confirmedUs === null) message.confirmedUs = record.timeUs;
    else message.reconfirmedUs.push(record.timeUs);
  });
  journal.on(records.nacked, (record) => {
    getMessage(record).nacks += 1;
    getMessage(record).isNacked = true;
  });
  const pass = (record: MessageId & { readonly node: number }): void =>
    void getMessage(record).passed.add(journal.text(record.node));
  journal.on(records.published, pass);
  journal.on(records.routed, pass);
  journal.on(records.deadLetterRouted, pass);
  journal.on(records.unroutable, pass);
  journal.on(records.publishDropped, pass);
  journal.on(records.returned, (record) => (getMessage(record).returns += 1));
  journal.on(records.rolledBack, (record) => (getMessage(record).isRolledBack = true));
  journal.on(records.publishDropped, (record) => (getMessage(record).discardedUs = record.timeUs));
  journal.on(records.unroutable, (record) => {
    getMessage(record).unroutable = { queue: journal.text(record.queue), timeUs: record.timeUs };
  });
}

function listenToReplicas(journal: Journal, getCopy: GetCopy): void {
  const release = (record: Parameters<GetCopy>[0] & { readonly node: number }): TrackedCopy => {
    const copy = getCopy(record);
    const index = copy.holders.indexOf(journal.text(record.node));
    if (index !== -1) copy.holders.splice(index, 1);
    return copy;
  };
  const remove = (record: Parameters<typeof release>[0]): TrackedCopy => {
    const copy = release(record);
    const count = (node: string): number => copy.holders.filter((holder) => holder === node).length;
    const left = count(journal.text(record.node));
    copy.isRemoved ||= left === 0;
    // Followers remove the instance too, without a record.
    for (const node of left === 0 ? [] : new Set(copy.holders))
      if (count(node) > left) copy.holders.splice(copy.holders.indexOf(node), 1);
    return copy;
  };
  journal.on(records.routed, (record) => (getCopy(record).arrivals += 1));
  journal.on(records.deadLetterRouted, (record) => (getCopy(record).arrivals += 1));
  journal.on(records.deadLetterRouted, (record) => (getCopy(record).isDeadLetter = true));
  journal.on(records.deadLetterKept, (record) => (getCopy(record).isKeptDeadLetter = true));
  journal.on(records.copyStored, (record) => {
    const copy = getCopy(record);
    const node = journal.text(record.node);
    copy.storedUs ??= record.timeUs;
    copy.destroyedOn.delete(node);
    if (!copy.storedOn.includes(node)) copy.storedOn.push(node);
    const isRecovered = journal.text(record.how) === 'recover';
    // In a quorum queue, every replica is a member, and the leader is the one that commits.
    const isLeader = journal.text(record.role) === 'leader' || journal.text(record.stage) === 'commit';
    const isNewAtLeader = !isRecovered && isLeader;
    // What this node held as a follower went with the removal at the former leader.
    if (isNewAtLeader && copy.isRemoved)
      while (copy.holders.includes(node)) copy.holders.splice(copy.holders.indexOf(node), 1);
    if (!isRecovered || !copy.holders.includes(node)) copy.holders.push(node);
    const ending = copy.endings.at(-1);
    if (isNewAtLeader && copy.isRemoved && ending !== undefined)
      copy.absences.push({ fromUs: ending.timeUs, untilUs: record.timeUs });
    if (isNewAtLeader) copy.isRemoved = false;
  });
  journal.on(records.copyTaken, (record) => (getCopy(record).isAutoAcked ||= record.autoAck));
  journal.on(records.copyTaken, (record) => getCopy(record).takenOn.add(journal.text(record.node)));
  journal.on(records.publishRefused, (record) => (getCopy(record).isRefused = true));
  journal.on(records.copyLockedUp, (record) => (getCopy(record).isLockedUp = true));
  journal.on(records.copyRequeued, (record) => (getCopy(record).isLockedUp = false));
  journal.on(records.copyDestroyed, (record) => {
    const copy = release(record);
    copy.destroyedUs = record.timeUs;
    copy.destroyedOn.set(journal.text(record.node), record.timeUs);
  });
  journal.on(records.copyFinished, (record) => {
    const copy = remove(record);
    copy.isFinished = true;
    copy.finishedUs = record.timeUs;
  });
  journal.on(records.copyEnded, (record) => {
    remove(record).endings.push({ how: journal.text(record.how), timeUs: record.timeUs });
  });
  journal.on(forwarded, (record) => (getCopy(record).isForwarded = true));
}

function deliverer(journal: Journal, getCopy: GetCopy, deliveries: TrackedDelivery[]): Deliver {
  const lastUs = new Map<number, number>();
  return (record) => {
    const { workload, timeUs, redelivered } = record;
    const copy = getCopy(record);
    const previousUs = lastUs.get(workload) ?? 0;
    lastUs.set(workload, timeUs);
    const delivery = { client: journal.text(workload), timeUs, previousUs, isRedelivered: redelivered, copy };
    copy.deliveries.push(delivery);
    deliveries.push(delivery);
  };
}

function listenToConsumers(journal: Journal, getCopy: GetCopy): void {
  for (const type of [records.acked, records.worked])
    journal.on(type, (record) => (getCopy(record).handledUs ??= record.timeUs));
  for (const type of [records.forgotten, records.skipped])
    journal.on(type, (record) => (getCopy(record).unhandled += 1));
  journal.on(records.deduplicated, (record) => (getCopy(record).deduplicated += 1));
  journal.on(records.drained, (record) => {
    getCopy(record).drains += 1;
    getCopy(record).drainedUs = record.timeUs;
  });
}

function newMessage(client: string, sequence: number, publishedUs: number): TrackedMessage {
  return {
    client,
    sequence,
    publishedUs,
    attempts: 0,
    lastAttemptUs: publishedUs,
    confirmedUs: null,
    reconfirmedUs: [],
    nacks: 0,
    isNacked: false,
    returns: 0,
    isRolledBack: false,
    unroutable: null,
    discardedUs: null,
    delay: null,
    passed: new Set(),
    copies: [],
    trace: [],
  };
}

function newCopy(message: TrackedMessage, queue: string, routedUs: number): TrackedCopy {
  return {
    message,
    queue,
    routedUs,
    arrivals: 0,
    destroyedUs: -1,
    destroyedOn: new Map(),
    isDeadLetter: false,
    storedUs: null,
    holders: [],
    storedOn: [],
    takenOn: new Set(),
    deliveries: [],
    unhandled: 0,
    deduplicated: 0,
    handledUs: null,
    drains: 0,
    drainedUs: null,
    isAutoAcked: false,
    isFinished: false,
    isRemoved: false,
    finishedUs: 0,
    isForwarded: false,
    isLockedUp: false,
    isRefused: false,
    isKeptDeadLetter: false,
    endings: [],
    absences: [],
  };
}

/** Caches a function of a recording. */
export function perRecording<T>(compute: (recording: RunRecording) => T): (recording: RunRecording) => T {
  const cache = new WeakMap<RunRecording, T>();
  return (recording) => {
    if (!cache.has(recording)) cache.set(recording, compute(recording));
    return cache.get(recording)!;
  };
}
