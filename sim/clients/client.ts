/**
 * An application with one connection and its channels. The client connects at its start and fails over along its list
 * of nodes. It reconnects after losing the connection and opens a new channel after losing the channel, in the way of
 * its library. Subclasses decide how the channel is used.
 */
import { DEFAULT_VHOST } from '../world/records/resource-name.ts';
import type { ChannelMethodFromServer, ClientMethod } from '../rabbitmq/broker/amqp/methods.ts';
import type { EventHandle } from '../kernel/virtual-clock.ts';
import * as records from '../world/records/cluster.ts';
import { clientMoved, clientRefused } from '../world/records/applications.ts';
import { addCause, watchdogFired } from '../world/records/reasons.ts';
import { SCRIPTED_LOSSES } from '../world/records/scripted-losses.ts';
import type { NodeId, QueueId, ClientId, NodeName } from '../world/records/names.ts';
import { NO_RECORD, type RecordNumber } from '../kernel/record-values.ts';
import { AddressList } from './address-list.ts';
import { LIBRARIES } from './library.ts';
import { rulesByName } from '../catalog/rules/registry.ts';
import { connect } from './amqp-connection.ts';
import { resolveQueueId, type ClientContext, type ConnectionOwner } from './connection.ts';
import { type ClientOptions, ClientProcess } from './client-process.ts';
import { connectionChanged, type ConnectionPhase } from '../world/records/announcements.ts';

const { CLI_1, CLI_4, CLI_6, CLI_8 } = rulesByName;

/** The time that an orderly close of the channel waits for the server's answer. */
const CHANNEL_CLOSE_TIMEOUT_US = 2_000_000;
/** The time after which an attempt to connect has met silence, and not just a slow network. */
const HANGING_ATTEMPT_US = 3_000_000;

/** One of a client's channels, and its successors after each loss. */
export interface ClientChannel {
  /** The place among the client's channels. */
  readonly index: number;
  number: number;
  state: 'none' | 'opening' | 'open' | 'closing' | 'releasing';
  timer: EventHandle;
  /** The server has closed the channel because of an error, and the library opens no other on this connection. */
  isDead: boolean;
  /** The delay before the next attempt, in place of `reconnect`. Set once when a working channel is lost. */
  restartUs: number | undefined;
}

/** The state of a client as a person would describe it. */
export type ClientState = 'connected' | 'disconnected' | 'blocked' | 'cancelled';

export abstract class Client extends ClientProcess implements ConnectionOwner {
  /** True once an attempt to connect has ended at the default client's limit, which real libraries do not have. */
  hasUsedAssumedTimeout = false;
  /** The journal's number for the node to which the client is or was last connected. */
  protected nodeId = 0 as NodeId;
  protected readonly channels: readonly ClientChannel[];
  /** The latest loss of the channel. It has a cause only if the connection was lost with the channel. */
  protected readonly channelLoss = { because: NO_RECORD };
  /** The record of the lost connection from which the client has not recovered; `NO_RECORD` if there is none. */
  protected loss = NO_RECORD;
  /** The latest cause that kept the client from each host during the present wait. */
  private readonly obstacles = new Map<string, RecordNumber>();
  /** The number of attempts to reconnect since the last connection. */
  private reconnects = 0;
  private watchdog: EventHandle = 0;
  private readonly addresses: AddressList;
  private hasBeenConnected = false;
  private connectedUs = -1;
  private dialledUs = 0;
  /** For each host, the time at which the latest failed attempt began. */
  private readonly failuresUs = new Map<string, number>();
  private dialled = '';
  /** The latest wait for which the limit of an attempt was cited. */
  private citedAttempt = NO_RECORD;
  /** The journal's number for the text of the broker's latest refusal. 0 after a successful connection. */
  private refusal = 0;
  /** The record of the latest error that closed the channel. */
  protected channelError = NO_RECORD;
  /** The broker's record of its reason for that error, or `NO_RECORD`. */
  protected channelErrorCause = NO_RECORD;
  private isBlocked = false;

