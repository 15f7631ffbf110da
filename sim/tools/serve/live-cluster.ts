/** A simulated cluster that real clients can use while it runs. Callers pass in real sockets and clocks. */
import type { BasicMessage } from '../../rabbitmq/broker/amqp/basic-message.ts';
import type { AnsweredWith } from '../adapters/broker/queries.ts';
import {
  type BrokerCluster,
  type ClusterStarter,
  type Replayer,
  startCluster,
} from '../adapters/broker/broker-cluster.ts';
import { findServedAdvice } from '../adapters/broker/served-advice.ts';
import type { Observation, ObservedClientState } from '../../world/records/observation.ts';
import type { FieldValue, Scenario } from '../../scenario/model.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { LiveClock } from './clock.ts';
import { adviseClients } from './client-advice.ts';
import { ClientIdentities } from './gateway/clients.ts';
import type { ClientSocket } from './gateway/client-socket.ts';
import type { ClientGateway, GatewayHost } from './gateway/client-gateway.ts';
import { GatewayConnection } from './gateway/gateway.ts';
import { FRAME_MAX } from './gateway/negotiation.ts';
import type { Login } from './gateway/handshake.ts';
import { Passwords } from './gateway/passwords.ts';
import { Statistics } from './management/statistics.ts';
import type { LiveInput, WrittenStep } from './live-input.ts';
import { MqttGateway } from './mqtt/gateway.ts';
import { PacketReader } from './mqtt/packet-reader.ts';
import type { SessionRecording } from './recording.ts';
import { FrameReader } from './protocol/frames.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { describeRun } from '../../output/describe-run.ts';

export interface LiveOptions {
  /** The version of the package. */
  readonly version: string;
  readonly seed: number;
  /** Speed of the virtual clock, as a multiple of the real clock. */
  readonly speed: number;
  readonly forReport: boolean;
  /** Reads a clock that never goes back, in milliseconds. Null if the caller advances the cluster. */
  readonly nowMs: (() => number) | null;
  /** The real time at the start of the scenario, in seconds since 1970. */
  readonly epochSeconds: number;
  /** Records the inputs from outside with their moments. */
  readonly recorder?: SessionRecording;
  /** Replaces `startCluster`, for a replay that the simulator listens to. */
  readonly start?: ClusterStarter;
  readonly accepts?: (login: Login) => boolean;
  /** True: Prometheus may ask for the metrics of the nodes. */
  readonly countsMetrics?: boolean;
}

/** Passes events of a real client's socket on to its connection. */
export interface LiveClient {
  received(bytes: Buffer): void;
  reads(reads: boolean): void;
  closed(): void;
}

/** Parts of an input that no recording has. A run that is made again from a recording has none of them. */
interface UnrecordedInput {
  /** The socket of a new client. */
  readonly socket?: ClientSocket;
  /** Gets the answer to a question or an import. */
  readonly answered?: AnsweredWith<unknown>;
}

interface VhostNotes {
  readonly description: string;
  readonly tags: readonly string[];
  readonly tracing: boolean;
  readonly default_queue_type: string;
}

/** A socket without a client, for a run that is made again from a recording. */
const NO_SOCKET: ClientSocket = { write: () => {}, end: () => {}, reset: () => {}, read: () => {} };

export class LiveCluster implements GatewayHost {
  readonly scenario: Scenario;
  readonly broker: BrokerCluster;
  readonly identities: ClientIdentities;
  readonly speed: number;
  readonly epochSeconds: number;
  /** The connections of real clients, by their numbers. */
  readonly connections = new Map<number, ClientGateway>();
  /**
   * Resolves when the cluster ends by itself because a limit of the scenario was reached. Rejects if the engine fails.
   */
  readonly endedEarly: Promise<void>;
  readonly maxMessageBytes: number;
  readonly passwords: Passwords;
  /**
   * Data set through the HTTP API that the engine does not need: virtual host metadata and global parameters.
   */
  readonly notes = {
    vhosts: new Map<string, VhostNotes>(),
    globalParameters: new Map<string, FieldValue>(),
  };
  /** Requires `countsMetrics`. */
  readonly statistics: Statistics;
  readonly accepts: (login: Login) => boolean;
  onDelivery: ((queueKey: string, message: BasicMessage) => void) | undefined;
  onPublish: GatewayHost['onPublish'];
  private readonly recorder: SessionRecording | undefined;
  private readonly clock: LiveClock | null;
  private readonly withOutput = new Set<ClientGateway>();
  private readonly turnListeners = new Set<() => void>();
  private accepted = 0;
  private isOver = false;

