/** Writes a pod setting as lines of the user's file: a StatefulSet, a RabbitmqCluster or Helm values. */
import type { AdviceLine } from '../../analysis/result/answer.ts';
import { formatRemedyLines, type ManifestRemedy } from './manifest-lines.ts';
import type { Data } from '../../scenario/text/document.ts';
import { formatFlowValue } from '../../scenario/text/flow-text.ts';
import type { Scenario } from '../../scenario/model.ts';
import { UNSET } from '../../scenario/settings/setting.ts';

/** The keys for which `audit` has the lines, because each kind of file spells them differently. */
const REMEDIES: Readonly<Record<string, ManifestRemedy>> = {
  readinessProbe: 'readiness-probe',
  livenessProbe: 'no-liveness-probe',
  startupProbe: 'old-startup-probe',
  podDisruptionBudget: 'budget',
  'podDisruptionBudget.unhealthyPodEvictionPolicy': 'evict-unready',
  replicas: 'replicas',
  volumes: 'volumes',
  machines: 'zones',
};

const CONTAINER_KEY = /^(?:\w+Probe|lifecycle): /;
const SET_KEY = /^(?:podManagementPolicy|minReadySeconds|updateStrategy): /;

export function writePodLines(
  { builtBy }: NonNullable<Scenario['statefulSet']>,
  path: string,
  value: Data,
): readonly AdviceLine[] {
  const key = path.replace(/^nodes\./, '');
  const kind = builtBy?.kind;
  const place = kind === 'chart' ? 'values.yaml' : 'manifest';
  if (value === UNSET) return [{ place, text: `# remove ${key}` }];
  const remedy = REMEDIES[key];
  const dialect =
    kind === undefined ? 'StatefulSet' : ({ chart: 'bitnami', operator: 'RabbitmqCluster' } as const)[kind];
  const lines =
    remedy === undefined
      ? [formatLine(key, value, kind)]
      : formatRemedyLines(remedy, dialect).map(({ text }) => text);
  return lines.map((text) => ({ place, text: kind === 'operator' ? wrapInOverride(text) : text }));
}

function formatLine(key: string, value: Data, kind: 'chart' | 'operator' | undefined): string {
  const text = formatFlowValue(value);
  switch (key) {
    case 'preStop':
      return `${kind === 'chart' ? 'lifecycleHooks' : 'lifecycle'}: { preStop: { exec: { command: [sh, -c, ${text}] } } }`;
    case 'publishNotReadyAddresses':
      return `${key}: ${text} # in the spec of the headless Service`;
    case 'tolerationSeconds':
      return `tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, ${key}: ${text} }]`;
    case 'podAntiAffinity':
      return kind === 'chart'
        ? 'podAntiAffinityPreset: hard'
        : 'a podAntiAffinity with requiredDuringSchedulingIgnoredDuringExecution on kubernetes.io/hostname';
    case 'persistence.storage':
    case 'persistence.size':
      if (kind === undefined) return `storage: ${text} # in volumeClaimTemplates`;
      return `persistence: { ${kind === 'chart' ? 'size' : 'storage'}: ${text} }`;
    default:
      return key
        .split('.')
        .reduceRight((inner, step) => `${step}: ${inner === text ? inner : `{ ${inner} }`}`, text);
  }
}

/** Nests the line in the StatefulSet override, if a RabbitmqCluster has no field of its own for it. */
function wrapInOverride(line: string): string {
  const wrap = (spec: string): string => `override: { statefulSet: { spec: { ${spec} } } }`;
  if (CONTAINER_KEY.test(line))
    return wrap(`template: { spec: { containers: [{ name: rabbitmq, ${line} }] } }`);
  return SET_KEY.test(line) ? wrap(line) : line;
}
