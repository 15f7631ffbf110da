/** Promise: a drill judges each MQTT client by its own answers, and blames none for a session that is down. */
import mqtt, { type IClientOptions, type MqttClient } from 'mqtt';
import { expect, test } from 'vitest';
import { drill, type DrillBroker } from '../../../sim/tools/drill/library.ts';
import { fileWith } from '../../app/cli/captured.ts';

function connect({ mqttUrls }: DrillBroker, clientId: string, options: IClientOptions = {}): MqttClient {
  const servers = mqttUrls.map((url) => ({ host: new URL(url).hostname, port: Number(new URL(url).port) }));
  return mqtt.connect({ servers, clientId, reconnectOnConnackError: true, ...options }).on('error', () => {});
}

const OPTIONS = { mqtt: true, only: ['node-killed'], waitSeconds: 10 } as const;

test.each([
  [true, null],
  [false, 'resubscribed, but does not acknowledge messages'],
])('a subscriber does not answer for another with the same filter (both work: %s)', async (works, reason) => {
  const result = await drill((broker) => {
    connect(broker, 'lamp').subscribe('commands/+', { qos: 1 });
    const door = connect(broker, 'door').subscribe('commands/+', { qos: 1 });
    if (!works) door.on('close', () => (door.handleMessage = () => {}));
  }, OPTIONS);
  expect(result).toMatchObject({ mqtt: { subscriptions: 2 }, failovers: [{ reason }] });
});

test('a publisher does not answer for another that has given up', async () => {
  const result = await drill((broker) => {
    const clients = [connect(broker, 'lamp'), connect(broker, 'door', { reconnectPeriod: 0 })];
    for (const client of clients) setInterval(() => client.publish('readings', '1'), 1_000);
  }, OPTIONS);
  expect(result.failovers).toMatchObject([{ reason: 'reconnected only some of its clients' }]);
});

test.each([
  [false, 'inconclusive'],
  [true, 'recovered'],
])('the node of a session stays down (clean: %s): %s', async (clean, outcome) => {
  const gone = 'name: gone\nnodes: [rabbit1, rabbit2, rabbit3]\nchaos: [{ at: 1s, kill: rabbit1 }]\n';
  const result = await drill(
    (broker) => connect(broker, 'lamp', { clean }).subscribe('commands/+', { qos: 1 }),
    { ...OPTIONS, only: [], failovers: [fileWith('gone.yaml', gone)] },
  );
  expect(result.failovers).toMatchObject([{ outcome }]);
});
