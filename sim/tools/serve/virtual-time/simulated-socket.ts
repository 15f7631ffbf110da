/**
 * The connection of an application on virtual time to a simulated node. The application keeps the socket that Node.js
 * has made, but its bytes go to the cluster. All that happens to the socket waits until the application is idle.
 */
import type { Socket } from 'node:net';
import process from 'node:process';
import type { DialFailure } from '../../../world/network/dial.ts';
import type { ClientSocket } from '../gateway/client-socket.ts';
import type { LiveClient } from '../live-cluster.ts';
import { ApplicationContext } from './virtual-process.ts';

type WriteCallback = (error?: Error | null) => void;

/** A socket with the members that its owner in Node.js uses. */
type OwnedSocket = Socket & { connecting: boolean; _unrefTimer(): void };

/** The functions of the cluster that a simulated socket uses. */
export interface SocketOptions {
  /** The host and the port that the application has named, for errors. */
  readonly host: string;
  readonly port: number;
  readonly connect: (socket: ClientSocket) => LiveClient;
  /** Does something to the application as soon as the application is idle. */
  readonly whenIdle: (action: () => void) => void;
  readonly closed: () => void;
}

export class SimulatedSocket implements ClientSocket {
  private readonly socket: OwnedSocket;
  private readonly options: SocketOptions;
  private readonly context = new ApplicationContext('virtual socket');
  /** Notifies the process of the application that this socket is closed. */
  private readonly letGo: (() => void) | undefined;
  private client: LiveClient | undefined;
  /** Data that is not sent yet, because the connection is not open or the node does not read. */
  private held: { readonly bytes: Buffer; readonly done: WriteCallback } | undefined;
  private isHolding = true;
  /** True while the application does not read what has arrived. */
  private isFull = false;
  private failure: DialFailure | undefined;
  private isLeft = false;

  constructor(given: Socket, options: SocketOptions) {
    const socket = given as OwnedSocket;
    this.socket = socket;
    this.options = options;
    Object.assign(socket, {
      connecting: true,
      _peername: { address: options.host, port: options.port, family: 'IPv4' },
      _read: () => this.reads(),
      _write: (data: Buffer | string, encoding: BufferEncoding, done: WriteCallback) =>
        this.send(typeof data === 'string' ? Buffer.from(data, encoding) : Buffer.from(data), done),
      _writev: null,
      _final: (done: WriteCallback) => {
        this.leave();
        done();
      },
      _destroy: (error: Error | null, done: WriteCallback) => {
        socket.connecting = false;
        socket.setTimeout(0);
        this.leave();
        this.letGo?.();
        options.closed();
        done(error);
        process.nextTick(() => socket.emit('close', error !== null));
      },
    });
    this.letGo = this.context.process?.holds({ isAwaited: true, release: () => this.abandon() });
  }

  /** Calls the node. The socket is open when the node has answered. */
  dial(): void {
    this.client = this.options.connect(this);
  }

  // --- from the application -----------------------------------------------------------------------------------

  private send(bytes: Buffer, done: WriteCallback): void {
    if (this.isHolding) {
      this.held = { bytes, done };
      return;
    }
    this.isActive();
    this.client?.received(bytes);
    done();
  }

  private reads(): void {
    if (!this.isFull) return;
    this.isFull = false;
    this.client?.reads(true);
  }

  /** Closes the socket as the end of a process does: the application hears nothing of it. */
  private abandon(): void {
    this.socket.removeAllListeners();
    this.socket.on('error', () => {});
    this.socket.destroy();
  }

  private leave(): void {
    if (this.isLeft) return;
    this.isLeft = true;
    this.client?.closed();
  }

  // --- from the cluster ---------------------------------------------------------------------------------------

  opened(): void {
    this.later(() => {
      this.socket.connecting = false;
      this.socket.emit('connect');
      this.socket.emit('ready');
      this.read(true);
    });
  }

  failed(reason: DialFailure): void {
    this.failure = reason;
  }

  write(buffers: readonly Buffer[]): void {
    const bytes = Buffer.concat(buffers);
    this.later(() => {
      this.isActive();
      if (this.socket.push(bytes)) return;
      this.isFull = true;
      this.client?.reads(false);
    });
  }

  end(): void {
    this.later(() => this.socket.push(null));
  }

  reset(): void {
    const { text, ...details } = this.failureDetails();
    this.later(() => this.socket.destroy(Object.assign(new Error(text), details)));
  }

  /** The message and the fields of the error that Node.js has for a reset, a refusal or a timeout. */
  private failureDetails() {
    if (this.failure === undefined) return { text: 'read ECONNRESET', code: 'ECONNRESET', syscall: 'read' };
    const { host, port } = this.options;
    const code = this.failure === 'refused' ? 'ECONNREFUSED' : 'ETIMEDOUT';
    return { text: `connect ${code} ${host}:${port}`, code, syscall: 'connect', address: host, port };
  }

  read(reads: boolean): void {
    this.isHolding = !reads;
    const { held } = this;
    if (!reads || held === undefined) return;
    this.held = undefined;
    this.later(() => this.send(held.bytes, held.done));
  }

  private later(action: () => void): void {
    this.options.whenIdle(() => {
      if (!this.socket.destroyed) this.context.run(action);
    });
  }

  /** Begins the time anew after which the socket counts as idle. */
  private isActive(): void {
    this.socket._unrefTimer();
  }
}
