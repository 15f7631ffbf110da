/** The one reading of the operands that all commands share: clusters, their applications and the owner's marks. */
import path from 'node:path';
import { didYouMean } from '../../scenario/text/suggest.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import type { FindingLocation } from '../../analysis/result/finding.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { list, quote } from '../../text/phrases.ts';
import type { Application } from './application-facts.ts';
import type { Project } from './project/project.ts';
import { isInside } from './project/project-files.ts';
import { findRepository } from './project/repository.ts';
import { type ReadContext, runInTime } from './read-context.ts';
import { createNoClusterError, readSources, type SourceCluster, type SourceOptions } from './sources.ts';
import { findDeployments, matchDeployments, rankDeployments } from './project/choose-deployment.ts';
import { applyConfiguredNames } from './cluster/code-routes.ts';
import { applyAnswers, completeModel } from './deployment-scenario.ts';
import { readFactsFile, selectAnswers } from './answers/facts-file.ts';

export type AuditSource = (
  | (SourceCluster & { readonly application?: Application })
  /** Code for which no deployment was found. */
  | { readonly source: 'application'; readonly name: string; readonly application: Application }
) & {
  /** Undefined if the owner has marked nothing. */
  readonly isProduction?: boolean;
  /** True if some of its code may use another deployment instead. */
  readonly sharesCode?: boolean;
  /** True if its code lies nearer to another deployment. */
  readonly borrowsCode?: boolean;
};

export interface AuditSources {
  readonly clusters: readonly AuditSource[];
  readonly project: Project | null;
  readonly applications?: readonly Application[];
  /** Where answers are looked for; null if nowhere. */
  readonly factsFile?: string | null;
}

interface Located {
  readonly location: FindingLocation | null;
}

/** Stands in the place of a cluster's name for code. */
export const APPLICATION = 'application';

const WHAT_IS_READ =
  'Watership reads Compose files, Kubernetes manifests, Helm values, rabbitmq.conf, definitions, and code that declares queues, publishes or consumes';

/** `code` is that of an earlier reading, which saves parsing it again. Rejects with UsageError or ScenarioError. */
export async function readAuditSources(
  operands: readonly string[],
  options: SourceOptions & ReadContext & { readonly production?: readonly string[] | undefined },
  code?: readonly Application[],
): Promise<AuditSources> {
  const facts = readFactsFile(operands, options.facts);
  const named = [...new Set([...operands, facts.definitions ?? []].flat())];
  const { clusters, project } = await readSources(named, { ...options, allowsNone: true }, facts.shared);
  // A running cluster shows what its clients really do.
  const needsCode =
    project !== null && clusters.every(({ source }) => source === 'files' || source === 'scenario');
  const applications = needsCode
    ? (code ??
      (await (await import('./application/read-applications.ts')).readApplications(operands, options)))
    : [];
  if (clusters.length === 0 && !applications.some(isUnderstood) && project !== null) {
    if (project.unread.length > 0) return { clusters, project };
    const [unread] = applications.flatMap((application) => application.unread);
    if (unread === undefined) throw createNoClusterError(operands, project, WHAT_IS_READ);
    throw new UsageError(
      `nothing could be checked in ${list(operands)}`,
      unread.location === null ? unread.reason : `${unread.location.file}: ${unread.reason}`,
    );
  }
  const all = attach(
    markProduction(clusters, options.production ?? []),
    applications.map(applyConfiguredNames),
  );
  if (project === null || !needsCode) return { clusters: all, project, factsFile: facts.file };
  const wanted = matchDeployments(project.clusters, options.deployment);
  const main = rankDeployments(wanted, operands).find(({ scenario }) => scenario !== null);
  const isSelected = options.deployment !== undefined;
  const names = project.clusters.map(({ name }) => name);
  const isDeployed = wanted.some(({ platform, scenario }) => platform !== 'files' && scenario !== null);
  const complete = (each: AuditSource): readonly AuditSource[] => {
    if (each.source !== 'files' || !wanted.includes(each.files)) return isSelected ? [] : [each];
    const borrows = isSelected || (each.files === main && each.isProduction !== false);
    const withCode = borrowCode(each, all);
    const { platform, nodes, scenario } = each.files;
    const isSpare = isDeployed && platform === 'files' && nodes.length === 0;
    const read = borrows ? withCode : each;
    const answered =
      isSpare || scenario === null ? read : applyAnswers(read, selectAnswers(facts, each.name, names), named);
    return [completeModel(answered, project, withCode.application !== undefined)];
  };
  return {
    clusters: runInTime(options.timeLimit, () => all.flatMap(complete)),
    project,
    applications,
    factsFile: facts.file,
  };
}

