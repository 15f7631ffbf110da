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
  const [, part] = findNamedPart(file) ?? [];
  if (part !== undefined) return outweighs(file, part) ? file : part;
  return isOfBroker(file, isNamed) ? file : (parts.find(([, one]) => isOfBroker(one, false))?.[1] ?? null);
}

function findNamedPart(file: Part): Part['entries'][number] | undefined {
  return file.entries.find(([key, part]) => key.includes('rabbitmq') && part.isMap && isOfBroker(part, true));
}

/** A leftover key must not hide the values around it. */
function outweighs(file: Part, part: Part): boolean {
  const countKeys = ({ entries }: Part): number =>
    entries.filter(([key]) => ownKeys.has(key) || commonKeys.has(key)).length;
  return hasRabbitmqKeys(file) && !part.has('enabled') && countKeys(file) > countKeys(part);
}

/** The key with values for RabbitMQ, in a file whose top level could be such values too. */
export function findSecondLevel(file: Part): Part['entries'][number] | undefined {
  return isOfBroker(file, file.has('replicaCount')) ? findNamedPart(file) : undefined;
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
