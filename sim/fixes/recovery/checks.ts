/** Builds the commands with which an operator sees that the "Done when" of a step holds. */
import { chooseTerm } from '../../catalog/versions/old-releases/needs.ts';
import type { DoneWhen } from '../../scenario/rehearsal.ts';
import { selectVhost } from '../../scenario/settings/shell-commands.ts';
import type { EndState } from './end-state.ts';
import { buildQueueCommands } from './move.ts';
import type { StepChecks } from './plan.ts';
import { formatPrintedLine, hasSyntax, selectLocalQueues } from './shell.ts';

const STATUS_COMMANDS = {
  quorum: ['rabbitmq-queues', 'quorum_status'],
  stream: ['rabbitmq-streams', 'stream_status'],
} as const;

export function buildChecks(condition: DoneWhen, state: EndState): StepChecks {
  if (condition.kind === 'succeeded' || condition.kind === 'external') return { nodes: [], lines: [] };
  return {
    nodes: 'node' in condition ? [condition.node] : condition.nodes,
    lines: [...new Set(listCheckLines(condition, state))],
  };
}

function listCheckLines(
  condition: Exclude<DoneWhen, { kind: 'succeeded' | 'external' }>,
  state: EndState,
): readonly string[] {
  switch (condition.kind) {
    case 'running':
      return [chooseTerm(state.result.release, 'rabbitmq-diagnostics check_running')];
    case 'store_started':
      return ["rabbitmqctl eval 'is_pid(whereis(rabbitmq_metadata)).'"];
    case 'joined':
    case 'forgotten':
    case 'steady':
      return ['rabbitmqctl cluster_status'];
    case 'no_alarm':
      return [hasSyntax(state, 'alarms') ? 'rabbitmq-diagnostics alarms' : 'rabbitmqctl status'];
    case 'connected':
      return ['rabbitmqctl list_connections user peer_host state'];
    case 'empty':
      return formatQueueLists(condition.queues, selectLocalQueues(state));
    case 'replicated': {
      const { node, type, queues } = condition;
      if (hasSyntax(state, 'onlineMembers')) return formatQueueLists(queues, ['name', 'online']);
      const acts = buildQueueCommands(node, queues, ({ vhost, name }) => [
        ...STATUS_COMMANDS[type],
        ...selectVhost(vhost),
        name,
      ]);
      return acts.flatMap(({ commands }) => commands.map(({ text }) => text));
    }
    case 'synchronised':
      return formatQueueLists(condition.queues, ['name', 'slave_pids', 'synchronised_slave_pids']);
    case 'declared':
      return condition.definitions.map(({ kind, vhost }) =>
        formatPrintedLine('rabbitmqctl', `list_${kind}s`, ...selectVhost(vhost)),
      );
  }
}

function formatQueueLists(
  queues: readonly { readonly vhost: string }[],
  columns: readonly string[],
): readonly string[] {
  return queues.map(({ vhost }) =>
    formatPrintedLine('rabbitmqctl', 'list_queues', ...selectVhost(vhost), ...columns),
  );
}
