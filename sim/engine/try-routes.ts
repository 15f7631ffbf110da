/**
 * Shows whether each route is in service at the end of a run. Most runs show that themselves. If the traffic ended too
 * early, the run is made again and continued with a few more messages. Nothing else of that run is kept.
 */
import type { RunFacts } from '../analysis/facts/gather-facts.ts';
import {
  countRotation,
  hasUsedAllLegs,
  listBrokenRoutes,
  listHandlingClients,
  listWorkingQueues,
  openWrittenWindow,
  type RouteFindings,
  selectProven,
} from '../analysis/facts/routes/judge-routes.ts';
import { RouteDemands } from '../analysis/facts/routes/route-demands.ts';
import { RouteWatch } from '../analysis/facts/routes/route-watch.ts';
import { fail } from '../kernel/invariant.ts';
import { computeLongestWorkUs } from '../scenario/workload-roles.ts';
import { SECOND_US } from '../time.ts';
import { createCluster } from './run/create-cluster.ts';
import { OpenExperiment } from './run/experiment.ts';
import type { FastForwardPlan } from './run/fast-forward/fast-forward.ts';

/** How long a route may take to carry a message again, apart from the time of its handlers. */
const PATIENCE_US = 600 * SECOND_US;
/** The pause after each round of messages doubles, up to the longest. */
const PAUSE_US = { first: SECOND_US, longest: 60 * SECOND_US };
/** So does the number of messages, for this many rounds. A service may use one of its routing keys only rarely. */
const GROWING_ROUNDS = 3;
/** The events that the continuation of a small run may take. That of a large run may take as many as the run. */
const EVENTS_MIN = 300_000;

/**
 * `watch` has followed the run. Without `again`, the run had inputs from outside and cannot be continued. Pauses between
 * the slices of the second run.
 */
export function* tryRoutes(
  facts: RunFacts,
  watch: RouteWatch,
  again: { readonly fastForward: FastForwardPlan | undefined } | null,
): Generator<void, RouteFindings> {
  const demands = new RouteDemands(facts, watch);
  const window = openWrittenWindow(watch, facts.durationUs);
  const unshown = listBrokenRoutes(watch, demands, window);
  const written: RouteFindings = {
    broken: selectProven(unshown, facts.durationUs),
    workingQueues: listWorkingQueues(watch, window.fromUs),
    returningClients: new Set(),
  };
  if (again === null || facts.brokenOff !== null) return written;
  if (unshown.length === 0 && hasUsedAllLegs(watch, demands, window)) return written;
  const continued = yield* continueRun(facts, demands, again.fastForward);
  if (continued === null) return written;
  return { ...continued, workingQueues: new Set([...written.workingQueues, ...continued.workingQueues]) };
}

/** Null if the continuation reaches a limit. */
function* continueRun(
  { scenario, seed, events, durationUs }: RunFacts,
  demands: RouteDemands,
  fastForward: FastForwardPlan | undefined,
): Generator<void, RouteFindings | null> {
  const listeners: RouteWatch[] = [];
  const experiment = new OpenExperiment(scenario, {
    seed,
    createCluster,
    fastForward,
    formsInSlices: true,
    prepare: ({ journal }) => void listeners.push(new RouteWatch(journal, scenario.workloads)),
  });
  const watch = listeners[0] ?? fail('the experiment did not call prepare');
  while (experiment.formOn()) yield;
  while (experiment.settleOn()) yield;
  yield* experiment.continue(Math.max(EVENTS_MIN, events));

  const fromUs = experiment.nowUs;
  const workUs = scenario.workloads.reduce((sum, each) => sum + computeLongestWorkUs(each), 0);
  const rotations = new Map(scenario.workloads.map((each) => [each.name, countRotation(each)]));
  for (let round = 0; ; round += 1) {
    const window = { fromUs, unroutableFromUs: experiment.nowUs, anySequelFromUs: fromUs };
    experiment.sendMore((workload) => rotations.get(workload)! * 2 ** Math.min(round, GROWING_ROUNDS));
    const pauseUs = Math.min(PAUSE_US.longest, PAUSE_US.first * 2 ** round);
    if (!experiment.advance(experiment.nowUs + pauseUs)) return null;
    const broken = listBrokenRoutes(watch, demands, window);
    const isShown =
      broken.length === 0 && (round >= GROWING_ROUNDS || hasUsedAllLegs(watch, demands, window));
    const awaitsHandlers = broken.every(({ stop }) => stop === 'readers');
    if (isShown || experiment.nowUs >= fromUs + PATIENCE_US + (awaitsHandlers ? workUs : 0))
      return {
        broken,
        // A queue that only comes back later was still unavailable at the end.
        workingQueues: watch.changedUs <= durationUs ? listWorkingQueues(watch, fromUs) : new Set(),
        returningClients: listHandlingClients(watch, durationUs),
      };
    yield;
  }
}
