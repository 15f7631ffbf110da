/** The lanes of clients, shovels and federation links: where they were connected, and when they could not work. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../../model/time.ts';
import type { Workload } from '../../../scenario/model.ts';
import { isFinalConsumer, isPublisher } from '../../../scenario/workload-roles.ts';
import type { History } from '../../facts/cluster/history.ts';
import { listClientNames } from '../../facts/messages/availability.ts';
import type { LedgerMetrics } from '../../why/ledger.ts';
import { boundSpans, selectSpans } from './lanes/spans.ts';
import type { ClientLane, ClientWaitSpan, ReportSpan } from './format/run-report.ts';
import { listClientStates, listLinkStates } from '../../facts/cluster/states.ts';

/** Shorter waits are ordinary reconnects. */
const WAIT_MIN_US = 500_000;

interface OpenSpan {
  readonly fromUs: number;
  toUs: number;
}

type StallSpan = ReportSpan & Partial<Pick<ClientWaitSpan, 'kind'>>;

function isOpen({ toUs }: ReportSpan): boolean {
  return toUs === Infinity;
}

export class ClientLanes {
  /** The name of each client's workload. */
  readonly workloadOf: ReadonlyMap<string, string>;

  constructor(
    private readonly history: History,
    private readonly workloads: readonly Workload[],
  ) {
    this.workloadOf = new Map(
      workloads.flatMap((each) => listClientNames(each).map((name) => [name, each.name])),
    );
  }

  /** `endUs` is the time at which the workloads ended. */
  take(metrics: LedgerMetrics, endUs: number): readonly ClientLane[] {
    const stallsOf = this.stallsByWorkload(metrics);
    const ofWorkloads = this.workloads.map((workload): ClientLane => {
      const { name, startUs, stopUs } = workload;
      const clients = listClientNames(workload).map((client) => listClientStates(this.history, client));
      const all = clients.flatMap((states) =>
        selectSpans(states, endUs, ({ state, node, proxy }) =>
          state === 'disconnected' ? null : { node, ...(proxy !== undefined && { proxy }) },
        ),
      );
      const select = (kind: 'disconnected' | 'blocked'): readonly ClientWaitSpan[] =>
        clients.flatMap((states) =>
          selectSpans(states, endUs, ({ state }) => (state === kind ? { kind } : null)),
        );
      const unconnected = clients.map(([first]): ClientWaitSpan => ({
        fromUs: startUs,
        toUs: first?.fromUs ?? Infinity,
        kind: 'disconnected',
      }));
      const waits = mergeWaits(
        [
          ...clipSpans([...unconnected, ...select('disconnected')], Math.min(endUs, stopUs ?? Infinity)),
          ...select('blocked'),
          ...clipSpans(stallsOf(workload), endUs).map((span) => ({
            kind: 'stalled' as const,
            ...span,
          })),
        ],
        workload.count,
      );
      return buildLane(name, classifyWorkload(workload), all, waits, endUs);
    });
    const ofLinks = [...this.history.links.workers].map(([name, { type }]) => {
      const states = listLinkStates(this.history, name);
      const connections = [...new Set(states.flatMap(({ nodes }) => nodes))].flatMap((node) =>
        selectSpans(states, endUs, ({ nodes }) => (nodes.includes(node) ? { node } : null)),
      );
      const down = selectSpans(states, endUs, ({ nodes }) => (nodes.length === 0 ? { kind: 'down' } : null));
      return buildLane(
        name,
        type.includes('shovel') ? 'shovel' : 'federation link',
        connections,
        mergeWaits(down),
        endUs,
      );
    });
    return [...ofWorkloads, ...ofLinks];
  }

  /** Returns a function that finds the stalls of a workload without a search through those of all others. */
  private stallsByWorkload(metrics: LedgerMetrics): (workload: Workload) => readonly StallSpan[] {
    const findOwner = (client: string): string => this.workloadOf.get(client) ?? client;
    const confirmGaps = groupBy(metrics.confirmGaps, ({ client }) => findOwner(client));
    const backlogs = groupBy(metrics.deliveryWaits ?? [], ({ client }) => client);
    const shares = groupBy(
      metrics.stalls.flatMap((stall) =>
        [...new Set(stall.clients.map(findOwner))].map((owner) => ({ owner, stall })),
      ),
      ({ owner }) => owner,
    );
    return (workload) =>
      this.listStalls(workload, {
        confirmGaps: confirmGaps.get(workload.name) ?? [],
        deliveryWaits: backlogs.get(workload.name) ?? [],
        stalls: (shares.get(workload.name) ?? []).map(({ stall }) => stall),
      });
  }

