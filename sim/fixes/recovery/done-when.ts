/** Words the "Done when" of a step: the commands that show it, and what to look for. */
import { chooseTerm } from '../../catalog/versions/old-releases/needs.ts';
import type { RecoveryStep } from '../../analysis/result/recovery.ts';
import { list, quoteFew } from '../../text/phrases.ts';
import type { DoneWhen } from '../../scenario/rehearsal.ts';
import { selectVhost } from '../../scenario/settings/shell-commands.ts';
import { type EndState, nameQueues } from './end-state.ts';
import { buildQueueCommands } from './move.ts';
import { formatPrintedLine, hasSyntax, selectLocalQueues } from './shell.ts';

const STATUS_COMMANDS = {
  quorum: { tool: 'rabbitmq-queues', command: 'quorum_status', role: 'follower' },
  stream: { tool: 'rabbitmq-streams', command: 'stream_status', role: 'replica' },
} as const;

export function describeDoneWhen(
  condition: DoneWhen,
  state: EndState,
): Pick<RecoveryStep, 'done_when' | 'check_commands' | 'check_outcome'> {
  const nodes = 'nodes' in condition ? condition.nodes : [];
  const show = (sight: string, ...lines: string[]) => {
    const places = 'node' in condition ? [condition.node] : nodes;
    const checks = [...new Set(lines)];
    const outcome = sight + ('forSeconds' in condition ? ` for ${condition.forSeconds} s` : '');
    const quoted = list(checks.map((text) => `"${text}"`));
    return {
      done_when: checks.length === 0 ? outcome : `${outcome} (run ${quoted} on ${list(places)})`,
      check_commands: places.flatMap((node) => checks.map((text) => ({ node, text }))),
      check_outcome: outcome,
    };
  };
  const listQueues = (...words: string[]): string[] =>
    ('queues' in condition ? condition.queues : []).map(({ vhost }) =>
      formatPrintedLine('rabbitmqctl', 'list_queues', ...selectVhost(vhost), ...words),
    );
  switch (condition.kind) {
    case 'succeeded':
      return show('each command has succeeded');
    case 'external':
      return show(condition.text);
    case 'running':
      return show(
        'the check succeeds',
        chooseTerm(state.result.release, 'rabbitmq-diagnostics check_running'),
      );
    case 'store_started':
      return show('the check prints true', "rabbitmqctl eval 'is_pid(whereis(rabbitmq_metadata)).'");
    case 'joined':
      return show(
        `the status has ${list([condition.node, ...condition.peers].toSorted())} running, and no partition`,
        'rabbitmqctl cluster_status',
      );
    case 'forgotten':
      return show(`the status no longer lists ${list(condition.peers)}`, 'rabbitmqctl cluster_status');
    case 'steady':
      return show('running nodes and partitions stay the same', 'rabbitmqctl cluster_status');
    case 'no_alarm':
      return show(
        `no ${condition.resource} alarm is left on ${list(nodes)}`,
        hasSyntax(state, 'alarms') ? 'rabbitmq-diagnostics alarms' : 'rabbitmqctl status',
      );
    case 'connected':
      return show(
        `the new connections of ${quoteFew(condition.clients, 'clients')} stay open`,
        'rabbitmqctl list_connections user peer_host state',
      );
    case 'empty':
      return show(
        `the list shows 0 messages in ${nameQueues(condition.queues)}`,
        ...listQueues(...selectLocalQueues(state)),
      );
    case 'replicated': {
      const { node, type, queues } = condition;
      if (hasSyntax(state, 'onlineMembers'))
        return show(`${node} is online for ${nameQueues(queues)}`, ...listQueues('name', 'online'));
      const { tool, command, role } = STATUS_COMMANDS[type];
      const acts = buildQueueCommands(node, queues, ({ vhost, name }) => [
        tool,
        command,
        ...selectVhost(vhost),
        name,
      ]);
      return show(
        `${node} is a ${role} of ${nameQueues(queues)}`,
        ...acts.flatMap(({ commands }) => commands.map(({ text }) => text)),
      );
    }
    case 'synchronised':
      return show(
        `both columns have the same mirrors for ${nameQueues(condition.queues)}`,
        ...listQueues('name', 'slave_pids', 'synchronised_slave_pids'),
      );
    case 'declared':
      return show(
        'the new entries are listed',
        ...condition.definitions.map(({ kind, vhost }) =>
          formatPrintedLine('rabbitmqctl', `list_${kind}s`, ...selectVhost(vhost)),
        ),
      );
  }
}
