/**
 * Adds and removes replicas of a stream on command (`rabbit_stream_coordinator:add_replica/2`, `delete_replica/2`). The
 * coordinator starts a new epoch with the changed members, which interrupts writing for a short time (S4-16).
 */
import type { NodeContext } from '../../broker/node-context.ts';
import type { QueueMembership, ReplicaStatus } from '../../broker/queue-type.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { StreamCommand } from './coordinator-state.ts';
import type { StreamCoordinator } from './coordinator.ts';
import { LogSupervisor } from './log-supervisor.ts';
import { getStreamIdentity } from './stream-identity.ts';
import { Writer } from './writer.ts';

const { S4_16, S4_28 } = rulesByName;

/** Longest delay of a member with which a replica may be added (`REPLICA_FRESHNESS_LIMIT_MS`). */
const FRESHNESS_LIMIT_US = 10_000_000;

export function createMembership(
  getCoordinator: (context: NodeContext) => StreamCoordinator,
): QueueMembership {
  const change = (
    context: NodeContext,
    caller: ErlangProcess,
    command: StreamCommand,
    done: (error: string | null) => void,
  ): void => {
    context.vm.markRule(S4_16);
    getCoordinator(context).process<string>(caller, command, (answer) => {
      if (answer === null) done('coordinator_unavailable');
      else done(answer === 'ok' ? null : answer);
    });
  };
  return {
    members: (record) => getStreamIdentity(record).nodes,

    add(context, caller, record, node, done) {
      const { pid } = record;
      if (!context.database.isRunning(node)) return done('node_not_running');
      if (pid === null) return done('writer_unavailable');
      // The delay between the most and the least advanced member, as the writer knows it.
      const spread = (vm: Vm): number | undefined =>
        vm.isProcessAlive(pid) && pid.process instanceof Writer ? pid.process.spreadUs : undefined;
      caller.callNode(pid.node, spread, (spreadUs) => {
        if (spreadUs === undefined) done('writer_unavailable');
        else if (spreadUs > FRESHNESS_LIMIT_US) done('out_of_sync_replica');
        else
          change(context, caller, { kind: 'add_replica', stream: getStreamIdentity(record).id, node }, done);
      });
    },

    remove(context, caller, record, node, done) {
      if (!context.config.deletesUnreachableReplicas && !context.database.isRunning(node)) {
        context.vm.markRule(S4_28);
        return done('node_not_running');
      }
      change(context, caller, { kind: 'delete_replica', stream: getStreamIdentity(record).id, node }, done);
    },

    replicas(context, caller, record, done) {
      const { id } = getStreamIdentity(record);
      perform(askReplicas(getCoordinator(context), caller, id), done);
    },
  };
}

/** Asks the members of a stream for their metrics, one after the other. Returns the answers in the order of nodes. */
function* askReplicas(
  coordinator: StreamCoordinator,
  caller: ErlangProcess,
  id: string,
): Task<ReplicaStatus[]> {
  type Metrics = ReplicaStatus['metrics'];
  const readMetrics = (vm: Vm): Metrics => LogSupervisor.running({ vm })?.member(id)?.metrics ?? null;
  const answers: ReplicaStatus[] = [];
  for (const [node, { isWriter }] of [...(coordinator.look(id)?.members ?? [])]) {
    const metrics = yield* wait<Metrics | undefined>((answered) =>
      caller.callNode(node, readMetrics, answered),
    );
    answers.push({ node, isWriter, metrics: metrics ?? null });
  }
  return answers.toSorted((a, b) => (a.node < b.node ? -1 : 1));
}
