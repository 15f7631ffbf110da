/** Health checks, for load balancers and monitoring. */
import { usesMqtt } from '../../../scenario/protocol-support.ts';
import { type HttpResponse, badRequest, notFound, ok } from './answers.ts';
import type { RouteHandler, HttpRoute } from './routes.ts';

function healthy(details: object = {}): HttpResponse {
  return ok({ status: 'ok', ...details });
}

function unhealthy(reason: string, details: object = {}): HttpResponse {
  return { status: 503, body: { status: 'failed', reason, ...details } };
}

const checkAliveness: RouteHandler = async ({ questions, words }) =>
  (await questions.vhosts()).includes(words['vhost']!) ? healthy() : notFound;

const checkAlarms =
  (isLocal: boolean): RouteHandler =>
  async ({ questions }) => {
    const { alarms: all } = await questions.status();
    const own = isLocal ? all.filter(({ node }) => node === questions.node) : all;
    if (own.length === 0) return healthy();
    const rows = own.map(({ node, resource }) => ({ node: `rabbit@${node}`, resource }));
    return unhealthy('There are alarms in effect in the cluster', { alarms: rows });
  };

/** A check that passes if the node answers. */
const checkResponsive: RouteHandler = async ({ questions }) => {
  await questions.vhosts();
  return healthy();
};

const checkQuorumCritical: RouteHandler = async ({ questions }) => {
  const queuesOfNode = await questions.list('queues', await questions.vhosts());
  const critical = queuesOfNode.filter(
    ({ quorum }) =>
      quorum !== undefined &&
      quorum.members.length > 1 &&
      quorum.online.includes(questions.node) &&
      quorum.online.length - 1 <= quorum.members.length / 2,
  );
  if (critical.length === 0) return healthy();
  return unhealthy('There are quorum queues that would lose their quorum if the target node is shut down', {
    queues: critical.map(({ name, vhost }) => ({ name, virtual_host: vhost, type: 'quorum' })),
  });
};

/** RabbitMQ counts the members of the cluster, whether they run or not (KB-44). */
const checkClusterSize: RouteHandler = async ({ cluster, questions }) => {
  const target = cluster.scenario.statefulSet?.template.targetClusterSizeHint ?? 1;
  const { discNodes, ramNodes, runningNodes } = await questions.status();
  if (discNodes.length + ramNodes.length >= target) return healthy();
  const online = runningNodes.length;
  return unhealthy(`target cluster size not reached: ${online} of ${target} nodes are online`, {
    online,
    target,
  });
};

const PROTOCOLS: ReadonlyMap<string, readonly string[]> = new Map([
  ['amqp', ['amqp', 'amqp091', 'amqp0.9.1', 'amqp0-9-1', 'amqp/ssl', 'amqps']],
  ['http', ['http']],
  ['clustering', ['clustering']],
]);
const MQTT_LISTENER = ['mqtt', ['mqtt', 'mqtt3.1', 'mqtt3.1.1', 'mqtt/ssl', 'mqtts']] as const;

const checkProtocolListener: RouteHandler = (asked) => {
  const protocol = asked.word('protocol');
  const wanted =
    asked.cluster.broker.node(asked.node).version.toolWords === 4 ? protocol.split(',') : [protocol];
  const listeners = new Map([...PROTOCOLS, ...(usesMqtt(asked.cluster.scenario) ? [MQTT_LISTENER] : [])]);
  const known = [...listeners.values()].flat();
  const missing = wanted.filter((each) => !known.includes(each.trim().toLowerCase()));
  if (missing.length === 0) return healthy({ protocol });
  return unhealthy('No active listener', { missing: protocol, protocols: [...listeners.keys()] });
};

/** RabbitMQ's port in a scenario, which is also the port of clients if nothing else was chosen. */
const USUAL_PORT = 5_672;

const checkPortListener: RouteHandler = (asked) => {
  const port = Number(asked.word('port'));
  if (!Number.isInteger(port)) return badRequest('Invalid port');
  const { amqp, http } = asked.listeners;
  const ports = [...amqp, ...http].filter(({ node }) => node === asked.node).map((each) => each.port);
  if ([USUAL_PORT, ...ports].includes(port)) return healthy({ port });
  return unhealthy('No active listener', { missing: port, ports });
};

export const healthRoutes: readonly HttpRoute[] = [
  ['GET', 'aliveness-test/:vhost', 'management', checkAliveness],
  ['GET', 'healthchecks/node/:node?', 'management', checkAlarms(false)],
  ['GET', 'health/checks/alarms', 'management', checkAlarms(false)],
  ['GET', 'health/checks/local-alarms', 'management', checkAlarms(true)],
  ['GET', 'health/checks/virtual-hosts', 'management', checkResponsive],
  ['GET', 'health/checks/node-is-quorum-critical', 'management', checkQuorumCritical],
  ['GET', 'health/checks/node-is-mirror-sync-critical', 'management', checkResponsive],
  ['GET', 'health/checks/certificate-expiration/:within/:unit', 'management', checkResponsive],
  ['GET', 'health/checks/protocol-listener/:protocol', 'management', checkProtocolListener],
  ['GET', 'health/checks/port-listener/:port', 'management', checkPortListener],
  ['GET', 'health/checks/reached-target-cluster-size', 'management', checkClusterSize],
  ['GET', 'health/checks/ready-to-serve-clients', 'management', checkResponsive],
  ['GET', 'health/checks/is-in-service', 'management', checkResponsive],
  ['GET', 'health/checks/below-node-connection-limit', 'management', checkResponsive],
  ['GET', 'health/checks/metadata-store/initialized', 'management', checkResponsive],
  ['GET', 'health/checks/metadata-store/initialized/with-data', 'management', checkResponsive],
];
