/** Assigns the waits of a run to its workloads. The service graph and the timelines select from these. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../../time.ts';
import type { Workload } from '../../../scenario/model.ts';
import { isPublisher } from '../../../scenario/workload-roles.ts';
import { measureOverlapUs } from '../../facts/cluster/spans.ts';
import { LONG_WAIT_US } from '../../facts/messages/accounts.ts';
import { listClientNames } from '../../facts/messages/availability.ts';
import { type BusyPeriods, listInstances } from '../../facts/waits/busy-periods.ts';
import type { LaneWait } from '../../result/lanes.ts';
import { OUTAGE_MIN_SECONDS } from '../../result/ordering.ts';
import type { WaitedFor, ClientWait } from '../../result/wait.ts';
import {
  compareWaits,
  listLongestWaits,
  listWaiting,
  measureSeconds,
  toLaneWait,
} from '../../result/waits.ts';

/** A wait begins with the last confirm before a block, and ends with the first one after it. */
const BLOCKED_SHARE_MIN = 0.75;
/** A wait only counts as blocked if at most this much of it lies outside the block. */
const UNBLOCKED_SECONDS_MAX = 5;

/** These waits are measured from the last success of a client to its next. */
const EXACT: ReadonlySet<WaitedFor> = new Set(['confirm', 'delivery', 'subscription']);

/** Groups the waits by workload, with one client in each wait. A real client counts as a workload of its own. */
export function groupWaitsByWorkload(
  waits: readonly ClientWait[],
  workloads: readonly Workload[],
  busy: Pick<BusyPeriods, 'listIdleParts'>,
  endUs: number,
): ReadonlyMap<string, readonly ClientWait[]> {
  const owners = new Map(
    workloads.flatMap((each) => [each.name, ...listClientNames(each)].map((name) => [name, each])),
  );
  const findOwner = ({ clients: [client = ''] }: ClientWait): string => owners.get(client)?.name ?? client;
  const divide = (wait: ClientWait): readonly ClientWait[] =>
    listWaiting(wait).flatMap((client) => {
      const clientWait = { ...wait, clients: [client], callers: [] };
      if (!isShared(wait)) return clientWait;
      // A workload that shares a queue can be busy while the others wait.
      return busy.listIdleParts(listInstances(owners.get(client)!), wait).map((part): ClientWait => ({
        ...clientWait,
        ...part,
        end: part.untilUs === wait.untilUs ? wait.end : 'recovered',
      }));
    });
  const toWhole = (wait: ClientWait): ClientWait => ({
    ...wait,
    clients: wait.clients.slice(0, 1),
    callers: [],
  });
  const isLoose = (wait: ClientWait): boolean => wait.isPause === true || isShared(wait);
  const exact = [
    // The longest waits are the outage of the run, which one workload must show in full.
    ...listLongestWaits({ waits })
      .filter((wait) => isLoose(wait) && isNotable(wait))
      .map(toWhole),
    ...waits
      .filter(
        ({ awaited, isPause, isIdle }) =>
          EXACT.has(awaited) && !isPause && !(awaited === 'confirm' && isIdle),
      )
      .flatMap(divide),
  ];
  const byOwner = groupBy(exact, findOwner);
  const repeatsExact = (wait: ClientWait): boolean => {
    const owner = owners.get(wait.clients[0]!);
    if (wait.end === 'never' || wait.awaited === 'unblock') return false;
    if (wait.isIdle && owner !== undefined && isPublisher(owner) && owner.confirms) return true;
    if (wait.isIdle && wait.end === 'cut_short') return false;
    const leastSeconds = wait.isIdle ? 0 : measureSeconds(wait) - OUTAGE_MIN_SECONDS / 2;
    return (byOwner.get(findOwner(wait)) ?? []).some(
      (own) =>
        (!own.isIdle || wait.isIdle) &&
        measureOverlapUs(own, wait) > 0 &&
        measureSeconds(own) >= leastSeconds,
    );
  };
  const others = [
    ...waits
      .filter(({ awaited }) => !EXACT.has(awaited))
      .flatMap(divide)
      .map((wait) => judgeOpenWait(wait, endUs)),
    ...waits.filter((wait) => isLoose(wait) && wait.untilUs - wait.fromUs >= LONG_WAIT_US).map(toWhole),
  ];
  return groupBy([...exact, ...others.filter((wait) => !repeatsExact(wait))], findOwner);
}

function isShared({ awaited, clients, end }: ClientWait): boolean {
  return awaited === 'delivery' && clients.length > 1 && end !== 'never';
}

/** A wait that ends with the run may have gone on. */
function judgeOpenWait(wait: ClientWait, endUs: number): ClientWait {
  return wait.end === 'recovered' && wait.untilUs >= endUs ? { ...wait, end: 'cut_short' } : wait;
}

/** The longest of a workload's waits. `shared` is the longest that it shares with competing consumers. */
export function chooseLaneWait(waits: readonly ClientWait[], shared?: ClientWait): LaneWait | null {
  const [longest] = waits.filter((wait) => !wait.isIdle && isNotable(wait)).toSorted(compareByEndAndLength);
  if (longest === undefined) return null;
  if (shared !== undefined && (shared.end === 'never' || compareByEndAndLength(shared, longest) <= 0))
    return { ...toLaneWait(shared), queue: shared.queue! };
  return { ...toLaneWait(longest), ...(isBlocked(longest, waits) && { is_blocked: true }) };
}

export function compareByEndAndLength(a: ClientWait, b: ClientWait): number {
  return compareWaits(toLaneWait(a), toLaneWait(b));
}

function isNotable(wait: ClientWait): boolean {
  return wait.end === 'never' || measureSeconds(wait) >= OUTAGE_MIN_SECONDS;
}

function isBlocked(wait: ClientWait, waits: readonly ClientWait[]): boolean {
  const seconds = measureSeconds(wait);
  const leastUs = Math.max(seconds * BLOCKED_SHARE_MIN, seconds - UNBLOCKED_SECONDS_MAX) * SECOND_US;
  return waits.some((each) => each.awaited === 'unblock' && measureOverlapUs(each, wait) >= leastUs);
}
