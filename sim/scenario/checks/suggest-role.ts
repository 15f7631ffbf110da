/** The hint for a word that stands where a step needs a node, and means a role: `kill: leader`. */
import { METADATA_STORE } from '../values/roles.ts';
import type { ScenarioNames } from './names.ts';

export function suggestRole(
  word: string,
  { queue: queues, workload: workloads }: ScenarioNames,
): string | undefined {
  if (workloads.has(word)) return `for the node that it is connected to, write { node_of: ${word} }`;
  if (queues.has(word)) return `for the node of its leader, write { leader_of: ${word} }`;
  const [queue = 'QUEUE'] = queues;
  const of = /metadata|khepri/i.test(word) ? METADATA_STORE : queue;
  if (/follower|mirror|replica|slave/i.test(word)) return `write { follower_of: ${of} }`;
  return /leader|master|primary|writer/i.test(word) ? `write { leader_of: ${of} }` : undefined;
}
