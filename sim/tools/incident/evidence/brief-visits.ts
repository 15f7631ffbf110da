/** A node that keeps failing to start, as its peers see it: the VM connects, and is gone before RabbitMQ is up. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Absence, LoggedFact } from './evidence.ts';

export interface BriefVisits {
  readonly node: string;
  readonly longestMs: number;
}

/** Only of nodes that are still missing and whose own log says nothing. */
export function findBriefVisits(
  absences: readonly Absence[],
  facts: readonly LoggedFact[],
): readonly BriefVisits[] {
  const byWriter = groupBy(facts, ({ node }) => node);
  return absences.flatMap(({ node, since, back }) => {
    if (back !== null || byWriter.has(node)) return [];
    const seen = byWriter.get(since.node)!.filter(({ kind, peer }) => peer === node && kind !== 'peer_down');
    const visitsMs: number[] = [];
    while (seen.at(-1)?.detail === 'connection_closed' && seen.at(-2)?.kind === 'reconnected') {
      const [came, went] = seen.splice(-2);
      visitsMs.push(went!.fromMs - came!.fromMs);
    }
    return visitsMs.length > 1 ? { node, longestMs: visitsMs.reduce((a, b) => Math.max(a, b)) } : [];
  });
}
