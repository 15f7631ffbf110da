/** What was the case at a moment of a run. It reads the history and the journal, and nothing that draws. */
import { unpackFlow } from '../../../reports/data/flow.ts';
import type { History } from '../../../sim/analysis/facts/cluster/history.ts';
import { listWaitCauses, listWaitingWorkloads, getPeriod } from '../../../sim/analysis/result/wait-cause.ts';
import { LANE_SPANS_MAX, type RunReport } from '../../../sim/output/report-data/format/run-report.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import {
  listQueueStates,
  listQuorumStates,
  listReplicaStates,
  type QuorumPeriod,
  type ReplicaPeriod,
  type ReplicaState,
} from '../../../sim/analysis/facts/cluster/states.ts';
import { findSpanAt } from '../../../sim/analysis/facts/cluster/spans.ts';
import { getOrInsert } from '../../../sim/kernel/get-or-insert.ts';

export interface PictureViolation {
  readonly claim: string;
  readonly problem: string;
}

type Views = RunReport['clusterMoments'][number]['nodes'];

interface Period {
  readonly fromUs: number;
  readonly toUs: number;
}

/** A change of members reaches the observations of the nodes within this time. */
const OBSERVED_WITHIN_US = 1_100_000;

export const within = ({ fromUs, toUs }: Period, us: number): boolean => fromUs <= us && us < toUs;
export const seconds = (us: number): string => `${us / 1_000_000} s`;
export const sameNames = (a: readonly string[], b: readonly string[]): boolean =>
  a.every((name) => b.includes(name)) && b.every((name) => a.includes(name));

export class Truth {
  private readonly replicas = new Map<string, readonly ReplicaPeriod[]>();
  private readonly queueStates = new Map<string, ReturnType<typeof listQueueStates>>();
  private readonly quorums = new Map<string, readonly QuorumPeriod[]>();
  /** The times at which a node or a link changed, or a stall began or ended. */
  private readonly changes: readonly number[];
  readonly waitCauses: readonly (Period & { readonly clients: readonly string[] })[];

  constructor(
    readonly scenario: Scenario,
    readonly history: History,
    readonly report: RunReport,
  ) {
    this.waitCauses = listWaitCauses(report.result).map((waitCause) => {
      const { from, until } = getPeriod(waitCause);
      return {
        clients: listWaitingWorkloads(waitCause),
        fromUs: Math.round(from * 1_000_000),
        toUs: Math.round((until ?? Infinity) * 1_000_000),
      };
    });
    this.changes = [
      ...report.nodes.flatMap((node) => history.node(node).states.all.map(({ fromUs }) => fromUs)),
      ...[...report.linkCuts, ...this.waitCauses].flatMap(({ fromUs, toUs }) => [fromUs, toUs]),
    ];
  }

