/**
 * Quotes the arguments of commands that users paste on their own computer, where the shell may be sh or cmd.exe.
 * Commands for a broker's host, and those that a scenario runs, use `quoteShellWord`.
 */
import { quoteShellWord } from './shell-words.ts';

/** A browser has none. */
declare const process: { readonly platform: string; readonly env: { readonly MSYSTEM?: string } };

/** Within double quotes, sh expands these or drops a backslash, and an interactive shell expands `!`. */
const SPECIAL_TO_SH = /[$`!]|\\(?![^\\"])/;
const SPECIAL_TO_CMD = /[&|<>^]/;

/** Returns a form that both shells read alike. If there is none, `shell` decides. */
export function quoteArgument(word: string, shell: 'sh' | 'cmd' = findLocalShell()): string {
  if (quoteShellWord(word) === word) return word;
  // cmd.exe knows no escapes, so it takes what stands between two escaped quotes for unquoted.
  const parts = word.split('"');
  const suitsCmd =
    parts.length % 2 === 1 && parts.every((part, at) => at % 2 === 0 || !SPECIAL_TO_CMD.test(part));
  if (suitsCmd && !SPECIAL_TO_SH.test(word)) return `"${parts.join('\\"')}"`;
  return shell === 'sh' ? quoteShellWord(word) : `"${word.replaceAll(/\\+(?="|$)|"/g, '$&$&')}"`;
}

function findLocalShell(): 'sh' | 'cmd' {
  const isWindows = typeof process !== 'undefined' && process.platform === 'win32';
  // Git Bash sets this variable.
  return isWindows && process.env.MSYSTEM === undefined ? 'cmd' : 'sh';
}
