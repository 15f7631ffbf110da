/** The lanes of clients, shovels and federation links: where they were connected, and when they could not work. */
import { SECOND_US } from '../../time.ts';
import type { ClientWait } from '../../analysis/result/wait.ts';
import type { Workload } from '../../scenario/model.ts';
import { isFinalConsumer, isPublisher } from '../../scenario/workload-roles.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import { listClientNames } from '../../analysis/facts/messages/availability.ts';
import type { LedgerMetrics } from '../../analysis/causes/ledger.ts';
import { boundSpans, selectSpans } from './lanes/spans.ts';
import type { ClientLane, ClientWaitSpan, ReportSpan } from './format/run-report.ts';
import { listClientStates, listLinkStates } from '../../analysis/facts/cluster/states.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';

/** Shorter waits are ordinary reconnects. */
const WAIT_MIN_US = 500_000;

interface OpenSpan {
  readonly fromUs: number;
  toUs: number;
}

export class ClientLanes {
  /** The name of each client's workload. */
  private readonly workloadOf: ReadonlyMap<string, string>;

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
    const redelivered = groupBy(
      metrics.seriesCells.filter(({ kind }) => kind === 'redelivered'),
      ({ client }) => this.workloadOf.get(client) ?? client,
    );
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
          ...clipSpans(selectDrawn(workload, metrics.waitsByWorkload.get(name) ?? [], endUs), endUs),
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
    return [...ofWorkloads, ...ofLinks].map((lane) => {
      const redeliveries = redelivered.get(lane.name)?.map(({ atUs, count }) => ({ atUs, count }));
      return { ...lane, ...(redeliveries && { redeliveries }) };
    });
  }
}

/** Omits blocks, which the clients' states have, and endless waits of a publisher that uses confirms. */
function selectDrawn(workload: Workload, waits: readonly ClientWait[], endUs: number): ClientWaitSpan[] {
  const hasConfirms = isPublisher(workload) && workload.confirms;
  return waits
    .filter(({ awaited, end }) => awaited !== 'unblock' && !(hasConfirms && end === 'never'))
    .map(({ fromUs, untilUs, end, isAfterStop }) => ({
      kind: isAfterStop ? 'awaiting confirms' : 'stalled',
      fromUs,
      toUs: end === 'never' ? endUs : untilUs,
    }));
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
    // A wait that begins as another ends follows a confirm or a delivery, so it is a wait of its own.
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
