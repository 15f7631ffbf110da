/** How often duplicates were processed. */
import type { JobGroup } from '../result/work.ts';
import { formatNumber } from './phrases.ts';

/** Such as `, up to 8 times`. Empty if none of the messages was processed more than twice. */
export function formatDuplicateSize(groups: readonly JobGroup[], messages: number): string {
  const most = groups.reduce((max, group) => Math.max(max, group.processed_max ?? 0), 0);
  return most > 2 ? `, ${messages > 1 ? 'up to ' : ''}${formatNumber(most)} times` : '';
}
