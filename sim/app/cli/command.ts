/** The shape of a command. `commands.ts` lists them. */
import type { Options } from 'yargs';
import type { Simulate } from '../../runner/engine-types.ts';
import type { Workers } from '../../runner/worker.ts';
import type { Terminal } from './terminal.ts';

export interface ParsedArguments {
  readonly operands: readonly string[];
  /** Option values by name: a string, true, or a list of strings. Options that were not given are absent. */
  readonly options: { readonly [option: string]: unknown };
  /** The program after `--` with its arguments, for commands that run one. */
  readonly program?: readonly string[];
}

export interface CommandContext {
  readonly terminal: Terminal;
  /** The engine is loaded on demand, to keep `--help` fast. */
  readonly loadEngine: () => Promise<Simulate>;
  readonly workers: Workers | null;
  readonly debug: boolean;
  /** Cancels the command, whose features then reject with its reason. */
  readonly signal?: AbortSignal;
}

/** Returns an exit code. Throws UsageError, OutputError and ScenarioError; any other error is a bug. */
export type Perform = (given: ParsedArguments, context: CommandContext) => number | Promise<number>;

/** The section of `watership --help --all` that describes a command. Without `--all`, only `simulate` is described. */
export type CommandGroup = 'simulate' | 'diagnose' | 'plan' | 'applications' | 'more' | 'alias';

/** What each exit code means, for `--help` and the reference. Codes 2 and 3 have default meanings. */
export interface ExitCodes {
  readonly 0: string;
  readonly 1?: string;
  readonly 2?: string;
  readonly other?: string;
}

export interface CommandOption extends Options {
  /**
   * Set if the value is a path. An `input` has to exist, and may have wildcards. Any `other` only gets forward slashes:
   * a file to write, or a value that may also be a name.
   */
  readonly path?: 'input' | 'other';
}

export interface Command {
  readonly name: string;
  readonly group: CommandGroup;
  /** Usage without `watership`: `run FILE...`. */
  readonly usage: string;
  /** One line for `watership --help`. */
  readonly summary: string;
  readonly epilogue?: string;
  readonly exitCodes: ExitCodes;
  readonly options: { readonly [option: string]: CommandOption };
  /** Minimum and maximum number of operands, and their name in errors. */
  readonly operands: {
    readonly least: number;
    readonly most: number;
    readonly name: string;
    readonly arePaths: boolean;
  };
  /** Words after `--` are a program to run, not more operands. */
  readonly takesProgram?: true;
  readonly load: () => Promise<Perform>;
}
