/**
 * A simulated cluster for `live`: the caller advances its clock, connects real clients to its nodes, acts as an
 * operator and follows what happens. The kernel, the journal, the network and the Erlang processes stay hidden: all
 * answers are plain data, reading does not change the run, and the same inputs at the same moments give the same run.
 */

// The cluster
export type { Downtime } from '../adapters/broker/recent-history.ts';
export {
  type ClusterStarter,
  type Replayer,
  type BrokerCluster,
  startCluster,
} from '../adapters/broker/broker-cluster.ts';
export type { SimulatedNode } from '../adapters/broker/simulated-node.ts';

// Connections
export type { ClientRecorder } from '../adapters/broker/client-recorder.ts';
export type { ConnectionListener, NodeConnection } from '../adapters/broker/node-connection.ts';
export type { DialFailure } from '../../model/world/network/dial.ts';

// The packets of MQTT, without bytes, and with routing keys instead of topics
export {
  grantQos,
  type MqttConnect,
  type MqttDelivery,
  type MqttPuback,
  type MqttReason,
  type MqttSubscription,
  type MqttViolation,
  nameSessionQueue,
  type PacketFromMqttClient,
  type PacketFromMqttServer,
  type Qos,
  toTopic,
  toTopicKey,
} from '../../model/world/rabbitmq/protocols/mqtt/packets.ts';
export { MQTT_PORT } from '../adapters/broker/node-connection.ts';

// Questions and orders of an operator
export type {
  AnsweredWith,
  AnswerTo,
  GivenTo,
  ManagementQuery,
  NodeQuestion,
} from '../adapters/broker/queries.ts';
export { readParameterValue } from '../../model/world/rabbitmq/node/links/parameter-values.ts';
export { isComponent } from '../../model/world/rabbitmq/node/links/parameters.ts';

// Their answers
export type { ListedQueue } from '../adapters/broker/queries.ts';
export type { PermissionSpec } from '../../model/world/rabbitmq/broker/access/access.ts';
export type { TrafficEvent } from '../adapters/broker/events.ts';
export type { BindingRecord } from '../../model/world/rabbitmq/broker/routing/binding.ts';
export type { ExchangeRecord } from '../../model/world/rabbitmq/broker/routing/exchange.ts';
export type { TopicPermissionSpec } from '../../model/world/rabbitmq/broker/access/topic-access.ts';
export type { UserSpec } from '../../model/world/rabbitmq/broker/access/users.ts';
export type { ClusterStatus, Refusal } from '../../model/world/rabbitmq/node/node-commands.ts';

// Statistics
export type { ChannelSnapshot, ConnectionSnapshot } from '../adapters/broker/node-statistics.ts';
export type { DeliveryCounts, ExchangeCounts } from '../../model/world/rabbitmq/broker/counters.ts';
