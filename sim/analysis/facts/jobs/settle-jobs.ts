/**
 * Gives every job (one per message and subscriber) its final state when the run is over. `trace-message.ts` follows the
 * copies of a message. This file adds the messages that reached no queue or were never sent, and `publisher-view.ts`
 * what only their publisher knows.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { fail } from '../../../kernel/invariant.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { Decision } from '../messages/decisions.ts';
import { type CopyAccount, type PublisherAccount, walkCopies } from '../messages/accounts.ts';
import { hasFlag } from '../messages/flags.ts';
import { hasFailedSession, isDirectReply, wasForNobody } from '../messages/for-nobody.ts';
import { CopyFlag, IdFlag } from '../messages/message-flags.ts';
import { StateTable } from '../messages/state-table.ts';
import type { Continuation } from './job-accounts.ts';
import { listPublishedFlows } from './flows.ts';
import type { TracedJob } from './job-state.ts';
import type { JobCounter, JobSink } from './job-sink.ts';
import { listRoots, type TraceContext } from './lineage.ts';
import { findMessageRoutes, type RouteNumbering, rotateRoutes } from './message-routes.ts';
import { listShortMoves } from './missed-targets.ts';
import type { ServiceInput } from './open-outputs.ts';
import type { PublishClock } from './publish-clock.ts';
import type { ClientRole } from './roles.ts';
import { isServerNamed, traceMessage } from './trace-message.ts';
import type { Inboxes } from './inboxes.ts';
import { SurplusOutputs } from './surplus-outputs.ts';
import { dealUnsent, type UnsentBatch } from './unsent.ts';
import type { MessageFlowKey } from '../../result/flows.ts';
import type { JobReasons } from '../../result/work.ts';
import { PublisherView } from './publisher-view.ts';

export interface SettleContext extends Omit<TraceContext, 'listContinuations'> {
  readonly inboxes: Inboxes;
  readonly endUs: number;
  /** A limit ended the run while messages were still under way. */
  readonly brokenOff: boolean;
  /** True if the scenario binds anything to the exchange. */
  readonly isBound: (exchange: string) => boolean;
  /** The queues to which a flow is bound when the run begins, as far as the scenario shows. */
  readonly listBoundQueues: (flow: MessageFlowKey) => readonly string[];
  /** True if the scenario says that nobody has to listen to the exchange. */
  readonly mayBeUnroutable: (exchange: string) => boolean;
  /** The messages that each client should have sent and did not. */
  readonly unsent: ReadonlyMap<string, readonly UnsentBatch[]>;
}

/** Different histories of one publisher's messages that are remembered, to trace each of them only once. */
const REMEMBERED_MAX = 64;

/** Changes no account, so it can be repeated. Pauses after each page of messages, for a reader who streams them. */
export function* settleJobs(context: SettleContext, sink: JobSink): Generator<void, void> {
  const { accounts } = context.jobs;
  const chains = linkContinuations(context);
  const trace: TraceContext = {
    ...context,
    listContinuations: ({ publisher, sequence }) => chains.next.get(publisher)?.get(sequence) ?? [],
  };
  const surplus = new SurplusOutputs(trace, context.inboxes, sink);
  const rotations = new Map<string, readonly RouteAudience[]>();
  for (const publisher of accounts.publishers) {
    const role = context.roles.get(publisher.workload.nameId);
    if (role.sendsReplies) continue;
    const settlement = new PublisherSettlement(context, trace, sink, surplus, publisher, role, chains);
    yield* settlement.settle();
    if (context.unsent.has(publisher.name)) rotations.set(publisher.name, settlement.listNextAudiences());
  }
  for (const [client, batches] of context.unsent) {
    const origin = { publisher: context.roles.find(client).workload, isConfirmed: false, decision: null };
    const ofRefused = new Map<RouteAudience, readonly JobCounter[]>();
    const ofLost = new Map<RouteAudience, readonly JobCounter[]>();
    for (const [audience, batch] of dealUnsent(batches, rotations.get(client) ?? [[]])) {
      const isLost = batch.lostUs !== undefined;
      const create = () =>
        sink.createCounters(
          isLost
            ? listUnroutedJobs(context, audience ?? [], 'gone', 'lost_in_buffer')
            : listUnroutedJobs(context, audience ?? [], 'refused', 'unsent'),
          { ...origin, isForNobody: audience === null },
        );
      for (const counter of getOrInsert(isLost ? ofLost : ofRefused, audience, create))
        counter.addUnsent(batch, client);
    }
    yield;
  }
}

