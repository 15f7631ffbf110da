/** Words the fixes that the rules have for the risks which fail `survives`. */
import { omitFullStop } from '../../output/words/prose.ts';
import { capitalise } from '../../text/phrases.ts';

/** A sentence or two for each. No run tests them, because no run shows these risks. */
export function describeRiskFixes(
  risks: readonly { readonly kind: string; readonly fix: string | null }[],
): readonly string[] {
  const sentences = risks.flatMap(({ kind, fix }) =>
    fix === null ? [] : `Risk ${kind} (not tested): ${capitalise(omitFullStop(fix))}.`,
  );
  return [...new Set(sentences)];
}
