/** Finds and changes all declarations of a queue together. If they differ, the broker refuses a client with 406. */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { DEFAULT_VHOST, toResourceName } from '../../world/records/resource-name.ts';
import { createHostClusterLookup } from '../../scenario/declared.ts';
import type { Queue, Scenario, Workload } from '../../scenario/model.ts';
import { type Data, type DataMap, isDataMap, toList, toMap } from '../../scenario/text/document.ts';
import { listClientSpecs } from '../../scenario/workload-clients.ts';
import { listOwnObjects } from '../../scenario/workload-roles.ts';
import type { Change } from './change.ts';
import type { Edit } from './edit.ts';
import { listPathSteps, type SettingSite, toWrittenForm } from './sites.ts';
import { makeAction } from './edit-kinds.ts';

export type NamedQueue = Pick<Queue, 'name' | 'vhost' | 'cluster' | 'arguments'>;

export interface WrittenDeclaration {
  /** The path of `fields`, for `--set`. */
  readonly path: string;
  readonly fields: DataMap;
  /** True for an entry of `queues`, and false for a client's `declare`. */
  readonly isListed: boolean;
  readonly queues: readonly NamedQueue[];
}

export function toQueueId({ cluster = '', vhost, name }: Omit<NamedQueue, 'arguments'>): string {
  return `${cluster} ${toResourceName(vhost, name)}`;
}

/** Each queue once, whether the scenario lists it, or a client or its framework declares it. */
export function listNamedQueues(scenario: Scenario): readonly NamedQueue[] {
  const byId = new Map<string, NamedQueue>();
  for (const queue of [...scenario.topology.queues, ...listOwnQueues(scenario, scenario.workloads)])
    getOrInsert(byId, toQueueId(queue), () => queue);
  return [...byId.values()];
}

/** The queues that these workloads declare, apart from exclusive ones. */
export function listOwnQueues(scenario: Scenario, workloads: readonly Workload[]): readonly NamedQueue[] {
  const findCluster = createHostClusterLookup(scenario);
  return workloads.flatMap(listClientSpecs).flatMap((spec) => {
    const cluster = findCluster(spec.via[0]!.name);
    return listOwnObjects(spec)
      .queues.filter(({ exclusive }) => !exclusive)
      .map(({ queue, arguments: table }) => ({
        name: queue,
        vhost: spec.vhost ?? DEFAULT_VHOST,
        arguments: table,
        ...(cluster !== '' && { cluster }),
      }));
  });
}

const knownGroups = new WeakMap<Scenario, ReadonlyMap<string, readonly WrittenDeclaration[]>>();

/** Maps the path of each declaration to all that have to change with it. One client may declare several queues. */
export function groupDeclarations(scenario: Scenario): ReadonlyMap<string, readonly WrittenDeclaration[]> {
  return getOrInsert(knownGroups, scenario, () => {
    const all = listDeclarations(scenario);
    const byQueue = new Map<string, WrittenDeclaration[]>();
    for (const each of all)
      for (const queue of each.queues) getOrInsert(byQueue, toQueueId(queue), () => []).push(each);
    const groups = new Map<string, readonly WrittenDeclaration[]>();
    for (const first of all) {
      if (groups.has(first.path)) continue;
      const found = new Set([first]);
      for (const { queues } of found)
        for (const other of queues.flatMap((queue) => byQueue.get(toQueueId(queue))!)) found.add(other);
      const group = [...found];
      for (const { path } of group) groups.set(path, group);
    }
    return groups;
  });
}

const groupsByQueue = new WeakMap<Scenario, ReadonlyMap<string, readonly WrittenDeclaration[]>>();

/** All declarations that have to change with this queue. */
export function findDeclarations(scenario: Scenario, queue: NamedQueue): readonly WrittenDeclaration[] {
  const groups = getOrInsert(groupsByQueue, scenario, () => {
    const entries = [...new Set(groupDeclarations(scenario).values())].flatMap((group) =>
      group.flatMap(({ queues }) => queues).map((each) => [toQueueId(each), group] as const),
    );
    return new Map(entries);
  });
  return groups.get(toQueueId(queue)) ?? [];
}

export function changeArguments(scenario: Scenario, queue: NamedQueue, table: DataMap): readonly Change[] {
  return findDeclarations(scenario, queue).flatMap(({ path }) =>
    Object.entries(table).map(([key, value]) => ({ path: `${path}.arguments.${key}`, value })),
  );
}