/** A queue that messages were meant for. It has no account of them if it was missing from the start. */
interface MeantQueue {
  readonly queue: Pick<CopyAccount['queue'], 'name' | 'isStream'>;
}

/** The queues of a routing key: empty if the run has not shown them, and null if it has shown that there is none. */
type RouteAudience = readonly MeantQueue[] | null;

/** Which messages carry on the job of which. */
interface Chains {
  readonly next: ReadonlyMap<PublisherAccount, ReadonlyMap<number, readonly Continuation[]>>;
  readonly carriers: ReadonlyMap<PublisherAccount, ReadonlySet<number>>;
  /** The inputs of services whose outputs have all failed, by the last of these. */
  readonly lastAttempts: ReadonlyMap<PublisherAccount, ReadonlyMap<number, ServiceInput>>;
}

function linkContinuations({ jobs, subscribers }: SettleContext): Chains {
  const next = new Map<PublisherAccount, Map<number, Continuation[]>>();
  const carriers = new Map<PublisherAccount, Set<number>>();
  const returns = (message: Continuation): boolean =>
    listRoots(jobs, message).some(({ queue }) =>
      subscribers.listDestinations(queue.name).includes(message.source.queue.name),
    );
  for (const publisher of jobs.accounts.publishers)
    for (const continuation of jobs.getPublisherJobs(publisher).continuations.values()) {
      if (continuation.followsSuccess && !returns(continuation)) continue;
      const { cause, sequence } = continuation;
      const ofPublisher = getOrInsert(next, cause.publisher, () => new Map<number, Continuation[]>());
      getOrInsert(ofPublisher, cause.sequence, () => []).push(continuation);
      getOrInsert(carriers, publisher, () => new Set<number>()).add(sequence);
    }
  return { next, carriers, lastAttempts: jobs.openOutputs.listLastAttempts() };
}

/** The jobs of a message that reached no queue: one for each subscriber of `audience`, or else one for nobody known. */
function listUnroutedJobs<State extends 'gone' | 'refused' | 'waiting'>(
  { subscribers, roles }: SettleContext,
  audience: readonly MeantQueue[],
  state: State,
  reason: JobReasons[State],
): readonly TracedJob[] {
  const names = audience.map(({ queue }) => queue.name);
  const meant = audience.flatMap(({ queue }) => {
    const { clients, workloads, isConsumed } = subscribers.get(queue.name);
    // A queue that only passes its messages on to another of these adds no subscriber.
    if (!isConsumed && subscribers.listDestinations(queue.name).some((name) => names.includes(name)))
      return [];
    return queue.isStream && isConsumed
      ? clients.map((reader) => ({ home: queue.name, consumers: [roles.find(reader).workload], reader }))
      : [{ home: queue.name, consumers: workloads }];
  });
  const job = { state, reason, queue: '', successes: 0, isPoison: false, mark: null, subscription: null };
  return (meant.length === 0 ? [{ home: '', consumers: [] }] : meant).map((each) => ({ ...job, ...each }));
}

interface TracedHistory {
  readonly states: Int32Array;
  readonly roots: readonly CopyAccount[];
  readonly jobs: readonly TracedJob[];
  counters?: readonly Pick<JobCounter, 'add'>[];
}

class PublisherSettlement {
  /** The audience: the queues that the latest message was meant for, if that predicts the next one. */
  private audience: readonly MeantQueue[] = [];
  /** The audience of each routing key, and the queues that each key reached first. */
  private readonly audiences: (readonly MeantQueue[])[];
  private readonly firstAudiences: (readonly MeantQueue[])[] = [];
  private readonly unreached = new Map<string, MeantQueue>();
  private readonly deadRoutes = new Set<number>();
  private missed: readonly MeantQueue[] = [];
  private readonly remembered: TracedHistory[] = [];
  /** Ranges that reached no queue before any message showed the audience. */
  private postponed: (readonly [from: number, to: number])[] | null = [];
  private readonly blockedFrom: number;
  private readonly routes: RouteNumbering;
  private readonly knowsRoutes: boolean;
  private readonly clock: PublishClock;
  private readonly view: PublisherView;
  private readonly flows: readonly MessageFlowKey[];
  /** True if messages are settled one routing key at a time, because a successor may want only some of the keys. */
  private readonly settlesByKey: boolean;

