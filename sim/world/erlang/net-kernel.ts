/**
 * The distribution of one VM: one connection to each peer (NET-1 to NET-11). A signal or a ping opens a connection. A
 * closed socket, the net tick (`net-ticktime.ts`) or a deliberate disconnect ends it.
 *
 * The handshake takes two round trips. epmd, hidden nodes and TLS are left out. A peer with a different cookie is
 * refused, as in the real handshake (NET-20). Bytes on an idle link are not simulated: every RabbitMQ node writes
 * something every 100 ms (NET-4), which the TCP connection knows as its chatter.
 */
import { FRAGMENT_BYTES } from '../../catalog/versions/defaults.ts';
import { Priority, type Simulation } from '../../kernel/virtual-clock.ts';
import type { Internet } from '../network/dial.ts';
import type { PeerLoss } from '../records/cluster.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import type { NetworkHost, TcpEnd } from '../network/tcp.ts';
import { BUSY_LIMIT_BYTES, DRAINED_BYTES, Peer, type Signal, type Suspendable } from './peer.ts';
import { NetTicker, type TickOptions } from './net-ticktime.ts';
import { announceWait } from '../records/measured-waits.ts';
import type { NodeName } from '../records/names.ts';

const { NET_10, NET_11, NET_14, NET_20, NET_23 } = rulesByName;

export const DISTRIBUTION_PORT = 25672;
const CHATTER_INTERVAL_US = 100_000;
const NET_SETUPTIME_US = 7_000_000;
/** Time until a name server answers that it does not know a name. */
const LOOK_UP_US = 1_000;

/** A message of the handshake. `kind` distinguishes it from the signals that follow on the same connection. */
type Handshake = { readonly kind: 'handshake' } & (
  | { readonly step: 'name'; readonly node: string; readonly cookie: string }
  | { readonly step: 'ok' | 'not_allowed' | 'nok' | 'ready' | 'confirmed' }
);

const HANDSHAKE_BYTES = 80;
/**
 * Time that a VM's process needs for each message of the handshake. A peer whose first message waits in the socket of a
 * thawed VM logs the nodeup one such step after that VM's first log line (median of 12 cases: 3 ms).
 */
const STEP_MEDIAN_US = 2_500;
const STEP_P99_US = 4_000;

export interface NetKernelOptions extends TickOptions {
  readonly cookie: string;
  /** Called when the output queue for a peer is full. Processes that send to that peer are suspended from now on. */
  readonly portBusy?: (peer: string) => void;
}

/** The VM as its distribution sees it. */
export interface DistributedVm {
  readonly node: NodeName;
  readonly simulation: Simulation;
  readonly machine: NetworkHost;
  readonly internet: Internet;
  readonly why: { lost(node: string): RecordNumber };
  readonly isFrozen: boolean;
  /** True if the VM's processes run. */
  readonly runnable: boolean;
  /** Runs `action` now, or after the thaw if the VM is frozen. */
  whenRunning(action: () => void): void;
  /** Runs `action` as a process would, which is a moment later after a thaw. */
  whenScheduled(action: () => void): void;
  /** Handles a signal from another VM. Signals come in the order in which that VM sent them. */
  receiveSignal(signal: Signal, from: string): void;
  nodeUp(node: string, connection: number): void;
  /** Handles the loss of a connection. All its effects happen at one instant (NET-15). */
  nodeDown(node: string, reason: string, because: RecordNumber): void;
  /**
   * Fails all calls, monitors and links that depend on the connection to `node`: it was lost, or could not be made. A
   * connection that never came up causes no `nodedown` (NET-10).
   */
  connectionFailed(node: string): void;
}

export class NetKernel {
  private readonly peers = new Map<string, Peer>();
  readonly ticker: NetTicker;
  /** Grows whenever a connection comes up or goes down. */
  connectionsVersion = 0;
  /** Peers that refused the last connection attempt of this VM (NET-20). */
  readonly refusedBy = new Set<string>();
  /** `dist_auto_connect`: if true, a signal to a node that is not connected opens a connection. */
  private autoConnect = true;

  constructor(
    private readonly vm: DistributedVm,
    readonly options: NetKernelOptions,
  ) {
    vm.machine.listen(DISTRIBUTION_PORT, (end) => this.accept(end));
    this.ticker = new NetTicker(vm, options, this.peers, (peer) => this.drop(peer, 'net_tick_timeout'));
  }

