/** A live cluster whose clock the test advances, with MQTT clients that need no sockets. */
import { generate, type IConnectPacket, type Packet, parser } from 'mqtt-packet';
import { type LiveClient, LiveCluster } from '../../../../sim/tools/serve/live-cluster.ts';
import { loadWithMqtt } from './broker.ts';

const SETTLE_US = 200_000;

export class HostedCluster {
  readonly cluster: LiveCluster;

  constructor(text?: string) {
    const options = { version: '0', seed: 1, speed: 1, forReport: false, nowMs: null, epochSeconds: 0 };
    this.cluster = new LiveCluster(loadWithMqtt(text), options);
  }

  advance(durationUs = SETTLE_US): void {
    const { cluster } = this;
    cluster.broker.advance(cluster.nowUs + durationUs);
    cluster.flush();
  }

  /** Connects a client, and lets the node answer. */
  open(clientId: string, more: Partial<IConnectPacket> = {}, node = 'rabbit1'): HostedClient {
    const { protocolVersion = 5 } = more;
    const client = new HostedClient(this, node, protocolVersion);
    client.send({ cmd: 'connect', clientId, protocolVersion, clean: true, keepalive: 0, ...more });
    return client;
  }
}

export class HostedClient {
  /** The parser throws if the node writes anything else than packets. */
  readonly received: Packet[] = [];
  readonly end: LiveClient;
  isClosed = false;

  constructor(
    private readonly host: HostedCluster,
    node: string,
    readonly protocolVersion: 3 | 4 | 5,
  ) {
    const reader = parser({ protocolVersion }).on('packet', (packet) => this.received.push(packet));
    const close = (): void => void (this.isClosed = true);
    const write = (bytes: readonly Buffer[]): void => void reader.parse(Buffer.concat(bytes));
    this.end = host.cluster.connectWithMqtt(node, { write, end: close, reset: close, read: () => {} });
  }

  /** Sends the packets together, and lets the node answer. */
  send(...packets: readonly Packet[]): void {
    const { protocolVersion } = this;
    this.end.received(Buffer.concat(packets.map((packet) => generate(packet, { protocolVersion }))));
    this.host.advance();
  }

  subscribe(topic: string, qos: 0 | 1): void {
    this.send({ cmd: 'subscribe', messageId: 1, subscriptions: [{ topic, qos }] });
  }

  /** Acknowledges the deliveries since the last call, and returns their payloads. */
  takeDeliveries(): readonly string[] {
    const deliveries = this.received.splice(0).filter((packet) => packet.cmd === 'publish');
    const open = deliveries.filter(({ qos }) => qos > 0);
    this.send(
      ...open.map(({ messageId }) => ({ cmd: 'puback', messageId: messageId!, reasonCode: 0 }) as const),
    );
    return deliveries.map(({ payload }) => String(payload));
  }
}
