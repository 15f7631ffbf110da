/**
 * Compares a real cluster with simulated ones as Prometheus sees them: which alerts fire and when, and the metrics of
 * the metrics behind the alerts. All clusters are scraped at the same times.
 */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { type AlertSeries, listFirings, STEP_S } from './firing.ts';
import type { SeriesValues } from './series.ts';

/** Scrapes by which a real and a simulated cluster may be apart. */
const SCRAPES_APART = 2;

/** The time in which an alert fired, whatever its labels. `untilS` is null if the alert still fired at the end. */
export interface Spell {
  readonly fromS: number;
  readonly untilS: number | null;
}

interface ComparedAlert {
  readonly alert: number;
  /** A spell for each run; null if the alert did not fire. */
  readonly real: readonly (Spell | null)[];
  readonly simulated: readonly (Spell | null)[];
  /** True if each real run has a simulated one in which the alert began and ended at the same time. */
  readonly agrees: boolean;
}

type AlertSeriesList = readonly AlertSeries[];

/** Compares the alerts with the numbers from 0 to `alerts`. `real` and `simulated` have the states of each run. */
export function compareAlerts(
  alerts: number,
  real: readonly AlertSeriesList[],
  simulated: readonly AlertSeriesList[],
): readonly ComparedAlert[] {
  return Array.from({ length: alerts }, (_, alert) => {
    const spells = (runs: readonly AlertSeriesList[]): readonly (Spell | null)[] =>
      runs.map((run) => findFiringPeriod(alert, run));
    const here = spells(real);
    const there = spells(simulated);
    return {
      alert,
      real: here,
      simulated: there,
      agrees: here.every((one) => there.some((other) => isSame(one, other))),
    };
  });
}

function findFiringPeriod(alert: number, states: AlertSeriesList): Spell | null {
  const firings = states.filter((each) => each.alert === alert).flatMap(listFirings);
  if (firings.length === 0) return null;
  const ends = firings.map(({ untilS }) => untilS ?? Infinity);
  const untilS = Math.max(...ends);
  return {
    fromS: Math.min(...firings.map(({ firesS }) => firesS)),
    untilS: untilS === Infinity ? null : untilS,
  };
}

function isSame(one: Spell | null, other: Spell | null): boolean {
  if (one === null || other === null) return one === other;
  const isClose = (a: number, b: number): boolean => a === b || Math.abs(a - b) <= SCRAPES_APART * STEP_S;
  return isClose(one.fromS, other.fromS) && isClose(one.untilS ?? Infinity, other.untilS ?? Infinity);
}

/** A metric whose real value lies outside the simulated ones, with the first such scrape. */
interface DifferingMetric {
  readonly series: string;
  readonly atS: number;
  /** Null: the cluster did not have the series. */
  readonly real: number | null;
  readonly simulated: readonly (number | null)[];
  /** The number of such scrapes, and of all. */
  readonly scrapes: number;
  readonly of: number;
}

export type SeriesByKey = ReadonlyMap<string, SeriesValues>;

/** Messages, and share of a value, by which clients' timers move that value. */
const APART = 5;
const SHARE_APART = 0.1;

/**
 * The metrics that differ. A metric agrees if a simulated cluster had a value as high and one as low within two
 * scrapes, or if both have none.
 */
export function findDifferingMetrics(
  real: readonly SeriesByKey[],
  simulated: readonly SeriesByKey[],
  count: number,
): readonly DifferingMetric[] {
  const here = real.map(sumAcrossNames);
  const there = simulated.map(sumAcrossNames);
  const names = new Set([...here, ...there].flatMap((book) => [...book.keys()]));
  return [...names].flatMap((series): readonly DifferingMetric[] => {
    const others = there.map((book) => book.get(series) ?? []);
    const apart = here.flatMap((book) =>
      Array.from({ length: count }, (_, at) => ({ at, value: book.get(series)?.[at] ?? null })).filter(
        ({ at, value }) => !isReached(value, listNearbyValues(others, at, count)),
      ),
    );
    const [first] = apart.toSorted((a, b) => a.at - b.at);
    if (first === undefined) return [];
    return [
      {
        series,
        atS: first.at * STEP_S,
        real: first.value,
        simulated: others.map((values) => values[first.at] ?? null),
        scrapes: apart.length,
        of: here.length * count,
      },
    ];
  });
}

/** All simulated values within two scrapes of this one. */
function listNearbyValues(
  all: readonly SeriesValues[],
  at: number,
  count: number,
): readonly (number | null)[] {
  const from = Math.max(0, at - SCRAPES_APART);
  const until = Math.min(count - 1, at + SCRAPES_APART);
  return all.flatMap((values) =>
    Array.from({ length: until - from + 1 }, (_, nth) => values[from + nth] ?? null),
  );
}

function isReached(value: number | null, metrics: readonly (number | null)[]): boolean {
  const known = metrics.filter((metric) => metric !== null);
  if (value === null) return known.length < metrics.length;
  const slack = Math.max(APART, SHARE_APART * Math.abs(value));
  return known.some((metric) => metric <= value + slack) && known.some((metric) => metric >= value - slack);
}

/** Labels with names that each cluster chooses for itself. */
const CHOSEN = /,?(?:channel|connection|\w*version|rabbitmq_cluster(?:_permanent_id)?)="(?:[^"\\]|\\.)*"/g;

/** The sums of the series that differ only in such labels. */
function sumAcrossNames(book: SeriesByKey): SeriesByKey {
  const alike = groupBy([...book], ([key]) => key.replaceAll(CHOSEN, '').replace('{,', '{'));
  return new Map(
    [...alike].map(([key, group]) => [
      key,
      group.map(([, values]) => values).reduce((a, b) => b.map((value, at) => addNullable(value, a[at]))),
    ]),
  );
}

function addNullable(a: number | null = null, b: number | null = null): number | null {
  return a === null || b === null ? (a ?? b) : a + b;
}
