/** Checks the request of a search, and reads its cluster. */
import type { Deadline } from '../../runner/deadline.ts';
import type { Budget } from '../../runner/runner.ts';
import { toReaderOptions, type SetOptions } from '../../inputs/load-options.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import type { DataMap } from '../../scenario/text/document.ts';
import type { Scenario } from '../../scenario/model.ts';
import { didYouMean } from '../../scenario/text/suggest.ts';
import { describeRole, isOriginator } from '../../scenario/workload-roles.ts';
import type { SearchFinding } from './search-findings.ts';
import { type Groups, groupQueues } from '../../fixes/large-clusters/groups.ts';
import type { GroupingObstacle } from '../../fixes/large-clusters/obstacles.ts';
import { GROUPING_OBSTACLES } from '../../output/words/grouping-obstacles.ts';
import type { FindingFile } from './search.ts';
import type { Memory } from './memory.ts';
import { separateOwnFaults } from './own-faults.ts';
import type { Racks } from '../../faults/racks.ts';
import { readScenario } from '../../inputs/scenario-files.ts';

const DEFAULT_EXPERIMENTS = 1_000;

export interface SearchedCluster {
  readonly scenario: Scenario;
  /** The scenario file; null for other sources. */
  readonly file: string | null;
  /** What was guessed about the cluster. */
  readonly caveats: readonly string[];
}

/** Rejects with UsageError or ScenarioError. */
export type ClusterReader = (signal?: AbortSignal, deadline?: Deadline) => Promise<SearchedCluster>;

export interface SearchRequest extends SearchSettings {
  /** The name of a scenario file, a loaded scenario, or the reader of another source. */
  readonly cluster: string | Scenario | ClusterReader;
}

/** The options of a search, whether it starts from a scenario or from a real cluster. */
export interface SearchSettings extends SetOptions {
  /** Gets remarks about the input, such as a part that is left out, before the first experiment. */
  readonly onNote?: (note: string) => void;
  /** The most experiments (1,000 by default), or a time. With a time, the findings can differ between machines. */
  readonly budget?: Budget | undefined;
  /** A client that waits longer than this counts as a finding. */
  readonly maxOutageSeconds?: number | undefined;
  /** If true, duplicate deliveries count as a finding. */
  readonly duplicates?: boolean;
  /** Groups of nodes that fail together. */
  readonly racks?: Racks | undefined;
  readonly seed?: number | undefined;
  /** If false, every queue and client is simulated, even in a large cluster with many identical ones. */
  readonly grouping?: boolean;
  /** For Watership's own command line. */
  readonly hooks?: SearchHooks;
}

export interface SearchHooks {
  /** Returns the store for the results of experiments. */
  readonly memoryOf?: ((plan: SearchPlan) => Memory) | undefined;
  /** True if the store has results of experiments on the whole cluster, which grouping would not match. */
  readonly resumesUngrouped?: boolean;
  /** Called before each round with functions that return the findings so far, the worst first, and their files. */
  readonly onFindings?: (
    ranked: () => readonly SearchFinding[],
    draftFiles: () => readonly FindingFile[],
  ) => void;
}

export interface SearchPlan {
  readonly scenario: Scenario;
  /** The faults of the scenario file, which `scenario` no longer has. */
  readonly ownFaults: readonly DataMap[];
  /** The smaller cluster on which the experiments are made; null if they are made on `scenario`. */
  readonly groups: Groups | null;
  /** The name of the cluster in the answer. */
  readonly name: string;
  /** The scenario file, and the words of the command that searches it again; both null if there is none. */
  readonly file: string | null;
  readonly commandWords: readonly string[] | null;
  readonly budget: Budget;
  readonly maxOutage: number | null;
  readonly duplicates: boolean;
  readonly racks: Racks | null;
  /** What was guessed about the cluster. */
  readonly caveats: readonly string[];
}

