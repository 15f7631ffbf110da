/** Checks the pods in manifests and Helm values that the user named one by one. */
import { readText } from '../../inputs/text-file.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import type { Warning } from '../../scenario/problem.ts';
import { importClusterFiles, unknownClustering } from '../readers/cluster-scenario.ts';
import type { ScenarioOfCluster } from '../readers/cluster/scenario-of-cluster.ts';
import { canBeSet } from '../readers/cluster/set-rows.ts';
import { readSettingsFiles } from '../readers/project/settings-file.ts';
import { applyRules, describeNamedFiles, describeSource, type Risk } from '../rules/index.ts';
import {
  type FurtherRisks,
  splitFurtherRisks,
  listPodFindings,
  type RatedPodFinding,
} from './static-findings.ts';
import { hasUnknownSetting, readAsAudit } from './check-project.ts';
import type { AuditSource } from '../readers/audit-sources.ts';

export interface CheckedPods extends FurtherRisks {
  readonly file: string;
  readonly name: string;
  readonly replicas: number;
  /** False if the set cannot be simulated, so that its pods were not judged. */
  readonly isChecked: boolean;
  /** False if its pods were not judged, or a decisive setting is unknown. */
  readonly isReadInFull: boolean;
  readonly warnings: readonly Warning[];
  readonly findings: readonly RatedPodFinding[];
  readonly notes: readonly string[];
}

export interface CheckedManifests {
  /** What was guessed or not checked. */
  readonly caveats: readonly string[];
  readonly clusters: readonly CheckedPods[];
}

/** Rejects with ScenarioError, and UsageError if the files have no pods. */
export async function checkManifests(files: readonly string[]): Promise<CheckedManifests> {
  const { kubernetes } = readSettingsFiles(files.map((file) => ({ file, text: readText(file) })));
  // Without replicas there are no nodes, and so no scenario.
  if (kubernetes === null || kubernetes.set === null || kubernetes.set.replicas === 0)
    throw new UsageError(
      `nothing was checked: ${files.join(', ')} ${files.length === 1 ? 'has' : 'have'} no RabbitMQ pods`,
      'include the StatefulSet, the RabbitmqCluster or the Helm values',
    );
  const audited = await readAsAudit(files);
  const checked = [kubernetes.set.name, ...kubernetes.others].map((cluster) =>
    checkCluster(importClusterFiles({ conf: files, cluster }), audited),
  );
  const unused = kubernetes.unused.map((file) => `Not checked: ${file} does not describe RabbitMQ pods.`);
  return {
    caveats: [...new Set(checked.flatMap(({ caveats }) => caveats)), ...unused],
    clusters: checked.map(({ pods }) => pods),
  };
}

function checkCluster(
  read: ScenarioOfCluster,
  audited: readonly AuditSource[],
): {
  readonly pods: CheckedPods;
  readonly caveats: readonly string[];
} {
  const cluster = describeNamedFiles(read);
  const { risks, unchecked } = applyRules(cluster);
  const { name, replicas, home, clustering, keys } = read.set!;
  // That reading also has the images, variables and plugins of the containers.
  const source = audited.find((each) => each.source === 'files' && each.files.scenario?.set?.name === name);
  const all = source?.source === 'files' ? applyRules(describeSource(source)).risks : risks;
  const findings = listPodFindings(risks);
  // A warning or a caveat does not show that a risk fails the check, so neither stands for a critical one.
  const isPrinted = ({ kind, severity, detail }: Risk): boolean =>
    kind === 'never_join'
      ? findings.some(({ remedy }) => remedy === 'discovery')
      : severity !== 'critical' && (detail?.warning !== undefined || kind === 'zone_spread');
  const isChecked = canBeSet(read.set!);
  const zone = `A majority of the pods of "${name}" may run in one zone: nothing spreads them across zones.`;
  return {
    pods: {
      file: home.origin.file,
      name,
      replicas,
      isChecked,
      isReadInFull: isChecked && !(source?.source === 'files' && hasUnknownSetting(source.files)),
      warnings: [...read.warnings, ...risks.flatMap(({ detail }) => detail?.warning ?? [])],
      findings,
      ...splitFurtherRisks(
        all.filter(({ kind, severity }) => kind !== 'lint' || severity === 'critical'),
        isPrinted,
      ),
      notes: [
        ...(clustering === 'unknown' && replicas > 1 ? [`${name}: ${unknownClustering}`] : []),
        ...keys.flatMap(({ key, remark }) => (remark === undefined ? [] : [`${name}: ${key}: ${remark}`])),
      ],
    },
    caveats: [
      // No rule for pods depends on clients, and `isChecked` stands for pods that were left out.
      ...cluster.model.assumptions.filter(({ kind }) => kind !== 'clients').map(({ message }) => message),
      ...unchecked
        .filter(({ kind, location }) => kind !== 'pods' && location !== null)
        .map(({ message }) => message),
      ...(risks.some(({ kind }) => kind === 'zone_spread') ? [zone] : []),
    ],
  };
}
