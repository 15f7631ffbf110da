/** How often duplicates were processed. */
import type { JobGroup } from '../../analysis/result/work.ts';
import { formatNumber } from './phrases.ts';

export function findMostProcessed(groups: readonly JobGroup[]): number {
  return groups.reduce((most, group) => Math.max(most, group.processed_max ?? 0), 0);
}

/** Such as `up to 8 times`. Empty if none of the messages was processed more than twice. */
export function formatDuplicateSize(most: number, messages: number): string {
  return most > 2 ? `${messages > 1 ? 'up to ' : ''}${formatNumber(most)} times` : '';
}
