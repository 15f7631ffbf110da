/** Finds the RabbitMQ clusters in folders and files. It runs none of their code, and contacts nothing. */
import path from 'node:path';
import { isFolder, readText } from '../../../inputs/text-file.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { formatCounted, formatNumber } from '../../../text/phrases.ts';
import type { TextFile } from '../kubernetes/manifests/cluster-files.ts';
import { joinSettings } from './settings-file.ts';
import { isNodeSetting } from '../cluster/yaml-settings.ts';
import type { ReadContext } from '../read-context.ts';
import { assembleCluster, type FoundCluster, isFixture, guessPurpose } from './assemble.ts';
import { assignFlags } from './cluster-flags.ts';
import { composeClusters } from './compose/compose-clusters.ts';
import { findKubernetesClusters } from './kubernetes/kubernetes-clusters.ts';
import { findDockerfileClusters, findLooseClusters } from './loose-files.ts';
import { findRepository } from './repository.ts';
import type { MentionFinder, Mentions, Project, ProjectCluster } from './project.ts';
import { isInside, ProjectFiles } from './project-files.ts';
import { findContainerClusters } from './provisioning/docker-run.ts';
import { selectProvisioningFiles, skipUnevaluated, assignLiterals } from './provisioning/provisioning.ts';
import { readTemplate } from './templates.ts';
import { type ProjectLimits, projectLimits } from './walk.ts';
import { assignUnreadParts } from './unread-parts.ts';
import { findChartFolder } from './choose-deployment.ts';
import { qualifyName } from './qualified-name.ts';
import { IMPORT_COMMAND } from './late-join.ts';
import { createOrigin, locateOffset } from '../../../scenario/text/document.ts';
import { looksLikeDefinitions } from '../cluster/definition-sources.ts';
import { Wrappers } from './wrappers/wrappers.ts';
import { refuse } from '../refuse.ts';

const STRATEGY = /cluster_partition_handling/;

/** What to say about each file in `unused`. */
export const UNUSED_FILE =
  'This file was not used: no RabbitMQ deployment, configuration, definitions or alert rules were recognised in it.';

/**
 * Throws UsageError if a path cannot be read, and ScenarioError if a named file is invalid. An invalid file that is
 * found in a folder is listed in `unread` instead.
 */
export function readProject(
  paths: readonly string[],
  limits: ProjectLimits = projectLimits,
  usesTools = false,
  context: ReadContext = {},
): Project {
  const project = readPaths(paths, limits, usesTools, context);
  if (project.clusters.length > 0) return project;
  // The values of a team's own chart mean nothing without its templates.
  const charts = new Set(paths.flatMap((file) => findChartFolder(file) ?? []));
  if (charts.size === 0) return project;
  const whole = readPaths([...paths, ...charts], limits, usesTools, context);
  const named = new Set(paths.map((file) => path.resolve(file)));
  return { ...whole, clusters: whole.clusters.filter(({ entry }) => named.has(path.resolve(entry))) };
}

