/** Two queues of one name keep publishers and consumers apart, whatever had separated the nodes that declared them. */
import type { History } from '../../../facts/cluster/history.ts';
import type { QueueHistory } from '../../../facts/cluster/queue-history.ts';
import type { Span } from '../../../facts/cluster/spans.ts';
import { findNamesakes } from '../../../facts/cluster/split-brains.ts';
import { state } from '../../evidence/reasons/reason-table.ts';
import { createReason } from '../../evidence/wait-reason.ts';
import { since, type WaitObstacle } from './obstacle.ts';

export function listNamesakeObstacles(
  history: History,
  queue: QueueHistory,
  period: Span,
): readonly WaitObstacle[] {
  const declarations = findNamesakes(history, queue);
  const timeUs = declarations.at(-1)?.timeUs ?? Infinity;
  if (timeUs >= period.untilUs) return [];
  const nodes = declarations.map(({ node }) => node);
  // A node that came back with an empty disk has founded a cluster of its own, and so reports no lost peer.
  const diskLosses = nodes.flatMap((node) => history.node(node).diskLoss?.because ?? []);
  const lostPeers = nodes
    .flatMap((node) => history.peers.of(node, timeUs))
    .filter(({ peer }) => nodes.includes(peer));
  const areClusters = diskLosses.length > 0 || lostPeers.length === 0;
  const causes = areClusters ? diskLosses : lostPeers.map(({ number }) => number);
  const statement = state('declaredTwice', {
    queue: queue.name,
    nodes: queue.replicas.leading().toSorted(),
    areClusters,
  });
  return [since({ timeUs }, () => createReason(history, statement, { timeUs }, causes.slice(0, 1)))];
}
