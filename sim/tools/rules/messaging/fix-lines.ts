/** Commands and policy keys that fixes offer to copy. */
import { formatFlowValue } from '../../../scenario/text/flow-text.ts';
import type { DataMap } from '../../../scenario/text/document.ts';
import { resolveSettings } from '../../../scenario/predictions/effective-settings.ts';
import type { AdviceLine } from '../../../analysis/result/answer.ts';
import { buildAdviceLines } from '../../../output/fix-text/advice-lines.ts';
import { quoteShellWord } from '../../../scenario/text/shell-words.ts';
import { toExactPattern } from '../trials/queue-rows.ts';
import { isRunning, type Cluster, type ClusterQueue } from '../cluster/cluster.ts';

/** More commands than this are not worth copying one by one. */
export const COMMANDS_MAX = 5;

export function toShellLine(...words: readonly string[]): AdviceLine {
  return { place: 'shell', text: words.map(quoteShellWord).join(' ') };
}

export function toVhostOption({ vhost }: ClusterQueue): readonly string[] {
  return vhost === '/' ? [] : ['-p', vhost];
}

/**
 * Sets policy keys for these queues. Only one policy applies to a queue, so an existing one is extended. A key
 * that an argument overrides has to change in the declaration.
 */
export function buildSettingLines(
  cluster: Cluster,
  queues: readonly ClusterQueue[],
  keys: DataMap,
  newPolicyName: string,
): readonly AdviceLine[] {
  const { type, policy, vhost, arguments: table } = queues[0]!;
  const entries = Object.entries(keys);
  const resolved = resolveSettings(type, table, { ...policy?.definition, ...keys });
  if (entries.some(([key, value]) => resolved[key] !== value))
    return entries.map(([key, value]) => ({ place: 'queue', text: `x-${key}: ${formatFlowValue(value)}` }));
  const sharePolicy = queues.every((queue) => queue.policy?.name === policy?.name);
  // The mirrors may come from an operator policy, and a policy without ha-mode takes no other key of mirroring.
  const lacksMode =
    entries.some(([key]) => key.startsWith('ha-')) && !('ha-mode' in { ...policy?.definition, ...keys });
  if (!isRunning(cluster) || !sharePolicy || lacksMode || (policy === null && queues.length > COMMANDS_MAX))
    return entries.map(([key, value]) => ({ place: 'policy', text: `${key}: ${formatFlowValue(value)}` }));
  const row = {
    ...(vhost !== '/' && { vhost }),
    name: policy?.name ?? newPolicyName,
    pattern: policy?.pattern ?? toExactPattern(queues.map(({ name }) => name)),
    ...(policy !== null && policy.priority !== 0 && { priority: policy.priority }),
    'apply-to': policy?.applyTo ?? 'queues',
    definition: { ...policy?.definition, ...keys },
  };
  return buildAdviceLines([{ path: 'policies.+', value: row }]);
}
