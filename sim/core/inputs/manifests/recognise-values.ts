/** Recognises the values of a chart for RabbitMQ, and the files that list charts. */
import type { Part } from './part.ts';

/** Keys that only charts for RabbitMQ have, and keys that many charts have. */
const own =
  'clustering extraConfiguration memoryHighWatermark loadDefinition extraPlugins communityPlugins ulimitNofiles ' +
  'k8sPeerDiscoveryPlugin peerDiscoveryK8sPlugin managementPlugin queueBalancing customConfig rabbitmqErlangCookie';

const ownKeys = new Set(own.split(' '));

const commonKeys = new Set(
  (
    'replicaCount podManagementPolicy persistence auth authentication storage pdb podDisruptionBudget plugins ' +
    'terminationGracePeriodSeconds updateStrategy updateStrategyType livenessProbe readinessProbe startupProbe ' +
    'customLivenessProbe customReadinessProbe customStartupProbe configuration advancedConfiguration'
  ).split(' '),
);

/** Finds the values of the chart in a file: the whole file, or the part of it for this chart. */
export function findValues(file: Part | null, isNamed = true): Part | null {
  if (file === null || !file.isMap) return null;
  const parts = file.entries.filter(([, part]) => part.isMap);
  const [, part] = parts.find(([key, one]) => key.includes('rabbitmq') && isOfBroker(one, true)) ?? [];
  if (part !== undefined) return part;
  return isOfBroker(file, isNamed) ? file : (parts.find(([, one]) => isOfBroker(one, false))?.[1] ?? null);
}

/** `isNamed`: the user or the key says that these are values for RabbitMQ, so common keys are enough. */
function isOfBroker(values: Part, isNamed: boolean): boolean {
  const keys = values.entries.map(([key]) => key);
  const repository = values.textAt('image', 'repository') || values.textAt('image');
  if (/(?:^|\/)rabbitmq(?::|$)/.test(repository) || hasRabbitmqKeys(values)) return true;
  return isNamed && repository === '' && keys.some((key) => commonKeys.has(key));
}

/** True if the values have a key that only charts for RabbitMQ have. */
export function hasRabbitmqKeys(values: Part): boolean {
  return values.entries.some(([key]) => ownKeys.has(key));
}

/** The charts that `helmCharts` of Kustomize or `releases` of Helmfile list. */
export function listCharts(document: Part): readonly Part[] {
  const entries = document.get('helmCharts') ?? document.get('releases');
  return (entries?.items ?? []).filter(({ isMap }) => isMap);
}
