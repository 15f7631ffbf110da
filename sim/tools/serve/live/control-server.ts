/**
 * The HTTP server for controlling a live cluster, from its page or with `watership break`. `GET /TOKEN/` returns the
 * page, `GET /TOKEN/state` returns the state that the page shows, and `POST /TOKEN/step` takes a step, written like a
 * row of `chaos`. Requests without the right token are refused.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { ScenarioError } from '../../../scenario/problem.ts';
import type { FieldValue } from '../../../scenario/model.ts';
import type { LiveCluster } from '../live-cluster.ts';
import { listen } from '../ports.ts';
import { readBody, isFromHere, send } from './http.ts';
import { LiveWatch } from './live-watch.ts';

const BODY_MAX_BYTES = 100_000;
const TOKEN_BYTES = 16;

export class ControlServer {
  private constructor(
    private readonly server: Server,
    /** The address of the page: `http://127.0.0.1:40001/TOKEN/`. */
    readonly url: string,
  ) {}

  /** Starts the server on a free port. `page` is the HTML of the page. */
  static async open(cluster: LiveCluster, page: string): Promise<ControlServer> {
    const token = randomBytes(TOKEN_BYTES).toString('base64url');
    const watch = new LiveWatch(cluster);
    const server = createServer((request, response) => {
      answer({ cluster, watch, page, token }, request, response).catch((error: unknown) =>
        send(response, 500, { error: String(error) }),
      );
    });
    const port = await listen(server, '127.0.0.1', 0);
    return new ControlServer(server, `http://127.0.0.1:${port}/${token}/`);
  }

  close(): void {
    this.server.close();
    this.server.closeAllConnections();
  }
}

interface ControlContext {
  readonly cluster: LiveCluster;
  readonly watch: LiveWatch;
  readonly page: string;
  readonly token: string;
}

async function answer(
  { cluster, watch, page, token }: ControlContext,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const [, given = '', ...rest] = (request.url ?? '/').split('?')[0]!.split('/');
  const path = rest.join('/');
  if (!isFromHere(request))
    return send(response, 403, { error: 'only local requests and this cluster’s own page are allowed' });
  if (!isSame(given, token)) return send(response, 404, { error: 'not found' });
  const route = `${request.method} ${path}`;
  if (route === 'GET ') {
    response.setHeader('Content-Type', 'text/html; charset=utf-8');
    response.setHeader('X-Frame-Options', 'DENY');
    response.end(page);
    return undefined;
  }
  if (route === 'GET state') return send(response, 200, watch.now());
  if (route !== 'POST step') return send(response, 404, { error: 'not found' });
  const body = await readBody(request, BODY_MAX_BYTES);
  if (body === null) return send(response, 413, { error: 'the request body is too large' });
  return takeStep(cluster, body, response);
}

function takeStep(cluster: LiveCluster, body: string, response: ServerResponse): void {
  let step: unknown;
  try {
    step = JSON.parse(body);
  } catch {
    return send(response, 400, { error: 'a step must be a JSON object' });
  }
  if (typeof step !== 'object' || step === null || Array.isArray(step))
    return send(response, 400, { error: 'a step must be a JSON object' });
  try {
    cluster.step(step as { readonly [key: string]: FieldValue });
    return send(response, 200, { time_s: cluster.nowUs / 1_000_000 });
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const messages = error.problems.map(({ message, hint }) =>
      hint === undefined ? message : `${message}: ${hint}`,
    );
    return send(response, 400, { error: messages.join('; ') });
  }
}

function isSame(given: string, token: string): boolean {
  const a = Buffer.from(given);
  const b = Buffer.from(token);
  return a.length === b.length && timingSafeEqual(a, b);
}
