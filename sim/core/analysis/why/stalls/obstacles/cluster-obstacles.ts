/** The spans in which the nodes behind a client could not reach each other, or a link did not run, as obstacles. */
import { groupBy } from '../../../../../model/kernel/get-or-insert.ts';
import { getWorkloadClients } from '../../../../scenario/workload-clients.ts';
import { isPublisher } from '../../../../scenario/workload-roles.ts';
import { linkRefused } from '../../../../../model/world/records/links.ts';
import { measureOverlapUs, type Span } from '../../../facts/cluster/spans.ts';
import { findLongest, type HeldPeriod, type WaitObstacle, since, subtractSpans } from './obstacle.ts';
import { explainSaturation } from './saturation.ts';
import { listStreamObstacles } from './stream-obstacles.ts';
import type { LostPeer, StepFact } from '../../../facts/cluster/fact.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { SILENT_OUTAGES } from '../../../facts/cluster/node-history.ts';
import type { RecordedWait } from '../../../facts/cluster/wait-history.ts';
import { explainRecord, createReason, type StallScenario } from '../../clauses/create-reason.ts';
import type { Reason } from '../../clauses/explanation.ts';
import { type Citation, type QueueRoles, type ReasonText, reasonTexts } from '../../clauses/reason-texts.ts';
import { findRecords } from '../../clauses/trace.ts';
import { getVersion } from '../../../../../model/catalog/versions/versions.ts';
import { listQueueClients } from './queue-clients.ts';
import { areClusterPeers } from '../../../../scenario/clusters.ts';
import type { MessagePaths } from './message-paths.ts';
import {
  countMajority,
  hasMajorityWithout,
  listLeadership,
  listHosts,
} from '../../../facts/cluster/states.ts';

/** Nodes that are connected again need this long to resume their work. */
const REJOINING_US = 2_000_000;

export class ClusterObstacles {
  constructor(
    private readonly history: History,
    private readonly scenario: StallScenario,
    private readonly getPaths: () => MessagePaths,
  ) {}

  /** What separated the nodes of the clients and of the queue's leaders from their peers, the deepest first. */
  list(period: HeldPeriod): {
    readonly likely: readonly WaitObstacle[];
    readonly remote: readonly WaitObstacle[];
  } {
    const { history } = this;
    const servers = this.listServers(period);
    const leaders = this.listLeaders(period);
    const nodes = [...new Set([...servers, ...leaders])];
    const feeders = period.wants === 'delivery' ? [...this.findPublishers(period).keys()] : [];
    const peers = [...new Set([...leaders, ...feeders, ...this.scenario.nodes.map(({ name }) => name)])];
    // Waits are ordered by when their fault began, because a later fault added nothing to the wait.
    const findOriginUs = ({ record }: RecordedWait): number =>
      (history.behind(record.number, 'step') ?? record).timeUs;
    // Only a shovel or a federation link ties work to another cluster.
    const isLinked = this.getPaths()
      .findUpstream(period)
      .queues.some((name) => history.queue(name).link !== null);
    const isTied = (node: string, peer: string): boolean =>
      isLinked ||
      period.wants === 'reply' ||
      node === peer ||
      areClusterPeers(this.scenario.nodes, node, peer);
    const waits = nodes
      .flatMap((node) =>
        peers.flatMap((peer) => history.waits.listFor('host', node, peer).map((wait) => ({ node, wait }))),
      )
      .filter(({ node, wait }) => isTied(node, wait.on))
      .toSorted((a, b) => findOriginUs(a.wait) - findOriginUs(b.wait));
    const roles = this.findRoles(period.queue, period.fromUs);
    // Any node can hold up a change of metadata. Otherwise, only a node with a role can explain a wait.
    const hasRole = (peer: string): boolean =>
      roles === null || leaders.includes(peer) || feeders.includes(peer);
    const losses = nodes
      .flatMap((node) => history.peers.between(node, period))
      .filter(({ peer }) => hasRole(peer) && (period.wants !== 'reply' || this.wasInUse(peer)));
    const toObstacle = ({ node, wait }: (typeof waits)[number]): WaitObstacle => ({
      spans: [wait],
      explain: () => this.explainWait(node, wait, period),
    });
    const isNeeded = (peer: string): boolean =>
      hasRole(peer) || servers.includes(peer) || roles!.replicas.includes(peer);
    const minorities = nodes.flatMap((node) => {
      const silences = waits.flatMap((each) =>
        each.node === node && each.wait.kind === 'silence' ? each.wait : [],
      );
      return this.findMinority(node, servers.includes(node), period, silences, isNeeded) ?? [];
    });
    return {
      likely: [
        ...this.listSplitBrains(period),
        ...this.listMembersElsewhere(period, servers, roles),
        ...waits.filter(({ wait }) => isNeeded(wait.on)).map(toObstacle),
        ...this.listSaturations(period, nodes),
        ...minorities
          .filter(({ isOfQueue }) => isOfQueue)
          .map((each) => ({ ...each, phases: waits.map(({ wait }) => wait) })),
      ],
      remote: [
        ...losses.map((lost) => ({
          spans: [this.limitToLeadership(lost, period)],
          explain: () => createReason(history, describeLoss(lost), lost),
        })),
        ...waits.filter(({ wait }) => !isNeeded(wait.on) && mayHoldUp(wait, period)).map(toObstacle),
        ...this.listReplicaWaits(period, nodes),
        ...minorities.filter(({ isOfQueue }) => !isOfQueue),
      ],
    };
  }

