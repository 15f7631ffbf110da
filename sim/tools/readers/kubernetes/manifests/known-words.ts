/** Words that Kubernetes takes under a key. It refuses a manifest with others, so no set has them. */
import type { Part } from '../../../../inputs/manifests/part.ts';
import { type Data, locateOffset } from '../../../../scenario/text/document.ts';
import { didYouMean } from '../../../../scenario/text/suggest.ts';
import { ScenarioError } from '../../../../scenario/problem.ts';

const words: Readonly<Record<string, readonly string[]>> = {
  podManagementPolicy: ['OrderedReady', 'Parallel'],
};

export function refuseOtherWord(key: string, value: Data, part: Part): void {
  const known = words[key];
  const written = typeof value === 'string' ? value : part.text;
  if (known === undefined || known.includes(written)) return;
  const hint = didYouMean(written, known);
  throw new ScenarioError([
    {
      kind: 'invalid',
      ...locateOffset(part.origin, part.valueOffset),
      message: `${key}: expected ${known.join(' or ')}`,
      ...(hint !== undefined && { hint }),
    },
  ]);
}