/** The deployment that matters most, if it has no code near it, gets that of the others in its repository. */
function borrowCode<Source extends AuditSource>(chosen: Source, all: readonly AuditSource[]): Source {
  if (chosen.source !== 'files' || (chosen.application && isUnderstood(chosen.application))) return chosen;
  const { entry } = chosen.files;
  const application = selectCode(
    all.flatMap((each) => each.application ?? []),
    ({ location }) => countSharedFolders(location?.file ?? entry, entry) >= 0,
  );
  return application === undefined
    ? chosen
    : { ...chosen, application, borrowsCode: isUnderstood(application) };
}

/** Undefined if nothing is wanted. */
function selectCode(
  applications: readonly Application[],
  isWanted: (item: Located) => boolean,
): Application | undefined {
  const keep = <Item extends Located>(items: readonly Item[]) => [...new Set(items)].filter(isWanted);
  const part = {
    queues: keep(applications.flatMap(({ queues }) => queues)),
    publishers: keep(applications.flatMap(({ publishers }) => publishers)),
    consumers: keep(applications.flatMap(({ consumers }) => consumers)),
    unread: keep(applications.flatMap(({ unread }) => unread)),
    exempt: keep(applications.flatMap(({ exempt }) => exempt)),
  };
  const quorumMentions = keep(applications.flatMap((each) => each.quorumMentions ?? []));
  return Object.values(part).some((items) => items.length > 0) ? { ...part, quorumMentions } : undefined;
}

function isUnderstood({ queues, publishers, consumers }: Application): boolean {
  return queues.length + publishers.length + consumers.length > 0;
}

/**
 * Each line of an application goes to the nearest deployments of each platform: a Compose file beside the code does
 * not rule out the manifests in another folder.
 */
function attach(
  clusters: readonly AuditSource[],
  applications: readonly Application[],
): readonly AuditSource[] {
  const deployments = clusters.flatMap((cluster) =>
    cluster.source === 'files' && cluster.isProduction !== false ? [cluster] : [],
  );
  const ownersByFile = new Map<string, readonly AuditSource[]>();
  const findOwners = ({ location }: Located): readonly AuditSource[] =>
    getOrInsert(ownersByFile, location?.file ?? '', () => {
      const rated = deployments.map((cluster) => ({
        cluster,
        platform: cluster.files.platform,
        depth: countSharedFolders(location?.file ?? '', cluster.files.entry),
      }));
      // Configuration that nothing deploys is no rival to a deployment.
      const beats = (one: (typeof rated)[number], other: typeof one): boolean =>
        one.platform === other.platform
          ? one.depth > other.depth
          : other.platform === 'files' && one.depth >= other.depth;
      return rated
        .filter((each) => each.depth >= 0 && !rated.some((rival) => beats(rival, each)))
        .map(({ cluster }) => cluster);
    });
  const select = (isWanted: (owners: readonly AuditSource[]) => boolean): Application | undefined =>
    selectCode(applications, (item) => isWanted(findOwners(item)));
  const completed = clusters.map((cluster) => {
    const own = select((owners) => owners.includes(cluster));
    const sharesCode = [...ownersByFile.values()].some(
      (owners) => owners.includes(cluster) && owners.length > 1,
    );
    return own === undefined ? cluster : { ...cluster, application: own, sharesCode };
  });
  const application = select((owners) => owners.length === 0);
  return application ? [{ source: 'application', name: APPLICATION, application }, ...completed] : completed;
}

/** -1 for files of different repositories. */
function countSharedFolders(file: string, other: string): number {
  if (findRepository(file) !== findRepository(other)) return -1;
  const folders = path.resolve(other, '..').split(path.sep);
  const differing = path
    .resolve(file, '..')
    .split(path.sep)
    .concat('')
    .findIndex((folder, nth) => folder !== folders[nth]);
  return Math.min(differing, folders.length);
}

/** A mark is the name of a cluster, or a file or folder that deploys it. Throws UsageError if it matches none. */
function markProduction(clusters: readonly AuditSource[], marks: readonly string[]): readonly AuditSource[] {
  if (marks.length === 0) return clusters;
  const deployments = clusters.flatMap((cluster) => (cluster.source === 'files' ? cluster.files : []));
  const isExact = (cluster: AuditSource, mark: string): boolean =>
    cluster.name === mark ||
    (cluster.source === 'files' && isInside(path.resolve(cluster.files.entry), path.resolve(mark)));
  const matches = (cluster: AuditSource, mark: string): boolean =>
    clusters.some((each) => isExact(each, mark))
      ? isExact(cluster, mark)
      : cluster.source === 'files' && findDeployments(deployments, mark).includes(cluster.files);
  const names = clusters.map(({ name }) => name);
  for (const mark of marks)
    if (!clusters.some((cluster) => matches(cluster, mark)))
      throw new UsageError(
        `--production ${quote(mark)} matches no deployment`,
        didYouMean(mark, names) ?? `expected a file, a folder or one of ${names.map(quote).join(', ')}`,
      );
  return clusters.map((cluster) => ({
    ...cluster,
    isProduction: marks.some((mark) => matches(cluster, mark)),
  }));
}