  /** The periods in which `servers`, the nodes of the clients, could not reach the queue's leader. */
  listSeparations(period: HeldPeriod, servers: readonly string[]): readonly Span[] {
    const { waits, peers } = this.history;
    const leaders = this.listLeaders(period);
    return servers.flatMap((node): readonly Span[] => [
      ...leaders.flatMap((leader) => waits.listFor('host', node, leader)),
      ...peers
        .between(node, period)
        .filter(({ peer }) => leaders.includes(peer))
        .map((lost) => this.limitToLeadership(lost, period)),
    ]);
  }

  /** The periods in which an alarm at the destination blocked a shovel or a federation link. */
  listLinkBlocks(links: readonly string[]): readonly WaitObstacle[] {
    const { history } = this;
    const placements = history.links.placements.filter(({ link }) => links.includes(link));
    return [...groupBy(placements, ({ node }) => node)].flatMap(([node, own]) =>
      history.waits
        .list('host', node)
        .filter(({ kind }) => kind === 'blocked')
        .map((wait) => {
          const text = reasonTexts.linkBlocked(own.length === 1 ? own[0]!.link : null, node, wait.on);
          return { spans: [wait], explain: () => createReason(history, text, wait.record) };
        }),
    );
  }

  /** Once it is declared down, nobody misses a node that never had a replica or a client. */
  private wasInUse(node: string): boolean {
    const { history } = this;
    const hosts = history.queues.all.flatMap(listHosts);
    const wasClient = (name: string): boolean =>
      history
        .client(name)
        .connections.all.some((each) => history.findServer(each.node, name, each.fromUs) === node);
    return hosts.includes(node) || history.clients.connected().some(wasClient);
  }

  /** Nobody waits for a former leader once another node has taken its place. */
  private limitToLeadership(lost: LostPeer, { queue }: HeldPeriod): Span {
    const { replicas, promotions } = this.history.queue(queue);
    const led = replicas.claimants.all.findLast(
      ({ node, fromUs }) => node === lost.peer && fromUs <= lost.fromUs,
    );
    const next = led && promotions.find(({ node, timeUs }) => node !== lost.peer && timeUs >= lost.fromUs);
    return { fromUs: lost.fromUs, untilUs: Math.min(lost.untilUs, next?.timeUs ?? Infinity) };
  }

  /** The nodes to which publishers were connected when the period began, each with one of them. */
  private findPublishers(period: HeldPeriod): ReadonlyMap<string, string> {
    return new Map(
      this.getPaths()
        .findUpstream(period)
        .workloads.filter(isPublisher)
        .flatMap((workload) => {
          const [client] = getWorkloadClients(workload);
          const node = client && this.history.serverOf(workload.name, client.name, period.fromUs);
          return node ? [[node, workload.name] as const] : [];
        }),
    );
  }

