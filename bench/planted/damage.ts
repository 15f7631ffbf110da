import { MINOR_SHARE } from '../../sim/analysis/result/ordering.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { measureLongestWait, hasOpenWait } from '../../sim/analysis/result/waits.ts';
import { countConfirmedLost, measureLatency, measureWork } from '../../sim/analysis/result/work-done.ts';
import type { JobGroup } from '../../sim/analysis/result/work.ts';

/** Measures the work that a run failed to do, without its scorecard and its problems. */
/** What went wrong in a run, as plain data. The first six fields are in the order of their weight. */
export interface Damage {
  readonly gone: number;
  /** Jobs that would never finish, without `unattended`, and one more for each outage or stuck client at the end. */
  readonly unfinished: number;
  readonly unprocessed: number;
  /** The longest wait of a client, plus the longest time from a publish to its processing. */
  readonly delayUs: number;
  readonly repeated: number;
  /** Jobs that were published to a queue without consumers. */
  readonly unconsumed: number;
  /** A wait had not ended when the run did, or when its client stopped. `delayUs` leaves that wait out. */
  readonly isDelayCutShort: boolean;
  /** All jobs. Comparisons use this so that a run does not look better for having fewer. */
  readonly jobs: number;
  /** Deliveries that were acknowledged before the work. Having more never makes a run better. */
  readonly acknowledgedEarly: number;
  /** The part of `gone` that queues and consumers dropped on purpose. More never makes a run better. */
  readonly discarded?: number;
  /** The part of `gone` that the broker had confirmed, and that a failure destroyed or no queue took. */
  readonly confirmedLost?: number;
  /** Jobs that are safe in their queues, and only wait because the scenario stopped their consumers. No damage. */
  readonly unattended?: number;
  /** Jobs that a longer run would have processed. They may yet be acknowledged early. */
  readonly backlog?: number;
  /** A limit ended the run, so all metrics are lower bounds. */
  readonly isIncomplete: boolean;
}

type RankedResult = Pick<
  RunResult,
  'work' | 'services' | 'disruptions' | 'wait_causes' | 'waits' | 'availability' | 'verdict' | 'duration'
>;

export function measureDamage(result: RankedResult): Damage {
  const { work } = result;
  const countJobs = (reason: JobGroup['reason']): number =>
    work.groups.reduce((sum, group) => sum + (group.reason === reason ? group.jobs : 0), 0);
  const unconsumed = countJobs('no_consumer');
  const unsent = countJobs('unsent');
  const skipped = unsent < work.total * MINOR_SHARE ? unsent : 0;

  const ended = result.waits.filter(
    ({ awaited, end }) => end !== 'cut_short' || (awaited !== 'confirm' && awaited !== 'publish'),
  );
  const wait = measureLongestWait({ waits: ended });

  const backlog = countJobs('draining');
  const unattended = countJobs('unattended');
  const confirmedLost = countConfirmedLost(result);
  return {
    ...measureWork(result),
    unprocessed: work.parked_healthy - unconsumed + work.refused - skipped,
    delayUs: Math.round((wait + measureLatency(result)) * 1_000_000),
    repeated: work.processed_repeatedly,
    unconsumed,
    isDelayCutShort: hasOpenWait(result),

    ...(confirmedLost > 0 && { confirmedLost }),
    ...(unattended > 0 && { unattended }),
    ...(backlog > 0 && { backlog }),
    isIncomplete: result.verdict === 'unknown',
  };
}