  constructor(
    private readonly context: SettleContext,
    private readonly trace: TraceContext,
    private readonly sink: JobSink,
    surplus: SurplusOutputs,
    private readonly publisher: PublisherAccount,
    private readonly role: ClientRole,
    private readonly chains: Chains,
  ) {
    this.view = new PublisherView(context, trace, surplus, publisher, chains.lastAttempts.get(publisher));
    this.blockedFrom = this.findFirstBlocked();
    const routes = findMessageRoutes(context, publisher);
    // The keys of a handler module need not repeat. If they all lead to one queue, any message shows the audience.
    const shown = routes?.rotates === false && publisher.copyAccounts.length === 1 ? null : routes;
    this.knowsRoutes = shown !== null || role.routes !== null;
    this.routes = shown ?? rotateRoutes(1, publisher);
    this.audiences = Array.from({ length: this.routes.count }, () => this.audience);
    this.clock = context.jobs.getPublisherJobs(publisher).clock;
    this.flows = role.spec === null ? [] : listPublishedFlows(role.spec);
    this.settlesByKey =
      this.routes.rotates &&
      this.routes.count > 1 &&
      publisher.copyAccounts.some(({ queue }) => context.demand.isDeclaredAgain(queue.name));
  }

  *settle(): Generator<void, void> {
    const { publisher } = this;
    const { copyAccounts, publishedIds, name } = publisher;
    const carriers = this.chains.carriers.get(publisher);
    const canRemember = copyAccounts.every(({ fitsInFlags, queue }) => fitsInFlags && !queue.isStream);
    let settled = 0;
    const visit = (from: number, to: number, states: Int32Array): void => {
      settled += to - from;
      if (carriers?.has(from) === true) {
        if (hasFlag(publisher.ids.get(from), IdFlag.confirmed)) this.sink.addConfirmedCopy?.();
        return;
      }
      const rememberedHistory = canRemember
        ? this.remembered.find((each) => areEqual(each.states, states))
        : undefined;
      this.settleRange(rememberedHistory ?? this.traceHistory(from, states), from, to);
    };
    const tables = this.listTables();
    for (let page = 0; page < publisher.ids.pageCount; page += 1) {
      walkCopies(tables, copyAccounts, visit, page);
      yield;
    }
    const postponed = this.postponed!;
    this.postponed = null;
    for (const [from, to] of postponed) {
      this.settleRange(null, from, to);
      yield;
    }
    if (settled !== publishedIds)
      fail(`conservation: ${name} published ${publishedIds} ids, the jobs of ${settled} have a state`);
  }

  /** Whom the publisher's next messages would have been for, in turn. Equal audiences are one object. */
  listNextAudiences(): readonly RouteAudience[] {
    const { audiences, publisher } = this;
    const distinct = new Map<string, RouteAudience>();
    return audiences.map((_, nth) => {
      const route = (publisher.highestPublished + 1 + nth) % audiences.length;
      const audience = audiences[route]!;
      if (audience.length === 0 && this.deadRoutes.has(route)) return null;
      return getOrInsert(distinct, audience.map(({ queue }) => queue.name).join('\n'), () => audience);
    });
  }

  /** Messages with equal histories are settled together, unless their routing keys have different audiences. */
  private settleRange(history: TracedHistory | null, from: number, to: number): void {
    const { audiences, routes } = this;
    for (let start = from, end = from; start < to; start = end) {
      const route = routes.find(start);
      const audience = audiences[route]!;
      // The first message that a route delivers is settled alone, because the routes may be bound differently.
      const isFirst =
        audience.length === 0 && history !== null && history.roots.length > 0 && routes.count > 1;
      const isUniform =
        routes.rotates &&
        !isFirst &&
        !this.settlesByKey &&
        to - start >= audiences.length &&
        audiences.every((each) => areEqual(each, audience));
      end = isUniform || !routes.rotates ? to : start + 1;
      if (history !== null && history.roots.length > 0) {
        this.settleRouted(history, start, end);
        if (isUniform) audiences.fill(this.audience);
        else audiences[route] = this.audience;
      } else if (audience.length === 0 && this.postponed !== null) this.postponed.push([start, end]);
      else this.settleUnrouted(audience, start, end);
    }
  }

