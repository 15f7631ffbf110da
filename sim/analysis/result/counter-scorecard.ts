/** Judges a stored run of which only the broker's counters are known. */
import type { JsonResult, JsonScorecard } from './json-result.ts';
import type { AnalysedResult } from './result.ts';
import { INCOMPLETE, type ProblemSummary } from './problem-summary.ts';

/** The counters only know what was delivered, and not what was processed, parked or refused. */
export function scoreCounters({
  messages,
  nodes,
  availability,
}: Pick<JsonResult, 'messages' | 'nodes'> & Partial<Pick<JsonResult, 'availability'>>): JsonScorecard {
  const count = (...names: readonly (keyof typeof messages)[]): number =>
    names.reduce((sum, name) => sum + (messages[name] ?? 0), 0);
  const unreachable = Math.min(count('unreachable'), count('confirmed_lost'));
  const isPartitioned = Object.values(nodes).some(({ partitions }) => partitions.length > 0);
  const waits = [availability?.longest_without_confirm, availability?.longest_without_delivery];
  return {
    total: count('published'),
    processed: count('delivered_unique'),
    lost: count('confirmed_lost') - unreachable,
    unconfirmed: count('unconfirmed_lost'),
    dropped: Math.max(0, count('expired', 'dropped_by_limit', 'rejected', 'purged') - count('dead_lettered')),
    unroutable: count('unroutable'),
    stuck: unreachable + count('held_back'),
    parked: 0,
    refused: 0,
    duplicates: count('duplicated'),
    redelivered: count('redelivered'),
    outage: { seconds: Math.max(...waits.map((seconds) => seconds ?? 0)), end: 'recovered' },
    not_recovered: 0,
    ends: isPartitioned ? ['partitioned'] : [],
  };
}

/** The worst problem of a result that names none, by its counts. */
export function summariseCounts(
  { verdict }: Pick<AnalysedResult, 'verdict'>,
  counts: JsonScorecard,
): ProblemSummary {
  if (verdict === 'unknown') return INCOMPLETE;
  if (counts.lost > 0) return { kind: 'lost', confirmed: true };
  if (counts.stuck > 0) return { kind: 'stuck', reason: 'unreachable', confirmed: true };
  if (counts.unconfirmed > 0) return { kind: 'lost', confirmed: false };
  if (counts.dropped > 0) return { kind: 'dropped' };
  if (counts.duplicates > 0) return { kind: 'duplicates' };
  return counts.total > 0 ? { kind: 'none' } : { kind: 'none', isEmpty: true };
}
