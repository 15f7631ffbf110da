/** File that keeps the results of experiments, so that a search can go on later, and shards can be merged. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import type { ExperimentResult, FaultTimes, Memory } from '../../../commands/find/memory.ts';
import { groupQueues } from '../../../fixes/large-clusters/groups.ts';
import type { Racks } from '../../../faults/racks.ts';
import { noteFileRead } from '../../../scenario/files/files-read.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { readPackageVersion } from '../../../engine/package.ts';
import { UsageError } from '../../shared/errors.ts';
import { AppendedFile } from '../../shared/output-file.ts';
import { tryParseJson } from '../../../scenario/text/json.ts';
import { readText } from '../../../inputs/text-file.ts';
import type { Shard } from '../../../commands/test/report.ts';
import type { SearchPlan } from '../../../commands/find/search-plan.ts';
import { loadText } from '../../../scenario/load.ts';
import { redactSource } from '../../../scenario/redaction/scenario-text.ts';
import { maskSetting } from '../../../scenario/redaction/passwords.ts';
import { readFindingKind } from '../../../output/words/finding-kinds.ts';
import type { CheckedExpectation } from '../../../analysis/result/checked-expectation.ts';
import type { CountedProblem } from '../../../commands/find/counted-problem.ts';

/** Largest file that is read, in bytes. A line has some hundred bytes. */
const BYTES_MAX = 500_000_000;

/** Description of a search. Parts with the same head belong together. */
export interface KeptHead {
  readonly watership_find_part: 1;
  readonly version: string;
  readonly source: Scenario['source'];
  readonly seed: number;
  /** Number of experiments; null: as many as there is time for. */
  readonly experiments: number | null;
  readonly max_outage: number | null;
  readonly duplicates: boolean;
  /** Nodes that fail together; null if the command line names none. */
  readonly racks: Racks | null;
  /** What was guessed about the cluster, for the merged answer. Absent if nothing was. */
  readonly caveats?: readonly string[];
  /** The faults of the scenario file, for the merge. Absent if it has none. */
  readonly own_faults?: SearchPlan['ownFaults'];
  /** Present if the experiments were made on representatives. */
  readonly grouped?: true;
}

interface KeptExperiment {
  readonly nth: number;
  readonly seen: ExperimentResult | null;
  readonly chosen?: FaultTimes;
}

/** Up to 3.0, a problem was stored under its name in JSON, such as `lost_unnoticed`. */
interface FormerExperiment extends Omit<KeptExperiment, 'seen'> {
  readonly seen: Pick<ExperimentResult, 'reached'> & {
    readonly harms: readonly (Omit<CountedProblem, 'kind'> & {
      readonly kind: string;
      readonly isStranded?: true;
    })[];
  };
}

export function buildHead({
  scenario: { source, seed },
  budget,
  maxOutage,
  duplicates,
  racks,
  caveats,
  groups,
  ownFaults,
}: SearchPlan): KeptHead {
  return {
    watership_find_part: 1,
    version: readPackageVersion(),
    source: redactSource(source),
    seed,
    experiments: 'experiments' in budget ? budget.experiments : null,
    max_outage: maxOutage,
    duplicates,
    racks,
    ...(caveats.length > 0 && { caveats }),
    ...(ownFaults.length > 0 && { own_faults: maskSetting('chaos', ownFaults) }),
    ...(groups !== null && { grouped: true }),
  };
}

/** The search that a head describes. `keptFile` is the file with that head. Throws UsageError and ScenarioError. */
export function restorePlan(head: KeptHead, keptFile: string): SearchPlan {
  const { overrides = [], allowUnmodelled = false, file, text } = head.source;
  const [read] = loadText(file, text, { overrides, allowUnmodelled });
  if (read === undefined) throw new UsageError(`${keptFile} contains no scenario`);
  const scenario = { ...read, seed: head.seed };
  return {
    scenario,
    ownFaults: head.own_faults ?? [],
    groups: head.grouped === true ? groupQueues(scenario) : null,
    name: file,
    file: null,
    commandWords: null,
    budget: { experiments: head.experiments ?? Infinity },
    maxOutage: head.max_outage,
    duplicates: head.duplicates,
    racks: head.racks,
    caveats: head.caveats ?? [],
  };
}

function readKept(file: string): {
  readonly head: KeptHead;
  readonly known: ReadonlyMap<number, KeptExperiment>;
  readonly bytes: number;
} {
  const text = readText(file, BYTES_MAX);
  const whole = text.slice(0, text.lastIndexOf('\n') + 1);
  const [first = '', ...lines] = whole.split('\n').filter((line) => line !== '');
  const head = tryParseJson(first) as KeptHead | null;
  if (head?.watership_find_part !== 1)
    throw new UsageError(`${file} is not a saved search`, 'create one with watership find --keep FILE');
  const known = new Map<number, KeptExperiment>();
  for (const line of lines) {
    const entry = tryParseJson(line) as KeptExperiment | FormerExperiment | null;
    if (entry === null) throw new UsageError(`${file} is damaged: one of its lines is not an experiment`);
    known.set(entry.nth, migrateExperiment(entry, file));
  }
  return { head: migrateHead(head), known, bytes: Buffer.byteLength(whole) };
}