  constructor(context: ClientContext, options: ClientOptions, channels = 1) {
    super(context, options);
    this.channels = Array.from({ length: channels }, (_, index) => ({
      index,
      number: 0,
      state: 'none',
      timer: 0,
      isDead: false,
      restartUs: undefined,
    }));
    this.addresses = new AddressList(options.via, this.library.addresses, (via) => {
      if (this.library.addresses !== 'shuffled-once') this.markRule(CLI_1);
      return this.simulation.random.stream(`client/${this.name}/addresses`).shuffle([...via]);
    });
  }

  /** The journal's number for the client, which is also part of the ids of its messages. */
  get id(): ClientId {
    return this.nameId;
  }

  /** The state of the client. A connection that is silent but not known to be dead counts as `connected`. */
  state(): ClientState {
    if (this.connection?.isOpen !== true) return 'disconnected';
    return this.isBlocked ? 'blocked' : 'connected';
  }

  /** True if the client should be working, but has no open channel, or is blocked or cancelled. */
  get isRecovering(): boolean {
    if (!this.isLive || this.simulation.nowUs <= this.options.startUs) return false;
    if (this.connection === undefined && this.options.reconnectUs === null) return false;
    return !this.hasChannel || this.state() !== 'connected';
  }

  /** The messages that the client has yet to send, to get confirmed or to process. */
  get messagesHeld(): number {
    return 0;
  }

  /** Begins this many more jobs, even after its `stop`. Only publishers and RPC clients begin any. */
  sendMore(_messages: number): void {}

  /** Lets a publisher give up each message that is nacked from now on. */
  stopRepeatingNacked(): void {}

  /** True if the client has been trying to connect since before this time, and has not tried every host after it. */
  mayReconnectAfter(timeUs: number): boolean {
    const { connection, addresses, failuresUs } = this;
    const isTrying =
      connection === undefined ? this.resumesAtUs >= this.simulation.nowUs : !connection.isOpen;
    if (!this.isLive || this.isFrozen || !isTrying || this.connectedUs >= timeUs) return false;
    return addresses.via.some((host) => (failuresUs.get(host) ?? -1) < timeUs);
  }

  protected override start(): void {
    this.connect();
  }

  protected override processRestarted(): void {
    this.hasBeenConnected = false;
    this.addresses.leaveChoiceToLibrary();
    this.reconnects = 0;
    for (const channel of this.channels) channel.isDead = false;
    this.reconnect();
  }

  protected override closeConnection(): void {
    this.loseChannels();
    this.connection?.close();
    this.announceConnection('closed');
  }

  protected announceConnection(state: ConnectionPhase): void {
    if (this.isLive || state === 'closed')
      this.journal.announce(connectionChanged, { client: this.nameId, node: this.nodeId, state });
  }

  /** Called before the record of a lost or refused connection, or of a channel error. */
  protected announceDisruption(): void {}

  protected override dropConnection(how: 'close' | 'abort', text: string, because: RecordNumber): void {
    const { connection } = this;
    const wasOpen = connection?.isOpen === true;
    if (how === 'close') connection?.close();
    else connection?.abort(because);
    if (wasOpen) this.connectionLost(0, text, because);
    this.connection = undefined;
  }

  /** Closes the connection in order, and connects to these hosts from now on. */
  move(via: readonly string[]): void {
    const { connection, simulation } = this;
    const { because } = simulation;
    this.addresses.replace(via);
    if (!this.isLive) return;
    this.journal.record(clientMoved, {
      workload: this.workloadId,
      client: this.nameId,
      node: via[0]!,
      because,
    });
    if (connection === undefined) return;
    const wasOpen = connection.isOpen;
    connection.close();
    if (wasOpen) this.connectionLost(0, SCRIPTED_LOSSES.moved, because);
    else this.retry(SCRIPTED_LOSSES.moved);
  }

  protected override breakOff(text: string, because = NO_RECORD): void {
    const { connection } = this;
    if (connection?.isOpen !== true) return;
    connection.abort(because);
    this.connectionLost(0, text, because);
  }

