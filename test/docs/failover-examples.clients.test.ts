// The examples in docs/examples/failover get past one bad message, a blocked write and a false certificate.
import { once } from 'node:events';
import { mkdtempSync, readFileSync } from 'node:fs';
import * as net from 'node:net';
import path from 'node:path';
import process from 'node:process';
import * as tls from 'node:tls';
import { connect, type ConsumeMessage } from 'amqplib';
import { beforeAll, describe, expect, inject, test, type TestContext } from 'vitest';
import { parse } from '../../sim/inputs/load.ts';
import { ServedCluster } from '../../sim/tools/serve/served-cluster.ts';
import { execFileSync, WatchedProcess } from '../../bench/shared/processes.ts';
import {
  buildExamples,
  EXAMPLE_NAMES,
  type ExampleCommands,
  type ExampleName,
  missingLibrary,
} from './failover-examples.ts';

const ORDERS = Array.from({ length: 10 }, (_, index) => `order-${index + 1}`);
const ODD_ORDER = 'order-5';
const OTHER_ORDERS = ORDERS.filter((order) => order !== ODD_ORDER);
/** More than Linux buffers for one connection. */
const BLOCKING_BYTES = 12_000_000;

/**
 * Replacements that let the environment pad the body of order LARGE to BYTES, and fail the handler of order FAILING.
 */
const HOOKS: Readonly<Record<ExampleName, Readonly<Record<string, string>>>> = {
  amqplib: {
    'Buffer.from(order)': 'Buffer.from(order.padEnd(order === process.env.LARGE ? process.env.BYTES : 0))',
    'console.log(`processed': "if (order === process.env.FAILING) throw new Error('bad order'); $&",
  },
  pika: {
    '"orders", buffer[0]': '$&.ljust(int(os.environ["BYTES"]) if buffer[0] == os.environ["LARGE"] else 0)',
    'print("processed"': 'assert order != os.environ["FAILING"], "bad order"; $&',
  },
  java: {
    'order.getBytes(UTF_8)':
      '(order + " ".repeat(order.equals(System.getenv("LARGE")) ? Integer.parseInt(System.getenv("BYTES")) : 0)).getBytes(UTF_8)',
    'System.out.println("processed':
      'if (order.equals(System.getenv("FAILING"))) throw new IllegalStateException("bad order"); $&',
  },
  go: {
    '[]byte(pending)':
      'func() []byte { n := 0; if pending == os.Getenv("LARGE") { fmt.Sscan(os.Getenv("BYTES"), &n) }; return []byte(pending + strings.Repeat(" ", n)) }()',
    'fmt.Printf("processed': 'if order == os.Getenv("FAILING") { return errors.New("bad order") }; $&',
  },
};

const folder = mkdtempSync(path.join(inject('temporaryFolder'), 'certificates-'));
const locate = (file: string): string => path.join(folder, file);
let commands: ExampleCommands;

const skipped = missingLibrary ? ` (skipped: ${missingLibrary} is missing)` : '';

describe.skipIf(missingLibrary).concurrent(`the examples${skipped}`, () => {
  beforeAll(() => {
    commands = buildExamples(addHooks);
    for (const name of ['trusted', 'untrusted']) {
      const request = `req -x509 -newkey rsa:2048 -nodes -subj /CN=${name} -addext subjectAltName=DNS:localhost`;
      const files = `-keyout ${name}.key -out ${name}.pem`;
      execFileSync('/usr/bin/openssl', `${request} ${files}`.split(' '), { cwd: folder, stdio: 'pipe' });
    }
    const store = '-importcert -noprompt -file trusted.pem -keystore trusted.p12 -storepass changeit';
    execFileSync('/usr/bin/keytool', store.split(' '), { cwd: folder, stdio: 'pipe' });
  });

  test.for(EXAMPLE_NAMES)('%s sets aside only the message that the broker refuses', async (name, context) => {
    const url = await serve(context, 'config: { max_message_size: 1000 }');
    const example = start(context, name, [url], { LARGE: ODD_ORDER, BYTES: '2000' });
    await waitForOrders(example, OTHER_ORDERS);
    expect(example.stderr.match(/(?<=refused )order-\d+/g)).toEqual([ODD_ORDER]);
  });

  test.for(EXAMPLE_NAMES)('%s dead-letters a message whose handler fails', async (name, context) => {
    const url = await serve(context);
    const example = start(context, name, [url], { FAILING: ODD_ORDER });
    await waitForOrders(example, OTHER_ORDERS);
    // A restart of the connection would deliver it again.
    expect(example.stderr.match(/bad order/g)).toHaveLength(1);
    const connection = await connect(url);
    const channel = await connection.createChannel();
    const deadLetter = new Promise<ConsumeMessage | null>((resolve, reject) => {
      channel.on('error', reject).consume('orders.failed', resolve).catch(reject);
    });
    const message = await example.waitFor('the dead letter', deadLetter);
    await connection.close();
    expect(message?.content.toString()).toBe(ODD_ORDER);
  });

  test.for(EXAMPLE_NAMES.flatMap((name) => [[name, 'TCP'] as const, [name, 'TLS'] as const]))(
    '%s republishes after a blocked write over %s',
    async ([name, transport], context) => {
      const url = await serve(context);
      const relay = await openRelay(context, url, transport === 'TLS' ? 'trusted' : undefined);
      const example = start(context, name, [relay.url], { LARGE: ODD_ORDER, BYTES: `${BLOCKING_BYTES}` });
      await example.waitUntil('the large message on a second connection', () => relay.waitCauses >= 2);
      expect(example.stderr).not.toContain('refused');
    },
  );

  test.for(EXAMPLE_NAMES)('%s accepts only a trusted certificate for its host', async (name, context) => {
    const url = await serve(context);
    const untrusted = await openRelay(context, url, 'untrusted');
    const misnamed = await openRelay(context, url, 'trusted');
    const trusted = await openRelay(context, url, 'trusted');
    const urls = [untrusted.url, misnamed.url.replace('localhost', '127.0.0.1'), trusted.url];
    await waitForOrders(start(context, name, urls), ORDERS);
    expect(
      [untrusted, misnamed, trusted].map((relay) => [relay.connections > 0, relay.receivedBytes > 0]),
    ).toEqual([
      [true, false],
      [true, false],
      [true, true],
    ]);
  });
});

