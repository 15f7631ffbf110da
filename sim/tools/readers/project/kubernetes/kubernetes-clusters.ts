/** Finds the clusters in manifests, kustomizations and Helm values, each with the resources that belong to it. */
import path from 'node:path';
import { listCharts } from '../../../../inputs/manifests/recognise-values.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';
import { quoteArgument } from '../../../../scenario/text/quote-argument.ts';
import { joinDefinitions } from '../../cluster/definition-sources.ts';
import { readClusterName, readTopologyRows } from '../../cluster/topology-objects.ts';
import { selectByKind, findUnmatchedBudgets } from '../../kubernetes/manifests/related-resources.ts';
import { type ChartValues, type ReadValues, releaseValues } from '../../kubernetes/manifests/chart-values.ts';
import {
  findInstalledOperators,
  isOperatorImage,
  readOperatorValues,
} from '../../kubernetes/manifests/operator-installs.ts';
import { findBrokerContainer } from '../../kubernetes/manifests/pod-spec.ts';
import { findBrokerSets } from '../../kubernetes/manifests/stateful-sets.ts';
import { type FoundCluster, createLooseCluster } from '../assemble.ts';
import { brokerVariable } from '../broker.ts';
import { describeUnsureBroker, isNamedLikeBroker, runsBroker } from '../image.ts';
import type { Literal, MentionFinder } from '../project.ts';
import type { ProjectGap } from '../../cluster/gap.ts';
import { isInside, measureDistance, toLocation, type ProjectFiles } from '../project-files.ts';
import { readCharts, listReleases } from '../helm/charts.ts';
import { renderOwnReleases } from '../helm/own-releases.ts';
import { findOverlays } from './kustomize.ts';
import { readWorkloadCluster } from './workload.ts';
import { listResources } from '../../kubernetes/manifests/resources.ts';
import type { Wrappers } from '../wrappers/wrappers.ts';

/** Resources that are applied together. */
interface Group {
  /** The kustomization or values file; null for plain manifests. */
  readonly entry: string | null;
  readonly resources: readonly Part[];
  readonly lists: readonly Part[];
  readonly gaps: readonly ProjectGap[];
}

export function findKubernetesClusters(
  files: ProjectFiles,
  mentions: MentionFinder,
  wrappers: Wrappers,
): readonly FoundCluster[] {
  const { uses, own } = readCharts(files);
  const overlays =
    files.found.some(({ text }) => /rabbit/i.test(text)) ||
    files.found.some(({ file }) => files.isNamed(file))
      ? findOverlays(files)
      : [];
  for (const file of overlays.flatMap((overlay) => [...overlay.files])) files.claim(file);
  const loose = findLooseDocuments(files);
  const groups: readonly Group[] = [
    ...overlays.map(({ file, resources, kustomizations, gaps }) => ({
      entry: file,
      resources,
      lists: kustomizations,
      gaps,
    })),
    ...own
      .flatMap((chart) => renderOwnReleases(chart, files))
      .map((release) => ({ ...release, lists: [], gaps: [] })),
    {
      entry: null,
      resources: [
        ...loose.flatMap((each) => files.attempt(() => listResources([each])) ?? []),
        ...wrappers.resources,
      ],
      lists: loose,
      gaps: [],
    },
  ];
  const everything = [...findOperators(groups, files), ...groups.flatMap(({ resources }) => resources)];
  const clusters = [
    ...groups
      .flatMap((group) => findClusters(group, everything, files, mentions))
      .map((each) => wrappers.complete(each)),
    ...[...listReleases(uses, files), ...wrappers.releases].flatMap((release) => {
      const { chart, entry, files: read } = release;
      const cluster = readWorkloadCluster(
        {
          subject: chart,
          resources: findSupportingResources(chart.values, groups.at(-1)!.resources, []),
          entry,
          gaps: [],
        },
        files,
        mentions,
      );
      const wrapped = wrappers.releases.find((each) => each === release);
      return cluster === null
        ? []
        : wrappers.complete({ ...cluster, files: [...read, ...cluster.files] }, wrapped);
    }),
  ];
  for (const { file, gaps } of overlays.filter(
    (overlay) => !clusters.some(({ entry }) => entry === overlay.file),
  )) {
    const readLine = ({ location }: ProjectGap): string =>
      files.textWithoutComments(location.file).split('\n')[location.line - 1] ?? '';
    const gap = gaps.find((each) => files.isNamed(file) || /rabbit/i.test(readLine(each)));
    const command = `kubectl kustomize ${quoteArgument(path.dirname(file))} > rendered.yaml`;
    if (gap !== undefined) files.skip(gap.location, `This kustomization depends on ${gap.what}.`, command);
  }
  return [...clusters, ...findOrphanedObjects(everything)];
}

