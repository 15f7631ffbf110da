/**
 * Facts that both the clause of a record and the sentence of a conclusion can state. Each function returns the identity
 * of one, by which "Why" leaves out the clause if a conclusion restates it. Queues are noun phrases.
 */
import type { NodeOutage } from '../../result/outage.ts';

export const statements = {
  /** To a reader, it is all the same whether the node or only its application was stopped. */
  outage: ({ node, how }: NodeOutage) => `outage ${node} ${how === 'app_stopped' ? 'stopped' : how}`,
  failedProbe: (node: string, probe: string) => `failed_probe ${node} ${probe}`,
  promotion: (node: string, queue: string) => `promotion ${node} ${queue}`,
  deletion: (queue: string) => `deletion ${queue}`,
  deletionWithNode: (queue: string) => `deletion_with_node ${queue}`,
  expiry: (queue: string) => `expiry ${queue}`,
  lengthLimit: (queue: string) => `length_limit ${queue}`,
  /** That this setting was at work. */
  setting: (key: string) => `setting ${key}`,
};
