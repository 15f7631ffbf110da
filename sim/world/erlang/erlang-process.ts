/**
 * An Erlang process: a mailbox (kernel), a pid, monitors, links, timers, synchronous calls and sleeps.
 *
 * `call` is `gen_server:call`: the caller is blocked until the reply comes, or until the callee dies or its connection
 * is lost. `ask` sends the same request without blocking. It is for code that runs in a helper process in RabbitMQ and
 * is merged with its owner here. Timers, and messages of a process to itself, go through the mailbox. Process
 * dictionaries, tracing and code change are left out.
 */
import { Priority, type EventHandle } from '../../kernel/virtual-clock.ts';
import { Process } from '../../kernel/process.ts';
import type { TcpEnd } from '../network/tcp.ts';
import {
  assumePid,
  MonitorRef,
  Pid,
  SMALL_MESSAGE_BYTES,
  type CallAnswer,
  type CallFrom,
  type CallMessage,
  type Destination,
  type DownMessage,
  type ExitMessage,
  type ExitReason,
  type Incoming,
  type Message,
  type Recipient,
  type ReplyMessage,
} from './message.ts';
import type { Vm } from './vm.ts';
import { allAtOnce } from '../../kernel/callbacks.ts';
import type { RecordNumber } from '../../kernel/record-values.ts';
import { type MeasuredWaitEnd, type WaitParties, WaitWatch } from '../records/measured-waits.ts';

/** Handlers for the end of a call. One of the two is called, in the caller, before the caller does anything else. */
export interface CallOutcome<T> {
  readonly reply: (value: T) => void;
  /** The reason is `noproc`, `noconnection`, `timeout`, or the exit reason of the callee. */
  failed(reason: ExitReason): void;
  readonly timeoutUs?: number;
}

interface PendingCall {
  readonly monitor: MonitorRef;
  readonly outcome: CallOutcome<never>;
  readonly suspends: boolean;
  timeout: EventHandle;
}

declare const received: unique symbol;

/**
 * The parameter of a handler. TypeScript lets a method override another with a narrower parameter. No union of messages
 * is narrower than this type, so a handler must accept the whole union.
 */
type Whole<Union> = Union & { readonly [received]: true };

export abstract class ErlangProcess<
  in Mailbox extends Message = never,
  in Request extends Message = never,