  /** A stall of the result spans the waits of all its clients, so a client's own measurements come first. */
  private listStalls(
    workload: Workload,
    {
      confirmGaps,
      deliveryWaits = [],
      stalls,
    }: Pick<LedgerMetrics, 'confirmGaps' | 'deliveryWaits' | 'stalls'>,
  ): readonly StallSpan[] {
    if (isPublisher(workload) && workload.confirms)
      return confirmGaps.map((gap) => ({
        ...toSpan(gap),
        ...(gap.isAfterStop && { kind: 'awaiting confirms' }),
      }));
    const measured = deliveryWaits.map(toSpanOfSeconds);
    const isMeasured = (stall: ReportSpan): boolean =>
      !isOpen(stall) && measured.some(({ fromUs, toUs }) => fromUs < stall.toUs && stall.fromUs < toUs);
    return [...measured, ...stalls.map(toSpanOfSeconds).filter((stall) => !isMeasured(stall))];
  }
}

function toSpanOfSeconds({
  from,
  until,
}: {
  readonly from: number;
  readonly until: number | null;
}): ReportSpan {
  return { fromUs: Math.round(from * SECOND_US), toUs: Math.round((until ?? Infinity) * SECOND_US) };
}

function buildLane(
  name: string,
  kind: ClientLane['kind'],
  connections: ClientLane['connections'],
  waits: readonly ClientWaitSpan[],
  endUs: number,
): ClientLane {
  const spans = connections.toSorted((a, b) => a.fromUs - b.fromUs);
  return {
    name,
    kind,
    connections: boundSpans(clipSpans(spans, endUs), endUs),
    waits: boundSpans(waits, endUs),
  };
}

function classifyWorkload(workload: Workload): ClientLane['kind'] {
  if (isPublisher(workload)) return 'publisher';
  return isFinalConsumer(workload) ? 'consumer' : 'client';
}

function toSpan({ fromUs, untilUs }: { readonly fromUs: number; readonly untilUs: number }): ReportSpan {
  return { fromUs, toUs: untilUs };
}

function clipSpans<S extends ReportSpan>(spans: readonly S[], endUs: number): S[] {
  return spans
    .map((span) => ({ ...span, toUs: Math.min(span.toUs, endUs) }))
    .filter((span) => span.toUs > span.fromUs);
}

/** Merges the overlapping waits of `clients` clients. A specific kind stays only if it explains most of a wait. */
function mergeWaits(waits: readonly ClientWaitSpan[], clients = 1): readonly ClientWaitSpan[] {
  const merged: (OpenSpan & { readonly parts: ClientWaitSpan[] })[] = [];
  for (const wait of waits.toSorted((a, b) => a.fromUs - b.fromUs)) {
    const last = merged.at(-1);
    // A stall that begins as another ends follows a confirm or a delivery, so it is a wait of its own.
    const followsProgress =
      (wait.kind === 'stalled' || wait.kind === 'awaiting confirms') &&
      wait.fromUs === last?.toUs &&
      last.parts.some(({ kind, toUs }) => kind === 'stalled' && toUs === wait.fromUs);
    if (last === undefined || wait.fromUs > last.toUs || followsProgress)
      merged.push({ fromUs: wait.fromUs, toUs: wait.toUs, parts: [wait] });
    else {
      last.toUs = Math.max(last.toUs, wait.toUs);
      last.parts.push(wait);
    }
  }
  return merged
    .filter(({ fromUs, toUs }) => toUs - fromUs >= WAIT_MIN_US)
    .map(({ fromUs, toUs, parts }) => {
      const long = parts.filter(
        (part) =>
          part.toUs - part.fromUs >= 0.75 * (toUs - fromUs) &&
          (part.kind !== 'disconnected' || Math.max(part.fromUs - fromUs, toUs - part.toUs) <= SECOND_US),
      );
      const count = (kind: ClientWaitSpan['kind']): number =>
        long.filter((part) => part.kind === kind).length;
      const kind =
        (['down', 'blocked', 'disconnected', 'awaiting confirms'] as const).find((each) => count(each) > 0) ??
        'stalled';
      // An alarm blocks every connection that publishes.
      const isPartial = clients > 1 && kind !== 'blocked' && count(kind) < clients;
      // The headline states the measured wait, which a reconnection may precede or outlast by a moment.
      const [measured] = long
        .filter((part) => part.kind === 'stalled')
        .toSorted((a, b) => b.toUs - b.fromUs - (a.toUs - a.fromUs));
      const span = (kind === 'stalled' && measured) || { fromUs, toUs };
      return { fromUs: span.fromUs, toUs: span.toUs, kind, ...(isPartial && { isPartial }) };
    });
}
