/** Reads a running cluster through its management API, one request at a time: it may already be overloaded. */
import { type Data, type DataMap, isDataMap, readField } from '../../../scenario/text/document.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { quote } from '../../../text/phrases.ts';
import { formatAddress } from './address.ts';
import { type ApiOptions, get } from './api-client.ts';
import { checkMonitoringTag, isOverview, formatMonitoringHint } from './coverage.ts';
import { redactReply } from './redact.ts';
import {
  toRowKey,
  readNumber,
  readRate,
  type ReplyName,
  readRows,
  type ManagementSnapshot,
  readText,
  readVhost,
  encodeFailure,
} from './snapshot.ts';

/** RabbitMQ's maximum. */
const PAGE_SIZE = 500;
const PAGES_MAX = 400;
/** Above this many queues, the lists that RabbitMQ cannot page are requested for one virtual host at a time. */
const WHOLE_LIST_QUEUES_MAX = 2_500;
const DETAILED_EXCHANGES_MAX = 200;
const RATE_SAMPLES = '&msg_rates_age=60&msg_rates_incr=5';
const LENGTH_SAMPLES = '&lengths_age=60&lengths_incr=5';
/** A shorter password is likely to occur in names by chance. */
const DISTINCTIVE_PASSWORD_LENGTH = 8;

/** Without these, the audit goes on even if the server stopped answering. */
const OPTIONAL: ReadonlySet<ReplyName> = new Set([
  'operator-policies',
  'feature-flags',
  'deprecated-features/used',
  'detailed/exchanges',
]);

type ApiRows = readonly DataMap[];

/** Rejects with UsageError. A list that the broker refuses is absent from the snapshot, and `failures` says why. */
export async function takeSnapshot(
  api: ApiOptions,
  onProgress?: (text: string) => void,
): Promise<ManagementSnapshot> {
  const whoami = await logIn(api);
  const overview = await fetchOverview(api);
  checkMonitoringTag(whoami);
  const replies: { [name in ReplyName]?: Data } = { whoami, overview };
  const secret = api.password.length >= DISTINCTIVE_PASSWORD_LENGTH ? api.password : null;
  const failures: Record<string, string> = {};
  const read = async (name: ReplyName, list: () => Promise<ApiRows | string>): Promise<ApiRows> => {
    onProgress?.(`Reading ${name}`);
    const rows = await list().catch((error: unknown) => {
      if (error instanceof UsageError && OPTIONAL.has(name)) return error.message;
      throw error;
    });
    if (typeof rows !== 'string') return (replies[name] = rows);
    replies.failures = Object.assign(failures, { [name]: rows });
    return [];
  };
  const whole = (name: ReplyName): Promise<ApiRows> => read(name, () => fetchPlainList(api, name));
  const paged = (name: ReplyName, query = ''): Promise<ApiRows> =>
    read(name, () => fetchPagedList(api, name, query));

  const hasStatistics = overview['disable_stats'] !== true;
  const rates = hasStatistics && overview['rates_mode'] !== 'none' ? RATE_SAMPLES : '';
  await whole('nodes');
  await whole('vhosts');
  const queues = await paged('queues', hasStatistics ? rates + LENGTH_SAMPLES : '&enable_queue_totals=true');
  const exchanges = await paged('exchanges', rates);
  await paged('channels', rates);
  await paged('connections');
  const vhosts = [...new Set(exchanges.map((row) => readVhost(row)))];
  for (const name of ['consumers', 'bindings'] as const)
    if (queues.length <= WHOLE_LIST_QUEUES_MAX || vhosts.length < 2) await whole(name);
    else await read(name, () => listByVhost(api, name, vhosts));
  for (const name of ['policies', 'operator-policies', 'feature-flags', 'deprecated-features/used'] as const)
    await whole(name);
  if (overview['rates_mode'] === 'detailed')
    await read('detailed/exchanges', () => fetchBusyExchanges(api, exchanges));
  return Object.fromEntries(
    Object.entries(replies).map(([name, reply]) => [name, redactReply(reply, secret)]),
  );
}

