/**
 * The process of an application: its timers, and how it freezes, ends and is started again by a supervisor or a
 * deployment. It is not a simulated process: it handles arriving methods at once, and only takes the time that its
 * options specify. Every client is a host of its own on the network, called `client-NAME`.
 */
import type { Journal } from '../kernel/journal.ts';
import { Priority, type EventHandle, type Simulation } from '../kernel/virtual-clock.ts';
import { clientExited, clientStopped } from '../world/records/applications.ts';
import type { Circumstances } from '../world/records/circumstances.ts';
import { SCRIPTED_LOSSES } from '../world/records/scripted-losses.ts';
import { cite, type CitedSettings, Wait } from '../world/records/reasons.ts';
import type { ClientId, WorkloadId } from '../world/records/names.ts';
import type { HandlingQuestion, MessageHandling } from '../catalog/clients/handling-questions.ts';
import { MESSAGE_HANDLING } from '../catalog/clients/message-handling.ts';
import type { Rule } from '../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../kernel/record-values.ts';
import type { ClientConnection, ClientContext, ConnectionOptions } from './connection.ts';
import { LIBRARIES, type Library } from './library.ts';
import type { ProcessOptions } from './workload-options.ts';

export interface ClientOptions extends Omit<ConnectionOptions, 'from' | 'node'>, ProcessOptions {
  /** The name of the client: `shop`, or `shop.2` if the workload has several clients. */
  readonly name: string;
  readonly workload: string;
  /** The nodes to which the client connects, tried in turn. Never empty. */
  readonly via: readonly string[];
  /** The virtual time at which the client starts to connect. */
  readonly startUs: number;
  /** The virtual time at which the client stops. Null: the client stops when the run closes its workloads. */
  readonly stopUs: number | null;
  /** The delay before the client tries again. Null: it never tries again. */
  readonly reconnectUs: number | null;
  /** What the library or framework does with messages. Absent: as the default client. */
  readonly handling?: MessageHandling;
  /** Present if a framework runs the library. */
  readonly framework?: object;
  /** The application's own limit for connecting, which `library` already has. Null: no limit. */
  readonly connectionTimeoutUs?: number | null;
}

export abstract class ClientProcess {
  readonly name: string;
  readonly workload: string;
  /** The questions of `handling` that have come up in this run. */
  readonly metQuestions = new Set<HandlingQuestion>();
  protected readonly handling: MessageHandling;
  protected readonly simulation: Simulation;
  protected readonly journal: Journal;
  /** The journal's number for the workload. Records of connections and consumers contain it. */
  protected readonly workloadId: WorkloadId;
  /** The journal's number for the client. Records of messages contain it. */
  protected readonly nameId: ClientId;
  protected connection: ClientConnection | undefined;
  protected readonly library: Library;
  /** The present wait for a connection, a channel or a subscription. */
  protected readonly recovery: Wait;
  private readonly frozen: Wait;
  private readonly cited = new Set<string>();
  /** False after the end of the client. */
  protected isLive = true;
  /** True from the end of the process until it starts again. */
  protected isDown = false;
  /** True while the process finishes its work before it ends. */
  protected isTerminating = false;
  /** True if the process has ended for good by itself. A deployment still replaces it. */
  private hasGivenUp = false;
  /** The number of times that the process has ended, and the number of starts that its supervisor has made. */
  private lives = 0;
  private restarts = 0;
  /** The end of the latest delay before a restart or a reconnect. Until then, the client does nothing. */
  resumesAtUs = 0;
  protected isFrozen = false;
  /** The application is in a callback that keeps its library from running. */
  protected isBusy = false;
  private backlog: (() => void)[] = [];