/** Repeats the edit of a queue's argument or flag in every other declaration of that queue. */
export function completeArgument({ path, context }: SettingSite, edit: Edit): Edit {
  const { scenario, key, value } = context;
  const isFlag = key === 'durable' || key === 'auto_delete';
  const below = isFlag ? `.${key}` : `.arguments.${key}`;
  if (!path.endsWith(below)) return edit;
  const queuePath = path.slice(0, -below.length);
  const group = groupDeclarations(scenario).get(queuePath) ?? [];
  if (isFlag) return completeFlag(edit, queuePath, key, group);
  const [name, ...otherNames] = new Set(group.flatMap(({ queues }) => queues.map((queue) => queue.name)));
  if (name === undefined) return edit;
  const agrees = group.every(({ fields }) => toMap(fields['arguments'])[key] === value);
  const elsewhere = group
    .filter((each) => agrees && each.path !== queuePath)
    .flatMap((each) =>
      edit.changes.map((change) => ({ ...change, path: each.path + change.path.slice(queuePath.length) })),
    );
  const isOfQueue = queuePath.startsWith('queues.') || (agrees && otherNames.length === 0);
  const scope = { isOfClient: !isOfQueue, isRepeated: elsewhere.length > 0 };
  return {
    ...edit,
    entryName: isOfQueue ? name : edit.entryName,
    action:
      scope.isOfClient || scope.isRepeated ? makeAction('declarations', edit.action, scope) : edit.action,
    changes: [...edit.changes, ...elsewhere],
  };
}

function completeFlag(edit: Edit, own: string, key: string, group: readonly WrittenDeclaration[]): Edit {
  const value = edit.changes.find(({ path }) => path === `${own}.${key}`)?.value;
  if (typeof value !== 'boolean') return edit;
  const elsewhere = group
    .filter(
      ({ path, fields, isListed }) =>
        path !== own && (fields[key] ?? (key === 'durable' && isListed)) !== value,
    )
    .map(({ path }) => ({ path: `${path}.${key}`, value }));
  if (elsewhere.length === 0) return edit;
  return {
    ...edit,
    action: makeAction('declarations', edit.action, { isOfClient: false, isRepeated: true }),
    changes: [...edit.changes, ...elsewhere],
  };
}

function listDeclarations(scenario: Scenario): readonly WrittenDeclaration[] {
  const written = toWrittenForm(scenario);
  const findCluster = createHostClusterLookup(scenario);
  const hosts = new Map(scenario.workloads.map(({ name, via }) => [name, via[0]!.name]));
  const listRows = (key: string) => {
    const rows = toList(written[key]);
    return listPathSteps(rows).map((step, index) => ({ path: `${key}.${step}`, row: toMap(rows[index]) }));
  };
  const nameQueues = (names: Data | undefined, { vhost }: DataMap, fields: DataMap, host = '') => {
    const cluster = findCluster(host || scenario.nodes[0]!.name);
    return toTexts(names).map((name) => ({
      name,
      vhost: toTexts(vhost)[0] ?? DEFAULT_VHOST,
      arguments: toMap(fields['arguments']),
      ...(cluster !== '' && { cluster }),
    }));
  };
  const listed = listRows('queues').map(({ path, row }) => {
    const nodes = toTexts(row['cluster']).map((name) =>
      scenario.nodes.find(({ cluster }) => cluster === name),
    );
    const queues = (nodes.length === 0 ? [undefined] : nodes).flatMap((node) =>
      nameQueues(row['name'], row, row, node?.name),
    );
    return { path, fields: row, isListed: true, queues };
  });
  const ofClients = listRows('workloads').flatMap(({ path, row }) =>
    Object.entries(row).flatMap(([kind, value]) => {
      const client = toMap(value);
      const host = hosts.get(toTexts(row['name'])[0] ?? '');
      const parts = [
        [kind, client],
        [`${kind}.publish`, toMap(client['publish'])],
      ] as const;
      return parts.flatMap(([key, { declare: fields, queue, routing_key: routingKeys }]) =>
        isDataMap(fields)
          ? {
              path: `${path}.${key}.declare`,
              fields,
              isListed: false,
              queues: nameQueues(queue ?? routingKeys, client, fields, host),
            }
          : [],
      );
    }),
  );
  return [...listed, ...ofClients];
}

function toTexts(data: Data | undefined): readonly string[] {
  return [data].flat().filter((each) => typeof each === 'string');
}
