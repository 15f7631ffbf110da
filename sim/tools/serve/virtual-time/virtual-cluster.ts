/** A cluster for an application in this process, on a virtual clock that only runs while the application waits. */
import type { Socket } from 'node:net';
import process from 'node:process';
import { setTimeout } from 'node:timers/promises';
import { TLSSocket } from 'node:tls';
import { AMQP_PORT } from '../../../rabbitmq/broker/amqp/methods.ts';
import { MQTT_PORT } from '../../adapters/broker/node-connection.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { usesMqtt } from '../../../scenario/protocol-support.ts';
import { LiveCluster } from '../live-cluster.ts';
import { createReplayer } from '../replay.ts';
import { describeBeginning, SessionRecording } from '../recording.ts';
import { describeLongWaits } from '../waiting-clients.ts';
import { VirtualTimerQueue } from './alarms.ts';
import { OwnServers } from './own-servers.ts';
import type { RandomSource } from './replace-random.ts';
import { SimulatedSocket } from './simulated-socket.ts';
import { type SocketAddress, replaceFor, restoreFor, runWithin } from './surroundings.ts';
import { type NodeTimer, VirtualTimers } from './timers.ts';
import { findCallingProcess, type VirtualProcess } from './virtual-process.ts';
import type { ScenarioRun } from '../../../output/scenario-run.ts';

export interface VirtualOptions {
  /** The version of the package. */
  readonly version: string;
  readonly seed: number;
  /** The virtual time after which an application that has not ended is given up. */
  readonly timeLimitUs: number;
  /**
   * True if the standard ports lead to the cluster on every host, for applications that have their addresses in the
   * code. The first host is the first node, and so on.
   */
  readonly takesFixedAddresses?: true;
  /** The file for the recording that a report needs. Without a report there is no recording. */
  readonly recording?: string;
}

/** The application's date at the start of the scenario: the first moment of 2026. */
const START_MS = Date.UTC(2026, 0, 1);
/** The nodes have names that exist nowhere else, so that no code can reach a real machine by mistake. */
const DOMAIN = '.invalid';
/** The longest way of the clock without a look at the application and at the test runner. */
const LEAP_US = 10_000_000;
/** The real time that an application may wait for something outside of the simulation. */
const OUTSIDE_MAX_MS = 30_000;
/** The real time in which most files are read. Afterwards the processor may rest. */
const QUICK_MS = 5;
/** An application that calls `setImmediate` more often than this, without a pause, lets time pass. */
const TURNS_MAX = 1_000;
/** An application that looks at the clock more often than this, without a pause, would do so for ever. */
const LOOKS_MAX = 10_000_000;

/** Things that an application may not start, by the names that `async_hooks` gives. */
const UNSUPPORTED: ReadonlyMap<string, string> = new Map([
  ['PROCESSWRAP', 'a process'],
  ['WORKER', 'a thread'],
]);

/** Thrown if an application needs something that does not exist on virtual time. */
export class NotOnVirtualTime extends Error {
  /** `what` says what the application does, and `limit` what it can do instead. */
  constructor(
    readonly what: string,
    limit = '',
  ) {
    super(`${what}${limit}`);
  }
}

export class VirtualCluster {
  readonly cluster: LiveCluster;
  readonly random: RandomSource;
  /** False after the end of the application. */
  isOpen = true;
  private readonly options: VirtualOptions;
  private readonly recorder: SessionRecording | undefined;
  private readonly alarms = new VirtualTimerQueue();
  private readonly timers = new VirtualTimers(this.alarms, () => this.cluster.nowUs);
  private readonly work = new OutsideWork();
  /** Events of the application at the present moment, in order. */
  private readonly arrivals: (() => void)[] = [];
  readonly servers = new OwnServers((action) => this.whenIdle(action));
  private openSockets = 0;
  /** The hosts that the application knows by itself, in the order of its first connections. */
  private readonly fixedHosts = new Set<string>();
  private readonly processes = new Set<VirtualProcess>();
  /** How often the application has looked at the clock since the last step. */
  private looks = 0;
  /** True if the application has called `setImmediate` since the last look. */
  private isStirring = false;
  /** The real time since which the application waits for something outside of the simulation. */
  private outsideSinceMs: number | null = null;
  private state: 'running' | 'done' | { readonly error: unknown } = 'running';

  constructor(scenario: Scenario, options: VirtualOptions) {
    const { version, seed, recording } = options;
    this.options = options;
    this.recorder =
      recording === undefined
        ? undefined
        : new SessionRecording(recording, describeBeginning(scenario, { version, seed, speed: 1 }));
    this.cluster = new LiveCluster(scenario, {
      version,
      seed,
      speed: 1,
      forReport: recording !== undefined,
      nowMs: null,
      epochSeconds: START_MS / 1_000,
      ...(this.recorder && { recorder: this.recorder }),
    });
    if (this.recorder !== undefined) this.recorder.accepts = this.cluster.accepts;
    this.random = this.cluster.broker.openRandomStream('application');
  }

  get urls(): readonly string[] {
    return this.cluster.scenario.nodes.map(({ name }) => `amqp://guest:guest@${name}${DOMAIN}:${AMQP_PORT}`);
  }

