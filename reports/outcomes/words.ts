/** Names outcomes, subscribers and filters, and marks the counts that open their messages. */
import type { ChartFilter, CountedKind } from './select.ts';
import type { CountedMessages, RowGroup } from '../../sim/output/report-data/format/run-report.ts';
import { hasLane, nameLane } from '../../sim/output/report-data/format/result-lanes.ts';
import { type HtmlContent, html } from '../page/markup.ts';
import { readVocabulary } from '../../sim/output/words/vocabulary.ts';
import { quote, quoteFew } from '../../sim/text/phrases.ts';
import type { TimeRange } from './time-range.ts';
import type { StoredVocabulary } from '../../sim/analysis/result/dialects.ts';

const NAMES: Readonly<Partial<Record<CountedKind, string>>> = {
  queued: 'still queued',
  intended: 'dropped as intended',
  surplus: 'surplus outputs',
  unprocessed: 'not processed',
  any: 'published',
};

export const MEANINGS: Readonly<Partial<Record<CountedKind, string>>> = {
  lost: 'A failure destroyed them unprocessed, and their publisher was not told.',
  dropped: 'A setting or a consumer discarded them unprocessed.',
  stuck: 'They were still queued at the end, with no sign of being processed.',
  unconfirmed: 'They were not processed, and their publisher waited in vain for a confirm.',
  'never sent': 'Their publisher could not send them when they were due.',
  duplicated: 'They were processed more than once.',
  redelivered: "They arrived with the broker's redelivered flag.",
  queued: 'They are safe, and would be processed in a longer run.',
  unprocessed: 'At least one subscriber did not process them. Those that are safely queued are left out.',
};

/** In lower case: `never sent`. */
export function nameKind(kind: CountedKind, run: StoredVocabulary): string {
  return hasLane(kind) ? nameLane(kind, readVocabulary([run])).toLowerCase() : (NAMES[kind] ?? kind);
}

/** Its consumers, or else its queue. */
export function nameSubscriber({ consumers, queue }: Pick<RowGroup, 'consumers' | 'queue'>): string {
  if (consumers.length > 0) return quoteFew(consumers, 'consumers');
  return queue === '' ? 'no queue' : `queue ${quote(queue)}`;
}

/** `client "shop" and queue "orders"`. */
export function nameFilter({ queue, client }: ChartFilter): string {
  return [client && `client ${quote(client)}`, queue && `queue ${quote(queue)}`]
    .filter(Boolean)
    .join(' and ');
}

/** `for client "shop"`, to end the title of a list. */
export function nameScope(filter: ChartFilter): string {
  return `for ${nameFilter(filter) || 'all services'}`;
}

export interface MessageSelection extends CountedMessages {
  /** The messages that were published in this period, whenever they came to their outcome. They add to any span. */
  readonly published?: TimeRange;
  /** If absent, that of the page applies. */
  readonly filter?: ChartFilter;
  /** If true, the messages that the filtered client published for others are left out. */
  readonly omitsOutputs?: boolean;
}

/** The script of a report listens for clicks on these. Without a selection, the content stays as it is. */
export function renderOpener(
  content: HtmlContent,
  selection: MessageSelection | false | undefined,
): HtmlContent {
  if (!selection) return content;
  // oxfmt-ignore
  return html`<button type="button" class="opener" title="List these messages" data-messages="${JSON.stringify(selection)}">${content}</button>`;
}
