// Reading a running cluster: against mock servers on loopback.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { describe, expect, onTestFinished, test } from 'vitest';
import { askPassword } from '../../../../sim/app/cli/tools/review/password-prompt.ts';
import { commands } from '../../../../sim/app/api/commands.ts';
import { makeCertificate } from '../../../../sim/tools/serve/certificate.ts';
import { listen } from '../../../../sim/tools/serve/ports.ts';
import { upgrade } from '../../../../sim/tools/upgrade/upgrade.ts';
import { get } from '../../../../sim/tools/readers/management/api-client.ts';
import type { ReplyName, ManagementSnapshot } from '../../../../sim/tools/readers/management/snapshot.ts';
import { takeSnapshot } from '../../../../sim/tools/readers/management/take-snapshot.ts';
import { deriveScenario } from '../../../../sim/tools/readers/management/derive-scenario.ts';
import { fileWith, inFolder, perform, terminalTo } from '../../../app/cli/captured.ts';
import { queue, snapshotFolder, buildSnapshot } from './snapshots.ts';

const PASSWORD = 'correct-horse-9';
const environment = { RABBITMQ_PASSWORD: PASSWORD };
const small = buildSnapshot({
  queues: [queue('orders', 5)],
  clients: [
    { name: 'shop', publishes: 5 },
    { name: 'worker', consumes: 'orders' },
  ],
});

async function started(server: net.Server): Promise<string> {
  const sockets: net.Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket));
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return `127.0.0.1:${await listen(server, '127.0.0.1', 0)}`;
}

const serve = async (listener: http.RequestListener): Promise<string> =>
  `http://${await started(http.createServer(listener))}`;

/** Answers as RabbitMQ does, and notes each request in `log`. */
function api(snapshot: ManagementSnapshot, log: string[] = [], prefix = ''): http.RequestListener {
  return (request, response) => {
    const { pathname, searchParams } = new URL(request.url!, 'http://mock');
    log.push(`${request.method} ${request.url}`);
    const reply = snapshot[pathname.replace(`${prefix}/api/`, '') as ReplyName];
    const page = Number(searchParams.get('page'));
    const size = Number(searchParams.get('page_size'));
    const isRight = request.headers.authorization === `Basic ${btoa(`monitor:${PASSWORD}`)}`;
    const body =
      page > 0 && Array.isArray(reply)
        ? { page_count: Math.ceil(reply.length / size), items: reply.slice((page - 1) * size, page * size) }
        : reply;
    if (reply === undefined) response.statusCode = 404;
    if (!isRight) response.statusCode = 401;
    response.end(JSON.stringify(response.statusCode === 200 ? body : { reason: 'Login failed' }));
  };
}

const init = (url: string, ...more: readonly string[]) =>
  perform(['init', url, '--user', 'monitor', ...more], { environment });

/** The error of a command that ended with exit code 2, printed nothing else, and kept the password to itself. */
async function expectRefusal(ended: ReturnType<typeof init>): Promise<string> {
  const { code, out, err } = await ended;
  expect(err).not.toContain(PASSWORD);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  return err;
}