/** Rejects with UsageError or ScenarioError, or with the reason of the deadline. */
export async function planSearch(
  request: SearchRequest,
  signal?: AbortSignal,
  deadline?: Deadline,
): Promise<SearchPlan> {
  const { budget = { experiments: DEFAULT_EXPERIMENTS }, duplicates = false, racks = null } = request;
  // An empty search would find nothing, which looks like a cluster without findings.
  if (typeof budget !== 'object' || !('ms' in budget ? budget.ms > 0 : budget.experiments >= 1))
    throw new UsageError(
      'the budget must allow at least one experiment',
      'for example { experiments: 200 } or { ms: 60000 }',
    );
  const { scenario: read, file, caveats } = await readSearchedCluster(request, signal, deadline);
  const inTime = <Result>(work: () => Result): Result => (deadline ? deadline.enforce(work) : work());
  if (!read.workloads.some((each) => isOriginator(each) || describeRole(each).requestQueue !== null))
    throw new UsageError(
      `${file ?? 'this cluster'} has no publisher, so there are no messages to lose`,
      'add a publisher under "workloads"',
    );
  const {
    scenario: cluster,
    leftOut: [first],
    written: ownFaults,
  } = inTime(() => separateOwnFaults(read));
  if (first !== undefined && read.expect !== null)
    request.onNote?.(
      `${read.source.file}:${first.line}: the search tries the file's own faults first, and ignores its expectations`,
    );
  const scenario = { ...cluster, seed: request.seed ?? read.seed };
  if (racks !== null) checkRacks(racks, scenario);
  const onObstacle = (obstacle: GroupingObstacle): void =>
    request.onNote?.(
      `identical queues are not grouped, because ${GROUPING_OBSTACLES[obstacle]}; the search may be slow`,
    );
  return {
    scenario,
    ownFaults,
    groups:
      request.grouping === false || request.hooks?.resumesUngrouped === true
        ? null
        : inTime(() => groupQueues(scenario, { needsExpectations: true, onObstacle })),
    name: file ?? scenario.name,
    file,
    commandWords:
      file === null ? null : ['find', file, ...formatBudgetOption(budget), ...formatOptions(request)],
    budget,
    maxOutage: request.maxOutageSeconds ?? null,
    duplicates,
    racks,
    caveats,
  };
}

async function readSearchedCluster(
  request: SearchRequest,
  signal?: AbortSignal,
  deadline?: Deadline,
): Promise<SearchedCluster> {
  const { cluster } = request;
  if (typeof cluster === 'function') return cluster(signal, deadline);
  const read = (): Scenario => readScenario(cluster, request);
  const scenario = deadline ? deadline.enforce(read) : read();
  return { scenario, file: typeof cluster === 'string' ? cluster : null, caveats: [] };
}

/** Options that influence the answer, as words of a command line. */
function formatOptions(request: SearchRequest): readonly string[] {
  const { seed = null, maxOutageSeconds: maxOutage = null, duplicates = false, racks } = request;
  const { overrides, allowUnmodelled } = toReaderOptions(request);
  return [
    ...(seed === null ? [] : ['--seed', String(seed)]),
    ...(maxOutage === null ? [] : ['--max-outage', `${maxOutage}s`]),
    ...(duplicates ? ['--duplicates'] : []),
    ...(request.grouping === false ? ['--no-grouping'] : []),
    ...(racks ?? []).flatMap((rack) => ['--rack', rack.join(',')]),
    ...(allowUnmodelled ? ['--allow-unmodelled'] : []),
    ...overrides.flatMap(([key, value]) => ['--set', `${key}=${value}`]),
  ];
}

/** The option `--budget`; none for the usual budget. */
function formatBudgetOption(budget: Budget): readonly string[] {
  if ('ms' in budget) return ['--budget', `${budget.ms / 1_000}s`];
  return budget.experiments === DEFAULT_EXPERIMENTS ? [] : ['--budget', String(budget.experiments)];
}

function checkRacks(racks: Racks, { nodes }: Scenario): void {
  const names = nodes.map(({ name }) => name);
  const placed = racks.flat();
  const unknown = placed.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new UsageError(
      unknown === ''
        ? '--rack contains an empty node name'
        : `--rack names ${unknown}, which is not a node of this cluster`,
      didYouMean(unknown, names) ?? `its nodes are ${names.join(', ')}`,
    );
  const repeated = placed.find((name, nth) => placed.indexOf(name) < nth);
  if (repeated !== undefined)
    throw new UsageError(`--rack names ${repeated} twice`, 'a node can be in only one rack');
}
