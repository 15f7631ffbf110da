/**
 * The process that stops and starts the application for a pause or for autoheal. The process runs outside the
 * application, and so survives the application and its node monitor. Each VM has at most one such process (PAR-6,
 * PAR-24). The process ends when the application is up again. So a node that loses its majority while it boots after a
 * pause does not pause again.
 */
import { autohealStartOverdue } from '../../world/records/announcements.ts';
import { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import type { Message } from '../../world/erlang/message.ts';
import { perform, wait, type Task } from '../../kernel/task.ts';
import { pingAll } from './alive.ts';
import { NODE_MONITOR, OUTSIDE_PROCESS, type MonitorPort } from './port.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';

const { PAR_7, PAR_24 } = rulesByName;

const ROUND_INTERVAL_US = 1_000_000;
/** RabbitMQ's `autoheal_state_transition_timeout`. */
const SAFE_TO_START_TIMEOUT_US = 60_000_000;

/** The data that autoheal keeps while its node's application restarts. */
export type AutohealMemory = { readonly winner: string; readonly losers: readonly string[] } | null;

type OutsideMailbox = Message<'autoheal_safe_to_start'> | Message<'safe_to_start_timeout'>;

abstract class OutsideProcess extends ErlangProcess<OutsideMailbox> {
  constructor(protected readonly port: MonitorPort) {
    super(port.vm, OUTSIDE_PROCESS);
    port.vm.register(OUTSIDE_PROCESS, this);
  }

  protected handleMessage(_message: OutsideMailbox): void {
    // Messages of an earlier healing are ignored.
  }

  /** Starts the application. The process ends afterwards. */
  protected startApplication(why: 'resumed' | 'autoheal'): void {
    this.port.startApplication(why, () => this.deliverUrgent(() => this.exit('normal')));
  }
}

/** Stops the application and starts it again when `condition` holds (PAR-7). */
class PauseProcess extends OutsideProcess {
  constructor(
    port: MonitorPort,
    private readonly condition: () => boolean,
  ) {
    super(port);
    perform(this.pause());
  }

  private *pause(): Task {
    const { port } = this;
    yield* this.waitFor((stopped) => port.stopApplication('paused', stopped));
    for (;;) {
      port.vm.markRule(PAR_7);
      yield* this.waitFor((pinged) => pingAll(port, pinged));
      if (this.condition()) return this.startApplication('resumed');
      yield* wait((over) => this.sleep(ROUND_INTERVAL_US, over));
    }
  }

  /** Waits for work outside this process. The task goes on in a turn of this process. */
  private *waitFor(work: (done: () => void) => void): Task {
    yield* wait(work);
    yield* wait((inTurn) => this.deliverUrgent(inTurn));
  }
}

/** Restarts an autoheal loser when the winner allows the restart, is gone, or has been silent for too long (PAR-24). */
class RestartProcess extends OutsideProcess {
  private stopped = false;
  private verdict: { memory: AutohealMemory } | null = null;

  constructor(
    port: MonitorPort,
    winner: string,
    private readonly memory: AutohealMemory,
  ) {
    super(port);
    port.vm.markRule(PAR_24);
    this.whenDown({ node: winner, name: NODE_MONITOR }, () => this.decide(null));
    port.stopApplication('autoheal', () =>
      this.deliverUrgent(() => {
        this.stopped = true;
        if (this.verdict !== null) this.restart(this.verdict.memory);
        else this.startTimer(SAFE_TO_START_TIMEOUT_US, { type: 'safe_to_start_timeout' });
      }),
    );
  }

  protected override handleMessage(message: OutsideMailbox): void {
    switch (message.type) {
      case 'autoheal_safe_to_start':
        return this.decide(this.memory);
      case 'safe_to_start_timeout':
        if (this.verdict === null)
          this.vm.simulation.journal.announce(autohealStartOverdue, { node: this.vm.node });
        return this.decide(null);
      default:
        return message satisfies never;
    }
  }

  private decide(memory: AutohealMemory): void {
    if (this.verdict !== null) return;
    this.verdict = { memory };
    if (this.stopped) this.restart(memory);
  }

  private restart(memory: AutohealMemory): void {
    this.port.rememberAutoheal(memory);
    this.startApplication('autoheal');
  }
}

/** Starts a pause, unless an outside process is already at work on this VM. Returns whether a pause has begun. */
export function pauseUntil(port: MonitorPort, condition: () => boolean): boolean {
  if (port.vm.whereis(OUTSIDE_PROCESS) !== undefined) return false;
  return new PauseProcess(port, condition).alive;
}

/** Restarts this loser's application, after the end of any other outside process. Returns the new process. */
export function restartLoser(port: MonitorPort, winner: string, memory: AutohealMemory): ErlangProcess {
  const current = port.vm.whereis(OUTSIDE_PROCESS);
  return current === undefined
    ? new RestartProcess(port, winner, memory)
    : new Successor(current, () => restartLoser(port, winner, memory));
}

/** Waits until another outside process has ended, then tries again. */
class Successor extends ErlangProcess {
  constructor(predecessor: ErlangProcess, again: () => unknown) {
    super(predecessor.vm, 'rabbit_outside_app_successor');
    this.whenDown(predecessor.pid, () => {
      this.exit('normal');
      again();
    });
  }

  protected handleMessage(_message: never): void {}
}
