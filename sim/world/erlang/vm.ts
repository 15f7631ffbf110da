/**
 * One incarnation of an Erlang VM: its processes, registered names, monitors and links, and the effects of a freeze or
 * a kill on them. A node that boots again gets a new VM with a new creation number (CLU-27).
 *
 * Signals between two processes keep their order. Signals to another node travel on the one connection between the two
 * VMs (NET-12). Schedulers and reductions are left out.
 */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { ProcessHost, Scheduler, Thawable } from '../../kernel/process-execution.ts';
import type { Simulation } from '../../kernel/virtual-clock.ts';
import type { NodeName } from '../records/names.ts';
import type { Internet } from '../network/dial.ts';
import type { NetworkHost } from '../network/tcp.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { Disk } from './disk.ts';
import type { ErlangProcess } from './erlang-process.ts';
import type {
  Destination,
  DownMessage,
  ExitReason,
  Message,
  MonitorRef,
  NamedProcess,
  NodeMessage,
  Pid,
  Recipient,
} from './message.ts';
import { NetKernel, type DistributedVm, type NetKernelOptions } from './net-kernel.ts';
import type { Signal } from './peer.ts';
import type { HostResources } from './resources.ts';
import { VmSuspension } from './vm-suspension.ts';
import { Why } from './why.ts';

const { NET_15 } = rulesByName;

export interface VmOptions extends NetKernelOptions {
  readonly node: NodeName;
  readonly creation: number;
  readonly disk: Disk;
  /** Absent: nobody counts the bytes of this VM. */
  readonly resources?: HostResources;
}

/** A remote call (`rpc:call`) that has no answer yet. */
interface RemoteRequest {
  readonly node: NodeName;
  readonly outcome: { reply(value: unknown): void; failed(reason: string): void };
}

/** Signals between two connected VMs: messages, and the signals of monitors, links and remote calls. */
type VmSignal =
  | { readonly kind: 'send'; readonly to: Destination; readonly message: Message }
  | { readonly kind: 'monitor'; readonly ref: MonitorRef }
  | { readonly kind: 'demonitor'; readonly ref: MonitorRef }
  | { readonly kind: 'down'; readonly ref: MonitorRef; readonly reason: ExitReason }
  | { readonly kind: 'link'; readonly to: Pid; readonly from: Pid }
  | { readonly kind: 'unlink'; readonly to: Pid; readonly from: Pid }
  | { readonly kind: 'exit'; readonly to: Pid; readonly from: Pid; readonly reason: ExitReason }
  | { readonly kind: 'request'; readonly request: RemoteRequest; readonly run: (vm: Vm) => unknown }
  | { readonly kind: 'answer'; readonly request: RemoteRequest; readonly value: unknown };

export class Vm implements ProcessHost, DistributedVm {
  readonly simulation: Simulation;
  readonly machine: NetworkHost;
  readonly node: NodeName;
  readonly creation: number;
  readonly startedUs: number;
  readonly disk: Disk;
  readonly resources: HostResources | undefined;
  readonly netKernel: NetKernel;
  readonly why: Why;
  /** Marks a rule of the registry as exercised by this run. */
  readonly markRule: (rule: { readonly index: number }) => void;
  private dead = false;
  private readonly suspension: VmSuspension;
  private readonly processes = new Set<ErlangProcess>();
  private processesMade = 0;
  private readonly names = new Map<string, Pid>();
  private readonly namesOf = new Map<ErlangProcess, string[]>();
  /** Monitors of local processes on remote processes, by remote node. */
  private readonly remoteMonitors = new Map<string, Set<MonitorRef>>();
  /** Local processes that are linked to processes of other nodes, by node. */
  private readonly remoteLinks = new Map<string, Set<ErlangProcess>>();
  private readonly nodeWatchers = new Set<ErlangProcess>();
  private readonly remoteRequests = new Set<RemoteRequest>();

  constructor(
    readonly scheduler: Scheduler,
    readonly internet: Internet,
    options: VmOptions,
  ) {
    this.simulation = scheduler.simulation;
    this.node = options.node;
    this.suspension = new VmSuspension(this.simulation, options.node);
    this.creation = options.creation;
    this.startedUs = this.simulation.nowUs;
    this.machine = internet.host(options.node);
    this.disk = options.disk;
    this.resources = options.resources;
    this.markRule = options.markRule;
    this.netKernel = new NetKernel(this, options);
    this.why = new Why(this.machine, this.netKernel);
  }