  /** Empty without MQTT listeners. */
  get mqttUrls(): readonly string[] {
    const { scenario } = this.cluster;
    return usesMqtt(scenario)
      ? scenario.nodes.map(({ name }) => `mqtt://guest:guest@${name}${DOMAIN}:${MQTT_PORT}`)
      : [];
  }

  reach(timeUs: number): Promise<void> {
    return new Promise((resolve) => {
      this.alarms.set(timeUs, resolve);
    });
  }

  /** Runs the application to its end and gives the verdict. Throws the error of the application. */
  async run(application: () => Promise<void> | void): Promise<ScenarioRun> {
    if ('clock' in globalThis.setTimeout)
      throw new Error('fake timers are in use: in virtual time, `rehearse` installs its own');
    replaceFor(this);
    try {
      runWithin(this, async () => application()).then(
        () => this.ends('done'),
        (error: unknown) => this.fails(error),
      );
      while (this.state === 'running') await this.step();
      let run: ScenarioRun | undefined;
      if (this.state === 'done') run = this.judge();
      else this.cluster.finish();
      this.servers.close();
      // The application learns that its connections are closed. Otherwise code after the rehearsal, such as
      // `afterEach`, would wait for them.
      while (this.arrivals.length > 0) {
        this.act(this.arrivals.shift()!);
        await this.idle();
      }
      if (typeof this.state === 'object') throw this.state.error;
      return run!;
    } finally {
      this.isOpen = false;
      this.timers.clear();
      restoreFor(this);
      await this.recorder?.close();
    }
  }

  private judge(): ScenarioRun {
    const { recording, version } = this.options;
    return this.cluster.end(recording === undefined ? undefined : createReplayer(recording, version));
  }

  /** Moves the clock to the next thing that happens to the application, and does it. */
  private async step(): Promise<void> {
    await this.idle();
    if (this.state !== 'running') return;
    let next = this.next();
    if (next === undefined && this.endProcess()) return;
    if (next === undefined && this.openSockets === 0 && this.alarms.nextUs === Infinity) {
      await this.waitOutside('the application is waiting for something outside the simulation');
      return;
    }
    this.outsideSinceMs = null;
    this.looks = 0;
    if (next === undefined) {
      this.moveClock();
      next = this.next();
    }
    if (next !== undefined) this.act(next);
  }

  /** Starts an application that can end alone. */
  start(started: VirtualProcess, application: () => unknown): void {
    this.processes.add(started);
    started.start(application);
  }

  /** Ends a program that has nothing to wait for. Returns false if there is none. */
  private endProcess(): boolean {
    const ended = [...this.processes].find(({ isAtItsEnd }) => isAtItsEnd);
    const exitCode = Number(process.exitCode ?? 0);
    ended?.end(`exit code ${exitCode}`, exitCode);
    return ended !== undefined;
  }

  /** Removes and returns what happens to the application at the present moment. */
  private next(): (() => void) | undefined {
    this.cluster.flush();
    return this.arrivals.shift() ?? this.alarms.take(this.cluster.nowUs)?.ring;
  }

  private act(action: () => void): void {
    try {
      action();
    } catch (error) {
      this.fails(error);
    }
  }

  /** Does something to the application as soon as the application has nothing to do. */
  private whenIdle(action: () => void): void {
    this.arrivals.push(action);
    this.cluster.broker.stop();
  }

  private moveClock(): void {
    const { nowUs, broker } = this.cluster;
    const { timeLimitUs } = this.options;
    if (nowUs >= timeLimitUs) {
      const limit = `${timeLimitUs / 1_000_000} s of virtual time`;
      const message = `the application is still running after ${limit}; raise \`timeLimit\` to allow more`;
      this.fails(new Error([message, ...describeLongWaits(this.cluster)].join('\n')));
    } else broker.advanceToStop(Math.min(this.alarms.nextUs, nowUs + LEAP_US, timeLimitUs));
  }

  /** Resolves when the application has nothing to do at the present moment. */
  private async idle(): Promise<void> {
    for (let turns = 0; turns < TURNS_MAX; turns += 1) {
      this.isStirring = false;
      await nextTurn();
      while (this.state === 'running' && this.isOccupied) {
        this.isStirring = true;
        await this.waitOutside('the application is waiting for file I/O, DNS or a background computation');
      }
      if (!this.isStirring) return;
    }
  }

  /** True while the application waits for a file or for its own modules. */
  private get isOccupied(): boolean {
    return this.work.isGoingOn || [...this.processes].some(({ isLoading }) => isLoading);
  }

  private async waitOutside(what: string): Promise<void> {
    const nowMs = performance.now();
    this.outsideSinceMs ??= nowMs;
    const waitedMs = nowMs - this.outsideSinceMs;
    if (waitedMs > OUTSIDE_MAX_MS)
      this.fails(new NotOnVirtualTime(what, ` (gave up after ${OUTSIDE_MAX_MS / 1_000} s)`));
    await (waitedMs < QUICK_MS ? nextTurn() : setTimeout(1));
  }

  // --- for the functions that replace those of Node.js -------------------------------------------------------------

