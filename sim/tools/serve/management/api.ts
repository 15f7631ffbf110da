/** RabbitMQ's HTTP API of one node: finds the route of a request, and checks the user's tags. */
import { lacksPage } from '../../../catalog/versions/probe-effects.ts';
import type { LiveCluster } from '../live-cluster.ts';
import { accessRoutes } from './access-routes.ts';
import { type HttpResponse, badRequest, notAllowed, notAuthorised, notFound, Refused } from './answers.ts';
import { clusterRoutes } from './cluster-routes.ts';
import { healthRoutes } from './health-routes.ts';
import { NodeQuestions, NodeRefusal } from './node-questions.ts';
import { AmqpRefusal } from './plugin-client.ts';
import { policyRoutes } from './policy-routes.ts';
import { type ApiRequest, Asked, type Listeners } from './request.ts';
import type { RequiredTag, HttpRoute } from './routes.ts';
import { topologyRoutes } from './topology-routes.ts';

const routes: readonly HttpRoute[] = [
  ...clusterRoutes,
  ...topologyRoutes,
  ...accessRoutes,
  ...policyRoutes,
  ...healthRoutes,
];

/** The tags of users who may use the API at all. */
const ANY_TAG = ['management', 'policymaker', 'monitoring'];

const refusals: Readonly<Record<RequiredTag, string>> = {
  management: 'Not management user',
  monitoring: 'Not monitor user',
  policymaker: 'User not authorised to access object',
  administrator: 'Not administrator user',
};

/** The node's answer to a request. Rejects only if there is a defect in the simulator. */
export async function answerRequest(
  cluster: LiveCluster,
  node: string,
  request: ApiRequest,
  listeners: Listeners,
): Promise<HttpResponse> {
  const path = splitPath(request.path);
  if (path === null) return badRequest('the path is not correctly URL-encoded');
  try {
    const questions = new NodeQuestions(cluster, node);
    const user = (await questions.ask('users', '/')).find(({ name }) => name === request.login.user);
    if (user === undefined) return notAuthorised('Login failed');
    const askedWith = (words: Asked['words']): Asked =>
      new Asked(cluster, node, request, user, words, listeners);
    if (!askedWith({}).is(...ANY_TAG)) return notAuthorised(refusals.management);
    const matching = routes.flatMap((route) => {
      const words = matchPath(route[1].split('/'), path);
      return words === null ? [] : [{ route, words }];
    });
    if (matching.length === 0 || lacksPage(`/api/${path.join('/')}`, cluster.broker.node(node).release))
      return notFound;
    const found = matching.find(
      ({ route: [method] }) => method === request.method || (request.method === 'HEAD' && method === 'GET'),
    );
    if (found === undefined) return notAllowed;
    const { route, words } = found;
    return await handleIfAuthorised(askedWith(words), route);
  } catch (error) {
    return toErrorResponse(error);
  }
}

/** The tags that admit a user to a route. Administrators are always admitted. */
function listAdmittedTags(needs: HttpRoute[2]): readonly string[] {
  if (needs === 'management') return ANY_TAG;
  return needs === 'administrator' ? [] : [needs];
}

/** Calls the handler if the user has the tags, and a permission in the virtual host of the path. */
async function handleIfAuthorised(
  asked: Asked,
  [method, , needs, handler]: HttpRoute,
): Promise<HttpResponse> {
  if (!asked.is(...listAdmittedTags(needs))) return notAuthorised(refusals[needs]);
  const { vhost } = asked.words;
  if (vhost !== undefined && needs !== 'administrator' && !(await asked.visibleVhosts()).includes(vhost)) {
    if (!(await asked.questions.vhosts()).includes(vhost)) return method === 'GET' ? notFound : unknownVhost;
    return notAuthorised('User not authorised to access virtual host');
  }
  return handler(asked);
}

const unknownVhost: HttpResponse = { status: 404, body: { error: 'not_found', reason: 'vhost_not_found' } };

/** The answer to a request that has failed. */
function toErrorResponse(error: unknown): HttpResponse {
  if (error instanceof Refused) return error.answer;
  if (error instanceof AmqpRefusal) {
    if (error.code === 403) return notAuthorised('Access refused.');
    if (error.code === 404) return { status: 404, body: { error: 'not_found', reason: error.explanation } };
    return badRequest(error.explanation);
  }
  if (!(error instanceof NodeRefusal)) throw error;
  if (error.reason === 'nodedown' || error.reason === 'metadata_timeout')
    return { status: 503, body: { error: 'Service Unavailable', reason: error.message } };
  return badRequest(error.message);
}

/** The words of a path after `/api`, such as `/api/queues/%2F`. Null if a word is not well encoded. */
function splitPath(path: string): readonly string[] | null {
  const [plain = ''] = path.split('?');
  try {
    return plain
      .replace(/^\/api\/?/, '')
      .split('/')
      .filter((word) => word !== '')
      .map(decodeURIComponent);
  } catch {
    return null;
  }
}

/** The words of a path that fits the pattern, by name. Null if it does not fit. */
function matchPath(pattern: readonly string[], path: readonly string[]): Record<string, string> | null {
  if (path.length > pattern.length) return null;
  const words: Record<string, string> = {};
  for (const [index, part] of pattern.entries()) {
    const word = path[index];
    const [, name, isOptional] = /^:(\w+)(\?)?$/.exec(part) ?? [];
    if (word === undefined ? isOptional === undefined : name === undefined && word !== part) return null;
    if (name !== undefined && word !== undefined) words[name] = word;
  }
  return words;
}
