/**
 * Shows whether each route is in service at the end of a run. Most runs show that themselves. If the traffic ended too
 * early, the run is made again and continued with a few more messages. Nothing else of that run is kept.
 */
import type { RunFacts } from '../analysis/facts/gather-facts.ts';
import {
  areAllRefused,
  type BrokenRoute,
  countRotation,
  hasUsedAllLegs,
  listBrokenRoutes,
  listHandlingClients,
  listWorkingQueues,
  NO_ROUTE_FINDINGS,
  openWrittenWindow,
  type RouteFindings,
  selectProven,
} from '../analysis/facts/routes/judge-routes.ts';
import { RouteDemands } from '../analysis/facts/routes/route-demands.ts';
import { RouteWatch } from '../analysis/facts/routes/route-watch.ts';
import { fail } from '../kernel/invariant.ts';
import { computeLongestWorkUs } from '../scenario/workload-roles.ts';
import { SECOND_US } from '../time.ts';
import {
  advanceInSlices,
  beginContinuation,
  countAllowedEvents,
  sendMore,
  stopRepeatingNacked,
} from './run/continuation.ts';
import { createCluster } from './run/create-cluster.ts';
import { OpenExperiment } from './run/experiment.ts';
import type { FastForwardPlan } from './run/fast-forward/fast-forward.ts';

/** How long a route may take to carry a message again, apart from the time of its handlers. */
const PATIENCE_US = 600 * SECOND_US;
/** The pause after each round of messages doubles, up to the longest. */
const PAUSE_US = { first: SECOND_US, longest: 60 * SECOND_US };
/** So does the number of messages, for this many rounds. A service may use one of its routing keys only rarely. */
const GROWING_ROUNDS = 3;

/**
 * `watch` has followed the run. Without `again`, it is not continued, as if it had inputs from outside. Pauses between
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
  if (continued.brokenOff) return { ...written, brokenOff: continued.brokenOff };
  return { ...continued, workingQueues: new Set([...written.workingQueues, ...continued.workingQueues]) };
}

function* continueRun(
  { scenario, seed, durationUs }: RunFacts,
  demands: RouteDemands,
  fastForward: FastForwardPlan | undefined,
): Generator<void, RouteFindings> {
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
  yield* beginContinuation(experiment, scenario);

  const fromUs = experiment.nowUs;
  const workUs = scenario.workloads.reduce((sum, each) => sum + computeLongestWorkUs(each), 0);
  const rotations = new Map(scenario.workloads.map((each) => [each.name, countRotation(each)]));
  let [pauseUs, burst] = [PAUSE_US.first, 1];
  let broken: readonly BrokenRoute[] = [];
  let lastRoundUs = fromUs;
  for (let round = 0; ; round += 1) {
    const window = { fromUs, unroutableFromUs: experiment.nowUs, anySequelFromUs: fromUs };
    // In the later rounds, publishers whose routes work stay silent, so that they do not use up the events.
    const awaited = new Set(broken.map(({ sender }) => sender.workload.name));
    sendMore(experiment, (workload) =>
      round <= GROWING_ROUNDS || awaited.has(workload) ? rotations.get(workload)! * burst : 0,
    );
    const isComplete = yield* advanceInSlices(experiment, pauseUs);
    broken = listBrokenRoutes(watch, demands, window);
    // A full queue first gets the time in which a handler makes room.
    const couldMakeRoom = experiment.nowUs >= fromUs + workUs;
    // Repeating a backlog against a queue that takes nothing only costs events. New messages show when it is back.
    if (couldMakeRoom) stopRepeatingNacked(experiment, listHeldUpSenders(broken));
    // The repetitions of a service, or of a large backlog, can still use up the events. Such a route is broken.
    const isRefused = couldMakeRoom && areAllRefused(watch, broken, lastRoundUs);
    if (!isComplete && !isRefused) {
      const value = `${countAllowedEvents(scenario)}`;
      const brokenOff = { limit: 'events', value, timeUs: experiment.nowUs, longestQueues: [] } as const;
      return { ...NO_ROUTE_FINDINGS, brokenOff };
    }
    const isShown =
      broken.length === 0 && (round >= GROWING_ROUNDS || hasUsedAllLegs(watch, demands, window));
    const awaitsHandlers = broken.every(({ stop }) => stop === 'readers');
    const isOverdue = experiment.nowUs >= fromUs + PATIENCE_US + (awaitsHandlers ? workUs : 0);
    if (isShown || isOverdue || !isComplete)
      return {
        broken,
        // A queue that only comes back later was still unavailable at the end.
        workingQueues: watch.changedUs <= durationUs ? listWorkingQueues(watch, fromUs) : new Set(),
        returningClients: listHandlingClients(watch, durationUs),
      };
    lastRoundUs = window.unroutableFromUs;
    pauseUs = Math.min(PAUSE_US.longest, pauseUs * 2);
    if (round < GROWING_ROUNDS) burst *= 2;
  }
}

/** Nacks can also stop a route at its sender, whose window they fill, or at a queue that is gone. */
function listHeldUpSenders(broken: readonly BrokenRoute[]): ReadonlySet<string> {
  return new Set(broken.flatMap(({ sender, stop }) => (stop === 'readers' ? [] : sender.client)));
}
