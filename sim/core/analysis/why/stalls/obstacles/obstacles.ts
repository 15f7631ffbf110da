/**
 * Finds what held up a client. A client depends on its connection, its queue, the queue's replicas and whatever feeds
 * the queue. Each of these has recorded its own waits as spans with causes. Only these can be the reason for a
 * stall, and `holds.ts` chooses among them.
 */
import type { Workload } from '../../../../scenario/model.ts';
import { getWorkloadClients } from '../../../../scenario/workload-clients.ts';
import { isFinalConsumer, isForwarder, DEAD_LETTER_PROBE } from '../../../../scenario/workload-roles.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { measureOverlapUs, type Span } from '../../../facts/cluster/spans.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../../../facts/messages/accounts.ts';
import { computeTurnUs } from '../../../facts/messages/availability.ts';
import { mergeWindows } from '../../../facts/messages/gap-meter.ts';
import { SECOND_US } from '../../../../../model/time.ts';
import { formatMoment, quoteFew } from '../../../words/phrases.ts';
import { extendSentence, type StallScenario } from '../../clauses/create-reason.ts';
import type { Reason } from '../../clauses/explanation.ts';
import { ClientObstacles } from './client-obstacles.ts';
import { ClusterObstacles } from './cluster-obstacles.ts';
import { QueueObstacles } from './queue-obstacles.ts';
import { listQueueClients } from './queue-clients.ts';
import { type HeldPeriod, measureSpansUs, subtractSpans, type WaitObstacle } from './obstacle.ts';
import type { Identity, QueueUsers } from './identity.ts';
import { divideWait, type ObstacleHold } from './holds.ts';
import { listFailingServices, listHandoverGaps } from './idle-stages.ts';
import { MessagePaths } from './message-paths.ts';

export class Obstacles {
  private readonly clients: ClientObstacles;
  private readonly queues: QueueObstacles;
  private readonly cluster: ClusterObstacles;
  private madePaths: MessagePaths | undefined;

  constructor(
    private readonly history: History,
    private readonly scenario: StallScenario,
    private readonly identity: Identity,
    private readonly users: QueueUsers,
  ) {
    this.clients = new ClientObstacles(history, scenario);
    this.queues = new QueueObstacles(history);
    this.cluster = new ClusterObstacles(history, scenario, () => this.paths);
  }

  private get paths(): MessagePaths {
    return (this.madePaths ??= new MessagePaths(this.scenario.workloads, this.users));
  }

  /** The reason for a period; null if no record shows it. `endless` is the lasting wait that it explains. */
  explain(held: HeldPeriod, endless = held.isLasting ? held : null): Reason | null {
    const period = this.turnToAwaitedQueue(held);
    const direct = this.listDirect(period).filter(({ spans }) =>
      spans.some((span) => measureOverlapUs(span, period) > 0),
    );
    const isExplained =
      subtractSpans(
        [period],
        direct.flatMap(({ spans }) => spans),
      ).length === 0 ||
      (period.wants === 'episode' && this.beginsEpisode(direct, period));
    const lasting = period.isLasting ? this.findLasting(direct, period) : undefined;
    const ofOutputs = period.isLasting && lasting === undefined ? this.explainHeldOutputs(period) : null;
    if (ofOutputs !== null) return ofOutputs;
    const indirect = isExplained ? [] : this.listIndirect(period);
    const divide = (others: readonly WaitObstacle[]): readonly ObstacleHold[] | null => {
      const holds = divideWait(this.history, [...(lasting ? [lasting] : []), ...direct, ...others], period);
      return holds.length > 0 && accountsFor(holds, period) ? holds : null;
    };
    const holds = divide(indirect.filter((each) => !isBackground(each, period))) ?? divide(indirect);
    if (holds === null) return this.explainUnanswered(period);
    const main = holds.find(({ obstacle }) => obstacle === lasting) ?? holds[0]!;
    const further = holds.filter((hold) => hold !== main && isWorthNaming(hold, main, period));
    const phases = [main, ...further].toSorted((a, b) => findBeginningUs(a) - findBeginningUs(b));
    const reason = endless ? markIfEnded(main, endless) : limitToHold(main, holds, period);
    return {
      ...reason,
      further: further.map((hold) => hold.reason),
      course: [...new Set(phases.map((hold) => (hold === main ? reason : hold.reason).sentence))].join('. '),
      queue: period.queue,
      ...(indirect.includes(main.obstacle) && { isIndirect: true }),
    };
  }

