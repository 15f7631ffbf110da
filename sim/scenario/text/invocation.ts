/** Finds the program in a pasted command line, behind a prompt, `sudo`, a path or `docker exec`. */
import { readContainerExec } from './container-exec.ts';
import { splitCommands, type SimpleCommand } from './shell-words.ts';
import { describeIgnored } from './option-table.ts';

export interface ProgramCall {
  /** Without its path. */
  readonly program: string;
  readonly words: readonly string[];
  /** The container that it runs in, if the line names one. */
  readonly host?: string;
  /** What the line asks for and the run leaves out. */
  readonly warnings: readonly string[];
}

/** Prompts and programs that run another one, and their options that take a value. */
const WRAPPERS = ['$', '%', 'sudo', 'env', 'time'];
const VALUED_OPTIONS = ['-u', '--user', '-g', '--group'];

export function findProgram(all: readonly string[]): ProgramCall {
  const [first = '', ...words] = all;
  const variable = /^([A-Z_][A-Z\d_]*)=/.exec(first)?.[1];
  if (variable !== undefined)
    return addWarnings(findProgram(words), [describeIgnored(`the variable ${variable}`)]);
  const program = first.startsWith('-') ? first : first.replace(/^.*\//, '').replace(/\.(?:bat|exe)$/, '');
  if (/^(?:ba)?sh$/.test(program) && /^-[a-z]*c$/.test(words[0] ?? '')) {
    const inner = readProgramCall(words[1] ?? '');
    if (!('error' in inner)) return inner;
  }
  if (WRAPPERS.includes(program) && words.length > 0) {
    let at = 0;
    while (words[at]?.startsWith('-')) at += VALUED_OPTIONS.includes(words[at]!) ? 2 : 1;
    return findProgram(words.slice(at));
  }
  const exec = readContainerExec(program, words);
  if (exec !== null)
    return addWarnings({ ...findProgram(exec.command), host: exec.container }, exec.warnings);
  return { program, words, warnings: [] };
}

/** Reads the text of a step, which runs one command. If it leaves out the program, `program` is its first word. */
export function readProgramCall(text: string): ProgramCall | { readonly error: string } {
  const split = splitCommands(text);
  if ('error' in split) return split;
  const { commands } = split;
  // A block of YAML may spread a command over several lines without backslashes.
  const last = commands.findIndex(({ operator }, at) => operator !== '\n' || beginsCommand(commands[at + 1]));
  const own = commands.slice(0, last + 1);
  const words = own.flatMap((command) => command.words);
  const operator = own.at(-1)?.operator;
  const warnings = [
    own.length < commands.length &&
      (operator === '|' || operator === '<'
        ? describeIgnored(`the part after "${operator}"`)
        : 'only the first command runs: give each of the others its own step'),
    own.some(({ hasExpansion }) => hasExpansion) && 'shell variables and substitutions are not expanded',
    words.some((word) => /^[‘’“”„]|[{:,][“”]/.test(word)) &&
      'a shell does not treat typographic quotes as quotes, so replace them with \' and "',
    words.some((word) => /^[–—]-?\w/.test(word)) &&
      'an option begins with a typographic dash, so replace it with - or --',
  ];
  return addWarnings(
    findProgram(words),
    warnings.filter((warning) => warning !== false),
  );
}

function beginsCommand(line: SimpleCommand | undefined): boolean {
  return (
    line === undefined || /^(?:kubectl|sleep|rabbitmq(?:ctl|-[a-z]+))$/.test(findProgram(line.words).program)
  );
}

function addWarnings(call: ProgramCall, warnings: readonly string[]): ProgramCall {
  return { ...call, warnings: [...warnings, ...call.warnings] };
}
