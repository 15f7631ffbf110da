/** The ports of one node while its application runs, and the connections to them (`rabbit_networking`). */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { BrokerNode } from '../broker-node.ts';
import { BrokerSocket } from './broker-socket.ts';
import type { Channel } from '../channels/channel.ts';
import type { ConnectionTracking, TrackedCountKind } from '../access/connection-tracking.ts';
import { AMQP_091 } from './connection.ts';
import { DIRECT_PORT, type Protocol, type ProtocolConnection } from './protocol.ts';

/** The time that Ranch gives a connection's supervisor, which waits for channels that hang, before a kill. */
const RANCH_PATIENCE_US = 5_000_000;
const LOOK_INTERVAL_US = 10_000;

export class NodeListeners implements ConnectionTracking {
  readonly connections = new Set<ProtocolConnection>();
  private accepted = 0;
  private isOpen = false;
  private whenEmpty: (() => void) | undefined;
  /** Channels that are still alive although the application's stop has ended their connections. */
  private readonly lingering = new Set<Channel>();
  private patientUntilUs = 0;
  private readonly protocols: readonly Protocol[];

  /** `plugins` are the protocols besides AMQP 0-9-1. */
  constructor(
    private readonly node: BrokerNode,
    plugins: readonly Protocol[] = [],
  ) {
    this.protocols = [AMQP_091, ...plugins];
  }

  open(): void {
    const { vm } = this.node.context;
    this.isOpen = true;
    const byPort = groupBy(this.protocols, (protocol) => protocol.port);
    for (const [port, protocols] of [...byPort, [DIRECT_PORT, [AMQP_091]] as const])
      vm.machine.listen(port, (end) => {
        end.lingers = port !== AMQP_091.port;
        const socket = new BrokerSocket(vm, end);
        if (protocols.length > 1) this.awaitHeader(protocols, socket);
        else vm.whenRunning(() => this.accept(protocols[0], socket));
      });
  }

  /** Lets the first packet choose among the protocols of one port. */
  private awaitHeader(protocols: readonly Protocol[], socket: BrokerSocket): void {
    socket.reader = {
      read: (first) => {
        if (!this.isOpen) return socket.end.close('reset');
        const { type } = first as { readonly type: string };
        this.accept(protocols.find(({ header }) => header === type) ?? AMQP_091, socket);
        socket.reader!.read(first);
      },
      socketClosed: () => socket.end.close('fin'),
    };
  }

  /** Closes the ports for new clients. Existing connections stay, and direct ones can still be opened. */
  close(): void {
    this.isOpen = false;
    for (const { port } of this.protocols) this.node.context.vm.machine.stopListening(port);
  }

  closeConnections(explanation: string, because: RecordNumber, of?: 'vhost' | 'user', name?: string): void {
    for (const connection of this.connections)
      if (of === undefined || connection[of] === name) connection.forceClose(explanation, because);
  }

  /** Maintenance mode leaves direct connections open (BRK-56). */
  closeNetworkConnections(explanation: string, because: RecordNumber): void {
    for (const connection of this.networkConnections)
      if (connection.outlastsDrain !== true) connection.forceClose(explanation, because);
  }

  private get networkConnections(): readonly ProtocolConnection[] {
    return [...this.connections].filter(({ isDirect }) => isDirect !== true);
  }

  listClosers(vhost: string | null): ReturnType<ConnectionTracking['listClosers']> {
    return [...this.connections]
      .filter((connection) => connection.isAdmitted && (vhost === null || connection.vhost === vhost))
      .map((connection) => (explanation, because) => connection.forceClose(explanation, because));
  }

  private accept(protocol: Protocol, socket: BrokerSocket): void {
    this.accepted += 1;
    const name = `connection ${this.accepted} from ${socket.end.remoteHost.name}`;
    const ended = (connection: ProtocolConnection): void => this.ended(connection);
    this.connections.add(protocol.accept({ node: this.node, socket, name, ended }));
  }

  private ended(connection: ProtocolConnection): void {
    this.connections.delete(connection);
    this.node.context.counters?.connectionClosed();
    this.forgetDeadChannels();
    for (const channel of connection.livingChannels()) this.lingering.add(channel);
    if (this.whenEmpty !== undefined && this.connections.size === 0) this.awaitChannels(this.whenEmpty);
  }

  private forgetDeadChannels(): void {
    for (const channel of this.lingering) if (!channel.alive) this.lingering.delete(channel);
  }

  /** Waits for channels that hang on a silent node (MIR-43), until Ranch kills them. This delays the stop (CLU-22). */
  private awaitChannels(done: () => void): void {
    const { vm } = this.node.context;
    this.forgetDeadChannels();
    if (this.lingering.size > 0 && vm.simulation.nowUs < this.patientUntilUs) {
      const lookAgain = (): void => vm.whenRunning(() => this.awaitChannels(done));
      vm.simulation.after(LOOK_INTERVAL_US, Priority.timer, lookAgain);
      return;
    }
    for (const channel of this.lingering) channel.kill();
    this.lingering.clear();
    this.whenEmpty = undefined;
    done();
  }

  /** The number that autoheal compares first (PAR-20). */
  countConnections(): number {
    return this.networkConnections.filter(({ isRegistered }) => isRegistered).length;
  }

  count(what: TrackedCountKind, name: string): number {
    let count = 0;
    for (const connection of this.connections) {
      const subject = what === 'connections of vhost' ? connection.vhost : connection.user;
      if (!connection.isAdmitted || subject !== name) continue;
      count += what === 'channels of user' ? connection.channelCount : 1;
    }
    return count;
  }

  /** Ends all connections when the application stops (CLU-22). Calls `done` when the last connection is gone. */
  closeAllConnections(done: () => void): void {
    this.node.context.vm.machine.stopListening(DIRECT_PORT);
    this.forgetDeadChannels();
    if (this.connections.size + this.lingering.size === 0) return done();
    this.whenEmpty = done;
    this.patientUntilUs = this.node.context.vm.simulation.nowUs + RANCH_PATIENCE_US;
    if (this.connections.size === 0) this.awaitChannels(done);
    for (const connection of this.connections) connection.shutdown('shutdown');
  }

  /** Records the messages that connections and channels lose with the VM. Must be called just before the VM dies. */
  abandonAll(): void {
    for (const connection of this.connections) connection.abandon();
    for (const channel of this.lingering) if (channel.alive) channel.abandonMailbox();
  }
}
