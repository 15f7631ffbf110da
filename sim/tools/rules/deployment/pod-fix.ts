/** Says in one sentence what to change for a weakness of pods, and where that setting belongs. */
import type { FileKind, ManifestRemedy } from '../../../output/fix-text/manifest-lines.ts';
import { list } from '../../../text/phrases.ts';
import type { PodFinding } from './check-pods.ts';

const podSpec = 'the pod spec (spec.template.spec)';
const container = "the broker's container";

/** The places in a StatefulSet or a Deployment. */
const places: Partial<Record<ManifestRemedy, string>> = {
  grace: podSpec,
  'hook-time': podSpec,
  'host-names': podSpec,
  names: 'the spec of the headless Service',
  'startup-probe': container,
  'probe-timeout': container,
  'readiness-probe': container,
  'no-liveness-probe': container,
  'clean-up': 'rabbitmq.conf',
  discovery: 'rabbitmq.conf',
  'size-hint': 'rabbitmq.conf',
};

const newBudget =
  'Add a PodDisruptionBudget, which is a separate resource, that selects these pods and has maxUnavailable: 1.';
const passLimit = 'Set total_memory_available_override_value in rabbitmq.conf to 80% of the limit, in bytes.';

export const STARTS_EMPTY =
  ' After this change, a running broker starts empty, so export its definitions and drain its queues first.';

/** What else a fix changes. */
const sideEffects: Partial<Record<ManifestRemedy, string>> = {
  volumes: STARTS_EMPTY,
  'host-names': STARTS_EMPTY,
  'memory-with-limit':
    ' These resources replace the whole resourcesPreset, so they repeat its CPU and its memory request.',
};

/** Fixes that are more than a setting. */
const sentences: Partial<Record<ManifestRemedy, Partial<Record<FileKind, string>>>> = {
  volumes: {
    StatefulSet:
      'Add volumeClaimTemplates, and mount that volume at the data directory (/var/lib/rabbitmq in the official image).',
    Deployment:
      'Replace the Deployment with a StatefulSet that has volumeClaimTemplates for the data directory (/var/lib/rabbitmq in the official image). A volume alone is not enough: the data belongs to the node name, so the hostname has to stay the same too.',
  },
  'host-names': {
    StatefulSet:
      'Name the nodes after their pods: define MY_POD_NAME from metadata.name, and after it set RABBITMQ_NODENAME to rabbit@$(MY_POD_NAME).SERVICE.NAMESPACE.svc.cluster.local, where SERVICE is the headless Service. In rabbitmq.conf, set cluster_formation.k8s.address_type = hostname, and the same suffix as cluster_formation.k8s.hostname_suffix.',
  },
  memory: { StatefulSet: passLimit, Deployment: passLimit },
};

/** Unlike Bitnami's, these charts were never rendered to see which of their versions read which values. */
const UNVERIFIED_CHARTS: ReadonlySet<FileKind> = new Set(['groundhog2k', 'cloudpirates', 'rabbitmq-ha']);
const CHECK_RENDERING = ' Check with helm template that your version of the chart reads this.';

export function describePodFix(finding: PodFinding): string {
  const { fileKind, remedy } = finding;
  const change = describeChange(finding);
  if (fileKind === 'scenario') return change;
  return (
    change + warnOfUnverifiedChart(finding) + (sideEffects[remedy] ?? '') + warnOfImmutableField(finding)
  );
}

function warnOfUnverifiedChart({ fileKind, changes }: PodFinding): string {
  const setsValues = changes.some((line) => /^[a-z]\w*: /.test(line));
  return UNVERIFIED_CHARTS.has(fileKind) && setsValues ? CHECK_RENDERING : '';
}

function warnOfImmutableField({ fileKind, changes }: PodFinding): string {
  const field = /podManagementPolicy|volumeClaimTemplates/.exec(changes.join())?.[0];
  if (field === undefined || fileKind === 'Deployment') return '';
  return ` Kubernetes rejects a change of ${field}, so first delete an existing StatefulSet with --cascade=orphan.`;
}

function describeChange({ remedy, fileKind, changes, remedyLines, lacksBudget }: PodFinding): string {
  const isWorkload = fileKind === 'StatefulSet' || fileKind === 'Deployment';
  const isManifest = isWorkload || fileKind === 'RabbitmqCluster';
  if (remedy === 'budget' && isManifest)
    return lacksBudget ? newBudget : 'Give the PodDisruptionBudget maxUnavailable: 1, and no minAvailable.';
  const own = sentences[remedy]?.[fileKind];
  if (own !== undefined) return own;
  const settings = list(changes.map((change) => change.replace(/ #.*/, '')));
  const { syntax } = remedyLines[0]!;
  if (syntax === 'words') return `Use ${settings}.`;
  if (remedy === 'budget-selector') return `In the PodDisruptionBudget, set ${settings}.`;
  const file = isManifest || fileKind === 'scenario' ? `the ${fileKind}` : 'the Helm values';
  const placeInWorkload = isWorkload ? places[remedy] : undefined;
  const place = placeInWorkload ?? (syntax === 'conf' ? 'rabbitmq.conf' : file);
  return `In ${place}, set ${settings}.`;
}
