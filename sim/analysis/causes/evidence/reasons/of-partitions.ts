/**
 * Clusters that stay split. For example, the network returns, but `cluster_partition_handling` is `ignore`, so both
 * sides go on alone until one is restarted: `ignored`.
 */
import { defineReason } from './reason-row.ts';

export const reasonsOfPartitions = {
  ignored: defineReason<{ isHarmful: boolean }>({
    cites: ({ isHarmful }) => [isHarmful ? 'HAZ-10' : 'HAZ-9', 'PAR-5'],
    say: () => 'With the ignore strategy, the sides stay partitioned until one is restarted',
  }),
  neverHealed: defineReason({
    cites: ['HAZ-60', 'PAR-16'],
    say: () => 'Autoheal starts only once every cluster member is running and connected to all the others',
  }),
  healingMissed: defineReason({
    cites: ['HAZ-60', 'PAR-16'],
    say: () =>
      'Not all nodes were connected when the partition was detected, and autoheal does not check again once they are',
  }),
  healingIgnored: defineReason<{ node: string; leader: string }>({
    cites: ['HAZ-60', 'PAR-34'],
    say: ({ node, leader }) =>
      `${node} asked ${leader} to start autoheal, but ${leader} lists no partition itself, so it ignored the request`,
  }),
  healingUnanswered: defineReason<{ node: string; leader: string }>({
    cites: ['HAZ-60', 'PAR-16'],
    say: ({ node, leader }) =>
      `${node} asked ${leader} to start autoheal, but ${leader} never chose a winner`,
  }),
  healingGivenUp: defineReason<{ wasAborted: boolean }>({
    cites: ({ wasAborted }) => ['HAZ-60', wasAborted ? 'PAR-25' : 'PAR-16'],
    say: () => 'Autoheal tries again only when another node joins, so the network partition remains',
  }),
  healedInPart: defineReason({
    cites: ['HAZ-60', 'PAR-19'],
    say: () =>
      'Autoheal chose its losers before every node had reported the partition, so restarting them healed only part of it',
  }),
  neverForgotten: defineReason<{ node: string }>({
    cites: ['', 'PAR-2'],
    say: ({ node }) =>
      `${node} clears its record of a partition only if all of the peers in it are down at the same time`,
  }),
  healsForEver: defineReason<{ node: string }>({
    cites: ['HAZ-78', 'PAR-2'],
    say: ({ node }) => `${node} kept its record of the partition through the restarts by autoheal`,
  }),
  servesOn: defineReason<{ strategy: string; wasFrozen: boolean }>({
    cites: ({ wasFrozen }) => [wasFrozen ? 'HAZ-64' : 'HAZ-61', 'PAR-4'],
    say: ({ strategy }) =>
      `The nodes reconnected before ${strategy} reacted to the split, so they kept running with separate state`,
  }),
  foundedCluster: defineReason<{ node: string }>({
    cites: ['HAZ4-24', 'K-20'],
    say: ({ node }) =>
      `${node} booted with an empty disk, found no cluster to join, and formed one of its own`,
  }),
};
