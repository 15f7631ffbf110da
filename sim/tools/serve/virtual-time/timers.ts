/**
 * Moves the timers of an application to virtual time. A timer stays the object that Node.js has made, so it does not
 * matter how a module got hold of `setTimeout`. Its real time is put off to the longest that Node.js knows, and an
 * alarm on virtual time calls its function.
 */
import type { QueuedTimer, VirtualTimerQueue } from './alarms.ts';
import { ApplicationContext } from './virtual-process.ts';

/** The fields of Node's timers that are used. All supported versions have them. */
export interface NodeTimer {
  _idleTimeout: number;
  _idleNext: unknown;
  /** Null or undefined after `clearTimeout`. */
  _onTimeout: ((...args: readonly unknown[]) => void) | null | undefined;
  readonly _timerArgs: readonly unknown[] | undefined;
  /** The interval in milliseconds, or null for a timer that fires once. */
  readonly _repeat: number | null;
  refresh(): this;
  hasRef(): boolean;
}

const LONGEST_MS = 2_147_483_647;

export class VirtualTimers {
  private readonly alarmOf = new Map<NodeTimer, QueuedTimer>();

  constructor(
    private readonly alarms: VirtualTimerQueue,
    private readonly nowUs: () => number,
  ) {}

  /** Takes over a timer that Node.js is about to start. */
  take(timer: NodeTimer): void {
    const delayUs = Math.floor(timer._idleTimeout) * 1_000;
    const { _onTimeout: action, _timerArgs: args = [] } = timer;
    if (typeof action !== 'function') return;
    const context = new ApplicationContext('virtual timer');
    const handle = {
      get isAwaited() {
        return isOn(timer) && timer.hasRef();
      },
      release: () => clearTimeout(timer as unknown as NodeJS.Timeout),
    };
    let letGo: (() => void) | undefined;
    const start = (): void => {
      this.stop(timer);
      letGo = context.process?.holds(handle);
      this.alarmOf.set(timer, this.alarms.set(this.nowUs() + delayUs, ring));
    };
    const ring = (): void => {
      this.alarmOf.delete(timer);
      letGo?.();
      if (!isOn(timer)) return;
      if (timer._repeat !== null) start();
      context.run(() => Reflect.apply(action, timer, args));
      if (this.alarmOf.has(timer)) return;
      clearTimeout(timer as unknown as NodeJS.Timeout);
      // A timer that has fired can be started again, unless the application clears it.
      timer._onTimeout = action;
    };
    timer._idleTimeout = LONGEST_MS;
    // Node.js starts some timers of sockets a second time, and has put those into its list already.
    if (timer._idleNext !== timer) Object.getPrototypeOf(timer).refresh.call(timer);
    timer.refresh = () => {
      if (isOn(timer)) start();
      return timer;
    };
    start();
  }

  /** Ends all timers, so that they do not keep the process alive. */
  clear(): void {
    for (const timer of this.alarmOf.keys()) clearTimeout(timer as unknown as NodeJS.Timeout);
    this.alarmOf.clear();
  }

  private stop(timer: NodeTimer): void {
    const alarm = this.alarmOf.get(timer);
    if (alarm !== undefined) alarm.isOff = true;
  }
}

function isOn({ _onTimeout: action }: NodeTimer): boolean {
  return typeof action === 'function';
}
