/** The changes that are only safe together with others, whether or not a run shows it. */
import type { PreventionKind } from './preventions.ts';

/** In the order in which to adopt them: clients are made ready before the cluster changes. */
export const setupParts = [
  'republishing',
  'manual_acks',
  'stored_offset',
  'consumer_prefetch',
  'odd_nodes',
  'quorum_queues',
  'safe_dead_lettering',
  'every_address',
  'heartbeat',
  'publisher_timeout',
  'consumer_timeout',
  'partition_strategy',
] as const;
export type SetupPart = (typeof setupParts)[number];

/** What a scenario puts its setup through. Each includes those before it. */
export const threats = ['any', 'node_failure', 'partition'] as const;
export type Threat = (typeof threats)[number];

export const companions: Readonly<Partial<Record<SetupPart, Partial<Record<Threat, readonly SetupPart[]>>>>> =
  {
    // In a split-brain, a confirm proves nothing.
    republishing: { partition: ['partition_strategy'] },
    // Quorum queues refuse a global prefetch. Their replicas protect no message that is published without confirms or
    // acknowledged early, and serve no client that knows only the failed node.
    quorum_queues: {
      any: ['consumer_prefetch'],
      node_failure: ['republishing', 'manual_acks', 'every_address', 'odd_nodes', 'safe_dead_lettering'],
    },
    // Every message of a delay queue is dead-lettered, and by default is lost if its target has no leader just then.
    safe_dead_lettering: { any: ['quorum_queues'] },
    // A client that reconnects has to know what its old connection has lost, and where it was in a stream.
    every_address: { any: ['republishing', 'stored_offset'] },
    odd_nodes: { any: ['quorum_queues', 'every_address'] },
    // Giving up on a node only helps a client that has another.
    heartbeat: { node_failure: ['every_address'] },
    publisher_timeout: { any: ['every_address'] },
    consumer_timeout: { any: ['every_address'] },
    // A paused or restarted node takes its clients and its only replicas with it, and mirrors lose confirmed messages
    // under every strategy.
    partition_strategy: { partition: ['quorum_queues'] },
  };

/**
 * A run starts from nothing, but a real cluster has a past. These preventions only reach what is created after them, so
 * each comes with the one that covers what exists already, if the hazard names it.
 */
export const transitionalCompanions: Readonly<Partial<Record<PreventionKind, PreventionKind>>> = {
  quorum_sessions: 'retry_when_refused',
};