  /** The periods in which a shovel or federation link did not run. Those with the same fault make one obstacle. */
  listLinkOutages(link: string | null, period: Span): readonly WaitObstacle[] {
    if (link === null) return [];
    const { history } = this;
    const outages = history.links.listOutages(link).filter((outage) => measureOverlapUs(outage, period) > 0);
    const alike = groupBy(outages, ({ end }) => history.behind(end.number, 'step'));
    return [...alike.values()].flatMap((spans) => {
      const outage = findLongest(spans, period);
      const [end] = findRecords(history, outage.end.number);
      const wait = history.waits
        .list('link', link)
        .findLast(({ fromUs }) => fromUs >= outage.fromUs && fromUs < outage.untilUs);
      if (end === undefined) return [];
      const explain = (): Reason => {
        const refusal = end.causes.find(({ type }) => type === linkRefused);
        if (refusal !== undefined) return explainRecord(history, refusal);
        const isPermanent = wait?.kind === 'no_restart';
        const isDelayed =
          wait !== undefined && findLongest([...subtractSpans([outage], [wait]), wait], period) === wait;
        return explainRecord(history, isPermanent || isDelayed ? wait.record : end);
      };
      return { spans, explain };
    });
  }

  /** What a separation leaves behind for good. */
  listLastingEffects(period: HeldPeriod): readonly WaitObstacle[] {
    const servers = this.listServers(period);
    const leaders = this.listLeaders(period);
    // Messages may only begin to wait when the nodes are connected again.
    const around = { fromUs: period.fromUs - REJOINING_US, untilUs: period.untilUs };
    const losses = [...new Set([...servers, ...leaders])].flatMap((node) =>
      this.history.peers.between(node, around),
    );
    return [
      ...this.listRenumberedResends(period, servers),
      ...this.listDeletedWriters(period, servers),
      ...listStreamObstacles(this.history, period),
      ...this.listLostDeliveries(period, servers, leaders, losses),
      ...this.listUnansweringMirrors(period, servers),
    ];
  }

  /** After a partition that nothing heals, a channel may wait for a mirror that has dropped out of its group. */
  private listUnansweringMirrors(
    { queue, wants }: HeldPeriod,
    servers: readonly string[],
  ): readonly WaitObstacle[] {
    const { history } = this;
    const { mirrored, type, replicas } = history.queue(queue);
    if (wants !== 'confirm' || type !== 'classic' || !mirrored || replicas.leading().length === 0) return [];
    return servers.flatMap((name) => {
      const { startedUs } = history.node(name);
      // After a freeze, only the node that was frozen reports the partition.
      const [partition = null] = [history.node(name), ...history.nodes.all].flatMap(
        (node) => node.partition ?? [],
      );
      const isPartitioned = history.partitions.listings.lasting().length > 0;
      if (partition === null || !isPartitioned || startedUs > partition.timeUs) return [];
      const explain = (): Reason =>
        createReason(history, reasonTexts.mirrorNeverConfirms(name, queue), partition);
      return since(history.behind(partition.number, 'step') ?? partition, explain);
    });
  }

  private listLeaders({ queue, fromUs, untilUs }: HeldPeriod): readonly string[] {
    const { claimants } = this.history.queue(queue).replicas;
    return claimants.between(fromUs, untilUs).map(({ node }) => node);
  }

  /** The nodes to which the waiting clients were connected. */
  listServers(period: HeldPeriod): readonly string[] {
    const { workloads, fromUs, untilUs } = period;
    const servers = workloads.flatMap((workload) =>
      listQueueClients(workload, period).flatMap((name) =>
        [fromUs, (fromUs + untilUs) / 2].flatMap(
          (us) => this.history.serverOf(workload.name, name, us) ?? [],
        ),
      ),
    );
    return [...new Set(servers)];
  }