  /** Moves on to the next node after `patienceUs`. `sinceUs` says since when the client waits; null: it does not. */
  protected watch(patienceUs: number, sinceUs: () => number | null): void {
    const beganUs = sinceUs();
    if (beganUs === null || this.watchdog !== 0) return;
    this.watchdog = this.after(beganUs + patienceUs - this.simulation.nowUs, () => {
      this.watchdog = 0;
      const waitedUs = this.simulation.nowUs - (sinceUs() ?? Infinity);
      if (waitedUs < patienceUs) this.watch(patienceUs, sinceUs);
      else if (this.connection?.isOpen === true) {
        // A partitioned node still accepts connections, so the library's own choice could lead back to it.
        if (this.choosesNextNode) this.addresses.beginAfter(this.dialled);
        this.breakOff(`nothing came for ${patienceUs / 1_000_000} s`, this.connection.heldUpEnd?.because);
        if (this.isLive)
          this.journal.announce(watchdogFired, { workload: this.workloadId, client: this.nameId });
      }
    });
  }

  /** Spring Boot's connection factory follows its `address-shuffle-mode`, whoever has closed the connection. */
  private get choosesNextNode(): boolean {
    return this.library.name !== 'spring' || this.options.framework === undefined;
  }

  /** Called when the channel is open. The client starts its work. */
  protected abstract channelOpened(channel: ClientChannel): void;
  /** Called when the channel is gone, for any reason. */
  protected abstract channelLost(channel: ClientChannel): void;
  /** Called for each method on the open channel. */
  protected abstract method(method: ChannelMethodFromServer, channel: ClientChannel): void;

  /** The number of the first channel. Most clients have no other. */
  protected get channel(): number {
    return this.channels[0]!.number;
  }

  protected get hasChannel(): boolean {
    return this.channels[0]!.state === 'open';
  }

  protected send(method: ClientMethod): void {
    this.connection?.send(method);
  }

  /** Closes the channel in order and opens a new one after `reconnect`. */
  protected renewChannel(channel: ClientChannel, because: RecordNumber): void {
    if (channel.state !== 'open') return;
    this.loseChannel(channel);
    channel.state = 'closing';
    this.awaitRetry('reopen', because, channel.restartUs);
    this.send({ type: 'channel.close', channel: channel.number, code: 200, text: 'Goodbye' });
    channel.timer = this.after(CHANNEL_CLOSE_TIMEOUT_US, () => {
      // The server still uses the old channel's number.
      channel.number += this.channels.length;
      this.reopenChannel(channel);
    });
  }

  /**
   * Closes the only channel, and then the connection. Closing the channel first makes the broker read all that was
   * sent.
   */
  protected release(): void {
    const channel = this.channels[0]!;
    this.loseChannel(channel);
    channel.state = 'releasing';
    this.send({ type: 'channel.close', channel: channel.number, code: 200, text: 'Goodbye' });
  }

  /** Called when `release` has closed the connection. */
  protected released(): void {}

  private endRelease(channel: ClientChannel): void {
    channel.state = 'none';
    this.connection?.close();
    this.connection = undefined;
    this.released();
  }

  /** Opens a channel if there is none and none is being opened. Connects first if necessary. */
  protected ensureChannel(): void {
    const { connection } = this;
    if (connection === undefined) this.connect();
    else if (this.channels[0]!.state === 'none') this.openChannel(this.channels[0]!);
  }

  protected attemptFailed(): void {}

  /** The time until the application replaces an open channel that is lost now. Undefined: `reconnect` decides. */
  protected findRestartUs(_channel: ClientChannel): number | undefined {
    return undefined;
  }

  /** True if the application had set the channel up, so that a library's automatic recovery can restore its work. */
  protected isRestorable(_channel: ClientChannel): boolean {
    return true;
  }

  /** The delay before the client opens a new channel after a channel error. Null: it never opens one. */
  protected channelRefused(text: string, channel: ClientChannel): number | null {
    if (this.options.exitsOnChannelError === true) {
      this.exit(text, this.findCitation('exit_on_channel_error'), this.channelError);
      return null;
    }
    if (this.options.reopensChannels ?? this.library.reopensChannels === 'after-delay')
      return channel.restartUs ?? this.options.reconnectUs;
    this.markRule(CLI_6);
    channel.isDead = true;
    this.awaitForGood(this.channelError);
    return null;
  }

