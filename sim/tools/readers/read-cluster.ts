/** Reads the cluster that a feature examines. */
import { isClusterFile, isCompose } from '../../inputs/cluster-file.ts';
import { isFolder, tryReadText } from '../../inputs/text-file.ts';
import { loadText } from '../../scenario/load.ts';
import { readScenario } from '../../inputs/scenario-files.ts';
import { type SetOptions, toReaderOptions } from '../../inputs/load-options.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import type { Scenario } from '../../scenario/model.ts';
import { formatShortList, quote } from '../../text/phrases.ts';
import { type ClusterFiles, importClusterFiles } from './cluster-scenario.ts';
import type { ScenarioOfCluster } from './cluster/scenario-of-cluster.ts';
import { isAddress } from './management/address.ts';
import type { SnapshotRemark } from './management/facts.ts';
import type { DerivedScenario } from './management/derived-data.ts';
import { UNUSED_FILE } from './project/read-project.ts';
import { type ReadContext, type ReadingLimit, runInTime } from './read-context.ts';
import { createNoClusterError, type SourceCluster, type SourceOptions } from './sources.ts';
import { readAuditSources } from './audit-sources.ts';
import { type Guess, markGuesses } from './cluster/guess.ts';
import { describeDeployment, findChartFolder, rankDeployments } from './project/choose-deployment.ts';

export interface ClusterSources extends SourceOptions {
  /** The URL of a management API or a snapshot folder, and a project's folders and files. */
  readonly sources: readonly string[];
}

export interface ClusterRequest extends SetOptions {
  /**
   * A scenario file, a manifest, a folder or a URL by its name; a loaded scenario; the files of a real cluster; or
   * several sources with their options.
   */
  readonly cluster: string | Scenario | ClusterFiles | ClusterSources;
  /** Gets remarks about the input, such as a part that is left out, before the first experiment. */
  readonly onNote?: (note: string) => void;
}

export interface SettledGuesses {
  /** The guesses that the command replaces or does not depend on, so that its verdict leaves them out. */
  readonly settled?: readonly Guess['kind'][] | undefined;
}

export interface SimulatedCluster {
  readonly scenario: Scenario;
  /** The scenario file that the request names; null for other sources. */
  readonly file: string | null;
  /** What the files of a real cluster say; null for a scenario. */
  readonly real: ScenarioOfCluster | null;
  /** Null unless the source is a running cluster or its snapshot. */
  readonly derived: DerivedScenario | null;
  /** The cluster that was chosen among URLs and folders. Absent if the request names its files one by one. */
  readonly chosen?: SourceCluster;
}

const OTHERS_NAMED_MAX = 8;

/** True for a URL, a folder, a Compose file, or values that need the templates of their chart. */
export function needsSources(operand: string): boolean {
  if (isAddress(operand)) return true;
  const text = tryReadText(operand);
  if (text === '') return isFolder(operand);
  const needsChart = findChartFolder(operand) !== undefined && !isClusterFile(operand);
  return (isCompose(text) || needsChart) && !/^nodes\s*:/m.test(text);
}

/** What a result that rests on a derived scenario must say about it. */
export function listDerivedCaveats({
  assumed,
  skipped,
  facts,
  data,
}: DerivedScenario): readonly SnapshotRemark[] {
  const usesMnesia = (facts.metadataStore ?? data['metadata_store']) !== 'khepri';
  const strategy = {
    kind: 'partition_handling',
    message:
      'The partition handling strategy is assumed to be ignore, because the API does not show it. Add --conf rabbitmq.conf.',
  };
  const needsStrategy = facts.partitionHandling === null && facts.nodes.length > 1 && usesMnesia;
  return [
    ...skipped.filter(({ essential }) => essential),
    ...(needsStrategy ? [strategy] : []),
    ...assumed,
    ...skipped.filter(({ essential }) => !essential),
  ];
}

/**
 * The cluster of the sources that most likely matters, with its application. Rejects with UsageError or
 * ScenarioError.
 */