  /** Mirrors replicate in a ring, so a silence between any two of them holds up the queue. */
  private listReplicaWaits(period: HeldPeriod, nearer: readonly string[]): readonly WaitObstacle[] {
    const replicas = this.findRoles(period.queue, period.fromUs)?.replicas ?? [];
    return replicas
      .filter((node) => !nearer.includes(node))
      .flatMap((node) =>
        replicas
          .flatMap((peer) => this.history.waits.listFor('host', node, peer))
          .map((wait) => ({ spans: [wait], explain: () => this.explainWait(node, wait, period) })),
      );
  }

  /** The links of these nodes, and of the clients, that had more to send than their bandwidth allows. */
  private listSaturations(period: HeldPeriod, nodes: readonly string[]): readonly WaitObstacle[] {
    const { history } = this;
    const own = history.saturations.filter(({ from, to }) => nodes.includes(from) || nodes.includes(to));
    return [...groupBy(own, ({ from, to }) => `${from} ${to}`).values()].map((spans) => ({
      spans,
      explain: () => explainSaturation(findLongest(spans, period), history),
    }));
  }

  /** The periods in which a consumer's node followed one leader while another led as well. */
  listSplitBrains(period: HeldPeriod): readonly WaitObstacle[] {
    const { history } = this;
    const queue = history.queue(period.queue);
    const { type, promotions } = queue;
    if (type !== 'classic' || (period.wants !== 'delivery' && period.wants !== 'relief')) return [];
    const spans = listLeadership(history, queue).filter(
      (span) => span.leaders.length > 1 && measureOverlapUs(span, period) > 0,
    );
    const promotion = promotions.findLast(({ timeUs }) => timeUs <= (spans[0]?.fromUs ?? -1));
    if (promotion === undefined) return [];
    // The consumers have waited since the fault, and the split-brain is why they went on waiting.
    const fromUs = period.isLasting
      ? (history.behind(promotion.number, 'step') ?? promotion).timeUs
      : promotion.timeUs;
    const untilUs = Math.max(...spans.map((span) => span.untilUs));
    const explain = (): Reason => createReason(history, reasonTexts.onOtherSide(period.queue), promotion);
    return [{ spans: [{ fromUs, untilUs }], explain }];
  }

  /**
   * A channel only notices missing deliveries of a quorum queue when a later one arrives (QQ-17). If it has lost many
   * acknowledgements, it withholds those for the deliveries that follow the reconnect (Q4-16).
   */
  private listLostDeliveries(
    period: HeldPeriod,
    servers: readonly string[],
    leaders: readonly string[],
    losses: readonly LostPeer[],
  ): readonly WaitObstacle[] {
    const { history } = this;
    const { type, held } = history.queue(period.queue);
    if (type !== 'quorum' || period.wants !== 'delivery' || held === null) return [];
    const isBetween = (server: string, leader: string): boolean =>
      servers.includes(server) && leaders.includes(leader);
    // Deliveries go with the connection, whichever end gives it up.
    const lost = losses.findLast(
      ({ node, peer, untilUs }) =>
        (isBetween(peer, node) || isBetween(node, peer)) &&
        untilUs < period.untilUs &&
        held.fromUs <= untilUs + REJOINING_US,
    );
    if (lost === undefined || held.untilUs < period.untilUs) return [];
    const [server, leader] = isBetween(lost.peer, lost.node)
      ? [lost.peer, lost.node]
      : [lost.node, lost.peer];
    const text = reasonTexts.deliveriesLost(period.queue, server, leader);
    return [since(history.behind(lost.number, 'step') ?? lost, () => createReason(history, text, lost))];
  }

  /** A stream never confirms what a channel has resent under the wrong numbers (S4-26). */
  private listRenumberedResends(
    { queue, wants }: HeldPeriod,
    servers: readonly string[],
  ): readonly WaitObstacle[] {
    const { history } = this;
    const resend = history.queue(queue).renumberings.find(({ node }) => servers.includes(node));
    if (wants !== 'confirm' || resend === undefined) return [];
    const explain = (): Reason => createReason(history, reasonTexts.resendNeverConfirmed(queue), resend);
    return [since(history.behind(resend.number, 'step') ?? resend, explain)];
  }

