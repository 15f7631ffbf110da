/**
 * RabbitMQ on Kubernetes: the manifests and charts that describe it, the pods as the model sees them, and the lines
 * that fix them.
 */

// Manifests
export { readDocuments, readParts } from '../inputs/manifests/documents.ts';
export { Part } from '../inputs/manifests/part.ts';

// Charts
export { findValues, listCharts, hasRabbitmqKeys } from '../inputs/manifests/recognise-values.ts';
export {
  type ChartDescription,
  type ChartRange,
  describeChart,
  guessChartVersion,
} from '../inputs/manifests/chart-versions.ts';
export { expandStopScript } from '../scenario/kubernetes/chart.ts';

// Pods
export type { StatefulSet, WorkerNode } from '../../model/world/kubernetes/stateful-set.ts';
export { isFrom } from '../../model/world/kubernetes/version-order.ts';

// The commands of probes and hooks
export { redactCommand, redactPath } from '../inputs/manifests/allowed-commands.ts';

// Memory limits of containers
export {
  assessMemoryLimit,
  computeOverrideBytes,
  type MemorySafeguard,
  WATERMARK_SHARE,
} from '../scenario/container-limit.ts';

// Fixes
export {
  type FileKind,
  formatRemedyLines,
  type ManifestKind,
  type ManifestRemedy,
} from '../inputs/manifests/remedies.ts';
export { readExportPart } from '../inputs/manifests/export-part.ts';
export { extractStartupWait } from '../inputs/manifests/written-probe.ts';
export { type PodBehaviour, predictPodBehaviour } from '../scenario/predictions/pods.ts';
