/** Reads a printed line of `rabbitmqadmin`, and refuses what that version of the tool would refuse. */
import { splitWords } from '../sim/scenario/text/shell-words.ts';

/** The required and the optional arguments of versions 1 and 2, from `bin/rabbitmqadmin` and `src/cli/mod.rs`. */
const USAGE: Readonly<Record<string, readonly [string, string]>> = {
  'declare exchange': [
    'name type | durable auto_delete internal arguments',
    'name | type durable auto-delete arguments',
  ],
  'declare queue': [
    'name | queue_type durable auto_delete node arguments',
    'name | type durable auto-delete arguments',
  ],
  'declare binding': [
    'source destination | destination_type routing_key arguments',
    'source destination-type destination routing-key | arguments',
  ],
  'delete exchange': ['name |', 'name |'],
  'delete binding': [
    'source destination_type destination | properties_key',
    'source destination-type destination routing-key | arguments',
  ],
};

export interface AdminCall {
  /** Such as `declare queue`. */
  readonly command: string;
  readonly vhost: string;
  /** With the names of version 1. */
  readonly fields: Readonly<Record<string, string>>;
}

export function readAdminLine(line: string, version: 1 | 2): AdminCall {
  const split = splitWords(line);
  if (!('words' in split)) throw new Error(`not a command: ${line}`);
  const words = split.words.slice(1);
  const vhost = words[0] === '--vhost' ? words.splice(0, 2)[1]! : '/';
  const command = words.splice(0, 2).join(' ');
  const given = new Map<string, string>();
  while (words.length > 0) {
    const [, key = '', value] =
      (version === 1 ? /^(\w+)=(.*)$/s : /^--([a-z-]+)(?:=(.*))?$/s).exec(words.shift()!) ?? [];
    given.set(key, value ?? words.shift()!);
  }
  const [required = [], optional = []] = USAGE[command]![version - 1]!.split('|').map(
    (keys) => keys.match(/\S+/g) ?? ([] as string[]),
  );
  const isValid =
    required.every((key) => given.has(key)) &&
    [...given.keys()].every((key) => [...required, ...optional].includes(key));
  if (!isValid) throw new Error(`rabbitmqadmin v${version} refuses: ${line}`);
  const rename = (key: string): string =>
    key === 'type' && command === 'declare queue' ? 'queue_type' : key.replaceAll('-', '_');
  return {
    command,
    vhost,
    fields: Object.fromEntries([...given].map(([key, value]) => [rename(key), value])),
  };
}
