/** Finds misspelt values of the chart from Bitnami. Helm accepts all values, and the chart ignores unknown ones. */
import type { Part } from '../../../../inputs/manifests/part.ts';
import { countEdits } from '../../../../catalog/rules/suggestions.ts';
import type { Warning } from '../../../../scenario/problem.ts';
import type { ChartValues } from './chart-values.ts';

const probe =
  'enabled initialDelaySeconds periodSeconds timeoutSeconds failureThreshold successThreshold'.split(' ');

/** The values that decide what becomes of messages, by the value above them. */
const deciding: Readonly<Record<string, readonly string[]>> = {
  '': (
    'replicaCount podManagementPolicy terminationGracePeriodSeconds updateStrategy persistence clustering resources ' +
    'affinity podAntiAffinityPreset lifecycleHooks livenessProbe readinessProbe startupProbe customLivenessProbe ' +
    'customReadinessProbe customStartupProbe memoryHighWatermark configuration extraConfiguration ' +
    'advancedConfiguration loadDefinition resourcesPreset tolerations'
  ).split(' '),
  clustering: ['enabled', 'addressType', 'rebalance', 'forceBoot', 'partitionHandling'],
  persistence: ['enabled', 'storageClass'],
  pdb: ['create', 'minAvailable', 'maxUnavailable'],
  memoryHighWatermark: ['enabled', 'type', 'value'],
  livenessProbe: probe,
  readinessProbe: probe,
  startupProbe: probe,
};

/** A typo changes at most two letters. The names of other values differ by more. */
const editsMax = 2;

export function findMisspeltValues({ maker, values }: ChartValues): readonly Warning[] {
  if (maker !== 'bitnami') return [];
  return Object.entries(deciding).flatMap(([above, known]) => {
    const part = above === '' ? values : values.get(above);
    return part === null ? [] : findTypos(part, known);
  });
}

function findTypos(part: Part, known: readonly string[]): readonly Warning[] {
  const absent = known.filter((name) => !part.has(name));
  return part.entries.flatMap(([key, value]) => {
    if (known.includes(key)) return [];
    const meant = absent.find((name) => countEdits(key.toLowerCase(), name.toLowerCase()) <= editsMax);
    if (meant === undefined) return [];
    return [{ ...value.place, message: `the chart ignores "${key}"`, hint: `did you mean "${meant}"?` }];
  });
}
