/** Builds the steps that back up definitions and data, because a real cluster holds more than its scenario. */
import { type EndState, listNodes, hasClassicQueues } from '../end-state.ts';
import { chainActs, printOnly, type RecoveryMove, SUCCEEDED, buildCommandAct } from '../move.ts';
import { formatQueueListing, hasSyntax } from '../shell.ts';

/** The arguments of `cp` and `mv`. With the time in its name, a second attempt does not overwrite the first. */
export const DATA_AND_BACKUP = '"${DATA_DIR:?}" "${DATA_DIR%/}.$(date +%s)"';

/** Exports the definitions on the endangered nodes that run. The others cannot answer. */
export function exportDefinitions(state: EndState, endangered: readonly string[]): readonly RecoveryMove[] {
  const nodes = listNodes(state, 'running').filter((node) => endangered.includes(node));
  if (nodes.length === 0) return [];
  // The shell writes the file, because packages run rabbitmqctl as another user. umask protects its password hashes.
  const tool = hasSyntax(state, 'definitions')
    ? 'rabbitmqctl -q export_definitions - >'
    : 'rabbitmqadmin export';
  const lines = [`(umask 077 && ${tool} ~/definitions-$(date +%s).json)`, formatQueueListing(state)];
  return [
    {
      kind: 'export_definitions',
      subjects: { nodes, hasClassicQueues: hasClassicQueues(state) },
      acts: [printOnly(...nodes.flatMap((node) => lines.map((text) => ({ node, text }))))],
      doneWhen: SUCCEEDED,
    },
  ];
}

/** Copies the data directories. A running node is shut down first, or its files would change meanwhile. */
export function copyDataDirectories(state: EndState, nodes: readonly string[]): readonly RecoveryMove[] {
  const running = listNodes(state, 'running').filter((node) => nodes.includes(node));
  if (nodes.length === 0) return [];
  return [
    {
      kind: 'copy_data_directory',
      subjects: { nodes, stopsFirst: running.length > 0 },
      acts: nodes.flatMap((node) =>
        chainActs(
          node,
          ...(running.includes(node) ? [buildCommandAct(node, ['rabbitmqctl', 'stop_app'])] : []),
          // Without -H, the copy of a directory that is a symbolic link would be another link.
          printOnly({ node, text: `cp -aH ${DATA_AND_BACKUP}` }),
        ),
      ),
      doneWhen: SUCCEEDED,
    },
  ];
}
