/** The actions of autoheal: its calls to other nodes block the node monitor until they are answered. */
import type { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import { SMALL_MESSAGE_BYTES, type Message } from '../../world/erlang/message.ts';
import type { Vm } from '../../world/erlang/vm.ts';
import { allAtOnce } from '../../kernel/callbacks.ts';
import { Priority } from '../../kernel/virtual-clock.ts';
import * as records from '../../world/records/cluster.ts';
import type { NodeName } from '../../world/records/names.ts';
import type { Journal } from '../../kernel/journal.ts';
import { MNESIA } from '../metadata/mnesia/mnesia.ts';
import { listAliveMembers } from './alive.ts';
import type { AutohealMessage, MonitorStatus, Statuses } from './autoheal.ts';
import type { NodeMonitor } from './node-monitor.ts';
import { restartLoser, type AutohealMemory } from './outside-process.ts';
import {
  isRabbitRunning,
  NODE_MONITOR,
  OUTSIDE_PROCESS,
  type MonitorBehaviour,
  type MonitorPort,
} from './port.ts';

/**
 * The time that the winner waits for the Mnesia of the losers before the winner tells the losers again to restart
 * (PAR-23).
 */
const MNESIA_WAIT_US = 60_000_000;

export interface ConnectionCounter {
  countConnections(): number;
}

/**
 * The process that counts client connections (PAR-20). `node/` registers this process on every VM whose application
 * runs.
 */
export const CONNECTION_COUNTER = 'rabbit_networking';

const STATUS: Message<'status'> = { type: 'status' };

export class AutohealActions {
  constructor(
    private readonly monitor: NodeMonitor,
    private readonly port: MonitorPort,
  ) {}

  get self(): NodeName {
    return this.port.vm.node;
  }

  get behaviour(): MonitorBehaviour {
    return this.port.behaviour;
  }

  members(): string[] {
    return this.port.members();
  }

  partitions(): readonly string[] {
    return this.monitor.partitions;
  }

  markRule(rule: { readonly index: number }): void {
    this.port.vm.markRule(rule);
  }

  tell(node: string, message: AutohealMessage): void {
    this.monitor.cast(node, { type: 'autoheal', message });
  }

  noteRequest(leader: string): void {
    this.journal.record(records.autohealRequested, { node: this.self, of: leader });
  }

  noteDenial(reason: string): void {
    this.journal.record(records.autohealDenied, { node: this.self, reason });
  }

  noteWinner(winner: string, losers: readonly string[], partitions: string): void {
    this.journal.record(records.autohealWinner, {
      node: this.self,
      winner,
      losers: losers.join(' '),
      partitions,
    });
  }

  noteAbort(reason: string): void {
    this.journal.record(records.autohealAborted, { node: this.self, reason });
  }

  noteFinish(): void {
    this.journal.record(records.autohealFinished, { node: this.self });
  }

  noteRestart(winner: string): void {
    this.journal.record(records.nodeRestarting, { node: this.self, by: winner });
  }

  private get journal(): Journal {
    return this.port.vm.simulation.journal;
  }

  /** Asks the other monitors for their status, which blocks this monitor. */
  askStatus(nodes: readonly string[], done: (answers: Statuses) => void): void {
    const { monitor } = this;
    const answers = new Map<string, MonitorStatus | null>();
    const ask = (node: string, over: () => void): void => {
      const reply = (status: MonitorStatus | null): void => {
        answers.set(node, status);
        over();
      };
      monitor.ask({ node, name: NODE_MONITOR }, STATUS, { reply, failed: () => reply(null) });
    };
    const answered = (): void => done(answers);
    monitor.blockUntil((resumeWith) => allAtOnce(nodes, ask, () => resumeWith(answered)));
  }

  countConnections(nodes: readonly string[], done: (counts: ReadonlyMap<string, number>) => void): void {
    const count = (vm: Vm): number => {
      const counter = vm.whereis(CONNECTION_COUNTER) as (ErlangProcess & ConnectionCounter) | undefined;
      return counter?.countConnections() ?? 0;
    };
    this.monitor.callNodes(nodes, count, done);
  }

  /** Finds the nodes whose application runs. */
  askRunning(nodes: readonly string[], done: (running: readonly string[]) => void): void {
    this.monitor.callNodes(listAliveMembers(this.port, nodes), isRabbitRunning, (answers) =>
      done(nodes.filter((node) => answers.get(node) === true)),
    );
  }

  /**
   * Waits until Mnesia is down on all these nodes. Calls `again` every minute with the nodes where Mnesia is still up.
   */
  awaitMnesiaDown(
    nodes: readonly string[],
    again: (stillUp: readonly string[]) => void,
    done: () => void,
  ): void {
    const { monitor } = this;
    const up = new Set(nodes);
    if (up.size === 0) return done();
    const waitAMinute = (): void => {
      const remind = (): void => {
        if (up.size === 0) return;
        again([...up]);
        waitAMinute();
      };
      monitor.vm.simulation.after(MNESIA_WAIT_US, Priority.timer, () => monitor.deliverUrgent(remind));
    };
    monitor.blockUntil((resumeWith) => {
      waitAMinute();
      for (const node of nodes) {
        monitor.whenDown({ node, name: MNESIA }, () => {
          if (up.delete(node) && up.size === 0) resumeWith(done);
        });
      }
    });
  }

  safeToStart(node: string): void {
    this.port.vm.send(
      { node, name: OUTSIDE_PROCESS },
      { type: 'autoheal_safe_to_start' },
      SMALL_MESSAGE_BYTES,
    );
  }

  /** RabbitMQ has no clause for a message that does not fit the state of autoheal. */
  crashMonitor(): void {
    this.monitor.crashAndRestart();
  }

  restartSelf(winner: string, memory: AutohealMemory): void {
    restartLoser(this.port, winner, memory);
  }
}