  constructor(
    protected readonly context: ClientContext,
    protected readonly options: ClientOptions,
  ) {
    this.library = options.library ?? LIBRARIES.default;
    this.handling = options.handling ?? MESSAGE_HANDLING.default;
    this.name = options.name;
    this.workload = options.workload;
    this.simulation = context.internet.simulation;
    this.journal = this.simulation.journal;
    this.workloadId = this.journal.intern(options.workload);
    this.nameId = this.journal.intern(options.name);
    this.recovery = this.createWait();
    this.frozen = this.createWait();
    this.simulation.after(options.startUs - this.simulation.nowUs, Priority.timer, () => this.start());
    if (options.stopUs !== null)
      this.simulation.after(options.stopUs - this.simulation.nowUs, Priority.timer, () => this.stop());
  }

  /** Ends the client in order and for good. The journal gets no further records of it. */
  close(): void {
    if (this.isLive) this.recovery.end();
    this.isLive = false;
    this.hasGivenUp = false;
    this.closeConnection();
    this.setBusy(false);
  }

  /** Runs a script again that has finished. One that has given up stays as it is. */
  protected runAgain(): void {
    if (this.isLive || this.hasGivenUp || this.isDown) return;
    this.isLive = true;
    this.isTerminating = false;
    this.processRestarted();
  }

  /** True once the client has stopped for good. */
  get hasEnded(): boolean {
    return !this.isLive;
  }

  /** Ends the process at once. The connection breaks off without a method. False if there was no process. */
  kill(): boolean {
    const wasRunning = this.isLive && !this.isDown && this.simulation.nowUs >= this.options.startUs;
    this.crash(SCRIPTED_LOSSES.killed, this.simulation.because);
    return wasRunning;
  }

  /** Both ends of the connection get a reset, and the process goes on. False if there was none to one of `peers`. */
  reset(peers?: readonly string[]): boolean {
    const { connection } = this;
    const { because } = this.simulation;
    if (connection?.isOpen !== true || peers?.includes(connection.node) === false) return false;
    if (this.context.connect === undefined) return this.host.resetConnectionsTo(connection.node, because);
    // A real connection has no simulated socket.
    this.breakOff(this.library.closeTexts.reset, because);
    return true;
  }

  /** Only the client's end of the connection gets a reset, and the process goes on. False if there was none. */
  resetOwnEnd(): boolean {
    const { connection } = this;
    const { because } = this.simulation;
    if (connection?.isOpen !== true) return false;
    if (connection.cutOff === undefined) return this.host.resetOwnEndsTo(connection.node, because);
    connection.cutOff();
    this.breakOff(this.library.closeTexts.reset, because);
    return true;
  }

  /** The process ends with its host. Its peer is not notified (NET-9). */
  powerOff(): void {
    const { host } = this;
    const { because } = this.simulation;
    if (!host.powered) return;
    host.circumstances.outage = because;
    host.powerOff();
    if (!this.isLive) return;
    this.endProcess('abort', SCRIPTED_LOSSES.poweredOff, because);
    this.recovery.begin('process_restart', because);
  }

  /** The application starts with its host. */
  powerOn(): void {
    const { host } = this;
    if (host.powered) return;
    host.circumstances.outage = NO_RECORD;
    host.powerOn();
    if (!this.isLive) return;
    this.recovery.end();
    this.isDown = false;
    if (this.simulation.nowUs > this.options.startUs) this.processRestarted();
  }

  /** Kills the process that runs a handler. False if there was none. */
  killHandler(): boolean {
    return this.kill();
  }

  /**
   * Makes all handlers fail that start from now on. `because` is the record of the fault, or `NO_RECORD` at its end.
   * False if the client runs no handlers.
   */
  setDependencyDown(_because: RecordNumber): boolean {
    return false;
  }