  /** Forms the cluster and starts its clock. Throws ScenarioError if the cluster cannot form. */
  constructor(scenario: Scenario, options: LiveOptions) {
    const { version, seed, speed, forReport, nowMs, epochSeconds, recorder, start = startCluster } = options;
    this.scenario = removeLimits(scenario);
    const countsMetrics = options.countsMetrics === true;
    const broker = start(this.scenario, { version, seed, forReport, countsMetrics });
    this.broker = broker;
    this.speed = speed;
    this.epochSeconds = epochSeconds - Math.floor(broker.formationUs / 1_000_000);
    this.maxMessageBytes = Math.max(...scenario.nodes.map(({ config }) => config.maxMessageSizeBytes));
    this.passwords = new Passwords(scenario);
    this.statistics = new Statistics(broker, this.scenario);
    this.accepts = options.accepts ?? ((login) => this.passwords.areRight(login));
    this.recorder = recorder;
    const simulated = scenario.workloads.flatMap(getWorkloadClients).map(({ name }) => name);
    this.identities = new ClientIdentities(new Set(simulated));
    broker.includeClients(() => this.clientStates());
    if (countsMetrics) this.onTurn(() => this.statistics.sampleIfDue());
    let ended!: (error?: Error) => void;
    this.endedEarly = new Promise((resolve, reject) => {
      ended = (error) => (error === undefined ? resolve() : reject(error));
    });
    const ran = (): void => this.afterTurn();
    this.clock = nowMs === null ? null : new LiveClock(broker, { speed, nowMs, ran, ended });
  }

  get clusterName(): string {
    return this.clusterNameOn(this.scenario.nodes[0]!.name);
  }

  /** The name of a node's cluster. If nobody has given the cluster a name, the name is that of its first node. */
  clusterNameOn(node: string): string {
    const name = this.notes.globalParameters.get('cluster_name');
    return typeof name === 'string' ? name : this.broker.node(node).clusterName;
  }

  get nowUs(): number {
    return this.broker.nowUs;
  }

  /** Does something to the cluster from outside, at the present moment. */
  private input(action: () => void): void {
    if (this.isOver) return;
    if (this.clock === null) action();
    else this.clock.input(action);
  }

  /** Applies an input from outside and records it. */
  take(input: LiveInput, companions: UnrecordedInput = {}): void {
    this.input(() => {
      if ('connection' in input && !this.connections.has(input.connection)) return;
      const { events, nowUs } = this.broker;
      this.recorder?.note(events, nowUs, input);
      this.apply(input, companions);
    });
  }

  private apply(input: LiveInput, { socket = NO_SOCKET, answered = () => {} }: UnrecordedInput): void {
    const connection = 'connection' in input ? this.connections.get(input.connection) : undefined;
    const amqp = connection instanceof GatewayConnection ? connection : undefined;
    const mqtt = connection instanceof MqttGateway ? connection : undefined;
    switch (input.kind) {
      case 'connect':
        return this.add(new GatewayConnection(this, this.accepted + 1, input, socket));
      case 'connect_mqtt':
        return this.add(new MqttGateway(this, this.accepted + 1, input.node, socket));
      case 'frames':
        return amqp?.received(input.frames, input.bytes);
      case 'packets':
        return mqtt?.received(input.packets, input.bytes);
      case 'reads':
        return connection?.clientReads(input.reads);
      case 'closed':
        return connection?.closedByClient();
      case 'step':
        return this.broker.applyStep(input.step);
      case 'close':
        return connection?.closedByOperator(input.reason);
      case 'close_channel':
        return amqp?.channels.get(input.channel)?.closedByBroker(input.code, input.reason);
      case 'question':
        return this.broker.node(input.node).ask(input, answered);
      case 'import':
        return this.broker.node(input.node).importDefinitions(input.text, answered);
    }
  }

  private add(connection: ClientGateway): void {
    this.accepted = connection.number;
    this.connections.set(connection.number, connection);
  }

