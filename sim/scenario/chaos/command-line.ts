/** `rabbitmqctl` and other tools. Loading checks that a command exists and is modelled; the tool reports the rest. */
import type { OutageKind } from '../../world/records/cluster.ts';
import { type ToolName, getTools } from '../../rabbitmq/node/operator/tools.ts';
import type { Checker } from '../checks/checker.ts';
import {
  moveCommandFirst,
  findImportedFile,
  onlyLooks,
  simulatedCommands,
  findCommandPurpose,
  isCliTool,
  listCliCommands,
} from '../commands.ts';
import { commandText, toShortNodeName } from '../values/values.ts';
import { didYouMean } from '../text/suggest.ts';
import { quoteShellWord } from '../text/shell-words.ts';
import type { CommandLine } from './target.ts';
import {
  toApplicationKey,
  toHostKeys,
  type Verb,
  defineVerb,
  type StepExample,
  type StepText,
  type VerbPlace,
} from './verb.ts';
import { maskPasswords } from '../redaction/passwords.ts';
import { type CliTool, PARTLY_MODELLED } from '../../catalog/versions/cli-commands.ts';
import { DELAY_PLUGIN } from '../../catalog/versions/plugins.ts';
import { toUnfinished } from '../../world/records/step-report.ts';
import { toCommandReport } from './reports.ts';
import { checkToolWords } from './tool-words.ts';
import { type ProgramCall, readProgramCall } from '../text/invocation.ts';
import { PLAIN_STEP } from './traits.ts';
import { findLacking } from '../../catalog/versions/old-releases/additions.ts';

function defineToolVerb<Name extends ToolName>(
  tool: Name,
  example: StepExample,
): Verb<CommandLine<Name>, typeof commandText> {
  return defineVerb(tool, {
    traits: { ...PLAIN_STEP, noun: tool === 'rabbitmqctl' ? 'outage' : 'fault' },
    example,
    schema: commandText.meta({
      title: 'command line',
      description: `runs a \`${tool}\` command, written as you would type it; accepts \`on\``,
    }),
    takes: tool === 'rabbitmqctl' ? ['on', 'tool'] : ['on'],
    kind: tool === 'rabbitmqctl' ? 'planned' : 'harmless',
    purpose: ({ words }: Omit<CommandLine, 'verb'>) => findCommandPurpose(tool, words[0]!) ?? 'change',
    notOnRealCluster: null,
    check(command, place) {
      const { tool: other = tool } = place.beside;
      if (isCliTool(other))
        return parseCommandLine(other as Name, command, { ...place, beside: { on: place.beside.on } });
      const tools = Object.keys(simulatedCommands).join(', ');
      place.at.problem(`unknown CLI tool "${other.slice(0, 60)}"`, tools);
      return undefined;
    },
    breaks: ({ words: [name], on }) => (name === 'stop_app' ? [toApplicationKey(on)] : []),
    mayBreak: ({ words: [name], on }) => (name === 'stop' ? toHostKeys([on]) : []),
    repairs: ({ words: [name], on }) => (name === 'start_app' ? [toApplicationKey(on)] : []),
    describe({ command, words: [name = ''], on }) {
      const shown = maskPasswords(command.replace(new RegExp(`^${tool} `), '').trim());
      const attempt = `An operator ran ${tool} ${shown.length > QUOTED_CHARACTERS_MAX ? name : shown} on ${on}`;
      return {
        began: `${tool} ${command} on ${on}`,
        lane: `${name} on ${on}`,
        shown: { began: `${tool} ${shown.replaceAll(/\s\\\s/g, ' ')} on ${on}`, ended: '' },
        past: describeEffect(name, on) ?? attempt,
        attempt,
        subjects: STOPS.has(name) || name === 'start_app' ? [on] : [],
        outage: describeOutage(name, on),
      };
    },
    begin(line, target, step) {
      step.report(toUnfinished('the command had not returned by the end of the run'));
      target.runCommand(line, (result) => step.report(toCommandReport(line, result)));
    },
  });
}

