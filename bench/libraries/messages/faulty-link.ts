/** A TCP proxy on the loopback interface that can swallow all bytes, and then reset its connections. */
import { connect, createServer, type Socket } from 'node:net';
import type { BrokerAddress } from '../../../sim/tools/conform/real-connection.ts';
import { listen } from '../../../sim/tools/serve/ports.ts';

export class FaultyLink {
  private isCut = false;
  private readonly sockets = new Set<Socket>();
  private readonly server = createServer({ noDelay: true }).unref();

  async open({ hostname: host, port }: BrokerAddress): Promise<BrokerAddress> {
    this.server.on('connection', (client) => {
      const broker = connect({ host, port, noDelay: true });
      this.forward(client, broker);
      this.forward(broker, client);
    });
    return { hostname: '127.0.0.1', port: await listen(this.server, '127.0.0.1', 0) };
  }

  cut(): void {
    this.isCut = true;
  }

  reset(): void {
    for (const socket of this.sockets) socket.resetAndDestroy();
    this.isCut = false;
  }

  close(): void {
    this.server.close();
  }

  private forward(from: Socket, to: Socket): void {
    this.sockets.add(from);
    from.on('data', (bytes) => this.isCut || to.write(bytes));
    from.on('error', () => to.destroy());
    from.on('close', () => {
      this.sockets.delete(from);
      to.end();
    });
  }
}
