/** The commands that give a running cluster the new value of a setting. */
import { quoteShellWord } from '../text/shell-words.ts';
import { type Data, toList } from '../text/document.ts';
import { type SettingContext, type SettingEntry, UNSET } from './setting.ts';

const UNLIMITED = -1;

/** A word that is no string is written as JSON. */
export function formatShellCommand(...words: readonly Data[]): string {
  return words.map((word) => quoteShellWord(toWord(word))).join(' ');
}

export function toWord(data: Data): string {
  return typeof data === 'string' ? data : JSON.stringify(data);
}

export function selectVhost(vhost: Data = '/'): readonly Data[] {
  return vhost === '/' ? [] : ['-p', vhost];
}

export function toFullNodeName(node: Data): string {
  return toWord(node).includes('@') ? toWord(node) : `rabbit@${toWord(node)}`;
}

export function writeNewMembers(nodes: Data, { value, entry: { name = '', vhost } }: SettingContext): string {
  return toList(nodes)
    .filter((node) => !toList(value).includes(node))
    .map((node) =>
      formatShellCommand('rabbitmq-queues', 'add_member', ...selectVhost(vhost), name, toFullNodeName(node)),
    )
    .join('\n');
}

export function writeNodeType(type: Data, _: SettingContext, { entryName }: SettingEntry): string {
  const change = formatShellCommand('rabbitmqctl', 'change_cluster_node_type', type);
  return `rabbitmqctl stop_app && ${change} && rabbitmqctl start_app # on ${entryName}`;
}

/** Repeats the other limits, because those of a virtual host are replaced as a whole. */
export function writeLimits(
  value: Data,
  { key, siblings }: SettingContext,
  { path, entryName }: SettingEntry,
): string {
  const scope = path.startsWith('users.') ? 'user' : 'vhost';
  const limits = { ...siblings, [key]: value === UNSET ? UNLIMITED : value };
  const target = scope === 'user' ? [entryName] : selectVhost(entryName);
  return formatShellCommand('rabbitmqctl', `set_${scope}_limits`, ...target, limits);
}
