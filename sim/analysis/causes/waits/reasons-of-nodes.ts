/** Reasons why nodes do not serve, and why clusters are split. */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { TracedScenario } from '../evidence/traced-scenario.ts';
import {
  citeCause,
  citeRecord,
  createReason,
  type ReasonMoment,
  type WaitReason,
} from '../evidence/wait-reason.ts';
import { type ReasonStatement, state } from '../evidence/reasons/reason-table.ts';
import type { OtherFact, OutageFact } from '../../facts/cluster/fact.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { ObservedNodeState } from '../../../world/records/observation.ts';
import { findPodCause } from '../messages/causes-of-pods.ts';
import { findCrashCause } from '../messages/causes-of-shortages.ts';
import { LONG_WAIT_US } from '../../facts/messages/accounts.ts';
import { type WaitStatement, makeWaitStatement } from './wait-statement.ts';

/** Outages of nodes that should serve. */
const UNWANTED_OUTAGES = ['boot_failed', 'paused', 'autoheal'];

/** Tells a loop from one recovery: rounds of a recovery are seconds apart, and rounds of a loop a minute (PAR-23). */
const LOOP_GAP_MIN_US = 45_000_000;

export class ReasonsOfNodes {
  constructor(
    private readonly history: History,
    private readonly scenario: TracedScenario,
  ) {}

  isWanted(node: string, state: ObservedNodeState): boolean {
    const outage = this.history.node(node).outage;
    if (state === 'booting' || findCrashCause(this.history, [node]) !== null) return true;
    return outage !== null && UNWANTED_OUTAGES.includes(outage.how);
  }

  /** The time at which the node ran again after its last outage; null if it is still away. */
  recoveredUs(node: string): number | null {
    const { outage, outages } = this.history.node(node);
    if (outage !== null || outages.latest === undefined) return null;
    return Math.max(...outages.all.map(({ untilUs }) => untilUs));
  }

  /** True if the run ended while the node booted, and the boot did not take longer than boots usually do. */
  bootsInTime(node: string, endUs: number): boolean {
    const { states, bootFailure, hangsWith } = this.history.node(node);
    const last = states.latest;
    if (last === undefined || bootFailure !== null || hangsWith !== null) return false;
    return last.state === 'running' || (last.state === 'booting' && endUs - last.fromUs < LONG_WAIT_US);
  }

  /** True if a node that is alone booted with an empty disk, and should belong to the cluster of other nodes. */
  hasFoundedCluster(node: string): boolean {
    const { clustered, config } = this.scenario.nodes.find(({ name }) => name === node)!;
    const seeksPeers = config.discovery !== undefined && config.discovery.nodes.length > 1;
    return (seeksPeers || (clustered && this.hasLostDisk(node))) && !this.hasLeft(node);
  }

  hasLostDisk(node: string): boolean {
    return this.history.node(node).diskLoss !== null;
  }

  /** True if an operator has taken the node out of its cluster. */
  hasLeft(node: string): boolean {
    return this.history.node(node).wasMovedByCommand || this.history.forgetting([node]) !== null;
  }

  explainLastOutage(node: string): WaitReason | null {
    const record = this.history.records.get(this.history.node(node).lastOutage?.number);
    return record && citeRecord(this.history, record);
  }