/** Earlier releases stored the scenario with its passwords. */
function migrateHead(head: KeptHead): KeptHead {
  return { ...head, source: redactSource(head.source) };
}

function migrateExperiment(
  { seen, ...rest }: KeptExperiment | FormerExperiment,
  file: string,
): KeptExperiment {
  if (seen === null || 'problems' in seen) return { ...rest, seen };
  const problems = seen.harms.map(({ kind, isStranded, ...problem }): CountedProblem => {
    const traits = readFindingKind(kind)?.traits;
    if (traits === undefined) throw new UsageError(`${file} is damaged: "${kind}" is not a kind of finding`);
    return {
      ...problem,
      ...traits,
      ...(isStranded && { kind: 'stuck' }),
      // These were the targets of the dead letters. A run names the queue in which they were lost.
      ...(traits.isOfDeadLetters && { subjects: [], queues: [] }),
    };
  });
  return { ...rest, seen: { problems, reached: seen.reached } };
}

/** Up to 3.0, the subject of a failed expectation was its text. Only a run of the scenario knows the key for that. */
function migrateExpectations(
  kept: KeptExperiment | undefined,
  checks: readonly CheckedExpectation[],
): ReturnType<Memory['recall']> {
  if (!kept?.seen) return kept?.seen;
  const problems = kept.seen.problems.map((problem) => {
    if (problem.kind !== 'expectation' || problem.expected !== undefined) return problem;
    const [expected = '', ...rest] = problem.subjects;
    const check = checks.find((each) => each.expected === expected);
    return { ...problem, expected, subjects: check ? [check.key, ...rest] : [] };
  });
  return { ...kept.seen, problems };
}

export function keepsSearch(file: string): boolean {
  try {
    return readText(file, BYTES_MAX).startsWith('{"watership_find_part":');
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
}

/** True if `file` has the beginning of a search that simulates every queue. It has to continue in the same way. */
export function keepsUngroupedSearch(file: string): boolean {
  try {
    if (!statSync(file).isFile()) return false;
    // `readText` would register the file as an input, which `keepIn` may then not append to.
    const head = tryParseJson(readFileSync(file, 'utf8').split('\n', 1)[0]!) as KeptHead | null;
    return head?.watership_find_part === 1 && head.grouped !== true;
  } catch {
    // The file is new, or `keepIn` will report what is wrong with it.
    return false;
  }
}

/** Keeps new results in `file`, and recalls those that it has. Throws UsageError if it keeps another search. */
export function keepIn(file: string, head: KeptHead, shard: Shard | null): Memory {
  const known = new Map<number, KeptExperiment>();
  const kept = new AppendedFile(file);
  // A later search reads it, so no other output may replace it.
  noteFileRead(file);
  if (existsSync(file) && readText(file, BYTES_MAX) !== '') {
    const before = readKept(file);
    if (!isSameSearch(before.head, head))
      throw new UsageError(
        `${file} belongs to a different search`,
        'the cluster, seed, budget or grouping differs; use a new file for this search',
      );
    for (const [nth, entry] of before.known) known.set(nth, entry);
    kept.truncate(before.bytes);
  } else kept.append(`${JSON.stringify(head)}\n`);
  return {
    isMine: (nth) => shard === null || nth % shard.of === shard.index - 1,
    recall: (nth, checks) => migrateExpectations(known.get(nth), checks),
    keep: (nth, seen, chosen) => kept.append(`${JSON.stringify({ nth, seen, chosen })}\n`),
  };
}

/** Compares what decides the experiments. */
function isSameSearch(a: KeptHead, b: KeptHead): boolean {
  const identity = (head: KeptHead): string =>
    JSON.stringify({ ...head, caveats: undefined, own_faults: undefined, version: undefined });
  return identity(a) === identity(b);
}

/** Merges the parts of one search. Throws UsageError if they belong to different searches. */
export function joinParts(files: readonly string[]): { readonly head: KeptHead; readonly memory: Memory } {
  const parts = [...new Set(files)].map((file) => ({ file, ...readKept(file) }));
  const [first] = parts;
  if (first === undefined) throw new UsageError('FILE is missing');
  const other = parts.find(({ head }) => !isSameSearch(head, first.head));
  if (other !== undefined)
    throw new UsageError(
      `${first.file} and ${other.file} belong to different searches`,
      'all shards must use the same cluster, seed and budget',
    );
  const known = new Map(parts.flatMap((part) => [...part.known]));
  return {
    head: first.head,
    memory: {
      isMine: () => false,
      recall: (nth, checks) => migrateExpectations(known.get(nth), checks),
      keep: () => undefined,
      made: [...known.values()]
        .toSorted((a, b) => a.nth - b.nth)
        .flatMap(({ nth, chosen }) => (chosen === undefined ? [] : [{ nth, chosen }])),
    },
  };
}
