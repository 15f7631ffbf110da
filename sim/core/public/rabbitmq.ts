/**
 * What RabbitMQ makes of names, settings, definitions and clients, without a running cluster. It hides the tables of
 * keys and the broker's algorithms, which are the model's own: a tool that judges a real cluster agrees with its
 * simulation.
 */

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

// rabbitmq.conf
export { QUORUM_SIZE } from '../../model/catalog/versions/defaults.ts';
export { classifySetting } from '../scenario/queries/classify-setting.ts';
export { isBareUnit, parseInformationUnit } from '../../model/catalog/versions/settings/sizes.ts';
export { formatAdvancedTerms, formatConfLines } from '../scenario/generators/format-conf.ts';

// Definitions, and what the model covers of them
export { readExport } from '../scenario/imports/export-contents.ts';
export { isEssentialEntry } from '../scenario/imports/left-out.ts';
export { DELAY_HEADER } from '../../model/world/rabbitmq/broker/routing/delayed-exchange.ts';
export {
  DELAYED_MESSAGE,
  DELAYED_TYPE,
  isRoutingType,
} from '../../model/world/rabbitmq/broker/routing/exchange.ts';

// Routing
export { readStaticShovel } from '../../model/world/rabbitmq/node/links/shovel-definition.ts';
export { ExchangeGraph, type MissingRoute } from '../scenario/queries/binding-graph.ts';
export { createBindingMatcher } from '../scenario/predictions/binding-matcher.ts';

// Policies, and the settings that they give a queue
export {
  createQueueInspector,
  resolveSettings,
  createQueueResolver,
} from '../scenario/predictions/effective-settings.ts';
export { compilePattern, PatternError } from '../../model/world/rabbitmq/broker/amqp/pattern.ts';
export { REHEARSE_RESTART } from '../../model/catalog/rules/instructions.ts';
export { isExchangePolicyKey } from '../../model/catalog/rules/setting-purposes.ts';
export { policyKeyNames } from '../scenario/checks/arguments.ts';
export type { PolicyRecord } from '../../model/world/rabbitmq/broker/policies/policies.ts';

// Classic queues as quorum queues
export {
  findQuorumObstacle,
  listRefusedArguments,
  toQuorumArguments,
} from '../scenario/predictions/quorum-conversion.ts';

// Clients, their frameworks and their access
export { type FrameworkSettings, getFrameworkSettings } from '../scenario/frameworks/framework-settings.ts';
export { predictBufferedSeconds } from '../scenario/predictions/clients.ts';
export { type CompiledPermission, compilePermission } from '../scenario/predictions/permissions.ts';
export { parseAmqpUri } from '../../model/world/rabbitmq/broker/amqp/uri.ts';