  /** The reason why these nodes of a cluster do not serve. */
  explainNodes(states: ReadonlyMap<string, ObservedNodeState>, endUs: number): WaitReason | null {
    const nodes = [...states.keys()];
    const ofPods = findPodCause(this.history, endUs);
    if (ofPods !== null) return citeCause(ofPods);
    const crashed = findCrashCause(this.history, nodes);
    if (crashed !== null) return citeCause(crashed);
    const outages = nodes.flatMap((node) => this.history.node(node).outage ?? []);
    const latest = outages.toSorted((a, b) => b.timeUs - a.timeUs)[0];
    if (latest === undefined) return null;
    const histories = nodes.map((node) => this.history.node(node));
    const hanging = histories.find(({ hangsWith }) => hangsWith !== null);
    if (hanging !== undefined)
      return this.reason(state('hangsInGlobal', { node: hanging.name, peer: hanging.hangsWith! }), latest);
    const paused = [...states].filter(([, state]) => state === 'paused').map(([node]) => node);
    if (paused.length === nodes.length) {
      const isPartial = histories.every(
        ({ partialPartitionUs, outage }) => partialPartitionUs >= (outage?.timeUs ?? 0),
      );
      return this.reason(
        state('paused', { nodes: paused, isPartial, strategy: this.scenario.partitionHandling.kind }),
        latest,
        outages,
      );
    }
    const misfit = histories.find((each) => each.misfit !== null)?.misfit ?? null;
    if (misfit !== null) {
      const unfit = histories.filter((each) => each.misfit?.rule === misfit.rule).map(({ name }) => name);
      const reset = misfit.rule === 'CLU-4' ? this.findPeerReset(unfit) : null;
      if (reset !== null)
        return this.reason(
          state('peerWasReset', { node: unfit[0]!, peer: reset.node, failure: misfit.reason }),
          {
            timeUs: latest.timeUs,
            because: reset.because,
          },
        );
      const statement =
        misfit.rule === 'CLU-4'
          ? state('forgottenStarts', { node: unfit[0]!, failure: misfit.reason, isOnKhepri: false })
          : state('unfit', { nodes: unfit, failure: misfit.reason, rule: misfit.rule });
      return this.reason(
        statement,
        misfit.rule === 'CLU-4' ? this.behindFailedBoot(unfit, outages, latest) : latest,
      );
    }
    const tried = nodes.filter(
      (node) => states.get(node) === 'booting' || this.history.node(node).bootFailure !== null,
    );
    if (tried.length > 0) {
      const awaited = this.listAwaitedPeers(tried).map((peer) => this.history.node(peer).outage!);
      const away = awaited.length > 0 ? awaited : outages;
      return this.reason(this.stateFailedBoot(tried), this.behindFailedBoot(tried, away, latest));
    }
    const stopped = outages.map(({ node }) => node);
    if (outages.every(({ how }) => how === 'autoheal'))
      return this.reason(state('healing', { nodes: stopped }), latest);
    const stops = outages.map(({ node, how }) => ({ node, how }));
    return this.reason(state('notStarted', { outages: stops }), latest, outages);
  }

  /**
   * Starting a node is not the cause of its failed boot. The cause is its removal from the cluster, or else the outage
   * of the last node that it waits for.
   */
  private behindFailedBoot(
    nodes: readonly string[],
    outages: readonly OutageFact[],
    latest: OutageFact,
  ): ReasonMoment {
    const [awaited] = outages
      .filter(({ node }) => !nodes.includes(node))
      .toSorted((a, b) => b.timeUs - a.timeUs);
    const cause = this.history.forgetting(nodes) ?? awaited ?? latest;
    return { timeUs: latest.timeUs, because: cause.because };
  }

  /** The peers that are still away, and for whose Mnesia tables these nodes have waited. */
  private listAwaitedPeers(nodes: readonly string[]): readonly string[] {
    const { history } = this;
    const peers = new Set(nodes.flatMap((node) => history.node(node).awaitedPeers ?? []));
    return [...peers].filter((peer) => !nodes.includes(peer) && history.node(peer).outage !== null);
  }

  /** The reset of the only peer that can have dropped these nodes, if the cluster has not forgotten them; else null. */
  private findPeerReset(nodes: readonly string[]): OutageFact | null {
    if (this.history.forgetting(nodes) !== null) return null;
    const resets = this.scenario.nodes
      .filter(({ name }) => !nodes.includes(name))
      .flatMap(
        ({ name }) => this.history.node(name).outages.all.findLast(({ how }) => how === 'reset') ?? [],
      );
    return resets.length === 1 ? resets[0]! : null;
  }

  /** The reason why these nodes fail to boot. */
  private stateFailedBoot(nodes: readonly string[]): ReasonStatement {
    const failed = nodes.filter((node) => this.history.node(node).bootFailure !== null);
    const [failure] = failed.flatMap((node) => this.history.node(node).bootFailure ?? []);
    const named = failed.length > 0 ? failed : nodes;
    const forgotten = nodes.find((node) => this.history.forgetting([node]) !== null);
    const isOnKhepri = this.scenario.nodes[0]!.config.ignoresPartitions === true;
    const emptied = nodes.find((node) => this.hasLostDisk(node));
    if (!isOnKhepri)
      return state('waitsForTables', { nodes: named, failure, peers: this.listAwaitedPeers(nodes) });
    if (forgotten !== undefined)
      return state('forgottenStarts', { node: forgotten, failure, isOnKhepri: true });
    return emptied === undefined
      ? state('tooFewStarted', { nodes: named, failure })
      : state('emptiedStarts', { node: emptied });
  }

