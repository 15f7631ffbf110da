/**
 * Reduces the command of a probe or hook to the words that the model reads. The others often are credentials:
 * `curl --user`, `--erlang-cookie`, `rabbitmqadmin -p`.
 */
import {
  isSimulatedTool,
  listCliCommands,
  moveCommandFirst,
  simulatedCommands,
} from '../../scenario/commands.ts';
import type { Data } from '../../scenario/text/document.ts';
import { healthScript } from '../../kubernetes/script-command.ts';
import { readScript } from '../../scenario/kubernetes/script.ts';
import { formatScript } from './written-probe.ts';

/** Placeholder for a redacted argument, so that the command keeps its number of arguments. */
const ARGUMENT = '_';
/** Placeholder for a program that is not modelled. */
const OTHER_PROGRAM = 'other-command';

const shell = /^(?:\/(?:usr\/)?bin\/)?(?:ba|da|a)?sh$/;

/** Returns `command` in the form in which it was written: a text, a shell with its script, or a list of words. */
export function redactCommand(command: Data): Data {
  if (typeof command !== 'string' && !Array.isArray(command)) return OTHER_PROGRAM;
  const written = typeof command === 'string' ? command : command.map(String);
  const script = readScript(written).map((each) => ({ ...each, words: redactWords(each.words) }));
  if (typeof written === 'string') return formatScript(script);
  const [program = ''] = written;
  const hasScript = shell.test(program) && written.some((word) => /^-[a-z]*c$/.test(word));
  return hasScript ? [program, '-c', formatScript(script)] : (script[0]?.words ?? []);
}

const page =
  /\/(?:api\/(?:health\/checks\/[a-z-]+(?:\/\d{1,5}\b)?|healthchecks\/node|aliveness-test|overview)|metrics)\b/;

/** The known page in a path or URL, without its query. The model treats all other pages alike. */
export function redactPath(path: string): string {
  return page.exec(path)?.[0] ?? '/';
}

function redactWords([path = '', ...rest]: readonly string[]): readonly string[] {
  const program = path.replace(/^.*\//, '');
  if (program === 'sleep') return [program, ...rest.filter((word) => /^[\d.]+(?:ms|[smhd])?$/.test(word))];
  if (program === 'exit')
    return [program, ...rest.slice(0, 1).map((word) => (/^\d{1,3}$/.test(word) ? word : ARGUMENT))];
  if (program === 'curl' || program === 'wget') return [program, ...findUrl(rest)];
  if (isReadTool(program)) return [program, ...redactToolWords(rest)];
  const isNamed = /^(?:true|false|echo|nc|test|exec|if|then|else|fi|rabbitmq[a-z-]*|[a-z][a-z_-]*\.sh)$/.test(
    program,
  );
  const unnamed = healthScript.test(program) ? 'healthcheck' : OTHER_PROGRAM;
  return [isNamed ? program : unnamed, ...extractClues(rest)];
}

/** The arguments of `rabbitmq-plugins` are not kept, because a container's commands do not change the plugins. */
function isReadTool(program: string): boolean {
  return isSimulatedTool(program) && program !== 'rabbitmq-plugins';
}

function findUrl(words: readonly string[]): readonly string[] {
  const url =
    words.find((word) => page.test(word)) ??
    words.find((word) => /^(?:https?:\/\/|(?:localhost|127\.0\.0\.1):)/.test(word)) ??
    words.find(
      (word, at) =>
        /^[\w.$-]+:\d{2,5}(?:\/|$)/.test(word) && !/^(?:-[a-zA-Z]*u|--.*user)$/.test(words[at - 1] ?? ''),
    );
  if (url === undefined) return [];
  const address = url.replace(/^https?:\/\//, '').replace(/^.*@/, '');
  const port = /^[^/]*:(\d{2,5})(?:\/|$)/.exec(address)?.[1] ?? '15672';
  return [`http://localhost:${port}${redactPath(url)}`];
}

const commandNames: ReadonlySet<string> = new Set(
  Object.keys(simulatedCommands).filter(isReadTool).flatMap(listCliCommands),
);

const keyword = /^(?:all|even|quorum|classic|stream|amqps?|mqtt|stomp|http|rabbit@[\w.-]+|rabbit)$/;
const sizeCheck = 'reached_target_cluster_size';

/** The arguments of `rabbitmqctl` and its siblings. */
function redactToolWords(written: readonly string[]): readonly string[] {
  const words = written.filter(
    (word, at) => !word.startsWith('--erlang-cookie') && written[at - 1] !== '--erlang-cookie',
  );
  const [name = ''] = moveCommandFirst('rabbitmqctl', words);
  const takesNumbers = /^(?:check|await)_/.test(name);
  const allowed = (word: string, before: string): string => {
    if (word.includes(sizeCheck) && name === 'eval') return `rabbit_nodes:${sizeCheck}().`;
    const isNumber = /^\d{1,9}$/.test(word) && (takesNumbers || /^(?:-t|--timeout)$/.test(before));
    return isNumber || keyword.test(word) || (word === name && commandNames.has(name)) ? word : ARGUMENT;
  };
  return words.map((word, at) => {
    const [, option, value] = /^(-[a-z]|--[a-z][a-z_-]*)(?:=([^]*))?$/.exec(word) ?? [];
    if (option === undefined) return allowed(word, words[at - 1] ?? '');
    return value === undefined ? option : `${option}=${allowed(value, option)}`;
  });
}

/** Words by which `check` judges a command that it cannot run, such as `gosu rabbitmq rabbitmqctl status`. */
function extractClues(written: readonly string[]): readonly string[] {
  const words = written.flatMap((word) => word.split(/\s+/));
  return words.flatMap((word, at) => {
    const isTimeout = (one = '', next = ''): boolean =>
      /^(?:-t|--timeout)[ =]\d{1,9}\b/.test(`${one} ${next}`);
    if (/^(?:-t|--timeout(?:=\d+)?)$/.test(word) && isTimeout(word, words[at + 1])) return [word];
    if (/^\d+$/.test(word) && /^(?:-t|--timeout)$/.test(words[at - 1] ?? '')) return [word];
    if (/https?:/.test(word) || page.test(word)) return findUrl([word]);
    if (healthScript.test(word)) return ['healthcheck'];
    const isName = (name: string): boolean =>
      isReadTool(name) ||
      (name.includes('_') && commandNames.has(name)) ||
      /^(?:5672|5671|15672)$/.test(name);
    return word.split(/[^\w-]+/).filter(isName);
  });
}
