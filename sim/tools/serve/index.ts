/** What other features may import: a simulated cluster that real clients can connect to. */
export { runAtExit } from './at-exit.ts';
export { buildAuthorityVariables } from './authorities.ts';
export { type ClientGateway, CLOSED_BY_APPLICATION } from './gateway/client-gateway.ts';
export { identifyLibrary } from './gateway/libraries.ts';
export { LiveCluster } from './live-cluster.ts';
export { ClientWatch } from './live/client-watch.ts';
export type { ClientEvent } from './live/live-state.ts';
export { NodeQuestions } from './management/node-questions.ts';
export { PluginClient } from './management/plugin-client.ts';
export { MqttGateway } from './mqtt/gateway.ts';
export { buildMqttVariables } from './mqtt/variables.ts';
export { listen, type Ports } from './ports.ts';
export { ClientContent, type NamedProperties } from './protocol/content.ts';
export { ServedCluster } from './served-cluster.ts';
export { runOutside, startProcess } from './virtual-time/surroundings.ts';
export { NotOnVirtualTime, VirtualCluster } from './virtual-time/virtual-cluster.ts';
export { VirtualProcess } from './virtual-time/virtual-process.ts';