  /** The times before `endUs` at which the cluster, these queues or the picture (`drawn`) changed. */
  moments(queues: readonly string[], drawn: readonly number[], endUs: number): readonly number[] {
    const ofQueues = queues.flatMap((queue) => this.listSpans(queue).flat());
    const all = [
      0,
      ...this.changes,
      ...drawn,
      ...ofQueues.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs]),
    ];
    return [...new Set(all)].filter((us) => us < endUs).toSorted((a, b) => a - b);
  }

  /** True if the lanes have room for every change. Longer ones leave out what is shorter than a pixel. */
  isDrawnInFull(queues: readonly string[]): boolean {
    const ofCluster = this.report.nodes.reduce(
      (sum, node) => sum + this.history.node(node).states.all.length,
      2 * this.report.linkCuts.length,
    );
    return (
      ofCluster <= LANE_SPANS_MAX / 2 &&
      queues.every((queue) => this.listSpans(queue).every(({ length }) => length <= LANE_SPANS_MAX / 2))
    );
  }

  private listSpans(queue: string): readonly (readonly { fromUs: number; untilUs: number }[])[] {
    const { claimants, mirrors, states } = this.history.queue(queue).replicas;
    return [claimants.all, mirrors.all, states.all, this.history.queue(queue).members.processes.all];
  }

  state(node: string, us: number): string {
    const { states } = this.history.node(node);
    const initial = this.scenario.nodes.find(({ name }) => name === node)?.running ? 'running' : 'down';
    return states.at(us)[0]?.state ?? initial;
  }

  isUp(node: string, us: number): boolean {
    return this.mayServe(node, us) || this.state(node, us) === 'frozen';
  }

  isCut(a: string, b: string, us: number): boolean {
    return this.report.linkCuts.some((cut) => within(cut, us) && sameNames(cut.between, [a, b]));
  }

  /** True if the node may run queues: they start before its boot is over. */
  mayServe(node: string, us: number): boolean {
    return ['running', 'booting'].includes(this.state(node, us));
  }

  mayTalk(a: string, b: string, us: number): boolean {
    return this.mayServe(a, us) && this.mayServe(b, us) && !this.isCut(a, b, us);
  }

  talk(a: string, b: string, us: number): boolean {
    return this.state(a, us) === 'running' && this.state(b, us) === 'running' && !this.isCut(a, b, us);
  }

  /** True if one of the nodes has lost the other, or lists it as partitioned around this time. */
  areApart(a: string, b: string, us: number): boolean {
    const hasLost = (node: string, peer: string): boolean =>
      this.history.peers.of(node, us).some((lost) => lost.peer === peer) ||
      this.viewsAround(us).some((views) => views[node]?.partitions.includes(peer));
    return hasLost(a, b) || hasLost(b, a);
  }

  private viewsAround(us: number): readonly Views[] {
    const moments = this.report.clusterMoments;
    return moments
      .filter(
        ({ timeUs }, nth) =>
          timeUs <= us + OBSERVED_WITHIN_US &&
          (moments[nth + 1]?.timeUs ?? Infinity) > us - OBSERVED_WITHIN_US,
      )
      .map(({ nodes }) => nodes);
  }

  /** A deleted queue can be declared again with another type. Null around such a change. */
  findType(queue: string, us: number): string | null {
    const [type = this.history.queue(queue).type, other] = new Set(
      this.viewsAround(us).flatMap((views) =>
        Object.values(views).flatMap(({ queues }) => queues[queue]?.type ?? []),
      ),
    );
    return other === undefined ? type : null;
  }

  exists(queue: string, us: number): boolean {
    return this.findQueueState(queue, us) !== undefined;
  }

  findQueueState(queue: string, us: number): string | undefined {
    const states = getOrInsert(this.queueStates, queue, () =>
      listQueueStates(this.history, this.history.queue(queue)),
    );
    return findSpanAt(states, us)?.state;
  }

  /** The law "Live" compares these states with the running model. */
  listReplicas(queue: string, us: number, ...roles: readonly ReplicaState['role'][]): readonly string[] {
    const periods = getOrInsert(this.replicas, queue, () =>
      listReplicaStates(this.history, this.history.queue(queue)),
    );
    return (
      findSpanAt(periods, us)?.replicas.flatMap(({ node, role }) => (roles.includes(role) ? node : [])) ?? []
    );
  }

  /** Stale ones included. */
  leaders(queue: string, us: number): readonly string[] {
    return this.listReplicas(queue, us, 'leader', 'superseded', 'forgotten');
  }

  follows(queue: string, node: string, us: number): boolean {
    return this.isUp(node, us) && this.listReplicas(queue, us, 'follower').includes(node);
  }

  /** Null for a classic queue. */
  hasMajority(queue: string, node: string, us: number): boolean | null {
    const periods = getOrInsert(this.quorums, queue, () =>
      listQuorumStates(this.history, this.history.queue(queue)),
    );
    return findSpanAt(periods, us)?.withMajority.includes(node) ?? null;
  }

  /** The journal's `copy_stored` records of the messages that the report has kept. A quorum queue stores on commit. */
  storedCopies(): readonly { readonly queue: string; readonly node: string; readonly timeUs: number }[] {
    const { bytes, ...head } = this.report.flow;
    const flow = unpackFlow(head, bytes);
    return Array.from(flow.course).flatMap((course, message) =>
      Array.from(flow.coursesOf[course]!).flatMap((kind, step) => {
        const { record, queue, node } = flow.kinds[kind]!;
        return record === 'copy_stored'
          ? [{ queue, node, timeUs: flow.timesUs[flow.start[message]! + step]! }]
          : [];
      }),
    );
  }
}
