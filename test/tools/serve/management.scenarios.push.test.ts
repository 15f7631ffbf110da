// Requests of clients and tools to RabbitMQ's HTTP API, answered by a simulated node.
import { createHash } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { HttpPorts } from '../../../sim/tools/serve/http-ports.ts';
import { openManagement } from '../../../sim/tools/serve/management/management-ports.ts';
import { servedCluster } from './cluster-served.ts';

const cluster = servedCluster();
let ports: HttpPorts;

beforeAll(async () => {
  ports = (await openManagement(cluster, '127.0.0.1', 0))!;
});

afterAll(() => {
  ports.close();
  cluster.end();
});

const GUEST = { Authorization: `Basic ${btoa('guest:guest')}` };

function ask(path: string, init: RequestInit = {}, node = 0): Promise<Response> {
  const { port } = ports.ports[node]!;
  return fetch(`http://127.0.0.1:${port}/api/${path}`, { headers: GUEST, ...init });
}

test('the HTTP API names nodes and queues like RabbitMQ', async () => {
  const nodes = (await (await ask('nodes')).json()) as readonly { name: string; running: boolean }[];
  expect(nodes.map(({ name }) => name).toSorted()).toEqual([
    'rabbit@rabbit1',
    'rabbit@rabbit2',
    'rabbit@rabbit3',
  ]);
  expect(nodes.every(({ running }) => running)).toBe(true);
  expect(nodes[0]).toMatchObject({
    mem_used: expect.toSatisfy((bytes: number) => bytes > 100e6 && bytes < 200e6),
    mem_limit: expect.toSatisfy((bytes: number) => bytes > 3e9),
    disk_free: expect.toSatisfy((bytes: number) => bytes > 49e9),
    disk_free_limit: 50e6,
  });
  expect(await (await ask('queues/%2F/orders')).json()).toMatchObject({
    name: 'orders',
    type: 'quorum',
    state: 'running',
    leader: 'rabbit@rabbit1',
    messages: 0,
  });
  expect((await ask('queues/%2F/nobody')).status).toBe(404);
});

test('definitions from the HTTP API leave out the default exchanges and bindings', async () => {
  const definitions = (await (await ask('definitions')).json()) as {
    queues: readonly { name: string }[];
    exchanges: unknown;
    bindings: unknown;
  };
  expect(definitions.queues.map(({ name }) => name)).toEqual(['orders']);
  expect(definitions).toMatchObject({ exchanges: [], bindings: [] });
});

test('the HTTP API needs a login, and refuses pages of other origins', async () => {
  expect((await ask('overview', { headers: {} })).status).toBe(401);
  expect((await ask('overview', { headers: { ...GUEST, Origin: 'http://example.org' } })).status).toBe(403);
});

test('the HTTP API refuses a badly encoded path with 400 and a wrong method with 405', async () => {
  expect((await ask('queues/%E0%A4%A')).status).toBe(400);
  expect((await ask('nodes', { method: 'PUT' })).status).toBe(405);
});

/** Sends an order with a JSON body, and resolves with the status and the body of the answer. */
async function order(
  method: string,
  path: string,
  body?: unknown,
  headers = GUEST,
): Promise<{ readonly status: number; readonly body: unknown }> {
  const init = { method, headers, ...(body !== undefined && { body: JSON.stringify(body) }) };
  const answer = await ask(path, init);
  const text = await answer.text();
  return { status: answer.status, body: text === '' ? undefined : JSON.parse(text) };
}

const fetchStatus = async (...request: Parameters<typeof order>): Promise<number> =>
  (await order(...request)).status;

const toAuthorization = (user: string, password: string): typeof GUEST => ({
  Authorization: `Basic ${btoa(`${user}:${password}`)}`,
});

test('the HTTP API creates, uses and deletes objects with the status codes of RabbitMQ', async () => {
  const rights = { configure: '.*', write: '.*', read: '.*' };
  const book = { routing_key: 'order.new', payload: 'a book', payload_encoding: 'string', properties: {} };
  expect(await fetchStatus('PUT', 'vhosts/test')).toBe(201);
  expect(await fetchStatus('PUT', 'vhosts/test')).toBe(204);
  expect(await fetchStatus('PUT', 'users/setup', { password: 'secret', tags: '' })).toBe(201);
  expect(await fetchStatus('PUT', 'permissions/test/setup', rights)).toBe(201);
  expect(await fetchStatus('PUT', 'exchanges/test/shop', { type: 'topic', durable: true })).toBe(201);
  expect(await fetchStatus('PUT', 'exchanges/test/shop', { type: 'direct', durable: true })).toBe(400);
  expect(await fetchStatus('PUT', 'queues/test/books', { durable: true })).toBe(201);
  expect(await fetchStatus('POST', 'bindings/test/e/shop/q/books', { routing_key: 'order.#' })).toBe(201);
  expect(await fetchStatus('POST', 'bindings/test/e/nope/q/books', {})).toBe(404);
  const short = { pattern: '^books', definition: { 'max-length': 10 } };
  expect(await fetchStatus('PUT', 'policies/test/short', short)).toBe(201);
  expect(await order('GET', 'queues/test/books?columns=name,policy')).toEqual({
    status: 200,
    body: { name: 'books', policy: 'short' },
  });
  expect((await order('POST', 'exchanges/test/shop/publish', book)).body).toEqual({ routed: true });
  const get = { count: '5', ackmode: 'ack_requeue_true', encoding: 'auto' };
  expect((await order('POST', 'queues/test/books/get', get)).body).toMatchObject([
    { payload: 'a book', routing_key: 'order.new', redelivered: false },
  ]);
  expect((await order('POST', 'queues/test/books/get', get)).body).toMatchObject([{ redelivered: true }]);
  expect(await fetchStatus('DELETE', 'queues/test/books?if-empty=true')).toBe(400);
  expect(await fetchStatus('DELETE', 'queues/test/books/contents')).toBe(204);
  expect(await fetchStatus('DELETE', 'bindings/test/e/shop/q/books/order.%23')).toBe(204);
  expect(await fetchStatus('DELETE', 'queues/test/books')).toBe(204);
  expect(await fetchStatus('DELETE', 'queues/test/books')).toBe(404);
  expect(await fetchStatus('DELETE', 'vhosts/test')).toBe(204);
  expect(await fetchStatus('DELETE', 'users/setup')).toBe(204);
});

