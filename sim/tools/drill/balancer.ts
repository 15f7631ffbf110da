/**
 * One address in front of a served cluster. The address leads to the nodes that run, one after the other, as a load
 * balancer does.
 */
import { connect, createServer, type Server, type Socket } from 'node:net';
import { listen, type LiveCluster, type Ports } from '../serve/index.ts';

export class Balancer {
  private server: Server | null = null;
  private readonly sockets = new Set<Socket>();
  private next = 0;

  /** The balancer of the first `nodes` nodes. */
  constructor(
    private readonly cluster: LiveCluster,
    private readonly ports: Ports,
    private readonly nodes = Infinity,
  ) {}

  /** True if the address was used. */
  get isUsed(): boolean {
    return this.next > 0;
  }

  /** Listens on a port of its own, and resolves with its URL. */
  async open(): Promise<string> {
    const { ports } = this;
    this.server = createServer((client) => this.accept(client));
    return ports.formatUrl(await listen(this.server, ports.host, 0));
  }

  accept(client: Socket): void {
    const { cluster, ports } = this;
    const running = ports.ports
      .slice(0, this.nodes)
      .filter(({ node }) => cluster.broker.node(node).portState === 'open');
    const chosen = running[this.next % running.length];
    this.next += 1;
    if (chosen === undefined) {
      client.destroy();
      return;
    }
    const node = connect(chosen.port, ports.host);
    for (const [from, to] of [
      [client, node],
      [node, client],
    ] as const) {
      this.sockets.add(from);
      from.setNoDelay(true);
      from.pipe(to);
      // The `close` event follows an error.
      from.on('error', () => {});
      from.on('close', () => {
        this.sockets.delete(from);
        to.destroy();
      });
    }
  }

  close(): void {
    this.server?.close();
    for (const socket of this.sockets) socket.destroy();
  }
}