  private settleRouted(history: TracedHistory, from: number, to: number): void {
    const { roots, jobs } = history;
    const knowsAudience = this.knowsRoutes || this.publisher.copyAccounts.length === 1;
    const missing = knowsAudience ? this.followAudience(roots, from, to) : [];
    if (missing.length === 0 && jobs.every(({ state }) => state !== 'gone')) {
      history.counters ??= this.view.createCounters(jobs, from);
      for (const counter of history.counters) counter.add(this.publisher, from, to);
      return;
    }
    // Whether a message that is gone was wanted depends on its time. All its jobs are counted together.
    const wanted = new Set(jobs.filter((job) => this.isWanted(job, from)));
    const counters = this.view.createCounters([...wanted, ...missing], from);
    for (const counter of counters) counter.add(this.publisher, from, to);
    const unwanted = jobs.filter((job) => !isDirectReply(job.queue) && !wanted.has(job));
    if (unwanted.length > 0) this.sink.addUnwanted(unwanted, counters.length === 0, this.publisher, from, to);
  }

  /** Every table on which the state of a job depends, beginning with the one that has all ids. */
  private listTables(): readonly StateTable[] {
    const { publisher } = this;
    const { jobs, demand } = this.context;
    const copies = publisher.copyAccounts.map((account) => jobs.getCopyJobs(account));
    const readers = copies.flatMap(({ readers: byClient }) => [...byClient.values()]);
    // These messages get a state of their own, so that each is settled alone and not in a range.
    const singles = new StateTable(jobs.accounts.pool);
    for (const sequence of [
      ...(this.chains.next.get(publisher)?.keys() ?? []),
      ...(this.chains.carriers.get(publisher) ?? []),
      ...(this.chains.lastAttempts.get(publisher)?.keys() ?? []),
      ...readers.flatMap(({ lowest, highestSucceeded }) => [lowest, highestSucceeded]),
      ...[...copies, ...readers].flatMap(({ resumptions }) =>
        resumptions.map(({ highestPassed }) => highestPassed),
      ),
      this.blockedFrom,
      ...publisher.copyAccounts.flatMap((account) => listShortMoves(this.context, account)),
      ...publisher.copyAccounts
        .flatMap(({ queue }) => demand.listChangesUs(queue.name))
        .map((timeUs) => this.clock.findFirstSince(timeUs)),
    ])
      if (sequence >= 0 && sequence <= publisher.highestPublished) singles.set(sequence, sequence + 1);
    const others = [
      publisher.ends,
      singles,
      jobs.getPublisherJobs(publisher).calls,
      jobs.getPublisherJobs(publisher).entryNodes,
      jobs.getPublisherJobs(publisher).chosenRoutes,
      jobs.getPublisherJobs(publisher).delaysMs,
      ...publisher.copyAccounts.map(({ flags }) => flags),
      ...copies.map(({ targets }) => targets),
      ...[...copies, ...readers].flatMap(({ flags, marks, repetitions }) => [
        flags,
        marks,
        ...(repetitions?.tables ?? []),
      ]),
    ];
    return [publisher.ids, ...others.filter(({ pageCount }) => pageCount > 0)];
  }

  private traceHistory(sequence: number, states: Int32Array): TracedHistory {
    const message = { publisher: this.publisher, sequence };
    const roots = listRoots(this.context.jobs, message);
    const history = { states: states.slice(), roots, jobs: traceMessage(this.trace, message) };
    if (this.remembered.unshift(history) > REMEMBERED_MAX) this.remembered.pop();
    return history;
  }

