/**
 * The results of commands, and the formats in which the tools print them (`--formatter`). Each command makes its own
 * plain text; JSON and CSV for scripts, and drawn tables, are made here. Left out: `erlang`, and colours.
 */
import type { ToolArguments } from './command-line-words.ts';

/** Exit codes of the tools, from BSD's sysexits. */
export const EXIT_USAGE = 64;
export const EXIT_DATA = 65;
export const EXIT_NO_USER = 67;
export const EXIT_UNAVAILABLE = 69;
export const EXIT_SOFTWARE = 70;
export const EXIT_TEMPORARY = 75;

/** A cell of a table. */
export type ResultCell = string | number | boolean;

/** A list as the result of a command. All rows have the same columns. */
export interface ResultTable {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly ResultCell[])[];
}

export interface CommandResult {
  readonly exit: number;
  readonly output: string;
  /** The result as a list, for formatters that print lists. */
  readonly rows?: ResultTable;
  /** The result in the JSON format, in place of `output`. */
  readonly value?: { readonly [key: string]: unknown };
  /** True: the command line itself is wrong. The tool then also prints the arguments and the usage of the command. */
  readonly isMisuse?: true;
  /** Why a command that reports success has changed nothing. */
  readonly idleReason?: string;
  /** The output of a failed command, without its banner and usage. */
  readonly error?: string;
}

/** RabbitMQ's full name of a node. */
export function toFullName(node: string): string {
  return node.includes('@') ? node : `rabbit@${node}`;
}

/** The short name of a node. `node` can be a short or a full name. */
export function toShortName(node: string): string {
  return node.startsWith('rabbit@') ? node.slice('rabbit@'.length) : node;
}

export function success(output: string, value?: CommandResult['value']): CommandResult {
  return { exit: 0, output, value };
}

export function succeedIdly(idleReason: string, output = ''): CommandResult {
  return { ...success(output), idleReason };
}

export function failure(text: string, exit = EXIT_UNAVAILABLE): CommandResult {
  return { exit, output: `Error:\n${text}` };
}

/** The command line is wrong. */
export function misuse(text: string): CommandResult {
  return { exit: EXIT_USAGE, output: `Error: ${text}`, isMisuse: true };
}

/** The arguments of the command line are wrong. */
export function badArguments(text: string, exit = EXIT_USAGE): CommandResult {
  return { exit, output: `Error (argument validation): ${text}`, isMisuse: true };
}

/** The result of a check that passed. `--silent` suppresses the text. `message`: a further text in the JSON output. */
export function passed({ flags }: ToolArguments, text: string, message?: string): CommandResult {
  return success(flags.has('silent') ? '' : text, { result: 'ok', message });
}

/** The result of a check that failed. `lines` say why. */
export function failed({ flags }: ToolArguments, lines: readonly string[], value: object): CommandResult {
  const output = flags.has('silent') ? '' : lines.join('\n');
  return { exit: EXIT_UNAVAILABLE, output, value: { result: 'error', ...value } };
}

/** A table with tabs between its cells. */
export function table(
  { flags }: ToolArguments,
  columns: ResultTable['columns'],
  rows: ResultTable['rows'],
): CommandResult {
  // The tool prints the header with the first row, so an empty list has none.
  const hasHeader = rows.length > 0 && !flags.has('no-table-headers') && !flags.has('silent');
  const lines = [...(hasHeader ? [columns] : []), ...rows].map((row) => row.join('\t'));
  return { exit: 0, output: lines.join('\n'), rows: { columns, rows } };
}

/** A table with lines around its cells. */
export function drawn(columns: ResultTable['columns'], rows: ResultTable['rows']): CommandResult {
  return { exit: 0, output: drawTable({ columns, rows }), rows: { columns, rows } };
}

/** The supported values of `--formatter`. */
export const FORMATTERS: readonly string[] = ['table', 'pretty_table', 'json', 'csv', 'string'];

/** Prints a result in the selected format. `node` is a full name. */
export function formatResult(result: CommandResult, formatter: string | undefined, node: string): string {
  const { rows, value, output, exit } = result;
  if (rows !== undefined) {
    if (formatter === 'json') return formatJsonRows(rows);
    if (formatter === 'csv') return formatCsvRows(rows);
    return formatter === 'pretty_table' ? drawTable(rows) : output;
  }
  if (formatter !== 'json') return output;
  if (value !== undefined) return JSON.stringify(sortKeys(value));
  if (exit !== 0) return output;
  return JSON.stringify(output === '' ? { result: 'ok', node } : { message: output });
}

/** Sorts the keys of all maps, because the tools print them in alphabetical order. */
function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([key, inner]) => [key, sortKeys(inner)]));
}

function formatJsonRows({ columns, rows }: ResultTable): string {
  const objects = rows.map((cells) =>
    JSON.stringify(Object.fromEntries(columns.map((column, index) => [column, cells[index]!]))),
  );
  return ['[', ...objects.map((object, index) => (index === 0 ? object : `,${object}`)), ']'].join('\n');
}

function formatCsvRows({ columns, rows }: ResultTable): string {
  if (rows.length === 0) return '';
  const quoted = (cell: ResultCell): string => `"${String(cell).replaceAll('"', '""')}"`;
  return [columns, ...rows].map((cells) => cells.map(quoted).join(',')).join('\n');
}

function drawTable({ columns, rows }: ResultTable): string {
  if (rows.length === 0) return '';
  const texts = [columns, ...rows].map((cells) => cells.map(String));
  const widths = columns.map((_, index) => Math.max(...texts.map((cells) => cells[index]!.length)));
  const line = (left: string, middle: string, right: string): string =>
    left + widths.map((width) => '─'.repeat(width + 2)).join(middle) + right;
  const row = (cells: readonly string[]): string =>
    `│ ${cells.map((cell, index) => cell.padEnd(widths[index]!)).join(' │ ')} │`;
  const between = line('├', '┼', '┤');
  return [line('┌', '┬', '┐'), texts.map(row).join(`\n${between}\n`), line('└', '┴', '┘')].join('\n');
}
