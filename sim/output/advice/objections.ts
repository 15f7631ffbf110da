/** Words what a fix leaves out: a change that the search has refused, and the queues that cannot be converted. */
import { formatShortList, list, quote } from '../../text/phrases.ts';
import type { FoundAdvice } from '../../fixes/found-fix.ts';
import type { ObjectionSubjects } from '../../fixes/safety/objections.ts';
import type { UnconvertibleQueues } from '../../fixes/candidates/to-quorum.ts';
import { createDescriber } from '../words/statement-texts.ts';
import { formatNamedLabel } from '../fix-text/instructions.ts';

/** A predicate: `leaves "orders" with fewer replicas`. */
export const describeObjection = createDescriber<ObjectionSubjects>({
  finding: (title) => `brings a critical audit finding (${title})`,
  thinnedQueue: (queue) => `leaves "${queue}" with fewer replicas`,
  lostPolicyKeys: (keys, policy, queue) => `switches off ${list(keys)} of policy "${policy}" for "${queue}"`,
  partitioned: (staysAlone) => {
    const reason = staysAlone
      ? ': a node with an empty disk has to be joined again, and peer discovery is only simulated with Khepri'
      : '';
    return `left the cluster partitioned after the same fault${reason}`;
  },
  tooCostly: () => 'helps, but causes a more serious problem',
});

export function describeRefused({ refused }: FoundAdvice): readonly string[] {
  return refused
    ? [`A tested change (${formatNamedLabel(refused.edits)}) ${describeObjection(refused.objection)}.`]
    : [];
}

const QUEUE_NAMES_MAX = 10;

/** Says which queues cannot become quorum queues, and why. Empty if there are none. */
export function describeUnconvertible(all: readonly UnconvertibleQueues[]): string {
  const parts = all.map(
    ({ obstacle, queues }) => `${formatShortList(queues.map(quote), QUEUE_NAMES_MAX)} (${obstacle})`,
  );
  return parts.length === 0 ? '' : `Cannot be converted: ${parts.join('; ')}.`;
}
