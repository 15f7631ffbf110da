/** Writes the queues of a cut, and their policies, as scenario rows. */
import type { DataMap } from '../../../scenario/text/document.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { pickKeys } from '../cluster/scenario-data.ts';
import type { ClusterQueue } from '../cluster/cluster.ts';
import type { TrialFlow } from './flow.ts';

/** The settings that affect how a queue fails over. */
const MIRRORING_KEYS = [
  'ha-mode',
  'ha-params',
  'ha-sync-mode',
  'ha-promote-on-shutdown',
  'ha-promote-on-failure',
];
const KEPT_ARGUMENTS = ['x-single-active-consumer', 'x-max-priority'];

export function isMirrored({ type, replicas }: ClusterQueue): boolean {
  return type === 'classic' && replicas.length > 1;
}

export function buildQueueRow(
  { queue, limits }: TrialFlow,
  nodes: readonly string[],
  backlogMax: number,
): DataMap {
  const { name, vhost, type, durable, autoDelete, replicas, persistentBacklog, isSynchronised } = queue;
  const isEverywhere = replicas.length === nodes.length;
  // Clients redeclare these queues, and would have to repeat every argument.
  const table = {
    ...(durable && !autoDelete && pickKeys(queue.arguments, KEPT_ARGUMENTS)),
    ...(type === 'stream' && !isEverywhere && { 'x-initial-cluster-size': replicas.length }),
    ...Object.fromEntries(
      Object.entries(limits).flatMap(([key, value]) => (isArgument(queue, key) ? [[`x-${key}`, value]] : [])),
    ),
  };
  const backlog = {
    messages: Math.min(persistentBacklog, backlogMax),
    ...(queue.bodyBytes !== null && { body: `${Math.max(1, Math.round(queue.bodyBytes))}B` }),
    ...(!isSynchronised && { synchronised: false }),
  };
  return {
    name,
    ...(vhost !== '/' && { vhost }),
    type,
    ...(!durable && { durable }),
    ...(autoDelete && { auto_delete: true }),
    ...(type === 'quorum' && !isEverywhere ? { members: replicas } : { declare_on: replicas[0]! }),
    ...(Object.keys(table).length > 0 && { arguments: table }),
    ...(persistentBacklog > 0 && { backlog }),
  };
}

function isArgument(queue: ClusterQueue, key: string): boolean {
  return `x-${key}` in queue.arguments && queue.durable && !queue.autoDelete;
}

function pickMirroring(queue: ClusterQueue): DataMap {
  if (!isMirrored(queue)) return {};
  const mirroring = pickKeys(queue.settings, MIRRORING_KEYS);
  return mirroring['ha-mode'] === 'nodes' ? { ...mirroring, 'ha-params': queue.replicas } : mirroring;
}

/** The policies keep their names, but have only the keys that the cut needs, and match only its queues. */
export function buildPolicyRows(flows: readonly TrialFlow[]): readonly DataMap[] {
  const wanted = flows.flatMap(({ queue, limits }) => {
    const ownLimits = Object.entries(limits).filter(([key]) => !isArgument(queue, key));
    const definition = { ...pickMirroring(queue), ...Object.fromEntries(ownLimits) };
    return Object.keys(definition).length === 0 ? [] : [{ queue, definition }];
  });
  const groups = groupBy(wanted, ({ queue, definition }) => JSON.stringify([queue.vhost, definition]));
  return [...groups.values()].map((group, nth) => {
    const { queue, definition } = group[0]!;
    return {
      name: `${queue.policy?.name ?? 'limits'}${nth === 0 ? '' : `-${nth + 1}`}`,
      ...(queue.vhost !== '/' && { vhost: queue.vhost }),
      pattern: toExactPattern(group.map((each) => each.queue.name)),
      'apply-to': 'queues',
      definition,
    };
  });
}

export function toExactPattern(names: readonly string[]): string {
  const escaped = names.map((name) => name.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`));
  return escaped.length === 1 ? `^${escaped[0]}$` : `^(${escaped.join('|')})$`;
}