  /** The application's time of day, in milliseconds since 1970. */
  dateMs(): number {
    return START_MS + Math.floor(this.elapsedMs());
  }

  elapsedMs(): number {
    this.looks += 1;
    if (this.looks > LOOKS_MAX)
      this.refuse(
        new NotOnVirtualTime(
          'the application busy-waits on the clock',
          ': virtual time advances only while it is idle',
        ),
      );
    return this.cluster.nowUs / 1_000;
  }

  private isClusterPort(port: number): boolean {
    return port === AMQP_PORT || (port === MQTT_PORT && usesMqtt(this.cluster.scenario));
  }

  private nodeAt(host: string, port: number) {
    const { nodes } = this.cluster.scenario;
    const named = nodes.find(({ name }) => host === name || host === `${name}${DOMAIN}`);
    if (named !== undefined || !this.isClusterPort(port) || this.options.takesFixedAddresses !== true)
      return named;
    this.fixedHosts.add(host);
    return nodes[[...this.fixedHosts].indexOf(host) % nodes.length];
  }

  connect(socket: Socket, address: SocketAddress): void {
    if (findCallingProcess()?.isOver === true) return;
    const { host = 'localhost', port, path } = address;
    const node = this.nodeAt(host, Number(port));
    if (node === undefined || !this.isClusterPort(Number(port)) || path !== undefined) {
      if (this.servers.connect(socket, address)) return;
      const where = path ?? `${host}:${port}`;
      const reach = ': in virtual time it can only reach the cluster and its own servers';
      return this.fails(new NotOnVirtualTime(`the application connects to ${where}`, reach));
    }
    const isMqtt = Number(port) === MQTT_PORT;
    const scheme = isMqtt ? 'mqtt' : 'amqp';
    if (socket instanceof TLSSocket)
      return this.fails(
        new NotOnVirtualTime(
          `the application uses ${scheme}s`,
          `: virtual time supports only plain ${scheme}`,
        ),
      );
    this.openSockets += 1;
    const simulated = new SimulatedSocket(socket, {
      host,
      port: Number(port),
      connect: (end) =>
        isMqtt ? this.cluster.connectWithMqtt(node.name, end) : this.cluster.connect(node.name, end),
      whenIdle: (action) => this.whenIdle(action),
      closed: () => {
        this.openSockets -= 1;
      },
    });
    simulated.dial();
  }

  /** The application starts something that Node.js does later. `type` is the name that `async_hooks` gives. */
  begins(asyncId: number, type: string, resource: object): void {
    const unsupported = UNSUPPORTED.get(type);
    if (type === 'Immediate') this.isStirring = true;
    else if (unsupported === undefined) this.work.begin(asyncId, type, resource);
    else
      this.fails(
        new NotOnVirtualTime(`the application starts ${unsupported}`, ', which cannot run in virtual time'),
      );
  }

  /** Called before the result of something that was begun. */
  returns(asyncId: number): void {
    this.work.end(asyncId);
  }

  startsTimer(timer: NodeTimer): void {
    this.timers.take(timer);
  }

  private refuse(error: Error): never {
    this.fails(error);
    throw error;
  }

  /** Ends the application with its first error. */
  fails(error: unknown): void {
    this.ends({ error });
  }

  private ends(state: VirtualCluster['state']): void {
    if (this.state === 'running') this.state = state;
  }
}

/** Resolves after everything that Node.js has ready to run. */
function nextTurn(): Promise<void> {
  return new Promise((resolve) => {
    setImmediate(resolve);
  });
}

/** The types of work that goes on from the start, as `async_hooks` names them. */
const FILES_AND_NAMES: ReadonlySet<string> = new Set([
  'FSREQCALLBACK',
  'FSREQPROMISE',
  'FILEHANDLECLOSEREQ',
  'GETADDRINFOREQWRAP',
  'GETNAMEINFOREQWRAP',
  'QUERYWRAP',
]);

/** A job of `crypto`, or the state of a compression. */
type ThreadPoolJob = Partial<Record<'run' | 'write', (...args: readonly unknown[]) => unknown>>;

class OutsideWork {
  private readonly begun = new Set<number>();

  get isGoingOn(): boolean {
    return this.begun.size > 0;
  }

  begin(asyncId: number, type: string, resource: object): void {
    if (FILES_AND_NAMES.has(type)) this.begun.add(asyncId);
    else if (type === 'ZLIB') this.follow(asyncId, resource, 'write');
    else if (type.endsWith('REQUEST')) this.follow(asyncId, resource, 'run');
  }

  /** Called before Node.js hands over a result. */
  end(asyncId: number): void {
    this.begun.delete(asyncId);
  }

  /** Notes the work that each call of this method begins. */
  private follow(asyncId: number, worker: ThreadPoolJob, method: 'run' | 'write'): void {
    const work = worker[method];
    if (work === undefined) return;
    worker[method] = (...args) => {
      const result: unknown = Reflect.apply(work, worker, args);
      // Functions such as `pbkdf2Sync` get their result at once, as a list.
      if (!Array.isArray(result)) this.begun.add(asyncId);
      return result;
    };
  }
}