/** Longest command line that a sentence quotes whole. Of a longer one, the sentence has only the command. */
const QUOTED_CHARACTERS_MAX = 50;

const STOPS: ReadonlyMap<string, OutageKind> = new Map([
  ['stop', 'stopped'],
  ['stop_app', 'app_stopped'],
]);

function describeOutage(name: string, on: string): StepText['outage'] {
  const how = STOPS.get(name);
  return how === undefined ? null : { nodes: [on], how };
}

function describeEffect(name: string, on: string): string | undefined {
  if (name === 'stop_app') return `${on} was stopped with stop_app`;
  if (STOPS.has(name)) return `${on} was shut down gracefully`;
  return name === 'start_app' ? `${on} was started` : undefined;
}

const CLOSING =
  'reset_client drops the connections of one workload, and "rabbitmqctl close_all_connections REASON" closes all those of a node';

const PLUGINS = `only ${DELAY_PLUGIN} can be switched. The other modelled plugins are always enabled, so you can remove this step`;
const SERVICE = 'use the steps "rabbitmqctl: stop", "start" or "rolling_restart"';

/** What a scenario can use in place of another program. */
const NEAREST_PROGRAMS: ReadonlyMap<string, string> = new Map([
  ['rabbitmq-server', 'use the step "start"'],
  ['systemctl', SERVICE],
  ['service', SERVICE],
  ['rabbitmqadmin', 'an "amqp" step declares, binds, purges and publishes'],
  ['kubectl', 'use the step "kubectl"'],
]);

/** What a scenario can use in place of a command that is not modelled. */
const NEAREST_COMMANDS: Readonly<Record<string, string>> = {
  enable: PLUGINS,
  set: PLUGINS,
  close_connection: CLOSING,
  close_all_user_connections: CLOSING,
  clear_password: '"rabbitmqctl delete_user USER" also refuses logins, but closes open connections too',
  set_permissions_globally: 'run "rabbitmqctl set_permissions" for each virtual host',
};

/** Checks the command line. A tool that the line names wins over `tool`. Undefined if there is nothing to run. */
export function parseCommandLine<Name extends ToolName>(
  tool: Name,
  command: string,
  place: VerbPlace,
): CommandLine<Name> | undefined {
  const call = readProgramCall(command);
  if ('error' in call) {
    place.at.problem(call.error);
    return undefined;
  }
  const { program, words } = call;
  const namesProgram = isCliTool(program) || NEAREST_PROGRAMS.has(program);
  const whole = namesProgram ? call : { ...call, program: tool, words: [program, ...words] };
  const hasPrefix = namesProgram && !command.trimStart().startsWith(tool);
  return checkToolCall(whole, place, hasPrefix ? undefined : command) as CommandLine<Name> | undefined;
}

/** `command` is the text that the timeline shows, and that `expect` matches. */
export function checkToolCall(
  call: ProgramCall,
  place: VerbPlace,
  command = call.words.map(quoteShellWord).join(' '),
): CommandLine | undefined {
  const { at } = place;
  const { program: tool } = call;
  if (!isCliTool(tool)) {
    at.unmodelled(`the program "${tool.slice(0, 60)}" is not modelled`, NEAREST_PROGRAMS.get(tool));
    return undefined;
  }
  for (const warning of call.warnings) at.warn(warning);
  const given = replaceShutdown(moveCommandFirst(tool, call.words)).map((word) => removeDomain(word, at));
  const on = chooseNode(call, place);
  const isModelled = tool !== 'rabbitmq-plugins' || namesOnlyDelayPlugin(given.slice(1));
  checkName(at, tool, given[0] ?? (call.words.includes('--help') ? 'help' : ''), isModelled);
  if (!isModelled || !given[0]) return undefined;
  const words = checkToolWords(at, tool, given, command);
  const file = tool === 'rabbitmqctl' ? findImportedFile(command) : null;
  const imports = file === null ? undefined : at.file.imports.get(file);
  return { verb: tool, command, words, on, ...(imports !== undefined && { imports }) };
}

