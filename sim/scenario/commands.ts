/**
 * Names of the commands of RabbitMQ's tools. `sim/rabbitmq/node/operator/` defines their effects and
 * arguments.
 */
import { readWords } from '../rabbitmq/node/operator/command-line-words.ts';
import { type ToolName, getTools } from '../rabbitmq/node/operator/tools.ts';
import { getVersion, versions, type Version } from '../catalog/versions/versions.ts';
import { CLI_COMMANDS, type CliTool, type StepPurpose } from '../catalog/versions/cli-commands.ts';
import { readProgramCall } from './text/invocation.ts';

const listSimulatedCommands = (tool: ToolName): readonly string[] => [
  ...new Set(versions.flatMap((version) => [...getTools(version)[tool].keys()])),
];

const TOOL_NAMES: readonly ToolName[] = [
  'rabbitmqctl',
  'rabbitmq-queues',
  'rabbitmq-streams',
  'rabbitmq-upgrade',
  'rabbitmq-diagnostics',
  'rabbitmq-plugins',
];

/** Commands that a chaos row may run. If the node's version does not have the command, it fails. */
export const simulatedCommands = Object.fromEntries(
  TOOL_NAMES.map((tool) => [tool, listSimulatedCommands(tool)]),
) as Readonly<Record<ToolName, readonly string[]>>;

const purposes = new Map(
  Object.entries(CLI_COMMANDS).map(([tool, table]) => {
    const rows = Object.entries(table).flatMap(([purpose, names]) =>
      names.split(/\s+/).map((name) => [name, purpose as StepPurpose] as const),
    );
    return [tool, new Map(rows)];
  }),
);

export function isCliTool(program: string): program is CliTool {
  return purposes.has(program);
}

export function isSimulatedTool(program: string): program is ToolName {
  return Object.hasOwn(simulatedCommands, program);
}

/** True if the model of this version has the command, whatever its arguments. `rabbitmq-plugins` knows one plugin. */
export function simulatesCommand(version: Version, tool: CliTool, name: string): boolean {
  return tool !== 'rabbitmq-plugins' && getTools(version)[tool].has(name);
}

/** The commands that the real tool has in any version. */
export function listCliCommands(tool: string): readonly string[] {
  return [...(purposes.get(tool)?.keys() ?? [])];
}

/** Undefined if the tool has no such command. */
export function findCommandPurpose(tool: string, command: string): StepPurpose | undefined {
  return purposes.get(tool)?.get(command);
}

/** Whether a command changes nothing, so that a scenario can leave it out. */
export function onlyLooks(tool: CliTool, command: string): boolean {
  const purpose = findCommandPurpose(tool, command);
  return purpose === 'query' || purpose === 'health_check';
}

export const otherQueueColumns: readonly string[] = (
  'exclusive_consumer_pid exclusive_consumer_tag messages_ready_ram ' +
  'messages_unacknowledged_ram messages_ram messages_persistent message_bytes message_bytes_ready ' +
  'message_bytes_unacknowledged message_bytes_ram message_bytes_persistent head_message_timestamp disk_reads disk_writes ' +
  'consumer_utilisation consumer_capacity memory open_files mirror_pids synchronised_mirror_pids'
).split(' ');

/** Options that may precede the command of any tool, and take the next word as their value. */
const optionsWithValue = new Set(
  '-n --node -t --timeout -p --vhost --formatter --printer --erlang-cookie'.split(' '),
);

/** Moves the command's name before its options. A leading name of the tool is dropped, because users paste lines. */
export function moveCommandFirst(tool: CliTool, words: readonly string[]): readonly string[] {
  const rest = words[0] === tool ? words.slice(1) : words;
  let at = 0;
  for (let word = rest[at]; word?.startsWith('-') === true; word = rest[at])
    at += optionsWithValue.has(word) ? 2 : 1;
  const command = rest[at];
  return command === undefined ? [] : [command, ...rest.slice(0, at), ...rest.slice(at + 1)];
}

/** File that a command line of `rabbitmqctl` imports, as written there; null if there is none. */
export function findImportedFile(command: string): string | null {
  const call = readProgramCall(command);
  const [name, ...rest] =
    'error' in call ? [] : moveCommandFirst('rabbitmqctl', [call.program, ...call.words]);
  if (name !== 'import_definitions') return null;
  const words = readWords(rest, getTools(getVersion()).rabbitmqctl.get(name)!);
  return 'problem' in words ? null : (words.arguments[0] ?? null);
}
