/**
 * Selects the parts of a node by the features of its version. No part asks for its version: where two versions differ,
 * they have different parts, or the same part with other options.
 */
import type { QueueType } from '../broker/queue-type.ts';
import { createClassicQueueType } from '../queues/classic/classic-queue-type.ts';
import { createMirroring } from '../queues/mirrored/create-mirroring.ts';
import { getQuorumParts } from '../queues/quorum/quorum-parts.ts';
import { createQuorumQueueType } from '../queues/quorum/quorum-queue-type.ts';
import { createStreamQueueType } from '../queues/stream/stream-queue-type.ts';
import type { RaftSafety } from '../../world/raft/raft-safety.ts';
import { KHEPRI, knows } from '../../catalog/versions/feature-flags.ts';
import type { Version } from '../../catalog/versions/versions.ts';
import { createKhepriStores, KhepriStore } from './khepri/khepri-store.ts';
import { KhepriMembership } from './khepri/membership.ts';
import type {
  CommandOrigin,
  CreateStore,
  MemberNode,
  MembershipCommands,
  MetadataStore,
} from './metadata-store.ts';
import { MnesiaMembership } from './mnesia/membership.ts';
import { MnesiaStore } from './mnesia/mnesia-store.ts';
import { MovingStore, createMovingStores } from './moving-store.ts';
import type { ProtocolName } from '../../world/records/protocols.ts';
import type { Protocol } from '../broker/connections/protocol.ts';
import { AMQP_10 } from '../protocols/amqp10/amqp10.ts';
import { createMqtt } from '../protocols/mqtt/mqtt.ts';
import { STOMP } from '../protocols/stomp/connection.ts';

/** Creates the metadata stores for all nodes of an experiment. Called once per experiment. */
export function createStoreFactory(store: Version['metadataStore'], safety: RaftSafety): CreateStore {
  if (store === 'khepri') return createKhepriStores(safety);
  const createMoving = createMovingStores(safety);
  return (settings, node) =>
    settings.mayUpgrade || knows(settings.version, KHEPRI)
      ? createMoving(settings, node)
      : new MnesiaStore(settings);
}

/** The commands that change the members of a cluster, for the present metadata store of a node. */
export function createMembershipCommands(
  store: MetadataStore,
  node: MemberNode,
  by: CommandOrigin,
): MembershipCommands {
  const present = store instanceof MovingStore ? store.store : store;
  return present instanceof KhepriStore
    ? new KhepriMembership(node, present, by)
    : new MnesiaMembership(node, present as MnesiaStore, by);
}

/** Creates the queue types for one run of a node's application. */
export function createQueueTypes(version: Version, safety: RaftSafety): readonly QueueType[] {
  const { mirrorsQueues } = version;
  return [
    createClassicQueueType(mirrorsQueues ? createMirroring() : null),
    createQuorumQueueType(safety, getQuorumParts(version)),
    createStreamQueueType(safety),
  ];
}

/** Creates the protocols that clients use besides AMQP 0-9-1, for one run of a node's application. */
export function createProtocols(used: ReadonlySet<ProtocolName>): readonly Protocol[] {
  return [
    ...(used.has('mqtt') || used.has('mqtt5') ? [createMqtt()] : []),
    ...(used.has('stomp') ? [STOMP] : []),
    ...(used.has('amqp10') ? [AMQP_10] : []),
  ];
}
