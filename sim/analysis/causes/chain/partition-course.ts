/**
 * Adds the course of a partition to a causal chain: who declared whom down, which replica took over, and what the
 * partition handling strategy did. The record of a problem often names the fault directly, and skips these acts.
 */
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { Scenario } from '../../../scenario/model.ts';
import {
  autohealAborted,
  autohealDenied,
  contentErased,
  faultBegan,
} from '../../../world/records/cluster.ts';
import { waitBegan } from '../../../world/records/reasons.ts';
import type { LinkRole } from '../../result/chain.ts';
import type { Leadership, LostPeer, OutageFact, StepFact } from '../../facts/cluster/fact.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord, SettingCitation } from '../../facts/cluster/record-log.ts';
import { servesOwnSide } from '../../facts/cluster/split-brains.ts';
import type { RecordedWait } from '../../facts/cluster/wait-history.ts';
import { type Explanation, listRecords } from '../evidence/explanation.ts';
import { findRecords, listAncestors } from '../evidence/trace.ts';
import { areClusterPeers } from '../../../scenario/clusters.ts';
import { createConclusion, createCondition } from './conclusions.ts';
import { type ChainFinding, conclude } from '../evidence/chain-finding.ts';

/** A silence ends within this time of the end of its fault or of its connection, unless TCP has backed off. */
const SLACK_US = 1_000_000;

/** A record that "Why" must name. */
export interface PartitionAct {
  readonly record: LoggedRecord;
  readonly role: LinkRole;
  /** What the act amounts to, if that is more than the record shows. */
  readonly finding?: ChainFinding;
  /** Settings that the record does not cite itself. */
  readonly settings?: readonly SettingCitation[];
}

export interface PartitionCourse {
  readonly acts: readonly PartitionAct[];
  /** Conclusions that no single record holds. */
  readonly findings: readonly Explanation[];
}

/** The problem that a chain explains. */
export interface ProblemPeriod {
  readonly queues: readonly string[];
  /** The workloads that waited. */
  readonly clients?: readonly string[];
  readonly untilUs: number;
  /** The workloads were still waiting when the run ended. */
  readonly isLasting?: boolean;
}

export class PartitionTracer {
  constructor(
    private readonly history: History,
    private readonly scenario: Pick<Scenario, 'nodes' | 'partitionHandling'>,
    private readonly endUs: number,
  ) {}

  trace(ends: readonly Explanation[], problem: ProblemPeriod): PartitionCourse {
    const { history } = this;
    const ancestors = listAncestors(ends.flatMap(listRecords));
    const steps = ancestors.flatMap((each) =>
      each.type === faultBegan ? (history.behind(each.number, 'step') ?? []) : [],
    );
    const silences = this.listSilences(steps);
    const untilUs = Math.min(problem.untilUs, this.endUs);
    const isKnown = ({ number }: { readonly number: RecordNumber }): boolean =>
      ancestors.some((each) => each.number === number);
    const follows = (number: RecordNumber): boolean =>
      steps.includes(history.behind(number, 'step')!) ||
      listAncestors(findRecords(history, number)).some((each) =>
        steps.some((step) => step.number === each.number),
      );
    const losses = history.peers.all.filter(
      (lost) =>
        lost.reason === 'net_tick_timeout' &&
        follows(lost.number) &&
        history.partitions.findNoticedUs(lost) <= untilUs,
    );
    const failover =
      silences.length === 0
        ? undefined
        : this.findFailover(
            problem.queues,
            losses,
            isKnown,
            ({ number, timeUs }) => timeUs <= untilUs && follows(number),
            ancestors.some(({ type }) => type === contentErased),
          );
    const outages = this.scenario.nodes
      .flatMap(({ name }) => history.node(name).outages.all)
      .filter(
        ({ how, number, timeUs }) =>
          (how === 'paused' || how === 'autoheal') && timeUs <= untilUs && follows(number),
      );
    const outage = this.chooseOutage(outages, ancestors);
    const detected =
      history.behind(outage?.number, 'lost_peer', (lost) => losses.includes(lost)) ??
      losses.find(isKnown) ??
      this.findFirst(losses);
    const acts = [
      ...(failover?.settings ? [] : this.explainDetection(detected)),
      ...(failover ? [failover] : []),
      ...this.explainStrategy(outage, ancestors),
    ];
    const isDecided =
      losses.length > 0 ||
      outages.length > 0 ||
      ancestors.some(({ number }) => history.at(number)?.kind === 'lost_peer');
    const findings = isDecided
      ? [...this.explainBridgedGap(silences, losses), ...this.explainEscalation(losses, untilUs)]
      : this.explainUndetected(silences, ancestors).filter(
          ({ timeUs }) => timeUs <= untilUs || ends[0]?.despite !== 'net_ticktime',
        );
    return { acts, findings };
  }

