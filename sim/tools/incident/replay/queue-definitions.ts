/** The definitions of a replay: the user's own, completed and corrected by what the logs show of each queue. */
import { isDataMap } from '../../../scenario/text/document.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { getVersion } from '../../../catalog/versions/versions.ts';
import { formatCounted, quote } from '../../../text/phrases.ts';
import {
  type DefinitionFields,
  type DefinitionLists,
  readDefinitions,
  readTextField,
  readVhost,
} from '../../readers/cluster/definitions.ts';
import { createDefinitionResolver } from '../../readers/cluster/queue-uses.ts';
import type { ReplaySetup } from './cluster-setup.ts';
import type { LoggedQueue } from './queue-homes.ts';

export interface ReplayDefinitions extends Pick<ReplaySetup, 'assumed' | 'conflicts'> {
  readonly lists: DefinitionLists;
  /** The number of the user's queues that the logs do not name. */
  readonly leftOut: number;
}

export const isSameQueue = ({ name, vhost }: LoggedQueue, row: DefinitionFields): boolean =>
  name === readTextField(row, 'name') && vhost === readVhost(row);

export function buildDefinitions(
  given: { readonly file: string; readonly text: string } | null,
  chosen: readonly LoggedQueue[],
  { series, settings }: ReplaySetup,
): ReplayDefinitions {
  const version = getVersion(series);
  const own = given === null ? null : readDefinitions(given.file, given.text, series);
  const nodeType = settings.findLast(({ key }) => key === 'default_queue_type')?.value;
  const resolve = own && createDefinitionResolver(own, version, nodeType);
  const named = own?.queues.filter((row) => chosen.some((queue) => isSameQueue(queue, row))) ?? [];
  const kept = named.filter((row) =>
    chosen.some((queue) => isSameQueue(queue, row) && resolve!(row).type === queue.type),
  );
  const added = chosen.filter((queue) => !kept.some((row) => isSameQueue(queue, row)));
  const logged = defineQueues(added, own, series);
  const queues = [...kept, ...logged.queues];
  const resolveLogged = (queue: LoggedQueue) => resolve?.(queues.find((row) => isSameQueue(queue, row))!);
  const mirrored = chosen.filter(
    (queue) =>
      queue.isMirrored && version.mirrorsQueues && !('ha-mode' in (resolveLogged(queue)?.settings ?? {})),
  );
  const policies = defineMirroring(mirrored, own, (queue) => resolveLogged(queue)?.policyName ?? null);
  const assumed = mirrored.length > 0 ? ['mirrors on all nodes with automatic synchronisation'] : [];
  if (own === null) return { lists: { ...logged, policies }, leftOut: 0, assumed, conflicts: [] };
  const isNewVhost = (vhost: DefinitionFields): boolean =>
    !own.vhosts.some(({ name }) => name === vhost['name']) &&
    added.some((each) => each.vhost === vhost['name']);
  return {
    lists: {
      ...own,
      vhosts: [...own.vhosts, ...logged.vhosts.filter(isNewVhost)],
      queues,
      policies: [...own.policies, ...policies],
      bindings: own.bindings.filter(
        (binding) =>
          readTextField(binding, 'destination_type') === 'exchange' ||
          chosen.some((queue) =>
            isSameQueue(queue, { ...binding, name: readTextField(binding, 'destination') }),
          ),
      ),
    },
    leftOut: own.queues.length - named.length,
    assumed,
    conflicts: describeConflicts(
      chosen.filter((queue) => added.includes(queue) || mirrored.includes(queue)),
      kept.length < named.length,
    ),
  };
}

function defineQueues(
  queues: readonly LoggedQueue[],
  own: DefinitionLists | null,
  series: string,
): DefinitionLists {
  const definitions = {
    vhosts: [...new Set(['/', ...queues.map(({ vhost }) => vhost)])].map((name) => ({ name })),
    queues: queues.map(({ name, vhost, type }) => ({
      name,
      vhost,
      durable: true,
      auto_delete: false,
      // The user's files can set another default type.
      arguments: type === 'classic' && own === null ? {} : { 'x-queue-type': type },
    })),
  };
  return readDefinitions('the logs', JSON.stringify(definitions), series);
}

/** Only one policy applies to a queue, so each new one repeats the user's policy that it displaces. */
function defineMirroring(
  queues: readonly LoggedQueue[],
  own: DefinitionLists | null,
  findPolicyName: (queue: LoggedQueue) => string | null,
): readonly DefinitionFields[] {
  const groups = groupBy(queues, (queue) => JSON.stringify([queue.vhost, findPolicyName(queue)]));
  return [...groups.values()].map((group) => {
    const { vhost } = group[0]!;
    const name = findPolicyName(group[0]!);
    const displaced = own?.policies.find((each) => each['name'] === name && readVhost(each) === vhost)?.[
      'definition'
    ];
    return {
      vhost,
      name: own === null ? 'mirrored' : [name ?? [], 'mirrored-in-logs'].flat().join('-'),
      pattern: `^(${group.map((queue) => queue.name.replaceAll(/[^\w]/g, String.raw`\$&`)).join('|')})$`,
      'apply-to': 'queues',
      priority: Math.max(0, ...(own?.policies ?? []).map(({ priority }) => (Number(priority) || 0) + 1)),
      definition: { ...(isDataMap(displaced) && displaced), 'ha-mode': 'all', 'ha-sync-mode': 'automatic' },
    };
  });
}

function describeConflicts(
  [first, ...others]: readonly LoggedQueue[],
  dropsArguments: boolean,
): readonly string[] {
  if (first === undefined) return [];
  const more =
    others.length === 0 ? '' : ` The same goes for ${formatCounted(others.length, 'other queue')}.`;
  return [
    `The inputs disagree: the logs show ${quote(first.name)} as a ${first.isMirrored ? 'mirrored' : first.type} queue, but --definitions does not.${more} The replay follows the logs${dropsArguments ? ', and leaves out the arguments of a queue whose type differs' : ''}.`,
  ];
}