  /**
   * The clock of the node's host, in microseconds: the time that messages, dead letters and logs keep. Timeouts do not
   * depend on this clock; they use the time of the simulation.
   */
  get systemTimeUs(): number {
    return this.simulation.nowUs;
  }

  get runnable(): boolean {
    return !this.dead && this.suspension.processesRun;
  }

  get isAlive(): boolean {
    return !this.dead;
  }

  get isFrozen(): boolean {
    return this.suspension.isFrozen;
  }

  /** Nodes that this VM is connected to, oldest connection first (`erlang:nodes/0`). */
  connectedNodes(): string[] {
    return this.netKernel.connectedNodes();
  }

  // --- processes -------------------------------------------------------------------------------------------

  /** Returns the number of the process on this node. Erlang compares pids by these numbers. */
  adopt(process: ErlangProcess): number {
    this.processes.add(process);
    this.processesMade += 1;
    return this.processesMade;
  }

  register<Name extends string>(name: Name, process: NamedProcess<Name>): void;
  register(name: string, process: ErlangProcess): void {
    this.names.set(name, process.pid);
    this.namesOf.set(process, [...(this.namesOf.get(process) ?? []), name]);
  }

  unregister(name: string): void {
    this.names.delete(name);
  }

  whereis<Name extends string>(name: Name): NamedProcess<Name> | undefined;
  whereis(name: string): ErlangProcess | undefined {
    return this.names.get(name)?.process;
  }

  /** True if the pid belongs to a living process of this incarnation. Only the process's own VM can know that. */
  isProcessAlive(pid: Pid): boolean {
    return pid.node === this.node && pid.creation === this.creation && pid.process.alive;
  }

  /** Announces the waits that last until the end of the run. */
  endWaits(): void {
    for (const process of this.processes) process.endWaits('open');
  }

  processExited(process: ErlangProcess, reason: ExitReason): void {
    this.processes.delete(process);
    this.nodeWatchers.delete(process);
    for (const name of this.namesOf.get(process) ?? []) {
      if (this.names.get(name) === process.pid) this.names.delete(name);
    }
    this.namesOf.delete(process);
    for (const ref of [...process.monitoredBy]) this.notifyDown(ref, reason);
    process.monitoredBy.clear();
    for (const other of [...process.links]) this.sendExit(process, other, reason);
    process.links.clear();
    for (const linked of this.remoteLinks.values()) linked.delete(process);
  }

  private notifyDown(ref: MonitorRef, reason: ExitReason): void {
    const watcherVm = ref.watcher.vm;
    if (watcherVm === this) this.fireMonitor(ref, reason);
    else this.signal(watcherVm.node, { kind: 'down', ref, reason }, false);
  }

  private sendExit(from: ErlangProcess, to: Pid, reason: ExitReason): void {
    if (this.isLocal(to)) {
      if (to.process.alive) to.process.receiveExit(from.pid, reason);
    } else this.signal(to.node, { kind: 'exit', to, from: from.pid, reason }, false);
  }

  private fireMonitor(ref: MonitorRef, reason: ExitReason): void {
    if (!ref.active) return;
    ref.active = false;
    this.remoteMonitors.get(ref.target.node)?.delete(ref);
    const down: DownMessage<Destination> = { type: 'DOWN', ref, target: ref.target, reason };
    if (ref.watcher.alive) ref.watcher.execution.receive(down);
  }

  // --- signals ---------------------------------------------------------------------------------------------

  private isLocal(destination: Destination): boolean {
    return destination.node === this.node;
  }

  private resolvePid(destination: Destination): Pid | undefined {
    return 'name' in destination ? this.names.get(destination.name) : destination;
  }

  private localTarget(destination: Destination): ErlangProcess | undefined {
    const process = this.resolvePid(destination)?.process;
    if (process === undefined || process.vm !== this || !process.alive) return undefined;
    return process;
  }

  private deliver(to: Destination, message: Message): void {
    const turns = this.resolvePid(to)?.execution;
    if (turns !== undefined && turns.host === this) turns.receive(message);
  }

