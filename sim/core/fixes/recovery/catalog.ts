/** Everything that an operator can do, in the order in which it is tried. A row offers nothing unless it applies. */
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
} from './moves/nodes.ts';
import { declareAgain, replaceQueues, restartClients } from './moves/queues.ts';
import { addReadersReplicas, shrinkToSurvivor } from './moves/replicas.ts';

/** Nothing else can succeed while these faults last. */
const PREREQUISITES = [endShortages, healLinks, powerZones];

const CLUSTER_ROWS = [
  wait,
  resumeHosts,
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

/** These wait for a whole cluster, because what they repair could break again on the way there. */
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
