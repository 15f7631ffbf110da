/** Runs a scenario, and collects the samples that Prometheus would scrape and the impacts that need an alert. */
import type { Labels, ScrapeRequest } from '../../engine/metrics/sample.ts';
import { MonitoredRun } from '../adapters/measurements/monitored-run.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import type { Scenario } from '../../scenario/model.ts';
import { STEP_S } from './firing.ts';
import { listAlertableImpacts, type AlertableImpact } from './alertable-impacts.ts';
import { findFirstStepUs } from './long-run.ts';
import { SeriesBook } from './series.ts';

export const INTERVAL_US = STEP_S * 1_000_000;

export interface ObservedRun {
  readonly scenario: Scenario;
  readonly result: RunResult;
  readonly impacts: readonly AlertableImpact[];
  /**
   * The time of the first change, in seconds: a step of `chaos`, or a client that comes or goes. Null: there is none.
   */
  readonly stepS: number | null;
  readonly book: SeriesBook;
}

export interface Watch {
  readonly requests: readonly ScrapeRequest[];
  readonly labels: Labels;
  /** The metrics that rules ask for; null: all. */
  readonly names: ReadonlySet<string> | null;
  readonly seed: number | null;
  readonly onProgress?: (timeUs: number) => void;
}

/** An empty book for the samples of a run. */
export function createScrapeBook({ names, labels }: Pick<Watch, 'names' | 'labels'>): SeriesBook {
  return new SeriesBook(names, labels, INTERVAL_US);
}

export function observe(scenario: Scenario, watch: Watch): ObservedRun {
  const slices = observeInSteps(scenario, watch);
  for (;;) {
    const slice = slices.next();
    if (slice.done === true) return slice.value;
  }
}

/** The same, pausing after each slice of the run. */
export function* observeInSteps(scenario: Scenario, watch: Watch): Generator<void, ObservedRun> {
  const { requests, seed, onProgress } = watch;
  const book = createScrapeBook(watch);
  // Otherwise the sentences about impacts would also say whether the scenario expected them.
  const run = new MonitoredRun(
    { ...scenario, expect: null },
    { seed: seed ?? scenario.seed, ...(onProgress && { onProgress }) },
  );
  yield* run.scrape({ requests, intervalUs: INTERVAL_US, onScrape: (scrape) => book.add(scrape) });
  const closed = run.close();
  return {
    scenario,
    result: closed.result,
    impacts: listAlertableImpacts(closed, scenario),
    stepS: findFirstChangeS(scenario),
    book,
  };
}

/** Clients that come within the first minutes belong to the usual traffic. */
const USUAL_US = 300_000_000;

function findFirstChangeS(scenario: Scenario): number | null {
  const lastUs = Math.max(0, ...scenario.workloads.map(({ stopUs }) => stopUs ?? 0));
  const changes = scenario.workloads
    .flatMap(({ startUs, stopUs }) => [startUs, stopUs ?? lastUs])
    .filter((timeUs) => timeUs > USUAL_US && timeUs < lastUs);
  const firstUs = Math.min(findFirstStepUs(scenario) ?? Infinity, ...changes);
  return firstUs === Infinity ? null : firstUs / 1_000_000;
}
