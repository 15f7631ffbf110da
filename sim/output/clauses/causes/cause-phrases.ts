/** What the sentences for the causes of fates are made of. */
import type { CauseNames } from '../../../analysis/causes/evidence/cause-names.ts';
import { type Vocabulary, getVocabulary } from '../../words/vocabulary.ts';
import type { FateCauseKind, CauseVariant } from '../../../analysis/causes/evidence/cause-kinds.ts';
import { nameQueue, nameLink } from '../../words/names.ts';
import { formatMissingRoute } from '../missing-route.ts';
import { formatBrokerError } from '../../../text/phrases.ts';

/** `queue`, `source` and `link` are noun phrases, such as `queue "orders"`. */
export interface CausePhrases extends Omit<CauseNames, 'missingRoute' | 'reply'> {
  /** A clause; empty if no route was missing. */
  readonly missingRoute: string;
  readonly reply: string;
  /** The words of the publisher's protocol, and those of the queue's consumers. */
  readonly words: Vocabulary;
  readonly consumerWords: Vocabulary;
}

/** A sentence has no full stop, and no IDs of messages. */
export type CauseTexts = Partial<Record<FateCauseKind | CauseVariant, (phrases: CausePhrases) => string>>;

export function toCausePhrases(names: CauseNames): CausePhrases {
  const { queue, queueType, source, link, leader, missingRoute, reply } = names;
  return {
    ...names,
    queue: nameQueue(queue, queueType),
    source: nameQueue(source),
    link: nameLink(link),
    leader: leader || 'A mirror',
    missingRoute: missingRoute === null ? '' : formatMissingRoute(missingRoute),
    reply: reply === null ? '' : formatBrokerError(reply.code, reply.text),
    words: getVocabulary(names.dialect),
    consumerWords: getVocabulary(names.consumerDialect),
  };
}
