/**
 * The commands of RabbitMQ's tools. Each command is a row with its command line, the state of the node that it needs,
 * its banner, and its requests to the node.
 */
import { wait, type Task } from '../../../kernel/task.ts';
import type { NodeCommands } from '../rabbit-node-commands.ts';
import type { Answered, Refusal } from '../node-commands.ts';
import type { ToolArguments, WordsSpec } from './command-line-words.ts';
import type { Definitions } from './definitions.ts';
import type { CommandEnding } from './refusals.ts';
import { succeedIdly, table, type ResultCell, type CommandResult } from './results.ts';

/** Ends a command. The ending does not include the banner. Null: the command worked and prints nothing. */
export type Finish = (ending: CommandEnding | null) => void;

/** A command line that a tool carries out on a node. */
export interface Call extends ToolArguments {
  readonly control: NodeCommands;
  /** The full name of the node. */
  readonly node: string;
  /** The content of the definitions file, if the arguments name such a file. */
  readonly definitions: Definitions | undefined;
  /** Calls `action` after a delay on the tool's host. */
  readonly after: (delayUs: number, action: () => void) => void;
}

/** The needed state of the application or of the VM. `nothing`: any state in which the application does not run. */
export type NeededState = 'app-running' | 'app-stopped' | 'vm' | 'vm-down' | 'nothing';

export interface ToolCommand extends WordsSpec {
  /** Absent: `app-running`. */
  readonly needs?: NeededState | ((call: Call) => NeededState);
  readonly banner?: (call: Call) => string;
  /** Checks the arguments for errors that `readWords` cannot find. */
  readonly check?: (call: Call) => CommandEnding | null;
  readonly run: (call: Call, finish: Finish) => void;
  /** The result if the VM does not answer. Absent: the tool prints its general message. */
  readonly unreachable?: (call: Call) => CommandResult;
  /** True: `--timeout` limits the wait inside the command, not the tool's wait for the command. */
  readonly hasOwnTimeout?: true;
  /** The modelled columns of a listing. */
  readonly columnNames?: readonly string[];
}

/** The commands by name. If two commands have the same name, the later command counts. */
export function indexByName(commands: readonly ToolCommand[]): ReadonlyMap<string, ToolCommand> {
  return new Map(commands.map((command) => [command.usage.split(' ')[0]!, command]));
}

/** The value of `--timeout` in seconds. */
export function readTimeoutSeconds({ values }: ToolArguments, otherwise: number): number {
  const seconds = Number(values.get('timeout'));
  return Number.isInteger(seconds) && seconds > 0 ? seconds : otherwise;
}

/** Asks the node a question, in a task. */
export function askNode<Answer>(
  ask: (done: Answered<Answer>) => void,
): Task<{ readonly refusal: Refusal | null; readonly answer: Answer }> {
  return wait((goOn) => ask((refusal, answer) => goOn({ refusal, answer })));
}

/** Checks that the first argument is a positive whole number. */
export function checkPositiveInteger({ arguments: [text = ''] }: ToolArguments): CommandEnding | null {
  return /^[1-9]\d*$/.test(text) ? null : { reason: 'no_positive_integer' };
}

interface ListCommand<Row> extends Omit<ToolCommand, 'check' | 'run'> {
  readonly columns: Readonly<Record<string, (row: Row, call: Call) => ResultCell>>;
  /** The columns that are printed if the user requests none. Absent: all. */
  readonly shown?: readonly string[];
  readonly ask: (call: Call, done: (refusal: Refusal | null, rows: readonly Row[]) => void) => void;
  /** Absent: a table with tabs. */
  readonly print?: typeof table;
}

/** A command that prints a table. The arguments are the requested columns. */
export function defineListing<Row>(row: ListCommand<Row>): ToolCommand {
  const { columns, shown = Object.keys(columns), ask, print = table, ...command } = row;
  const printed = (call: Call, rows: readonly Row[]): CommandEnding => {
    const asked = call.arguments.length > 0 ? call.arguments : shown;
    const cells = rows.map((each) => asked.map((column) => columns[column]!(each, call)));
    return print(call, asked, cells);
  };
  return {
    ...command,
    columnNames: Object.keys(columns),
    check: ({ arguments: asked }) => {
      const unknown = asked.filter((column) => !Object.hasOwn(columns, column));
      return unknown.length === 0 ? null : { reason: 'unknown_columns', columns: unknown };
    },
    run: (call, finish) => ask(call, (refusal, rows) => finish(refusal ?? printed(call, rows))),
  };
}

/** A command that has no effect any more. */
export const doNothing: ToolCommand['run'] = (_call, finish) =>
  finish(succeedIdly('this version ignores the command'));