  /** Connects an AMQP 0-9-1 client to a node. `isPlugin`: the client is the node's own management plugin. */
  connect(node: string, socket: ClientSocket, isPlugin = false): LiveClient {
    this.take({ kind: 'connect', node, ...(isPlugin && { isPlugin }) }, { socket });
    const connection = this.accepted;
    const frames = new FrameReader(FRAME_MAX);
    return this.describeClient(connection, (bytes) => ({
      kind: 'frames',
      connection,
      frames: frames.push(bytes),
      bytes: bytes.length,
    }));
  }

  connectWithMqtt(node: string, socket: ClientSocket): LiveClient {
    this.take({ kind: 'connect_mqtt', node }, { socket });
    const connection = this.accepted;
    const reader = new PacketReader(this.broker.node(node).mqttSettings.maxPacketBytes);
    return this.describeClient(connection, (bytes) => ({
      kind: 'packets',
      connection,
      packets: reader.push(bytes),
      bytes: bytes.length,
    }));
  }

  private describeClient(connection: number, read: (bytes: Buffer) => LiveInput): LiveClient {
    return {
      received: (bytes) => this.take(read(bytes)),
      reads: (reads) => this.take({ kind: 'reads', connection, reads }),
      closed: () => this.take({ kind: 'closed', connection }),
    };
  }

  /**
   * Makes a step by hand: `{ partition: [['rabbit1'], ['rabbit2']], for: '30s' }`. Throws ScenarioError if the step is
   * invalid.
   */
  step(step: WrittenStep): void {
    // An invalid step throws here, to the caller, before the clock gets it.
    this.broker.checkStep(step);
    this.take({ kind: 'step', step });
  }

  /** Calls the listener after each turn of the engine. Returns a function that ends this. */
  onTurn(listener: () => void): () => void {
    this.turnListeners.add(listener);
    return () => this.turnListeners.delete(listener);
  }

  /** Closes the connections, drains the queues and gives the verdict. `replay` repeats the run for a long report. */
  end(replay?: Replayer): ScenarioRun {
    this.leave();
    const run = this.broker.judge(replay);
    const realClients = [...this.identities.all()];
    // The habits of a real client come first, because no scenario has them.
    const forClients = run.narration.advice === null ? adviseClients(realClients, run) : null;
    const advice = forClients?.do_this ?? findServedAdvice(this.scenario, run);
    return describeRun(run, { search: { ...forClients, do_this: advice }, realClients });
  }

  /** Ends the experiment like `end`, without a verdict. */
  finish(): void {
    this.leave();
    this.broker.finish();
  }

  /**
   * The state of each real client that is connected. With several connections, a client has the worst state of them.
   */
  private clientStates(): Observation['clients'] {
    const states: Record<string, ObservedClientState> = {};
    for (const { name, clientState } of this.clientConnections())
      if (clientState !== 'disconnected' && (states[name] ?? 'connected') === 'connected')
        states[name] = clientState;
    return states;
  }

  /** The connections of clients, without those of the management plugin. */
  clientConnections(): readonly ClientGateway[] {
    return [...this.connections.values()].filter(({ isPlugin }) => !isPlugin);
  }

  private leave(): void {
    this.isOver = true;
    this.clock?.stop();
    const lastStates = this.clientStates();
    this.broker.includeClients(() => lastStates);
    const { events, nowUs } = this.broker;
    this.recorder?.end(events, nowUs);
    for (const connection of this.connections.values()) connection.closedByCluster();
    this.flush();
  }

  // --- for connections ----------------------------------------------------------------------------------------

  hasOutput(connection: ClientGateway): void {
    this.withOutput.add(connection);
    // A caller that advances the cluster passes output on at the moment at which it arises.
    if (this.clock === null) this.broker.stop();
  }

  ended(connection: ClientGateway): void {
    this.connections.delete(connection.number);
  }

  private afterTurn(): void {
    this.flush();
    for (const listener of this.turnListeners) listener();
  }

  flush(): void {
    for (const connection of this.withOutput) connection.flush();
    this.withOutput.clear();
  }
}

/**
 * The scenario without limits. Limits keep a simulation from running for ever, but a live cluster runs until its user
 * ends it.
 */
function removeLimits(scenario: Scenario): Scenario {
  return { ...scenario, limits: { events: Infinity, virtualTimeUs: Infinity, messages: Infinity } };
}