test('the HTTP API refuses a body that is no JSON object or lacks a field', async () => {
  const answer = await ask('queues/%2F/odd', { method: 'PUT', body: 'durable=true' });
  expect([answer.status, await answer.json()]).toEqual([400, { error: 'bad_request', reason: 'not_json' }]);
  expect((await order('PUT', 'policies/%2F/half', { pattern: '.*' })).body).toMatchObject({
    reason: '[{key_missing,definition}]',
  });
  expect((await order('GET', 'queues/%2F/odd')).status).toBe(404);
});

test('the HTTP API returns lists in pages, with chosen columns, sorted and filtered by name', async () => {
  for (const name of ['bills', 'letters']) await order('PUT', `queues/%2F/${name}`, { durable: true });
  expect((await order('GET', 'queues/%2F?page=1&page_size=2&columns=name')).body).toEqual({
    total_count: 3,
    filtered_count: 3,
    item_count: 2,
    page: 1,
    page_count: 2,
    page_size: 2,
    items: [{ name: 'bills' }, { name: 'letters' }],
  });
  const some = 'queues?page=1&name=RS$&use_regex=true&sort=name&sort_reverse=true&columns=name';
  expect((await order('GET', some)).body).toMatchObject({ items: [{ name: 'orders' }, { name: 'letters' }] });
  expect((await order('GET', 'queues?page=9')).body).toMatchObject({ error: 'page_out_of_range' });
  for (const name of ['bills', 'letters']) await order('DELETE', `queues/%2F/${name}`);
});

test('the HTTP API gives a user the rights of its tags and permissions', async () => {
  const clerk = toAuthorization('clerk', 'secret');
  await order('PUT', 'users/clerk', { password: 'secret', tags: '' });
  expect((await order('GET', 'whoami', undefined, clerk)).body).toMatchObject({
    reason: 'Not management user',
  });
  await order('PUT', 'users/clerk', { password: 'secret', tags: 'management' });
  expect((await order('GET', 'whoami', undefined, clerk)).body).toEqual({
    name: 'clerk',
    tags: ['management'],
  });
  expect(await fetchStatus('GET', 'whoami', undefined, toAuthorization('clerk', 'wrong'))).toBe(401);
  expect(await fetchStatus('GET', 'users', undefined, clerk)).toBe(401);
  expect(await fetchStatus('PUT', 'queues/%2F/desk', { durable: true }, clerk)).toBe(401);
  await order('PUT', 'permissions/%2F/clerk', { configure: '^desk', write: '', read: '' });
  expect(await fetchStatus('PUT', 'queues/%2F/desk', { durable: true }, clerk)).toBe(201);
  expect(await fetchStatus('PUT', 'queues/%2F/chair', { durable: true }, clerk)).toBe(401);
  await order('DELETE', 'queues/%2F/desk');
  await order('DELETE', 'users/clerk');
});

test('definitions from the HTTP API have password hashes, and can be imported again', async () => {
  await order('PUT', 'users/porter', { password: 'secret', tags: 'monitoring' });
  const { body } = await order('GET', 'definitions');
  const { users } = body as {
    readonly users: readonly { readonly name: string; readonly password_hash: string }[];
  };
  for (const { name, password_hash: hash } of users) {
    const bytes = Buffer.from(hash, 'base64');
    const password = name === 'porter' ? 'secret' : name;
    const salted = createHash('sha256').update(bytes.subarray(0, 4)).update(password).digest();
    expect(salted.equals(bytes.subarray(4))).toBe(true);
  }
  await order('DELETE', 'users/porter');
  expect(await fetchStatus('POST', 'definitions', body)).toBe(204);
  expect(await fetchStatus('GET', 'whoami', undefined, toAuthorization('porter', 'secret'))).toBe(200);
  expect(await fetchStatus('GET', 'whoami', undefined, toAuthorization('porter', 'wrong'))).toBe(401);
  const lost = {
    queues: [{ name: 'lost', vhost: 'nowhere', durable: true, auto_delete: false, arguments: {} }],
  };
  expect(await fetchStatus('POST', 'definitions', lost)).toBe(400);
  await order('DELETE', 'users/porter');
});

test('the health check of the HTTP API fails during an alarm, and a killed node does not answer', async () => {
  expect((await ask('health/checks/alarms')).status).toBe(200);
  cluster.step({ fill_memory: 'rabbit3' });
  // The node checks its memory about once a second.
  await until(async () => (await ask('health/checks/alarms')).status === 503);
  const answer = (await (await ask('health/checks/alarms')).json()) as object;
  expect(answer).toMatchObject({
    status: 'failed',
    alarms: [{ node: 'rabbit@rabbit3', resource: 'memory' }],
  });
  cluster.step({ kill: 'rabbit2' });
  await expect(ask('overview', {}, 1)).rejects.toThrow('fetch failed');
});

/** Repeats the check after each turn of the cluster, until it holds. */
async function until(holds: () => Promise<boolean>): Promise<void> {
  while (!(await holds())) await new Promise((resolve) => setImmediate(resolve));
}
