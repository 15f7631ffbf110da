/** Weaknesses that only the team's own files show, because a scenario has no words for them. */
import type { Part } from '../../../inputs/manifests/part.ts';
import { NODE_CLEANUP } from '../../../catalog/versions/peer-listing.ts';
import { DISCOVERY_BACKEND } from '../../../scenario/build/config.ts';
import { letsCleanupRemove } from '../../../catalog/versions/node-cleanup.ts';
import { isPlainValue, WITHHELD } from '../../../scenario/redaction/values.ts';
import { isSeparate, type FoundSet } from '../../readers/kubernetes/manifests/found-set.ts';
import type { PodWeakness } from '../../readers/kubernetes/weakness.ts';

/** `settings` are those of RabbitMQ in the same files, and `releases` those that the pods may run. */
export function findManifestWeaknesses(
  set: FoundSet,
  settings: ReadonlyMap<string, string>,
  releases: readonly string[],
): readonly PodWeakness[] {
  const removesPods =
    settings.get(NODE_CLEANUP.onlyWarnsKey) === 'false' &&
    releases.some((release) => letsCleanupRemove(release, settings.get(DISCOVERY_BACKEND) ?? 'k8s'));
  return [
    ...(isSeparate(set) ? [separateNodes] : []),
    ...checkUnknownLimit(set, settings),
    ...(set.replicas > 1 && removesPods ? [forgottenPods] : []),
  ];
}

/** The same weaknesses with the remedy for nodes with new names: their pods have volumes already. */
export function addRenamingRemedy(
  { losesName, home }: FoundSet,
  weaknesses: readonly PodWeakness[],
): readonly PodWeakness[] {
  if (!losesName) return weaknesses;
  const annotation = 'pod.beta.kubernetes.io/hostname';
  const isAnnotated = home.get('template', 'metadata', 'annotations', annotation) !== null;
  const reason = `a new pod has a new node name, so it does not use the data on its volume${isAnnotated ? ` (current Kubernetes ignores the annotation ${annotation})` : ''}`;
  return weaknesses.map((each) => {
    if (each.remedy !== 'volumes') return each;
    const explanation = each.hazard === 'KB-HAZ-17' ? reason : each.explanation;
    return { ...each, explanation, remedy: 'host-names' };
  });
}

/** Names the PodDisruptionBudget that the owner probably believes to protect the pods. */
export function mentionStrayBudget(weakness: PodWeakness, budget: Part | null): PodWeakness {
  if (budget === null || weakness.hazard !== 'KB-HAZ-18') return weakness;
  const explanation = `the selector of PodDisruptionBudget "${budget.textAt('metadata', 'name')}" does not match these pods`;
  return { ...weakness, explanation, remedy: 'budget-selector' };
}

const separateNodes: PodWeakness = {
  hazard: '',
  headline: 'These pods are standalone nodes, not a cluster',
  explanation: 'peer discovery is not configured',
  key: 'clustering',
  remedy: 'discovery',
};

const forgottenPods: PodWeakness = {
  hazard: 'KB-HAZ-24',
  headline: 'A restarting pod can be removed from the cluster along with its queues',
  explanation: 'automatic node cleanup treats it as gone',
  key: 'clustering',
  remedy: 'clean-up',
};

/** Settings by which RabbitMQ raises a memory alarm in time, although it does not see the limit of its container. */
const ownLimits = ['total_memory_available_override_value', 'vm_memory_high_watermark.absolute'];

/** Bitnami's chart passes the limit on when its watermark is enabled. */
function checkUnknownLimit(
  { memoryLimit, dialect }: FoundSet,
  settings: ReadonlyMap<string, string>,
): readonly PodWeakness[] {
  const isPassedOn = dialect !== 'StatefulSet' && settings.has('vm_memory_high_watermark.relative');
  if (memoryLimit === null || isPassedOn || ownLimits.some((key) => settings.has(key))) return [];
  const { text, preset } = memoryLimit;
  const limit = `${isPlainValue(text) ? text : WITHHELD}${preset === undefined ? '' : ` (resourcesPreset: ${preset})`}`;
  return [
    {
      hazard: 'KB-HAZ-23',
      headline: `RabbitMQ is unaware of the memory limit of ${limit}`,
      consequence: 'the pod can be OOM-killed before a memory alarm can block publishers',
      key: 'memory',
      remedy: preset === undefined ? 'memory' : 'memory-with-limit',
    },
  ];
}