/** Comes first because RabbitMQ also answers 401 to a valid user who lacks a tag for an endpoint. */
async function logIn(api: ApiOptions): Promise<DataMap> {
  const { status, body } = await get(api, 'whoami');
  if (status === 200 && isDataMap(body) && 'name' in body && 'tags' in body) return body;
  if (status !== 401) throw describeUnexpectedReply(api, 'whoami', status);
  const reason = readText(body, 'reason') ?? '';
  const user = `user ${quote(api.user)}`;
  if (/management user/i.test(reason))
    throw new UsageError(`${user} may not use the management API`, formatMonitoringHint(api.user));
  if (/localhost/i.test(reason))
    throw new UsageError(
      `${user} may only log in from localhost`,
      'use another user with the monitoring tag',
    );
  throw new UsageError(
    `authentication failed for ${user} at ${formatAddress(api.base)}`,
    'check the user name and the password',
  );
}

async function fetchOverview(api: ApiOptions): Promise<DataMap> {
  const { status, body } = await get(api, 'overview');
  if (status === 200 && isOverview(body)) return body;
  throw describeUnexpectedReply(api, 'overview', status);
}

function describeUnexpectedReply({ base }: ApiOptions, path: string, status: number): UsageError {
  const request = `GET ${base.pathname}api/${path}`;
  if (status === 403)
    return new UsageError(
      `the server at ${base.host} refused ${request} with HTTP 403`,
      'check the rules of any proxy or firewall in front of it',
    );
  if (status >= 500 || status === 429)
    return new UsageError(`the server at ${base.host} is unavailable: ${request} returned HTTP ${status}`);
  return new UsageError(
    `${formatAddress(base)} is not a RabbitMQ management API: ${request} returned ${status === 200 ? 'something else' : `HTTP ${status}`}`,
    'check the port, and include the path prefix if the API has one',
  );
}

/** Here and below, a string says why there is no list. */
async function fetchPlainList(api: ApiOptions, path: string): Promise<ApiRows | string> {
  const { status, body } = await get(api, path);
  return (status === 200 ? readRows(body) : null) ?? encodeFailure(status);
}

async function fetchPagedList(api: ApiOptions, path: string, query: string): Promise<ApiRows | string> {
  // Rows move between pages while clients come and go.
  const rows = new Map<string, DataMap>();
  for (let page = 1; page <= PAGES_MAX; page++) {
    const { status, body } = await get(api, `${path}?page=${page}&page_size=${PAGE_SIZE}${query}`);
    const items = status === 200 ? readRows(body) : null;
    if (items === null) {
      if (page === 1) return encodeFailure(status);
      if (readField(body, 'error') === 'page_out_of_range') break;
      throw new UsageError(
        `the server at ${api.base.host} failed on page ${page} of ${path} (HTTP ${status})`,
      );
    }
    const before = rows.size;
    for (const row of items) rows.set(toRowKey(row), row);
    if (page >= (readNumber(body, 'page_count') ?? 1) || rows.size === before) break;
  }
  return [...rows.values()];
}

async function listByVhost(
  api: ApiOptions,
  path: string,
  vhosts: readonly string[],
): Promise<ApiRows | string> {
  const lists: ApiRows[] = [];
  for (const vhost of vhosts) {
    const rows = await fetchPlainList(api, `${path}/${encodeURIComponent(vhost)}`);
    if (typeof rows === 'string') return rows;
    lists.push(rows);
  }
  return lists.flat();
}

/** Only the reply for a single exchange names the channels that publish to it. */
async function fetchBusyExchanges(api: ApiOptions, exchanges: ApiRows): Promise<ApiRows> {
  const busiest = exchanges
    .filter((row) => readRate(row, 'publish_in') > 0)
    .toSorted((a, b) => readRate(b, 'publish_in') - readRate(a, 'publish_in'))
    .slice(0, DETAILED_EXCHANGES_MAX);
  const details: DataMap[] = [];
  for (const row of busiest) {
    const words = [readVhost(row), readText(row, 'name') || 'amq.default'];
    const { status, body } = await get(api, `exchanges/${words.map(encodeURIComponent).join('/')}`);
    if (status === 200 && isDataMap(body)) details.push(body);
  }
  return details;
}