  /**
   * Sends SIGTERM, kills the process if it still runs after `graceUs`, and starts it `downtimeUs` after its end. False
   * if the client is not deployed.
   */
  restart(graceUs: number, downtimeUs: number): boolean {
    const { simulation, lives } = this;
    const { because } = simulation;
    if (!this.host.powered) return false;
    if (this.hasGivenUp && this.isReplaceable) {
      this.hasGivenUp = false;
      this.isLive = true;
    } else if (!this.isLive || simulation.nowUs <= this.options.startUs) return false;
    const replace = (how: 'close' | 'abort', text: string): void => {
      if (!this.isLive || this.lives !== lives) return;
      this.restarts = 0;
      this.endProcess(how, text, because);
      this.startLater(downtimeUs, because, {});
      this.freeze(false);
    };
    this.isTerminating = true;
    simulation.after(graceUs, Priority.timer, () => replace('abort', 'killed after the grace period'));
    this.whenAwake(() => this.drain(() => replace('close', SCRIPTED_LOSSES.stopped)));
    return true;
  }

  /** Calls `done` when the application has finished the work that it finishes before it ends. */
  protected drain(done: () => void): void {
    done();
  }

  /** Called when the process has ended. Whatever it had in memory is gone. */
  protected processEnded(_because: RecordNumber): void {}

  /** Ends the process at once. Without a supervisor or `restartUs`, it is back when it would have reconnected. */
  protected crash(text: string, because: RecordNumber): void {
    const { supervisor, restartUs } = this.options;
    if (supervisor === undefined && restartUs === undefined) {
      this.processEnded(because);
      return this.breakOff(text, because);
    }
    if (!this.isLive || this.isDown || this.simulation.nowUs < this.options.startUs) return;
    this.endProcess('abort', text, because);
    if (supervisor === undefined) this.startLater(restartUs!, because, {});
    else this.supervise(text, {}, because);
  }

  /** Ends the process on its own decision, after the work that it finishes first. */
  protected exit(reason: string, settings: CitedSettings, because: RecordNumber): void {
    if (this.isTerminating) return;
    const { lives } = this;
    this.isTerminating = true;
    this.drain(() => {
      if (!this.isLive || this.lives !== lives) return;
      this.endProcess('close', reason, because);
      this.supervise(reason, settings, because);
    });
  }

  /** Starts a process again that has ended, if there is a supervisor that still tries. */
  private supervise(reason: string, settings: CitedSettings, because: RecordNumber): void {
    const { supervisor } = this.options;
    if (supervisor === undefined) return this.giveUp(reason, { supervisor: 'none', ...settings }, because);
    if (this.restarts === supervisor.maxRestarts)
      return this.giveUp(reason, { 'supervisor.max_restarts': this.restarts, ...settings }, because);
    this.restarts += 1;
    const exited = this.journal.record(clientExited, {
      workload: this.workloadId,
      client: this.nameId,
      reason,
      because,
    });
    this.startLater(supervisor.delayUs, this.cite(exited, settings), {
      'supervisor.delay': { us: supervisor.delayUs },
    });
  }

  private endProcess(how: 'close' | 'abort', text: string, because: RecordNumber): void {
    this.lives += 1;
    this.isDown = true;
    this.processEnded(because);
    this.isTerminating = false;
    this.dropConnection(how === 'close' && !this.isBusy ? 'close' : 'abort', text, because);
  }

  private startLater(delayUs: number, because: RecordNumber, settings: CitedSettings): void {
    const { lives } = this;
    this.resumesAtUs = this.simulation.nowUs + delayUs;
    this.cite(this.recovery.begin('process_restart', because), settings);
    this.after(delayUs, () => {
      if (!this.isLive || this.lives !== lives) return;
      this.recovery.end();
      this.isDown = false;
      this.processRestarted();
    });
  }

  /** Ends the client for good on its own decision. */
  protected giveUp(
    reason: string,
    settings: CitedSettings = { client: this.library.name },
    because = this.recovery.record,
  ): void {
    if (!this.isLive) return;
    const stopped = this.journal.record(clientStopped, {
      workload: this.workloadId,
      client: this.nameId,
      reason,
      because,
    });
    this.close();
    this.hasGivenUp = true;
    this.recovery.begin('stopped', this.cite(stopped, settings));
  }

  protected get isWorking(): boolean {
    return this.isLive && !this.isDown && !this.isTerminating;
  }

