// Requests of Prometheus to the nodes of a served cluster.
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { HttpPorts } from '../../../sim/tools/serve/http-ports.ts';
import { openMetrics } from '../../../sim/tools/serve/metrics/metrics-ports.ts';
import { servedCluster } from './cluster-served.ts';

const cluster = servedCluster();
let ports: HttpPorts;

beforeAll(async () => {
  ports = (await openMetrics(cluster, { host: '127.0.0.1', firstPort: 0, isPublic: false }))!;
});

afterAll(() => {
  ports.close();
  cluster.end();
});

function ask(path: string, init: RequestInit = {}, node = 0): Promise<Response> {
  return fetch(`http://127.0.0.1:${ports.ports[node]!.port}${path}`, init);
}

async function fetchLines(path: string, node = 0): Promise<readonly string[]> {
  const text = await (await ask(path, {}, node)).text();
  return text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
}

test('/metrics has the text format of a real node', async () => {
  const answer = await ask('/metrics');
  expect(answer.headers.get('content-type')).toBe('text/plain; version=0.0.4; charset=utf-8');
  const text = await answer.text();
  expect(text).toContain('# TYPE rabbitmq_queue_messages gauge\nrabbitmq_queue_messages 0\n');
  expect(text).toContain('# TYPE rabbitmq_connections_opened_total counter\n');
  expect(text).toContain('rabbitmq_node="rabbit@rabbit1"');
  const types = text.split('\n').filter((line) => line.startsWith('# TYPE'));
  expect(new Set(types).size).toBe(types.length);
});

test('/metrics has the OpenMetrics format if the client asks for it', async () => {
  const answer = await ask('/metrics', {
    headers: { Accept: 'application/openmetrics-text; version=1.0.0' },
  });
  expect(answer.headers.get('content-type')).toContain('application/openmetrics-text');
  const text = await answer.text();
  expect(text.endsWith('\n# EOF\n')).toBe(true);
  expect(text).toContain('# TYPE rabbitmq_connections_opened counter\nrabbitmq_connections_opened_total ');
  expect(text).toContain('rabbitmq_message_size_bytes_bucket{protocol="amqp091",le="1e+06"} 0\n');
});

test('/metrics/detailed filters by family, virtual host and queue', async () => {
  expect((await fetchLines('/metrics/detailed')).length).toBe(2);
  const path = '/metrics/detailed?family=queue_coarse_metrics&vhost=%2F&queue=%5Eord';
  expect(await fetchLines(path)).toContain('rabbitmq_detailed_queue_messages{vhost="/",queue="orders"} 0');
  for (const nothing of ['&vhost=other', '&queue=mails'])
    expect((await fetchLines(`/metrics/detailed?family=queue_coarse_metrics${nothing}`)).length).toBe(2);
  expect(await fetchLines('/metrics/detailed?family=exchange_names')).toContain(
    'rabbitmq_cluster_exchange_name{vhost="/",exchange="amq.topic",type="topic"} 1',
  );
});

test.each([
  ['/', 404, 'metrics are served at /metrics'],
  ['/metrics/memory-breakdown', 200, 'not modelled'],
  ['/metrics/detailed?queue=(', 400, 'queue= is not a valid regular expression'],
  ['/metrics/detailed?queue=a&queue=b', 400, 'a single pattern'],
  [`/metrics/detailed?queue=${'a'.repeat(2_001)}`, 400, 'longer than 2000 characters'],
])('the metrics server refuses %s with %i', async (path, status, reason) => {
  const answer = await ask(path);
  expect(answer.status).toBe(status);
  expect(await answer.text()).toContain(reason);
});

test('the metrics server refuses pages of other origins', async () => {
  expect((await ask('/metrics', { headers: { Origin: 'http://example.com' } })).status).toBe(403);
});

test('a killed node has no metrics, and the other nodes report it as unreachable', async () => {
  cluster.step({ kill: 'rabbit3' });
  await expect.poll(() => cluster.broker.node('rabbit3').portState).toBe('closed');
  await expect(ask('/metrics', {}, 2)).rejects.toThrow('fetch failed');
  await expect.poll(() => fetchLines('/metrics')).toContain('rabbitmq_unreachable_cluster_peers_count 1');
  const peers = (await fetchLines('/metrics')).filter((line) => line.startsWith('erlang_vm_dist_node_state'));
  expect(peers).toEqual(['erlang_vm_dist_node_state{peer="rabbit@rabbit2"} 3']);
});