  /** A confirm waits for every queue of its message. The period names the first, which may have been healthy. */
  private turnToAwaitedQueue(period: HeldPeriod): HeldPeriod {
    const targets = new Set(period.wants === 'confirm' ? this.paths.listTargets(period.workloads) : []);
    if (targets.size < 2 || !targets.has(period.queue)) return period;
    const { queues, cluster } = this;
    // A channel that waits to register has recorded its queue itself.
    const isRegistering = period.workloads
      .flatMap((each) => queues.listOtherRegistrations(period, each, [...targets]))
      .some(({ spans }) => spans.some((span) => measureOverlapUs(span, period) > 0));
    if (isRegistering) return period;
    // The publishers' nodes are the same for every target, and listing them takes a look at each publisher.
    const servers = cluster.listServers(period);
    const measureHeldUs = (queue: string): number => {
      const own = { ...period, queue };
      const obstacles = [
        ...queues.listOutages(queue),
        ...queues.listLostQuorum(own),
        ...queues.listRefusals(own),
      ];
      const spans = [...obstacles.flatMap((each) => each.spans), ...cluster.listSeparations(own, servers)];
      return measureSpansUs([period]) - measureSpansUs(subtractSpans([period], spans));
    };
    const [longest] = [...targets]
      .map((queue) => ({ queue, heldUs: measureHeldUs(queue) }))
      .toSorted((a, b) => b.heldUs - a.heldUs);
    return longest!.heldUs > 2 * measureHeldUs(period.queue) ? { ...period, queue: longest!.queue } : period;
  }

  /** A service takes no more input while it waits for confirms, so the queues of its outputs are what held it up. */
  private explainHeldOutputs(period: HeldPeriod): Reason | null {
    if (period.wants !== 'delivery') return null;
    const workloads = period.workloads
      .filter(isForwarder)
      .filter((each) =>
        this.paths
          .listAccounts([each])
          .some(
            ({ unanswered }) => unanswered !== null && unanswered.fromUs <= period.fromUs + SHORT_WAIT_US,
          ),
      );
    const [queue] = this.paths.listTargets(workloads);
    if (queue === undefined || workloads.length < period.workloads.length) return null;
    const reason = this.explain({ ...period, workloads, queue, wants: 'confirm' });
    const services = quoteFew(
      workloads.map(({ name }) => name),
      'services',
    );
    return reason && extendSentence(reason, `. The outputs of ${services} were never confirmed`);
  }

  /** Finds the obstacle of a lasting stall. Only those that last until the end of the period count. */
  private findLasting(direct: readonly WaitObstacle[], period: HeldPeriod): WaitObstacle | undefined {
    const { cluster, history } = this;
    const lasts = ({ spans }: WaitObstacle): boolean =>
      spans.some(({ fromUs, untilUs }) => fromUs < period.untilUs && untilUs >= period.untilUs);
    const choose = (obstacles: readonly WaitObstacle[]): WaitObstacle | undefined =>
      divideWait(history, obstacles.filter(lasts), period)[0]?.obstacle;
    return (
      choose(direct) ?? choose(cluster.listLastingEffects(period)) ?? choose(cluster.listSplitBrains(period))
    );
  }