  /** The journal's number for a queue in the cluster of this client. */
  protected resolveQueueId(queue: string): QueueId {
    const { vhost = DEFAULT_VHOST } = this.options;
    return resolveQueueId(this.context, this.addresses.via[0]!, vhost, queue);
  }

  silenced(wait: RecordNumber): void {
    this.cite(wait, this.detection);
  }

  serverAwaited(server: string, because: RecordNumber): void {
    if (!this.isLive) return;
    this.awaitServer(server, because);
    this.watchAttempt();
  }

  /** Begins the delay of `reconnect`, or a wait without end if the client never tries again. */
  private awaitRetry(kind: 'reconnect' | 'reopen', because: RecordNumber, restartUs?: number): void {
    const { reconnectUs } = this.options;
    // A client that had already stopped for good loses nothing more.
    if (reconnectUs === null && this.recovery.kind?.startsWith('no_') === true) return;
    const wait = this.recovery.begin(reconnectUs === null ? `no_${kind}` : kind, because);
    this.cite(
      wait,
      restartUs === undefined ? { reconnect: { us: reconnectUs } } : this.findCitation('receive_timeout'),
    );
  }

  /** Notes that an attempt to connect meets an obstacle. All attempts up to the next connection are one wait. */
  private awaitServer(node: string, because: RecordNumber): void {
    const { recovery, obstacles } = this;
    if (recovery.kind !== 'server') {
      obstacles.clear();
      const wait = recovery.begin('server', because || this.loss, node);
      this.cite(wait, { via: this.addresses.via, reconnect: { us: this.options.reconnectUs } });
    } else if (obstacles.get(node) !== because) addCause(this.journal, recovery.record, because);
    obstacles.set(node, because);
  }

  private connect(): void {
    if (!this.isWorking) return;
    this.dial(this.addresses.beginAttempt());
  }

  private dial(name: string): void {
    this.dialled = name;
    this.dialledUs = this.simulation.nowUs;
    const node = this.context.resolveEndpoint?.(name) ?? name;
    const from = this.context.internet.host(`client-${this.name}`);
    const obstacle = this.context.internet.findObstacle(from.name, node);
    if (obstacle !== NO_RECORD) this.awaitServer(node, obstacle);
    else if (this.recovery.kind === 'reconnect') this.recovery.end();
    this.connection = connect(this.context, { from, node, ...this.options }, this);
    this.isBusy = false;
    if (this.isFrozen) this.connection.freeze(true);
    if (obstacle !== NO_RECORD) this.watchAttempt();
  }

  /** Cites the limit of an attempt that hangs, if the scenario sets that limit or there is none. */
  private watchAttempt(): void {
    const { connection, recovery } = this;
    const { connectTimeoutUs } = this.library;
    if (this.options.connectionTimeoutUs === undefined && connectTimeoutUs !== Infinity) return;
    this.after(Math.min(connectTimeoutUs - 1, HANGING_ATTEMPT_US), () => {
      if (
        this.connection !== connection ||
        recovery.kind !== 'server' ||
        this.citedAttempt === recovery.record
      )
        return;
      const limit = { us: connectTimeoutUs === Infinity ? null : connectTimeoutUs };
      this.citedAttempt = this.cite(recovery.record, { connection_timeout: limit });
    });
  }

  /** True if the process ends instead of trying to reconnect once more. */
  private get isOutOfReconnects(): boolean {
    const { reconnectUs, maxReconnects, supervisor } = this.options;
    return this.reconnects === maxReconnects || (reconnectUs === null && supervisor !== undefined);
  }

  private retry(text: string, intervals = 1, restartUs?: number): void {
    const { reconnectUs, reconnectBackoffUs: backoffUs } = this.options;
    this.connection = undefined;
    if (!this.isWorking) return;
    if (this.isOutOfReconnects) {
      const settings = reconnectUs === null ? { reconnect: null } : this.findCitation('max_reconnects');
      return this.exit(text, settings, this.recovery.record || this.loss);
    }
    if (reconnectUs === null) return;
    if (this.library.name === 'java') this.markRule(CLI_4);
    const delayUs = restartUs ?? backoffUs?.[this.reconnects] ?? backoffUs?.at(-1) ?? reconnectUs;
    this.reconnects += 1;
    this.resumesAtUs = this.simulation.nowUs + intervals * delayUs;
    this.after(intervals * delayUs, () => this.reconnect());
  }

