/**
 * Finds the routes that are out of service. A route is in service if, once the cluster has settled after the last
 * fault, a message gets from its publisher to each of its subscribers, and is processed.
 *
 * Without a running consumer, the message only has to reach its queue. A delayed message only has to be accepted, and a
 * call needs its reply. Of consumers that compete, one is enough.
 */
import { describeRole, isCaller, isOriginator, isPublisher } from '../../../scenario/workload-roles.ts';
import { SECOND_US } from '../../../time.ts';
import type { BrokenOff } from '../../result/broken-off.ts';
import { findTrafficEndUs, type LostRoute, type QueueReader, type RouteDemands } from './route-demands.ts';
import { NEVER_US, type RouteLeg, type RouteSender, type RouteWatch } from './route-watch.ts';

/** A message that was published this shortly before the end of a run may still be on its way. */
const UNDER_WAY_US = 5 * SECOND_US;

export interface BrokenRoute {
  readonly sender: Pick<RouteSender, 'client' | 'workload'>;
  /**
   * Where messages stop. `sender`: it cannot send them, or gets no confirm or reply. `binding`: they find no queue.
   * `queue`: it does not take them. `readers`: nobody processes them.
   */
  readonly stop: 'sender' | 'binding' | 'queue' | 'readers';
  /** Empty if the messages stop before any queue is known. */
  readonly queue: string;
  /** The workloads or links that should process the messages, and do not. */
  readonly readers: readonly string[];
  /** For `queue`: the queues from which a shovel or federation link brings the sender's messages to it. */
  readonly sources?: readonly string[];
  readonly lost?: LostRoute;
  /** For `sender`: a way that it has lost as well. If its exchange went with that, the broker closes its channel. */
  readonly missed?: BrokenRoute;
  /** False if no message of the run ever got past that point, so that there was nothing to recover. */
  readonly hasWorked: boolean;
}

export interface RouteFindings {
  readonly broken: readonly BrokenRoute[];
  /** The queues that took a message in the state in which the run ended. */
  readonly workingQueues: ReadonlySet<string>;
  /** The consuming clients that went on to process a message when the run was continued. */
  readonly returningClients: ReadonlySet<string>;
  /** Present if the continuation reached a limit before it had shown the routes. The run then cannot pass. */
  readonly brokenOff?: BrokenOff;
}

export const NO_ROUTE_FINDINGS: RouteFindings = {
  broken: [],
  workingQueues: new Set(),
  returningClients: new Set(),
};

/** Which events count as evidence. */
export interface EvidenceWindow {
  /** Earlier events do not count. */
  readonly fromUs: number;
  /** A message that found no queue before this time does not count, because its binding may have come back. */
  readonly unroutableFromUs: number;
  /** An event after this time counts as the sequel of any other, such as the confirm of the latest message. */
  readonly anySequelFromUs: number;
}

/** The window of a run as it is written: from the last change on, in which each sender's last message decides. */
export function openWrittenWindow({ changedUs }: RouteWatch, endUs: number): EvidenceWindow {
  const fromUs = changedUs + 1;
  return { fromUs, unroutableFromUs: fromUs, anySequelFromUs: Math.max(fromUs, endUs - UNDER_WAY_US) };
}

/** True if each way that a sender has ever used has carried a message within the window. */
export function hasUsedAllLegs(
  watch: RouteWatch,
  demands: RouteDemands,
  { fromUs }: EvidenceWindow,
): boolean {
  return [...watch.senders.values()]
    .filter((sender) => demands.hasRoute(sender))
    .every(({ legs }) => [...legs.values()].every(({ routedUs }) => routedUs >= fromUs));
}

export function listBrokenRoutes(
  watch: RouteWatch,
  demands: RouteDemands,
  window: EvidenceWindow,
): readonly BrokenRoute[] {
  const judge = new RouteJudge(watch, demands, window);
  return [...watch.senders.values()].flatMap((sender) =>
    demands.hasRoute(sender) ? judge.list(sender) : [],
  );
}

/** Of the routes that a run has not shown to work, those whose traffic went on failing until the run ended. */
export function selectProven(broken: readonly BrokenRoute[], endUs: number): readonly BrokenRoute[] {
  return broken.filter(({ sender }) => findTrafficEndUs(sender.workload) >= endUs);
}

/** True if there are broken routes, and each ends at a queue that has taken nothing and still nacks after `sinceUs`. */
export function areAllRefused(
  { senders }: RouteWatch,
  broken: readonly BrokenRoute[],
  sinceUs: number,
): boolean {
  const isRefused = ({ sender, stop }: BrokenRoute): boolean =>
    stop === 'queue' && senders.get(sender.client)!.refusedUs >= sinceUs;
  return broken.length > 0 && broken.every(isRefused);
}

export function listWorkingQueues({ senders, journal }: RouteWatch, fromUs: number): ReadonlySet<string> {
  const legs = [...senders.values()].flatMap((sender) => [...sender.legs]);
  return new Set(legs.flatMap(([queue, { storedUs }]) => (storedUs >= fromUs ? journal.text(queue) : [])));
}

export function listHandlingClients({ handledUs, journal }: RouteWatch, fromUs: number): ReadonlySet<string> {
  const readers = [...handledUs.values()].flatMap((byReader) => [...byReader]);
  return new Set(readers.flatMap(([client, timeUs]) => (timeUs >= fromUs ? journal.text(client) : [])));
}

class RouteJudge {
  constructor(
    private readonly watch: RouteWatch,
    private readonly demands: RouteDemands,
    private readonly window: EvidenceWindow,
  ) {}

