/** Finds the reason for a wait that the records have traced to a silent or disconnected peer. */
import { getVersion } from '../../../../catalog/versions/versions.ts';
import type { LostPeer } from '../../../facts/cluster/fact.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { measureOverlapUs, type Span } from '../../../facts/cluster/spans.ts';
import { countMajority, hasMajorityWithout } from '../../../facts/cluster/states.ts';
import type { RecordedWait } from '../../../facts/cluster/wait-history.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../../../facts/messages/accounts.ts';
import type { TracedScenario } from '../../evidence/traced-scenario.ts';
import { citeRecord, createReason, type WaitReason } from '../../evidence/wait-reason.ts';
import type { Citation } from '../../evidence/reasons/reason-row.ts';
import type { QueueRoles } from '../../evidence/reasons/of-peers.ts';
import { type ReasonStatement, state } from '../../evidence/reasons/reason-table.ts';
import type { NetworkObstacles, PeerAbsence } from './network-obstacles.ts';
import { findLongest, type HeldPeriod, measureSpansUs } from './obstacle.ts';

/** The work that needed the peer. */
export interface AbsenceContext extends Pick<HeldPeriod, 'queue' | 'wants' | 'isUpstream'> {
  /** The workload whose client is connected to `server`. Empty for a shovel or a federation link. */
  readonly workload: string;
  readonly server: string;
  /** True if the work waited for a change of metadata, and not for the queue. */
  readonly isOfMetadata?: boolean;
}

export class AbsenceReasons {
  constructor(
    private readonly history: History,
    private readonly scenario: TracedScenario,
    private readonly network: NetworkObstacles,
  ) {}

  explain(absence: PeerAbsence, context: AbsenceContext, period: Span): WaitReason {
    const overlaps = (span: Span): boolean => measureOverlapUs(span, period) > 0;
    const silences = absence.silences.filter(overlaps);
    const lost = absence.losses.find(overlaps) ?? absence.losses.at(-1);
    const ofCluster =
      this.explainMembersElsewhere(context, period) ?? this.explainMinority(absence.node, context, period);
    if (ofCluster !== null) return ofCluster;
    // A short wait after the peer was declared down counts as part of its silence, because a call keeps trying to reach
    // the peer for a few seconds.
    const isApart =
      silences.length === 0 && (absence.silences.length === 0 || measureSpansUs([period]) >= LONG_WAIT_US);
    if (isApart && lost !== undefined) {
      const roles = context.isOfMetadata ? null : this.findRoles(context.queue, period.fromUs);
      const { node, peer, reason } = lost;
      const statement =
        roles?.leader === peer
          ? state('leaderCutOff', {
              node: peer,
              peers: [node],
              queue: roles,
              wasSilent: reason === 'net_tick_timeout',
            })
          : makeLostPeerStatement(lost);
      return createReason(this.history, statement, lost);
    }
    return this.explainSilence(
      findLongest(silences.length > 0 ? silences : absence.silences, period),
      context,
      period,
    );
  }

  /** A node waited for a silent peer, until the peer answered again or one of them gave up the other. */
  private explainSilence(wait: RecordedWait, context: AbsenceContext, period: Span): WaitReason {
    const { history, network } = this;
    const { subject: node, on: peer, record } = wait;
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
      hasTimedOut || context.isOfMetadata ? this.citeSilence(context) : ['HAZ-45', 'NET-8'];
    // The roles are read just before the silence, because a leader that loses power is gone once it begins.
    const recordedRoles = context.isOfMetadata
      ? null
      : this.findRoles(context.queue, Math.max(0, wait.fromUs - 1));
    const isUnreachable = (each: string): boolean =>
      network.listAbsences(node, each).some((other) => measureOverlapUs(other, wait) > 0);
    const roles = recordedRoles && {
      ...recordedRoles,
      lacksQuorum: !hasMajorityWithout(history.queue(context.queue), wait.fromUs, isUnreachable),
      ...(context.isUpstream && node === context.server && { client: context.workload }),
    };
    const statement = context.isOfMetadata
      ? state('waitedForMetadata', { node, peer, citation })
      : (this.stateOutvoting(node, context.queue, period) ??
        state('waitedForPeer', { node, peer, queue: roles, citation }));
    // net_ticktime is not cited if the wait ended before the silence did, because a quorum queue elects another leader
    // without it.
    const isBypassed = recordedRoles?.type === 'quorum' && wait.untilUs > period.untilUs + SHORT_WAIT_US;
    return { ...citeRecord(history, record, statement), ...(isBypassed && { despite: 'net_ticktime' }) };
  }

  /** Finds the roles of the queue's replicas at this time. Null if it has no replicas then. */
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

  /** One silence for each of the peers from which `node` heard nothing in the period. */
  private listSilences(node: string, peers: readonly string[], period: Span): readonly RecordedWait[] {
    return peers.flatMap((peer) => {
      const waits = this.history.waits.listFor('host', node, peer);
      return waits.find((wait) => wait.kind === 'silence' && measureOverlapUs(wait, period) > 0) ?? [];
    });
  }

