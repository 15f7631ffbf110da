/** The waits that the laws about waits look at. */
import type { LanePeriod, LaneWait } from '../../sim/analysis/result/lanes.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import type { WaitDivision } from '../../sim/analysis/result/wait-parts.ts';
import { compareWaits } from '../../sim/analysis/result/waits.ts';

export const LONG_WAIT_SECONDS = 10;

export interface ServiceWait extends LanePeriod {
  readonly service: string;
}

export function measureSeconds({ from, until }: LanePeriod): number {
  return until - from;
}

export function formatPeriod({ from, until }: LanePeriod): string {
  return `from ${from.toFixed(3)} s to ${until.toFixed(3)} s`;
}

/** Each service's longest wait, if that is long. The longest comes first. */
export function listLongWaits({ services }: RunResult): readonly ServiceWait[] {
  return (services?.nodes ?? [])
    .flatMap(({ name, wait }) => (wait === null ? [] : { service: name, from: wait.from, until: wait.until }))
    .filter((wait) => measureSeconds(wait) >= LONG_WAIT_SECONDS)
    .toSorted((a, b) => measureSeconds(b) - measureSeconds(a));
}

/** A service's longest wait, with the parts that its problem gives it. */
export interface DividedWait extends ServiceWait, WaitDivision {
  readonly workloads: readonly string[];
  readonly end: LaneWait['end'];
}

/** The longest comes first. */
export function listDividedWaits({ answer, services }: RunResult): readonly DividedWait[] {
  return (services?.nodes ?? [])
    .toSorted((a, b) => compareWaits(a.wait, b.wait))
    .flatMap(({ name: service, workloads, wait }) => {
      const { parts, recorded_seconds: seconds = 0 } =
        answer.problems.find(({ key }) => key === `wait:${service}`) ?? {};
      return wait && parts ? { ...wait, service, workloads, parts, recorded_seconds: seconds } : [];
    });
}
