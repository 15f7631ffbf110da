/** The outage of a run: the longest time in which a client could not work. Every figure for it comes from here. */
import { SECOND_US } from '../../time.ts';
import type { LanePeriod, LaneWait } from './lanes.ts';
import type { LongestOutage } from './measured-run.ts';
import type { AnalysedResult } from './result.ts';
import { type RunWaitCauses, listWaitCauses, lastsToEnd } from './wait-cause.ts';
import type { WaitedFor, ClientWait } from './wait.ts';

/** One length describes waits of which the shorter has this share of the longer. */
export const ALIKE_SHARE = 0.8;

export type WaitedResult = Pick<AnalysedResult, 'waits'>;

export function measureOutage({ waits }: WaitedResult): LongestOutage {
  const endless = pickLongest(waits.filter(({ end }) => end === 'never'));
  if (endless !== undefined) return { seconds: measureSeconds(endless), end: 'never' };
  const seconds = measureLongestWait({ waits });
  // A shorter wait that was cut short might have become the longest.
  const isOpen = waits.some(({ end, isIdle }) => end === 'cut_short' && !isIdle);
  return { seconds, end: isOpen ? 'cut_short' : 'recovered' };
}

/** The length of the outage in seconds, apart from the waits that never end. */
export function measureLongestWait({ waits }: WaitedResult): number {
  return measureSeconds(pickLongest(waits.filter(({ end, isIdle }) => end !== 'never' && !isIdle)));
}

export function selectWaits({ waits }: WaitedResult, awaited: WaitedFor): readonly ClientWait[] {
  return waits.filter((wait) => wait.awaited === awaited);
}

/** The longest outage of this sort, however short. */
export function findLongestWait(result: WaitedResult, awaited: WaitedFor): ClientWait | undefined {
  return pickLongest(selectWaits(result, awaited).filter(({ isIdle }) => !isIdle));
}

/** Lists the longest wait of any publisher for a confirm, and the longest wait of any consumer for a delivery. */
export function listLongestWaits(result: WaitedResult): readonly ClientWait[] {
  return (['confirm', 'delivery'] as const).flatMap((awaited) => findLongestWait(result, awaited) ?? []);
}

/** Of equally long waits, the first. */
export function pickLongest<Each extends ClientWait>(waits: readonly Each[]): Each | undefined {
  let longest: Each | undefined;
  for (const wait of waits)
    if (longest === undefined || wait.untilUs - wait.fromUs > longest.untilUs - longest.fromUs)
      longest = wait;
  return longest;
}

/** Everybody who waited, with the callers. */
export function listWaiting({ clients, callers = [] }: ClientWait): readonly string[] {
  return [...clients, ...callers];
}

/** The queue whose wait it is, if competing consumers share it. */
export function findSharedQueue({ clients, queue }: ClientWait): string | undefined {
  return clients.length > 1 ? queue : undefined;
}

/** The times of a wait in seconds, as lanes and services have them. */
export function toLaneWait({ fromUs, untilUs, end }: ClientWait): LaneWait {
  return { from: fromUs / SECOND_US, until: untilUs / SECOND_US, end };
}

export function measureSeconds(wait: ClientWait | undefined): number {
  return measureWait(wait && toLaneWait(wait));
}

/** The longer wait comes first, and one without end before all others. */
export function compareWaits(a: LaneWait | null, b: LaneWait | null): number {
  return (
    Number(b?.end === 'never') - Number(a?.end === 'never') ||
    Math.round((measureWait(b) - measureWait(a)) * SECOND_US)
  );
}

export function measureWait(wait: LanePeriod | null | undefined): number {
  return wait ? wait.until - wait.from : 0;
}

/** True if a wait or an outage was still going on when its client stopped or the run ended. */
export function hasOpenWait(result: WaitedResult & RunWaitCauses): boolean {
  return findLongestWait(result, 'confirm')?.end === 'cut_short' || listWaitCauses(result).some(lastsToEnd);
}

/**
 * Real recordings and baselines before 2.3.0 know neither when deliveries were due nor when consumers were busy. They
 * only see the pause in the deliveries of a queue that has messages.
 */
export function omitQueueWaits<Result extends Pick<AnalysedResult, 'waits' | 'delivery_pause'>>(
  result: Result,
): Result {
  const { waits, delivery_pause: pause } = result;
  return {
    ...result,
    waits: [...waits.filter(({ awaited }) => awaited !== 'delivery'), ...(pause ? [pause] : [])],
  };
}
