/** Boots the nodes and runs the clock until they form a cluster. The scenario's time 0 comes after that. */
import { createProblem, ScenarioError } from '../../scenario/problem.ts';
import { SLICE_EVENTS } from './limits.ts';
import type { CreateCluster, World } from './world.ts';

type FormingParts = Omit<Parameters<CreateCluster>[0], 'formed'>;

/** Time within which the cluster must form before the scenario begins. */
const FORMING_LIMIT_US = 600_000_000;

/** Pauses after each slice of events. Throws `ScenarioError` if the cluster cannot form. */
export function* formCluster(createCluster: CreateCluster, parts: FormingParts): Generator<void, World> {
  const { simulation, scenario } = parts;
  let isFormed = false;
  const world = createCluster({
    ...parts,
    formed: () => {
      isFormed = true;
      simulation.stop();
    },
  });
  for (let eventsLeft = scenario.limits.events; ; eventsLeft -= SLICE_EVENTS) {
    if (isFormed) return world;
    const outcome = simulation.run({
      untilUs: FORMING_LIMIT_US,
      maxEvents: Math.min(SLICE_EVENTS, eventsLeft),
    });
    if (!isFormed && (outcome !== 'events' || eventsLeft <= SLICE_EVENTS)) throw createFormingError(parts);
    yield;
  }
}

function createFormingError({ simulation, scenario }: FormingParts): ScenarioError {
  const { source, nodes, limits } = scenario;
  const message =
    simulation.eventsExecuted >= limits.events
      ? 'limits.events was reached before the cluster formed'
      : 'the cluster did not form within 10 min: its links or disks are too slow';
  return new ScenarioError([createProblem(source, nodes[0]!.line, message)]);
}
