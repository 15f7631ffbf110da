/** Formats command lines for a real cluster, with placeholders for what only its operator knows. */
import { lacks } from '../../catalog/versions/old-releases/additions.ts';
import { CLI_SYNTAX } from '../../catalog/versions/old-releases/cli-syntax.ts';
import { toFirstRelease } from '../../catalog/versions/old-releases/releases.ts';
import type { FieldValue } from '../../scenario/model.ts';
import { toFullNodeName, toWord } from '../../scenario/settings/shell-commands.ts';
import { quoteShellWord } from '../../scenario/text/shell-words.ts';
import type { EndState } from './end-state.ts';

// Unicode reserves these characters for internal use.
export const LOGIN = '\uFDD0@';
export const QUEUE = '\uFDD1';
const POD_DOMAIN = '\uFDD2';
const PLACEHOLDER = /([\uFDD0-\uFDD2])/g;

/** With `:?`, a shell abandons the line if the variable is not set. */
const EXPANSIONS: ReadonlyMap<string, string> = new Map([
  [LOGIN.charAt(0), '"${LOGIN:?}"'],
  [QUEUE, '"$QUEUE"'],
  [POD_DOMAIN, '."${POD_DOMAIN:?}"'],
]);

export function formatPrintedLine(...words: readonly FieldValue[]): string {
  const expand = (part: string): string => EXPANSIONS.get(part) ?? (part && quoteShellWord(part));
  return words.map((word) => toWord(word).split(PLACEHOLDER).map(expand).join('') || "''").join(' ');
}

export function formatSimulatedLine(...words: readonly FieldValue[]): string {
  return words
    .map((word) => quoteShellWord(toWord(word).replaceAll(LOGIN, '').replaceAll(PLACEHOLDER, '')))
    .join(' ');
}

/** Adds a placeholder to a pod's name. It only resolves with its Service and namespace, which a scenario lacks. */
export function nameHost({ scenario }: EndState, node: string): string {
  return scenario.statefulSet === undefined ? node : node + POD_DOMAIN;
}

export function nameNode(state: EndState, node: string): string {
  return toFullNodeName(nameHost(state, node));
}

export function hasSyntax({ result: { release = '' } }: EndState, syntax: keyof typeof CLI_SYNTAX): boolean {
  return !lacks(toFirstRelease(release), CLI_SYNTAX[syntax]);
}

/** The arguments of `list_queues` for the queues of one node. Without `--local`, the column `pid` names the node. */
export function selectLocalQueues(state: EndState): readonly string[] {
  const columns = ['name', ...(hasSyntax(state, 'queueType') ? ['type'] : []), 'messages'];
  return hasSyntax(state, 'localQueues') ? ['--local', ...columns] : [...columns, 'pid'];
}

/** Lists the queues of all virtual hosts. Without `</dev/null`, the inner tool would swallow the loop's input. */
export function formatQueueListing(state: EndState): string {
  const vhosts = `rabbitmqctl -q list_vhosts${hasSyntax(state, 'tableHeaders') ? ' --no-table-headers' : ''}`;
  const queues = `rabbitmqctl -q list_queues -p "$VHOST" ${selectLocalQueues(state).join(' ')} </dev/null`;
  return `${vhosts} | while read -r VHOST; do echo "$VHOST:"; ${queues}; done`;
}