  /** False for a message that ended with a subscriber that had left of its own accord. */
  private isWanted({ state, queue, mark }: TracedJob, sequence: number): boolean {
    if (state !== 'gone') return true;
    if (isDirectReply(queue)) return false;
    if (this.isAbandoned(queue, sequence)) return false;
    const { queues } = this.context.history;
    const deletion = queues.get(queue).findDeletionAt(mark?.timeUs ?? this.clock.estimateUs(sequence));
    if (deletion === undefined) return true;
    const { demand } = this.context;
    const isLeftBehind = this.role.usesExchange && demand.isAbandoned(queue, deletion.timeUs);
    if (deletion.why === 'expired') return !isLeftBehind;
    // A connection that closes cleanly deletes its exclusive queues as any client would.
    if (deletion.why === 'deleted' && !isLeftBehind) return true;
    if (!demand.endedWith(queue, deletion, deletion.timeUs, this.listFlows(sequence))) return true;
    const account = this.publisher.copyAccounts.find((each) => each.queue.name === queue);
    const ends = [this.publisher.ends, account?.endDecisions].map((numbers) =>
      this.context.jobs.accounts.decisions.at(numbers?.get(sequence)),
    );
    if (hasFailedSession(queue, ends, this.context.history)) return true;
    const copyFlags = account?.flags.get(sequence) ?? 0;
    // A link takes messages for others, who still want them when it has left.
    if (queues.get(queue).link !== null && hasFlag(copyFlags, CopyFlag.autoAck)) return true;
    if (mark === null) return hasFlag(copyFlags, CopyFlag.stored);
    return mark.reason !== 'purged' && !(isLeftBehind && mark.reason === 'lost');
  }

  /** The flow of a message, or all flows of the publisher if the sequence number does not show it. */
  private listFlows(sequence: number): readonly MessageFlowKey[] {
    const { flows } = this;
    return this.settlesByKey && flows.length > 0 ? [flows[(sequence - 1) % flows.length]!] : flows;
  }

  private isAbandoned(queue: string, sequence: number): boolean {
    return this.role.usesExchange && this.context.demand.isAbandoned(queue, this.clock.estimateUs(sequence));
  }

  /**
   * The jobs of subscribers whose queues a failure deleted, unbound or took down. They still want what the others get.
   */
  private followAudience(roots: readonly MeantQueue[], from: number, to: number): readonly TracedJob[] {
    const { context, publisher, audiences } = this;
    const route = this.routes.find(from);
    const routeAudience = audiences[route]!;
    const first = (this.firstAudiences[route] ??= routeAudience.length > 0 ? routeAudience : roots);
    this.audience = roots;
    if (areEqual(roots, routeAudience)) {
      this.missed = [];
      return [];
    }
    const { subscribers, history, jobs, demand } = context;
    // A subscriber that was only slow to bind its queue replaces nobody.
    const latecomers = roots.filter(
      (root) => !first.includes(root) && demand.isBoundAtStart(root.queue.name),
    );
    if (latecomers.length > 0) this.firstAudiences[route] = [...first, ...latecomers];
    // A publisher that starts during a failure shows its whole audience only later.
    const audience: readonly MeantQueue[] =
      routeAudience.length > 0
        ? routeAudience
        : [
            ...listRoots(jobs, { publisher, sequence: this.routes.findLast(from) }),
            ...this.listUnreached(from, roots),
          ];
    const delayUs = jobs.getPublisherJobs(publisher).delaysMs.get(from) * 1_000;
    const publishedUs = this.clock.estimateUs(to - 1) + delayUs;
    const present = new Set(
      roots
        .flatMap(({ queue }) => subscribers.listDestinations(queue.name))
        .flatMap((queue) => subscribers.get(queue).clients),
    );
    // A catch-all queue gets exactly what the subscribers miss, and does not take their place.
    const isCaught = roots.every(({ queue }) => subscribers.purposes.collectsUnroutable(queue.name));
    const isMigrated = !isCaught && roots.some((root) => !first.includes(root));
    const hasFailed = (name: string, root: MeantQueue): boolean => {
      if (this.isAbandoned(name, from) || this.view.metTeardown(name, from)) return false;
      const queue = history.queue(name);
      const fromUs = this.clock.estimateUs(from) + delayUs;
      // Routing time is only allowed for the first miss: later messages cannot have raced the deletion.
      const routedUs = fromUs + (this.missed.includes(root) ? 0 : ROUTING_US);
      if (this.awaitsLink(name, fromUs)) return true;
      const deletion = queue.findDeletion(routedUs) ?? queue.findDeletion(publishedUs + ROUTING_US);
      if (deletion !== undefined)
        return !demand.endedWith(name, deletion, Math.max(fromUs, deletion.timeUs), this.listFlows(from));
      if (queue.findAbsence(publishedUs, ROUTING_US) !== undefined) return true;
      if (isMigrated) return false;
      if (this.wasUnbound(name, publishedUs)) return demand.hasLastingSubscriber(name);
      // The bindings of a queue can come back later than the queue, or not at all.
      return first.includes(root) && queue.outages.some((outage) => outage.fromUs <= publishedUs);
    };
    const absent =
      isCaught || roots.some((root) => audience.includes(root))
        ? audience.filter((each) => !roots.includes(each))
        : [];
    const failures = absent.flatMap((root) => {
      const destinations = subscribers.listDestinations(root.queue.name);
      const clients = destinations.flatMap((each) => subscribers.get(each).clients);
      if (clients.length > 0 && clients.every((client) => present.has(client))) return [];
      // Federation unbinds its own queue when the one behind it has gone.
      const queue = [root.queue.name, ...destinations].find((name) => hasFailed(name, root));
      return queue === undefined ? [] : { root, queue };
    });
    this.missed = failures.map(({ root }) => root);
    if (failures.length > 0)
      this.audience = [...roots.filter((root) => !isCaught || audience.includes(root)), ...this.missed];
    return failures.flatMap(({ root, queue }) => this.listMissedJobs(root, queue));
  }