describe('requests', () => {
  test('a passing failure is retried as the server asks, and a lasting one is reported with its status', async () => {
    const failuresLeft = new Map([
      ['queues', 2],
      ['vhosts', Infinity],
    ]);
    const url = await serve((request, response) => {
      const name = /\/api\/(\w+)/.exec(request.url!)![1]!;
      const left = failuresLeft.get(name) ?? 0;
      failuresLeft.set(name, left - 1);
      if (left > 0) response.writeHead(503, { 'retry-after': '2' }).end();
      else api(small)(request, response);
    });
    const pausesMs: number[] = [];
    const pause = (ms: number): Promise<void> => Promise.resolve(void pausesMs.push(ms));
    const { facts, skipped } = deriveScenario(
      await takeSnapshot({ base: new URL(url), user: 'monitor', password: PASSWORD, pause }),
    );
    expect(pausesMs).toEqual([2_000, 2_000, 2_000, 2_000]);
    expect(facts.queues).toHaveLength(1);
    expect(skipped.filter(({ essential }) => essential)).toMatchObject([
      { kind: 'missing_vhosts', message: expect.stringContaining('HTTP 503') as string },
    ]);
  });

  test('all are GETs below the path prefix, paged and one at a time', async () => {
    const log: string[] = [];
    const idle = Array.from({ length: 501 }, () => ({ name: 'idle' }));
    const answer = api(buildSnapshot({ queues: [queue('orders', 5)], clients: idle }), log, '/mq');
    let [open, mostOpen] = [0, 0];
    const url = await serve((request, response) => {
      mostOpen = Math.max(mostOpen, ++open);
      setImmediate(() => {
        open--;
        answer(request, response);
      });
    });
    const { code, err } = await init(`${url}/mq/#/queues`);
    expect({ code, mostOpen }).toEqual({ code: 0, mostOpen: 1 });
    expect(err).not.toContain('listed only');
    expect(log.filter((line) => !line.startsWith('GET /mq/api/'))).toEqual([]);
    expect(log).toContain('GET /mq/api/connections?page=2&page_size=500');
  });

  test('a redirect is followed only within the given address', async () => {
    const elsewhere: string[] = [];
    const other = await serve(api(small, elsewhere));
    const redirectTo =
      (base: string): http.RequestListener =>
      (request, response) =>
        request.url!.startsWith('/new')
          ? api(small, [], '/new')(request, response)
          : response.writeHead(302, { location: base + request.url! }).end();
    expect(await expectRefusal(init(await serve(redirectTo(other))))).toMatch(`redirects to ${other}`);
    expect(elsewhere).toEqual([]);
    expect((await init(await serve(redirectTo('/new')))).code).toBe(0);
  });

  test('a certificate of a private CA is trusted only with --ca', async () => {
    const certificate = makeCertificate(Date.now(), null);
    const url = `https://${await started(https.createServer(certificate, api(small)))}`;
    expect(await expectRefusal(init(url))).toMatch(/certificate of \S+ is not trusted[^]*--ca FILE/);
    expect((await init(url, '--ca', fileWith('ca.pem', certificate.cert))).code).toBe(0);
  });

  test('a reply has a size limit', async () => {
    const base = new URL(await serve(api(small)));
    const request = get({ base, user: 'monitor', password: PASSWORD, replyBytesMax: 100 }, 'queues');
    await expect(request).rejects.toThrow('larger than 100 bytes');
  });
});

describe('errors', () => {
  test('a wrong, missing or misplaced login', async () => {
    const log: string[] = [];
    const url = await serve(api(small, log));
    expect(await expectRefusal(perform(['init', url], { environment }))).toMatch('--user is missing');
    expect(await expectRefusal(perform(['init', url, '--user', 'monitor']))).toMatch(
      /password is missing[^]*RABBITMQ_PASSWORD/,
    );
    expect(await expectRefusal(init(url.replace('//', `//monitor:${PASSWORD}@`)))).toMatch(
      'the URL contains a password',
    );
    expect(await expectRefusal(init(url.replace('http://', `monitor:${PASSWORD}@`)))).toMatch(
      'must begin with http',
    );
    expect(await expectRefusal(init(url.replace('http://', `amqp://monitor:${PASSWORD}@`)))).toMatch(
      'not an AMQP URI',
    );
    expect(log).toEqual([]);
    const wrong = perform(['init', url, '--user', 'monitor'], {
      environment: { WATERSHIP_PASSWORD: 'wrong' },
    });
    expect(await expectRefusal(wrong)).toMatch('authentication failed for user "monitor"');
    expect(log).toEqual(['GET /api/whoami']);
  });

  test('a closed port', async () => {
    const server = net.createServer();
    const address = await started(server);
    server.close();
    expect(await expectRefusal(init(`http://${address}`))).toMatch('connection refused');
  });

  test('a server that never answers', async () => {
    expect(await expectRefusal(init(await serve(() => {}), '--timeout', '20ms'))).toMatch(
      'did not answer GET /api/whoami within 20 ms',
    );
  });

  test('the AMQP port', async () => {
    const server = net.createServer((socket) =>
      socket.once('data', () => socket.end('AMQP\0\0\u0009\u0001')),
    );
    expect(await expectRefusal(init(`http://${await started(server)}`))).toMatch('speaks AMQP, not HTTP');
  });

  test('https to a plain port', async () => {
    expect(await expectRefusal(init((await serve(api(small))).replace('http', 'https')))).toMatch(
      'does not speak TLS',
    );
  });

  test.each(['<html>Welcome</html>', '{"status":"ok"}', ''])('the reply %j', async (body) => {
    expect(await expectRefusal(init(await serve((_request, response) => response.end(body))))).toMatch(
      'is not a RabbitMQ management API',
    );
  });
});

