/** Decides which cluster of a project each statement about feature flags concerns. */
import path from 'node:path';
import { type FlagStatement, readFlagStatements } from '../cluster/feature-flags.ts';
import { type FoundCluster, isFixture } from './assemble.ts';
import type { ProjectFiles } from './project-files.ts';

export function assignFlags(clusters: readonly FoundCluster[], files: ProjectFiles): readonly FoundCluster[] {
  const owned = files.loaded
    .flatMap(readFlagStatements)
    .map((statement) => ({ statement, owners: findOwners(statement, clusters, files) }));
  return clusters.map((cluster) => ({
    ...cluster,
    flags: owned.filter(({ owners }) => owners.includes(cluster)).map(({ statement }) => statement),
  }));
}

/** Where that is not clear, a statement concerns all candidates: a missed flag can make an upgrade plan unsafe. */
function findOwners(
  { location: { file, line } }: FlagStatement,
  clusters: readonly FoundCluster[],
  files: ProjectFiles,
): readonly FoundCluster[] {
  const readers = clusters.filter((cluster) => cluster.entry === file || cluster.files.includes(file));
  if (readers.length === 0) {
    if (isFixture(file, files) && !files.isNamed(file)) return [];
    // A script or a hook belongs to the deployments that are nearest to it, and a spare file is no deployment.
    const deployed = clusters.filter(({ platform }) => platform !== 'files');
    return keepHighest(deployed.length > 0 ? deployed : clusters, ({ entry }) =>
      countSharedFolders(entry, file),
    );
  }
  const isSharedByAnchors = /(?:^|\s)<<: |: \*\w/m.test(files.text(file) ?? '');
  if (isSharedByAnchors || readers.some(({ location }) => location.file !== file)) return readers;
  return keepHighest(readers, ({ location }) => (location.line <= line ? location.line : 0));
}

function keepHighest<Item>(items: readonly Item[], rate: (item: Item) => number): readonly Item[] {
  const highest = Math.max(...items.map(rate));
  return items.filter((item) => rate(item) === highest);
}

function countSharedFolders(a: string, b: string): number {
  const [one = [], other = []] = [a, b].map((file) => path.resolve(file, '..').split(path.sep));
  const differsAt = one.findIndex((folder, at) => folder !== other[at]);
  return differsAt < 0 ? one.length : differsAt;
}