  /**
   * Sends a message. If a remote node is not connected, opens a connection (NET-10). Returns true if the sending
   * process must be suspended (NET-14).
   */
  send<Accepted extends Message = never>(
    to: Recipient<Accepted>,
    message: NoInfer<Accepted>,
    bytes: number,
  ): boolean {
    if (to.node !== this.node) return this.signal(to.node, { kind: 'send', to, message }, true, bytes);
    this.deliver(to, message);
    return false;
  }

  /**
   * Sends a message without opening a connection and without a wait for a busy one (`noconnect`, `nosuspend`). While a
   * connection is being set up, the message waits for it. Drops the message and returns false if there is no connection
   * and no attempt, or if the connection is busy.
   */
  sendIfConnected<Accepted extends Message = never>(
    to: Recipient<Accepted>,
    message: NoInfer<Accepted>,
    bytes: number,
  ): boolean {
    if (to.node === this.node) {
      this.deliver(to, message);
      return true;
    }
    const signal: VmSignal = { kind: 'send', to, message };
    return this.netKernel.transmitIfFree(to.node, signal, bytes);
  }

  /** Sends a signal to another VM. Returns true if the sending process must be suspended (NET-14). */
  private signal(node: string, signal: VmSignal, connect: boolean, bytes = SIGNAL_BYTES): boolean {
    return this.netKernel.transmit(node, signal, bytes, connect);
  }

  /** Starts a monitor. It may fire before this method returns, so a caller that must recognise it stores it first. */
  monitor(ref: MonitorRef): void {
    const { target } = ref;
    if (this.isLocal(target)) {
      const process = this.localTarget(target);
      if (process === undefined) this.fireMonitor(ref, 'noproc');
      else process.monitoredBy.add(ref);
      return;
    }
    getOrInsert(this.remoteMonitors, target.node, () => new Set()).add(ref);
    this.signal(target.node, { kind: 'monitor', ref }, true);
  }

  demonitor(ref: MonitorRef): void {
    if (!ref.active) return;
    ref.active = false;
    if (this.isLocal(ref.target)) this.localTarget(ref.target)?.monitoredBy.delete(ref);
    else if (this.remoteMonitors.get(ref.target.node)?.delete(ref) === true) {
      this.signal(ref.target.node, { kind: 'demonitor', ref }, false);
    }
  }

  link(process: ErlangProcess, to: Pid): void {
    process.links.add(to);
    if (this.isLocal(to)) {
      if (to.process.alive) to.process.links.add(process.pid);
      else process.receiveExit(to, 'noproc');
      return;
    }
    this.noteRemoteLink(process, to);
    this.signal(to.node, { kind: 'link', to, from: process.pid }, true);
  }

  unlink(process: ErlangProcess, to: Pid): void {
    if (!process.links.delete(to)) return;
    if (this.isLocal(to)) to.process.links.delete(process.pid);
    else this.signal(to.node, { kind: 'unlink', to, from: process.pid }, false);
  }

  private noteRemoteLink(process: ErlangProcess, { node }: Pid): void {
    getOrInsert(this.remoteLinks, node, () => new Set()).add(process);
  }

  /** Runs `run` on another node, like `rpc:call`. `reply` gets the result, `failed` a reason such as `nodedown`. */
  remoteCall<T>(
    node: string,
    run: (vm: Vm) => T,
    outcome: { reply(value: T): void; failed(reason: string): void },
  ): void {
    if (node === this.node) return outcome.reply(run(this));
    const request = { node, outcome };
    this.remoteRequests.add(request);
    this.signal(node, { kind: 'request', request, run }, true);
  }

