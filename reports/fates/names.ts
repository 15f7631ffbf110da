/** Names the fates of messages so that a page calls lost exactly what its headline does. */
import { FATE_NAMES, nameFate } from '../../sim/output/words/fate-names.ts';
import type { Vocabulary } from '../../sim/output/words/vocabulary.ts';

export function nameCountedFate(
  fate: Parameters<typeof nameFate>[0],
  isLost: boolean,
  words?: Vocabulary,
): string {
  if (isLost) return 'lost';
  return fate.outcome === 'lost' && fate.confirmed === fate.messages
    ? FATE_NAMES.lost
    : nameFate(fate, words);
}
