/** The last part of an answer: what was guessed or not checked. */
import { type Blocks, item, topic } from './blocks.ts';
import type { TopicBlock } from './document.ts';

/** The "Caveats" topic, with one item for each distinct text. `more` are further items that differ by medium. */
export function describeCaveats(texts: readonly string[], ...more: readonly Blocks[]): TopicBlock {
  return {
    ...topic(
      'Caveats',
      [...new Set(texts)].map((text) => item(text)),
      more,
    ),
    tone: 'unsure',
  };
}