  list(sender: RouteSender): readonly BrokenRoute[] {
    const { workload, publishedUs, readUs, troubledUs } = sender;
    // A service only publishes when it gets an input. If it gets none, the route is broken before it.
    if (!isOriginator(workload) && publishedUs < this.window.fromUs) return [];
    const hasSent = this.follows(publishedUs, troubledUs) && this.follows(readUs, publishedUs);
    if (!hasSent) {
      if (this.demands.wasDismissed(sender)) return [];
      const missed = this.listMissedQueues(sender, new Set()).find(({ lost }) => lost !== undefined);
      return [{ ...this.stopAtSender(sender, readUs !== NEVER_US), ...(missed && { missed }) }];
    }
    const legs = [...sender.legs];
    const current = legs.filter(([, { routedUs }]) => routedUs >= this.window.fromUs);
    const broken = [
      ...current.flatMap(([queue, leg]) => this.judgeLeg(sender, queue, leg) ?? []),
      ...this.listMissedQueues(sender, new Set(current.map(([queue]) => queue))),
    ];
    if (broken.length > 0 || !this.awaitsAnswer(sender) || this.follows(sender.answeredUs, publishedUs))
      return broken;
    return [this.stopAtSender(sender, sender.answeredUs !== NEVER_US)];
  }

  /** True if `timeUs` is within the window, and can be the sequel of what happened at `earlierUs`. */
  private follows(timeUs: number, earlierUs: number): boolean {
    const { fromUs, anySequelFromUs } = this.window;
    return timeUs >= Math.max(fromUs, Math.min(earlierUs, anySequelFromUs));
  }

  private stopAtSender(sender: RouteSender, hasWorked: boolean): BrokenRoute {
    return { sender, stop: 'sender', queue: '', readers: [], hasWorked };
  }

  /**
   * A service acknowledges no input without its confirm, so that shows at the queue before it. A call needs no reply
   * once the scenario has stopped its servers.
   */
  private awaitsAnswer({ workload, legs }: RouteSender): boolean {
    if (isPublisher(workload)) return workload.confirms || workload.transaction !== undefined;
    const hasRetired = (queue: number): boolean =>
      this.watch.subscribers.has(queue) && this.listReaders(queue).length === 0;
    return isCaller(workload) && ![...legs.keys()].some(hasRetired);
  }

  private judgeLeg(sender: RouteSender, id: number, { routedUs, storedUs }: RouteLeg): BrokenRoute | null {
    const queue = this.watch.journal.text(id);
    const readers = this.listReaders(id);
    const idle = readers.filter((reader) => !this.hasHandled(reader, id, routedUs));
    const isServed = idle.length < (this.demands.isStream(queue) ? 1 : readers.length);
    if (!this.follows(storedUs, routedUs)) {
      const reached = [...sender.legs.keys()].map((each) => this.watch.journal.text(each));
      const sources = this.demands.listLinkSources(queue).filter((name) => reached.includes(name));
      return { sender, stop: 'queue', queue, readers: [], sources, hasWorked: storedUs !== NEVER_US };
    }
    if (readers.length === 0 || isServed) return null;
    return { sender, stop: 'readers', queue, readers: idle.map(({ name }) => name), hasWorked: true };
  }

  /** The queues that the sender's messages reached until a binding or the queue was taken away, and miss now. */
  private listMissedQueues(sender: RouteSender, current: ReadonlySet<number>): readonly BrokenRoute[] {
    const { journal } = this.watch;
    const { unroutable } = sender;
    const missed =
      unroutable !== null && unroutable.timeUs >= this.window.unroutableFromUs ? unroutable : null;
    const served = new Set([...current].flatMap((queue) => this.listReaders(queue)).map(({ name }) => name));
    const losses = [...sender.legs].flatMap(([id, { routedUs }]) => {
      const isNamed = missed?.queue === journal.text(id);
      const lost = current.has(id) && !isNamed ? null : this.demands.findLoss(sender, id);
      return lost !== null && (isNamed || lost.timeUs >= routedUs) ? { id, lost, isNamed } : [];
    });
    if (losses.length === 0 && missed !== null) {
      const hasWorked = current.size === 0 && sender.legs.size > 0;
      return [{ sender, stop: 'binding', queue: missed.queue, readers: [], hasWorked }];
    }
    return losses.flatMap(({ id, lost, isNamed }): BrokenRoute | [] => {
      const readers = this.listReaders(id).map(({ name }) => name);
      // A consumer that declares a new queue after each reconnect leaves the former ones behind.
      const isReplaced = !isNamed && readers.length > 0 && readers.every((name) => served.has(name));
      const state = { hasReaders: readers.length > 0, hasOtherQueues: current.size > 0 && missed === null };
      if (isReplaced || this.demands.isGivenUp(sender, journal.text(id), lost, state)) return [];
      return { sender, stop: 'binding', queue: journal.text(id), readers, lost, hasWorked: true };
    });
  }

  private listReaders(queue: number): readonly QueueReader[] {
    return this.demands.listReaders(this.watch, queue);
  }

  /** Any message of the queue counts, because the sender's own may wait behind a backlog. */
  private hasHandled({ clients }: QueueReader, queue: number, routedUs: number): boolean {
    const { handledUs, journal } = this.watch;
    return [...(handledUs.get(queue) ?? [])].some(
      ([client, timeUs]) => this.follows(timeUs, routedUs) && clients.includes(journal.text(client)),
    );
  }
}

/** The number of messages in which a publisher uses each of its routing keys and sets of headers. */
export function countRotation(workload: RouteSender['workload']): number {
  const keys = describeRole(workload).publishes?.routingKeys.length ?? 1;
  return keys * (isPublisher(workload) ? Math.max(1, workload.headers.length) : 1);
}
