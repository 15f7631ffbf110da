/**
 * Notes when a message last passed each part of its route. With `shop → orders → billing → invoices`, "shop"
 * and the service "billing" are senders, and each has one leg. `judge-routes.ts` reads these times.
 */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import type { Workload } from '../../../scenario/model.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import { isForwarder, isOriginator, isPoller } from '../../../scenario/workload-roles.ts';
import { streamCommitted, teardownBegan } from '../../../world/records/announcements.ts';
import {
  callAnswered,
  clientStopped,
  pollingStarted,
  consumerDied,
  handlerFailed,
} from '../../../world/records/applications.ts';
import * as cluster from '../../../world/records/cluster.ts';
import { delayBegan } from '../../../world/records/delays.ts';
import { forwarded, linkRunning, linkTerminated } from '../../../world/records/links.ts';
import * as messages from '../../../world/records/messages.ts';
import type { HeardRecord } from '../../../world/records/record.ts';
import { clusterChanges } from '../../../world/records/cluster-changes.ts';

/** The time of something that has not happened. It is before any other. */
export const NEVER_US = -1;

/** The stages at which a member of a quorum queue stores a message. A majority has it by then. */
const AFTER_COMMIT: ReadonlySet<string> = new Set<messages.CopyStage>(['commit', 'apply']);

/** The way from one sender into one queue. */
export interface RouteLeg {
  routedUs: number;
  storedUs: number;
  /** The highest sequence number stored. A replica that catches up stores lower ones, which prove nothing. */
  storedSequence: number;
}

/** One client that publishes. Queues are keyed by the journal's numbers for their names. */
export interface RouteSender {
  readonly client: string;
  readonly workload: Workload;
  readonly legs: Map<number, RouteLeg>;
  publishedUs: number;
  /** When a broker last read one of its messages, whatever became of it. */
  readUs: number;
  /** When it last got a confirm, or the reply to a call. */
  answeredUs: number;
  /** When it last got a nack. */
  refusedUs: number;
  /** When it last lost its connection or channel, or could not send a message that was due. */
  troubledUs: number;
  /** Its latest message that found no queue. `queue` is empty unless it once had one. */
  unroutable: { readonly timeUs: number; readonly exchange: string; readonly queue: string } | null;
}

export class RouteWatch {
  /** By client. */
  readonly senders = new Map<string, RouteSender>();
  /** The latest step, or change of a node, queue or alarm. */
  changedUs = NEVER_US;
  /** By queue, and then by client or link: when it last finished with a message of that queue. */
  readonly handledUs = new Map<number, Map<number, number>>();
  /** By queue: the workloads that have subscribed to it. */
  readonly subscribers = new Map<number, Set<string>>();
  /** By link, unless it runs: the record that ended it. */
  readonly linkEndings = new Map<number, RecordNumber>();
  readonly links = new Set<number>();
  /** By the journal's number for a client. Null if it is no sender. */
  private readonly sendersById: (RouteSender | null | undefined)[] = [];
  private isOver = false;

  constructor(
    readonly journal: Journal,
    workloads: readonly Workload[],
  ) {
    for (const workload of workloads.filter((each) => isOriginator(each) || isForwarder(each)))
      for (const { name } of getWorkloadClients(workload))
        this.senders.set(name, createSender(name, workload));
    journal.on(teardownBegan, () => void (this.isOver = true));
    this.watchChanges();
    this.watchSenders();
    this.watchReaders(workloads);
  }

  private findSender(client: number): RouteSender | null {
    const known = this.sendersById[client];
    if (known !== undefined) return known;
    return (this.sendersById[client] = this.senders.get(this.journal.text(client)) ?? null);
  }

  /** The end of a run closes connections and deletes exclusive queues, which says nothing about the routes. */
  private watchChanges(): void {
    const { journal } = this;
    for (const type of [...clusterChanges, cluster.alarmSet])
      journal.on(type, ({ timeUs }) => {
        if (!this.isOver) this.changedUs = timeUs;
      });
    const noteTrouble = (client: number, timeUs: number): void => {
      const sender = this.findSender(client);
      if (sender !== null && !this.isOver) sender.troubledUs = timeUs;
    };
    journal.on(messages.publishSkipped, ({ timeUs, workload }) => noteTrouble(workload, timeUs));
    journal.on(cluster.channelClosed, ({ timeUs, workload }) => noteTrouble(workload, timeUs));
    journal.on(cluster.connectionLost, ({ timeUs, client }) => noteTrouble(client, timeUs));
    journal.on(clientStopped, ({ timeUs, client }) => noteTrouble(client, timeUs));
  }