  /** The writer of a deleted stream confirms nothing (S4-38). */
  private listDeletedWriters(period: HeldPeriod, servers: readonly string[]): readonly WaitObstacle[] {
    const { history } = this;
    const use = history
      .queue(period.queue)
      .deletedWriterUses.find(
        ({ node, timeUs }) => servers.includes(node) && timeUs >= period.fromUs - REJOINING_US,
      );
    if (period.wants !== 'confirm' || use === undefined) return [];
    return [since(use, () => createReason(history, reasonTexts.deletedWriter(period.queue), use))];
  }

  /**
   * Finds when the node was in a minority; null unless it lost half of its cluster. `isOfQueue` is true if
   * the loss of the nodes that the work needs was enough for that, so that other faults added nothing.
   */
  private findMinority(
    node: string,
    hasClient: boolean,
    whole: HeldPeriod,
    silences: readonly RecordedWait[],
    isNeeded: (peer: string) => boolean,
  ): (WaitObstacle & { readonly isOfQueue: boolean }) | null {
    const { history, scenario } = this;
    const period = hasClient ? this.limitToService(node, whole) : whole;
    const cluster = scenario.nodes.find(({ name }) => name === node)?.cluster;
    const half = scenario.nodes.filter((each) => each.cluster === cluster).length / 2;
    const findDecisive = (losses: readonly LostPeer[]): LostPeer | undefined =>
      losses.find((_, nth) => new Set(losses.slice(0, nth + 1).map(({ peer }) => peer)).size >= half);
    const findFault = ({ number }: LostPeer): StepFact | null => history.behind(number, 'step');
    const all = history.peers.between(node, period);
    const decisive = findDecisive(all);
    if (decisive === undefined) return null;
    const faults = new Set(all.filter(({ peer }) => isNeeded(peer)).map(findFault));
    const own = all.filter((lost) => faults.has(findFault(lost)));
    const isOfQueue = findDecisive(own) !== undefined;
    const losses = isOfQueue ? own : all;
    // The node was partitioned before it noticed.
    const unnoticed = silences.filter(({ on }) => losses.some(({ peer }) => peer === on));
    const spans = isOfQueue ? [...losses, ...unnoticed] : all.slice(all.indexOf(decisive));
    return {
      isOfQueue,
      spans: spans.map(({ fromUs, untilUs }) => ({ fromUs, untilUs: Math.min(untilUs, period.untilUs) })),
      explain: () => this.explainMinority(node, hasClient, losses, period),
    };
  }

  /** A node that pauses or stops closes its connections. From then on, its clients wait for something else. */
  private limitToService(node: string, period: HeldPeriod): HeldPeriod {
    const stop = this.history
      .node(node)
      .outages.all.find(({ how, fromUs }) => fromUs > period.fromUs && !SILENT_OUTAGES.includes(how));
    return { ...period, untilUs: Math.min(period.untilUs, stop?.fromUs ?? Infinity) };
  }

