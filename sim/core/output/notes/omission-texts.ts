/** Words what the limits of a passing run do not count. */
import { formatCounted, formatNumber, quote } from '../words/phrases.ts';
import { createDescriber } from '../words/statement-texts.ts';
import type { WiderMetric, OmittedSubjects, OmissionNote } from '../../analysis/verdict/notes/omission.ts';

const WIDER_METRICS: Readonly<Record<WiderMetric, string>> = {
  waiting_twice: 'still queued more than once',
  processed_out_of_order: 'processed after a later one',
  processed_ahead_of_urgent: 'processed while a more urgent one waited',
};

const countMessages = (count: number): string =>
  formatCounted(count, 'message that was', 'messages that were');

const describeOmitted = createDescriber<OmittedSubjects>({
  uncounted: (metric, messages) => `${countMessages(messages)} ${WIDER_METRICS[metric]}`,
  unanswered: (unanswered, calls) =>
    `${formatNumber(unanswered)} of ${formatCounted(calls, 'call')}, which got no reply`,
  unconfirmed: (publisher, unconfirmed, published) =>
    `${formatNumber(unconfirmed)} of ${formatCounted(published, 'message')} of publisher ${quote(publisher)}, which got no confirm`,
  unprocessed: (messages) => `${countMessages(messages)} never processed`,
});

export function describeOmission({ line, limit, what, path, bound }: OmissionNote): string {
  const further = path.reduceRight((inner, own, nth) =>
    nth === path.length - 2 ? `${own}: { ${inner}: ${bound} }` : `${own}: { ${inner} }`,
  );
  return `The check of ${limit} (line ${line}) leaves out ${describeOmitted(what)}. To fail on this, expect ${further}`;
}
