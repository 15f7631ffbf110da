/** When an alert was pending and when it fired, at the evaluations of Prometheus. */

/** Seconds between two scrapes, and between two evaluations. */
export const STEP_S = 15;

/**
 * A time in which an alert was on. The condition was true from `activeS` on. The alert fired from `firesS` on and
 * cleared itself at `untilS`; null: it was still on at the end.
 */
export interface Firing {
  readonly activeS: number;
  readonly firesS: number;
  readonly untilS: number | null;
}

/** The timing of an alert whose group has an `interval` or a `query_offset`. */
export interface Cadence {
  /** Time between two evaluations of the alert. */
  readonly intervalS: number;
  /** Time between two changes of its condition. A slow recording rule makes this longer than `intervalS`. */
  readonly refreshS: number;
  /** How far Prometheus looks into the past. The times of a `Firing` are those of the samples, without this. */
  readonly offsetS: number;
  readonly forS: number;
  readonly keepFiringS: number;
}

/** States of one alert with one set of labels: for each evaluation whether it was pending, and whether it fired. */
export interface AlertSeries {
  /** The number of the rule among all alerts. */
  readonly alert: number;
  readonly labels: Readonly<Record<string, string>>;
  readonly pending: readonly boolean[];
  readonly firing: readonly boolean[];
  /** The number of evaluations. */
  readonly count: number;
  /** If present, `pending` and `firing` only say when the condition was true. */
  readonly cadence?: Cadence;
}

/** Clients leave at the end of a run, so an alert that clears itself within the last evaluations had not ended. */
const LAST = 2;

type AlertStates = Omit<AlertSeries, 'alert' | 'labels'>;

export function listFirings(states: AlertStates): readonly Firing[] {
  const { pending, firing, count, cadence } = states;
  if (cadence !== undefined) return listWorstCaseFirings(cadence, states);
  const firings: Firing[] = [];
  for (let at = 0; at < count; at += 1) {
    if (firing[at] !== true) continue;
    let from = at;
    while (from > 0 && pending[from - 1] === true) from -= 1;
    const began = at;
    while (at < count && firing[at] === true) at += 1;
    firings.push({
      activeS: from * STEP_S,
      firesS: began * STEP_S,
      untilS: at >= count - LAST ? null : at * STEP_S,
    });
  }
  return firings;
}

/** The worst case for each activation: the last evaluation has just missed the start of the condition. */
function listWorstCaseFirings(cadence: Cadence, { pending, firing, count }: AlertStates): readonly Firing[] {
  const { intervalS, refreshS, forS, keepFiringS } = cadence;
  const isTrue = (at: number): boolean => pending[at] === true || firing[at] === true;
  const firings: Firing[] = [];
  for (let at = 0; at < count; at += 1) {
    if (!isTrue(at)) continue;
    const activeS = at * STEP_S;
    const firstS = activeS + refreshS - STEP_S;
    let firesS: number | null = null;
    let falseSinceS: number | null = null;
    let nowS = firstS;
    for (; nowS < count * STEP_S; nowS += intervalS) {
      const refreshedS = nowS - ((nowS - firstS) % refreshS);
      if (isTrue(Math.floor(refreshedS / STEP_S))) {
        falseSinceS = null;
        if (nowS - firstS >= forS) firesS ??= nowS;
        continue;
      }
      falseSinceS ??= nowS;
      if (firesS === null || nowS - falseSinceS >= keepFiringS) break;
    }
    if (firesS === null) {
      while (isTrue(at + 1)) at += 1;
      continue;
    }
    firings.push({ activeS, firesS, untilS: nowS >= (count - LAST) * STEP_S ? null : nowS });
    at = Math.floor(nowS / STEP_S);
  }
  return firings;
}

/** The states that the alert would have with this `for`. */
export function applyForClause(states: AlertSeries, seconds: number): AlertSeries {
  const { pending, firing, ...series } = states;
  if (states.cadence !== undefined) return { ...states, cadence: { ...states.cadence, forS: seconds } };
  const isTrue = Array.from({ length: series.count }, (_, at) => pending[at] === true || firing[at] === true);
  let sinceS = 0;
  const fires = isTrue.map((is, at) => {
    if (!is || isTrue[at - 1] !== true) sinceS = at * STEP_S;
    return is && at * STEP_S - sinceS >= seconds;
  });
  return { ...series, firing: fires, pending: isTrue.map((is, at) => is && fires[at] !== true) };
}
