/** Names the definitions that a generated scenario had to leave out. */
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import { list, quote } from '../../../text/phrases.ts';
import { toPrintable } from '../../../text/printable.ts';
import { readTextField, readVhost } from './definitions.ts';
import type { DraftSection } from './draft.ts';

const NOUNS = new Map([
  ['queues', 'queue'],
  ['exchanges', 'exchange'],
  ['policies', 'policy'],
  ['operator_policies', 'operator policy'],
  ['parameters', 'parameter'],
]);

/** A noun phrase for each, the queues first. The draft must have been settled. */
export function listRefusedParts(sections: readonly DraftSection[]): readonly string[] {
  return [...NOUNS].flatMap(([key, noun]) => {
    const rows = sections.find((section) => section.key === key)?.rows ?? [];
    return rows.flatMap(({ data, isActive, skippedKeys }) => {
      const subject = `${noun} ${quote(formatDisplayName(readVhost(data), readTextField(data, 'name')))}`;
      if (!isActive) return subject;
      return skippedKeys.length === 0 ? [] : `${toPrintable(list(skippedKeys))} of ${subject}`;
    });
  });
}