  /** A shovel or federation link stops if its source delivers nothing, or if its destination confirms nothing. */
  explainIdleLink(queue: string, span: Span): Reason | null {
    const { history } = this;
    const period = { ...span, workloads: [], queue, wants: 'delivery', isLasting: true } as const;
    const destination = history.queues.all.find(({ linkSources }) => linkSources.has(history.queue(queue)));
    const own = this.explain(period);
    if (own !== null || destination === undefined) return own;
    // A link goes on forwarding, up to its prefetch, long after a lost peer has ended its confirms.
    const leader = destination.replicas.claimants.all.at(-1)?.node;
    const losses =
      leader === undefined ? [] : history.peers.between(leader, { fromUs: 0, untilUs: span.fromUs });
    const fromUs = losses.at(-1)?.fromUs ?? span.fromUs;
    return this.explain({ ...period, fromUs, queue: destination.name, wants: 'confirm' });
  }

  /** The reason that follows from the waits of this workload alone. */
  explainOwn(workload: Workload, period: Span): Reason | null {
    return divideWait(this.history, this.clients.list(workload, period), period)[0]?.reason ?? null;
  }

  /** False without obstacles, or if they came only while publishers waited for an unavailable queue. */
  private beginsEpisode(obstacles: readonly WaitObstacle[], { targets = [], fromUs }: HeldPeriod): boolean {
    const outages = targets
      .flatMap((name) => this.history.queue(name).outages)
      .filter((outage) => outage.fromUs <= fromUs && outage.untilUs > fromUs);
    const isWithinOutage = (span: Span): boolean =>
      span.fromUs > fromUs && outages.some(({ untilUs }) => span.untilUs < untilUs);
    return obstacles.some(({ spans }) => outages.length === 0 || !spans.every(isWithinOutage));
  }

  /** A confirm that never comes is that of a message which was held up when it was published. */
  private explainUnanswered(period: HeldPeriod): Reason | null {
    if (period.wants !== 'confirm' || !period.isLasting) return null;
    const [sent] = this.paths.listAccounts(period.workloads).flatMap(({ unanswered }) => unanswered ?? []);
    if (sent === undefined) return null;
    const span = { fromUs: sent.fromUs, untilUs: sent.untilUs + SHORT_WAIT_US };
    const episode = { ...period, ...span, wants: 'episode', isLasting: false, unsent: 0 } as const;
    return this.explain(episode, period);
  }

  /** What the clients themselves and their queue have recorded, the deepest first. */
  private listDirect(period: HeldPeriod): readonly WaitObstacle[] {
    const { clients, queues } = this;
    const ready = this.listReady(period);
    const own = period.workloads
      .flatMap((each) => clients.list(each, period))
      .map((each) => ({ ...each, spans: subtractSpans(each.spans, ready) }));
    // The state of a queue does not keep a publisher from sending while it has no connection.
    const offline = (period.unsent ?? 0) > 0 ? this.listOffline(period) : [];
    const whileConnected = (obstacle: WaitObstacle): WaitObstacle => ({
      ...obstacle,
      spans: subtractSpans(obstacle.spans, offline),
    });
    return [
      ...queues.listStuck(period),
      ...own.filter(({ kind }) => kind === 'frozen'),
      ...queues.listLostQuorum(period).map(whileConnected),
      ...own.filter(({ kind }) => kind === 'silence'),
      ...queues.listDeclaredTargets(period),
      ...queues.listOutages(period.queue).map(whileConnected),
      ...queues.listKeptConsumers(period),
      ...queues.listMemberWaits(period),
      ...own.filter(({ kind }) => kind !== 'frozen' && kind !== 'silence'),
      ...queues.listRefusals(period),
      ...queues.listSynchronisations(period.queue),
      ...this.cluster.listLinkOutages(
        period.workloads.length === 0 ? this.history.queue(period.queue).link : null,
        period,
      ),
    ];
  }

