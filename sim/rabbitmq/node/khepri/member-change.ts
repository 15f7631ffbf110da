/**
 * Adds a node to the metadata's Raft group or removes one. The group changes one member at a time. A second change
 * meanwhile is refused and tried again.
 */
import { METADATA_GROUP } from '../../metadata/khepri/request.ts';
import { wait, type Task } from '../../../kernel/task.ts';
import { changeMembers, type LeaderAnswer, type NoAnswer } from '../../../world/raft/leader-calls.ts';
import type { Refusal } from '../node-commands.ts';
import type { TaskProcess } from '../../../world/erlang/task-process.ts';

export const CHANGE_TIMEOUT_US = 30_000_000;
const CHANGE_RETRIES = 60;
const CHANGE_RETRY_US = 1_000_000;

export const MINORITY: Refusal = { reason: 'metadata_timeout' };

/**
 * Changes the group. `members`: the nodes to ask. Returns null if the change is made, or was made before, and else the
 * refusal.
 */
export function* changeGroup(
  steps: TaskProcess,
  members: readonly string[],
  kind: 'join' | 'leave',
  node: string,
): Task<Refusal | null> {
  const call = { caller: steps, group: METADATA_GROUP, members, timeoutUs: CHANGE_TIMEOUT_US };
  for (let retriesLeft = CHANGE_RETRIES; ; retriesLeft -= 1) {
    const answer = yield* wait<LeaderAnswer<unknown> | NoAnswer>((answered) =>
      changeMembers(call, kind, node, answered),
    );
    if ('value' in answer || answer.error === 'already_member' || answer.error === 'not_member') return null;
    if (answer.error !== 'cluster_change_not_permitted' || retriesLeft === 0) return MINORITY;
    yield* steps.pause(CHANGE_RETRY_US);
  }
}
