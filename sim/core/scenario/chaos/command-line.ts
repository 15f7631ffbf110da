/** `rabbitmqctl` and other tools. Loading checks that a command exists and is modelled; the tool reports the rest. */
import type { OutageKind } from '../../../model/world/records/cluster.ts';
import { FORMATTERS } from '../../../model/world/rabbitmq/node/operator/results.ts';
import { type ToolName, getTools } from '../../../model/world/rabbitmq/node/operator/tools.ts';
import { readWords } from '../../../model/world/rabbitmq/node/operator/command-line-words.ts';
import type { Checker } from '../checks/checker.ts';
import {
  moveCommandFirst,
  findImportedFile,
  onlyLooks,
  otherCommands,
  otherQueueColumns,
  simulatedCommands,
} from '../commands.ts';
import { commandText, toShortNodeName } from '../values/values.ts';
import { didYouMean } from '../text/suggest.ts';
import { splitWords } from '../text/shell-words.ts';
import type { CommandLine } from './target.ts';
import {
  toApplicationKey,
  toHostKeys,
  type Verb,
  defineVerb,
  type StepText,
  type VerbPlace,
} from './verb.ts';
import { maskPasswords } from '../redaction/passwords.ts';

export function defineToolVerb<Name extends ToolName>(
  tool: Name,
): Verb<CommandLine<Name>, typeof commandText> {
  return defineVerb(tool, {
    schema: commandText.meta({
      title: 'command line',
      description: `runs a \`${tool}\` command, written as you would type it; accepts \`on\``,
    }),
    takes: tool === 'rabbitmqctl' ? ['on', 'tool'] : ['on'],
    kind: tool === 'rabbitmqctl' ? 'planned' : 'harmless',
    check(command, place) {
      const { tool: other = tool } = place.beside;
      if (Object.hasOwn(simulatedCommands, other))
        return parseCommandLine(other as Name, command, { ...place, beside: { on: place.beside.on } });
      const tools = Object.keys(simulatedCommands).join(', ');
      place.at.problem(`unknown CLI tool "${other.slice(0, 60)}"`, tools);
      return undefined;
    },
    breaks: ({ words: [name], on }) => (name === 'stop_app' ? [toApplicationKey(on)] : []),
    mayBreak: ({ words: [name], on }) => (name === 'stop' ? toHostKeys([on]) : []),
    repairs: ({ words: [name], on }) => (name === 'start_app' ? [toApplicationKey(on)] : []),
    describe: ({ command, words, on }) => ({
      began: `${tool} ${command} on ${on}`,
      shown: { began: `${tool} ${maskPasswords(command)} on ${on}`, ended: '' },
      past: describeInPastTense(tool, maskPasswords(command), words[0] ?? '', on),
      subjects: STOPS.has(words[0] ?? '') || words[0] === 'start_app' ? [on] : [],
      outage: describeOutage(words[0] ?? '', on),
    }),
    begin: (commandLine, target) => target.runCommand(commandLine),
  });
}

/** Longest command line that a sentence quotes whole. Of a longer one, the sentence has only the command. */
const QUOTED_CHARACTERS_MAX = 50;

const STOPS: ReadonlyMap<string, OutageKind> = new Map([
  ['stop', 'stopped'],
  ['shutdown', 'stopped'],
  ['stop_app', 'app_stopped'],
]);

function describeOutage(name: string, on: string): StepText['outage'] {
  const how = STOPS.get(name);
  return how === undefined ? null : { nodes: [on], how };
}

function describeInPastTense(tool: ToolName, command: string, name: string, on: string): string {
  if (STOPS.has(name)) return `${on} was shut down gracefully`;
  if (name === 'start_app') return `${on} was started`;
  const quoted = command.length > QUOTED_CHARACTERS_MAX ? name : command;
  return `An operator ran ${tool} ${quoted} on ${on}`;
}

const CLOSING =
  'kill_client drops the connections of one workload, and "rabbitmqctl close_all_connections REASON" closes all those of a node';

/** What a scenario can use in place of a command that is not modelled. */
const NEAREST_COMMANDS: Readonly<Record<string, string>> = {
  close_connection: CLOSING,
  close_all_user_connections: CLOSING,
  clear_password: '"rabbitmqctl delete_user USER" also refuses logins, but closes open connections too',
  set_permissions_globally: 'run "rabbitmqctl set_permissions" for each virtual host',
};

/** Checks the command line. Returns undefined if the line has no command. */
export function parseCommandLine<Name extends ToolName>(
  tool: Name,
  command: string,
  { row, at, beside, firstNode }: VerbPlace,
  on = beside.on ?? firstNode,
): CommandLine<Name> | undefined {
  row.in('on').known(on, 'node');
  const split = splitWords(command);
  const words = 'error' in split ? [] : moveCommandFirst(tool, split.words);
  const [name] = words;
  if (name === undefined) {
    at.problem('error' in split ? split.error : 'the command is empty');
    return undefined;
  }
  const isOther = otherCommands[tool].includes(name);
  // A command that only another version has is accepted. It runs and fails, as on a real node.
  if (getTools(at.file.version)[tool].has(name) || (!isOther && simulatedCommands[tool].includes(name))) {
    at.uses(`${tool} ${name}`);
    checkWords(at, tool, words, on);
  } else if (isOther)
    at.unmodelled(
      `"${tool} ${name}" is a valid RabbitMQ command, but it is not modelled`,
      onlyLooks(tool, name)
        ? 'it does not affect messages, so you can remove this step'
        : NEAREST_COMMANDS[name],
    );
  else {
    const known = [...simulatedCommands[tool], ...otherCommands[tool]];
    at.problem(`unknown ${tool} command "${name.slice(0, 60)}"`, didYouMean(name, known));
  }
  const file = tool === 'rabbitmqctl' ? findImportedFile(command) : null;
  const imports = file === null ? undefined : at.file.imports.get(file);
  return { verb: tool, command, words, on, ...(imports !== undefined && { imports }) };
}

/** Reports options and values that the tool understands but the simulator does not model. */
function checkWords(at: Checker, tool: ToolName, [name = '', ...rest]: readonly string[], on: string): void {
  const known = getTools(at.file.version)[tool].get(name);
  const words = known && readWords(rest, known);
  if (words === undefined || 'problem' in words) return;
  const node = words.values.get('node');
  if (node !== undefined && toShortNodeName(node) !== on)
    at.problem(
      `--node does not match the node that this step runs on, ${on}`,
      `choose the node with on: ${toShortNodeName(node)}`,
    );
  for (const option of [...words.values.keys(), ...words.flags]) at.uses(`rabbitmqctl option ${option}`);
  const formatter = words.values.get('formatter');
  if (formatter !== undefined && !FORMATTERS.includes(formatter))
    at.unmodelled(
      `the formatter "${formatter.slice(0, 60)}" is not modelled`,
      `supported formatters: ${FORMATTERS.join(', ')}`,
    );
  if (name === 'set_policy')
    for (const key of listJsonKeys(words.arguments[2] ?? '')) at.uses(`policy key ${key}`);
  if (name === 'list_queues')
    for (const column of words.arguments)
      if (otherQueueColumns.includes(column))
        at.unmodelled(`the list_queues column "${column}" is not modelled`);
}

function listJsonKeys(text: string): readonly string[] {
  try {
    return Object.keys((JSON.parse(text) as object | null) ?? {});
  } catch {
    return [];
  }
}
