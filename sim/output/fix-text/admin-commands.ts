/** Writes commands of `rabbitmqadmin`, whose two major versions spell their arguments differently. */
import { DEFAULT_VERSION, getVersion } from '../../catalog/versions/versions.ts';
import type { FieldTable } from '../../scenario/model.ts';
import { formatShellCommand, toWord } from '../../scenario/settings/shell-commands.ts';

/** The fields of `row` have the names of version 1. Its `vhost` becomes an option, and its `cluster` is left out. */
export function formatAdminCommand(
  verb: 'declare' | 'delete',
  what: 'exchange' | 'queue' | 'binding',
  { vhost = '/', cluster: _cluster, ...fields }: FieldTable,
  rabbitmq: string = DEFAULT_VERSION,
): string {
  const words = Object.entries(fields).flatMap(([key, data]) => {
    const value = toWord(data);
    if (getVersion(rabbitmq).rabbitmqadmin === 1) return `${key}=${value}`;
    const option = key === 'queue_type' ? '--type' : `--${key.replaceAll('_', '-')}`;
    // As a word of its own, such a value would be read as another option.
    return value.startsWith('-') ? `${option}=${value}` : [option, value];
  });
  return formatShellCommand(
    'rabbitmqadmin',
    ...(vhost === '/' ? [] : ['--vhost', vhost]),
    verb,
    what,
    ...words,
  );
}