/** The cluster operators that no file has as a Deployment. */
function findOperators(groups: readonly Group[], files: ProjectFiles): readonly Part[] {
  if (groups.every(({ resources }) => selectByKind(resources, 'RabbitmqCluster').length === 0)) return [];
  const installed = groups.flatMap(
    ({ resources, lists }) =>
      files.attempt(() => findInstalledOperators(resources, lists, createValuesReader(files))) ?? [],
  );
  if (installed.length > 0) return installed;
  return files.found
    .filter(({ file, text }) => /\.ya?ml$/.test(file) && /^ *rabbitmqImage:/m.test(text))
    .flatMap(({ file }) => files.documentsIfValid(file) ?? [])
    .flatMap((values) => readOperatorValues(values) ?? []);
}

function findLooseDocuments(files: ProjectFiles): readonly Part[] {
  const manifests = files.unclaimed.filter(
    ({ file, text }) =>
      (/\.(?:ya?ml|json)$/.test(file) || files.isNamed(file)) &&
      /^(?:kind|releases|\s{0,4}"kind")\s*:/m.test(text),
  );
  if (!manifests.some(({ text }) => /rabbit|rmq|\b5672\b/i.test(text))) return [];
  return manifests.flatMap(({ file, text }) => {
    if (/^kind: *CustomResourceDefinition/m.test(text) && !/^kind: *Rabbitmq|cluster-operator:/m.test(text))
      return [];
    const mayBeBroker = /^kind: *["']?Rabbitmq|image:.*rabbit|rabbitmq\.conf|chart:.*rabbit/im.test(text);
    const documents = (mayBeBroker ? files.documents(file) : files.documentsIfValid(file)) ?? [];
    if (documents.some((each) => each.has('kind') || listCharts(each).length > 0)) files.claim(file);
    return documents;
  });
}

function findClusters(
  group: Group,
  everything: readonly Part[],
  files: ProjectFiles,
  mentions: MentionFinder,
): readonly FoundCluster[] {
  const { resources, gaps } = group;
  for (const resource of resources) skipOtherWorkload(resource, files);
  const operated = selectByKind(resources, 'RabbitmqCluster');
  const built = new Set(operated.map((each) => `${readName(each)}-server`));
  // An export of what the operator built is no workload of its own, and claims no PodDisruptionBudget.
  const isWritten = (each: Part): boolean =>
    each.textAt('kind') !== 'StatefulSet' || !built.has(readName(each));
  const workloads = [
    ...operated,
    ...findBrokerSets(resources).filter((each) => isBroker(each) && isWritten(each)),
  ];
  for (const each of resources.filter(
    (one) => !workloads.includes(one) && isWritten(one) && mayBeBroker(one),
  ))
    files.skipPart(
      toLocation(each.get('kind')!.place),
      describeUnsureBroker(`${each.textAt('kind')} "${readName(each)}"`),
      { isDoubtful: true },
    );
  const releases =
    files.attempt(() => releaseValues(resources, group.lists, createValuesReader(files))) ?? [];
  const subjects: readonly (Part | ChartValues)[] = [
    ...workloads,
    ...releases.filter((each) => isKnown(each, files)),
  ];
  // GitOps repositories apply the operator and the topology from kustomizations of their own.
  const isUnique = (name: string): boolean =>
    selectByKind(everything, 'RabbitmqCluster').filter((each) => readName(each) === name).length === 1;
  const shared = everything.filter((each) => isOperator(each) || isUnique(readClusterName(each) ?? ''));
  return subjects.flatMap((subject) => {
    const home = 'maker' in subject ? subject.values : subject;
    const rivals = workloads.filter((each) => each !== subject && readName(each) === readName(home));
    const related = findSupportingResources(
      home,
      [...new Set([...resources, ...shared])].filter(isWritten),
      rivals,
    );
    const entry = group.entry ?? home.origin.file;
    const read = (...more: readonly Part[]): FoundCluster | null =>
      readWorkloadCluster({ subject, resources: [...related, ...more], entry, gaps }, files, mentions);
    const cluster = read();
    const peers = findPeers(home, workloads);
    if (cluster === null) return [];
    const literals = [...(cluster.literals ?? []), ...findUnlistedBudget(group, read, files)];
    const clusterHint = 'Other workloads have the same Erlang cookie, so they may form a cluster.';
    return { ...cluster, literals, ...(peers.length > 1 && { peers, clusterHint }) };
  });
}

/** A PodDisruptionBudget beside a kustomization that no overlay lists, although it would select the pods. */
function findUnlistedBudget(
  { entry, lists }: Group,
  readWith: (budget: Part) => FoundCluster | null,
  files: ProjectFiles,
): readonly Literal[] {
  return (entry === null ? [] : lists).flatMap(({ origin: { file: list } }) =>
    files.found
      .filter(({ file, text }) => isInside(file, path.dirname(list)) && text.includes('PodDisruptionBudget'))
      .flatMap(({ file }) => selectByKind(files.documentsIfValid(file) ?? [], 'PodDisruptionBudget'))
      .filter((budget) =>
        readWith(budget)?.kubernetes?.set?.keys.some(({ part }) => part === budget.get('spec')),
      )
      .map(({ origin }): Literal => ({
        kind: 'unlisted_budget',
        name: path.relative(path.dirname(list), origin.file),
        location: { file: list, line: 1 },
      })),
  );
}

/** The names of the workloads in the same folder and namespace that have the same Erlang cookie. */
function findPeers(home: Part, workloads: readonly Part[]): readonly string[] {
  const toCookieKey = (workload: Part): string | undefined => {
    const cookie = findBrokerContainer(workload.get('spec', 'template', 'spec'))
      ?.itemsAt('env')
      .find((each) => /^RABBITMQ_ERL(?:ANG)?_COOKIE$/.test(each.textAt('name')));
    const place = [path.dirname(workload.origin.file), workload.textAt('metadata', 'namespace')];
    return cookie && JSON.stringify([...place, cookie.data]);
  };
  const key = toCookieKey(home);
  return key === undefined
    ? []
    : [...new Set(workloads.filter((each) => toCookieKey(each) === key).map(readName))];
}

/** Only StatefulSets and Deployments are modelled. A resource with an owner is part of another workload. */
function skipOtherWorkload(resource: Part, files: ProjectFiles): void {
  const kind = resource.textAt('kind');
  if (!/^(?:Pod|DaemonSet|ReplicaSet|ReplicationController|DeploymentConfig|Rollout)$/.test(kind)) return;
  const container = findBrokerContainer(resource.get('spec', 'template', 'spec') ?? resource.get('spec'));
  const isTool = container?.scalars.some(({ text }) => /rabbitmqadmin|\bcurl\b/.test(text)) === true;
  if (container === null || isTool || resource.get('metadata', 'ownerReferences') !== null) return;
  const hasPort = container.itemsAt('ports').some((each) => each.textAt('containerPort') === '5672');
  if (runsBroker(container.textAt('image'), hasPort))
    files.skipCode(
      toLocation(resource.get('kind')!.place),
      `This ${kind} runs RabbitMQ, but Watership only reads StatefulSets, Deployments and RabbitmqClusters.`,
    );
}

function readName(resource: Part): string {
  return resource.textAt('metadata', 'name');
}

function isOperator(resource: Part): boolean {
  return resource
    .itemsAt('spec', 'template', 'spec', 'containers')
    .some((each) => isOperatorImage(each.textAt('image')));
}

function isBroker(workload: Part): boolean {
  const container = findBrokerContainer(workload.get('spec', 'template', 'spec'))!;
  const hasVariable = container.itemsAt('env').some((each) => brokerVariable.test(each.textAt('name')));
  const hasPort = container.itemsAt('ports').some((each) => each.textAt('containerPort') === '5672');
  return runsBroker(container.textAt('image'), hasVariable || hasPort) || (hasVariable && hasPort);
}

/** The manifests of applications often list the port that they connect to, so a port counts only in a StatefulSet. */
function mayBeBroker(workload: Part): boolean {
  const kind = workload.textAt('kind');
  const container = findBrokerContainer(workload.get('spec', 'template', 'spec'));
  if (container === null || !['StatefulSet', 'Deployment'].includes(kind)) return false;
  return (
    isNamedLikeBroker(container.textAt('image')) ||
    container.itemsAt('env').some((each) => brokerVariable.test(each.textAt('name'))) ||
    (kind === 'StatefulSet' &&
      container.itemsAt('ports').some((each) => each.textAt('containerPort') === '5672'))
  );
}

function isKnown({ isIdentified, values, version }: ChartValues, files: ProjectFiles): boolean {
  if (!isIdentified)
    files.skip(
      toLocation((version ?? values).place),
      'The chart of this release is not one that Watership knows.',
      'helm template CHART --values VALUES > rendered.yaml',
    );
  return isIdentified;
}

/** Argo CD names values files from the root of a repository, and other tools from their own file. */
function createValuesReader(files: ProjectFiles): ReadValues {
  return (name, holder) => {
    const fromRoot = /^\$\w+\/(.*)$/s.exec(name)?.[1];
    const file =
      fromRoot === undefined
        ? files.resolve(path.dirname(holder.origin.file), name)
        : (files.found.find((each) => `/${files.shortName(each.file)}`.endsWith(`/${fromRoot}`))?.file ??
          null);
    if (file === null) return null;
    const values = files.documentsIfValid(file)?.[0] ?? null;
    if (values !== null) files.claim(file);
    return values;
  };
}

/**
 * The resources that may belong to a workload: of each name the nearest. Those nearer to a rival, a workload of the
 * same name, belong to another environment.
 */
function findSupportingResources(
  home: Part,
  resources: readonly Part[],
  rivals: readonly Part[],
): readonly Part[] {
  const away = (resource: Part, from: Part): number =>
    measureDistance(resource.origin.file, from.origin.file);
  const stray = new Set(findUnmatchedBudgets(resources));
  const own = new Set(findUnmatchedBudgets([home, ...selectByKind(resources, 'PodDisruptionBudget')]));
  const isRelevant = (resource: Part): boolean => {
    const kind = resource.textAt('kind');
    if (kind !== 'PodDisruptionBudget')
      return (
        /^(?:Service|ConfigMap|Secret|StorageClass|PersistentVolumeClaim)$/.test(kind) ||
        isOperator(resource) ||
        readClusterName(resource) !== null
      );
    if (home.has('kind') && !own.has(resource)) return true;
    const isAboutBroker = resource.scalars.some(
      ({ text }) => /rabbit/i.test(text) || text === readName(home),
    );
    return stray.has(resource) && (isAboutBroker || (home.has('kind') && away(resource, home) < 0));
  };
  const nearest = new Map<string, Part>();
  for (const resource of resources.filter(isRelevant).toSorted((a, b) => away(b, home) - away(a, home)))
    if (rivals.every((rival) => away(resource, rival) >= away(resource, home)))
      nearest.set(`${resource.textAt('kind')} ${readName(resource)}`, resource);
  return [...nearest.values()];
}

/** Topology objects for a cluster that is defined elsewhere. */
function findOrphanedObjects(resources: readonly Part[]): readonly FoundCluster[] {
  const defined = new Set(selectByKind(resources, 'RabbitmqCluster').map(readName));
  const names = new Set(resources.flatMap((each) => readClusterName(each) ?? []));
  return [...names]
    .filter((name) => !defined.has(name))
    .flatMap((name) => {
      const rows = readTopologyRows(resources, name);
      if (rows[0] === undefined) return [];
      const cluster = createLooseCluster(
        name || 'rabbitmq',
        toLocation(rows[0].place),
        rows.map(({ place }) => place.file),
      );
      return [{ ...cluster, definitions: joinDefinitions([], rows) }];
    });
}