function readPaths(
  paths: readonly string[],
  limits: ProjectLimits,
  usesTools: boolean,
  context: ReadContext,
): Project {
  const files = new ProjectFiles(limits, usesTools, context);
  for (const given of paths.filter((each) => !isFolder(each))) {
    const file = given === '-' ? given : path.normalize(given);
    const text = context.replacedFiles?.get(file) ?? readText(given);
    const fence = /^\s*(?:```|~~~).*\s/.exec(text)?.[0];
    if (fence !== undefined && looksLikeDefinitions(text.slice(fence.length)))
      refuse(
        locateOffset(createOrigin(file, text), text.search(/\S/)),
        'these definitions are inside a Markdown code fence',
        'remove the lines around the JSON',
      );
    files.addFile({ file, text });
  }
  const repositories = paths.filter(isFolder).flatMap((folder) => files.addFolder(folder));
  const parts = [files, ...repositories].map(findClusters);
  const found = parts.flatMap(({ clusters, ...part }) => clusters.map((cluster) => ({ ...part, cluster })));
  const rank = ({ cluster, files: own }: (typeof found)[number]): number =>
    Number(guessPurpose(cluster, own) === 'development') * 2 +
    Number(cluster.brokers.length === 0 || cluster.platform === 'files');
  const kept = found.toSorted((a, b) => rank(a) - rank(b)).slice(0, limits.clusters);
  const cut = `Only the first ${formatCounted(kept.length, 'cluster')} of ${formatNumber(found.length)} were read. Pass the folders that matter.`;
  const clusters = makeNamesUnique(
    kept.map(({ cluster }) => cluster),
    files,
  ).map((cluster, nth) => assembleCluster(cluster, kept[nth]!.files, kept[nth]!.mentions(cluster)));
  const alertRules = parts.flatMap((part) => part.alertRules);
  const scenarios = parts.flatMap((part) => part.scenarios);
  return {
    clusters,
    alertRules,
    scenarios,
    unread: parts.flatMap((part) => part.files.unread),
    ignored: parts.flatMap((part) => part.files.unreadIgnored),
    unused: listUnusedFiles(files, clusters, [...alertRules, ...scenarios]),
    limitsHit: [
      ...new Set(parts.flatMap((part) => part.files.limitsHit)),
      ...(kept.length < found.length ? [cut] : []),
    ],
  };
}

interface ProjectPart extends Pick<Project, 'alertRules' | 'scenarios'> {
  readonly clusters: readonly FoundCluster[];
  readonly files: ProjectFiles;
  readonly mentions: (cluster: FoundCluster) => Mentions;
}

function findClusters(files: ProjectFiles): ProjectPart {
  const scenarios = files.found.filter(isScenario).map(({ file }) => file);
  for (const file of scenarios) files.claim(file);
  const inCharts = listChartTemplates(files);
  const code = files.found.filter(({ file }) => !inCharts.has(file) && !scenarios.includes(file));
  const wrappers = new Wrappers(code, files);
  skipTemplates(files, inCharts, wrappers);
  const alertRules = files.unclaimed
    .filter((each) => !inCharts.has(each.file) && hasAlertRules(each, files.isNamed(each.file)))
    .map(({ file }) => file);
  const mentions = createMentionFinder(files);
  const running = [
    ...composeClusters(files, mentions),
    ...findKubernetesClusters(files, mentions, wrappers),
    ...findContainerClusters(selectProvisioningFiles(code, files), files, mentions),
  ];
  // Beside a deployment, a Dockerfile is more likely the source of its image than another cluster.
  const images = findDockerfileClusters(files).map((each) =>
    running.length === 0
      ? each
      : { ...each, ownName: each.name, name: `image built by ${files.displayName(each.entry)}` },
  );
  const loose = findLooseClusters(files);
  const read = dropFixtures(attachLooseFiles([...running, ...images], loose, files), files);
  skipUnevaluated(files, read);
  const clusters = assignUnreadParts(
    assignFlags(assignLiterals(read, code, files), files),
    loose,
    files.found.filter(({ file }) => !scenarios.includes(file)),
    files,
    wrappers,
  );
  wrappers.listUnread(clusters);
  const strategyFiles = new Set(running.flatMap(listStrategyFiles));
  const unexplained = files.found.filter(({ file, text }) => !strategyFiles.has(file) && STRATEGY.test(text));
  // The strategy of one deployment says nothing about a cluster that has nodes of its own.
  const findMentions = ({ entry, settings }: FoundCluster): Mentions => {
    if (!joinSettings(settings).some(isNodeSetting)) return mentions(entry);
    const mention = unexplained.find(({ file }) => findRepository(file) === findRepository(entry));
    return { ...mentions(entry), partitions: mention?.file ?? null };
  };
  return { clusters, alertRules, scenarios, files, mentions: findMentions };
}

function listStrategyFiles({ settings }: FoundCluster): readonly string[] {
  return joinSettings(settings)
    .filter(({ key }) => STRATEGY.test(key))
    .flatMap(({ place }) => place?.file ?? []);
}

function isScenario({ file, text }: TextFile): boolean {
  const has = (keys: string): boolean => new RegExp(`^(?:${keys}):`, 'm').test(text);
  return (
    /\.ya?ml$/.test(file) &&
    has('name') &&
    has('nodes') &&
    has('queues|workloads|chaos|rabbitmq|definitions') &&
    !has('kind|services')
  );
}

/** In block style, flow style or JSON. The `alert` of a Grafana dashboard's panel is a table, not a name. */
const ALERT_KEY = /(?:^[ \t]*(?:- +)?|[{,] *)["']?alert["']? *: *(?!null\b|true\b|false\b)[^\s{[]/m;
const EXPR_KEY = /(?:^[ \t]*(?:- +)?|[{,] *)["']?expr["']? *:/m;
const HELM_TEMPLATE = /\{\{-? *(?:include|template|\.Release|\.Values)\b/;

/** Rules that the user named count even without RabbitMQ's metrics: `up == 0` notices a stopped node. */
function hasAlertRules({ file, text }: TextFile, isNamed: boolean): boolean {
  const isAboutBroker = /\.(?:ya?ml|json|rules)$/.test(file) && /\brabbitmq_[a-z]/.test(text);
  if (!isNamed && !isAboutBroker) return false;
  return ALERT_KEY.test(text) && EXPR_KEY.test(text) && !HELM_TEMPLATE.test(text);
}

function listUnusedFiles(
  files: ProjectFiles,
  clusters: readonly ProjectCluster[],
  others: readonly string[],
): readonly string[] {
  const used = new Set([
    ...others,
    ...files.unread.map(({ location }) => location.file),
    ...clusters.flatMap(({ files: own, literals, mentions }) => [
      ...own,
      ...literals.map(({ location }) => location.file),
      ...Object.values(mentions),
    ]),
  ]);
  // A deployment does not list every manifest that it consulted.
  const hasDeployment = clusters.some(({ platform }) => platform !== 'files');
  return (hasDeployment ? files.unclaimed : files.found)
    .map(({ file }) => file)
    .filter((file) => files.isNamed(file) && !used.has(file));
}

/** The templates of Helm charts are reported once for each chart. */
function listChartTemplates(files: ProjectFiles): ReadonlySet<string> {
  const folders = files.found
    .filter(({ file }) => path.basename(file) === 'Chart.yaml')
    .map(({ file }) => path.join(file, '..', 'templates'));
  return new Set(
    files.found.map(({ file }) => file).filter((file) => folders.some((folder) => isInside(file, folder))),
  );
}

/** Code that is applied as a whole, such as a Terraform module, is reported once for each folder. */
function skipTemplates(files: ProjectFiles, inCharts: ReadonlySet<string>, wrappers: Wrappers): void {
  const reported = new Set<string>();
  for (const each of files.unclaimed.filter(({ file }) => !inCharts.has(file))) {
    const template = readTemplate(wrappers.omitRead(each));
    if (template === null) continue;
    const { what, command, line } = template;
    const reason = `This is ${what}, which Watership cannot evaluate.`;
    const key = `${path.dirname(each.file)} ${command}`;
    if (reported.has(key)) files.claim(each.file);
    else if (command === null) files.skipCode({ file: each.file, line }, reason);
    else files.skip({ file: each.file, line }, reason, command);
    reported.add(key);
  }
}

/** What another repository says is no evidence about a deployment. */
function createMentionFinder(files: ProjectFiles): MentionFinder {
  const byRepository = groupBy(files.found, ({ file }) => findRepository(file));
  const found = new Map([...byRepository].map(([repository, own]) => [repository, mentionsIn(own)]));
  return (file) => found.get(findRepository(file)) ?? mentionsIn([]);
}

function mentionsIn(texts: readonly TextFile[]): Mentions {
  const find = (pattern: RegExp): string | null => texts.find(({ text }) => pattern.test(text))?.file ?? null;
  // Definitions in JSON or YAML are read, but a script that writes them is not.
  const mirroring = texts.find(
    ({ file, text }) =>
      !/\.(?:json|ya?ml)$/i.test(file) && !looksLikeDefinitions(text) && /\bha-mode\b/.test(text),
  );
  return {
    joining: find(/\bjoin_cluster\b|rabbitmq_clusterer|\bautocluster\b/),
    policies:
      find(/\bset_policy\b|\/api\/policies|rabbitmq_policy\b|declare policy/) ?? mirroring?.file ?? null,
    importing: find(IMPORT_COMMAND),
    users: find(/\badd_user\b/),
    guest: find(
      /\b(?:delete_user|change_password) +["']?guest\b|\b(?:user|name) *[:=] *["']?guest\b[^]{0,200}?\babsent\b/,
    ),
    defaultUser: find(/default_(?:user|pass)\b(?!\W+guest\b)|load_definitions|rabbitmq_user:[^]*\bguest\b/i),
    partitions: find(STRATEGY),
    khepri: find(/\bkhepri_db\b/),
  };
}

/** Configuration and definitions that the user names beside a deployment belong to it. */
function attachLooseFiles(
  deployed: readonly FoundCluster[],
  loose: readonly FoundCluster[],
  files: ProjectFiles,
): readonly FoundCluster[] {
  const named = loose.find(({ entry }) => files.isNamed(entry));
  if (deployed.length === 0) {
    const found = loose.filter((each) => each !== named);
    return named === undefined || found.length === 0 ? loose : attachLooseFiles(found, [named], files);
  }
  // Beside a deployment, spare files only matter if they describe queues or nodes.
  const others = loose
    .filter(
      (each) =>
        each !== named &&
        (/"(?:auto_delete|durable|pattern)"/.test(each.definitions?.text ?? '') ||
          joinSettings(each.settings).some(isNodeSetting)),
    )
    .map((each) => ({ ...each, ownName: each.name, name: `file ${files.displayName(each.entry)}` }));
  if (named === undefined) return [...deployed, ...others];
  const completed = deployed.map((cluster) => ({
    ...cluster,
    files: [...cluster.files, ...named.files],
    settings: [...cluster.settings, ...named.settings],
    definitions: named.definitions ?? cluster.definitions,
    mountsDefinitions: cluster.mountsDefinitions && named.definitions === null,
  }));
  return [...completed, ...others];
}

/** Configuration that tests load is not a cluster, unless the project has nothing else. */
function dropFixtures(clusters: readonly FoundCluster[], files: ProjectFiles): readonly FoundCluster[] {
  const real = clusters.filter(
    ({ platform, entry }) => platform !== 'files' || files.isNamed(entry) || !isFixture(entry, files),
  );
  return real.length === 0 ? clusters : real;
}

function makeNamesUnique(clusters: readonly FoundCluster[], files: ProjectFiles): readonly FoundCluster[] {
  const byName = groupBy(clusters, ({ name }) => name);
  const counts = new Map<string, number>();
  return clusters.map((cluster) => {
    if (byName.get(cluster.name)!.length === 1) return cluster;
    const name = qualifyName(
      cluster.name,
      files.shortName(cluster.entry).replace(/\/kustomization\.ya?ml$/, ''),
    );
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return {
      ...cluster,
      ownName: cluster.ownName ?? cluster.name,
      name: count === 1 ? name : `${name} (${count})`,
    };
  });
}
