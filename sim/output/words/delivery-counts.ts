/** Relates the metrics of `result.messages`, beside which it is shown, to the counts of the headline. */
import type { RunResult } from '../../analysis/result/result.ts';
import { countMessages, classifyGroup } from '../../analysis/result/job-outcomes.ts';
import { hasFanOut } from './job-table.ts';
import { formatCounted, formatNumber } from '../../text/phrases.ts';
import { findPublisherWords } from './vocabulary.ts';
import type { WordedResult } from '../../analysis/result/dialects.ts';

/** Empty if the counts agree. */
export function explainDeliveryCounts(result: Pick<RunResult, 'work' | 'messages'> & WordedResult): string {
  const { messages, work } = result;
  if (work.end_to_end)
    return 'In these metrics, each retry and each output of a service is a message of its own.';
  const sentences = [
    explainLoss(result),
    messages.unconfirmed_lost > countMessages(result, 'lost', { confirmed: false }) &&
      `A message that was ${findPublisherWords(result).nacked} or never confirmed is not lost in the headline, because its publisher can tell.`,
    explainDuplicates(countMessages(result, 'duplicates'), messages.duplicated),
  ].filter((sentence) => sentence !== false);
  return sentences.join(' ');
}

function formatSome(count: number): string {
  return count === 0 ? 'none' : formatNumber(count);
}

/** The confirmed messages that were lost, by whether a consumer received them. Null if that is not worth saying. */
export function splitLoss(
  result: Pick<RunResult, 'work' | 'messages'>,
): { readonly delivered: number; readonly undelivered: number } | null {
  const lost = countMessages(result, 'lost', { confirmed: true });
  const { work, messages } = result;
  if (lost <= messages.confirmed_lost || work.end_to_end) return null;
  const delivered = work.groups
    .filter((group) => group.confirmed && classifyGroup(group, messages) === 'lost')
    .reduce((sum, group) => sum + (group.delivered ?? 0), 0);
  return { delivered, undelivered: lost - delivered };
}

function explainLoss(result: Pick<RunResult, 'work' | 'messages'>): string | false {
  const lost = countMessages(result, 'lost', { confirmed: true });
  const metric = result.messages.confirmed_lost;
  const split = splitLoss(result);
  if (split === null)
    return (
      lost < metric &&
      `The headline counts ${formatSome(lost)} as lost, because confirmed_lost also includes messages that no failure destroyed.`
    );
  const rest = hasFanOut(result)
    ? 'did, but not every subscriber processed them'
    : 'did but went unprocessed';
  return [
    split.delivered > 0 &&
      `Of ${formatCounted(lost, 'confirmed message')} lost, ${formatNumber(split.undelivered)} never reached a consumer, and ${formatNumber(split.delivered)} ${rest}.`,
    split.undelivered > metric && 'The metric confirmed_lost omits what another queue kept or dropped.',
  ]
    .filter(Boolean)
    .join(' ');
}

function explainDuplicates(processed: number, delivered: number): string | false {
  if (processed === delivered) return false;
  return `A queue delivered ${formatCounted(delivered, 'message')} more than once, and consumers processed ${formatSome(processed)} more than once.`;
}
