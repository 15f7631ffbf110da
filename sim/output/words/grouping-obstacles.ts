/** Says why the identical queues of a large cluster are not grouped. */
import type { GroupingObstacle } from '../../fixes/large-clusters/obstacles.ts';

/** Each completes "Queues are not grouped, because …". */
export const GROUPING_OBSTACLES: Readonly<Record<GroupingObstacle, string>> = {
  autohealWinner: 'autoheal picks its winner by the number of connections',
  placedLeaders: 'a locator places each leader depending on the other queues',
  chosenReplicas: 'the broker chooses the nodes for replicas',
  chosenNodes: 'a proxy or a Kubernetes Service chooses the node for each client',
  limitedCount: 'the number of queues or connections is limited',
  sharedResources: 'all queues share limited memory, disk space or bandwidth',
  linkedClusters: 'the scenario has shovels, federation or several clusters',
  hiddenRoutes: 'topic permissions or CC headers affect routing',
  delayedMessages: 'the delayed messages of a node share one table',
  selectiveStep: 'a step of the scenario may treat them differently',
  matrix: 'the scenario has a matrix',
  expectations: 'the expectations of the scenario are about all of them',
};
