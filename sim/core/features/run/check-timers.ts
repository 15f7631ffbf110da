/** Tests the timers of "Why" by experiment: a timer is blamed for a wait only if half its value shortens that wait. */
import type { ChainSetting } from '../../analysis/result/chain.ts';
import { blameTimers, listClaims } from '../../analysis/why/index.ts';
import { fixEnd } from '../../engine/run/schedule.ts';
import type { ScenarioRun } from '../../experiments/engine-types.ts';
import { countAffordableReruns, toRerunResult } from '../../experiments/reruns.ts';
import type { Rounds } from '../../experiments/rounds.ts';
import { isLargeRun } from '../../fixes/measures/needs-fix.ts';
import { tryIfValid } from '../../fixes/edits/change.ts';
import { reread } from '../../fixes/edits/reread.ts';
import { SECOND_US } from '../../../model/time.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';

const TIMERS_MAX = 3;
/** Any change shifts later random choices, and so moves a wait a little. */
const GAIN_SHARE_MIN = 0.15;
/** What is tried for a timer that is switched off, in its own unit. */
const ENABLED_VALUE = 5;

export function* checkTimers(scenario: Scenario, run: ScenarioRun): Rounds<ScenarioRun> {
  const { answer, seed, duration } = run.result;
  const { chain, columns = [] } = answer;
  if (chain === undefined || isLargeRun(run)) return run;
  const timers = chain.links
    .toSorted((a, b) => Number(b.key) - Number(a.key))
    .flatMap((link) => link.timers ?? []);
  const trials = [...new Map(timers.map((timer) => [timer.path, timer])).values()]
    .slice(0, Math.min(TIMERS_MAX, countAffordableReruns(run)))
    .flatMap((timer) => {
      const varied = halveTimer(scenario, timer);
      return varied === null ? [] : { path: timer.path!, varied };
    });
  if (trials.length === 0) return run;
  const { measure } = listClaims(run.result, scenario.workloads).find(({ isOfHeadline }) => isOfHeadline)!;
  const sizeMax = measure(toRerunResult(run)) * (1 - GAIN_SHARE_MIN);
  const paths: string[] = [];
  yield {
    scenarios: trials.map(({ varied }) =>
      fixEnd({ ...varied, seed, expect: null }, Math.round(duration * SECOND_US)),
    ),
    onRun: (nth, rerun) => {
      if (rerun !== null && rerun.result.verdict !== 'unknown' && measure(toRerunResult(rerun)) < sizeMax)
        paths.push(trials[nth]!.path);
    },
  };
  const result = {
    ...run.result,
    answer: {
      ...answer,
      chain: { ...chain, links: chain.links.map((link) => blameTimers(link, paths)) },
      columns: columns.map((each) =>
        each.cause?.in_chain ? { ...each, cause: blameTimers(each.cause, paths) } : each,
      ),
    },
  };
  const { report } = run;
  return { ...run, result, report: report && ((...given) => ({ ...report(...given), result })) };
}

/** Null if the scenario has no place for the timer, or does not take the value. */
function halveTimer(scenario: Scenario, { path, value }: ChainSetting): Scenario | null {
  if (path === null) return null;
  const half = halve(value);
  const set = (paths: readonly string[]): Scenario | null =>
    tryIfValid(() =>
      reread(
        scenario,
        paths.map((each) => ({ path: each, value: half })),
      ),
    );
  return set(listAlikePaths(scenario, path)) ?? set([path]);
}

/** Whole numbers stay whole where they can, because many timers take no fractions. */
function halve(value: string): string | number {
  const isOff = !/[1-9]/.test(value);
  const text = value.replaceAll(/[\d.]+/g, (digits) => {
    const half = Number(digits) / 2;
    return String(isOff ? ENABLED_VALUE : Math.floor(half) || half);
  });
  return Number(text) || text;
}

/** A stall lasts until its last client is back, so the timer changes for all clients that are set up alike. */
function listAlikePaths({ workloads }: Scenario, path: string): readonly string[] {
  const formatPrefix = ({ name, kind }: Workload): string => `workloads.${name}.${kind}.`;
  const identify = (each: Workload): string =>
    JSON.stringify([
      each.library,
      each.protocol?.name,
      each.heartbeatUs,
      each.reconnectUs,
      'watchdogUs' in each && each.watchdogUs,
    ]);
  const own = workloads.find((each) => path.startsWith(formatPrefix(each)));
  if (own === undefined) return [path];
  const key = path.slice(formatPrefix(own).length);
  return workloads.filter((each) => identify(each) === identify(own)).map((each) => formatPrefix(each) + key);
}
