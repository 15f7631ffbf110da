/** Continues an experiment that has settled, without further steps, so that more messages can try its routes. */
import type { Scenario } from '../../scenario/model.ts';
import { SETTLE_CAP_US } from '../../scenario/queries/planned-size.ts';
import type { OpenExperiment } from './experiment.ts';
import { LOOK_INTERVAL_US } from './settling/quiet-watch.ts';

/** A search limits its runs to little more than they need, which would leave no room to continue a small one. */
const EVENTS_MIN = 300_000;

/** The continuation may take as many events as the scenario allows a run. */
export function countAllowedEvents({ limits }: Scenario): number {
  return Math.max(EVENTS_MIN, limits.events);
}

/** If a fixed `settle` has ended the run early, this waits until the cluster is quiet. */
export function* beginContinuation(experiment: OpenExperiment, scenario: Scenario): Generator<void, void> {
  experiment.prolong(countAllowedEvents(scenario));
  if (scenario.settlesUntilQuiet === true) return;
  sendMore(experiment, () => 1);
  const capUs = experiment.nowUs + SETTLE_CAP_US;
  while (experiment.nowUs < capUs && !experiment.isClusterQuiet)
    if (!(yield* advanceInSlices(experiment, LOOK_INTERVAL_US))) return;
}

/** Lets each client of each publishing workload send so many messages within a second, and no others. */
export function sendMore({ clients }: OpenExperiment, countMessages: (workload: string) => number): void {
  for (const client of clients) {
    const messages = countMessages(client.workload);
    if (messages > 0) client.sendMore(messages);
  }
}

/** Lets these clients give up the messages that are nacked from now on. */
export function stopRepeatingNacked({ clients }: OpenExperiment, names: ReadonlySet<string>): void {
  for (const client of clients) if (names.has(client.name)) client.stopRepeatingNacked();
}

/** Returns false if the limit on events has ended the experiment. */
export function* advanceInSlices(experiment: OpenExperiment, durationUs: number): Generator<void, boolean> {
  const untilUs = experiment.nowUs + durationUs;
  while (experiment.nowUs < untilUs) {
    if (!experiment.advanceToStop(untilUs)) return false;
    yield;
  }
  return true;
}
