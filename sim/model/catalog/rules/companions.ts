/** The standard setup, and the changes that are only safe together with others, whether or not a run shows it. */
import type { PreventionKind } from './preventions.ts';

/** What is tried against the failure of a node or a link, in the order in which a patch has it. */
export const setupParts = [
  'consumer_prefetch',
  'odd_nodes',
  'health_checks',
  'quorum_queues',
  'safe_dead_lettering',
  'republishing',
  'publisher_timeout',
  'manual_acks',
  'stored_offset',
  'every_address',
  'heartbeat',
  'consumer_timeout',
] as const;
export type SetupPart = (typeof setupParts)[number];

export const companions: Readonly<Partial<Record<SetupPart, readonly SetupPart[]>>> = {
  // Quorum queues refuse a global prefetch.
  quorum_queues: ['consumer_prefetch'],
  // Every message of a delay queue is dead-lettered, and by default is lost if its target has no leader just then.
  safe_dead_lettering: ['quorum_queues'],
  // A client that reconnects has to know what its old connection has lost, and where it was in a stream.
  every_address: ['republishing', 'stored_offset'],
  odd_nodes: ['quorum_queues', 'safe_dead_lettering', 'every_address'],
  // Giving up on a node only helps a client that has another.
  publisher_timeout: ['every_address'],
  consumer_timeout: ['every_address'],
};

/**
 * A run starts from nothing, but a real cluster has a past. These preventions only reach what is created after them, so
 * each comes with the one that covers what exists already, if the hazard names it.
 */
export const transitionalCompanions: Readonly<Partial<Record<PreventionKind, PreventionKind>>> = {
  quorum_sessions: 'retry_when_refused',
};
