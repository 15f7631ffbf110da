/**
 * Carries findings and fixes over from a representative, which is one queue or client simulated in place of many
 * similar ones, to all that it stands for.
 */
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { isMap } from './draft.ts';
import type { Change } from './change.ts';
import { escapePattern } from './policies.ts';

/** Plain data, because it is sent to workers. `others` has the names that were left out in favour of `name`. */
export interface Representatives {
  readonly queueCount: number;
  readonly testedCount: number;
  readonly queues: readonly {
    readonly vhost: string;
    readonly name: string;
    readonly others: readonly string[];
  }[];
  readonly workloads: readonly {
    readonly name: string;
    readonly kind: string;
    readonly others: readonly string[];
  }[];
}

/** Returns these queues, followed by the queues that they stand for. Names are written as in results. */
export function expandQueues({ queues }: Representatives, names: readonly string[]): readonly string[] {
  const named = queues.filter(({ vhost, name }) => names.includes(formatDisplayName(vhost, name)));
  return [
    ...names,
    ...named.flatMap(({ vhost, others }) => others.map((other) => formatDisplayName(vhost, other))),
  ];
}

/** The changes that do to the whole scenario what these do to the representatives. */
export function expandChanges(
  representatives: Representatives,
  changes: readonly Change[],
): readonly Change[] {
  return changes.flatMap((change) => expandChange(representatives, change));
}

/** The keys that may follow a queue's name in a path. They show where the name ends, since it can contain dots. */
const QUEUE_KEY = /^(?:arguments\.|(?:durable|auto_delete|exclusive|type)$)/;

function expandChange({ queues, workloads }: Representatives, change: Change): readonly Change[] {
  const { path, value } = change;
  const repeated = (list: string, name: string, others: readonly string[]): readonly Change[] =>
    [name, ...others].map((each) => ({
      path: `${list}.${each}${path.slice(`${list}.${name}`.length)}`,
      value,
    }));
  for (const { name, kind, others } of workloads)
    if (path.startsWith(`workloads.${name}.${kind}.`)) return repeated('workloads', name, others);
  for (const { vhost, name, others } of queues) {
    const prefix = `queues.${name}.`;
    if (path.startsWith(prefix) && QUEUE_KEY.test(path.slice(prefix.length)))
      return repeated('queues', name, others);
    if (!isMap(value)) continue;
    if (
      path === 'policies.+' &&
      value['pattern'] === `^${escapePattern(name)}$` &&
      (value['vhost'] ?? '/') === vhost
    )
      return [
        { path, value: { ...value, pattern: `^(${[name, ...others].map(escapePattern).join('|')})$` } },
      ];
    // A command such as `rabbitmq-streams add_replica NAME NODE`.
    const command = Object.entries(value).find(
      ([, text]) => typeof text === 'string' && text.split(' ').includes(name),
    );
    if (path === 'chaos.+' && command !== undefined) {
      const words = (command[1] as string).split(' ');
      return [name, ...others].map((each) => ({
        path,
        value: { ...value, [command[0]]: words.map((word) => (word === name ? each : word)).join(' ') },
      }));
    }
  }
  return [change];
}