  /** A node waited for a silent peer, until the peer answered again or one of them gave up the other. */
  private explainWait(node: string, wait: RecordedWait, period: HeldPeriod): Reason {
    const { history } = this;
    const { on: peer, record } = wait;
    if (wait.kind !== 'silence') return explainRecord(history, record);
    if (node !== peer && !areClusterPeers(this.scenario.nodes, node, peer))
      return explainRecord(history, record, reasonTexts.waitedForOtherCluster(node, peer));
    const step = history.behind(record.number, 'step');
    const hasTimedOut = [node, peer]
      .flatMap((each) => history.peers.between(each, { fromUs: wait.fromUs, untilUs: Infinity }))
      .some(
        (lost) =>
          lost.reason === 'net_tick_timeout' &&
          [node, peer].includes(lost.peer) &&
          history.behind(lost.number, 'step') === step,
      );
    const citation: Citation =
      hasTimedOut || period.wants === 'declaration' ? this.citeSilence(period) : ['HAZ-45', 'NET-8'];
    // A leader that loses power is gone from the moment at which the silence begins.
    const known = this.findRoles(period.queue, Math.max(0, wait.fromUs - 1));
    const waitsFor = (waiter: string, awaited: string): boolean =>
      history.waits.listFor('host', waiter, awaited).some((other) => measureOverlapUs(other, wait) > 0);
    const publishers = period.wants === 'delivery' ? this.findPublishers(period) : new Map<string, string>();
    const roles = known && {
      ...known,
      lacksQuorum: !hasMajorityWithout(history.queue(period.queue), wait.fromUs, (each) =>
        waitsFor(node, each),
      ),
      lacksPublishers: [...publishers.keys()].every((each) => waitsFor(known.leader ?? '', each)),
      publisher: publishers.get(peer),
    };
    const text =
      this.describeOutvoting(node, period) ?? reasonTexts.waitedForPeer(node, peer, roles, citation);
    // The members of a quorum queue elect another leader without waiting for net_ticktime.
    const isBypassed =
      !period.isLasting &&
      wait.untilUs > period.untilUs &&
      known?.type === 'quorum' &&
      history
        .queue(period.queue)
        .promotions.some(
          ({ former, timeUs }) => former === peer && timeUs >= wait.fromUs && timeUs <= period.untilUs,
        );
    return { ...explainRecord(history, record, text), ...(isBypassed && { despite: 'net_ticktime' }) };
  }

  /** Null if the queue is not known. */
  private findRoles(name: string, timeUs: number): QueueRoles | null {
    const { type, mirrored, replicas, members } = this.history.queue(name);
    const [leader] = replicas.claimants.at(timeUs).map(({ node }) => node);
    const others =
      members.lists.at(timeUs)[0]?.members.filter((node) => node !== leader) ??
      replicas.mirrors.at(timeUs).map(({ node }) => node);
    if (leader === undefined && others.length === 0) return null;
    const isReplicated = type !== 'classic' || mirrored;
    return {
      name,
      type,
      isReplicated,
      leader,
      replicas: [...(leader === undefined ? [] : [leader]), ...others],
    };
  }

  /** The silences of the nodes from which this one heard nothing in the period, one for each. */
  private listSilences(node: string, peers: readonly string[], period: Span): readonly RecordedWait[] {
    return peers.flatMap((peer) => {
      const waits = this.history.waits.listFor('host', node, peer);
      return waits.find((wait) => wait.kind === 'silence' && measureOverlapUs(wait, period) > 0) ?? [];
    });
  }

  /** A side that has half of the cluster or more can still lack the majority of a queue's members. */
  private listMembersElsewhere(
    period: HeldPeriod,
    servers: readonly string[],
    roles: QueueRoles | null,
  ): readonly WaitObstacle[] {
    if (roles === null || roles.type === 'classic' || roles.replicas.length < 2) return [];
    const { history, scenario } = this;
    const { name, type, replicas } = roles;
    return servers.flatMap((server) => {
      const cluster = scenario.nodes.find((each) => each.name === server)?.cluster;
      const nodes = scenario.nodes.flatMap((each) => (each.cluster === cluster ? each.name : []));
      const silences = this.listSilences(server, nodes, period).filter(
        ({ record }) => history.behind(record.number, 'outage') === null,
      );
      const missing = silences.filter(({ on }) => replicas.includes(on));
      const steps = new Set(missing.map(({ record }) => history.behind(record.number, 'step')));
      const [step] = steps;
      if (
        !step ||
        steps.size > 1 ||
        missing.length < countMajority(replicas.length) ||
        silences.length >= countMajority(nodes.length)
      )
        return [];
      const members = missing.map(({ on }) => on);
      const text = reasonTexts.lostQuorum(name, type, replicas.length, members, 'other_side');
      const written = ['members', 'x-quorum-initial-group-size', 'x-initial-cluster-size'].map(
        (key) => ({ scope: 'queue', subject: name, key, value: '' }) as const,
      );
      return { spans: [step], explain: () => ({ ...createReason(history, text, step), written }) };
    });
  }

