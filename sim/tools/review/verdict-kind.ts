/** The verdict of a review, once as the `kind` that scripts compare and once as the label that people read. */
import { capitalise } from '../../text/phrases.ts';

export function nameVerdict<Kind extends string>(kind: Kind) {
  const label = capitalise(kind.replaceAll('_', ' '));
  return { kind, label };
}
