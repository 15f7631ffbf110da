/** The weaknesses of clusters of pods, with the line of a file whose change prevents each. */
import {
  type FileKind,
  formatRemedyLines,
  type ManifestRemedy,
  type RemedyLine,
} from '../../../output/fix-text/manifest-lines.ts';
import { listProbeCaveats } from '../../../scenario/predictions/probes.ts';
import { readDocuments } from '../../../inputs/manifests/documents.ts';
import type { Place } from '../../../scenario/problem.ts';
import { type HazardId, isHazardId } from '../../../catalog/rules/hazard-id.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { findPodRelease } from '../../../scenario/series.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { DEFAULT_VERSION } from '../../../catalog/versions/versions.ts';
import { describeRelease } from '../../../catalog/versions/releases.ts';
import { findManifestWeaknesses, addRenamingRemedy, mentionStrayBudget } from '../pods/of-manifest.ts';
import { findWeaknesses } from '../pods/judge.ts';
import { formatWeakness, type PodWeakness } from '../../readers/kubernetes/weakness.ts';
import { findZoneWeaknesses } from '../../readers/kubernetes/zones.ts';
import { findValuesAnchor, type FoundSet } from '../../readers/kubernetes/manifests/found-set.ts';
import { beforePageProbe, firstWithPageProbe } from '../../readers/kubernetes/manifests/operator-clusters.ts';
import { requiresZoneSpread } from '../../readers/kubernetes/manifests/placement.ts';
import { fitChanges } from './pod-fix-lines.ts';
import type { ScenarioOfCluster } from '../../readers/cluster/scenario-of-cluster.ts';
import type { Cluster } from '../cluster/cluster.ts';

/** Weaknesses that one change of a file prevents. The headline is that of the first. */
export interface PodFinding extends Pick<PodWeakness, 'headline' | 'lacksBudget'> {
  readonly file: string;
  readonly line: number;
  readonly sentences: readonly string[];
  /** The lines to write there. */
  readonly remedyLines: readonly RemedyLine[];
  /** Their texts. */
  readonly changes: readonly string[];
  readonly fileKind: FileKind;
  readonly remedy: ManifestRemedy;
  readonly hazard: HazardId | null;
}

export interface ClusterOfPods extends ScenarioOfCluster {
  readonly set: FoundSet;
  readonly scenarios: readonly Scenario[];
}

/** Gives each weakness the line to change. The result is empty unless the sources describe pods. */
export function locateWeaknesses(
  { scenario, deployment }: Pick<Cluster, 'scenario' | 'deployment'>,
  weaknesses: readonly PodWeakness[],
): readonly PodFinding[] {
  const read = deployment?.scenario;
  if (read?.set) return locateInManifests({ ...read, set: read.set }, weaknesses);
  if (scenario?.statefulSet === undefined || weaknesses.length === 0) return [];
  const { file, text } = scenario.source;
  const nodes = readDocuments(file, text)[0]?.get('nodes') ?? null;
  const locateKey = (key: string): Place =>
    (nodes?.get(key) ?? nodes)?.place ?? { file, line: 1, column: 1, excerpt: '' };
  return toFindings(weaknesses, { kind: 'scenario', locate: locateKey });
}

export function mayShareZone({ set, zones, scenarios }: ClusterOfPods): boolean {
  return (
    set.replicas >= 3 &&
    zones === null &&
    !requiresZoneSpread(set.home) &&
    !scenarios.flatMap(findWeaknesses).some(({ remedy }) => remedy === 'zones')
  );
}

/** What could not be checked about the pods. */
export function listPodCaveats({ set, invalidSettings, scenarios }: ClusterOfPods): readonly string[] {
  return [
    ...checkUnknownOperator(set),
    ...set.keys
      .filter(({ key }) => invalidSettings.has(key))
      .map(({ key }) => `Not checked: ${key} of "${set.name}": ${invalidSettings.get(key)!.message}.`),
    ...scenarios.flatMap(listProbeCaveats),
  ];
}

/** The startup probe of newer operators calls an endpoint that older brokers lack (KB-44). */
function checkUnknownOperator({ keys, image, isDefaultImage, name }: FoundSet): readonly string[] {
  const isGuessed = keys.some(
    ({ key, value, part }) => key === 'operator' && part === null && value === beforePageProbe,
  );
  const release = /:v?(\d+\.\d+(?:\.\d+)?)/.exec(image)?.[1];
  const hasOwnProbe = keys.some(({ key }) => key === 'startupProbe');
  if (
    !isGuessed ||
    isDefaultImage ||
    hasOwnProbe ||
    release === undefined ||
    describeRelease(release).hasClusterSizePage !== false
  )
    return [];
  return [
    `Cannot tell the version of the cluster operator. With ${firstWithPageProbe} or later, no pod of "${name}" becomes ready, ` +
      `because RabbitMQ ${release} lacks the endpoint for its startup probe. The annotation rabbitmq.com/legacy-startup-probe avoids that.`,
  ];
}

