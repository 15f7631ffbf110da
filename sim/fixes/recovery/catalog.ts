/**
 * Lists the moves that an operator can make to recover the cluster at the end of a run, in the order in which they are
 * tried.
 */
import { type EndState, listNodesApart, listOtherSides } from './end-state.ts';
import { identifyMoves, type RecoveryOffer } from './move.ts';
import {
  endShortages,
  healLinks,
  mayRejoinAlone,
  resumeHosts,
  reverseCommands,
  wait,
} from './moves/faults.ts';
import { forceBoot, forceStandalone, rejoinNode } from './moves/membership.ts';
import {
  killHungNodes,
  powerZones,
  recreateStatefulSet,
  restartCluster,
  restartQueueNodes,
  restartSide,
  restartSideInTurn,
  startHosts,
  uncordonWorkers,
} from './moves/nodes.ts';
import { declareAgain, replaceQueues, restartClients } from './moves/queues.ts';
import { addReadersReplicas, shrinkToSurvivor } from './moves/replicas.ts';

/** Offers that end a fault. While one applies, nothing else is offered, because nothing else can succeed. */
const PREREQUISITES = [endShortages, healLinks, powerZones];

const CLUSTER_ROWS = [
  wait,
  resumeHosts,
  uncordonWorkers,
  startHosts,
  reverseCommands,
  recreateStatefulSet,
  killHungNodes,
  restartSide,
  restartSideInTurn,
  restartCluster,
  rejoinNode,
  shrinkToSurvivor,
  forceBoot,
  forceStandalone,
];

/** These are only offered once the cluster is whole, because its recovery could undo their repairs. */
const QUEUE_ROWS = [addReadersReplicas, declareAgain, restartClients, restartQueueNodes, replaceQueues];

export function listPrerequisites(state: EndState): readonly RecoveryOffer[] {
  return PREREQUISITES.flatMap((row) => row(state));
}

export function listRecoveryOffers(state: EndState): readonly RecoveryOffer[] {
  const [first] = listPrerequisites(state);
  const isWhole =
    !mayRejoinAlone(state) &&
    [listOtherSides, listNodesApart, startHosts].every((find) => find(state).length === 0);
  const rows = [...CLUSTER_ROWS, ...(isWhole ? QUEUE_ROWS : [])];
  const offers = first === undefined ? rows.flatMap((row) => row(state)) : [first];
  return [...new Map(offers.map((offer) => [identifyMoves(offer.moves), offer])).values()];
}
