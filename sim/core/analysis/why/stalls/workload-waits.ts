/** The waits of each workload, from which both the timeline and the page's lanes select. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../../model/time.ts';
import type { Workload } from '../../../scenario/model.ts';
import { isPublisher } from '../../../scenario/workload-roles.ts';
import type { History } from '../../facts/cluster/history.ts';
import { listClientNames, type WaitSpan } from '../../facts/messages/availability.ts';
import type { LanePeriod, LaneWait } from '../../result/lanes.ts';
import { OUTAGE_MIN_SECONDS } from '../../result/ordering.ts';
import type { ClientOutage, RunResult, MeasuredStall } from '../../result/result.ts';
import {
  compareWaits,
  type WaitedResult,
  findConfirmWait,
  findDeliveryWait,
  isEndlessOutage,
  measureWait,
} from '../../result/waits.ts';
import type { SubscriberWait } from './subscriber-waits.ts';

/** A wait begins with the last confirm before a block, and ends with the first one after it. */
const BLOCKED_SHARE_MIN = 0.75;
/** A wait only counts as blocked if at most this much of it lies outside the block. */
const UNBLOCKED_SECONDS_MAX = 5;

export interface WorkloadWait extends LaneWait, ClientOutage {
  readonly kind: 'stalled' | 'blocked' | 'awaiting confirms';
  /** False if perhaps no message was due, as for an absent consumer. Such a wait is no outage. */
  readonly isDue: boolean;
}

interface WaitMeasurements {
  readonly confirmGaps: readonly WaitSpan[];
  readonly deliveryWaits?: readonly ClientOutage[];
}

/** By the name of the workload. A real client stands for itself. */
export function listWorkloadWaits(
  workloads: readonly Workload[],
  history: History,
  measurements: WaitMeasurements,
  result: WaitedResult & Pick<RunResult, 'duration'>,
): ReadonlyMap<string, readonly WorkloadWait[]> {
  const owners = new Map(
    workloads.flatMap((each) => [each.name, ...listClientNames(each)].map((name) => [name, each])),
  );
  const findOwner = ({ client }: ClientOutage): string => owners.get(client)?.name ?? client;
  // A service has no pace of its own, so a pause in its confirms may only be one in its input.
  const confirmGaps = measurements.confirmGaps.filter(({ client }) => isPublisher(owners.get(client)!));
  const measured = listMeasuredWaits({ ...measurements, confirmGaps }, result);
  const byOwner = groupBy(measured, findOwner);
  // A stall spans the waits of all its clients, so a client's own measurements come first.
  const isMeasured = (wait: WorkloadWait, stall: MeasuredStall): boolean => {
    const owner = owners.get(wait.client);
    if (wait.end === 'never') return false;
    if (!wait.isDue && owner !== undefined && isPublisher(owner) && owner.confirms) return true;
    const leastSeconds = wait.isDue ? measureWait(wait) - OUTAGE_MIN_SECONDS / 2 : 0;
    return (byOwner.get(findOwner(wait)) ?? []).some(
      (own) =>
        stall.until !== null &&
        (own.isDue || !wait.isDue) &&
        own.from < stall.until &&
        stall.from < own.until &&
        measureWait(own) >= leastSeconds,
    );
  };
  const stalled = result.standstills.flatMap((stall) =>
    stall.clients
      .map((client) => findShare(stall, client, result.duration))
      .filter((wait) => !isMeasured(wait, stall)),
  );
  return groupBy([...measured, ...listBlocks(history, result.duration), ...stalled], findOwner);
}

function createWait(client: string, { from, until }: LanePeriod, isCutShort: boolean): WorkloadWait {
  return { client, from, until, end: isCutShort ? 'cut_short' : 'recovered', kind: 'stalled', isDue: true };
}