  connectedNodes(): string[] {
    const nodes: string[] = [];
    for (const peer of this.peers.values()) if (peer.state === 'up') nodes.push(peer.node);
    return nodes;
  }

  get hasConnection(): boolean {
    if (this.peers.size === 0) return false;
    return this.connectedNodes().length > 0;
  }

  /** The nodes to which this VM tries to connect. */
  nodesBeingDialled(): string[] {
    const nodes: string[] = [];
    for (const peer of this.peers.values()) if (peer.state === 'pending') nodes.push(peer.node);
    return nodes;
  }

  isConnected(node: string): boolean {
    return this.peers.get(node)?.state === 'up';
  }

  socketTo(node: string): TcpEnd | undefined {
    return this.peers.get(node)?.end;
  }

  /** Time at which a connected peer last sent something, small regular messages included (NET-4). */
  lastHeardUs(node: string): number | undefined {
    return this.isConnected(node) ? this.peers.get(node)!.end!.lastHeardUs() : undefined;
  }

  setAutoConnect(enabled: boolean): void {
    this.autoConnect = enabled;
  }

  /**
   * Sends a signal over the connection, or queues it until there is one. Returns true if the connection is busy by now,
   * so that the sender must be suspended (`suspend`).
   */
  transmit(node: string, signal: Signal, bytes: number, connect: boolean): boolean {
    let peer = this.peers.get(node);
    if (peer !== undefined && peer.state === 'up') {
      peer.end!.send(signal, bytes);
      return peer.end!.isFull;
    }
    if (peer === undefined) {
      if (!connect) return false;
      if (!this.autoConnect) {
        this.vm.connectionFailed(node);
        return false;
      }
      peer = this.startConnecting(node);
    }
    peer.queue.push({ signal, bytes });
    return false;
  }

  /**
   * Sends a signal, or queues it while a connection is being set up. Drops the signal and returns false if there is no
   * connection and no attempt, or if the connection is busy, so that the sender would be suspended.
   */
  transmitIfFree(node: string, signal: Signal, bytes: number): boolean {
    const peer = this.peers.get(node);
    if (peer === undefined) return false;
    if (peer.state !== 'up') peer.queue.push({ signal, bytes });
    else if (peer.end!.isFull) {
      this.options.markRule(NET_14);
      return false;
    } else peer.end!.send(signal, bytes);
    return true;
  }

  /** Suspends a process, because the connection was busy after its send. */
  suspend(node: string, sender: Suspendable): void {
    this.options.markRule(NET_14);
    const { port } = this.peers.get(node)!;
    if (!port.hasSuspended) this.options.portBusy?.(node);
    port.suspend(sender);
  }

  /** `net_adm:ping`: connects if necessary, and answers within `net_setuptime`. */
  ping(node: string, answer: (pong: boolean) => void): void {
    if (node === this.vm.node) return answer(true);
    const peer = this.peers.get(node);
    if (peer === undefined && !this.autoConnect) answer(false);
    else if (peer?.state === 'up') answer(true);
    else (peer ?? this.startConnecting(node)).waiting.push(answer);
  }

  /**
   * Ends the connection deliberately (`erlang:disconnect_node`), or because a device on the way has reset it.
   * `because` is only used for journal records.
   */
  disconnect(
    node: string,
    reason: 'disconnect' | 'connection_closed' = 'disconnect',
    because = this.vm.simulation.because,
  ): void {
    const peer = this.peers.get(node);
    if (peer?.state === 'up') this.drop(peer, reason, because);
  }

  stop(): void {
    this.ticker.stop();
    this.vm.machine.stopListening(DISTRIBUTION_PORT);
    for (const peer of this.peers.values()) this.abandon(peer);
    this.peers.clear();
  }

  // --- connecting ------------------------------------------------------------------------------------------

