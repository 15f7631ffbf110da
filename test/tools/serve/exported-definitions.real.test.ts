/**
 * Promise: a real broker takes over the definitions that a served cluster exports, and everybody can still log in. The
 * test starts a broker on free ports of this machine. So it runs in CI, and elsewhere only on request.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openManagement } from '../../../sim/tools/serve/management/management-ports.ts';
import { servedCluster } from './cluster-served.ts';
import { skipped, startBroker } from '../../real-broker.ts';

test.skipIf(skipped !== '')(
  `all users can log in to a real broker after an import of exported definitions${skipped}`,
  async () => {
    const cluster = servedCluster();
    const ports = (await openManagement(cluster, '127.0.0.1', 0))!;
    const api = `http://127.0.0.1:${ports.ports[0]!.port}/api`;
    const ask = (method: string, place: string, body?: object): Promise<Response> =>
      fetch(`${api}/${place}`, {
        method,
        headers: { Authorization: `Basic ${btoa('guest:guest')}` },
        ...(body && { body: JSON.stringify(body) }),
      });
    await ask('PUT', 'vhosts/shop');
    await ask('PUT', 'users/clerk', { password: 'secret', tags: 'monitoring' });
    await ask('PUT', 'permissions/shop/clerk', { configure: '.*', write: '.*', read: '.*' });
    await ask('PUT', 'queues/shop/books', { durable: true, arguments: { 'x-max-length': 10 } });
    await ask('PUT', 'exchanges/shop/counter', { type: 'topic', durable: true });
    await ask('POST', 'bindings/shop/e/counter/q/books', { routing_key: 'book.#' });
    await ask('PUT', 'policies/shop/short', { pattern: '^books', definition: { 'max-length': 5 } });
    const exported = await (await ask('GET', 'definitions')).text();
    ports.close();
    cluster.end();

    const control = await startBroker();
    const file = path.join(mkdtempSync(path.join(tmpdir(), 'export-')), 'definitions.json');
    writeFileSync(file, exported);
    onTestFinished(() => rmSync(path.dirname(file), { recursive: true }));
    await control('import_definitions', file);
    await control('authenticate_user', 'guest', 'guest');
    await control('authenticate_user', 'clerk', 'secret');
    await expect(control('authenticate_user', 'clerk', 'wrong')).rejects.toThrow('authenticate');
    expect(await control('list_queues', '-p', 'shop', 'name', 'policy', '--no-table-headers')).toBe(
      'books\tshort\n',
    );
    expect(await control('list_bindings', '-p', 'shop', 'source_name', 'routing_key')).toContain(
      'counter\tbook.#',
    );
  },
);