  /**
   * Explains a wait by a fault that partitioned the client's node from most members of the queue, but not from most of
   * the cluster. Null for other waits.
   */
  private explainMembersElsewhere({ server, queue }: AbsenceContext, period: Span): WaitReason | null {
    const roles = this.findRoles(queue, period.fromUs);
    if (roles === null || roles.type === 'classic' || roles.replicas.length < 2) return null;
    const { history } = this;
    const { name, type, replicas } = roles;
    const nodes = this.listCluster(server);
    const silences = this.listSilences(server, nodes, period).filter(
      ({ record }) => history.behind(record.number, 'outage') === null,
    );
    const missing = silences.filter(({ on }) => replicas.includes(on));
    const steps = new Set(missing.map(({ record }) => history.behind(record.number, 'step')));
    const [step] = steps;
    const lacksMembers =
      missing.length >= countMajority(replicas.length) && silences.length < countMajority(nodes.length);
    if (!step || steps.size > 1 || !lacksMembers) return null;
    const members = missing.map(({ on }) => on);
    const statement = state('lostQuorum', {
      queue: name,
      type,
      members: replicas.length,
      missing: members,
      place: 'other_side',
    });
    const written = ['members', 'x-quorum-initial-group-size', 'x-initial-cluster-size'].map(
      (key) => ({ scope: 'queue', subject: name, key, value: '' }) as const,
    );
    return { ...createReason(history, statement, step), written };
  }

  private listCluster(node: string): readonly string[] {
    const { nodes } = this.scenario;
    const cluster = nodes.find(({ name }) => name === node)?.cluster;
    return nodes.flatMap((each) => (each.cluster === cluster ? each.name : []));
  }

  /** States that the node led a quorum queue without a majority until another node was elected. Null if it did not. */
  private stateOutvoting(node: string, name: string, { fromUs, untilUs }: Span): ReasonStatement | null {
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
      : state('outvoted', { queue: name, former: node });
  }

  private citeSilence({ isOfMetadata, queue }: AbsenceContext): Citation {
    if (isOfMetadata) return this.isOnKhepri ? ['HAZ4-6', 'K-4'] : ['HAZ-46', 'CLU-9'];
    return this.history.queue(queue).type === 'stream' ? ['HAZ4-Q-44', 'S4-6'] : ['HAZ-45', 'NET-3'];
  }

  private get isOnKhepri(): boolean {
    return this.scenario.nodes[0]!.config.ignoresPartitions === true;
  }

  private get withholdsWithoutPause(): boolean {
    const { partitionHandling, rabbitmq } = this.scenario;
    return (
      this.isOnKhepri && partitionHandling.kind === 'pause_minority' && getVersion(rabbitmq).guardsConfirms
    );
  }

  /** Explains a wait that went on after the node had lost half of its cluster. Null for other waits. */
  private explainMinority(node: string, context: AbsenceContext, period: Span): WaitReason | null {
    const { history } = this;
    const { queue, wants, server, workload } = context;
    const losses = history.peers.between(node, period);
    const half = this.listCluster(node).length / 2;
    const decisive = losses.find(
      (_, nth) => new Set(losses.slice(0, nth + 1).map(({ peer }) => peer)).size >= half,
    );
    if (decisive === undefined || measureOverlapUs(decisive, period) <= SHORT_WAIT_US) return null;
    const last = losses.at(-1)!;
    const { type, replicas } = history.queue(queue);
    const origin = history.behind(last.number, 'step') ?? last;
    const sinceUs = Math.max(period.fromUs, origin.timeUs);
    const roles = context.isOfMetadata ? null : this.findRoles(queue, sinceUs);
    const wasSilent = last.reason === 'net_tick_timeout';
    const peers = [...new Set(losses.map(({ peer }) => peer))].toSorted();
    const ofLeader =
      roles?.leader === node
        ? state('leaderCutOff', { node, peers, queue: roles, wasSilent })
        : makeLostPeerStatement(last);
    // Only the strategy can hold these confirms back, because a classic queue on this node needs no other node.
    const isWithheld =
      wants === 'confirm' &&
      type === 'classic' &&
      this.withholdsWithoutPause &&
      replicas.claimants.at(sinceUs).some((leader) => leader.node === node);
    const ofClient = isWithheld
      ? state('confirmsWithheld', { node })
      : state('cutOff', { node, client: workload, type, queue: roles });
    const statement =
      node === server && workload !== '' ? ofClient : (this.stateOutvoting(node, queue, period) ?? ofLeader);
    return createReason(
      history,
      statement,
      { number: origin.number, timeUs: sinceUs },
      losses.map(({ number }) => number),
    );
  }
}

/** States that a node lost a peer, and whether it had to wait for net_ticktime because the peer fell silent. */
function makeLostPeerStatement({ node, peer, reason }: LostPeer): ReasonStatement {
  return state('apart', { node, peer, wasSilent: reason === 'net_tick_timeout' });
}