  private startConnecting(node: string): Peer {
    const { vm } = this;
    const peer = new Peer(node, vm.simulation.nowUs);
    this.peers.set(node, peer);
    this.options.markRule(NET_10);
    this.limitSetup(peer);
    if (!vm.internet.host(node).hasName) {
      vm.simulation.after(LOOK_UP_US, Priority.network, () => vm.whenRunning(() => this.giveUp(peer)));
      return peer;
    }
    peer.dialling = vm.internet.dial({
      from: vm.machine,
      to: node,
      port: DISTRIBUTION_PORT,
      timeoutUs: NET_SETUPTIME_US,
      options: {
        chatterIntervalUs: CHATTER_INTERVAL_US,
        pieceBytes: FRAGMENT_BYTES,
        keepsPacketsInFlight: true,
        highWatermarkBytes: BUSY_LIMIT_BYTES,
        lowWatermarkBytes: DRAINED_BYTES,
      },
      opened: (end) => {
        peer.end = end;
        this.listen(
          end,
          () => peer,
          (word) => this.handshakeAsCaller(peer, word),
        );
        this.say(end, { kind: 'handshake', step: 'name', node: vm.node, cookie: this.options.cookie });
      },
      failed: () => vm.whenRunning(() => this.giveUp(peer)),
    });
    return peer;
  }

  /** Limits the whole handshake to `net_setuptime`. */
  private limitSetup(peer: Peer): void {
    const { vm } = this;
    peer.setupTimeout = vm.simulation.after(NET_SETUPTIME_US, Priority.timer, () =>
      vm.whenRunning(() => this.giveUp(peer)),
    );
  }

  private say(end: TcpEnd, word: Handshake): void {
    const { simulation, node } = this.vm;
    const thinkUs = simulation.random.stream(`handshake/${node}`).lognormalUs(STEP_MEDIAN_US, STEP_P99_US);
    simulation.after(thinkUs, Priority.network, () =>
      this.vm.whenScheduled(() => end.send(word, HANDSHAKE_BYTES)),
    );
  }

  /** Handles the data that arrives at a socket. `getPeer` returns undefined until the other VM is known. */
  private listen(end: TcpEnd, getPeer: () => Peer | undefined, hear: (word: Handshake) => void): void {
    const { vm } = this;
    end.owner = {
      receive: (payload) => {
        const message = payload as Handshake | Signal;
        const peer = getPeer();
        // A closure here would cost each signal an allocation, 2 % of a run.
        if (message.kind === 'handshake') vm.whenRunning(hear.bind(undefined, message as Handshake));
        else if (peer !== undefined) this.arrive(peer, message);
      },
      silenced: (wait) => this.ticker.citeTicktime(wait),
      closed: (reason) => {
        const peer = getPeer();
        if (peer !== undefined) peer.isReset = reason === 'reset';
        vm.whenRunning(() => this.lost(getPeer(), end));
      },
      drained: () => getPeer()?.port.resumeAll(),
    };
  }

  private handshakeAsCaller(peer: Peer, word: Handshake): void {
    switch (word.step) {
      case 'ok':
        return this.say(peer.end!, { kind: 'handshake', step: 'ready' });
      case 'confirmed':
        return this.connected(peer);
      case 'nok':
        // The peer's own attempt goes on, and this VM gives up its attempt.
        peer.end!.close('reset');
        peer.end = undefined;
        peer.ours = false;
        return;
      default:
        this.refusedBy.add(peer.node);
        this.giveUp(peer);
    }
  }

  private accept(end: TcpEnd): void {
    let peer: Peer | undefined;
    const hear = (word: Handshake): void => {
      if (word.step === 'name') peer = this.greet(end, word);
      else if (word.step === 'ready' && peer?.end === end) {
        end.send({ kind: 'handshake', step: 'confirmed' } satisfies Handshake, HANDSHAKE_BYTES);
        this.connected(peer);
      }
    };
    this.listen(end, () => peer, hear);
  }

