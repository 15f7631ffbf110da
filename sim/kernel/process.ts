/**
 * Processes: state machines with a mailbox that handle one message at a time and communicate only by messages.
 *
 * A message costs its process time (`costUs`). Messages that arrive meanwhile wait in the mailbox. So load causes
 * backlogs, and priorities take effect in a backlog, without a script. A process that makes a synchronous call is
 * suspended: until it resumes, it only handles its urgent queue (the reply, the death of the callee, an exit signal). A
 * process runs on a host. While the host is frozen, its processes are frozen too, and their mailboxes fill.
 *
 * Preemption and reductions are left out: the handling of one message is atomic. `ProcessExecution` decides when a
 * message is handled.
 */
import { ProcessExecution, type Behaviour, type ProcessHost, type Scheduler } from './process-execution.ts';

export abstract class Process<M extends object = object> {
  readonly execution: ProcessExecution;

  constructor(
    scheduler: Scheduler,
    host: ProcessHost,
    readonly name: string,
  ) {
    this.execution = new ProcessExecution(scheduler, host, this as unknown as Behaviour);
  }

  get id(): number {
    return this.execution.id;
  }

  get alive(): boolean {
    return this.execution.alive;
  }

  protected abstract handle(message: M): void;

  /** Priority of a message in the mailbox, 0 to 9 (OVR-2). Without this method, the priority is 0. */
  protected getPriority?(message: M): number;

  /** Processor time that handling this message takes. Without this method, the time is 0. */
  protected costUs?(message: M): number;

  /** Called when the process has handled something and has nothing left to do, unless it is suspended. */
  protected onIdle(): void {}

  protected get mailboxLength(): number {
    return this.execution.mailbox.length;
  }

  /** Puts a message into the mailbox. A message to a dead process is dropped. */
  deliver(message: M): void {
    this.execution.deliver(message);
  }

  /** Runs `action` before all messages in the mailbox, even while the process is suspended (replies, exit signals). */
  deliverUrgent(action: () => void): void {
    this.execution.deliverUrgent(action);
  }

  /** Stops the handling of messages until `resume`, for a synchronous call or a sleep. */
  suspend(): void {
    this.execution.suspended = true;
  }

  resume(): void {
    this.execution.resume();
  }

  get isSuspended(): boolean {
    return this.execution.suspended;
  }

  /** Adds processor time to the present work of the process. */
  spend(costUs: number): void {
    this.execution.spend(costUs);
  }

  /** Takes the next waiting message, or undefined, to find the messages that are lost when the process ends. */
  protected takeWaiting<Own extends object>(this: Process<Own>): Own | undefined {
    return this.execution.mailbox.shift() as Own | undefined;
  }

  /** Stops the process from outside, urgent messages included, until `unhalt` (`erlang:suspend_process`). */
  halt(): void {
    this.execution.halted = true;
  }

  unhalt(): void {
    this.execution.unhalt();
  }

  /** Ends the process at once. Messages in its mailbox are not handled. */
  protected retire(): void {
    this.execution.retire();
  }
}
