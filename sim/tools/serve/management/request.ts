/** A request to the HTTP API with all that its handler needs: the path, the body, the user, and the node. */
import type { UserSpec } from '../../../rabbitmq/broker/access/users.ts';
import { compilePattern, PatternError } from '../../../rabbitmq/broker/amqp/pattern.ts';
import type { FieldTable } from '../../../scenario/model.ts';
import type { ClientGateway } from '../gateway/client-gateway.ts';
import type { Login } from '../gateway/handshake.ts';
import type { LiveCluster } from '../live-cluster.ts';
import type { NodePort } from '../ports.ts';
import { type HttpResponse, badRequest, notFound, Refused } from './answers.ts';
import { respondWithList, respondWithRow } from './listing.ts';
import { NodeQuestions } from './node-questions.ts';
import { PluginClient } from './plugin-client.ts';
import type { ApiObject } from './rows.ts';
import type { StatisticsReading } from './statistics.ts';

export interface ApiRequest {
  readonly method: string;
  /** The address of the request, such as `/api/queues/%2F/orders?columns=name`. */
  readonly path: string;
  readonly login: Login;
  readonly body: string;
  /** The header `X-Reason`: the reason for closing a connection. */
  readonly reason?: string;
}

/** The ports of the node, as clients find them. */
export interface Listeners {
  readonly amqp: readonly NodePort[];
  readonly http: readonly NodePort[];
}

export class Asked {
  readonly questions: NodeQuestions;
  readonly query: URLSearchParams;
  private statistics: StatisticsReading | undefined;

  constructor(
    readonly cluster: LiveCluster,
    readonly node: string,
    readonly request: ApiRequest,
    readonly user: UserSpec,
    /** The words of the path, by their names in the route. */
    readonly words: Readonly<Record<string, string>>,
    readonly listeners: Listeners,
  ) {
    this.questions = new NodeQuestions(cluster, node);
    this.query = new URLSearchParams(request.path.split('?')[1] ?? '');
  }

  get reading(): StatisticsReading {
    this.statistics ??= this.cluster.statistics.read();
    return this.statistics;
  }

  /** A word that the route has. */
  word(name: string): string {
    return this.words[name]!;
  }

  is(...tags: readonly string[]): boolean {
    return this.user.tags.some((tag) => tag === 'administrator' || tags.includes(tag));
  }

  /** The virtual host in the path, or all that the user may see. */
  async vhosts(): Promise<readonly string[]> {
    const { vhost } = this.words;
    return vhost === undefined ? this.visibleVhosts() : [vhost];
  }

  /** The virtual hosts in which the user has a permission. An administrator sees all. */
  async visibleVhosts(): Promise<readonly string[]> {
    const all = await this.questions.vhosts();
    if (this.is()) return all;
    const permissions = await this.questions.list('permissions', all);
    return all.filter((vhost) =>
      permissions.some((permission) => permission.vhost === vhost && permission.user === this.user.name),
    );
  }

  /** The connections of real clients that the user may see: all for monitoring, otherwise the user's own. */
  connections(): readonly ClientGateway[] {
    return this.cluster
      .clientConnections()
      .filter(({ user }) => user !== '' && (this.is('monitoring') || user === this.user.name));
  }

  /** All rows, or the row whose name is a word of the path. */
  rows(word: string, rows: readonly ApiObject[]): HttpResponse {
    const wanted = this.words[word];
    if (wanted === undefined) return respondWithList(rows, this.query);
    const found = rows.find((row) => row['name'] === wanted);
    return found === undefined ? notFound : respondWithRow(found, this.query);
  }

  /** Sends AMQP methods as the user. Throws AmqpRefusal and NodeRefusal. */
  amqp<Result>(work: (client: PluginClient) => Promise<Result>): Promise<Result> {
    const { cluster, node, request } = this;
    return PluginClient.use(cluster, { node, login: request.login, vhost: this.word('vhost') }, work);
  }

  /** The body, which is a JSON object. An empty body is an empty object. Throws Refused if one of `keys` is missing. */
  body(...keys: readonly string[]): Body {
    let value: unknown;
    try {
      value = JSON.parse(this.request.body === '' ? '{}' : this.request.body);
    } catch {}
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      throw new Refused(badRequest('not_json'));
    const missing = keys.filter((key) => !Object.hasOwn(value, key));
    if (missing.length > 0)
      throw new Refused(badRequest(`[${missing.map((key) => `{key_missing,${key}}`).join(',')}]`));
    return new Body(value as FieldTable);
  }
}

/** A JSON object from a client. Its methods throw Refused if a value has another type. */
export class Body {
  constructor(readonly values: FieldTable) {}

  has(key: string): boolean {
    return Object.hasOwn(this.values, key);
  }

  text(key: string, otherwise = ''): string {
    const value = this.values[key] ?? otherwise;
    return typeof value === 'string' ? value : this.refuse(key, 'a string');
  }

  /** True or false. Some clients write them as texts. */
  flag(key: string): boolean {
    const value = this.values[key] ?? false;
    if (value === true || value === 'true') return true;
    return value === false || value === 'false' || value === '' ? false : this.refuse(key, 'a boolean');
  }

  number(key: string, otherwise = 0): number {
    const value = this.values[key] ?? otherwise;
    return typeof value === 'number' ? value : this.refuse(key, 'a number');
  }

  /** A number that some clients write as a text, as `rabbitmqadmin` does with `count`. */
  count(key: string, otherwise = 0): number {
    const value = this.values[key];
    return typeof value === 'string' && /^\d+$/.test(value) ? Number(value) : this.number(key, otherwise);
  }

  table(key: string): FieldTable {
    const value = this.values[key] ?? {};
    // PHP writes an empty table as an empty list.
    if (Array.isArray(value) && value.length === 0) return {};
    return typeof value === 'object' && !Array.isArray(value)
      ? (value as FieldTable)
      : this.refuse(key, 'an object');
  }

  /** A regular expression for the names of queues and exchanges. */
  pattern(key: string): string {
    const text = this.text(key);
    try {
      compilePattern(text);
      return text;
    } catch (error) {
      if (!(error instanceof PatternError)) throw error;
      throw new Refused(badRequest(`invalid regular expression for ${key}: ${error.message}`));
    }
  }

  private refuse(key: string, what: string): never {
    throw new Refused(
      badRequest(`${key} should be ${what}, actually was ${JSON.stringify(this.values[key])}`),
    );
  }
}
