/** The outage of a run: the longest time in which a client could not work. Every figure for it comes from here. */
import { SECOND_US } from '../../../model/time.ts';
import type { LaneWait } from './lanes.ts';
import type { QueueWait } from './outage.ts';
import type { LongestOutage } from './measured-run.ts';
import type { ClientOutage, RunResult, Stall, StallKind, MeasuredStall } from './result.ts';

/** One length describes waits of which the shorter has this share of the longer. */
export const ALIKE_SHARE = 0.8;

export type WaitedResult = Pick<RunResult, 'worst_clients' | 'queue_waits'> & {
  readonly standstills: readonly MeasuredStall[];
};

export interface LongestWait extends ClientOutage {
  readonly awaited: 'confirm' | 'delivery';
  /** Present if competing consumers share the wait, which is then their queue's. */
  readonly shared?: Pick<QueueWait, 'queue' | 'consumers'> | undefined;
}

/** Both sides of a split-brain serve their clients. */
const STOPS_CLIENTS: ReadonlySet<StallKind> = new Set([
  'cluster_down',
  'queue_down',
  'not_consumed',
  'left_behind',
  'not_published',
]);

/** True if clients still cannot work when the run ends. */
export function isEndlessOutage({
  kind,
  until,
  waited_until_stop: waited,
  unused,
}: Pick<Stall, 'kind' | 'until' | 'waited_until_stop' | 'unused'>): boolean {
  return until === null && waited === undefined && !unused && STOPS_CLIENTS.has(kind);
}

export function measureOutage(result: WaitedResult & Pick<RunResult, 'duration'>): LongestOutage {
  const { standstills: stalls, queue_waits: queueWaits = [], duration } = result;
  const endless = [...stalls.filter(isEndlessOutage), ...queueWaits.filter(({ ongoing }) => ongoing)];
  if (endless.length > 0)
    return { seconds: duration - Math.min(...endless.map(({ from }) => from)), end: 'never' };
  const seconds = measureLongestWait(result);
  const confirm = findConfirmWait(result);
  const { blocked } = result.worst_clients;
  const cutShort = Math.max(
    blocked && blocked.until >= duration ? measureWait(blocked) : -1,
    confirm?.cut_short === true ? measureWait(confirm) : -1,
    ...stalls.flatMap((stall) => stall.waited_until_stop ?? []),
    ...queueWaits.filter((wait) => wait.cut_short).map(measureWait),
  );
  if (Math.round((seconds - cutShort) * SECOND_US) <= 0) return { seconds: cutShort, end: 'cut_short' };
  // A subscriber's shorter wait might have become the longest.
  return { seconds, end: queueWaits.some((wait) => wait.cut_short) ? 'cut_short' : 'recovered' };
}

/** The length of the outage in seconds, apart from stalls that last to the end of the run. */
export function measureLongestWait(result: WaitedResult): number {
  const ofStalls = result.standstills.flatMap(({ kind, from, until, longest_wait: longest }) =>
    until !== null && (kind === 'long_wait' || kind === 'not_published') ? (longest ?? until - from) : [],
  );
  const ended = { ...result, queue_waits: result.queue_waits?.filter(({ ongoing }) => !ongoing) };
  return Math.max(
    measureWait(result.worst_clients.blocked),
    ...listLongestWaits(ended).map(measureWait),
    ...ofStalls,
  );
}

/** The longest wait of a publisher and that of a consumer, however short. */
export function listLongestWaits(result: WaitedResult): readonly LongestWait[] {
  const confirm = findConfirmWait(result);
  const delivery = findDeliveryWait(result);
  return [
    ...(confirm ? [{ ...confirm, awaited: 'confirm' as const }] : []),
    ...(delivery
      ? [{ ...delivery, awaited: 'delivery' as const, shared: findSharedWait(result, delivery) }]
      : []),
  ];
}

/** The time between two messages of a slow publisher is no wait. */
export function findConfirmWait({
  worst_clients: { without_confirm: wait },
}: WaitedResult): ClientOutage | null {
  return wait?.between_turns === true ? null : wait;
}

/** The longest wait of one client for a confirm, from its metrics. */
export function getConfirmWaitSeconds(metrics: Readonly<Record<string, number | null>> = {}): number {
  return metrics['longest_confirm_wait'] ?? metrics['longest_without_confirm'] ?? 0;
}

/** In stored results from before 2.7.0, `with_backlog` can be the longer one. */
export function findDeliveryWait({
  worst_clients: worst,
  queue_waits: waits,
}: WaitedResult): ClientOutage | null {
  const longest = waits?.[0];
  if (longest === undefined || measureWait(longest) <= measureWait(worst.with_backlog))
    return worst.with_backlog ?? null;
  return toClientOutage(longest);
}

function findSharedWait(
  { queue_waits: waits }: WaitedResult,
  { client, from, until }: ClientOutage,
): QueueWait | undefined {
  return waits?.find(
    (wait) =>
      wait.consumers.length > 1 && wait.consumers.includes(client) && wait.from < until && from < wait.until,
  );
}

/** Names the consumer that was idle for longest. */
export function toClientOutage({ consumers, from, until, cut_short: isCutShort }: QueueWait): ClientOutage {
  return { client: consumers[0]!, from, until, ...(isCutShort && { cut_short: true }) };
}

/** The longer wait comes first, and one without end before all others. */
export function compareWaits(a: LaneWait | null, b: LaneWait | null): number {
  return (
    Number(b?.end === 'never') - Number(a?.end === 'never') ||
    Math.round((measureWait(b) - measureWait(a)) * SECOND_US)
  );
}

export function measureWait(wait: Pick<ClientOutage, 'from' | 'until'> | null | undefined): number {
  return wait ? wait.until - wait.from : 0;
}

/** True if a wait or an outage was still going on when its client stopped or the run ended. */
export function hasOpenWait({ worst_clients: worst, standstills: stalls }: WaitedResult): boolean {
  return worst.without_confirm?.cut_short === true || stalls.some(({ until }) => until === null);
}

/** Real recordings and baselines before 2.3.0 know neither the waits of queues nor when consumers were busy. */
export function omitQueueWaits<Result extends WaitedResult>(result: Result): Result {
  const isOfQueue = ({ kind, from, until, longest_wait: longest }: MeasuredStall): boolean =>
    kind === 'long_wait' &&
    until !== null &&
    result.queue_waits?.some((wait) => Math.abs(measureWait(wait) - (longest ?? until - from)) < 1e-6) ===
      true;
  const { backlog_gap: gap, ...worst } = result.worst_clients;
  return {
    ...result,
    worst_clients: { ...worst, ...(gap && { with_backlog: gap }) },
    queue_waits: [],
    standstills: result.standstills.filter((stall) => !isOfQueue(stall)),
  };
}
