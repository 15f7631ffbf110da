/**
 * The ports for Prometheus: each node answers `/metrics` while it runs, like RabbitMQ's plugin `rabbitmq_prometheus`.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { formatPrometheusText, openMetricsText } from '../../../engine/metrics/text.ts';
import { HttpPorts } from '../http-ports.ts';
import type { LiveCluster } from '../live-cluster.ts';
import { isFromHere } from '../live/http.ts';
import { parseRequest } from './request.ts';

/** Distance between the port for Prometheus and the port of its node: 15692 and 5672. */
export const METRICS_DISTANCE = 10_020;

const TEXT = 'text/plain; version=0.0.4; charset=utf-8';
const OPEN_METRICS = 'application/openmetrics-text; version=1.0.0; charset=utf-8';

interface MetricsPortOptions {
  readonly host: string;
  /** The port of the first node; the others follow. 0 means free ports. */
  readonly firstPort: number;
  /** True if other machines may connect. They may know this machine by any name. */
  readonly isPublic: boolean;
}

/** Opens a port for each node. Null if a port is taken. */
export function openMetrics(
  cluster: LiveCluster,
  { host, firstPort, isPublic }: MetricsPortOptions,
): Promise<HttpPorts | null> {
  return HttpPorts.open(cluster, host, firstPort, ({ node }, request, response) => {
    if (isPublic || isFromHere(request)) answer(cluster, node, request, response);
    else say(response, 403, 'cross-origin requests are not allowed');
  });
}

function answer(
  cluster: LiveCluster,
  node: string,
  { method, url = '/', headers, socket }: IncomingMessage,
  response: ServerResponse,
): void {
  const target = cluster.broker.node(node);
  if (target.portState === 'closed') return void socket.destroy();
  const asked = parseRequest(url, target.version);
  if (method !== 'GET') return say(response, 405, 'only GET is supported');
  if ('status' in asked) return say(response, asked.status, asked.text);
  const samples = target.scrape({ ...asked, clusterName: cluster.clusterNameOn(node) });
  // A node that is frozen or has no power gives no answer. The client waits until its own time-out.
  if (samples === null) return;
  if (headers.accept?.includes('application/openmetrics-text') === true)
    say(response, 200, `${openMetricsText(samples)}# EOF\n`, OPEN_METRICS);
  else say(response, 200, formatPrometheusText(samples), TEXT);
}

function say(
  response: ServerResponse,
  status: number,
  text: string,
  type = 'text/plain; charset=utf-8',
): void {
  response.writeHead(status, { 'Content-Type': type });
  response.end(status === 200 ? text : `${text}\n`);
}
