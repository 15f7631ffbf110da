/** Finds the weaknesses of a cluster of pods without a run. */
import type { Scenario } from '../../../scenario/model.ts';
import { collectPodFacts } from './facts.ts';
import { lossChecks } from './losses.ts';
import { stallChecks } from './stalls.ts';
import type { PodWeakness } from '../../readers/kubernetes/weakness.ts';

/** The weaknesses of a cluster, worst first. Empty for a sound cluster, and for nodes that are not pods. */
export function findWeaknesses(scenario: Scenario): readonly PodWeakness[] {
  const facts = collectPodFacts(scenario);
  return facts === null ? [] : [...stallChecks, ...lossChecks].flatMap((judge) => judge(facts));
}
