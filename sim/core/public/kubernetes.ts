/**
 * What a deployment of RabbitMQ on Kubernetes amounts to, and the lines that fix it. It hides the tables of Bitnami's
 * chart, the rules of Kubernetes and the cluster operator by version, and the parsing of shell scripts.
 */

// Helm values, and the versions of Bitnami's chart
export {
  findSecondLevel,
  findValues,
  hasRabbitmqKeys,
  listCharts,
} from '../inputs/manifests/recognise-values.ts';
export {
  type ChartDescription,
  type ChartRange,
  describeChart,
  guessChartVersion,
} from '../inputs/manifests/chart-versions.ts';
export { isFrom } from '../../model/world/kubernetes/version-order.ts';

// Pods
export type { StatefulSet } from '../../model/world/kubernetes/stateful-set.ts';
export { type PodBehaviour, predictPodBehaviour } from '../scenario/predictions/pods.ts';
export { selectsKubernetesDiscovery } from '../scenario/build/config.ts';

// Probes and hooks, reduced to what the model reads
export { redactCommand, redactPath } from '../inputs/manifests/allowed-commands.ts';
export { extractStartupWait } from '../inputs/manifests/written-probe.ts';
export { expandStopScript } from '../scenario/kubernetes/chart.ts';

// Memory limits
export {
  assessMemoryLimit,
  computeOverrideBytes,
  type MemorySafeguard,
  WATERMARK_SHARE,
} from '../scenario/predictions/container-limit.ts';

// Fixes, in the format of the user's file
export {
  type FileKind,
  formatRemedyLines,
  type RemedyLine,
  type ManifestKind,
  type ManifestRemedy,
} from '../inputs/manifests/remedies.ts';
export { listProbeCaveats, predictProbe } from '../scenario/predictions/probes.ts';
