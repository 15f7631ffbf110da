/**
 * For `conform` only: runs a scenario's workloads and faults against a cluster that the caller provides, so that both
 * sides of a comparison share them. The caller supplies connections, hosts, links and a clock, and gets plain events;
 * the model's clients, their event queue and the journal stay hidden.
 */

// A session, and what its clients do
export { ClientSession } from '../adapters/clients/client-session.ts';
export type { ClientLoop, ExternalClock } from '../adapters/clients/paced-loop.ts';
export type { WorkloadEvent, ClientMessage } from '../adapters/events/workload-events.ts';

// The caller's connections
export type {
  ConnectionRequest,
  ExternalConnection,
  MessageIds,
} from '../adapters/clients/external-connections.ts';
export type { ConnectionOwner } from '../../model/world/clients/amqp-connection.ts';

// The caller's hosts and links
export {
  type ExternalCluster,
  type ExternalLinks,
  findExternalObstacle,
} from '../adapters/clients/external-target.ts';
export { createLinkLookup } from '../engine/run/topology.ts';
export type { CommandLine, DirectedLink, Lasting, Step, TargetHost } from '../scenario/chaos/target.ts';
export type { LinkParameters } from '../../model/world/network/network.ts';
