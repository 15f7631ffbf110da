/** The work that a run did and failed to do, as results state it. Runs are ranked by their scorecards instead. */

/**
 * From the worst down. `gone`: jobs vanished. `unfinished`: work would never finish. `unprocessed`: good work was
 * parked or refused. `delayed`: clients or jobs waited long. `repeated`: jobs were processed more than once.
 * `contained`: poison messages were parked, which is the best that can happen to them, or the scenario has a queue
 * without consumers, whatever fails.
 */
export const damageLevels = [
  'gone',
  'unfinished',
  'unprocessed',
  'delayed',
  'repeated',
  'contained',
  'none',
] as const;
export type DamageLevel = (typeof damageLevels)[number];

/** What went wrong in a run, as plain data. The first six fields are in the order of `damageLevels`. */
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

/** Timing changes the early acknowledgements of the same setup by about this share. */
const NOISE = 0.1;

type WorkDone = Pick<Damage, 'jobs' | 'gone' | 'unfinished' | 'acknowledgedEarly' | 'discarded' | 'backlog'>;

/** The jobs that `a` keeps from the failure by not having them, acknowledging them early or discarding them. */
export function countEvaded(a: WorkDone, b: WorkDone): number {
  // Timing changes both metrics a little: a turn more or less, a redelivery.
  const slack = Math.ceil(Math.max(a.jobs, b.jobs) / 100);
  const fewer = b.jobs - a.jobs;
  // The same consumers also acknowledge early what only `a` delivers to them.
  const undelivered = b.gone + b.unfinished;
  const earlyShare = Math.min(1, b.acknowledgedEarly / Math.max(1, b.jobs - undelivered));
  const expected = b.acknowledgedEarly + earlyShare * Math.max(0, undelivered - a.gone - a.unfinished);
  // Each repeated delivery is acknowledged early again, but spares no further job.
  const early = Math.min(a.acknowledgedEarly, a.jobs);
  const earlier =
    b.acknowledgedEarly === 0
      ? early
      : early - expected * (1 + NOISE) - Math.max(0, -fewer) - (b.backlog ?? 0);
  return (
    (fewer > slack ? fewer : 0) + Math.max(0, earlier) + Math.max(0, (a.discarded ?? 0) - (b.discarded ?? 0))
  );
}
