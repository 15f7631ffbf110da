/** Finds the Node.js program in the command that starts an application. */
import { readFileSync } from 'node:fs';
import path from 'node:path';

export interface NodeProgram {
  /** The command `node`, as the user wrote it. */
  readonly node: string;
  /** Options of Node.js, such as `--env-file=.env`. */
  readonly options: readonly string[];
  /** The file of the program, and its arguments. */
  readonly words: readonly string[];
}

/** Options of Node.js whose value is the next word. */
const WITH_VALUE: ReadonlySet<string> = new Set([
  '-r',
  '--require',
  '--import',
  '--loader',
  '--experimental-loader',
  '--env-file',
  '-C',
  '--conditions',
  '--env-file-if-exists',
  '--title',
  '--icu-data-dir',
]);
/** Options with which Node.js does something else than to run a file. */
const OTHER_USE =
  /^(?:-[cehipv]+|--(?:check|eval|help|interactive|print|version|test|run|watch.*|inspect.*|prof.*))$/;

/** Null if the command is no Node.js program, or if only a shell can tell. */
export function parseNodeProgram([command = '', ...words]: readonly string[]): NodeProgram | null {
  const name = path.basename(command).replace(/\.exe$/i, '');
  if (['npm', 'pnpm', 'yarn'].includes(name)) return readNpmScript(words);
  if (name !== 'node') return null;
  let at = 0;
  for (; words[at]?.startsWith('-') === true; at += 1) {
    if (OTHER_USE.test(words[at]!.split('=')[0]!)) return null;
    if (WITH_VALUE.has(words[at]!)) at += 1;
  }
  return at < words.length ? { node: command, options: words.slice(0, at), words: words.slice(at) } : null;
}

/** Reads `npm start` and `npm run NAME` in package.json, if the script is nothing but a call of node. */
function readNpmScript(words: readonly string[]): NodeProgram | null {
  const [name, ...more] = words[0] === 'run' ? words.slice(1) : words;
  if (name === undefined || more.length > 0) return null;
  let scripts: Readonly<Record<string, unknown>> | undefined;
  try {
    ({ scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts?: Record<string, unknown> });
  } catch {
    return null;
  }
  const script = scripts?.[name];
  // Everything but plain words belongs to the shell.
  if (typeof script !== 'string' || !/^node [\w\s./=:@-]+$/.test(script)) return null;
  return scripts?.[`pre${name}`] === undefined ? parseNodeProgram(script.trim().split(/\s+/)) : null;
}