function listMeasuredWaits(
  { confirmGaps, deliveryWaits = [] }: WaitMeasurements,
  result: WaitedResult & Pick<RunResult, 'duration'>,
): readonly WorkloadWait[] {
  const { duration, queue_waits: queueWaits = [] } = result;
  const confirm = findConfirmWait(result);
  const delivery = findDeliveryWait(result);
  const waits: readonly WorkloadWait[] = [
    ...queueWaits
      .filter(({ ongoing }) => ongoing)
      .flatMap((wait) =>
        [...wait.consumers, ...(wait.callers ?? [])].map((client) => ({
          ...createWait(client, wait, true),
          end: 'never' as const,
        })),
      ),
    ...confirmGaps.map(({ client, fromUs, untilUs, isLast, isAfterStop }) => ({
      ...createWait(client, { from: fromUs / SECOND_US, until: untilUs / SECOND_US }, isLast),
      ...(isAfterStop && { kind: 'awaiting confirms' as const }),
    })),
    // The lists of waits are bounded, and may lack the longest.
    ...(confirm && measureWait(confirm) >= OUTAGE_MIN_SECONDS
      ? [createWait(confirm.client, confirm, confirm.cut_short === true)]
      : []),
    ...(delivery ? [createWait(delivery.client, delivery, delivery.cut_short === true)] : []),
    ...deliveryWaits.map((wait) => ({
      ...createWait(wait.client, wait, wait.cut_short ?? wait.until >= duration),
      isDue: wait.cut_short ?? wait.until < duration,
    })),
  ];
  const equal = groupBy(waits, ({ client, from, until }) => `${client} ${from} ${until}`);
  return [...equal.values()].map(([first]) => first!);
}

function listBlocks(history: History, duration: number): readonly WorkloadWait[] {
  return history.clients.connected().flatMap((client) =>
    history
      .client(client)
      .blocks()
      .map(({ fromUs, untilUs }) => {
        const period = { from: fromUs / SECOND_US, until: Math.min(untilUs / SECOND_US, duration) };
        return { ...createWait(client, period, period.until === duration), kind: 'blocked' as const };
      }),
  );
}

/** Only a stall has the wait of a publisher without confirms, or of a caller. */
function findShare(stall: MeasuredStall, client: string, duration: number): WorkloadWait {
  const { kind, from, until, client_waits: own, longest_wait: longest } = stall;
  const whole = createWait(client, { from, until: until ?? duration }, until === null);
  if (isEndlessOutage(stall)) return { ...whole, end: 'never' };
  if (until === null || (kind !== 'long_wait' && kind !== 'not_published')) return { ...whole, isDue: false };
  const period = { from, until: from + (own?.[client] ?? longest ?? until - from) };
  return createWait(client, period, period.until >= duration);
}

/** `shared` is the longest wait that the workload shares with competing consumers. */
export function findLongestWait(waits: readonly WorkloadWait[], shared?: SubscriberWait): LaneWait | null {
  const [longest] = waits.filter((wait) => wait.isDue && isNotable(wait)).toSorted(compareWaits);
  if (longest === undefined) return null;
  if (shared !== undefined && (shared.end === 'never' || compareWaits(shared, longest) <= 0))
    return { from: shared.from, until: shared.until, end: shared.end, queue: shared.queue };
  const { from, until, end } = longest;
  return { from, until, end, ...(isBlocked(longest, waits) && { is_blocked: true }) };
}

function isNotable(wait: LaneWait): boolean {
  return wait.end === 'never' || measureWait(wait) >= OUTAGE_MIN_SECONDS;
}

function isBlocked(wait: LaneWait, waits: readonly WorkloadWait[]): boolean {
  return waits.some(
    ({ kind, from, until }) =>
      kind === 'blocked' &&
      Math.min(until, wait.until) - Math.max(from, wait.from) >=
        Math.max(measureWait(wait) * BLOCKED_SHARE_MIN, measureWait(wait) - UNBLOCKED_SECONDS_MAX),
  );
}