  receiveSignal(received: Signal, from: string): void {
    const signal = received as VmSignal;
    switch (signal.kind) {
      case 'send':
        return this.deliver(signal.to, signal.message);
      case 'monitor': {
        const process = this.localTarget(signal.ref.target);
        if (process === undefined) {
          this.signal(from, { kind: 'down', ref: signal.ref, reason: 'noproc' }, false);
        } else process.monitoredBy.add(signal.ref);
        return;
      }
      case 'demonitor':
        this.localTarget(signal.ref.target)?.monitoredBy.delete(signal.ref);
        return;
      case 'down':
        return this.fireMonitor(signal.ref, signal.reason);
      case 'link': {
        const process = this.localTarget(signal.to);
        if (process === undefined) {
          this.signal(from, { kind: 'exit', to: signal.from, from: signal.to, reason: 'noproc' }, false);
          return;
        }
        process.links.add(signal.from);
        return this.noteRemoteLink(process, signal.from);
      }
      case 'unlink':
        this.localTarget(signal.to)?.links.delete(signal.from);
        return;
      case 'exit':
        return this.localTarget(signal.to)?.receiveExit(signal.from, signal.reason);
      case 'request':
        this.signal(from, { kind: 'answer', request: signal.request, value: signal.run(this) }, false);
        return;
      case 'answer':
        if (this.remoteRequests.delete(signal.request)) signal.request.outcome.reply(signal.value);
    }
  }

  // --- nodes -----------------------------------------------------------------------------------------------

  /** `net_kernel:monitor_nodes`: the process gets `nodeup` and `nodedown` messages. */
  monitorNodes(process: ErlangProcess<NodeMessage>): void {
    this.nodeWatchers.add(process);
  }

  nodeUp(node: string, connection: number): void {
    const message: NodeMessage = { type: 'nodeup', node, reason: '', connection };
    for (const watcher of this.nodeWatchers) watcher.execution.receive(message);
  }

  nodeDown(node: string, reason: string, because: RecordNumber): void {
    this.markRule(NET_15);
    this.why.noteLoss(node, because);
    this.connectionFailed(node);
    for (const process of this.processes) {
      for (const ref of [...process.monitoredBy]) {
        if (ref.watcher.vm.node === node) process.monitoredBy.delete(ref);
      }
    }
    const message: NodeMessage = { type: 'nodedown', node, reason, because };
    for (const watcher of this.nodeWatchers) watcher.execution.receive(message);
  }

  connectionFailed(node: string): void {
    const monitors = this.remoteMonitors.get(node);
    this.remoteMonitors.delete(node);
    for (const ref of monitors ?? []) this.fireMonitor(ref, 'noconnection');
    const linked = this.remoteLinks.get(node);
    this.remoteLinks.delete(node);
    for (const process of linked ?? []) {
      for (const pid of process.links) if (pid.node === node) process.receiveExit(pid, 'noconnection');
    }
    for (const request of [...this.remoteRequests]) {
      if (request.node !== node) continue;
      this.remoteRequests.delete(request);
      request.outcome.failed('nodedown');
    }
  }

  // --- lifecycle -------------------------------------------------------------------------------------------

  defer(process: Thawable): void {
    this.suspension.defer(process);
  }

  whenRunning(action: () => void): void {
    if (!this.dead) this.suspension.whenRunning(action);
  }

  /** Runs `action` as a process would: now, or after a thaw when the schedulers have caught up. */
  whenScheduled(action: () => void): void {
    if (this.runnable) action();
    else if (!this.dead) this.defer({ thaw: action });
  }

  /** Stops the execution of the VM. Its kernel keeps the sockets open (NET-9, NET-21). */
  freeze(): void {
    if (this.dead || this.isFrozen) return;
    this.suspension.freeze();
    for (const end of this.machine.ends) end.mute(true);
  }

  thaw(): void {
    if (this.dead || !this.isFrozen) return;
    for (const end of this.machine.ends) end.mute(false);
    this.suspension.thaw();
  }

  /** Ends the VM at once. Its kernel closes every socket (NET-9). */
  kill(): void {
    if (this.dead) return;
    this.perish();
    this.machine.closePorts();
    for (const end of [...this.machine.ends]) end.close('reset');
  }

  /** Ends the VM by a power loss of its machine. No socket is closed, and peers are not notified. */
  powerOff(): void {
    if (this.dead) return;
    // The machine loses power before its processes end, so that no message from their end leaves the machine.
    this.machine.powerOff();
    this.perish();
  }

  private perish(): void {
    this.dead = true;
    this.netKernel.stop();
    for (const process of this.processes) process.perish();
    this.processes.clear();
    this.names.clear();
    this.namesOf.clear();
    this.remoteMonitors.clear();
    this.remoteLinks.clear();
    this.remoteRequests.clear();
    this.nodeWatchers.clear();
    this.suspension.clear();
  }
}

const SIGNAL_BYTES = 60;