  /** The silences within a cluster that these steps caused, the earliest first. */
  private listSilences(steps: readonly StepFact[]): readonly RecordedWait[] {
    const { history } = this;
    const { nodes } = this.scenario;
    return nodes
      .flatMap(({ name }) =>
        history.waits.list('host', name).filter(({ on }) => areClusterPeers(nodes, name, on)),
      )
      .filter(
        ({ kind, record }) => kind === 'silence' && steps.includes(history.behind(record.number, 'step')!),
      )
      .toSorted((a, b) => a.fromUs - b.fromUs);
  }

  private findFirst(losses: readonly LostPeer[]): LostPeer | undefined {
    const { partitions } = this.history;
    return losses.toSorted((a, b) => partitions.findNoticedUs(a) - partitions.findNoticedUs(b))[0];
  }

  private explainDetection(lost: LostPeer | undefined): readonly PartitionAct[] {
    return findRecords(this.history, lost?.number).map((record) => ({ record, role: 'detection' }));
  }

  /** The promotion that the chain leads through, or else the first one whose records lead to a fault of the chain. */
  private findFailover(
    queues: readonly string[],
    losses: readonly LostPeer[],
    isKnown: (promotion: Leadership) => boolean,
    follows: (promotion: Leadership) => boolean,
    discardsSide: boolean,
  ): PartitionAct | undefined {
    const { history } = this;
    // A node that is pausing may still promote its mirror, but serves nobody with it.
    const isPausing = ({ node, timeUs }: Leadership): boolean =>
      history
        .node(node)
        .outages.at(timeUs)
        .some(({ how }) => how === 'paused');
    for (const name of queues) {
      const promotions = history
        .queue(name)
        .promotions.filter((each) => each.former !== each.node && follows(each) && !isPausing(each));
      // The promotion that began the split-brain is preferred to brief ones while the cluster heals.
      const splits = discardsSide ? promotions.filter((each) => this.isSplitBrain(name, each)) : [];
      const promotion = splits.find(isKnown) ?? splits[0] ?? promotions.find(isKnown) ?? promotions[0];
      const [record] = findRecords(history, promotion?.number);
      if (promotion && record)
        return { record, role: 'failover', ...this.explainFailover(name, promotion, losses) };
    }
    return undefined;
  }

  /** A mirror is promoted by the very act of declaring the leader's node down, unless that leader stopped itself. */
  private explainFailover(
    name: string,
    promotion: Leadership,
    losses: readonly LostPeer[],
  ): Pick<PartitionAct, 'finding' | 'settings'> {
    const { history } = this;
    const { node, former, why, timeUs } = promotion;
    const { type } = history.queue(name);
    if (type !== 'classic') return { finding: conclude('elected', node, former, { name, type }) };
    const lost = losses.findLast(
      (each) =>
        each.node === node &&
        each.peer === former &&
        history.partitions.findNoticedUs(each) <= timeUs &&
        each.untilUs >= timeUs,
    );
    const [record] = findRecords(history, why === 'failure' ? lost?.number : undefined);
    const how = {
      isSynchronised: promotion.synchronised,
      isSplitBrain: this.isSplitBrain(name, promotion),
      isByTimeout: record !== undefined,
    };
    return {
      finding: conclude('promoted', node, former, name, how),
      ...(record && { settings: record.settings }),
    };
  }

  private isSplitBrain(queue: string, { node: promoted, former, timeUs }: Leadership): boolean {
    const { history } = this;
    const claimants = history.queue(queue).replicas.claimants.at(timeUs);
    return (
      claimants.some(({ node }) => node === former) &&
      [former, promoted].every((node) => servesOwnSide(history, node, timeUs))
    );
  }

  /** The last restart by autoheal, or the pause that the chain leads through. */
  private chooseOutage(
    outages: readonly OutageFact[],
    known: readonly LoggedRecord[],
  ): OutageFact | undefined {
    const inOrder = outages.toSorted((a, b) => a.number - b.number);
    const onChain = inOrder.findLast(({ number }) => known.some((each) => each.number === number));
    const last = inOrder.at(-1);
    const { partitions } = this.history;
    const isOfLastRound = onChain && last && partitions.findRound(onChain) === partitions.findRound(last);
    return last?.how === 'autoheal' && !isOfLastRound ? last : (onChain ?? inOrder[0]);
  }

