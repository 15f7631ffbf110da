/** How often duplicates were processed. */
import { formatNumber } from '../../text/phrases.ts';

/** Such as `up to 8 times`. Empty if none of the messages was processed more than twice. */
export function formatDuplicateSize(most: number, messages: number): string {
  return most > 2 ? `${messages > 1 ? 'up to ' : ''}${formatNumber(most)} times` : '';
}