  /** Connects again when the delay is over. */
  protected reconnect(): void {
    if (this.connection === undefined) this.connect();
  }

  connected(): void {
    const { connection } = this;
    if (connection === undefined) return;
    if (!this.isLive) return connection.close();
    this.nodeId = this.journal.intern(connection.node);
    this.hasBeenConnected = true;
    if (this.options.rotatesAddresses) this.addresses.rotate();
    else this.addresses.leaveChoiceToLibrary();
    this.connectedUs = this.simulation.nowUs;
    this.refusal = 0;
    this.isBlocked = false;
    this.reconnects = 0;
    if (this.library.reopensChannels === 'with-connection')
      for (const channel of this.channels) channel.isDead &&= !this.isRestorable(channel);
    if (this.channels.some(({ isDead }) => isDead)) this.awaitForGood(this.channelError);
    else this.recovery.end();
    this.announceConnection('connected');
    this.journal.record(records.connectionOpened, { workload: this.workloadId, node: this.nodeId });
    for (const channel of this.channels) {
      channel.number = channel.index + 1;
      this.openChannel(channel);
    }
  }

  connectionRefused(text: string, because = NO_RECORD): void {
    const words = this.journal.intern(text);
    if (words === this.refusal) return;
    this.refusal = words;
    const node: NodeName = this.connection?.node ?? '';
    this.announceDisruption();
    const refused = this.journal.record(clientRefused, {
      workload: this.workloadId,
      client: this.nameId,
      node,
      text: words,
    });
    addCause(this.journal, refused, because || this.loss);
    // `frame_max` is cited if the broker's reply names it as the value that it could not negotiate.
    if (text.includes('frame_max')) this.cite(refused, { frame_max: `${this.options.frameMaxBytes}B` });
    if (this.options.stopsWhenRefused === true)
      return this.giveUp(text, { reconnect_when_refused: false }, refused);
    this.recovery.end();
    this.awaitServer(this.connection?.node ?? '', refused);
  }

  connectFailed(text: string, because = NO_RECORD): void {
    const { node = '' } = this.connection ?? {};
    this.failuresUs.set(this.dialled, this.dialledUs);
    this.hasUsedAssumedTimeout ||=
      this.library === LIBRARIES.default &&
      this.simulation.nowUs - this.dialledUs >= this.library.connectTimeoutUs;
    if (this.isLive && !(this.recovery.kind === 'server' && this.obstacles.has(node)))
      this.awaitServer(node, because);
    const next = this.isLive ? this.addresses.takeNext() : undefined;
    if (next !== undefined) this.dial(next);
    else if (this.library.firstAttemptOnly && !this.hasBeenConnected) {
      this.connection = undefined;
      this.markRule(CLI_1);
      if (this.options.supervisor === undefined) this.giveUp(`no first connection: ${text}`);
      else this.exit(`no first connection: ${text}`, {}, this.recovery.record);
    } else {
      this.retry(text);
      this.attemptFailed();
    }
  }

  connectionLost(code: number, text: string, because: RecordNumber): void {
    this.announceConnection('disconnected');
    this.channelLoss.because = because;
    this.loseChannels();
    const restartUs = this.channels.find((channel) => channel.restartUs !== undefined)?.restartUs;
    for (const channel of this.channels) channel.restartUs = undefined;
    if (this.isLive) {
      const { workloadId, nodeId, nameId } = this;
      this.announceDisruption();
      this.loss = this.journal.record(records.connectionLost, {
        workload: workloadId,
        node: nodeId,
        code,
        text,
        client: nameId,
        because,
      });
      if (this.isWorking && !this.isOutOfReconnects) this.awaitRetry('reconnect', this.loss, restartUs);
    }
    // At the end of its list, Bunny spends one attempt on finding that no address is left (CLI-24).
    const intervals = this.library.addresses === 'shuffled-once' && this.addresses.isExhausted ? 2 : 1;
    this.retry(text, intervals, restartUs);
  }

