// Real MQTT libraries publish, subscribe and resume a session on a served node as they do on RabbitMQ 4.2.5.
// `openBroker` says how to run these tests on a real one.
import { type EventEmitter, on, once } from 'node:events';
import { existsSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { connect, connectAsync } from 'mqtt';
import { describe, expect, test } from 'vitest';
import { WatchedProcess } from '../../../../bench/shared/processes.ts';
import { openBroker } from './broker.ts';

/** CI installs the clients, so a missing one is a failure there. */
function describeClient(file: string) {
  const isSkipped = !existsSync(file) && process.env['CI'] === undefined;
  return { isSkipped, why: isSkipped ? ` (skipped: ${file} is missing)` : '' };
}

const mosquitto = describeClient('/usr/bin/mosquitto_sub');
const paho = describeClient('/usr/lib/python3/dist-packages/paho');

async function run(command: readonly string[]): Promise<string> {
  const child = new WatchedProcess(command);
  expect({ code: await child.waitForExit(), errors: child.stderr }).toEqual({ code: 0, errors: '' });
  return child.stdout;
}

describe.each([4, 5] as const)('protocol level %i', (level) => {
  test('MQTT.js', async () => {
    const { url } = await openBroker();
    const topic = `js${level}/news`;
    const session = {
      clientId: `js${level}`,
      protocolVersion: level,
      clean: false,
      properties: { sessionExpiryInterval: 60 },
    };
    const first = await connectAsync(url, session);
    expect(await first.subscribeAsync(`js${level}/#`, { qos: 1 })).toMatchObject([{ qos: 1 }]);
    await first.endAsync();
    const publisher = await connectAsync(url, { protocolVersion: level });
    // More than the prefetch of 10.
    const payloads = Array.from({ length: 25 }, (_, index) => `message ${index}`);
    await Promise.all(payloads.map((payload) => publisher.publishAsync(topic, payload, { qos: 1 })));
    const second = connect(url, session);
    const events = second as unknown as EventEmitter;
    const messages = on(events, 'message');
    expect(await once(events, 'connect')).toMatchObject([{ sessionPresent: true }]);
    await publisher.publishAsync(topic, 'live', { qos: 0 });
    const received: string[] = [];
    for await (const [, payload] of messages) if (received.push(String(payload)) > payloads.length) break;
    expect(received).toEqual([...payloads, 'live']);
    await Promise.all([publisher.endAsync(), second.endAsync()]);
  });

  test.skipIf(mosquitto.isSkipped)(`mosquitto_pub and mosquitto_sub${mosquitto.why}`, async () => {
    const { url } = await openBroker();
    const { hostname, port } = new URL(url);
    const topic = `mosquitto${level}/news`;
    const common = ['-h', hostname, '-p', port, '-V', level === 5 ? '5' : '311', '-t', topic];
    const subscriber = ['/usr/bin/mosquitto_sub', ...common, '-q', '1', '-F', '%t %q %r %p'];
    const session = [...subscriber, '-c', '-i', `mosquitto${level}`];
    await run([...session, '-E']);
    await run(['/usr/bin/mosquitto_pub', ...common, '-q', '1', '-m', 'one']);
    await run(['/usr/bin/mosquitto_pub', ...common, '-q', '0', '-m', 'zero']);
    expect(await run([...session, '-C', '2'])).toBe(`${topic} 1 0 one\n${topic} 0 0 zero\n`);
    await run(['/usr/bin/mosquitto_pub', ...common, '-q', '1', '-m', 'kept', '-r']);
    expect(await run([...subscriber, '-C', '1'])).toBe(`${topic} 1 1 kept\n`);
  });

  test.skipIf(paho.isSkipped)(`Paho${paho.why}`, async () => {
    const { hostname, port } = new URL((await openBroker()).url);
    const script = path.join(import.meta.dirname, 'paho-session.py');
    const seen: unknown = JSON.parse(await run(['/usr/bin/python3', script, hostname, port, String(level)]));
    expect(seen).toEqual([0, 'subscribed', 1, ['zero', 0], ['one', 1], ['live', 1]]);
  });
});
