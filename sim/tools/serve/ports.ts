/**
 * The ports of a live cluster. Each node has its own port for a protocol, which is open while the simulated node
 * listens.
 */
import { createServer, type Server, type Socket } from 'node:net';
import { createSecureContext, type SecureContext, TLSSocket } from 'node:tls';
import { setTimeout } from 'node:timers/promises';
import type { Certificate } from './certificate.ts';
import type { ClientSocket } from './gateway/client-socket.ts';
import type { LiveCluster } from './live-cluster.ts';

type PortProtocol = 'amqp' | 'mqtt';

export interface PortOptions {
  readonly protocol: PortProtocol;
  /** The address to listen on. Null: only clients on this machine can connect. */
  readonly host: string | null;
  /** The port of the first node; the others follow. 0 means free ports. */
  readonly firstPort: number;
  /** The certificate for clients that begin with TLS, on the same ports. */
  readonly certificate: Certificate;
}

export interface NodePort {
  readonly node: string;
  readonly port: number;
}

/** The first byte of a TLS handshake. */
const TLS_HANDSHAKE = 0x16;

/** Thrown if another program uses a port. */
export class PortTaken extends Error {
  /** Set if the port was meant for the clients of a node. */
  protocol: PortProtocol | undefined;
}

/** The time that clients have to send their first bytes. */
const FIRST_WORD_MS = 10_000;
/** The time that clients have to read the last bytes before their sockets are destroyed. */
const CLOSING_MS = 500;

const LOOPBACK = '127.0.0.1';
/** The IPv6 address of `localhost`. Machines without IPv6 do without it. */
const LOOPBACK_6 = '::1';

export class Ports {
  /** The address given to clients. */
  readonly host: string;
  readonly ports: NodePort[] = [];
  private readonly hosts: readonly string[];
  /** The servers of the nodes that listen, by node, with one server for each address. */
  private readonly servers = new Map<string, readonly Server[]>();
  private readonly sockets = new Set<Socket>();
  private readonly secureContext: SecureContext;
  private isClosed = false;

  private constructor(
    private readonly cluster: LiveCluster,
    readonly protocol: PortProtocol,
    host: string | null,
    certificate: Certificate,
  ) {
    this.secureContext = createSecureContext(certificate);
    this.host = host ?? LOOPBACK;
    this.hosts = host === null ? [LOOPBACK, LOOPBACK_6] : [host];
  }

  /** Opens the ports. Clients may connect when the promise resolves. Throws PortTaken. */
  static async open(
    cluster: LiveCluster,
    { protocol, host, firstPort, certificate }: PortOptions,
  ): Promise<Ports> {
    const ports = new Ports(cluster, protocol, host, certificate);
    try {
      // The ports are opened one after the other, so that an error names the first port that is taken.
      for (const [index, { name: node }] of cluster.scenario.nodes.entries())
        ports.ports.push({ node, port: await ports.listen(node, firstPort === 0 ? 0 : firstPort + index) });
    } catch (error) {
      await ports.close();
      if (error instanceof PortTaken) error.protocol = protocol;
      throw error;
    }
    cluster.onTurn(() => ports.followNodes());
    return ports;
  }

  get urls(): readonly string[] {
    return this.ports.map(({ port }) => this.formatUrl(port));
  }

  formatUrl(port: number): string {
    return `${this.protocol}://guest:guest@${this.host}:${port}`;
  }

  /** Resolves when the last bytes are sent, or after a time-out if clients do not read them. */
  async close(): Promise<void> {
    this.isClosed = true;
    for (const server of [...this.servers.values()].flat()) server.close();
    for (const socket of this.sockets) socket.destroySoon();
    const endMs = performance.now() + CLOSING_MS;
    while (this.sockets.size > 0 && performance.now() < endMs) await setTimeout(1);
    for (const socket of this.sockets) socket.destroy();
  }