> extends Process<Incoming<Mailbox, Request>> {
  readonly pid: Pid<Mailbox, Request>;
  /** True from `onExit` on, where a process may go through its mailbox to record what is lost. */
  isExiting = false;
  /** The number of the process among all that its node has started. */
  readonly pidNumber: number;
  /** Setting for exit signals of linked processes. If true, they come as messages instead of ending this process. */
  protected trapExit = false;
  readonly monitoredBy = new Set<MonitorRef>();
  readonly links = new Set<Pid>();
  private calls: Map<object, PendingCall> | undefined;
  private suspenders: Set<object> | undefined;
  /** True during a blocking call or a sleep. */
  private isCalling = false;
  private deferredCalls: (() => void)[] | undefined;
  /** The work that `whenFree` has put off. */
  private interrupted: (() => void)[] | undefined;
  private watches: Set<WaitWatch> | undefined;
  private callWatch: WaitWatch | undefined;
  private portWatch: WaitWatch | undefined;
  /** The node whose distribution buffer last suspended this process. */
  private busyPeer = '';
  /** What the present blocking call waits for: a process, or nodes. */
  private callee: Destination | readonly string[] = [];

  constructor(
    readonly vm: Vm,
    name: string,
  ) {
    super(vm.scheduler, vm, name);
    this.pid = new Pid(vm.node, vm.creation, this);
    this.pidNumber = vm.adopt(this);
  }

  get nowUs(): number {
    return this.vm.simulation.nowUs;
  }

  /** The socket of the client that this process serves. Only connections and channels have one. */
  get clientSocket(): TcpEnd | null {
    return null;
  }

  /** The queue or Raft group for which this process works; null if there is none. Only used to announce waits. */
  get servedGroup(): Pick<WaitParties, 'queue' | 'group'> | null {
    return null;
  }

  /** True for a channel, a queue or a Raft member. Only their waits hold up messages. */
  private get servesWork(): boolean {
    return (this.clientSocket ?? this.servedGroup) !== null;
  }

  /** Returns a watch whose wait ends with this process at the latest. */
  watchWaits(describe: () => Omit<WaitParties, 'host' | 'client'>): WaitWatch {
    const watch = new WaitWatch(this.vm.simulation, () => this.locateWait(describe()));
    (this.watches ??= new Set()).add(watch);
    return watch;
  }

  /** Ends the wait as abandoned and removes its watch, so that watches do not pile up in a long-lived channel. */
  dropWatch(watch: WaitWatch | undefined): void {
    if (watch === undefined) return;
    watch.end('abandoned');
    this.watches?.delete(watch);
  }

  locateWait(wait: Omit<WaitParties, 'host' | 'client'>): WaitParties {
    return { host: this.vm.node, client: this.clientSocket?.farEnd.host.name, ...wait };
  }

  endWaits(ending: MeasuredWaitEnd): void {
    for (const watch of this.watches ?? []) watch.end(ending);
  }

  protected override retire(): void {
    this.endWaits('abandoned');
    super.retire();
  }

  protected handle(message: Message): void {
    const { type } = message;
    if (type === '$call') {
      const call = message as CallMessage<Whole<Request>>;
      this.handleCall(call.request, call.from);
      // A reply that comes after the end of its call is dropped: the call's alias is gone.
    } else if (type !== '$reply') this.handleMessage(message as Whole<Mailbox>);
  }

  /** Handles a message that is not a call. */
  protected abstract handleMessage(message: Whole<Mailbox>): void;

  /** Handles a call. The answer is sent with `reply`, now or later. */
  protected handleCall(request: Whole<Request>, _from: CallFrom<Request>): void {
    throw new Error(`${this.name} does not know the call ${request.type}`);
  }

  /** Runs just before the process ends. Sends still work. */
  protected onExit(_reason: ExitReason): void {}

  /** Ends the process in order. Subclasses whose end takes time override this, and call `exit` in the end. */
  protected onShutdown(reason: ExitReason): void {
    this.exit(reason);
  }

  /** Passes on the supervisor's request to end. The process handles it before all messages in the mailbox (OVR-2). */
  shutdown(reason: ExitReason = 'shutdown'): void {
    this.deliverUrgent(() => this.onShutdown(reason));
  }

  /** Shuts the process down for a step of `chaos`. `because` is the record of that step. */
  shutdownFor(because: RecordNumber): void {
    this.vm.why.noteRequest(this, because);
    this.shutdown();
  }

  /** Ends the process by an exit signal that it cannot trap. */
  kill(): void {
    this.deliverUrgent(() => this.exit('killed'));
  }

  /** Ends this process now. Its monitors and links are notified. */
  exit(reason: ExitReason): void {
    if (!this.alive) return;
    this.isExiting = true;
    this.onExit(reason);
    this.retire();
    this.vm.processExited(this, reason);
  }

  /** Ends the process with an abnormal reason, because of an error in it. */
  crash(): void {
    this.vm.why.noteRequest(this, this.vm.simulation.because);
    this.deliverUrgent(() => this.exit('crash'));
  }

  /** Ends the process because the VM died. It notifies no other process, and `onExit` is not called. */
  perish(): void {
    this.retire();
  }

  send<Accepted extends Message = never>(
    to: Recipient<Accepted>,
    message: NoInfer<Accepted>,
    bytes: number = SMALL_MESSAGE_BYTES,
  ): void {
    if (this.vm.send(to, message, bytes)) this.awaitPort(to.node);
  }

  private awaitPort(node: string): void {
    this.busyPeer = node;
    if (this.portWatch === undefined && this.servesWork)
      this.portWatch = this.watchWaits(() => ({
        kind: 'busy_port',
        on: [this.busyPeer],
        ...this.servedGroup,
      }));
    this.portWatch?.begin();
    this.vm.netKernel.suspend(node, this);
  }

  /** `erlang:suspend_process`: blocks the process until all its suspenders have resumed it. */
  suspendBy(suspender: object): void {
    (this.suspenders ??= new Set()).add(suspender);
    this.halt();
  }

  resumeBy(suspender: object): void {
    if (this.suspenders?.delete(suspender) !== true || this.suspenders.size > 0) return;
    this.portWatch?.end();
    this.unhalt();
  }

  /** Only a process with `DOWN` in its mailbox can monitor. */
  monitor<Target extends Destination>(
    this: { readonly pid: Pid<DownMessage<NoInfer<Target>>>; readonly vm: Vm },
    target: Target,
  ): MonitorRef {
    const ref = new MonitorRef(this.pid.process, target);
    this.vm.monitor(ref);
    return ref;
  }

  demonitor(ref: MonitorRef): void {
    this.vm.demonitor(ref);
  }

  link(pid: Pid): void {
    this.vm.link(this, pid);
  }

  unlink(pid: Pid): void {
    this.vm.unlink(this, pid);
  }

  startTimer(delayUs: number, message: Mailbox): EventHandle {
    return this.vm.simulation.after(delayUs, Priority.timer, () => this.deliver(message));
  }

  cancelTimer(timer: EventHandle): void {
    if (timer !== 0) this.vm.simulation.cancel(timer);
  }

  /** Blocks for `durationUs`, then runs `then` before all messages in the mailbox. */
  sleep(durationUs: number, then: () => void): void {
    this.blockUntil((resumeWith) =>
      this.vm.simulation.after(durationUs, Priority.timer, () => resumeWith(then)),
    );
  }

  /**
   * Blocks while other code works for this process (a transaction, a command). `start` gets a function that ends the
   * wait. The argument of that function runs in this process before all messages in the mailbox. `nodes` are those
   * that have to answer, if they are known.
   */
  blockUntil(start: (resumeWith: (then: () => void) => void) => void, nodes: readonly string[] = []): void {
    if (this.isCalling) return this.deferCall(() => this.blockUntil(start, nodes));
    this.beginBlocking(nodes);
    start((then) =>
      this.deliverUrgent(() => {
        this.endBlocking();
        then();
      }),
    );
  }

  /**
   * A process makes one blocking call at a time. Urgent work, such as a shutdown, also runs during a call, so its own
   * calls wait their turn here.
   */
  private deferCall(begin: () => void): void {
    (this.deferredCalls ??= []).push(begin);
  }

  private beginBlocking(callee: Destination | readonly string[]): void {
    this.isCalling = true;
    this.callee = callee;
    if (this.callWatch === undefined && this.servesWork)
      this.callWatch = this.watchWaits(() => this.describeCall());
    this.callWatch?.begin();
    this.suspend();
  }

  /** Describes the blocking call as a wait. It belongs to the caller's queue, or else to that of the callee. */
  private describeCall(): Omit<WaitParties, 'host' | 'client'> {
    const { callee, vm } = this;
    if (!('node' in callee)) return { kind: 'call', on: callee, ...this.servedGroup };
    // A registered name is looked up on this node, because the members of a Raft group have the same name everywhere.
    const process = 'name' in callee ? vm.whereis<string>(callee.name) : callee.process;
    return { kind: 'call', on: [callee.node], ...(this.servedGroup ?? process?.servedGroup) };
  }

  private endBlocking(ending: MeasuredWaitEnd = 'done'): void {
    this.callWatch?.end(ending);
    this.callee = [];
    this.isCalling = false;
    const { deferredCalls } = this;
    if (deferredCalls !== undefined && deferredCalls.length > 0)
      this.deliverUrgent(() => {
        // The code that got the answer may have made its next call.
        if (!this.isCalling) deferredCalls.shift()?.();
      });
    this.resume();
  }

  override resume(): void {
    if (this.isCalling) return;
    super.resume();
    const { interrupted } = this;
    if (interrupted !== undefined && interrupted.length > 0)
      this.deliverUrgent(() => this.continueInterrupted(interrupted));
  }

  /** Runs `rest` now, or after the call that the process waits for, ahead of everything in its mailbox. */
  whenFree(rest: () => void): void {
    if (this.isSuspended) (this.interrupted ??= []).push(rest);
    else rest();
  }

  private continueInterrupted(interrupted: (() => void)[]): void {
    while (this.alive && !this.isSuspended && interrupted.length > 0) {
      // Work that is interrupted again stays ahead of the work that follows it.
      const [next, ...later] = interrupted.splice(0);
      next!();
      interrupted.push(...later);
    }
  }

  /** The process whose reply this one is blocked on, if there is one. */
  get awaitedCallee(): Destination | undefined {
    return [...(this.calls?.values() ?? [])].find(({ suspends }) => suspends)?.monitor.target;
  }

  /** `gen_server:call`: blocks until the call ends. */
  call<Accepted extends Message = never, Type extends Accepted['type'] = never>(
    to: Recipient<never, Accepted>,
    request: NoInfer<Accepted> & Message<Type>,
    outcome: CallOutcome<NoInfer<CallAnswer<Accepted, Type>>>,
    bytes?: number,
  ): void {
    if (this.isCalling) return this.deferCall(() => this.call<Accepted, Type>(to, request, outcome, bytes));
    this.beginBlocking(to);
    this.startCall(to, request, outcome, true, bytes);
  }

  /** Sends the same request as `call`, without blocking. */
  ask<Accepted extends Message = never, Type extends Accepted['type'] = never>(
    to: Recipient<never, Accepted>,
    request: NoInfer<Accepted> & Message<Type>,
    outcome: CallOutcome<NoInfer<CallAnswer<Accepted, Type>>>,
    bytes?: number,
  ): void {
    this.startCall(to, request, outcome, false, bytes);
  }

  /** `rpc:call`: runs `run` on another node, and blocks until the result comes. It is undefined if the node is lost. */
  callNode<T>(node: string, run: (vm: Vm) => T, done: (result: T | undefined) => void): void {
    this.blockUntil(
      (resumeWith) =>
        this.vm.remoteCall(node, run, {
          reply: (result) => resumeWith(() => done(result)),
          failed: () => resumeWith(() => done(undefined)),
        }),
      [node],
    );
  }

  /**
   * `erpc:multicall`: runs `run` on all nodes at once, and blocks until the last result or the timeout. Nodes that are
   * lost or late have none.
   */
  callNodes<T>(
    nodes: readonly string[],
    run: (vm: Vm) => T,
    done: (results: ReadonlyMap<string, T>) => void,
    timeoutUs?: number,
  ): void {
    const { simulation } = this.vm;
    const results = new Map<string, T>();
    let isOver = false;
    const ask = (node: string, over: () => void): void =>
      this.vm.remoteCall(node, run, {
        reply: (result) => {
          if (!isOver) results.set(node, result);
          over();
        },
        failed: over,
      });
    if (nodes.length === 0) return done(results);
    this.blockUntil((resumeWith) => {
      const end = (): void => {
        if (isOver) return;
        isOver = true;
        this.cancelTimer(timer);
        resumeWith(() => done(results));
      };
      const timer = timeoutUs === undefined ? 0 : simulation.after(timeoutUs, Priority.timer, end);
      allAtOnce(nodes, ask, end);
    }, nodes);
  }

  /** Calls `then` once `target` is dead or unreachable, out of turn, even while this process is blocked. */
  whenDown(target: Destination, then: (reason: ExitReason) => void): void {
    const outcome: CallOutcome<unknown> = { reply: () => {}, failed: then };
    this.expect({}, { monitor: new MonitorRef(this, target), outcome, suspends: false, timeout: 0 });
  }

  private startCall(
    to: Destination,
    request: Message,
    outcome: CallOutcome<never>,
    suspends: boolean,
    bytes: number | undefined,
  ): void {
    const ref = {};
    const call: PendingCall = { monitor: new MonitorRef(this, to), outcome, suspends, timeout: 0 };
    this.expect(ref, call);
    const { timeoutUs } = outcome;
    if (timeoutUs !== undefined) {
      call.timeout = this.vm.simulation.after(timeoutUs, Priority.timer, () =>
        this.deliverUrgent(() => this.callFailed(ref, 'timeout')),
      );
    }
    const message: CallMessage<Message> = { type: '$call', from: { pid: this.pid, ref }, request };
    this.send(to as Recipient<Message>, message, bytes);
  }

  /** Registers the call before its monitor is set, because the monitor of a dead callee fires at once. */
  private expect(ref: object, call: PendingCall): void {
    this.receiveSelectively();
    (this.calls ??= new Map()).set(ref, call);
    this.vm.monitor(call.monitor);
  }

  private callFailed(ref: object, reason: ExitReason): void {
    this.endCall(ref, reason === 'timeout' ? 'timed_out' : 'failed')?.outcome.failed(reason);
  }

  private endCall(ref: object, ending: MeasuredWaitEnd = 'done'): PendingCall | undefined {
    const call = this.calls?.get(ref);
    if (call === undefined) return undefined;
    this.calls!.delete(ref);
    this.receiveInTurn();
    this.cancelTimer(call.timeout);
    this.demonitor(call.monitor);
    if (call.suspends) this.endBlocking(ending);
    return call;
  }

  reply<Asked extends Message = never>(
    to: CallFrom<Asked>,
    value: NoInfer<CallAnswer<Asked>>,
    bytes?: number,
  ): void {
    const message: ReplyMessage = { type: '$reply', ref: to.ref, value };
    this.send(assumePid<Pid<ReplyMessage>>(to.pid), message, bytes);
  }

  receive(message: Mailbox): void {
    this.execution.receive(message);
  }

  /** Passes each arriving message to `takeSelectively` first. */
  protected receiveSelectively(): void {
    this.execution.receivesSelectively = true;
  }

  /**
   * Stops the use of `takeSelectively`, unless a call is still open. Most processes make a call once and then handle
   * millions of messages.
   */
  protected receiveInTurn(): void {
    if (this.calls === undefined || this.calls.size === 0) this.execution.receivesSelectively = false;
  }

  /** Handles replies and DOWN messages of calls out of turn, also late ones. Returns false for all other messages. */
  protected takeSelectively(message: Message): boolean {
    if (message.type === '$reply') {
      const { ref, value } = message as ReplyMessage;
      if (this.calls?.has(ref) === true)
        this.deliverUrgent(() => this.endCall(ref)?.outcome.reply(value as never));
      return true;
    }
    if (message.type !== 'DOWN' || this.calls === undefined) return false;
    const down = message as DownMessage<Destination>;
    for (const [ref, call] of this.calls) {
      if (call.monitor !== down.ref) continue;
      this.deliverUrgent(() => this.callFailed(ref, down.reason));
      return true;
    }
    return false;
  }

  receiveExit(from: Pid, reason: ExitReason): void {
    this.links.delete(from);
    if (this.trapExit) this.execution.deliver({ type: 'EXIT', from, reason } satisfies ExitMessage);
    else if (reason !== 'normal') this.deliverUrgent(() => this.exit(reason));
  }
}
