/**
 * Changes of a scenario as lines for the real cluster, each for the place where a person types it: a configuration
 * file, a policy, the arguments of a queue, a shell, or the code of clients.
 */
import type { FieldTable, FieldValue } from '../../scenario/model.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { formatShellCommand, selectVhost } from '../../scenario/settings/shell-commands.ts';
import { toMap } from '../../scenario/text/document.ts';
import type { AdviceLine } from '../../analysis/result/answer.ts';
import { formatFlowValue } from '../../scenario/text/flow-text.ts';
import { formatAdminCommand } from './admin-commands.ts';

/** Changes in the code of clients, by the key of their workload. Each gets the value as it is written. */
const ofClients: Readonly<Record<string, (value: string) => string>> = {
  via: () => 'list every node as a connection endpoint',
  republish_unconfirmed: () => 'republish unconfirmed messages',
  republish_nacked: () => 'republish nacked messages',
  buffer: (size) =>
    size === 'outbox'
      ? 'keep each message in an outbox until it is confirmed'
      : `buffer up to ${size} messages`,
  confirms: () => 'use publisher confirms',
  confirm_timeout: (time) => `time out confirms after ${toSeconds(time)} s`,
  persistent: () => 'publish persistent messages',
  mandatory: () => 'publish with the mandatory flag',
  ack: () => 'use manual acknowledgements',
  prefetch: (count) => `use a prefetch of ${count}`,
  resubscribe: () => 'resubscribe when the broker cancels the consumer',
  reopen_channels: () => 'open a new channel when the broker closes one',
  reconnect: () => 'reconnect automatically',
  connection_timeout: (time) => `time out connection attempts after ${toSeconds(time)} s`,
  heartbeat: (time) => `use a heartbeat timeout of ${toSeconds(time)} s`,
  watchdog: (time) => `reconnect to the next node after waiting ${toSeconds(time)} s`,
  dedupe: (how) => `deduplicate by message ID${how === 'shared' ? ' in a shared store' : ''}`,
  track_offset: () => 'track the stream offset',
  requeue: () => 'reject without requeueing',
};

/** A key of a workload, such as `via` in `workloads.shop.publish.via`, and what follows the key. */
const CLIENT_KEY = /^workloads\..+?\.(?:publish|consume|service|get|rpc)\.(\w+)(?:\.(.+))?$/;

/** The lines for these changes, without repeats. */
export function buildAdviceLines(
  changes: readonly { readonly path: string; readonly value: FieldValue }[],
  rabbitmq?: string,
): readonly AdviceLine[] {
  const lines = new Map<string, AdviceLine>();
  const clients = new Set<string>();
  for (const { path, value } of changes) {
    const [, key = '', argument = ''] = CLIENT_KEY.exec(path) ?? [];
    if (key !== '' && key !== 'declare') {
      const words =
        key === 'arguments'
          ? `subscribe with the argument ${argument}`
          : ofClients[key]?.(unquoteValue(value));
      if (words !== undefined) clients.add(words);
      continue;
    }
    const line = toAdviceLine(path, value, rabbitmq);
    if (line !== null) lines.set(`${line.place} ${line.text}`, line);
  }
  const ofAll = [...clients].join(', and ');
  return [...lines.values(), ...(ofAll === '' ? [] : [{ place: 'clients', text: ofAll } as const])];
}

/** Null for parts of a scenario that no file or command of a real cluster has, such as a step of `chaos`. */
function toAdviceLine(path: string, data: FieldValue, rabbitmq?: string): AdviceLine | null {
  const [, group = '', rest = ''] = /^(\w+)(?:\.(.+))?$/.exec(path) ?? [];
  if (rest === '+') {
    const text = formatAddition(group, data as FieldTable, rabbitmq);
    return text === null ? null : { place: 'shell', text };
  }
  // In a configuration file, quotes would become part of the value.
  const value = unquoteValue(data);
  const formatKey = (key: string): string =>
    data === UNSET ? `# remove ${key}` : `${key}: ${formatFlowValue(data)}`;
  switch (group) {
    case 'cluster_partition_handling':
      return { place: 'rabbitmq.conf', text: `${path} = ${value}` };
    case 'net_ticktime':
      return { place: 'rabbitmq.conf', text: `${path} = ${toSeconds(unquoteValue(data))}` };
    case 'config':
      return { place: 'rabbitmq.conf', text: `${rest} = ${value}` };
    case 'nodes': {
      const [, node, key] = /^(.+?)\.config\.(.+)$/.exec(rest) ?? [];
      return key === undefined ? null : { place: 'rabbitmq.conf', text: `${key} = ${value} # on ${node}` };
    }
    case 'advanced_config':
      return { place: 'advanced.config', text: `{rabbit, [{${rest}, ${value}}]}` };
    case 'policies':
      return { place: 'policy', text: formatKey(rest.replace(/^.+\.definition\./, '')) };
    case 'queues':
    case 'workloads':
      return { place: 'queue', text: formatKey(rest.replace(/^.+\.(?=[\w-]+$)/, '')) };
    case 'parameters':
      return { place: 'parameter', text: formatKey(rest.replace(/^.+\.(?=[\w-]+$)/, '')) };
    case 'shovels':
      return { place: 'advanced.config', text: `{${rest.replace(/^.+\./, '')}, ${value}}` };
    default:
      return null;
  }
}

/** `rabbitmq.conf` has `net_ticktime` in seconds without a unit. */
function toSeconds(time: string): number | string {
  const [, count, unit = ''] = /^(\d+(?:\.\d+)?)(ms|s|m|h)$/.exec(time) ?? [];
  const seconds = { ms: 0.001, s: 1, m: 60, h: 3600 }[unit];
  return seconds === undefined ? time : Math.round(Number(count) * seconds);
}

/** A value without the quotes that YAML may need. */
function unquoteValue(value: FieldValue): string {
  return typeof value === 'string' ? value : formatFlowValue(value);
}

/** The command that adds such a row to a running cluster. */
function formatAddition(group: string, row: FieldTable, rabbitmq?: string): string | null {
  switch (group) {
    case 'exchanges':
      return formatAdminCommand('declare', 'exchange', row, rabbitmq);
    case 'queues': {
      const { type: writtenType, arguments: written, ...others } = row;
      const { 'x-queue-type': type = writtenType, ...table } = toMap(written);
      const queue = {
        ...others,
        durable: others['durable'] ?? true,
        ...(type !== undefined && { queue_type: type }),
        ...(Object.keys(table).length > 0 && { arguments: table }),
      };
      return formatAdminCommand('declare', 'queue', queue, rabbitmq);
    }
    case 'bindings': {
      const binding = { source: '', destination_type: 'queue', destination: '', routing_key: '', ...row };
      return formatAdminCommand('declare', 'binding', binding, rabbitmq);
    }
    case 'policies': {
      const { vhost, name = '', pattern = '', priority, 'apply-to': applyTo = 'all', definition = {} } = row;
      const options = [
        ...selectVhost(vhost),
        ...(priority === undefined ? [] : ['--priority', priority]),
        '--apply-to',
        applyTo,
      ];
      return formatShellCommand('rabbitmqctl', 'set_policy', ...options, name, pattern, definition);
    }
    default:
      return null;
  }
}
