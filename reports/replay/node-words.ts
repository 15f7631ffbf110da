/** The state and the role of a node at a moment of a replay. */
import type { NodeState } from '../../sim/analysis/result/result.ts';
import { findEntryAt, type Replay, type ReplayNode, type ShownRole } from './replay.ts';

export function getStateAt({ states }: ReplayNode, us: number): NodeState {
  return findEntryAt(states, us)![1];
}

/** A node that does not run has no role. */
export function getRoleAt(node: ReplayNode, us: number): ShownRole {
  if (getStateAt(node, us) !== 'running') return 'none';
  return findEntryAt(node.roles, us)?.[1] ?? 'none';
}

/** A lost quorum has a badge instead of a word. */
export function formatRole(
  role: ShownRole,
  { replicaWord, queues }: Pick<Replay, 'replicaWord' | 'queues'>,
): string {
  return {
    // With several queues, "leader" on two nodes would read as a split-brain.
    leader: queues.length > 1 ? 'has leaders' : 'leader',
    stale_leader: 'stale leader',
    replica: replicaWord,
    voter: 'in election',
    no_leader: 'no leader',
    no_majority: '',
    none: '',
  }[role];
}
