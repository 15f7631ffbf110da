/**
 * A running simulated broker, for `live` only: it connects real clients to the model's sockets, and answers the
 * management API from its state.
 */

// The cluster and its nodes
export type { World, WorldNode } from '../engine/run/world.ts';
export type { RandomStream } from '../../model/kernel/random.ts';
export { BrokerSocket } from '../../model/world/rabbitmq/broker/broker-socket.ts';
export type {
  ClusterStatus,
  FlagRow,
  QueueInfo,
  Refusal,
} from '../../model/world/rabbitmq/node/node-commands.ts';
export type { NodeCommands } from '../../model/world/rabbitmq/node/rabbit-node-commands.ts';
export { RabbitNode } from '../../model/world/rabbitmq/node/rabbit-node.ts';

// AMQP
export { estimateWireBytes } from '../../model/world/rabbitmq/broker/amqp/methods.ts';

// Connections
export type { ClientContext } from '../../model/world/clients/amqp-connection.ts';
export { type Destination, Pid } from '../../model/world/erlang/message.ts';
export type { DialFailure, Dialling } from '../../model/world/network/dial.ts';
export type { CloseReason, TcpEnd, TcpOwner } from '../../model/world/network/tcp.ts';

// What the management API shows and changes
export type { PermissionSpec } from '../../model/world/rabbitmq/broker/access.ts';
export type { BindingRecord } from '../../model/world/rabbitmq/broker/binding.ts';
export type { Channel } from '../../model/world/rabbitmq/broker/channel.ts';
export { Connection } from '../../model/world/rabbitmq/broker/connection.ts';
export type { DeliveryCounts, ExchangeCounts } from '../../model/world/rabbitmq/broker/counters.ts';
export type { ExchangeRecord } from '../../model/world/rabbitmq/broker/exchange.ts';
export type { TopicPermissionSpec } from '../../model/world/rabbitmq/broker/topic-access.ts';
export type { UserSpec } from '../../model/world/rabbitmq/broker/users.ts';
export type { AccessLimits } from '../../model/world/rabbitmq/broker/virtual-hosts.ts';
export { readParameterValue } from '../../model/world/rabbitmq/node/links/parameter-values.ts';
export {
  isComponent,
  type ParameterKey,
  type ParameterRecord,
} from '../../model/world/rabbitmq/node/links/parameters.ts';
export { validatePolicy } from '../../model/world/rabbitmq/node/operator/policy-validation.ts';
export { runTool } from '../../model/world/rabbitmq/node/operator/run-tool.ts';
export { getTools } from '../../model/world/rabbitmq/node/operator/tools.ts';

export { Heartbeats } from '../adapters/broker/heartbeats.ts';
export { importText } from '../adapters/broker/import-definitions.ts';
export {
  type AnsweredWith,
  type AnswerTo,
  type AskedQuestion,
  askNode,
  type GivenTo,
  type ManagementQuery,
} from '../adapters/broker/queries.ts';
export { findServedAdvice } from '../adapters/broker/served-advice.ts';
