/**
 * Divides the long waits of each service into parts with one reason each, such as detecting a failure and then
 * reconnecting.
 */
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../../time.ts';
import type { Workload } from '../../../scenario/model.ts';
import type { LocateSetting } from '../../../scenario/queries/setting-places.ts';
import { isCaller, isOriginator, isDeclarer } from '../../../scenario/workload-roles.ts';
import { measureOverlapUs, type Span } from '../../facts/cluster/spans.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../../facts/messages/accounts.ts';
import { listClientNames } from '../../facts/messages/availability.ts';
import { mergeWindows } from '../../facts/messages/gap-meter.ts';
import type { LanePeriod, LaneWait } from '../../result/lanes.ts';
import type { ServiceNode } from '../../result/services.ts';
import { listWaitingWorkloads, lastsToEnd } from '../../result/wait-cause.ts';
import type { WaitDivision, WaitRecurrence } from '../../result/wait-parts.ts';
import { compareWaits, listWaiting, measureWait, selectWaits, toLaneWait } from '../../result/waits.ts';
import type { LedgerMetrics } from '../ledger.ts';
import { type HeldPeriod, measureSpansUs } from '../waits/obstacles/obstacle.ts';
import type { ResolvedPiece, WaitExplainer } from './wait-explainer.ts';
import { joinPieces, PART_SHARE_MIN, type TracedWaitPart } from './wait-parts.ts';

/** Shorter waits are not divided. The limit is low, because an election of a few seconds can fail an expectation. */
const DIVIDED_SECONDS_MIN = 3;
/** Limits on the waits that are examined, because thousands of services can wait, each as often as a link flaps. */
const SERVICES_MAX = 20;
const ROUNDS_MAX = 100;

export type DividedMetrics = Pick<
  LedgerMetrics,
  'services' | 'waits' | 'waitsByWorkload' | 'queuesByPublisher' | 'waitCauses'
>;

type WaitPeriod = Pick<LaneWait, 'from' | 'until' | 'end'>;

export interface TracedDivision extends WaitDivision<TracedWaitPart> {
  /** The clients that waited. */
  readonly clients: ReadonlySet<string>;
}

/** A long wait with another cause than the longest of its service. */
export interface FurtherWait<Division = TracedDivision> {
  /** Names the cause, in the same way in any run of the scenario. */
  readonly cause: string;
  readonly wait: WaitPeriod;
  readonly division: Division;
  readonly recurrence?: WaitRecurrence;
}

interface DividedPeriod {
  readonly wait: WaitPeriod;
  readonly pieces: readonly ResolvedPiece[];
}

export class WaitDivider {
  /** The services whose waits are divided. */
  private readonly chosen: ReadonlyMap<string, ServiceNode>;
  private readonly pieces = new Map<ServiceNode, readonly ResolvedPiece[]>();
  private readonly further = new Map<ServiceNode, readonly DividedPeriod[]>();

  constructor(
    private readonly obstacles: WaitExplainer,
    private readonly workloads: readonly Workload[],
    private readonly locate: LocateSetting,
    private readonly metrics: DividedMetrics,
  ) {
    const longest = metrics.services.nodes
      .filter(({ wait }) => measureWait(wait) >= DIVIDED_SECONDS_MIN)
      .toSorted((a, b) => compareWaits(a.wait, b.wait))
      .slice(0, SERVICES_MAX);
    this.chosen = new Map(longest.map((node) => [node.name, node]));
  }

  /** The parts of the service's longest wait. Undefined if it is short, or if too many others are longer. */
  trace(service: string): TracedDivision | undefined {
    const node = this.chosen.get(service);
    return node && this.join(node, { wait: node.wait!, pieces: this.divideLongest(node) });
  }

  /** Lists the longest substantial wait for each cause that the service's longest wait does not have. */
  listFurther(service: string): readonly FurtherWait[] {
    const node = this.chosen.get(service)!;
    const byCause = groupBy(this.divideFurther(node), ({ pieces }) => identifyCause(pieces));
    return [...byCause.values()].map((alike) => {
      const [longest] = alike.toSorted((a, b) => compareWaits(a.wait, b.wait));
      const { reason, step } = findMain(longest!.pieces)!;
      const spans = alike.map(({ wait }) => toSpan(wait));
      return {
        cause: [reason!.kind, ...(step ? [step.line] : [])].join(':'),
        wait: longest!.wait,
        division: this.join(node, longest!),
        ...(alike.length > 1 && { recurrence: countRounds(spans) }),
      };
    });
  }

