/** Checks the options and arguments of a command of RabbitMQ's tools, so that none is silently ignored. */
import { CLI_OPTIONS } from '../../catalog/versions/cli-commands.ts';
import { isTable } from '../../rabbitmq/broker/amqp/basic-message.ts';
import { readWords, type ToolArguments } from '../../rabbitmq/node/operator/command-line-words.ts';
import type { ToolCommand } from '../../rabbitmq/node/operator/command.ts';
import { tryParseJson } from '../../rabbitmq/node/operator/parameter-commands.ts';
import { FORMATTERS } from '../../rabbitmq/node/operator/results.ts';
import { getTools, type ToolName } from '../../rabbitmq/node/operator/tools.ts';
import { checkOperatorDefinition, checkPattern, checkPolicyDefinition } from '../checks/arguments.ts';
import { Checker } from '../checks/checker.ts';
import { otherQueueColumns } from '../commands.ts';
import { readField, toList, toMap } from '../text/document.ts';
import { describeIgnored, listTableOptions } from '../text/option-table.ts';

interface CommandMistake {
  readonly message: string;
  readonly hint?: string | undefined;
}

/** Returns the words that the model gets. `text` is the command as `expect` would name it. */
export function checkToolWords(
  at: Checker,
  tool: ToolName,
  given: readonly string[],
  text: string,
): readonly string[] {
  const name = given[0]!;
  const command = getTools(at.file.version)[tool].get(name);
  if (command === undefined) return given;
  const kept = removeIgnoredOptions(at, given, command);
  const mistakes = checkArguments(at, kept, command);
  if (!expectsFailure(at, text)) for (const { message, hint } of mistakes) at.warn(message, hint);
  return kept;
}

/** Removes the options that the real tool accepts, and that the model would refuse. */
function removeIgnoredOptions(
  at: Checker,
  given: readonly string[],
  command: ToolCommand,
): readonly string[] {
  const words = [...given];
  for (const { name, takesValue, support } of listTableOptions(CLI_OPTIONS[given[0]!] ?? {})) {
    const index = words.findIndex((word) => word.split('=')[0] === name);
    if (index < 0) continue;
    if (support === 'not_modelled') at.warn(describeIgnored(name));
    words.splice(index, takesValue && words[index] === name ? 2 : 1);
  }
  return 'problem' in readWords(given.slice(1), command) ? words : given;
}

function checkArguments(
  at: Checker,
  [name, ...rest]: readonly string[],
  command: ToolCommand,
): readonly CommandMistake[] {
  const words = readWords(rest, command);
  if ('problem' in words) {
    const { problem } = words;
    const what =
      problem.reason === 'invalid_option'
        ? `the option ${problem.option.split('=')[0]}`
        : 'this number of arguments';
    return [{ message: `the simulated ${name} does not accept ${what}`, hint: `usage: ${command.usage}` }];
  }
  for (const option of [...words.values.keys(), ...words.flags]) at.uses(`rabbitmqctl option ${option}`);
  const formatter = words.values.get('formatter');
  if (formatter !== undefined && !FORMATTERS.includes(formatter))
    at.unmodelled(
      `the formatter "${formatter.slice(0, 60)}" is not modelled`,
      `supported formatters: ${FORMATTERS.join(', ')}`,
    );
  if (name === 'set_policy') return checkPolicy(at, words, checkPolicyDefinition);
  if (name === 'set_operator_policy') return checkPolicy(at, words, checkOperatorDefinition);
  if (name === 'list_queues')
    for (const column of words.arguments)
      if (otherQueueColumns.includes(column))
        at.unmodelled(`the list_queues column "${column}" is not modelled`);
  const { columnNames = words.arguments } = command;
  return words.arguments
    .filter((column) => !columnNames.includes(column))
    .map((column) => ({
      message: `the simulated ${name} has no column "${column.slice(0, 60)}"`,
      hint: `its columns: ${columnNames.join(' ')}`,
    }));
}

/** What would be an error under `policies`. A step may be meant to fail, so here it only warns. */
function checkPolicy(
  at: Checker,
  { arguments: [name = '', pattern = '', json = ''] }: ToolArguments,
  checkDefinition: typeof checkPolicyDefinition,
): readonly CommandMistake[] {
  const subject = `policy "${name.slice(0, 60)}"`;
  const definition = tryParseJson(json);
  if (!isTable(definition)) return [{ message: `the definition of ${subject} is not a JSON object` }];
  const trial = new Checker({ ...at.file, problems: [], paths: new Map(), pluginParts: [] }, at.path);
  checkPattern(trial, pattern);
  checkDefinition(trial, definition);
  const { problems } = trial.file;
  const { 'ha-params': nodes } = definition;
  const strangers = problems.filter(({ fault }) => fault?.kind === 'unknown_name');
  if (Array.isArray(nodes) && nodes.length > 0 && strangers.length === nodes.length)
    return [{ message: `${subject} names no member of the cluster in ha-params`, hint: strangers[0]!.hint }];
  return problems.map(({ message, hint }) => ({ message: `${subject}: ${message}`, hint }));
}

/** True if the scenario makes the mistake on purpose. */
function expectsFailure({ file }: Checker, text: string): boolean {
  return toList(readField(readField(file.data, 'expect'), 'timeline')).some((row) => {
    const { event, command = text, exit = 0, fails, never } = toMap(row);
    return event === 'operator' && command === text && never !== true && (exit !== 0 || fails === true);
  });
}
