/**
 * The headlines that stored files of releases up to 3.0 have under another name. They called a run with 375 nacked
 * messages and no loss `unconfirmed_lost`, and so they did one whose unconfirmed messages are in an unavailable queue.
 */
import type { HeadlineName } from './json-result.ts';

type StoredCounts = Readonly<Partial<Record<'lost' | 'dropped' | 'stuck', number>>>;

/** `counts` are those of the run's scorecard, if it has one. Today's names stay as they are. */
export function renameFormerHeadline(name: HeadlineName, counts: StoredCounts | undefined): HeadlineName {
  if (name !== 'unconfirmed_lost' || counts === undefined) return name;
  const { lost = 0, dropped = 0, stuck = 0 } = counts;
  if (lost + dropped > 0) return name;
  return stuck > 0 ? 'queue_down' : 'refused';
}
