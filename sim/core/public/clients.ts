/**
 * The model's clients and chaos without its broker, for `conform` only: it runs them against real brokers. Both sides
 * of a comparison then share one workload.
 */

// Faults on a real cluster
export { Chaos } from '../engine/run/chaos.ts';
export {
  type ChaosTarget,
  type CommandLine,
  type DirectedLink,
  FaultsInForce,
  type Lasting,
  type Step,
  type TargetHost,
  type TargetLinks,
  type TargetNode,
} from '../scenario/chaos/target.ts';

// Workloads
export { declareByClients } from '../engine/run/declarations.ts';
export { drainClusters } from '../engine/run/drain-clusters.ts';
export { createClusterLookup } from '../engine/run/link-settings.ts';
export { createLinkLookup } from '../engine/run/topology.ts';
export { makeClients } from '../engine/run/workloads.ts';
export { type Client, findClients } from '../../model/world/clients/client.ts';
export { askOnce } from '../../model/world/clients/one-shot.ts';

// A network of their own
export { Internet } from '../../model/world/network/dial.ts';
export { type LinkParameters, Network, PERFECT_LINK } from '../../model/world/network/network.ts';

// AMQP
export type { AmqpCall } from '../../model/world/rabbitmq/broker/amqp/amqp-call.ts';

// Connections
export type {
  ClientConnection,
  ClientContext,
  ConnectionOptions,
  ConnectionOwner,
} from '../../model/world/clients/amqp-connection.ts';
export type { ClientMessage, WorkloadEvent } from '../adapters/events/workload-events.ts';
