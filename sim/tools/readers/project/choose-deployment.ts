/** Which of a project's deployments a command examines. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { didYouMean } from '../../../scenario/text/suggest.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { formatCounted, quote } from '../../../text/phrases.ts';
import { isBesideChart } from './helm/own-releases.ts';
import type { ProjectCluster } from './project.ts';
import { isInside } from './project-files.ts';
import { readQualifier } from './qualified-name.ts';

/** `wanted` is a name, or a file or folder that deploys a cluster. The most exact kind of match counts. */
export function findDeployments(
  clusters: readonly ProjectCluster[],
  wanted: string,
): readonly ProjectCluster[] {
  const hasEnding = (file: string, ending = wanted): boolean =>
    path.resolve(file).endsWith(path.sep + path.normalize(ending));
  const tests: readonly ((cluster: ProjectCluster) => boolean)[] = [
    ({ name }) => name === wanted,
    ({ ownName }) => ownName === wanted,
    ({ entry }) => isInside(path.resolve(entry), path.resolve(wanted)),
    ({ entry }) => hasEnding(entry),
    // A values file names the deployment whose wrapper passes it to Helm.
    ({ wrappers, files, ownName }) =>
      wrappers !== undefined &&
      files.some(
        (file) =>
          isInside(path.resolve(file), path.resolve(wanted)) ||
          hasEnding(file, readQualifier(wanted, ownName) ?? wanted),
      ),
  ];
  return tests.map((test) => clusters.filter(test)).find((found) => found.length > 0) ?? [];
}

/** All of them if none is wanted. Throws UsageError if `wanted` matches none. */
export function matchDeployments(
  clusters: readonly ProjectCluster[],
  wanted: string | undefined,
): readonly ProjectCluster[] {
  if (wanted === undefined) return clusters;
  const matches = findDeployments(clusters, wanted);
  if (matches.length > 0) return matches;
  const names = clusters.map(({ name }) => name);
  throw new UsageError(
    `--deployment ${quote(wanted)} matches no deployment`,
    names.length === 0
      ? 'pass the folder that contains it'
      : (didYouMean(wanted, names) ?? `expected a file, a folder or one of ${names.map(quote).join(', ')}`),
  );
}

const PRODUCTION_PATH = /(?<![a-z]|pre-|non-)prod(?:uction)?(?![a-z])/i;

/** The one that most likely matters comes first. `operands` are the paths that the user passed. */
export function rankDeployments(
  clusters: readonly ProjectCluster[],
  operands: readonly string[],
): readonly ProjectCluster[] {
  const named = new Set(operands.map((operand) => path.resolve(operand)));
  const rate = ({
    entry,
    nodes,
    strangers,
    purpose,
    platform,
    declared,
  }: ProjectCluster): readonly number[] => {
    const size = Math.max(nodes.length, strangers.length);
    const folder = operands.find((operand) => isInside(entry, operand)) ?? '.';
    return [
      named.has(path.resolve(entry)),
      size > 1,
      purpose === 'deployment',
      platform !== 'files',
      PRODUCTION_PATH.test(path.relative(folder, entry)),
      nodes.length,
      declared.queues.length,
    ].map(Number);
  };
  return clusters
    .map((cluster) => ({ cluster, merits: rate(cluster) }))
    .toSorted((a, b) => b.merits.map((merit, nth) => merit - a.merits[nth]!).find((lead) => lead !== 0) ?? 0)
    .map(({ cluster }) => cluster);
}

export function describeDeployment({ name, entry, nodes }: ProjectCluster): string {
  return `${quote(name)} (${nodes.length === 0 ? '' : `${formatCounted(nodes.length, 'node')}, `}${entry})`;
}

/** The folder of the Helm chart to which a values file belongs; undefined for other files. */
export function findChartFolder(file: string): string | undefined {
  return ['..', '../..']
    .map((up) => path.join(file, up))
    .find((folder) => {
      const chart = path.join(folder, 'Chart.yaml');
      return isBesideChart(file, chart) && existsSync(chart);
    });
}