  private divideFurther(node: ServiceNode): readonly DividedPeriod[] {
    return getOrInsert(this.further, node, () => {
      const longest = toSpan(node.wait!);
      const longestWaitCauses = this.divideLongest(node).map((piece) => identifyCause([piece]));
      const waits = node.workloads
        .flatMap((name) => this.metrics.waitsByWorkload.get(name) ?? [])
        .filter((wait) => !wait.isIdle && measureSpansUs([wait]) >= LONG_WAIT_US)
        .filter((wait) => measureOverlapUs(wait, longest) < SHORT_WAIT_US)
        .toSorted((a, b) => measureSpansUs([b]) - measureSpansUs([a]))
        .slice(0, ROUNDS_MAX);
      // The instances of a service wait at about the same time, and the longest stands for them all.
      return waits
        .filter((wait, nth) =>
          waits.slice(0, nth).every((each) => measureOverlapUs(each, wait) < SHORT_WAIT_US),
        )
        .map(toLaneWait)
        .map((wait) => ({ wait, pieces: this.divide(node, wait) }))
        .filter(
          ({ pieces }) => isMostlyExplained(pieces) && !longestWaitCauses.includes(identifyCause(pieces)),
        );
    });
  }

  private join(node: ServiceNode, { wait, pieces }: DividedPeriod): TracedDivision {
    const main = findMain(pieces);
    const localPieces = pieces.filter(({ reason, upstream }) => reason !== null && upstream === undefined);
    const isInherited = measureSpansUs(localPieces) < PART_SHARE_MIN * measureSpansUs(pieces);
    return {
      ...joinPieces(pieces, wait.end, this.locate),
      clients: new Set(this.findWorkloads(node.workloads).flatMap(listClientNames)),
      ...(isInherited && main?.upstream !== undefined && { behind: main.upstream }),
    };
  }

  private divideLongest(node: ServiceNode): readonly ResolvedPiece[] {
    return getOrInsert(this.pieces, node, () => this.completeEndless(node, this.divide(node, node.wait!)));
  }

  /**
   * Gives the unexplained end of an endless wait the reason of the service's wait cause. No wait is recorded for a
   * redelivery loop or a consumer that has left its queue behind, because nothing blocks them.
   */
  private completeEndless(
    { wait, workloads }: ServiceNode,
    pieces: readonly ResolvedPiece[],
  ): readonly ResolvedPiece[] {
    const last = pieces.at(-1)!;
    if (wait!.end !== 'never' || last.reason !== null) return pieces;
    const { reason = null } =
      this.metrics.waitCauses.find(
        (waitCause) =>
          lastsToEnd(waitCause) &&
          waitCause.reason?.endedUs === undefined &&
          listWaitingWorkloads(waitCause).some((name) => workloads.includes(name)),
      ) ?? {};
    const before = pieces.at(-2);
    const step = before !== undefined && before.reason?.kind === reason?.kind ? before.step : last.step;
    return [...pieces.slice(0, -1), { ...last, reason, step }];
  }

  /**
   * Divides a wait by what the service waited for: deliveries, confirms or declarations. A caller can wait for a
   * confirm or a reply, so the division that explains more time is used.
   */
  private divide(node: ServiceNode, wait: WaitPeriod): readonly ResolvedPiece[] {
    const nodeWorkloads = this.findWorkloads(node.workloads);
    const base = { ...toSpan(wait), isLasting: wait.end === 'never', isCutShort: wait.end === 'cut_short' };
    const [shared] = selectWaits(this.metrics, 'delivery')
      .filter((each) => listWaiting(each).some((name) => node.workloads.includes(name)))
      .filter((each) => measureOverlapUs(each, base) > 0)
      .toSorted((a, b) => measureOverlapUs(b, base) - measureOverlapUs(a, base));
    const queue = shared?.queue ?? node.sources.flatMap(({ queues }) => queues)[0];
    const periods: HeldPeriod[] = [];
    if (nodeWorkloads.some(isOriginator) || nodeWorkloads.some(isDeclarer)) {
      const [target = ''] = nodeWorkloads
        .flatMap(listClientNames)
        .flatMap((name) => this.metrics.queuesByPublisher.get(name) ?? []);
      // A publisher that is still waiting when it stops has not recovered.
      periods.push({
        ...base,
        isLasting: wait.end !== 'recovered',
        workloads: nodeWorkloads,
        queue: target,
        wants: nodeWorkloads.some(isOriginator) ? 'confirm' : 'declaration',
      });
    }
    if (nodeWorkloads.some(isCaller)) periods.push({ ...periods[0]!, wants: 'reply' });
    else if (periods.length === 0)
      periods.push({
        ...base,
        workloads: shared ? this.findWorkloads(shared.clients) : nodeWorkloads,
        queue: queue ?? '',
        wants: 'delivery',
      });
    const measureExplainedUs = (pieces: readonly ResolvedPiece[]): number =>
      measureSpansUs(pieces.filter(({ reason }) => reason));
    return periods
      .map((period) => this.obstacles.divide(period))
      .toSorted((a, b) => measureExplainedUs(b) - measureExplainedUs(a))[0]!;
  }