/** `shutdown` is a `stop` that also waits for the process to end. */
function replaceShutdown(words: readonly string[]): readonly string[] {
  if (words[0] !== 'shutdown') return words;
  return ['stop', ...words.slice(1).filter((word) => !/^--(?:no-)?wait$/.test(word))];
}

/** Turns a long name such as `rabbit@mq1.example.com` into the one that the scenario has for that node. */
function removeDomain(word: string, { file: { names } }: Checker): string {
  const [, host = ''] = /^rabbit@([^.]+)\./.exec(word) ?? [];
  return names.node.has(host) && !names.node.has(toShortNodeName(word)) ? `rabbit@${host}` : word;
}

function chooseNode({ words, host }: ProgramCall, { row, at, beside: { on }, firstNode }: VerbPlace): string {
  const option = words
    .flatMap(
      (word, index) =>
        (/^(?:-n|--node)$/.test(word) ? words[index + 1] : /^--node=(.+)/.exec(word)?.[1]) ?? [],
    )
    .at(-1);
  const named = option ?? (on === undefined ? host : undefined);
  if (named === undefined) {
    row.in('on').known(on ?? firstNode, 'node');
    return on ?? firstNode;
  }
  const node = toShortNodeName(removeDomain(named, at));
  at.known(node, 'node');
  if (on !== undefined && on !== node)
    at.problem(`--node does not match the node that this step runs on, ${on}`, 'remove "on"');
  return node;
}

function namesOnlyDelayPlugin(words: readonly string[]): boolean {
  return words.includes(DELAY_PLUGIN) && words.every((word) => word === DELAY_PLUGIN || word.startsWith('-'));
}

/** `isModelled` is false if the arguments ask for something that the model lacks. */
function checkName(at: Checker, tool: CliTool, name: string, isModelled: boolean): void {
  if (name === '') return at.problem('the command is empty');
  if (isModelled && simulatedCommands[tool].includes(name)) {
    // A command that only another version has is accepted. It runs and fails, as on a real node.
    if (getTools(at.file.version)[tool].has(name) || !PARTLY_MODELLED[tool]?.includes(name))
      return at.uses(
        findLacking(at.file.release, tool) && !findLacking(at.file.release, `${tool} ${name}`)
          ? tool
          : `${tool} ${name}`,
      );
  }
  if (findCommandPurpose(tool, name) !== undefined)
    return at.unmodelled(
      `"${tool} ${name}" is a valid RabbitMQ command, but it is not modelled`,
      onlyLooks(tool, name)
        ? 'it does not affect messages, so you can remove this step'
        : NEAREST_COMMANDS[name],
    );
  const owner = Object.keys(simulatedCommands).find((other) => findCommandPurpose(other, name) !== undefined);
  const hint = owner === undefined ? didYouMean(name, listCliCommands(tool)) : `it is a command of ${owner}`;
  at.problem(`unknown ${tool} command "${name.slice(0, 60)}"`, hint);
}

export const toolVerbs = {
  rabbitmqctl: defineToolVerb('rabbitmqctl', {
    value: 'stop_app',
    beside: 'on: NODE',
    words: 'command exec run cli',
  }),
  'rabbitmq-queues': defineToolVerb('rabbitmq-queues', {
    value: 'rebalance quorum',
    words: 'rebalance grow shrink',
  }),
  'rabbitmq-streams': defineToolVerb('rabbitmq-streams', { value: 'restart_stream QUEUE' }),
  'rabbitmq-upgrade': defineToolVerb('rabbitmq-upgrade', {
    value: 'drain',
    beside: 'on: NODE',
    words: 'maintenance',
  }),
  'rabbitmq-diagnostics': defineToolVerb('rabbitmq-diagnostics', {
    value: 'check_running',
    beside: 'on: NODE',
    words: 'health',
  }),
  'rabbitmq-plugins': defineToolVerb('rabbitmq-plugins', {
    value: `disable ${DELAY_PLUGIN}`,
    beside: 'on: NODE',
  }),
};