  explainSplit(nodes: readonly string[], isHarmful: boolean): WaitReason | null {
    // Sides that never merged detect each later partition again, but the first one split them.
    const lost = nodes
      .map((node) => this.history.node(node))
      .flatMap(({ lastingPartitions, partition }) => [...lastingPartitions.values()][0] ?? partition ?? [])
      .toSorted((a, b) => a.timeUs - b.timeUs)[0];
    if (lost === undefined) return null;
    const { kind } = this.scenario.partitionHandling;
    switch (kind) {
      case 'ignore':
        return this.reason(state('ignored', { isHarmful }), lost);
      case 'autoheal':
        return this.explainFailedAutoheal(lost);
      default:
        return this.reason(
          state('servesOn', {
            strategy: kind,
            wasFrozen: nodes.some((node) => this.history.node(node).silentOutage?.how === 'frozen'),
          }),
          lost,
        );
    }
  }

  private explainFailedAutoheal(partition: OtherFact): WaitReason {
    const { history } = this;
    const { rounds, gaveUp } = history.partitions;
    const failure = history.records.get(gaveUp);
    const isAborted = rounds.some(({ abortRecordNumber }) => abortRecordNumber !== NO_RECORD);
    if (failure === null && rounds.length === 0) return this.explainUnstartedAutoheal(partition);
    const timeUs = Math.max(failure?.timeUs ?? 0, rounds.at(-1)?.timeUs ?? 0);
    const statement =
      failure === null ? state('healedInPart', {}) : state('healingGivenUp', { wasAborted: isAborted });
    return createReason(history, statement, { timeUs, number: partition.number }, [gaveUp]);
  }

  private explainUnstartedAutoheal(partition: OtherFact): WaitReason {
    const { partitions, peers } = this.history;
    const { request } = partitions;
    if (request !== null && request.timeUs >= partition.timeUs) {
      const { node, leader, timeUs } = request;
      const isUnaware = this.history.node(leader).lastingPartitions.size === 0;
      const statement = state(isUnaware ? 'healingIgnored' : 'healingUnanswered', { node, leader });
      return this.reason(statement, { timeUs, number: partition.number });
    }
    const isAnyoneMissing = peers.all.some(({ untilUs }) => untilUs === Infinity);
    return this.reason(isAnyoneMissing ? state('neverHealed', {}) : state('healingMissed', {}), partition);
  }

  /**
   * Explains a node that still lists peers as partitioned although they have restarted since and share its state again.
   * Null if the partition is a real one.
   */
  explainPastPartition(
    node: string,
    peers: readonly string[],
  ): { readonly statement: WaitStatement; readonly reason: WaitReason } | null {
    const { partition } = this.history.node(node);
    if (partition === null || peers.some((peer) => this.history.node(peer).startedUs <= partition.timeUs))
      return null;
    if (this.scenario.partitionHandling.kind !== 'autoheal')
      return {
        statement: makeWaitStatement('stillListed', node, peers),
        reason: this.reason(state('neverForgotten', { node }), partition),
      };
    const { rounds } = this.history.partitions;
    const first = rounds.find(({ abortRecordNumber }) => abortRecordNumber !== NO_RECORD) ?? rounds[0];
    const timeUs = Math.max(
      partition.timeUs,
      first?.timeUs ?? 0,
      this.history.records.get(first?.abortRecordNumber)?.timeUs ?? 0,
    );
    // Autoheal can also ignore the report, so only restarts that did recur are a loop.
    const restarts = rounds.filter(
      (round) => round.timeUs > partition.timeUs && peers.some((peer) => round.losers.includes(peer)),
    );
    const isLoop =
      restarts.length > 1 && restarts.at(-1)!.timeUs - restarts.at(-2)!.timeUs >= LOOP_GAP_MIN_US;
    return {
      statement: makeWaitStatement(isLoop ? 'restartedForEver' : 'stillListed', node, peers),
      reason: createReason(this.history, state('healsForEver', { node }), { ...partition, timeUs }, [
        first?.abortRecordNumber ?? NO_RECORD,
      ]),
    };
  }

  explainOwnCluster(node: string): WaitReason {
    const timeUs = this.history.node(node).startedUs;
    // Peer discovery leaves no record of what kept it from the others, so only a rerun can name such a step.
    const because = this.history.node(node).diskLoss?.because;
    return this.reason(state('foundedCluster', { node }), { timeUs, because });
  }

  private reason(
    statement: ReasonStatement,
    at: ReasonMoment,
    further: readonly OutageFact[] = [],
  ): WaitReason {
    return createReason(
      this.history,
      statement,
      at,
      further.map(({ number }) => number),
    );
  }
}