function addHooks(code: string, name: ExampleName): string {
  return Object.entries(HOOKS[name]).reduce((text, [place, hook]) => {
    if (!text.includes(place)) throw new Error(`the example for ${name} no longer contains ${place}`);
    return text.replace(place, hook);
  }, code);
}

/** Returns the URL of a new node. */
async function serve({ onTestFinished }: TestContext, more = ''): Promise<string> {
  const [scenario] = parse(`name: one\nrabbitmq: "4.3"\nnodes: [rabbit1]\n${more}`, { realClients: true });
  const served = await ServedCluster.open(scenario!, {
    version: '0',
    speed: 1,
    countsMetrics: false,
    forReport: false,
    host: null,
    port: 0,
    recording: path.join(mkdtempSync(path.join(folder, 'served-')), 'recording.jsonl'),
  });
  onTestFinished(async () => void (await served.end()));
  return served.urls[0]!;
}

function start(
  { onTestFinished }: TestContext,
  name: ExampleName,
  urls: readonly string[],
  hooks: Partial<Record<'LARGE' | 'BYTES' | 'FAILING', string>> = {},
): WatchedProcess {
  const env = {
    ...process.env,
    AMQP_URLS: urls.join(),
    LARGE: '',
    BYTES: '0',
    FAILING: '',
    ...hooks,
    NODE_EXTRA_CA_CERTS: locate('trusted.pem'),
    SSL_CERT_FILE: locate('trusted.pem'),
    JAVA_TOOL_OPTIONS: `-Djavax.net.ssl.trustStore=${locate('trusted.p12')} -Djavax.net.ssl.trustStorePassword=changeit`,
  };
  const example = new WatchedProcess(commands[name], { env });
  onTestFinished(() => example.kill());
  return example;
}

function waitForOrders(example: WatchedProcess, orders: readonly string[]): Promise<void> {
  return example.waitUntil(`${orders.join(', ')} to be processed`, () => {
    const processed = new Set(example.stdout.match(/(?<=processed )order-\d+/g));
    return orders.every((order) => processed.has(order));
  });
}

interface Relay {
  url: string;
  connections: number;
  /** After the TLS handshake, if there is one. */
  receivedBytes: number;
  waitCauses: number;
}

/** Forwards connections to a node. Each stalls in the middle of a large message, as on a frozen host. */
async function openRelay(
  { onTestFinished }: TestContext,
  target: string,
  certificate?: string,
): Promise<Relay> {
  const relay: Relay = { url: '', connections: 0, receivedBytes: 0, waitCauses: 0 };
  const url = new URL(target);
  const node = { host: url.hostname, port: Number(url.port) };
  const sockets: net.Socket[] = [];
  const forward = (near: net.Socket): void => {
    const far = net.connect(node);
    for (const socket of [near, far]) sockets.push(socket.on('error', () => {}));
    near.pipe(far).pipe(near);
    near.on('data', ({ length }: Buffer) => {
      relay.receivedBytes += length;
      if (near.bytesRead < BLOCKING_BYTES / 100) return;
      for (const socket of [near, far]) socket.unpipe().pause();
      relay.waitCauses += 1;
    });
  };
  const read = (extension: string): Buffer => readFileSync(locate(`${certificate}.${extension}`));
  const server: net.Server =
    certificate === undefined
      ? net.createServer(forward)
      : tls.createServer({ key: read('key'), cert: read('pem') }, forward);
  server.on('connection', () => (relay.connections += 1));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  url.protocol = certificate === undefined ? 'amqp' : 'amqps';
  url.host = `localhost:${(server.address() as net.AddressInfo).port}`;
  relay.url = url.href;
  return relay;
}
