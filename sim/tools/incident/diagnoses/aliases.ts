/** The names under which diagnoses show what the logs name. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { NewNames } from '../rename/rename.ts';
import type { LogSubjectKind } from './signature.ts';

export interface Aliases {
  readonly node: (name: string) => string;
  readonly subject: (kind: LogSubjectKind, value: string, vhost: string) => string;
  readonly logFile: (file: string) => string;
  readonly shape: (shape: string) => string;
}

export const realNames: Aliases = {
  node: (name) => name,
  subject: (_, value) => value,
  logFile: (file) => file,
  shape: (shape) => shape,
};

const impersonal: ReadonlySet<LogSubjectKind> = new Set([
  'port',
  'setting',
  'amount',
  'timeout_ms',
  'duration_ms',
  'free_bytes',
  'used_bytes',
  'limit_bytes',
  'function',
  'module',
  'plugin',
  'group',
  'reason',
]);

/** For `--rename`. Whatever the timeline names keeps the alias that it has there. */
export function createAliases(names: NewNames): Aliases {
  const known = new Map<string, Map<string, string>>();
  const numbered = (prefix: string, value: string): string => {
    const aliases = getOrInsert(known, prefix, () => new Map());
    return getOrInsert(aliases, value, () => `${prefix}${aliases.size + 1}`);
  };
  const node = (name: string): string =>
    names.node(name) === 'other' ? numbered('rabbit@other', name) : names.node(name);
  return {
    node,
    subject: (kind, value, vhost) => {
      // The table of a plugin can be named after a node or a queue.
      if (kind === 'setting' && /[@/]|^cache_(?:queue|exchange)_/.test(value))
        return numbered('table', value);
      if (kind === 'error') return 'left out by --rename';
      if (impersonal.has(kind)) return value;
      if (kind === 'peer') return node(value);
      if (kind === 'queue') return names.queue(vhost, value) ?? numbered('other-queue', value);
      if (kind === 'vhost')
        return names.vhost(value) === 'vhost' ? numbered('other-vhost', value) : names.vhost(value);
      return numbered(kind, value);
    },
    logFile: (file) => numbered('log', file),
    // An unquoted word of an unknown message can be a name.
    shape: (shape) => numbered('Message ', shape),
  };
}