export async function readChosenSource(
  { sources, ...options }: ClusterSources & SetOptions & ReadContext,
  onNote?: (note: string) => void,
): Promise<SourceCluster & { readonly factsFile: string | null }> {
  const { clusters: all, project, factsFile = null } = await readAuditSources(sources, options);
  const clusters = all.filter((each) => each.source !== 'application');
  const unread = (project?.unread ?? []).map(({ location, message, command }) =>
    command === null
      ? `${location.file}: ${message}`
      : `${location.file}: ${message} Pass the output of: ${command}`,
  );
  if (clusters.length + unread.length === 0) throw createNoClusterError(sources, project!);
  const deployments = rankDeployments(
    clusters.flatMap((each) => (each.source === 'files' ? each.files : [])),
    sources,
  );
  const best = deployments.find(({ scenario }) => scenario !== null);
  const chosen = clusters.find((each) => each.source !== 'files' || each.files === best);
  if (chosen === undefined)
    throw new UsageError(
      'the files describe no cluster that can be simulated',
      deployments.flatMap(({ failure }) => failure ?? [])[0] ?? unread[0]?.replace(/\.$/, ''),
    );
  const describe = (each: SourceCluster): string =>
    each.source === 'files' ? describeDeployment(each.files) : quote(each.name);
  const others = clusters.filter((each) => each !== chosen).map(describe);
  if (others.length > 0)
    onNote?.(
      `using cluster ${describe(chosen)}; also found ${formatShortList(others, OTHERS_NAMED_MAX)}. ${deployments.length > 1 ? 'Choose with --deployment NAME or FILE' : 'To examine another, pass it alone'}`,
    );
  const unused = (project?.unused ?? []).map((file) => `${file}: ${UNUSED_FILE}`);
  for (const note of [...unread, ...unused, ...(project?.limitsHit ?? [])]) onNote?.(note);
  return { ...chosen, factsFile };
}

/**
 * A real cluster comes without the faults and expectations that `init` guesses. Rejects with UsageError or
 * ScenarioError.
 */
export async function readCluster(
  request: ClusterRequest & SettledGuesses,
  signal?: AbortSignal,
  timeLimit?: ReadingLimit,
): Promise<SimulatedCluster> {
  const { cluster, onNote, set, allowUnmodelled, settled } = request;
  const options = { settled, ...(set && { set }), ...(allowUnmodelled && { allowUnmodelled }) };
  const isSources = typeof cluster === 'string' ? needsSources(cluster) : 'sources' in cluster;
  if (!isSources) return runInTime(timeLimit, () => readNamed(cluster, options, onNote));
  const sources = typeof cluster === 'string' ? { sources: [cluster] } : (cluster as ClusterSources);
  const chosen = await readChosenSource({ signal, timeLimit, ...sources, ...options }, onNote);
  return runInTime(timeLimit, () => loadChosen(chosen, options, onNote));
}

function loadChosen(
  chosen: SourceCluster,
  options: SetOptions & SettledGuesses,
  onNote: ClusterRequest['onNote'],
): SimulatedCluster {
  if (chosen.source === 'scenario')
    return { scenario: chosen.scenario, file: chosen.file, real: null, derived: null };
  if (chosen.source === 'files')
    return { ...loadFromFiles('cluster', chosen.files.scenario!, options, onNote), chosen };
  const [scenario] = loadText('twin', chosen.derived.text, toReaderOptions(options));
  return { scenario: scenario!, file: null, real: null, derived: chosen.derived, chosen };
}

function readNamed(
  cluster: string | Scenario | ClusterFiles,
  options: SetOptions & SettledGuesses,
  onNote: ClusterRequest['onNote'],
): SimulatedCluster {
  if (typeof cluster === 'string' ? !isClusterFile(cluster) : 'source' in cluster || Array.isArray(cluster)) {
    const scenario = readScenario(cluster as string | Scenario, options);
    return { scenario, file: typeof cluster === 'string' ? cluster : null, real: null, derived: null };
  }
  const files: ClusterFiles = typeof cluster === 'string' ? { conf: [cluster] } : (cluster as ClusterFiles);
  return loadFromFiles(files.definitions ?? 'cluster', importClusterFiles(files), options, onNote);
}

function loadFromFiles(
  name: string,
  real: ScenarioOfCluster,
  { settled = [], ...options }: SetOptions & SettledGuesses,
  onNote: ClusterRequest['onNote'],
): SimulatedCluster {
  for (const note of real.notes) onNote?.(note);
  const readerOptions = toReaderOptions(options);
  const isVersionSet = readerOptions.overrides.some(([key]) => key === 'rabbitmq');
  const entries = real.guesses
    .filter(({ kind }) => !settled.includes(kind) && !(kind === 'version' && isVersionSet))
    .map(({ entry }) => entry);
  const [scenario] = loadText(name, `${markGuesses(real.withoutGuessedFault, entries)}\n`, readerOptions);
  if (scenario === undefined) throw new Error('the cluster produced no scenario');
  return { scenario, file: null, real, derived: null };
}
