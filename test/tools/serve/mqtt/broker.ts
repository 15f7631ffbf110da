/** A broker for MQTT tests, and a client that sends and expects single packets. */
import { on, once } from 'node:events';
import { connect, type Socket } from 'node:net';
import process from 'node:process';
import { generate, type IConnectPacket, type IPublishPacket, type Packet, parser } from 'mqtt-packet';
import { onTestFinished } from 'vitest';
import { parse } from '../../../../sim/inputs/load.ts';
import { enableMqtt } from '../../../../sim/scenario/protocol-support.ts';
import type { Scenario } from '../../../../sim/scenario/model.ts';
import { type Served, serveScenario } from '../live-cluster.ts';

export const ONE_NODE = 'name: mqtt\nrabbitmq: "4.2"\nnodes: [rabbit1]\n';

export function loadWithMqtt(text = ONE_NODE): Scenario {
  return enableMqtt(parse(text, { realClients: true })[0]!);
}

export function serveMqtt(text = ONE_NODE): Promise<Served> {
  return serveScenario(loadWithMqtt(text));
}

/**
 * A served node, for tests whose expectations are what RabbitMQ 4.2.5 does. To check them, set `WATERSHIP_MQTT_URL` and
 * `WATERSHIP_AMQP_URL` to a new node of your own.
 */
export async function openBroker(): Promise<{ readonly url: string; readonly amqpUrl: string }> {
  const { WATERSHIP_MQTT_URL: url, WATERSHIP_AMQP_URL: amqpUrl = '' } = process.env;
  if (url !== undefined) return { url, amqpUrl };
  const { mqttUrls, urls } = await serveMqtt();
  return { url: mqttUrls[0]!, amqpUrl: urls[0]! };
}

export function toPublish(
  topic: string,
  payload: string,
  more: Partial<IPublishPacket> = {},
): IPublishPacket {
  return { cmd: 'publish', topic, payload, qos: 1, messageId: 1, dup: false, retain: false, ...more };
}

export class RawMqttClient {
  readonly socket: Socket;
  private readonly packets: AsyncIterator<unknown[]>;

  constructor(
    url: string,
    private readonly protocolVersion: 3 | 4 | 5,
  ) {
    const { hostname, port } = new URL(url);
    const reader = parser({ protocolVersion });
    this.packets = on(reader, 'packet');
    this.socket = connect(Number(port), hostname).setNoDelay();
    this.socket.on('data', (bytes) => reader.parse(bytes));
    this.socket.on('error', () => {});
    this.socket.on('close', () => reader.emit('packet', 'closed'));
    onTestFinished(() => void this.socket.destroy());
  }

  /** Resolves with the client and the answer to its CONNECT. */
  static async open(url: string, clientId: string, more: Partial<IConnectPacket> = {}) {
    const { protocolVersion = 5 } = more;
    const client = new RawMqttClient(url, protocolVersion);
    const connack = await client.ask({
      cmd: 'connect',
      clientId,
      protocolVersion,
      clean: true,
      keepalive: 0,
      ...more,
    });
    return Object.assign(client, { connack });
  }

  send(packet: Packet | Buffer): void {
    const { protocolVersion } = this;
    this.socket.write(Buffer.isBuffer(packet) ? packet : generate(packet, { protocolVersion }));
  }

  /** The next packet, with its payload as text, or `closed`. */
  async next(): Promise<unknown> {
    const [packet] = (await this.packets.next()).value as [Packet | 'closed'];
    return packet !== 'closed' && packet.cmd === 'publish'
      ? { ...packet, payload: String(packet.payload) }
      : packet;
  }

  ask(packet: Packet | Buffer): Promise<unknown> {
    this.send(packet);
    return this.next();
  }

  subscribe(topic: string, qos: 0 | 1 | 2, options: object = {}): Promise<unknown> {
    return this.ask({ cmd: 'subscribe', messageId: 1, subscriptions: [{ topic, qos, ...options }] });
  }

  /** Resolves when the broker has closed the connection. */
  async disconnect(reasonCode = 0): Promise<void> {
    this.send({ cmd: 'disconnect', reasonCode });
    await once(this.socket, 'close');
  }
}