  /** Freezes the application, not its host's kernel. After a freeze it handles everything that has arrived. */
  freeze(frozen: boolean): void {
    if (this.isFrozen === frozen) return;
    this.isFrozen = frozen;
    this.circumstances.outage = frozen ? this.simulation.because : NO_RECORD;
    if (frozen) this.cite(this.frozen.begin('frozen', this.simulation.because), this.detection);
    else this.frozen.end();
    this.connection?.freeze(frozen || this.isBusy);
    if (frozen) return;
    const backlog = this.backlog;
    this.backlog = [];
    for (const action of backlog) this.whenAwake(action);
    this.thawed();
  }

  /** Suspends or resumes the connection's reads and heartbeats, while the application itself keeps running. */
  protected setBusy(busy: boolean): void {
    if (this.isBusy === busy) return;
    this.isBusy = busy;
    if (!busy) this.circumstances.blockingHandler = NO_RECORD;
    this.connection?.freeze(busy || this.isFrozen);
  }

  /** Called at the time of the workload's `stop`. */
  protected stop(): void {
    this.close();
  }

  protected get circumstances(): Circumstances {
    return this.host.circumstances;
  }

  private get host() {
    return this.context.internet.host(`client-${this.name}`);
  }

  /** Starts a timer of the application. The timer's action waits while the application is frozen. */
  protected after(delayUs: number, action: () => void): EventHandle {
    return this.simulation.after(delayUs, Priority.timer, () => this.whenAwake(action));
  }

  private whenAwake(action: () => void): void {
    if (this.isFrozen) this.backlog.push(action);
    else action();
  }

  /** Names the settings of this workload that led to a record. Returns the record. */
  protected cite(record: RecordNumber, settings: CitedSettings): RecordNumber {
    const { citedAs } = this.options;
    const named = Object.entries(settings).flatMap(([key, value]) =>
      Object.entries((value === undefined ? undefined : citedAs?.[key]) ?? { [key]: value }),
    );
    return cite(this.journal, record, 'workload', this.workload, Object.fromEntries(named));
  }

  /** The framework's settings behind a behaviour that has no general key, or else the framework itself. */
  protected findCitation(behaviour: string): CitedSettings {
    return this.options.citedAs?.[behaviour] ?? { client: this.library.name };
  }

  /** The same for records of single messages, of which only the first needs to name a setting. */
  protected citeOnce(record: RecordNumber, settings: CitedSettings): void {
    const keys = Object.keys(settings).join();
    if (!this.cited.has(keys)) this.cite(record, settings);
    this.cited.add(keys);
  }

  /** The settings that decide how soon a dead connection is noticed. */
  protected get detection(): CitedSettings {
    const { heartbeatUs, acceptsServerHeartbeat } = this.options;
    const acceptedUs = acceptsServerHeartbeat ? this.connection?.heartbeatUs : undefined;
    return { heartbeat: { us: acceptedUs ?? heartbeatUs } };
  }

  /** A tracker for one series of this client's waits. */
  protected createWait(): Wait {
    return new Wait(this.journal, 'client', this.name);
  }

  protected markRule(rule: Rule): void {
    this.context.markRule(rule);
  }

  /** False if a deployment does not start the application again once it has given up. */
  protected get isReplaceable(): boolean {
    return true;
  }

  /** Called after a freeze, when the timers that were due have run. */
  protected thawed(): void {}

  /** Called at the time of the workload's `start`. */
  protected abstract start(): void;
  /** Called when a new process has replaced the one that ended. */
  protected abstract processRestarted(): void;
  /** Closes the connection in order and for good. */
  protected abstract closeConnection(): void;
  /** Ends the connection together with the process. */
  protected abstract dropConnection(how: 'close' | 'abort', text: string, because: RecordNumber): void;
  /** Aborts the connection of a process that goes on. */
  protected abstract breakOff(text: string, because: RecordNumber): void;
}
