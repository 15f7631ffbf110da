/** The HTTP ports of the nodes. A port answers while its node runs, like RabbitMQ's management plugin. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Login } from '../gateway/handshake.ts';
import { HttpPorts } from '../http-ports.ts';
import type { LiveCluster } from '../live-cluster.ts';
import { readBody, isFromHere, send } from '../live/http.ts';
import type { NodePort } from '../ports.ts';
import { answerRequest } from './api.ts';
import type { Listeners } from './request.ts';

/** The largest body of a request, as in RabbitMQ. */
const BODY_MAX_BYTES = 20_000_000;

/** Opens a port for each node, from `firstPort` on (0: free ports). Null if a port is taken. */
export function openManagement(
  cluster: LiveCluster,
  host: string,
  firstPort: number,
  amqp: readonly NodePort[] = [],
): Promise<HttpPorts | null> {
  return HttpPorts.open(cluster, host, firstPort, ({ node, ports: http }, request, response) => {
    // An error of our own costs this request its answer, not the cluster its life.
    answer({ cluster, node, listeners: { amqp, http } }, request, response).catch((error: unknown) => {
      if (response.headersSent) response.destroy();
      else send(response, 500, { error: 'Internal Server Error', reason: String(error) });
    });
  });
}

interface ManagementContext {
  readonly cluster: LiveCluster;
  readonly node: string;
  readonly listeners: Listeners;
}

async function answer(
  { cluster, node, listeners }: ManagementContext,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  // If a node does not run, its plugin does not run either. If a node is silent, the client waits until its own
  // time-out.
  const state = cluster.broker.node(node).portState;
  if (state === 'silent') return void request.resume();
  if (state === 'closed') {
    request.socket.destroy();
    return;
  }
  const body = await readBody(request, BODY_MAX_BYTES);
  const login = parseLogin(request.headers.authorization);
  if (!isFromHere(request))
    send(response, 403, { error: 'forbidden', reason: 'cross-origin requests are not allowed' });
  else if (body === null) send(response, 413, { error: 'bad_request', reason: 'the body is too large' });
  else if (login === null || !cluster.accepts(login)) {
    response.setHeader('WWW-Authenticate', 'Basic realm="RabbitMQ Management"');
    send(response, 401, { error: 'not_authorized', reason: 'Login failed' });
  } else {
    const reason = request.headers['x-reason'];
    const asked = {
      method: request.method ?? 'GET',
      path: request.url ?? '/',
      login,
      body,
      ...(typeof reason === 'string' && { reason }),
    };
    const found = await answerRequest(cluster, node, asked, listeners);
    if (found.location !== undefined) response.setHeader('Location', found.location);
    send(response, found.status, found.body);
  }
}

/** Reads the login from a header such as `Basic Z3Vlc3Q6Z3Vlc3Q=`. Null if the header has no login. */
function parseLogin(header: string | undefined): Login | null {
  const [, encoded] = /^Basic\s+([\w+/=-]+)$/i.exec(header ?? '') ?? [];
  if (encoded === undefined) return null;
  const text = Buffer.from(encoded, 'base64').toString();
  const colon = text.indexOf(':');
  return colon < 0 ? null : { user: text.slice(0, colon), password: text.slice(colon + 1) };
}
