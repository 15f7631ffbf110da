/**
 * Nodes that do not serve. For example, rabbit1 stops, then rabbit2, and only rabbit1 is started again. It waits for
 * the Mnesia tables of rabbit2, which may be newer, so its clients wait too: `waitsForTables`.
 *
 * A `failure` is the error of a boot. It is undefined while the node still boots.
 */
import type { CitedHazard } from '../../../../catalog/rules/hazard-id.ts';
import { chooseVerb, list } from '../../../../text/phrases.ts';
import { listStoppedNodes, type NodeOutage } from '../../../result/outage.ts';
import { defineReason, type NodeNames } from './reason-row.ts';

/** Why a node does not fit its disk or its cluster, by the rule that keeps the node out. */
const MISFITS: Readonly<Record<string, { readonly hazard: CitedHazard; readonly text: string }>> = {
  'U-2': { hazard: 'U-HAZ-13', text: 'a feature flag that the new version requires was never enabled' },
  'U-4': {
    hazard: 'U-HAZ-35',
    text: 'the nodes are too many versions apart, so one of them does not support a feature flag that the others use',
  },
  'U-7': {
    hazard: 'U-HAZ-15',
    text: 'a mirroring policy is still in place, so the older nodes cannot drop classic queue mirroring',
  },
  'U-12': { hazard: 'U-HAZ-39', text: 'its data directory was written by a newer version' },
  'U-25': { hazard: 'U-HAZ-20', text: 'Khepri was enabled in 3.13, and no later version can read that data' },
  'U-28': { hazard: '', text: 'the migration to Khepri requires all cluster nodes to be running' },
  'U-29': {
    hazard: 'U-HAZ-32',
    text: 'the metadata has been migrated to Khepri, which the older nodes cannot use',
  },
};

export const reasonsOfNodes = {
  hangsInGlobal: defineReason<{ node: string; peer: string }>({
    cites: ['HAZ-73', 'CLU-29'],
    say: ({ node, peer }) =>
      `${node} hangs during boot in global:sync. Its global name server has been out of step with ${peer} since their connection dropped and came back`,
  }),
  paused: defineReason<{ nodes: NodeNames; isPartial: boolean; strategy: string }>({
    cites: ({ nodes, isPartial }) =>
      isPartial || nodes.length === 1 ? ['HAZ-53', 'PAR-15'] : ['HAZ-52', 'PAR-8'],
    say: ({ nodes, isPartial, strategy }, { nameNeededPeers }) =>
      isPartial
        ? `${list(nodes)} detected a partial partition, and ${chooseVerb(nodes, 'stays', 'stay')} paused until ${chooseVerb(nodes, 'it', 'they')} can reach every node`
        : `${list(nodes)} cannot see ${nameNeededPeers(strategy)}, and ${chooseVerb(nodes, 'stays', 'stay')} paused until ${chooseVerb(nodes, 'it', 'they')} can`,
  }),
  notStarted: defineReason<{ outages: readonly NodeOutage[] }>({
    say: ({ outages }, { describeLastingOutages, describeOutage }) => {
      const sequel =
        listStoppedNodes(outages).length === outages.length
          ? `${outages.length === 1 ? ' and was' : ', and they were'} never restarted`
          : `, and ${describeLastingOutages(outages)}`;
      return list(outages.map(describeOutage)) + sequel;
    },
  }),
  noNodeRan: defineReason({
    say: () => 'No node was running',
  }),
  healing: defineReason<{ nodes: NodeNames }>({
    cites: ['', 'PAR-24'],
    say: ({ nodes }) =>
      `Autoheal stopped ${list(nodes)} and can take up to a minute to restart ${chooseVerb(nodes, 'it', 'them')}. The run ended before then`,
  }),
  tooFewStarted: defineReason<{ nodes: NodeNames; failure: string | undefined }>({
    cites: ['HAZ4-16', 'K-16'],
    say: ({ nodes, failure }) => describeBootWait(nodes, 'a majority of the cluster to start', failure),
  }),
  unfit: defineReason<{ nodes: NodeNames; failure: string; rule: string }>({
    cites: ({ rule }) => [MISFITS[rule]?.hazard ?? '', rule],
    say: ({ nodes, failure, rule }) => {
      const text = MISFITS[rule]?.text ?? 'its version is incompatible';
      return `${list(nodes)} cannot start: ${text} (${failure})`;
    },
  }),
  forgottenStarts: defineReason<{ node: string; failure: string | undefined; isOnKhepri: boolean }>({
    cites: ({ isOnKhepri }) => (isOnKhepri ? ['HAZ4-23', 'K-23'] : ['HAZ-76', 'CLU-4']),
    say: ({ node, failure }) =>
      `${node} was removed from the cluster while it was down, so it cannot boot${failure === undefined ? '' : ` (${failure})`}`,
  }),
  peerWasReset: defineReason<{ node: string; peer: string; failure: string }>({
    cites: ['HAZ-76', 'CLU-4'],
    covers: ({ peer }) => ({ kind: 'reset', node: peer }),
    say: ({ node, peer, failure }) =>
      `${peer} was reset, but ${node} still lists it as a cluster member and cannot boot (${failure})`,
  }),
  emptiedStarts: defineReason<{ node: string }>({
    say: ({ node }) =>
      `${node} came back with an empty disk. The cluster still lists the old member with that name, which must be removed first (forget_cluster_node)`,
  }),
  /** `peers` may have newer tables than these nodes, and are still away. */
  waitsForTables: defineReason<{ nodes: NodeNames; failure: string | undefined; peers: NodeNames }>({
    cites: ['HAZ-54', 'CLU-12'],
    say: ({ nodes, failure, peers }) => {
      const source =
        peers.length === 0 ? 'peers that are unavailable' : `${list(peers)}, which may have newer data`;
      return describeBootWait(nodes, `Mnesia tables from ${source}`, failure);
    },
  }),
  waitedForTables: defineReason<{ node: string; peer: string }>({
    cites: ['HAZ-54', 'CLU-12'],
    say: ({ node, peer }) =>
      `${node} could not finish booting without ${peer}, whose Mnesia tables might have been newer`,
  }),
};

/** A node whose boot has failed waits no longer. */
function describeBootWait(nodes: readonly string[], awaited: string, failure: string | undefined): string {
  return failure === undefined
    ? `${list(nodes)} ${chooseVerb(nodes, 'is', 'are')} waiting for ${awaited}`
    : `${list(nodes)} gave up waiting for ${awaited}, and failed to boot (${failure})`;
}
