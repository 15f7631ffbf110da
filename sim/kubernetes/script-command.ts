/** A command in the script of a probe or hook, and what it asks of its container. */
import { CLI_COMMANDS, type CliTool } from '../catalog/versions/cli-commands.ts';
import { parseShellSeconds } from './shell-seconds.ts';

export interface ScriptCommand {
  /** Words of the command line. `words[0]` is the program. */
  readonly words: readonly string[];
  /** Result of the command before, with which this command runs. */
  readonly when: 'always' | 'passed' | 'failed';
  /** Retries the command at this interval until it succeeds. If absent, the command runs once. */
  readonly repeatsAfterSeconds?: number;
}

/** Scripts of images that check their node, such as `healthcheck.sh`. */
export const healthScript = /(?:api|health)-?check/;

export type ScriptAction =
  | { readonly kind: 'tool'; readonly tool: CliTool; readonly words: readonly string[] }
  | { readonly kind: 'httpGet'; readonly path: string; readonly port: number }
  | { readonly kind: 'tcpSocket'; readonly port: number }
  /** A program that does not look at the node. */
  | { readonly kind: 'shell'; readonly exit: number; readonly seconds: number }
  /** `health_script` counts as `check_running`, and `unknown` succeeds at once. */
  | { readonly kind: 'health_script' | 'unknown'; readonly program: string };

/** Programs that run the rest of their command line. */
const WRAPPERS = new Set(['exec', 'env', 'sudo', 'gosu', 'su-exec']);
const MANAGEMENT_PORT = 15_672;
const WEB_ADDRESS = /https?:\/\/[^\s"')]+/;
const BROKER_PORT = /\b(?:5672|5671|15672|4369|25672)\b/;

const removeFolder = (path: string): string => path.replace(/^.*\//, '');
const isTool = (program: string): program is CliTool => Object.hasOwn(CLI_COMMANDS, program);

/** Classifies one command of a script. Runs and predictions both use this, so that they agree. */
export function readAction(words: readonly string[]): ScriptAction {
  const [path = '', ...rest] = words;
  const program = removeFolder(path);
  if (isTool(program)) return { kind: 'tool', tool: program, words: rest };
  const wrapped = WRAPPERS.has(program) ? rest.findIndex((word) => isTool(removeFolder(word))) : -1;
  if (wrapped !== -1) return readAction(rest.slice(wrapped));
  if (program === 'sleep') return { kind: 'shell', exit: 0, seconds: parseShellSeconds(rest.join(' ')) };
  if (['true', 'false', 'echo', 'exit'].includes(program))
    return { kind: 'shell', exit: program === 'false' ? 1 : 0, seconds: 0 };
  const text = words.join(' ');
  const address = WEB_ADDRESS.exec(text)?.[0];
  if (address !== undefined || program === 'curl' || program === 'wget')
    return readRequest(address ?? rest.findLast((word) => /^[^\s/-][^\s/]*:\d+(?:\/|$)/.test(word)) ?? '');
  if (healthScript.test(text)) return { kind: 'health_script', program };
  const port = BROKER_PORT.exec(text)?.[0];
  return port === undefined ? { kind: 'unknown', program } : { kind: 'tcpSocket', port: Number(port) };
}

function readRequest(address: string): ScriptAction {
  const [, host = '', path = '/'] = /^(?:https?:\/\/)?(?:.*@)?([^/]*)(\/.*)?$/.exec(address) ?? [];
  return { kind: 'httpGet', path, port: Number(/:(\d+)$/.exec(host)?.[1] ?? MANAGEMENT_PORT) };
}
