/**
 * A loaded scenario, with the type that the library publishes, and questions about it. It hides how kinds of workload
 * become clients, and how defaults are derived. Ask what a workload does (`isPublisher`), so that new kinds work too.
 */

// The scenario
export { computeStepEndUs } from '../scenario/chaos/step-length.ts';
export type {
  BrokerConfig,
  ChaosRow,
  Duration,
  FieldTable,
  FieldValue,
  LinkProperties,
  NodePair,
  NodeSpec,
  Policy,
  Proxy,
  Queue,
  Scenario,
  StaticShovel,
  Workload,
  WorkloadIdentity,
} from '../scenario/model.ts';
export type { ClientSpec } from '../scenario/workload-model.ts';

// Workloads
export {
  findTemporaryQueues,
  getWorkloadClients,
  getWorkloadQueues,
  listDeclaredTargets,
} from '../scenario/workload-clients.ts';
export {
  computeLongestWorkUs,
  describeRole,
  hasUnconfirmedCopies,
  isFinalConsumer,
  isForwarder,
  isFireAndForget,
  isOriginator,
  isPublisher,
  isReceiver,
  isSubscriber,
  listOwnObjects,
  listPossibleHeaders,
} from '../scenario/workload-roles.ts';
export { isMqtt } from '../../model/world/records/protocols.ts';
export { PROTOCOL_PORTS, type ProtocolName } from '../../model/world/records/protocols.ts';
export { enableMqtt, requireAmqp091, usesMqtt } from '../scenario/protocol-support.ts';
export {
  listDelayedExchanges,
  listExchangeUsers,
  refuseDelayedExchanges,
  refuseDelayedMessages,
} from '../scenario/delayed-exchanges.ts';
export { hasProtocolKey } from '../scenario/protocol-keys.ts';
export {
  predictHeartbeatIntervalUs,
  predictHeartbeatRhythm,
  predictHeartbeatSeconds,
  predictLongestSilenceUs,
} from '../scenario/predictions/clients.ts';
export { findShortIdleLimitUs } from '../scenario/build/proxy-options.ts';
export { createTargetFinder } from '../scenario/predictions/routes.ts';

// Clusters, nodes and topology
export { createLinkLookup } from '../engine/run/topology.ts';
export { findTicktimeUs } from '../scenario/ticktimes.ts';
export {
  chooseDeclaringNode,
  findClusterKey,
  listClusters,
  type ScenarioCluster,
} from '../scenario/clusters.ts';
export { collectDeclarations, createHostClusterLookup, declaresQueueType } from '../scenario/declared.ts';
export { chooseMetadataStore } from '../scenario/predictions/metadata-store.ts';
export { computeNodeSizes, getWalSizeKey, getPagingRatio } from '../scenario/predictions/node-sizes.ts';
export { toShortNodeName } from '../scenario/values/values.ts';
export { BindingGraph, type GraphBinding } from '../scenario/queries/binding-graph.ts';
export { ScenarioQueueSettings } from '../scenario/queries/queue-settings.ts';

// Steps, and the end of a run
export { listRoles } from '../scenario/chaos/action-nodes.ts';
export { listWrittenRows } from '../scenario/chaos/repeats.ts';
export { computeScheduledEndUs, fixEnd } from '../engine/run/schedule.ts';
export { computePlannedEndUs } from '../scenario/queries/planned-size.ts';
export { countMostReplicas } from '../scenario/predictions/zone-placement.ts';
export { listZones } from '../scenario/zones.ts';
