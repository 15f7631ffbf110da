/** Words for messages that got no confirm and reached no consumer. */
import type { UnconfirmedCounts } from '../../analysis/result/result.ts';
import { formatCounted, list, formatNumber } from '../../text/phrases.ts';
import { AMQP_091_WORDS, type Vocabulary } from './vocabulary.ts';

type UnconfirmedFate = keyof UnconfirmedCounts;

const listFates = ({
  aConfirm,
  nacked,
}: Vocabulary): { readonly [fate in UnconfirmedFate]: readonly [one: string, many: string] } => ({
  lost: [`was lost without ${aConfirm}`, `were lost without ${aConfirm}`],
  nacked: [`was ${nacked}`, `were ${nacked}`],
  blocked: ['was blocked by an alarm', 'were blocked by an alarm'],
  unsent: ['was never read by the broker', 'were never read by the broker'],
  unreachable: ['is unconfirmed in an unavailable queue', 'are unconfirmed in an unavailable queue'],
});

/** `59 of 600 messages were nacked and 1 was lost without a confirm`. Without `of`, the total is left out. */
export function describeUnconfirmed(metrics: UnconfirmedCounts, words = AMQP_091_WORDS, of?: number): string {
  const fates = listFates(words);
  const occurring = (Object.keys(fates) as UnconfirmedFate[])
    .filter((fate) => metrics[fate] > 0)
    .toSorted((a, b) => metrics[b] - metrics[a]);
  const parts = occurring.map((fate, nth) => {
    const count = metrics[fate];
    const first =
      (of === undefined ? '' : `${formatNumber(count)} of `) + formatCounted(of ?? count, 'message');
    return `${nth === 0 ? first : formatNumber(count)} ${fates[fate][count === 1 ? 0 : 1]}`;
  });
  return list(parts);
}
