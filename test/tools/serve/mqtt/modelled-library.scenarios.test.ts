// The real MQTT.js on a served cluster and the modelled one in a run meet the same faults, with the same outcome.
// The library's timers follow the cluster's clock.
import { Duplex } from 'node:stream';
import { type IClientOptions, MqttClient } from 'mqtt';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { countJobOutcomes } from '../../../../sim/analysis/result/job-outcomes.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { HostedCluster } from './hosted-cluster.ts';

const STEP_MS = 20;
const START_MS = 2_000;
const TURN_MS = 500;
const MESSAGES = 40;
const END_MS = 70_000;

interface LibraryCase {
  readonly chaos?: string;
  readonly qos?: 1 | 2;
  readonly watchdogMs?: number;
  readonly processingMs?: number;
}

function writeCluster({ chaos = '' }: LibraryCase): string {
  return `name: library\nrabbitmq: "4.2"\nnodes: [mq1, mq2, mq3]\nchaos: [${chaos}]\nsettle: 70s\n`;
}

function runModel(given: LibraryCase) {
  const { qos = 1, watchdogMs, processingMs = 0 } = given;
  const text = `${writeCluster(given)}workloads:
  - name: app
    publish: { protocol: ${qos === 2 ? 'mqtt5' : 'mqtt'}, qos: ${qos}, topic: a, via: [mq2], start: ${START_MS}ms,
      rate: ${1_000 / TURN_MS}/s, messages: ${MESSAGES}${watchdogMs ? `, watchdog: ${watchdogMs}ms` : ''} }
  - name: device
    consume: { protocol: mqtt, topic: a, clean_session: false, keepalive: 4s, processing_time: ${processingMs}ms }`;
  const { result } = simulate(loadText('library.yaml', text)[0]!);
  return {
    dropped: countJobOutcomes(result)['never sent'],
    received: result.messages.delivered_unique,
    hasTimedOut: result.answer.chain?.links.some(({ rule }) => rule === 'MJ-7') === true,
  };
}

function connect({ cluster }: HostedCluster, node: string, options: IClientOptions): MqttClient {
  const openStream = (): Duplex => {
    const stream = new Duplex({ read: () => {} });
    const close = (): void => void stream.destroy();
    const write = (bytes: readonly Buffer[]): void => void stream.push(Buffer.concat(bytes));
    const end = cluster.connectWithMqtt(node, { write, end: close, reset: close, read: () => {} });
    stream._write = (bytes: Buffer, _, done) => {
      end.received(bytes);
      done();
    };
    return stream.on('close', () => end.closed());
  };
  return new MqttClient(openStream, options).on('error', () => {});
}

async function runLibrary(given: LibraryCase) {
  const { qos = 1, watchdogMs, processingMs } = given;
  const host = new HostedCluster(writeCluster(given));
  const seen = { dropped: 0, hasTimedOut: false };
  const received = new Set<string>();
  const device = connect(host, 'mq1', { clientId: 'device', clean: false, keepalive: 4 }).subscribe('a', {
    qos: 1,
  });
  device.on('message', (_, payload) => received.add(String(payload)));
  device.on('error', ({ message }) => (seen.hasTimedOut ||= message === 'Keepalive timeout'));
  if (processingMs) device.handleMessage = (_, done) => void setTimeout(done, processingMs);

  const app = connect(host, 'mq2', { clientId: 'app', protocolVersion: qos === 2 ? 5 : 4 });
  if (watchdogMs) addWatchdog(app, watchdogMs);
  for (let turn = 0; turn < MESSAGES; turn += 1)
    setTimeout(
      () => app.publish('a', `m${turn}`, { qos }, (error) => (seen.dropped += error ? 1 : 0)),
      START_MS + turn * TURN_MS,
    );

  for (let nowMs = 0; nowMs < END_MS; nowMs += STEP_MS) {
    host.advance(STEP_MS * 1_000);
    await vi.advanceTimersByTimeAsync(STEP_MS);
  }
  return { ...seen, received: received.size, scope: host.cluster.end().result.answer.not_covered };
}

/** Drops the connection when a PUBACK is overdue. */
function addWatchdog(client: MqttClient, patienceMs: number): void {
  const timers = new Map<number | undefined, NodeJS.Timeout>();
  client.on('packetsend', ({ cmd, messageId }) => {
    const { stream } = client;
    if (cmd === 'publish')
      timers.set(
        messageId,
        setTimeout(() => stream.destroy(), patienceMs),
      );
  });
  client.on('packetreceive', ({ messageId }) => clearTimeout(timers.get(messageId)));
}

beforeEach(
  () => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] }),
);
afterEach(() => void vi.useRealTimers());

const QUEUE_DOWN = '{ at: 4250ms, kill: mq1, for: 10s }';

test.each<[string, LibraryCase, boolean]>([
  ["a crash of the publisher's node", { chaos: '{ at: 4250ms, kill: mq2, for: 5s }' }, false],
  ['a watchdog while the queue is down', { chaos: QUEUE_DOWN, watchdogMs: 4_100 }, true],
  [
    'a crash during a resend',
    {
      chaos: `${QUEUE_DOWN}, { at: 6s, rabbitmqctl: close_all_connections test, on: mq2 }, { at: 30s, kill: mq2, for: 2s }`,
    },
    true,
  ],
  ['QoS 2', { qos: 2 }, true],
  ['a slow subscriber', { processingMs: 900 }, false],
])('%s', async (_, given, drops) => {
  const { scope, ...real } = await runLibrary(given);
  expect(real.dropped > 0).toBe(drops);
  expect(runModel(given)).toEqual(real);
  expect(scope).toMatch(/cannot see messages/);
});