  /** Counts the service's waits that had the same kind of reason as its longest. Undefined if there is no other. */
  findRecurrence(service: string): WaitRecurrence | undefined {
    const node = this.chosen.get(service)!;
    const main = findMain(this.divideLongest(node));
    // Waits for a shortage get no recurrence, because its explanation already counts the alarms.
    if (main === undefined || main.reason!.shortage) return undefined;
    const names = new Set([
      ...node.workloads,
      ...this.findWorkloads(node.workloads).flatMap(listClientNames),
    ]);
    const all = selectWaits(this.metrics, node.kind === 'publisher' ? 'confirm' : 'delivery').filter(
      ({ clients, isPause }) => !isPause && clients.some((name) => names.has(name)),
    );
    const longest = toSpan(node.wait!);
    const stated = [longest, ...this.divideFurther(node).map(({ wait }) => toSpan(wait))];
    const leastUs = Math.min(LONG_WAIT_US, Math.max(SHORT_WAIT_US, measureSpansUs([longest]) / 10));
    // Waits are only merged if they clearly overlap, so that back-to-back waits count separately.
    const candidates = mergeWindows(all, -SHORT_WAIT_US).filter(
      (span) =>
        measureSpansUs([span]) >= leastUs &&
        stated.every((each) => measureOverlapUs(span, each) < SHORT_WAIT_US),
    );
    const others = candidates.slice(0, ROUNDS_MAX).filter(({ fromUs, untilUs }) => {
      const wait = { from: fromUs / SECOND_US, until: untilUs / SECOND_US, end: 'recovered' } as const;
      return findMain(this.divide(node, wait))?.reason?.kind === main.reason!.kind;
    });
    if (others.length === 0) return undefined;
    return {
      ...countRounds([longest, ...others]),
      // The count may be too low, because only this many waits are examined.
      ...(all.length >= ROUNDS_MAX && { is_lower_bound: true }),
    };
  }

  private findWorkloads(names: readonly string[]): readonly Workload[] {
    return this.workloads.filter(({ name }) => names.includes(name));
  }
}

function countRounds(rounds: readonly Span[]): WaitRecurrence {
  return {
    first: Math.min(...rounds.map(({ fromUs }) => fromUs)) / SECOND_US,
    count: rounds.length,
    seconds: measureSpansUs(rounds) / SECOND_US,
  };
}

/** Equal for waits that one step, or its repetitions, caused in the same way. */
function identifyCause(pieces: readonly ResolvedPiece[]): string {
  const { reason, step } = findMain(pieces) ?? {};
  return JSON.stringify([reason?.kind, step?.isDrawn ? step.line : step?.label]);
}

function isMostlyExplained(pieces: readonly ResolvedPiece[]): boolean {
  return 2 * measureSpansUs(pieces.filter(({ reason }) => reason !== null)) > measureSpansUs(pieces);
}

/** The longest piece that has a reason. */
function findMain(pieces: readonly ResolvedPiece[]): ResolvedPiece | undefined {
  return pieces
    .filter(({ reason }) => reason !== null)
    .toSorted((a, b) => measureSpansUs([b]) - measureSpansUs([a]))[0];
}

function toSpan({ from, until }: LanePeriod): { readonly fromUs: number; readonly untilUs: number } {
  return { fromUs: Math.round(from * SECOND_US), untilUs: Math.round(until * SECOND_US) };
}