/** What the judgement of scenarios from one file had to assume. */
export function listScenarioCaveats(scenarios: readonly Scenario[]): readonly string[] {
  const isGuessed = scenarios.some(
    ({ statefulSet, isVersionAssumed }) => statefulSet?.template.rabbitmq === null && isVersionAssumed,
  );
  return [
    ...(isGuessed ? [`RabbitMQ ${DEFAULT_VERSION} is a guess: the scenario has no "rabbitmq:".`] : []),
    ...new Set(scenarios.flatMap(listProbeCaveats)),
  ];
}

export function checkSet(pods: ClusterOfPods): readonly PodFinding[] {
  const { set, scenarios, settings, zones, strayBudget } = pods;
  // Where the pods really run counts more than where the simulation would put them.
  const simulated = scenarios
    .map((scenario) => addSizeHint(scenario, pods))
    .flatMap(findWeaknesses)
    .filter(({ remedy }) => remedy !== 'zones' || zones === null);
  const weaknesses = [
    ...addRenamingRemedy(set, simulated).map((each) => mentionStrayBudget(each, strayBudget)),
    ...findZoneWeaknesses(zones ?? []),
    ...findManifestWeaknesses(
      set,
      new Map(settings.map(({ key, value }) => [key, value])),
      scenarios.map(findPodRelease),
    ),
  ];
  return locateInManifests(pods, weaknesses, scenarios[0]?.nodes[0]?.containerLimitBytes);
}

/** The scenario of a cluster's files lacks the settings that are not modelled. */
function addSizeHint(scenario: Scenario, { settings }: ClusterOfPods): Scenario {
  const { statefulSet: set } = scenario;
  const hint = Number(
    settings.findLast(({ key }) => key === 'cluster_formation.target_cluster_size_hint')?.value,
  );
  if (set === undefined || !hint) return scenario;
  return { ...scenario, statefulSet: { ...set, template: { ...set.template, targetClusterSizeHint: hint } } };
}

function locateInManifests(
  { set, settings, strayBudget }: Omit<ClusterOfPods, 'scenarios'>,
  weaknesses: readonly PodWeakness[],
  limitBytes?: number,
): readonly PodFinding[] {
  const values = new Map(settings.map(({ key, value }) => [key, value]));
  const selector = strayBudget?.get('spec', 'selector') ?? strayBudget;
  const locateKey = (key: string): Place =>
    key === 'podDisruptionBudget' && selector ? selector.place : locateInSet(set, key);
  return toFindings(weaknesses, { kind: set.dialect, locate: locateKey, limitBytes }).map((each) => ({
    ...each,
    ...stateChanges(fitChanges(each, set, values)),
  }));
}

function stateChanges(remedyLines: readonly RemedyLine[]): Pick<PodFinding, 'changes' | 'remedyLines'> {
  return { changes: remedyLines.map(({ text }) => text), remedyLines };
}

/** Where a missing setting belongs. */
export function locateMissingKey(set: FoundSet, ...keys: string[]): Place {
  return (findValuesAnchor(set, keys) ?? set.home).place;
}

function locateInSet(set: FoundSet, wanted: string): Place {
  const { keys, replicasPart, memoryLimit, home } = set;
  if (wanted === 'memory' && memoryLimit !== null) return memoryLimit.place;
  const part = wanted === 'replicas' ? replicasPart : keys.find(({ key }) => key === wanted)?.part;
  const pod = wanted === 'terminationGracePeriodSeconds' ? home.get('template', 'spec') : null;
  return (part ?? pod)?.place ?? locateMissingKey(set, wanted);
}

interface Changed {
  readonly kind: FileKind;
  readonly locate: (key: string) => Place;
  /** The memory limit of the broker's container, if it is known. */
  readonly limitBytes?: number | undefined;
}

function toFindings(
  weaknesses: readonly PodWeakness[],
  { kind, locate, limitBytes }: Changed,
): readonly PodFinding[] {
  return mergePodFindings(
    weaknesses.map((weakness) => {
      const { key, remedy, headline, lacksBudget, hazard } = weakness;
      const { file, line } = locate(key);
      return {
        file,
        line,
        headline,
        sentences: [formatWeakness(weakness)],
        ...stateChanges(formatRemedyLines(remedy, kind, limitBytes)),
        fileKind: kind,
        remedy,
        ...(lacksBudget && { lacksBudget }),
        hazard: isHazardId(hazard) ? hazard : null,
      };
    }),
  );
}

/** Makes one finding of those that the same change prevents. */
export function mergePodFindings<Found extends PodFinding>(findings: readonly Found[]): readonly Found[] {
  const groups = groupBy(findings, ({ file, line, changes }) => [file, line, ...changes].join('\n'));
  return [...groups.values()].map((group) => ({
    ...group[0]!,
    sentences: [...new Set(group.flatMap(({ sentences }) => sentences))],
    hazard: group.find(({ hazard }) => hazard !== null)?.hazard ?? null,
  }));
}