describe('snapshots', () => {
  test('a saved snapshot has no secrets, and gives the same scenario', async () => {
    const snapshot = buildSnapshot({
      queues: [queue('orders', 5, { arguments: { 'x-api-token': 'hunter2-a' } })],
      overview: { listeners: [{ socket_opts: { password: 'hunter2-b' } }] },
      policies: [{ name: 'p', vhost: '/', pattern: 'x', definition: { uri: 'amqp://u:hunter2-c@h' } }],
      clients: [
        { name: `shop ${PASSWORD}`, publishes: 5, connection: { client_properties: { dsn: 'hunter2-d' } } },
      ],
    });
    const folder = inFolder('saved');
    const live = await init(await serve(api(snapshot)), '--save-snapshot', folder);
    const saved = readdirSync(folder).map((file) => readFileSync(path.join(folder, file), 'utf8'));
    expect([...saved, live.out, live.err].join()).not.toMatch(new RegExp(`hunter2|${PASSWORD}`));
    expect(live.out).toContain('name: orders');
    expect(await perform(['init', folder])).toEqual(live);
  });

  test('nothing is overwritten, and a failed read leaves no folder', async () => {
    const url = await serve(api({ ...small, queues: [] }));
    const kept = fileWith('notes.txt', 'mine');
    expect(await expectRefusal(init(url, '--save-snapshot', path.dirname(kept)))).toMatch(
      'not an empty folder',
    );
    expect(await expectRefusal(init(url, '--save-snapshot', inFolder('never')))).toMatch(
      'no permission to see any',
    );
    expect(existsSync(inFolder('never'))).toBe(false);
  });

  test('a damaged file is named', async () => {
    mkdirSync(inFolder('damaged'));
    for (const name of ['overview', 'queues']) writeFileSync(inFolder(`damaged/${name}.json`), '{"cut');
    expect(await expectRefusal(perform(['init', inFolder('damaged')]))).toMatch(
      'overview.json is not valid JSON',
    );
  });

  test('--conf supplies the partition handling that the API hides', async () => {
    const conf = fileWith('rabbitmq.conf', 'cluster_partition_handling = autoheal\n');
    expect((await perform(['init', snapshotFolder('shop')])).err).toContain('assumed to be ignore');
    const { out, err } = await perform(['init', snapshotFolder('shop'), '--conf', conf]);
    expect(out).toContain('cluster_partition_handling: autoheal');
    expect(err).not.toContain('assumed to be ignore');
  });
});

test('find and upgrade take a running cluster, and show what was assumed', async () => {
  const cluster = { sources: [await serve(api(small))], user: 'monitor', password: PASSWORD };
  const found = await commands.find({ cluster, budget: { experiments: 1 } });
  const upgraded = await upgrade({ cluster: snapshotFolder('shop'), to: '4.3', rehearse: false });
  for (const { answer } of [found, upgraded]) expect(answer.caveats.join()).toContain('assumed to reconnect');
  expect(upgraded.passed).toBe(false);
});

test('the prompt does not echo the password', async () => {
  let shown = '';
  const write = (text: string): void => void (shown += text);
  const input = Object.assign(new PassThrough(), { isTTY: true });
  const asked = askPassword(
    'Password: ',
    terminalTo({ out: write, err: write }, { errIsTerminal: true }),
    input,
  );
  input.write('secreX\u007Ft\r');
  expect({ password: await asked, shown }).toEqual({ password: 'secret', shown: 'Password: \n' });
});