  /** Opens the port of a node on each address. Resolves with the port. */
  private async listen(node: string, wanted: number): Promise<number> {
    const servers = this.hosts.map(() => createServer((socket) => this.accept(node, socket)));
    this.servers.set(node, servers);
    const [first, ...others] = servers;
    const port = await listen(first!, this.host, wanted);
    for (const [index, server] of others.entries())
      await listen(server, this.hosts[index + 1]!, port).catch(() => {});
    return port;
  }

  /** Opens and closes ports as the simulated nodes do: a node that does not listen refuses connections. */
  private followNodes(): void {
    if (this.isClosed) return;
    for (const { node, port } of this.ports) {
      const isOpen = this.cluster.broker.node(node).portState !== 'closed';
      const servers = this.servers.get(node);
      if (isOpen === (servers !== undefined)) continue;
      for (const server of servers ?? []) server.close();
      this.servers.delete(node);
      // Another program may have taken the port in the meantime. The next turn tries again.
      if (isOpen) this.listen(node, port).catch(() => this.servers.delete(node));
    }
  }

  /** Takes a new connection. The first byte of the client says whether it uses TLS. */
  private accept(node: string, socket: Socket): void {
    this.sockets.add(socket);
    socket.setNoDelay(true);
    socket.on('close', () => this.sockets.delete(socket));
    // The `close` event follows and ends the connection, so the error needs no handling.
    socket.on('error', () => {});
    // A client that sends nothing is disconnected, as a real node does.
    socket.setTimeout(FIRST_WORD_MS, () => socket.destroy());
    socket.once('data', (first) => {
      socket.setTimeout(0);
      socket.pause();
      socket.unshift(first);
      if (first[0] !== TLS_HANDSHAKE) return this.attach(node, socket);
      const secure = new TLSSocket(socket, { isServer: true, secureContext: this.secureContext });
      secure.on('error', () => socket.destroy());
      this.attach(node, secure);
    });
  }

  private attach(node: string, socket: Socket): void {
    const { cluster } = this;
    const ours = new NetSocket(socket);
    const client =
      this.protocol === 'mqtt' ? cluster.connectWithMqtt(node, ours) : cluster.connect(node, ours);
    ours.whenFull = () => client.reads(false);
    socket.on('data', (bytes) => client.received(bytes));
    socket.on('drain', () => {
      if (ours.makesRoom()) client.reads(true);
    });
    socket.on('close', () => client.closed());
    socket.resume();
  }
}

/** The amount of unsent data after which a client counts as not reading. */
const UNSENT_MAX_BYTES = 262_144;

class NetSocket implements ClientSocket {
  /**
   * Called when the client does not read what is written to it. The `drain` event tells that the client reads again.
   */
  whenFull: () => void = () => {};
  private isFull = false;

  constructor(private readonly socket: Socket) {}

  /** Notes that all data was sent. Returns true if the client had not been reading. */
  makesRoom(): boolean {
    const wasFull = this.isFull;
    this.isFull = false;
    return wasFull;
  }

  write(bytes: readonly Buffer[]): void {
    const { socket } = this;
    if (!socket.writable) return;
    socket.write(bytes.length === 1 ? bytes[0]! : Buffer.concat(bytes));
    if (this.isFull || socket.writableLength < UNSENT_MAX_BYTES) return;
    this.isFull = true;
    setImmediate(() => this.whenFull());
  }

  end(): void {
    this.socket.end();
  }

  reset(): void {
    if (this.socket instanceof TLSSocket) this.socket.destroy();
    else this.socket.resetAndDestroy();
  }

  read(reads: boolean): void {
    if (reads) this.socket.resume();
    else this.socket.pause();
  }
}

/** Opens a server. Resolves with its port. Rejects with PortTaken if another program uses the port. */
export function listen(server: Server, host: string, port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      const taken = `port ${port} on ${host} is taken`;
      reject(error.code === 'EADDRINUSE' ? new PortTaken(taken) : error);
    });
    server.listen(port, host, () => {
      const address = server.address();
      resolve(typeof address === 'object' && address !== null ? address.port : port);
    });
  });
}
