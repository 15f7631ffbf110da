/**
 * Says what makes two problems alike, wherever they happen. `find` and `audit` see "lost:billing" in one run and
 * "lost:shipping" in the next, and report them together if both lost confirmed messages. A loss that no publisher
 * noticed is reported apart, because it needs another fix.
 */
import { findProblemColumn } from '../result/problem-column.ts';
import { type ProblemKind, rankKind } from '../result/problem-order.ts';
import { isBadEnding } from '../result/problems.ts';

export interface ProblemTraits {
  /** `expectation`: a check has failed, although the run has no problem that counts. */
  readonly kind: ProblemKind | 'expectation';
  /** For lost or stranded messages with a recorded cause: whether the broker had confirmed any of them. */
  readonly confirmed?: boolean;
  /** True if the messages were lost as dead letters. */
  readonly isOfDeadLetters?: true;
  /** For `not_recovered`: who still waits when the run ends. */
  readonly waiter?: 'consumer' | 'publisher';
}

/** True if the nodes do not form a working cluster at the end. They may be down, or partitioned. */
export function isOfCluster({ kind }: ProblemTraits): boolean {
  return kind !== 'expectation' && kind !== 'queue_down' && isBadEnding(kind);
}

/** True if messages are gone, or are stranded in a queue that stays unavailable. */
export function losesMessages({ kind, confirmed }: ProblemTraits): boolean {
  return kind === 'lost' || (kind === 'stuck' && confirmed !== undefined);
}

/** Equal for problems that are alike. Stranded messages are like lost ones, and circling messages like stuck ones. */
export function toTraitsKey(traits: ProblemTraits): string {
  const { kind, confirmed, isOfDeadLetters, waiter } = traits;
  if (losesMessages(traits)) return `lost ${confirmed} ${isOfDeadLetters}`;
  if (isOfCluster(traits)) return 'cluster';
  return kind === 'expectation' ? kind : `${findProblemColumn(kind)} ${waiter}`;
}

/** Negative if `a` is worse. A failed expectation comes after the waits. */
export function compareTraits(a: ProblemTraits, b: ProblemTraits): number {
  const rank = (traits: ProblemTraits): number => {
    if (traits.kind === 'expectation') return rankKind('wait') + 0.5;
    return rankKind(isOfCluster(traits) ? 'partitioned' : traits.kind);
  };
  const prefer = (test: (traits: ProblemTraits) => boolean): number => Number(test(b)) - Number(test(a));
  return (
    rank(a) - rank(b) ||
    prefer(({ confirmed }) => confirmed === true) ||
    prefer(({ confirmed }) => confirmed === false) ||
    prefer(({ isOfDeadLetters }) => isOfDeadLetters === true) ||
    prefer(({ waiter }) => waiter === 'consumer')
  );
}
