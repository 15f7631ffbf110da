/** What other features may import: RabbitMQ's configuration files. */
export { formatAdvancedConfig } from './broker-config.ts';
export { toOperatorParameter, toVhostRow } from './definitions.ts';
export { chooseDialect } from './dialects.ts';