  blocked(_reason: string, because = NO_RECORD): void {
    this.markRule(CLI_8);
    this.isBlocked = true;
    this.announceConnection('blocked');
    this.journal.record(records.connectionBlocked, { workload: this.workloadId, node: this.nodeId, because });
  }

  unblocked(): void {
    this.isBlocked = false;
    this.announceConnection('connected');
    this.journal.record(records.connectionUnblocked, { workload: this.workloadId, node: this.nodeId });
  }

  channelMethod(method: ChannelMethodFromServer): void {
    const channel = this.channels[(method.channel - 1) % this.channels.length];
    if (channel?.number !== method.channel) return;
    if (channel.state === 'open' && method.type !== 'channel.close') this.method(method, channel);
    else if (method.type === 'channel.open-ok' && channel.state === 'opening') {
      channel.state = 'open';
      this.channelOpened(channel);
    } else if (method.type === 'channel.close')
      this.serverClosedChannel(channel, method.code, method.text, method.because);
    else if (method.type === 'channel.close-ok' && channel.state === 'closing') this.reopenChannel(channel);
    else if (method.type === 'channel.close-ok' && channel.state === 'releasing') this.endRelease(channel);
  }

  private openChannel(channel: ClientChannel): void {
    if (!this.isWorking || channel.isDead || this.connection?.isOpen !== true) return;
    channel.state = 'opening';
    channel.restartUs = undefined;
    this.recovery.end();
    this.send({ type: 'channel.open', channel: channel.number });
  }

  private reopenChannel(
    channel: ClientChannel,
    delayUs: number | null = channel.restartUs ?? this.options.reconnectUs,
  ): void {
    this.simulation.cancel(channel.timer);
    channel.state = 'none';
    const { connection } = this;
    if (delayUs === null) return;
    this.after(delayUs, () => {
      if (this.connection === connection && channel.state === 'none') this.openChannel(channel);
    });
  }

  private serverClosedChannel(channel: ClientChannel, code: number, text: string, because = NO_RECORD): void {
    this.send({ type: 'channel.close-ok', channel: channel.number });
    const { state } = channel;
    this.channelLoss.because = NO_RECORD;
    this.loseChannel(channel);
    if (this.isLive) {
      const { journal, workloadId, nodeId } = this;
      this.announceDisruption();
      this.channelError = journal.record(records.channelClosed, {
        workload: workloadId,
        node: nodeId,
        code,
        text,
        because,
      });
      this.channelErrorCause = because;
      // The client worked until it lost its connection, and has not worked since.
      addCause(journal, this.channelError, this.loss);
      if (this.options.exitsOnChannelError !== true)
        this.awaitRetry('reopen', this.channelError, channel.restartUs);
    }
    if (state === 'closing' || state === 'releasing') channel.state = state;
    else this.reopenChannel(channel, this.channelRefused(text, channel));
  }

  private awaitForGood(channelError: RecordNumber): void {
    const wait = this.recovery.begin('no_reopen', channelError);
    this.cite(wait, { client: this.library.name, reopen_channels: false });
  }

  /** Called when the client is at work again: it consumes, or a publish was confirmed. */
  protected recovered(): void {
    this.loss = NO_RECORD;
  }

  private loseChannels(): void {
    for (const channel of this.channels) this.loseChannel(channel);
  }

  private loseChannel(channel: ClientChannel): void {
    this.simulation.cancel(channel.timer);
    this.simulation.cancel(this.watchdog);
    this.watchdog = 0;
    const was = channel.state;
    channel.state = 'none';
    if (was !== 'open') return;
    channel.restartUs = this.findRestartUs(channel);
    this.channelLost(channel);
  }
}

/** Clients of these workloads, and single clients of these names. */
export function findClients(names: readonly string[], clients: readonly Client[]): readonly Client[] {
  return clients.filter(({ name, workload }) => names.includes(workload) || names.includes(name));
}
