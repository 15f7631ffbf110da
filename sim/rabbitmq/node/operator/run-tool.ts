/**
 * Runs a command line of one of RabbitMQ's tools on a node's host. The tool takes its time to start, connects to the
 * node's VM, checks the state that the command needs, and runs the command. The output and the exit code are written as
 * an `operator` record.
 */
import { Priority, type Simulation } from '../../../kernel/virtual-clock.ts';
import { operator } from '../../../world/records/cluster.ts';
import type { NodeCommands } from '../rabbit-node-commands.ts';
import { readWords } from './command-line-words.ts';
import { readTimeoutSeconds, type Call, type ToolCommand, type Finish, type NeededState } from './command.ts';
import type { Definitions } from './definitions.ts';
import { LISTING_S } from './queue-commands.ts';
import { put, type CommandEnding } from './refusals.ts';
import {
  EXIT_TEMPORARY,
  EXIT_USAGE,
  formatResult,
  toFullName,
  misuse,
  succeedIdly,
  type CommandResult,
} from './results.ts';
import type { ToolName, Tools } from './tools.ts';

/** Erlang's time limit for a new connection. A tool tries for so long to connect to a frozen VM. */
const NET_SETUP_TIME_US = 7_000_000;
const KNOCK_INTERVAL_US = 100_000;

export interface CommandLineRun {
  /** The tools of the node's version. */
  readonly tools: Tools;
  readonly tool: ToolName;
  /** The command line as written in the scenario. */
  readonly command: string;
  /** The words of the command line, split like in a shell. The first word is the command's name. */
  readonly words: readonly string[];
  readonly node: NodeCommands;
  /** The content of the definitions file that the command names. */
  readonly definitions?: Definitions | undefined;
  /** The time from the start of the tool until it begins its work. */
  readonly startUpUs: number;
  readonly done?: (result: CommandResult) => void;
  /** True: nobody typed the command, and it leaves no record. */
  readonly isSilent?: boolean;
}

/** Starts the tool at the present time. */
export function runTool(simulation: Simulation, run: CommandLineRun): void {
  const { node, tools, tool, words: given } = run;
  const [name = '', ...rest] = given;
  const command = tools[tool].get(name);
  const after: Call['after'] = (delayUs, action) => void simulation.after(delayUs, Priority.world, action);
  let isOver = false;
  const end: Finish = (ending) => {
    if (isOver) return;
    isOver = true;
    let result = put(tools.refusals, ending, toFullName(node.name));
    if (result.isMisuse === true) {
      const usage = `Usage\n\n${tool} [--node <node>] [--longnames] [--quiet] ${command!.usage}`;
      const output = `${result.output}\nArguments given:\n\t${given.join(' ')}\n\n${usage}`;
      result = { ...result, output, error: result.output };
    }
    if (run.isSilent !== true)
      simulation.journal.record(operator, {
        command: run.command,
        on: node.name,
        exit: result.exit,
        output: result.output,
      });
    run.done?.(result);
  };
  after(run.startUpUs, () => {
    if (command === undefined) return end({ exit: EXIT_USAGE, output: `\nCommand '${name}' not found. \n` });
    const words = readWords(rest, command);
    if ('problem' in words) return end(words.problem);
    const { definitions } = run;
    const call: Call = { ...words, control: node, node: toFullName(node.name), definitions, after };
    const complaint = command.check?.(call) ?? null;
    if (complaint === null) knock(run, command, call, end);
    else end(complaint);
  });
}

/** Waits until the VM answers, if the command needs it. */
function knock(run: CommandLineRun, command: ToolCommand, call: Call, end: Finish, waitedUs = 0): void {
  const state = run.node.vmState();
  const { needs = 'app-running' } = command;
  const needed = typeof needs === 'string' ? needs : needs(call);
  if (state === 'frozen' && waitedUs < NET_SETUP_TIME_US)
    call.after(KNOCK_INTERVAL_US, () => knock(run, command, call, end, waitedUs + KNOCK_INTERVAL_US));
  else if (state === 'frozen' || (needed === 'vm' && state === 'down'))
    end(explainUnreachable(command, call));
  else {
    const wrong = checkNodeState(run.node, needed, state === 'running');
    if (wrong === null) execute(run, command, call, end);
    else end(wrong);
  }
}

function explainUnreachable(command: ToolCommand, call: Call): CommandEnding {
  if (command.unreachable === undefined) return { reason: 'nodedown' };
  // Such a command notices by itself that the VM does not answer. By then it has printed its banner.
  const { exit, output } = command.unreachable(call);
  return { exit, output: prependBanner(command, call, output), error: output };
}

const MUST_RUN = misuse(
  "this command requires the 'rabbit' app to be running on the target node. Start it with 'rabbitmqctl start_app'.",
);
const MUST_BE_STOPPED = misuse(
  "this command requires the 'rabbit' app to be stopped on the target node. Stop it with 'rabbitmqctl stop_app'.",
);
const MUST_BE_DOWN = misuse('this command requires the target node to be stopped.');

/** The reason why the command cannot run in the present state of the node. Null: it can run. */
function checkNodeState(node: NodeCommands, needed: NeededState, isUp: boolean): CommandEnding | null {
  if (needed === 'nothing') return isUp && node.isAppRunning() ? MUST_BE_STOPPED : null;
  if (needed === 'vm-down') return isUp ? MUST_BE_DOWN : null;
  if (!isUp) return { reason: 'nodedown' };
  if (needed === 'app-running' && !node.isAppRunning()) return MUST_RUN;
  return needed === 'app-stopped' && node.isAppRunning() ? MUST_BE_STOPPED : null;
}

function execute(
  { tools, node, words: [name] }: CommandLineRun,
  command: ToolCommand,
  call: Call,
  end: Finish,
): void {
  const stopWaiting = node.awaitAnswer(() => finish({ reason: 'nodedown' }));
  const finish: Finish = (ending) => {
    stopWaiting();
    const result = put(tools.refusals, ending, call.node);
    if (result.isMisuse === true) return end(result);
    const output = formatResult(result, call.values.get('formatter'), call.node);
    const error = result.exit === 0 ? undefined : result.output;
    end({ ...result, output: prependBanner(command, call, output), error });
  };
  if (call.flags.has('dry-run')) return finish(succeedIdly('it was a dry run'));
  command.run(call, finish);
  // The tool waits for the node as long as `--timeout` says. Only `list_queues` always has a limit, because a queue
  // may not answer.
  const isListing = name === 'list_queues';
  const seconds = command.hasOwnTimeout === true ? 0 : readTimeoutSeconds(call, isListing ? LISTING_S : 0);
  if (seconds === 0) return;
  const text =
    `Error: operation ${name} on node ${call.node} timed out. Timeout value used: ${seconds * 1_000}` +
    (isListing ? '. Some queue(s) are unresponsive, use list_unresponsive_queues command.' : '');
  call.after(seconds * 1_000_000, () => finish({ exit: EXIT_TEMPORARY, output: text }));
}

/** The output with the banner before it. With `--quiet` or `--silent`, and for scripts, there is no banner. */
function prependBanner({ banner }: ToolCommand, call: Call, output: string): string {
  const { flags, values } = call;
  const isQuiet = flags.has('quiet') || flags.has('silent');
  const isForScripts = ['json', 'csv'].includes(values.get('formatter') ?? '');
  const first = isQuiet || isForScripts ? '' : (banner?.(call) ?? '');
  return [first, output].filter((part) => part !== '').join('\n');
}
