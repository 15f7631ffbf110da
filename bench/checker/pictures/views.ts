/** Checks the views behind the tabs of a report: the sides of the cluster, and the traces of messages. */
import { groupSides } from '../../../reports/script/sides.ts';
import type { RunReport } from '../../../sim/output/report-data/format/run-report.ts';
import { seconds, type Truth, type PictureViolation } from './truth.ts';

/** Sides need a cut link, or a node that lost a peer which was up. Nodes that merely restart make none. */
export function* checkSides(moments: RunReport['clusterMoments'], truth: Truth): Generator<PictureViolation> {
  const lost = truth.history.peers.all.find(({ peer, timeUs }) => truth.isUp(peer, timeUs));
  // A node can miss its peer's application a moment before it handles the loss of the node.
  const cause = lost && (truth.history.behind(lost.because, 'step') ?? lost);
  const partedUs = Math.min(truth.report.linkCuts[0]?.fromUs ?? Infinity, cause?.timeUs ?? Infinity);
  for (const { timeUs, nodes } of moments)
    if (timeUs < partedUs && groupSides(new Map(Object.entries(nodes))).some(({ isSplit }) => isSplit))
      yield {
        claim: 'cluster status: the cluster is partitioned',
        problem: `at ${seconds(timeUs)}, no node has lost a running peer`,
      };
}

/**
 * A quorum queue takes a message from the channel once, on its leader, when a majority has stored it. A trace that
 * hands it to the followers shows them storing it after the confirm.
 */
export function* checkTraces(kinds: RunReport['flow']['kinds'], truth: Truth): Generator<PictureViolation> {
  for (const { record, queue, node, peer } of kinds) {
    if (record !== 'copy_stored' || peer?.process !== 'channel') continue;
    const { type, replicas } = truth.history.queue(queue);
    const hasLed = replicas.claimants.all.some((leader) => leader.node === node);
    if (type === 'quorum' && !hasLed && truth.isDrawnInFull([queue]))
      yield {
        claim: `trace: ${node} stores a message for ${queue} as it comes from the channel`,
        problem: 'it never leads the queue',
      };
  }
}
