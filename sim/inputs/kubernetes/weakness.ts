/** A weakness of a cluster of pods: an event that the cluster does not survive. */
import type { CitedHazard } from '../../catalog/rules/hazard-id.ts';

/** A change of the manifest that prevents a weakness. */
export type ManifestRemedy =
  | 'parallel'
  | 'names'
  | 'startup-probe'
  | 'old-startup-probe'
  | 'probe-timeout'
  | 'size-hint'
  | 'readiness-probe'
  | 'readiness-probe-and-parallel'
  | 'hook'
  | 'hook-time'
  | 'grace'
  | 'budget'
  | 'budget-selector'
  | 'volumes'
  | 'network-volumes'
  | 'host-names'
  | 'machines'
  | 'zones'
  | 'memory'
  | 'memory-with-limit'
  | 'clean-up'
  | 'discovery'
  | 'replicas'
  | 'no-liveness-probe'
  | 'ordered'
  | 'evict-unready';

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
