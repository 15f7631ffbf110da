/** A process for one task, such as a boot, a command or a clean-up. RabbitMQ spawns a function in such places. */
import { wait, type Task } from '../../kernel/task.ts';
import { ErlangProcess } from './erlang-process.ts';
import type { ExitReason } from './message.ts';
import type { Vm } from './vm.ts';

export class TaskProcess extends ErlangProcess {
  private readonly timedOut: (() => void) | undefined;

  /** `timedOut`: called if the process ends because the metadata could not be changed in time. */
  constructor(vm: Vm, name: string, timedOut?: () => void) {
    super(vm, name);
    this.timedOut = timedOut;
  }

  /** Starts a process in which `work` runs, in a turn of its own. At the end, `work` calls `finish`. */
  static start(vm: Vm, name: string, work: (task: TaskProcess) => void): void {
    const task = new TaskProcess(vm, name);
    task.deliverUrgent(() => work(task));
  }

  /** Blocks this process for a time, in a task. */
  pause(durationUs: number): Task {
    return wait((over) => this.sleep(durationUs, over));
  }

  finish(): void {
    this.exit('normal');
  }

  protected override onExit(reason: ExitReason): void {
    if (reason === 'timeout') this.timedOut?.();
  }

  protected handleMessage(_message: never): void {}
}