  /** The outage, and any attempt of autoheal that failed before it. */
  private explainStrategy(
    outage: OutageFact | undefined,
    known: readonly LoggedRecord[],
  ): readonly PartitionAct[] {
    const abortRecordNumber =
      (outage && this.history.partitions.findRound(outage)?.abortRecordNumber) ?? NO_RECORD;
    const failure = known.findLast(({ type }) => type === autohealAborted || type === autohealDenied);
    const records = findRecords(
      this.history,
      outage?.number,
      failure?.number ?? (abortRecordNumber < (outage?.number ?? NO_RECORD) ? abortRecordNumber : NO_RECORD),
    );
    const finding = outage && this.explainTie(outage);
    return records.map((record) => ({
      record,
      role: 'strategy',
      ...(finding && record.number === outage.number && { finding }),
    }));
  }

  /** Explains a pause by an even split. Undefined unless the node paused with exactly half of its cluster. */
  private explainTie(outage: OutageFact): ChainFinding | undefined {
    const { history, scenario } = this;
    const { node, how } = outage;
    if (how !== 'paused' || scenario.partitionHandling.kind !== 'pause_minority') return undefined;
    const { cluster } = scenario.nodes.find(({ name }) => name === node)!;
    const size = scenario.nodes.filter((each) => each.cluster === cluster).length;
    const lost = new Set(history.peers.between(node, outage).map(({ peer }) => peer));
    if (lost.size * 2 !== size || history.partitions.isPartialPause(outage)) return undefined;
    return conclude('evenSplit', node, size);
  }

  /** TCP backs off, so a link that works between two faults may carry nothing, and both count towards one timeout. */
  private explainBridgedGap(
    silences: readonly RecordedWait[],
    losses: readonly LostPeer[],
  ): readonly Explanation[] {
    const { history } = this;
    for (const { record, on: peer, untilUs } of silences) {
      const step = history.behind(record.number, 'step')!;
      // A step such as a power failure is over at once, but its fault lasts until the node is back.
      const fault = history.behind(record.number, 'outage') ?? step;
      const next = history.steps.all.find(
        ({ label, fromUs }) => label === step.label && fromUs >= fault.untilUs && fromUs > step.fromUs,
      );
      const actor = history.records.read(record, waitBegan).subject;
      const hasTimedOut = losses.some(
        (lost) => lost.node === actor && lost.peer === peer && lost.timeUs >= (next?.fromUs ?? Infinity),
      );
      if (next === undefined || next.fromUs >= untilUs || !hasTimedOut) continue;
      const finding = conclude('bridgedGap', actor, peer);
      const causes = [record, ...findRecords(history, next.number)];
      return [createCondition({ kind: 'bridged_gap', timeUs: next.fromUs, finding, actor, causes })];
    }
    return [];
  }

  /** `ignore` and `autoheal` turn a partial partition into a full one (PAR-14), which cuts links that still work. */
  private explainEscalation(losses: readonly LostPeer[], untilUs: number): readonly Explanation[] {
    const { history, scenario } = this;
    if (!['ignore', 'autoheal'].includes(scenario.partitionHandling.kind)) return [];
    for (const { timeUs, node, peer, witness } of history.partitions.partial) {
      const lost = losses.find((each) => each.node === node && each.peer === peer && each.timeUs <= timeUs);
      if (lost === undefined || timeUs > untilUs) continue;
      return [
        createConclusion({
          kind: 'partial_partition',
          role: 'strategy',
          timeUs,
          finding: conclude('partialPartition', node, peer, witness),
          actor: node,
          rule: 'PAR-14',
          causes: findRecords(history, lost.number),
        }),
      ];
    }
    return [];
  }

  /** A silence that ends before net_ticktime leaves no record but its end. */
  private explainUndetected(
    silences: readonly RecordedWait[],
    known: readonly LoggedRecord[],
  ): readonly Explanation[] {
    const silence = silences.find(({ record }) => known.includes(record));
    if (silence === undefined || silence.untilUs > this.endUs) return [];
    const { history, scenario } = this;
    const { record, untilUs } = silence;
    const actor = history.records.read(record, waitBegan).subject;
    const step = history.behind(record.number, 'step')!;
    // The peer may have been killed or restarted meanwhile.
    if (history.peers.between(actor, { fromUs: untilUs - 1, untilUs: untilUs + SLACK_US }).length > 0)
      return [];
    if (history.peers.all.some(({ number }) => history.behind(number, 'step') === step)) return [];
    const { kind } = scenario.partitionHandling;
    const hasStrategy = kind !== 'ignore' && scenario.nodes[0]!.config.ignoresPartitions !== true;

    const finding = conclude('undetected', untilUs - step.untilUs > SLACK_US, hasStrategy ? kind : null);
    return [
      createConclusion({
        kind: 'undetected',
        role: 'detection',
        timeUs: untilUs,
        finding,
        actor,
        rule: 'NET-7',
        causes: [record],
      }),
    ];
  }
}
