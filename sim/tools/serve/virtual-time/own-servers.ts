/**
 * The servers of an application on virtual time, such as the HTTP server of a service. They open no real port. Clients
 * of the same application reach them, and nothing leaves the process.
 */
import { type Server, Socket } from 'node:net';
import process from 'node:process';
import type { LiveClient } from '../live-cluster.ts';
import { SimulatedSocket } from './simulated-socket.ts';
import type { SocketAddress } from './surroundings.ts';
import { ApplicationContext } from './virtual-process.ts';

/** A server with the members that its owner in Node.js uses. */
type OwnedServer = Server & { _handle: object | null; _connections: number; _emitCloseIfDrained(): void };

interface Listening {
  readonly server: OwnedServer;
  /** The context in which the application has started the server. */
  readonly context: ApplicationContext;
}

/** The port before the first that a server gets if it asks for any free port. */
const BEFORE_FREE_PORTS = 49_151;

const LOCAL_HOSTS: ReadonlySet<string> = new Set(['localhost', '127.0.0.1', '::1', '0.0.0.0', '::']);

export class OwnServers {
  /** The servers by their port, or by the path of their local socket. */
  private readonly listening = new Map<number | string, Listening>();
  /** All ports and paths that had a server at some time. */
  private readonly known = new Set<number | string>();
  private readonly sockets = new Set<SimulatedSocket>();
  private lastPort = BEFORE_FREE_PORTS;

  /** `whenIdle` does something to the application as soon as the application is idle. */
  constructor(private readonly whenIdle: (action: () => void) => void) {}

  listen(given: Server, { host = '::', port = 0, path }: SocketAddress): void {
    const server = given as OwnedServer;
    const place = path ?? (Number(port) === 0 ? this.freePort() : Number(port));
    if (this.listening.has(place)) {
      const error = Object.assign(new Error(`listen EADDRINUSE: address already in use ${place}`), {
        code: 'EADDRINUSE',
        syscall: 'listen',
        address: host,
        port: place,
      });
      process.nextTick(() => server.emit('error', error));
      return;
    }
    const context = new ApplicationContext('virtual server');
    this.listening.set(place, { server, context });
    const letGo = context.process?.holds({
      isAwaited: true,
      release: () => this.listening.delete(place),
    });
    this.known.add(place);
    const address =
      path === undefined ? { address: host, port: place, family: host.includes(':') ? 'IPv6' : 'IPv4' } : {};
    server._handle = {
      ref: () => {},
      unref: () => {},
      close: () => {
        this.listening.delete(place);
        letGo?.();
      },
      getsockname: (out: object) => {
        Object.assign(out, address);
        return 0;
      },
    };
    process.nextTick(() => server.emit('listening'));
  }

  private freePort(): number {
    do this.lastPort += 1;
    while (this.listening.has(this.lastPort));
    return this.lastPort;
  }

  /** Connects a socket to a server of the application. Returns false if the address never had one. */
  connect(socket: Socket, { host = 'localhost', port, path }: SocketAddress): boolean {
    const place = path ?? Number(port);
    if (!this.known.has(place) || (path === undefined && !LOCAL_HOSTS.has(host))) return false;
    let far!: SimulatedSocket;
    const near = this.simulated(socket, place, () => far);
    const found = this.listening.get(place);
    if (found === undefined) {
      near.failed('refused');
      near.reset();
      return true;
    }
    const { server, context } = found;
    const accepted = Object.assign(new Socket({ allowHalfOpen: true }), { server, _server: server });
    context.run(() => {
      far = this.simulated(accepted, place, () => near);
    });
    server._connections += 1;
    accepted.once('close', () => {
      server._connections -= 1;
      server._emitCloseIfDrained();
    });
    this.whenIdle(() => {
      near.dial();
      far.dial();
      far.opened();
      context.run(() => server.emit('connection', accepted));
      near.opened();
    });
    return true;
  }

  /** One end of a connection. `other` is the other end. */
  private simulated(socket: Socket, place: number | string, other: () => SimulatedSocket): SimulatedSocket {
    const client: LiveClient = {
      received: (bytes) => other().write([bytes]),
      reads: (reads) => other().read(reads),
      closed: () => other().end(),
    };
    const end = new SimulatedSocket(socket, {
      host: '127.0.0.1',
      port: Number(place),
      whenIdle: this.whenIdle,
      connect: () => client,
      closed: () => this.sockets.delete(end),
    });
    this.sockets.add(end);
    return end;
  }

  /** Ends all connections, so that no client keeps one for a later rehearsal. */
  close(): void {
    for (const socket of this.sockets) socket.end();
  }
}
