/** A weakness of a cluster of pods: an event that the cluster does not survive. */
import type { ManifestRemedy } from '../../../output/fix-text/manifest-lines.ts';
import type { CitedHazard } from '../../../catalog/rules/hazard-id.ts';

export interface PodWeakness {
  /** Hazard of the weakness, such as `KB-HAZ-1`; empty if it has no number. */
  readonly hazard: CitedHazard;
  /** What goes wrong, as a clause that can stand alone. */
  readonly headline: string;
  readonly explanation?: string | undefined;
  readonly consequence?: string;
  /** Key of `nodes` that has to change. */
  readonly key: string;
  readonly remedy: ManifestRemedy;
  /** True if the remedy has to add a PodDisruptionBudget instead of changing one. */
  readonly lacksBudget?: boolean;
}

/** One sentence, without a final full stop. */
export function formatWeakness({ headline, explanation, consequence }: PodWeakness): string {
  return headline + (explanation ? `: ${explanation}` : '') + (consequence ? `, so ${consequence}` : '');
}

/** The rest of that sentence, as a clause that can follow the headline as a sentence of its own. It may be empty. */
export function formatBeyondHeadline({ explanation, consequence }: PodWeakness): string {
  if (!explanation) return consequence ? `as a result, ${consequence}` : '';
  return explanation + (consequence ? `, so ${consequence}` : '');
}