  /** Null unless the node led a quorum queue without a majority of its members, until another node was elected. */
  private describeOutvoting(node: string, { queue: name, fromUs, untilUs }: HeldPeriod): ReasonText | null {
    const { type, promotions, replicas } = this.history.queue(name);
    if (type !== 'quorum' || !replicas.claimants.at(fromUs).some((leader) => leader.node === node))
      return null;
    const elected = promotions.find(
      (each) => each.node !== node && each.timeUs > fromUs && each.timeUs < untilUs,
    );
    if (elected === undefined) return null;
    const members = this.findRoles(name, fromUs)!.replicas;
    const before = { fromUs, untilUs: elected.timeUs };
    const unreachable = new Set([
      ...this.listSilences(node, members, before).map(({ on }) => on),
      ...this.history.peers
        .between(node, before)
        .filter(
          ({ peer, timeUs }) => members.includes(peer) && this.history.node(peer).at(timeUs) === 'running',
        )
        .map(({ peer }) => peer),
    ]);
    return hasMajorityWithout(this.history.queue(name), fromUs, (each) => unreachable.has(each))
      ? null
      : reasonTexts.outvoted(name, node);
  }

  private citeSilence({ wants, queue }: HeldPeriod): Citation {
    if (wants === 'declaration')
      return this.scenario.nodes[0]!.config.ignoresPartitions === true
        ? ['HAZ4-6', 'K-4']
        : ['HAZ-46', 'CLU-9'];
    return this.history.queue(queue).type === 'stream' ? ['HAZ4-Q-44', 'S4-6'] : ['HAZ-45', 'NET-3'];
  }

  private get withholdsWithoutPause(): boolean {
    const { nodes, partitionHandling, rabbitmq } = this.scenario;
    const isOnKhepri = nodes[0]!.config.ignoresPartitions === true;
    return isOnKhepri && partitionHandling.kind === 'pause_minority' && getVersion(rabbitmq).guardsConfirms;
  }

  /** A node went on without a majority of its cluster. */
  private explainMinority(
    node: string,
    hasClient: boolean,
    losses: readonly LostPeer[],
    period: HeldPeriod,
  ): Reason {
    const { history } = this;
    const last = losses.at(-1)!;
    const { type } = history.queue(period.queue);
    const origin = history.behind(last.number, 'step') ?? last;
    const sinceUs = Math.max(period.fromUs, origin.timeUs);
    const roles = this.findRoles(period.queue, sinceUs);
    const wasSilent = last.reason === 'net_tick_timeout';
    const peers = [...new Set(losses.map(({ peer }) => peer))].toSorted();
    const ofLeader =
      roles?.leader === node ? reasonTexts.leaderCutOff(node, peers, roles, wasSilent) : describeLoss(last);
    // A classic queue needs no other node for the publishers on its own.
    const isWithheld =
      period.wants === 'confirm' &&
      type === 'classic' &&
      this.withholdsWithoutPause &&
      history
        .queue(period.queue)
        .replicas.claimants.at(sinceUs)
        .some((leader) => leader.node === node);
    const describeClient = (): ReasonText =>
      isWithheld
        ? reasonTexts.confirmsWithheld(node)
        : reasonTexts.cutOff(node, period.workloads[0]!.name, type, roles);
    const text = hasClient ? describeClient() : (this.describeOutvoting(node, period) ?? ofLeader);
    return createReason(
      history,
      text,
      { number: origin.number, timeUs: sinceUs },
      losses.map(({ number }) => number),
    );
  }
}

/** A node without a role can only hold up a change of metadata. Work that resumed without it did not wait for it. */
function mayHoldUp(wait: Span, { wants, isLasting, untilUs }: HeldPeriod): boolean {
  const hasResumed = !isLasting && (wants === 'delivery' || wants === 'confirm');
  return wants !== 'relief' && !(hasResumed && wait.untilUs > untilUs);
}

/** Only a peer that fell silent makes a node wait for net_ticktime. */
function describeLoss({ node, peer, reason }: LostPeer): ReasonText {
  return reasonTexts.apart(node, peer, reason === 'net_tick_timeout');
}
