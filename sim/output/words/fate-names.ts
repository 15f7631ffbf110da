/**
 * The fates of messages in words. A fate is about deliveries, so it avoids the names that headlines and lanes give to
 * jobs: a message that was delivered twice is no duplicate unless it was also processed twice.
 */
import type { MessageOutcome } from '../../analysis/result/result.ts';
import { AMQP_091_WORDS } from './vocabulary.ts';

export const FATE_NAMES: Readonly<Record<MessageOutcome, string>> = {
  lost: 'never delivered',
  stuck: 'unreachable',
  missed: 'skipped by a consumer',
  duplicated: 'delivered more than once',
  reordered: 'delivered out of order',
};

interface CountedFate {
  readonly outcome: MessageOutcome;
  readonly messages: number;
  readonly confirmed: number;
  readonly nacked?: number | undefined;
}

/** Only confirmed messages are called lost: the publisher of the others may know that they did not arrive. */
export function nameFate(
  { outcome, messages, confirmed, nacked }: CountedFate,
  words = AMQP_091_WORDS,
): string {
  if (outcome !== 'lost') return FATE_NAMES[outcome];
  if (confirmed === messages) return 'lost';
  return nacked === messages ? words.nacked : FATE_NAMES.lost;
}