  /** Answers a peer's greeting. Returns the new state of the connection, or undefined if it is refused. */
  private greet(end: TcpEnd, greeting: Extract<Handshake, { step: 'name' }>): Peer | undefined {
    if (greeting.cookie !== this.options.cookie) {
      this.options.markRule(NET_20);
      end.send({ kind: 'handshake', step: 'not_allowed' } satisfies Handshake, HANDSHAKE_BYTES);
      end.close('fin');
      return undefined;
    }
    const known = this.peers.get(greeting.node);
    const peer = new Peer(greeting.node, this.vm.simulation.nowUs);
    if (known !== undefined) {
      if (known.state === 'up') {
        // The peer has given up a connection that is still up for this VM: nodedown comes first, then nodeup.
        this.options.markRule(NET_11);
        this.drop(known, 'called_anew');
      } else {
        // Of two attempts that meet, the one of the node with the greater name goes on, even if nobody has answered it
        // yet.
        if (known.ours && this.vm.node > greeting.node) {
          end.send({ kind: 'handshake', step: 'nok' } satisfies Handshake, HANDSHAKE_BYTES);
          return undefined;
        }
        peer.inherit(known);
        this.abandon(known);
      }
    }
    peer.ours = false;
    peer.end = end;
    this.peers.set(greeting.node, peer);
    this.limitSetup(peer);
    this.say(end, { kind: 'handshake', step: 'ok' });
    return peer;
  }

  private connected(peer: Peer): void {
    if (this.peers.get(peer.node) !== peer || peer.state === 'up') return;
    this.vm.simulation.cancel(peer.setupTimeout);
    peer.state = 'up';
    this.refusedBy.delete(peer.node);
    peer.connection = ++this.connectionsVersion;
    peer.lastLookUs = this.vm.simulation.nowUs;
    // The list of connections keeps the order in which they came up.
    this.peers.delete(peer.node);
    this.peers.set(peer.node, peer);
    this.vm.nodeUp(peer.node, peer.connection);
    for (const { signal, bytes } of peer.queue) peer.end!.send(signal, bytes);
    peer.queue.length = 0;
    for (const answer of peer.waiting.splice(0)) answer(true);
    if (!peer.isWornOut(this.vm.simulation.nowUs)) return;
    // The process of the connection runs before all others of the VM, so no process has heard of the nodeup yet.
    this.options.markRule(NET_23);
    // The fault is over by now, but the attempt waited because of the one that ended the last connection.
    this.drop(peer, 'net_tick_timeout', peer.end!.because || this.vm.why.lost(peer.node));
  }

  /** Handles a signal from the socket: at once, or when the VM runs again. */
  private arrive(peer: Peer, signal: Signal): void {
    if (this.vm.runnable) this.receive(peer, signal);
    else this.vm.whenRunning(this.receive.bind(this, peer, signal));
  }

  private receive(peer: Peer, signal: Signal): void {
    if (peer.state === 'gone' || (peer.isReset && signal.message?.outlastsReset !== true)) return;
    // The peer may send signals as soon as it has sent its last message of the handshake.
    if (peer.state !== 'up') this.connected(peer);
    this.vm.receiveSignal(signal, peer.node);
  }

  // --- losing ----------------------------------------------------------------------------------------------

  private lost(peer: Peer | undefined, end: TcpEnd): void {
    if (peer === undefined || this.peers.get(peer.node) !== peer || peer.end !== end) return;
    if (peer.state === 'up') this.drop(peer, 'connection_closed');
    else this.giveUp(peer);
  }

  private drop(peer: Peer, reason: PeerLoss, told = NO_RECORD): void {
    this.peers.delete(peer.node);
    peer.state = 'gone';
    this.connectionsVersion++;
    const because = told || peer.end!.because;
    peer.end!.hasTimedOut = reason === 'net_tick_timeout';
    // A deliberate disconnect still sends the messages before it (PAR-14: the proxy is notified of the disconnect).
    peer.end!.close(reason === 'disconnect' ? 'fin' : 'reset', because);
    peer.port.resumeAll();
    this.vm.nodeDown(peer.node, reason, because);
  }

  /** Ends a failed attempt. Signals that waited for the connection are lost. */
  private giveUp(peer: Peer): void {
    if (this.peers.get(peer.node) !== peer || peer.state === 'up') return;
    this.peers.delete(peer.node);
    this.abandon(peer);
    announceWait(this.vm.simulation, peer.beganUs, 'timed_out', () => ({
      kind: 'connect',
      host: this.vm.node,
      on: [peer.node],
    }));
    this.vm.connectionFailed(peer.node);
    for (const answer of peer.waiting.splice(0)) answer(false);
  }

  private abandon(peer: Peer): void {
    peer.state = 'gone';
    this.vm.simulation.cancel(peer.setupTimeout);
    peer.dialling?.cancel();
    peer.end?.close('reset');
  }
}