  /**
   * The queues that the scenario binds to the route of a message, and that got none of the publisher's. There are none
   * if it `reached` a queue that is not bound so, because the bindings have then changed.
   */
  private listUnreached(sequence: number, reached: readonly MeantQueue[] = []): readonly MeantQueue[] {
    const { context, flows, publisher } = this;
    if (flows.length === 0) return [];
    const bound = context.listBoundQueues(flows[(sequence - 1) % flows.length]!);
    if (reached.some(({ queue }) => !bound.includes(queue.name))) return [];
    const names = new Set(publisher.copyAccounts.map(({ queue }) => queue.name));
    return bound.flatMap((name) => {
      const queueHistory = names.has(name) ? undefined : context.history.queues.find(name);
      if (queueHistory === undefined) return [];
      return getOrInsert(this.unreached, name, () => ({
        queue: { name, isStream: queueHistory.type === 'stream' },
      }));
    });
  }

  /** A shovel from an exchange deletes its queue cleanly when it fails, so only its own outage shows that. */
  private awaitsLink(queue: string, publishedUs: number): boolean {
    const { history } = this.context;
    const { link } = history.queue(queue);
    if (link === null || !isServerNamed(queue)) return false;
    return history.links
      .listOutages(link)
      .some(
        ({ fromUs, untilUs, end }) =>
          end.because !== NO_RECORD && fromUs <= publishedUs + ROUTING_US && publishedUs <= untilUs,
      );
  }

  private wasUnbound(queue: string, publishedUs: number): boolean {
    return this.context.history.removals.unbindings.some(
      (each) => each.queue === queue && each.record.timeUs <= publishedUs + ROUTING_US,
    );
  }

  private listMissedJobs(root: MeantQueue, queue = root.queue.name): readonly TracedJob[] {
    return listUnroutedJobs(this.context, [root], 'gone', 'unroutable').map((job) => ({ ...job, queue }));
  }

