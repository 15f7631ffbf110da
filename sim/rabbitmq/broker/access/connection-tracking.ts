/**
 * Counts of connections and channels in the cluster (`rabbit_connection_tracking`, `rabbit_channel_tracking`). Each
 * node knows its own connections and channels. For the total, a process asks every running node and waits for the
 * answers.
 */
import { inTurn } from '../../../kernel/callbacks.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { TaskProcess } from '../../../world/erlang/task-process.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { CONNECTION_COUNTER } from '../../partitions/autoheal-actions.ts';
import type { NodeContext } from '../node-context.ts';
import { findRunningNodes } from '../running-nodes.ts';

/** The kinds of counts. Each is taken for the name of a virtual host or a user. */
export type TrackedCountKind = 'connections of vhost' | 'connections of user' | 'channels of user';

export interface ConnectionTracking {
  count(what: TrackedCountKind, name: string): number;
  /**
   * Closes the connections to a virtual host or of a user, or all. Clients are told the reason, and answer in their own
   * time (BRK-56). `because` is the record of the step that causes this, or `NO_RECORD`.
   */
  closeConnections(explanation: string, because: RecordNumber, of?: 'vhost' | 'user', name?: string): void;
  /** A function for each open connection to a virtual host, or to any, that closes it in the same way. */
  listClosers(vhost: string | null): readonly ((explanation: string, because: RecordNumber) => void)[];
}

/** The registered process that knows the connections of its node. */
export interface TrackingProcess {
  readonly tracking: ConnectionTracking;
}

function findTracking(vm: Vm): ConnectionTracking | undefined {
  return (vm.whereis(CONNECTION_COUNTER) as (ErlangProcess & TrackingProcess) | undefined)?.tracking;
}

/** Adds up the counts of all running nodes. The calling process blocks until all have answered. */
export function countTracked(
  context: NodeContext,
  process: ErlangProcess,
  what: TrackedCountKind,
  name: string,
  done: (count: number) => void,
): void {
  const count = (vm: Vm): number => findTracking(vm)?.count(what, name) ?? 0;
  findRunningNodes(context, process, (nodes) =>
    process.callNodes(nodes, count, (counts) =>
      done([...counts.values()].reduce((sum, each) => sum + each, 0)),
    ),
  );
}

/** Closes the connections to a virtual host, or of a user, on every running node. */
export function closeConnections(
  context: NodeContext,
  process: ErlangProcess,
  of: 'vhost' | 'user',
  name: string,
  explanation: string,
  done: () => void,
): void {
  const close = (vm: Vm): void =>
    findTracking(vm)?.closeConnections(explanation, vm.why.acts(process), of, name);
  process.callNodes(context.database.runningNodes(), close, done);
}

export interface ClosingRequest {
  /** Null: the connections of this node to any virtual host. */
  readonly vhost: string | null;
  readonly limit: number;
  readonly delayUs: number;
  readonly explanation: string;
}

/** Lists the connections once and closes them one by one, so a client that reconnects meanwhile is spared. */
export function closeListedConnections(
  context: NodeContext,
  process: TaskProcess,
  { vhost, limit, delayUs, explanation }: ClosingRequest,
  done: (count: number) => void,
): void {
  const because = context.vm.why.acts(process);
  const list = (vm: Vm) => findTracking(vm)?.listClosers(vhost) ?? [];
  const closeOn = (nodes: readonly string[]): void =>
    process.callNodes(nodes, list, (byNode) => {
      const listed = nodes
        .flatMap((node) => byNode.get(node)?.map((close) => ({ node, close })) ?? [])
        .slice(0, limit);
      inTurn(
        listed,
        ({ node, close }, next) =>
          process.callNode(
            node,
            () => close(explanation, because),
            () => process.sleep(delayUs, next),
          ),
        () => done(listed.length),
      );
    });
  if (vhost === null) closeOn([context.node]);
  else findRunningNodes(context, process, closeOn);
}
