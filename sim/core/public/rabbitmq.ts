/**
 * RabbitMQ's rules as functions that need no running cluster: names, routing, policies and permissions. They are the
 * model's own code, so a tool that judges a real cluster agrees with a simulation of it.
 */

// Rules and hazards
export { type CitedHazard, type HazardId, isHazardId } from '../../model/catalog/rules/hazard-id.ts';
export { idPattern } from '../../model/catalog/rules/registry.ts';

// Names of queues and exchanges
export { toQueueKey } from '../../model/world/records/queue-key.ts';
export type { QueueTypeName } from '../../model/world/records/queue-types.ts';
export {
  DEFAULT_VHOST,
  formatDisplayName,
  getVhost,
  toPlainName,
  toResourceName,
} from '../../model/world/records/resource-name.ts';

// Routing
export { isModelledExchangeType } from '../../model/world/rabbitmq/broker/exchange.ts';
export { createBindingMatcher } from '../scenario/predictions/binding-matcher.ts';

// Policies, and the settings that they give a queue
export {
  createQueueInspector,
  resolveSettings,
  createQueueResolver,
} from '../scenario/predictions/effective-settings.ts';
export { compilePattern, PatternError } from '../../model/world/rabbitmq/broker/amqp/pattern.ts';
export type { PolicyRecord } from '../../model/world/rabbitmq/broker/policies.ts';

// Clients and their access
export { predictBufferedSeconds } from '../scenario/predictions/clients.ts';
export { type CompiledPermission, compilePermission } from '../scenario/predictions/permissions.ts';
export { parseAmqpUri } from '../../model/world/rabbitmq/broker/amqp/uri.ts';

// Memory
