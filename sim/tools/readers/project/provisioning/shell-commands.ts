/** Splits the commands of a script into words. Nothing is expanded or run. */

export interface ShellCommand {
  readonly offset: number;
  /** The words after the match, without quotes. Every kind of substitution is written as `${NAME}`. */
  readonly words: readonly string[];
}

/** `start` must be global. A command ends at the end of its line, unless that is continued, or at an operator. */
export function parseCommands(text: string, start: RegExp): readonly ShellCommand[] {
  return [...text.matchAll(start)].map(({ index, 0: found }) => {
    const line = /^(?:[\\`^] *\r?\n|[^\n])*/.exec(text.slice(index + found.length))![0];
    const tokens =
      line
        .replaceAll(/[\\`^] *\r?\n/g, ' ')
        .replaceAll(/\$\((?:shell )?pwd\)|`pwd`|\$\((?:PWD|CURDIR)\)|\$PWD\b/g, '${PWD}')
        .replaceAll(/\$\([^)]*\)|`[^`]*`|\{\{.*?\}\}|%\w+%|\$[\d@*]/g, '${UNKNOWN}')
        .match(/(?:"[^"]*"|'[^']*'|\$\{[^}]*\}|[^\s"';&|<>])+|\S/g) ?? [];
    const end = tokens.findIndex(
      (token) => /^(?:[;&|<>"'}]$|#)/.test(token) || (/^[12]$/.test(token) && line.includes(` ${token}>`)),
    );
    const words = tokens.slice(0, end < 0 ? undefined : end);
    return { offset: index, words: words.map((word) => word.replaceAll(/"([^"]*)"|'([^']*)'/g, '$1$2')) };
  });
}

export interface Arguments {
  readonly options: readonly (readonly [name: string, value: string])[];
  readonly operands: readonly string[];
}

/** Options end at the first operand. Those that match `flag` take no value. */
export function parseArguments(words: readonly string[], flag: RegExp): Arguments {
  const options: [string, string][] = [];
  let at = 0;
  for (; words[at]?.startsWith('-') === true; at++) {
    const [, name = '', value] = /^(--[^=]*|-[pev](?=.)|.*)=?(.+)?$/s.exec(words[at]!) ?? [];
    options.push([name, value ?? (flag.test(name) ? '' : (words[++at] ?? ''))]);
  }
  return { options, operands: words.slice(at) };
}