  /** The parts of the period in which all clients of the workloads waited to connect. */
  private listOffline(period: HeldPeriod): readonly Span[] {
    const online = period.workloads.flatMap(getWorkloadClients).flatMap(({ name }) =>
      subtractSpans(
        [period],
        this.clients.listWaits(name).filter(({ kind }) => kind === 'reconnect' || kind === 'server'),
      ),
    );
    return subtractSpans([period], online);
  }

  /** The parts of the period in which one of several consumers could have taken a message. */
  private listReady(period: HeldPeriod): readonly Span[] {
    const clients = period.workloads.flatMap((workload) => listQueueClients(workload, period));
    if (!['delivery', 'relief'].includes(period.wants) || clients.length < 2) return [];
    return mergeWindows(clients.flatMap((name) => subtractSpans([period], this.clients.listWaits(name))));
  }

  /**
   * What lies further along the path of the messages: the network between the nodes, other queues and their clients.
   */
  private listIndirect(period: HeldPeriod): readonly WaitObstacle[] {
    const { clients, queues, cluster, history } = this;
    const { likely, remote } = cluster.list(period);
    const upstream = this.findUpstream(period);
    const senders = upstream.workloads.filter(({ name }) => !name.startsWith(DEAD_LETTER_PROBE));
    const links = [...history.links.sources].flatMap(([link, sources]) =>
      [...sources].some((queue) => upstream.queues.includes(queue)) ? link : [],
    );
    return [
      ...upstream.queues.flatMap((queue) =>
        listHandoverGaps(history, queue, this.users.listPossibleConsumers(queue)),
      ),
      ...period.workloads.flatMap((workload) => clients.list(workload, period)),
      ...queues.listUnbindings(period),
      ...queues.listHeldPublishes(period),
      // A confirm waits for every queue of its message.
      ...(period.wants === 'confirm' ? this.listTargetOutages(period) : []),
      ...(period.wants === 'confirm' ? period.workloads : senders).flatMap((each) =>
        queues.listOtherRegistrations(period, each, this.paths.listTargets([each])),
      ),
      ...(period.wants === 'confirm' ? this.listLostTargetQuorums(period) : []),
      ...likely,
      ...upstream.queues.flatMap((queue) => (period.wants === 'relief' ? [] : queues.listOutages(queue))),
      ...this.listTargetOutages(period),
      ...senders.flatMap((workload) => clients.list(workload, period)),
      ...listFailingServices(history, senders),
      ...queues.listFailedRegistrations(period, senders),
      ...links.flatMap((link) => cluster.listLinkOutages(link, period)),
      ...cluster.listLinkBlocks(links),
      ...remote,
      ...queues.listHeldLetters(period),
    ];
  }

  /** What the awaited messages have to pass. A reply depends on the whole round trip of its request. */
  private findUpstream(period: HeldPeriod): ReturnType<MessagePaths['findUpstream']> {
    const { identity, scenario, history } = this;
    if (period.wants === 'delivery') return this.paths.findUpstream(period);
    if (period.wants !== 'reply')
      return { workloads: [], queues: period.workloads.length === 0 ? [period.queue] : [] };
    return {
      workloads: scenario.workloads.filter(
        (each) => !isFinalConsumer(each) && identity.admits(period, { workload: each.name }),
      ),
      queues: history.queues.all
        .map(({ name }) => name)
        .filter((queue) => identity.admits(period, { queue })),
    };
  }

  private listLostTargetQuorums(period: HeldPeriod): readonly WaitObstacle[] {
    return [...new Set(this.paths.listTargets(period.workloads))].flatMap((queue) =>
      this.queues.listLostQuorum({ ...period, queue }),
    );
  }

  /** The outages of the queues to which the clients publish. A service that went on during one did not wait for it. */
  private listTargetOutages({
    workloads,
    wants,
    isLasting,
    untilUs,
    targets = [],
  }: HeldPeriod): readonly WaitObstacle[] {
    if (wants === 'relief') return [];
    const hasResumed = wants === 'delivery' && !isLasting;
    return [...new Set([...targets, ...this.paths.listTargets(workloads)])]
      .flatMap((queue) => this.queues.listOutages(queue))
      .filter(({ spans }) => !hasResumed || spans.every((span) => span.untilUs <= untilUs));
  }
}

