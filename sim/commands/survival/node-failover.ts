/**
 * Finds the clients that did not work again before a killed node, or a worker node without power, returned. It looks at
 * addresses, connections and queues, because these do not depend on the message rate. The length of a wait does.
 */
import { toDisplayName } from '../../world/records/resource-name.ts';
import { computeLongestTurnUs } from '../../analysis/facts/messages/availability.ts';
import type { ConsumerFlows, FaultEffect, MeasuredFailover } from '../../analysis/result/flows.ts';
import { LONG_DELAY_US } from '../../analysis/result/ordering.ts';
import { chooseVerb, formatNounWithNames, formatSubject, list } from '../../text/phrases.ts';
import type { AddedFault } from '../../faults/selections/survives.ts';
import { BindingGraph } from '../../scenario/queries/binding-graph.ts';
import { listTargetQueues } from '../../scenario/queries/retired-clients.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import { hasNoAddressLeft } from './failover.ts';
import type { SurvivalGrid } from './grid.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export interface MissingFailover {
  readonly clients: readonly string[];
  readonly cause: string;
}

/** The state just before the nodes returned. */
interface NodeAbsence {
  readonly nodes: readonly string[];
  readonly unavailableQueues: readonly string[];
  readonly disconnected: readonly string[];
  readonly waiting: readonly string[];
}

/** Null if all clients failed over, or the fault demands no failover. `effects` are those since it began. */
export function findMissingNodeFailover(
  grid: SurvivalGrid,
  added: AddedFault,
  run: ScenarioRun,
  effects: readonly FaultEffect[],
): MissingFailover | null {
  const absence = findAbsence(grid, added, run, effects);
  if (absence === null) return null;
  const { scenario, running } = grid;
  const { nodes, unavailableQueues, disconnected } = absence;
  const names = new Set(running.map(({ name }) => name));
  const consumers = run.flows?.consumers ?? [];
  const stranded = running.filter((each) => hasNoAddressLeft(scenario, each, nodes)).map(({ name }) => name);
  const offline = new Set([...stranded, ...disconnected]);
  const isAtWork = (name: string): boolean => names.has(name) && !offline.has(name);
  const replaced = new Set(consumers.filter((each) => isReplaced(each, isAtWork)).map(({ name }) => name));
  const isMissed = (name: string): boolean => names.has(name) && !replaced.has(name);
  // An unavailable queue counts if one of its consumers is running, or if it has none at all, as when a shovel or a
  // federation link reads it.
  const queues = unavailableQueues.filter((queue) => {
    const own = consumers.filter((each) => each.queues.includes(queue));
    return own.length === 0 || own.some(({ name }) => names.has(name));
  });
  const starved = consumers
    .filter((each) => names.has(each.name) && each.queues.some((queue) => queues.includes(queue)))
    .map(({ name }) => name);
  const withoutAddress = stranded.filter(isMissed);
  const known = [...starved, ...[...offline].filter(isMissed)];
  // Waiting clients are only named if no client is offline or without its queue. Otherwise they merely wait for those.
  const clients = [...new Set(known.length > 0 ? known : absence.waiting.filter(isMissed))];
  if (clients.length + queues.length === 0) return null;
  const others = clients.filter((name) => !starved.includes(name) && !withoutAddress.includes(name));
  const sentences = [
    queues.length > 0 &&
      `Without ${list(nodes)}, ${formatNounWithNames('queue', queues)} had no leader or no majority.`,
    withoutAddress.length > 0 &&
      `Without ${list(nodes)}, ${formatNounWithNames('client', withoutAddress)} had no address left.`,
    others.length > 0 &&
      `${formatSubject('client', others)} ${chooseVerb(others, 'was', 'were')} still waiting when ${list(nodes)} returned.`,
  ];
  return { clients, cause: sentences.filter((each) => each !== false).join(' ') };
}

function findAbsence(
  grid: SurvivalGrid,
  { kind, node, pods, fault }: AddedFault,
  { coverage }: ScenarioRun,
  effects: readonly FaultEffect[],
): NodeAbsence | null {
  // For a worker node, only unavailable queues count. A client may need longer than the fault lasts to notice a silent
  // worker node, so its wait proves nothing.
  if (pods !== undefined) {
    const unavailableQueues = [...new Set(effects.flatMap((each) => each.unavailableQueues ?? []))];
    return { nodes: pods, unavailableQueues, disconnected: [], waiting: [] };
  }
  // Only a node that stayed down for the whole fault counts. The kubelet restarts a killed container before any client
  // has to fail over.
  const measured = coverage?.failovers.find(
    (each) =>
      each.node === node && each.fromUs >= grid.faultAtUs && each.untilUs - each.fromUs >= fault.lastsUs,
  );
  if (kind !== 'kill' || measured === undefined) return null;
  const unavailableQueues = measured.queues.filter(({ isNeeded }) => isNeeded).map(({ name }) => name);
  const waiting = [...measured.waiting, ...listUntriedPublishers(grid, measured)];
  return { ...measured, nodes: [node!], unavailableQueues, waiting };
}

/** The publishers that would have waited for an unavailable queue, but are too slow for a long wait to show. */
function listUntriedPublishers(
  { scenario, running }: SurvivalGrid,
  { fromUs, untilUs, queues }: MeasuredFailover,
): readonly string[] {
  const slow = running.filter(
    (each) =>
      isPublisher(each) && each.confirms && computeLongestTurnUs(each) > untilUs - fromUs - LONG_DELAY_US,
  );
  if (slow.length === 0 || queues.length === 0) return [];
  const graph = new BindingGraph(scenario);
  const isUnavailable = (queue: string): boolean => queues.some(({ name }) => name === toDisplayName(queue));
  return slow.filter((each) => listTargetQueues(each, graph).some(isUnavailable)).map(({ name }) => name);
}

/** True if the consumer is not at work, but a competitor is, on each of its queues. */
function isReplaced(
  { name, queues, competitors }: ConsumerFlows,
  isAtWork: (name: string) => boolean,
): boolean {
  return (
    !isAtWork(name) &&
    queues.length > 0 &&
    queues.every((queue) => competitors.some((other) => other.queue === queue && isAtWork(other.name)))
  );
}
