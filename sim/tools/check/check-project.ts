/** Checks the clusters in folders, Compose files, kustomizations, configuration files and definitions. */
import { isClusterFile, isCompose } from '../../inputs/cluster-file.ts';
import { isFolder, tryReadText } from '../../inputs/text-file.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { ScenarioError } from '../../scenario/problem.ts';
import { isDockerfile } from '../readers/project/dockerfile.ts';
import { isKustomization } from '../readers/project/kubernetes/kustomize.ts';
import { isDefinitionsFile, isSettingsFile } from '../readers/project/loose-files.ts';
import type { ProjectCluster, UnreadFile } from '../readers/project/project.ts';
import { readProject, UNUSED_FILE } from '../readers/project/read-project.ts';
import { readTemplate } from '../readers/project/templates.ts';
import { DECISIVE_PARTS } from '../readers/project/unread-parts.ts';
import { isWrapper } from '../readers/project/wrappers/wrappers.ts';
import { listStaticFindings, isRisk, reportSkipped, type StaticFinding } from './static-findings.ts';
import { mergeFindings, type SharedFinding } from './shared-findings.ts';
import { findChartFolder, matchDeployments } from '../readers/project/choose-deployment.ts';
import { type AuditSource, readAuditSources } from '../readers/audit-sources.ts';
import { canReadTwice } from '../readers/patchable-files.ts';
import { describeSource } from '../rules/index.ts';

export interface CheckedProject {
  readonly clusters: readonly {
    readonly name: string;
    readonly file: string;
    readonly isClean: boolean;
    /** False if one of its files could not be read, or a decisive setting is unknown. */
    readonly isReadInFull: boolean;

    /** Without those that an earlier cluster has on the same line. */
    readonly findings: readonly StaticFinding[];
  }[];
  /** Each mistake of the clusters once, ranked by its damage. */
  readonly mistakes: readonly SharedFinding[];
  /** Files that were not read, and limits that were hit. */
  readonly skipped: readonly StaticFinding[];
  /** The scenario files that were found. */
  readonly scenarios: readonly string[];
}

/** False for scenarios, and for manifests and Helm values, which `check` judges as they are. */
export function isProjectPath(file: string): boolean {
  if (isFolder(file) || isDockerfile(file)) return true;
  const source = { file, text: tryReadText(file) };
  if (isKustomization(file)) return !/^helmCharts:/m.test(source.text);
  if (/^["']?nodes["']?\s*:/m.test(source.text)) return false;
  if (isWrapper(source)) return true;
  if (!/\.ya?ml$/.test(file) && file !== '-' && readTemplate(source) !== null) return true;
  return (
    (isCompose(source.text) ||
      isSettingsFile(source) ||
      isDefinitionsFile(source) ||
      findChartFolder(file) !== undefined) &&
    !isClusterFile(file)
  );
}

/** Rejects with UsageError if the paths have nothing of RabbitMQ, and ScenarioError if a named file is invalid. */
export async function checkProject(paths: readonly string[], deployment?: string): Promise<CheckedProject> {
  const { clusters: all, scenarios, unread, unused, limitsHit } = readProject(paths);
  const clusters = matchDeployments(all, deployment);
  if (clusters.length + scenarios.length === 0) {
    const reasons = [...unread.map((each) => `${each.location.file}: ${describeUnread(each)}`), ...limitsHit];
    throw new UsageError(
      reasons.length === 0
        ? `no RabbitMQ configuration was found in ${paths.join(', ')}`
        : `nothing was checked in ${paths.join(', ')}`,
      reasons.join(' ') ||
        'pass a folder with Compose files, manifests, Helm values, rabbitmq.conf, definitions or scenarios',
    );
  }
  const audited = clusters.length === 0 ? [] : await readAsAudit(paths, deployment);
  const seen = new Set<string>();
  const isNew = ({ kind, location, message }: StaticFinding): boolean => {
    const key = JSON.stringify([kind, location, message]);
    return !seen.has(key) && Boolean(seen.add(key));
  };
  const checked = clusters.map((cluster) => {
    const source = audited.find(({ name }) => name === cluster.name);
    const findings = listStaticFindings(
      cluster,
      source?.source === 'files' ? describeSource(source) : undefined,
    );
    const isReadInFull =
      !unread.some(({ location }) => cluster.files.includes(location.file)) && !hasUnknownSetting(cluster);
    return {
      name: cluster.name,
      file: cluster.location.file,
      isClean: !findings.some(isRisk),
      isReadInFull,

      findings,
    };
  });
  return {
    clusters: checked.map((each) => ({ ...each, findings: each.findings.filter(isNew) })),
    mistakes: mergeFindings(checked),
    skipped: [
      ...unread.map((each) =>
        each.isDoubtful
          ? reportSkipped('unjudged_broker', 'Not judged', describeUnread(each), each.location)
          : reportSkipped('unread_file', 'Not read', describeUnread(each), each.location),
      ),
      ...unused.map((file) => reportSkipped('unused_file', 'Not used', UNUSED_FILE, { file, line: 1 })),
      ...limitsHit.map((sentence) => reportSkipped('search_limit', 'Search cut short', sentence, null)),
    ],
    scenarios,
  };
}

/** The same clusters with the code and the scripts around them. Empty if `audit` would refuse the paths. */
export async function readAsAudit(
  paths: readonly string[],
  deployment?: string,
): Promise<readonly AuditSource[]> {
  if (!paths.every(canReadTwice)) return [];
  try {
    return (await readAuditSources(paths, { deployment })).clusters;
  } catch (error) {
    if (error instanceof UsageError || error instanceof ScenarioError) return [];
    throw error;
  }
}

/** True if a setting that decides the verdict comes from something that no reader takes in. */
export function hasUnknownSetting({ unreadParts }: ProjectCluster): boolean {
  return unreadParts.some(({ kind }) => DECISIVE_PARTS.includes(kind));
}

function describeUnread({ message, command }: UnreadFile): string {
  return command === null ? message : `${message} Check the result of: ${command}`;
}