  private settleUnrouted(shown: readonly MeantQueue[], from: number, to: number): void {
    const { context, publisher } = this;
    const idFlags = publisher.ids.get(from);
    const end = context.jobs.accounts.decisions.at(publisher.ends.get(from));
    const missedBoundQueue = shown.length === 0 && end?.kind === 'unroutable' && end.because !== NO_RECORD;
    const usual = missedBoundQueue
      ? this.listUnreached(from).filter(({ queue }) => queue.name === end.queue)
      : shown;
    // Without known routes, the message may have had another key than the routed messages.
    const mayHaveOtherKey = !this.knowsRoutes && end?.kind === 'unroutable';
    const former = mayHaveOtherKey ? usual.filter(({ queue }) => queue.name === end.queue) : usual;
    const audience = former.filter(({ queue }) => !this.isAbandoned(queue.name, from));
    const isRolledBack = hasFlag(idFlags, IdFlag.ended);
    const isDeserted = end?.kind === 'unroutable' && former.length > 0 && audience.length === 0;
    const isForNobody = isDeserted || wasForNobody(end, context.history);
    const isIntended = isForNobody && context.mayBeUnroutable(end!.exchange);
    const isUnwanted =
      !hasFlag(idFlags, IdFlag.returned) && isForNobody && (isIntended || !this.isMisrouted(end!));
    if (isRolledBack) return;
    if (isForNobody)
      for (let sequence = from; sequence < Math.min(to, from + this.audiences.length); sequence += 1)
        this.deadRoutes.add(this.routes.find(sequence));
    if (isUnwanted && !this.isCall(from)) {
      const timeUs = Math.max(end!.timeUs, this.clock.estimateUs(from));
      const missed = this.knowsRoutes
        ? audience.filter(({ queue }) => context.demand.wasDue(queue.name, timeUs, this.listFlows(from)))
        : [];
      if (missed.length === 0)
        return this.sink.addForNobody(isIntended ? 'intended' : 'unroutable', publisher, from, to);
      for (const counter of this.view.createCounters(
        missed.flatMap((root) => this.listMissedJobs(root)),
        from,
      ))
        counter.add(publisher, from, to);
      return;
    }
    let jobs = listUnroutedJobs(
      context,
      audience,
      'gone',
      end?.kind === 'unroutable' ? 'unroutable' : 'lost',
    );
    // The default exchange names a queue for any key, even if there never was one.
    if (end?.kind === 'unroutable' && !isForNobody && (end.exchange !== '' || end.because !== NO_RECORD))
      jobs = jobs.map((job) => ({ ...job, hadRoute: true }));
    // A node that dies takes the messages of a blocked connection with it, long before the client notices.
    const hasEnded =
      end?.kind === 'unroutable' || (end?.kind === 'publish_dropped' && end.timeUs < context.endUs);
    if (hasFlag(idFlags, IdFlag.returned)) jobs = listUnroutedJobs(context, audience, 'refused', 'returned');
    else if (from >= this.blockedFrom && !hasEnded && !hasFlag(idFlags, IdFlag.nacked))
      jobs = listUnroutedJobs(context, audience, 'refused', 'blocked');
    for (const counter of this.view.createCounters(jobs, from, isForNobody)) counter.add(publisher, from, to);
  }

  /**
   * Unroutable messages are nobody's jobs, unless there are signs of a mistake: a consumer gets nothing, no message
   * reaches any queue, or the exchange has subscribers and the publisher reaches none of them.
   */
  private isMisrouted({ exchange, queue }: Decision): boolean {
    const { subscribers, jobs, isBound } = this.context;
    return (
      // A message whose queue was deleted had the right key.
      (queue === '' && subscribers.hasIdleConsumer) ||
      jobs.accounts.publishers.every(({ copyAccounts }) => copyAccounts.length === 0) ||
      (this.publisher.copyAccounts.length === 0 && isBound(exchange))
    );
  }

  private isCall(sequence: number): boolean {
    return this.context.jobs.getPublisherJobs(this.publisher).calls.get(sequence) !== 0;
  }

  /** The first message on a connection that an alarm blocks until the end; Infinity if there is none. */
  private findFirstBlocked(): number {
    const { history, endUs, jobs } = this.context;
    const { name, connectionsLost } = this.publisher;
    const blocks = history.getWorkload(name).blocks();
    if (!blocks.some(({ fromUs, untilUs }) => fromUs <= endUs && untilUs >= endUs)) return Infinity;
    const lost = connectionsLost.findLast(
      ({ decision }) => jobs.accounts.decisions.at(decision)!.timeUs <= endUs,
    );
    return (lost?.highest ?? -1) + 1;
  }
}

/** Allows for the time from a publish to its routing, and for the precision of the publisher's clock. */
const ROUTING_US = 1_000_000;

function areEqual<Item>(a: ArrayLike<Item>, b: ArrayLike<Item>): boolean {
  if (a.length !== b.length) return false;
  for (let index = 0; index < a.length; index += 1) if (a[index] !== b[index]) return false;
  return true;
}
