/**
 * Words the blind spots among the notes as caveats, because a reader would otherwise trust a setup that was never in
 * force.
 */
import type { NoteSummary } from '../../analysis/result/result.ts';
import { formatCounted } from '../../text/phrases.ts';
import type { Note } from '../../analysis/notes/note.ts';

const BLIND_SPOTS: ReadonlySet<string> = new Set([
  // The run is not the one that the scenario describes.
  'step_skipped',
  'step_outcome',
  // Limits of the model.
  'boots_as_with_few_queues',
  'quorum_churn',
  'losses_not_traced',
  // Keys without effect.
  'setting_without_effect',
  'strategy_not_triggered',
  'policy_without_effect',
  'policy_matches_nothing',
  'policy_refused',
  'policy_overridden',
  'policy_displaced',
  'priority_without_effect',
  'never_starts',
  // Steps without effect.
  'load_over',
  'fault_misses_traffic',
  'step_waits',
] satisfies Note['kind'][]);

/** Imported definitions can have dozens of policies that the scenario does not use. */
const BLIND_SPOTS_MAX = 3;

/** A sentence for each blind spot among the notes, in the order of `BLIND_SPOTS`. */
export function describeBlindSpots(notes: readonly NoteSummary[]): readonly string[] {
  const spots = [...BLIND_SPOTS].flatMap((kind) => notes.filter((note) => note.kind === kind));
  const sentences = [...new Set(spots.map(({ sentence }) => sentence))];
  if (sentences.length <= BLIND_SPOTS_MAX + 1) return sentences;
  const rest = formatCounted(sentences.length - BLIND_SPOTS_MAX, 'more part');
  return [
    ...sentences.slice(0, BLIND_SPOTS_MAX),
    `${rest} of the scenario had no effect or were not tested; --json lists them under "caveats".`,
  ];
}
