/**
 * The interface between partition handling and its node. `node/` implements it: a strategy can stop and start the
 * application, and the death of a peer removes queue records, but partition handling does not depend on the code for
 * either.
 */
import type { Behaviours } from '../../catalog/versions/behaviours.ts';
import type { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import { defineName, type Message } from '../../world/erlang/message.ts';
import type { Vm } from '../../world/erlang/vm.ts';
import type { MonitorMessage } from './node-monitor.ts';
import type { StatusCall } from './autoheal.ts';

/** What the versions of RabbitMQ do differently in partition handling. */
export type MonitorBehaviour = Partial<
  Pick<
    Behaviours,
    | 'dialsLostNodes'
    | 'asksWhoIsRunning'
    | 'healsListedPartitionsOnly'
    | 'waitingWinnerYields'
    | 'skipsNeedlessDisconnect'
    | 'announcesOnNodeup'
    | 'guardsConfirms'
  >
>;

export interface MonitorPort {
  readonly vm: Vm;
  readonly behaviour: MonitorBehaviour;
  /** All members of the cluster, in schema order (`rabbit_nodes:all/0`). */
  members(): string[];
  /** Members whose Mnesia shares state with this node (`rabbit_nodes:all_running/0`). */
  runningNodes(): string[];
  /** Housekeeping after a peer's application went down (CLU-17), run inside `caller`. */
  deadRabbit(caller: ErlangProcess, peer: string, done: () => void): void;
  /** Housekeeping when the application of a peer has started, for the first time or again. */
  liveRabbit(caller: ErlangProcess, peer: string, done: () => void): void;
  /** Stops the application because of a pause or of autoheal. */
  stopApplication(why: 'paused' | 'autoheal', done: () => void): void;
  /** Keeps autoheal's data over a restart of the application, for the next node monitor. */
  rememberAutoheal(memory: { readonly winner: string; readonly losers: readonly string[] } | null): void;
  /** Starts the application. Calls `done` when the application is up or has failed to start. */
  startApplication(why: 'resumed' | 'autoheal', done: () => void): void;
}

/** The setting `cluster_partition_handling`. */
export type PartitionHandling =
  | { readonly kind: 'ignore' }
  | { readonly kind: 'pause_minority' }
  | { readonly kind: 'autoheal' }
  | {
      readonly kind: 'pause_if_all_down';
      readonly nodes: readonly string[];
      readonly recover: 'ignore' | 'autoheal';
    };

/** The process `rabbit`. It exists from early in the boot; `isRunning` is true after the boot (`rabbit:is_running`). */
export interface RabbitApplication {
  readonly isRunning: boolean;
}

/** True if the application of this VM has booted. For remote calls. */
export function isRabbitRunning(vm: Vm): boolean {
  return (vm.whereis(RABBIT) as (ErlangProcess & RabbitApplication) | undefined)?.isRunning === true;
}

export const NODE_MONITOR = defineName<MonitorMessage, StatusCall>('rabbit_node_monitor');
export const RABBIT = 'rabbit';
export const OUTSIDE_PROCESS = defineName<Message<'autoheal_safe_to_start'>>('rabbit_outside_app_process');
