/** The Kubernetes checks of `check`, for the pods of a project's cluster. */
import { loadText } from '../../../scenario/load.ts';
import type { ManifestRemedy } from '../../../output/fix-text/manifest-lines.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import type { HazardId } from '../../../catalog/rules/hazard-id.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { toLocation } from '../../readers/project/project-files.ts';
import type { ScenarioOfCluster } from '../../readers/cluster/scenario-of-cluster.ts';
import { findLiterals } from '../cluster/file-origins.ts';
import {
  checkSet,
  type ClusterOfPods,
  mayShareZone,
  locateMissingKey,
  listPodCaveats,
  type PodFinding,
} from './check-pods.ts';
import { toPodFinding } from './pod-finding.ts';
import { reportUnknown, type CheckedCluster, createProblem, type StaticCheck } from './problem.ts';
import { adviseLargerLimit, MEMORY_OVERRIDE_NEEDS } from './small-limit.ts';
import { canBeSet } from '../../readers/cluster/set-rows.ts';
import { createRisk, type Detection } from '../rule.ts';

/** `%` stands for the quoted name of the cluster. */
const titles: Partial<Record<ManifestRemedy | HazardId, string>> = {
  'KB-HAZ-10': 'A memory or disk alarm makes the pods of % unready, which locks out consumers',
  'KB-HAZ-13': 'The PodDisruptionBudget of % allows no evictions',
  'KB-HAZ-14': 'A rolling update of % stops the next pod before the previous one has recovered',
  parallel: 'The pods of % can block each other after a failure, because they start in order',
  names: 'The pods of % have no DNS records until they are ready',
  'startup-probe': 'The liveness probe of % kills a pod that boots slowly',
  'old-startup-probe': 'The startup probe of % never passes',
  'probe-timeout': 'The liveness probe of % has a short timeout',
  hook: 'A rolling update of % can stop two pods at once',
  'hook-time': 'A rolling update of % can stop two pods at once',
  grace: 'The pods of % have little time to shut down',
  budget: 'Draining worker nodes can evict a majority of the pods of %',
  'budget-selector': 'The PodDisruptionBudget does not select the pods of %',
  volumes: 'The pods of % have no persistent volume for their data',
  'network-volumes': 'The data of % is tied to worker nodes',
  'host-names': 'A new pod of % gets a new node name, so it ignores the data on its volume',
  memory: 'RabbitMQ in % does not know its memory limit',
  'memory-with-limit': 'RabbitMQ in % does not know its memory limit',
  'clean-up': 'Automatic node cleanup can remove a restarting pod of %',
};

/** Other Kubernetes objects may provide these. */
const AROUND_PODS: ReadonlySet<ManifestRemedy> = new Set(['budget', 'names']);

function isAboutMemory(remedy: ManifestRemedy): boolean {
  return remedy.startsWith('memory');
}

export const checkPodsThemselves: StaticCheck = (cluster) => [
  ...judgePods(cluster, (remedy) => !AROUND_PODS.has(remedy) && !isAboutMemory(remedy)),
  ...remarkOnPods(cluster),
];

export const checkObjectsAroundPods: StaticCheck = (cluster) =>
  judgePods(cluster, (remedy) => AROUND_PODS.has(remedy));

export const checkPodMemory: StaticCheck = (cluster) =>
  cluster.brokers.some(({ variables }) => variables.has('RABBITMQ_VM_MEMORY_HIGH_WATERMARK'))
    ? []
    : judgePods(cluster, isAboutMemory);

const judged = new WeakMap<
  ScenarioOfCluster,
  { readonly read: ClusterOfPods; readonly findings: readonly PodFinding[] }
>();

function judgeOnce({ scenario }: CheckedCluster) {
  if (!scenario?.set) return null;
  const { set } = scenario;
  return getOrInsert(judged, scenario, () => {
    const read = { ...scenario, set, scenarios: loadText('manifest', scenario.text) };
    return { read, findings: canBeSet(set) ? checkSet(read) : [] };
  });
}

function judgePods(
  cluster: CheckedCluster,
  isWanted: (remedy: ManifestRemedy) => boolean,
): readonly Detection[] {
  const { name, nodes, peers } = cluster;
  const { read, findings = [] } = judgeOnce(cluster) ?? {};
  if (read === undefined) return [];
  // If a setting of the pods is unknown, a weakness of the defaults may not apply.
  const trustsDefaults = cluster.gaps.every(({ hides }) => hides !== 'pods');
  const isStated = ({ remedy, file, line }: PodFinding): boolean =>
    remedy === 'volumes' ||
    read.set.keys.some(({ part }) => part?.origin.file === file && part.place.line === line);
  const certain = findings.filter((each) => isWanted(each.remedy) && (trustsDefaults || isStated(each)));
  const chart = read.set.keys.find(({ key, part }) => key === 'chart' && part === null)?.value;
  const assumption =
    typeof chart === 'string' ? ` This assumes the defaults of version ${chart} of Bitnami's chart.` : '';
  const limitBytes = read.scenarios[0]?.nodes[0]?.containerLimitBytes;
  const larger = limitBytes === undefined ? null : adviseLargerLimit(cluster, limitBytes);
  const [unlisted] = findLiterals(cluster, 'unlisted_budget');
  return certain.map((found) => {
    const finding = toPodFinding(found);
    return createRisk({
      ...finding,
      message: finding.message + assumption,
      fix: finding.fix && {
        summary:
          finding.fix.summary +
          (peers !== undefined && found.remedy === 'host-names'
            ? ' Give each workload a different hostname.'
            : ''),
        lines: finding.fix.lines,
        needs: finding.fix.lines.some(({ place }) => place === 'rabbitmq.conf') ? ['rabbitmq.conf'] : [],
      },
      ...(found.remedy === 'memory' &&
        larger !== null && { fix: { summary: larger, needs: MEMORY_OVERRIDE_NEEDS } }),
      ...(found.lacksBudget && unlisted && adviseListing(unlisted)),
      title:
        ((found.hazard && titles[found.hazard]) ?? titles[found.remedy])?.replace('%', () => `"${name}"`) ??
        `Cluster "${name}": ${found.headline}`,
      nodes,
      key: found.hazard ?? undefined,
      detail: { pod: found },
    });
  });
}

function adviseListing({ name, location }: { readonly name: string; readonly location: FindingLocation }) {
  return {
    message: `Draining worker nodes can evict enough pods at once to leave no majority: ${name} has a PodDisruptionBudget for them, but the kustomization does not list it.`,
    fix: { summary: `Add ${name} to the resources in ${location.file}.`, lines: [] },
    needsJudgement: true,
  };
}

function remarkOnPods(cluster: CheckedCluster): readonly Detection[] {
  const { name, nodes, location } = cluster;
  const { read } = judgeOnce(cluster) ?? {};
  if (read === undefined) return [];
  if (!canBeSet(read.set))
    return [reportUnknown('pods', `The pods of "${name}" were not checked`, '', location)];
  return [
    ...(mayShareZone(read)
      ? [
          createProblem({
            kind: 'zone_spread',
            title: `Nothing requires the pods of "${name}" to run in different zones`,
            message: 'If most of them run in one zone and that zone fails, the cluster loses its majority.',
            location:
              read.set.dialect === 'StatefulSet' || read.set.dialect === 'RabbitmqCluster'
                ? location
                : toLocation(locateMissingKey(read.set, 'topologySpreadConstraints', 'affinity')),
            nodes,
          }),
        ]
      : []),
    ...listPodCaveats(read).map((caveat) => reportUnknown('caveat', caveat.replace(/\.$/, ''), '', location)),
  ];
}