function findBeginningUs({ parts }: ObstacleHold): number {
  return Math.min(...parts.map(({ fromUs }) => fromUs));
}

/** An obstacle that has ended explains how a lasting wait began, but not why it lasts. */
function markIfEnded({ reason, obstacle }: Pick<ObstacleHold, 'reason' | 'obstacle'>, period: Span): Reason {
  const spans = obstacle.spans.filter(({ fromUs }) => fromUs < period.untilUs);
  const endedUs = Math.max(...spans.map(({ untilUs }) => untilUs));
  if (endedUs >= period.untilUs) return reason;
  const { unavailable: _, ...past } = reason;
  const rest = period.untilUs - endedUs > SHORT_WAIT_US ? ', and no record shows why the wait went on' : '';
  return { ...extendSentence(past, `. That ended at ${formatMoment(endedUs / SECOND_US)}${rest}`), endedUs };
}

/** The main reason, without a claim to the parts of an ended wait in which it did not hold. */
function limitToHold(main: ObstacleHold, holds: readonly ObstacleHold[], period: HeldPeriod): Reason {
  const measureRestUs = (known: readonly ObstacleHold[]): number =>
    measureSpansUs(
      subtractSpans(
        [period],
        known.flatMap(({ obstacle }) => obstacle.spans),
      ),
    );
  const isWait = period.wants === 'confirm' || period.wants === 'delivery';
  const outages = holds.filter((hold) => hold === main || hold.reason.unavailable !== undefined);
  if (!isWait || measureRestUs(outages) < LONG_WAIT_US) return main.reason;
  const { unavailable: _, ...reason } = main.reason;
  const isPartial = measureRestUs(holds) >= Math.max(LONG_WAIT_US, measureSpansUs(main.parts));
  return isPartial ? extendSentence(reason, '. That explains only part of the wait') : reason;
}

/** True if work went on during the obstacle before and after the wait, as over a lossy link. */
function isBackground({ spans }: WaitObstacle, { wants, fromUs, untilUs }: HeldPeriod): boolean {
  if (wants !== 'confirm' && wants !== 'delivery') return false;
  return spans.some((span) => span.fromUs < fromUs - SHORT_WAIT_US && span.untilUs > untilUs + SHORT_WAIT_US);
}

/** True if the work was held up from its first turn in the period, and by more than a latency. */
function beginsWait(parts: readonly Span[], { fromUs, workloads }: HeldPeriod): boolean {
  const dueUs = fromUs + SHORT_WAIT_US + Math.max(0, ...workloads.map(computeTurnUs));
  return measureSpansUs(parts) > SHORT_WAIT_US && parts.some((part) => part.fromUs <= dueUs);
}

/** False if the holds neither began the wait, nor outweigh a part of it for which no record shows a reason. */
function accountsFor(holds: readonly ObstacleHold[], period: HeldPeriod): boolean {
  // Any hold is enough for replies and episodes, since their work was only held up at times.
  if (period.wants === 'reply' || period.wants === 'episode') return true;
  const parts = holds.flatMap((hold) => hold.parts);
  const heldUs = measureSpansUs(parts);
  return (
    beginsWait(parts, period) ||
    subtractSpans([period], parts).every(({ fromUs, untilUs }) => untilUs - fromUs <= heldUs)
  );
}

/** A further hold is named if it is a stall by itself, or if another fault began the wait with it. */
function isWorthNaming(
  { reason, step, parts }: ObstacleHold,
  main: ObstacleHold,
  period: HeldPeriod,
): boolean {
  const isFirstCause = step !== null && step.line !== main.step?.line && beginsWait(parts, period);
  return reason.kind !== 'apart' && (isFirstCause || measureSpansUs(parts) >= LONG_WAIT_US);
}