  private watchSenders(): void {
    const { journal } = this;
    journal.on(messages.published, ({ timeUs, publisher }) => {
      const sender = this.findSender(publisher);
      if (sender !== null) sender.publishedUs = timeUs;
    });
    journal.on(messages.routed, ({ timeUs, publisher, queue }) => {
      const sender = this.findSender(publisher);
      if (sender === null) return;
      sender.readUs = timeUs;
      getOrInsert(sender.legs, queue, createLeg).routedUs = timeUs;
    });
    const noteStored = ({ timeUs, publisher, sequence, queue }: HeardRecord<'message queue'>): void => {
      const leg = this.findSender(publisher)?.legs.get(queue);
      if (leg === undefined || sequence < leg.storedSequence) return;
      leg.storedUs = timeUs;
      leg.storedSequence = sequence;
    };
    // The members of a stream also store messages without a majority, so only a commit shows that it has taken one.
    journal.on(messages.copyStored, (copy) => {
      const isOfGroup = journal.text(copy.role) === 'member';
      if (!isOfGroup || AFTER_COMMIT.has(journal.text(copy.stage))) noteStored(copy);
    });
    // A queue does not store a message that it hands straight to a consumer with automatic acks.
    for (const type of [streamCommitted, messages.delivered, forwarded])
      journal.on<HeardRecord<'message queue'>>(type, noteStored);
    journal.on(delayBegan, ({ timeUs, publisher }) => {
      const sender = this.findSender(publisher);
      if (sender !== null) sender.readUs = timeUs;
    });
    journal.on(messages.unroutable, ({ timeUs, publisher, exchange, queue }) => {
      const sender = this.findSender(publisher);
      if (sender === null) return;
      sender.readUs = timeUs;
      sender.unroutable = { timeUs, exchange: journal.text(exchange), queue: journal.text(queue) };
    });
    for (const type of [messages.confirmed, callAnswered])
      journal.on<HeardRecord<'message'>>(type, ({ timeUs, publisher }) => {
        const sender = this.findSender(publisher);
        if (sender !== null) sender.answeredUs = timeUs;
      });
    journal.on(messages.nacked, ({ timeUs, publisher }) => {
      const sender = this.findSender(publisher);
      if (sender !== null) sender.refusedUs = timeUs;
    });
  }

  private watchReaders(workloads: readonly Workload[]): void {
    const { journal } = this;
    const handle = (reader: number, queue: number, timeUs: number): void =>
      void getOrInsert(this.handledUs, queue, () => new Map<number, number>()).set(reader, timeUs);
    // What becomes of a message that a consumer fails or rejects is its outcome. The consumer is at work all the same.
    const { acked, worked, deduplicated, skipped, rejectSent } = messages;
    for (const type of [acked, worked, deduplicated, skipped, rejectSent, handlerFailed, consumerDied])
      journal.on<HeardRecord<'workload queue'>>(type, ({ timeUs, workload, queue }) =>
        handle(workload, queue, timeUs),
      );
    // A client that polls has no handler.
    const pollers = new Set(workloads.filter(isPoller).flatMap(getWorkloadClients).map(getName));
    if (pollers.size > 0)
      journal.on(messages.delivered, ({ timeUs, workload, queue }) => {
        if (pollers.has(journal.text(workload))) handle(workload, queue, timeUs);
      });
    for (const type of [cluster.consumerStarted, pollingStarted])
      journal.on<HeardRecord<'workload queue'>>(type, ({ workload, queue }) => {
        getOrInsert(this.subscribers, queue, () => new Set<string>()).add(journal.text(workload));
      });
    journal.on(forwarded, ({ timeUs, link, queue }) => handle(link, queue, timeUs));
    journal.on(linkRunning, ({ link }) => {
      this.links.add(link);
      this.linkEndings.delete(link);
    });
    journal.on(linkTerminated, ({ link, because }) => {
      if (!this.isOver && !this.linkEndings.has(link)) this.linkEndings.set(link, because);
    });
  }
}

function getName({ name }: { readonly name: string }): string {
  return name;
}

function createSender(client: string, workload: Workload): RouteSender {
  return {
    client,
    workload,
    legs: new Map(),
    publishedUs: NEVER_US,
    readUs: NEVER_US,
    answeredUs: NEVER_US,
    refusedUs: NEVER_US,
    troubledUs: NEVER_US,
    unroutable: null,
  };
}

function createLeg(): RouteLeg {
  return { routedUs: NEVER_US, storedUs: NEVER_US, storedSequence: 0 };
}
