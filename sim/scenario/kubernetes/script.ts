/**
 * Reads the command of a probe or hook: command lines, joined as in a shell by `&&`, `||`, `;` and line ends. Of loops,
 * those are read that wait until a command passes.
 */
import type { ScriptCommand } from '../../kubernetes/script-command.ts';
import { splitWords } from '../text/shell-words.ts';
import { parseShellSeconds } from '../../kubernetes/shell-seconds.ts';

const shells = /^(?:\/(?:usr\/)?bin\/)?(?:ba|da|a)?sh$/;
const between = /\s*(&&|\|\||;|\n)\s*/;
const joints: Readonly<Record<string, ScriptCommand['when']>> = { '&&': 'passed', '||': 'failed' };

/** A loop such as `until rabbitmqctl status; do sleep 1; done`. */
const waiting = /\b(?:until|while\s+!)\s+([^;\n]+?)\s*[;\n]\s*do\b([\s\S]*?)\bdone\b/;

/** Reads `command` of a probe or hook: a list of words as in a manifest, or the text of a script. */
export function readScript(command: string | readonly string[]): readonly ScriptCommand[] {
  if (typeof command === 'string') return readText(command);
  const [program = ''] = command;
  const script = command.findIndex((word) => /^-[a-z]*c$/.test(word));
  if (shells.test(program) && script > 0) return readText(command[script + 1] ?? '');
  return command.length === 0 ? [] : [{ words: command, when: 'always' }];
}

function readText(text: string): readonly ScriptCommand[] {
  const loop = waiting.exec(text);
  if (loop === null) return readLines(text);
  const [all, condition = '', body = ''] = loop;
  const pause = /\bsleep\s+(\S+)/.exec(body)?.[1] ?? '';
  return [
    ...readLines(text.slice(0, loop.index)),
    ...readLines(condition).map((each) => ({ ...each, repeatsAfterSeconds: parseShellSeconds(pause) })),
    ...readText(text.slice(loop.index + all.length)),
  ];
}

function readLines(text: string): readonly ScriptCommand[] {
  const parts = text.trim().split(between);
  return parts.flatMap((part, index): readonly ScriptCommand[] => {
    if (index % 2 === 1 || part === '') return [];
    const split = splitWords(part);
    const words = extractOwnWords('error' in split ? part.split(/\s+/) : split.words);
    return words.length === 0 ? [] : [{ words, when: joints[parts[index - 1] ?? ''] ?? 'always' }];
  });
}

/** A file for the output, such as `>/dev/null` and `2>&1`. */
const redirection = /^[\d&]?>>?/;

/** The words of the command itself, without a leading `timeout 5` or output redirection. */
function extractOwnWords(words: readonly string[]): readonly string[] {
  const pipe = words.indexOf('|');
  const own = pipe < 0 ? words : words.slice(0, pipe);
  const start = /^(?:.*\/)?timeout$/.test(own[0] ?? '') ? own.findIndex((word) => /^\d/.test(word)) + 1 : 0;
  return own.slice(start).filter((word, at, all) => {
    const isTarget = /^[\d&]?>>?$/.test(all[at - 1] ?? '');
    return !isTarget && !redirection.test(word);
  });
}
