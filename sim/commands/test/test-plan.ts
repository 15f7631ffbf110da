/** Plans the cases of a test run: the cells of every file, filtered by name, and of these the part of one shard. */
import { refuseOversized } from '../../engine/oversized.ts';
import { ScenarioError } from '../../scenario/problem.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { formatCell, formatCellValues, type PlannedSet, planChecks } from '../../runner/plan.ts';
import type { LoadedFile } from '../../inputs/scenario-files.ts';
import { listAddedFaults } from '../survival/index.ts';
import type { Shard } from './report.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { toCaseName } from './case-identity.ts';
import type { SuiteFiles } from './obsolete-entries.ts';

export const SHARDS_MAX = 10_000;

export interface PlannedFile {
  readonly file: string;
  readonly nth: number;
  /** Error because of which the file has no cases; null if the file could be loaded. */
  readonly error: ScenarioError | null;
  readonly cases: readonly PlannedCase[];
}

export interface PlannedCase {
  readonly nth: number;
  readonly plan: PlannedSet;
  /** Its position, from 1, among the cases of the same name. Absent if there is no other. */
  readonly variant?: number;
  readonly variesFaults?: boolean;
}

interface TestSelection {
  /** Number of seeds of each case; null: the number in its file, or the default. */
  readonly seeds: number | null;
  readonly patterns: readonly string[];
  readonly shard: Shard | null;
  /** Only some of the files are tested, so it is no error if no pattern matches. */
  readonly isPart: boolean;
  readonly varyFaults?: boolean;
}

/** Returns the files that have a selected case, in order. Throws UsageError if no name matches at all. */
export function planTests(
  loaded: readonly LoadedFile[],
  { seeds, patterns, shard, isPart, varyFaults = false }: TestSelection,
): readonly PlannedFile[] {
  const all = loaded.map((each, nth): PlannedFile => {
    const cases = numberCases(planChecks([each], { seed: null, seeds }));
    return { file: each.file, nth, error: 'error' in each ? each.error : null, cases };
  });
  const selected = all.map((file) => ({
    ...file,
    cases: file.cases.filter((each) => isSelected(each, patterns)),
  }));
  const wanted = selected.filter(({ error, cases }) => error !== null || cases.length > 0);
  if (wanted.length === 0 && !isPart)
    throw new UsageError(`no scenario matches ${patterns.map((each) => `"${each}"`).join(' or ')}`);
  // Oversized cases are only refused after the shard is selected. Shards may have different heaps, and must still
  // divide the cases in the same way.
  const mine = (shard === null ? wanted : selectShard(wanted, shard)).map(checkSize);
  if (!varyFaults) return mine;
  return mine.map((file) => ({
    ...file,
    cases: file.cases.map((each) => ({ ...each, variesFaults: true })),
  }));
}

/** All cases of the files, whichever shard has them. Null under a filter, and for any shard but the first. */
export function listSuiteFiles(
  loaded: readonly LoadedFile[],

  { patterns, shard }: Pick<TestSelection, 'patterns' | 'shard'>,
): SuiteFiles | null {
  if (patterns.length > 0 || (shard?.index ?? 1) > 1) return null;
  return loaded.map((each) => ({
    file: each.file,
    cases: numberCases(planChecks([each], { seed: null, seeds: null })).map(({ plan, variant }) => ({
      matrix: formatCellValues(plan.scenario.matrix),
      variant,
    })),
  }));
}

function checkSize(file: PlannedFile): PlannedFile {
  try {
    refuseOversized(file.cases.map(({ plan }) => plan.scenario));
    return file;
  } catch (error) {
    if (error instanceof ScenarioError) return { ...file, error, cases: [] };
    throw error;
  }
}

function numberCases(plans: readonly PlannedSet[]): readonly PlannedCase[] {
  const names = plans.map(({ file, scenario }) => toCaseName({ file, cell: formatCell(scenario.matrix) }));
  const namesakes = groupBy([...names.keys()], (nth) => names[nth]);
  return plans.map((plan, nth) => {
    const alike = namesakes.get(names[nth])!;
    return { nth, plan, ...(alike.length > 1 && { variant: alike.indexOf(nth) + 1 }) };
  });
}

/** True if a pattern matches the name of the case: its file, its scenario, and the values of its cell. */
function isSelected({ plan }: PlannedCase, patterns: readonly string[]): boolean {
  const name = `${plan.file} ${plan.scenario.name} ${formatCell(plan.scenario.matrix)}`;
  return patterns.length === 0 || patterns.some((pattern) => matchesName(pattern, name));
}

function countRuns({ scenario, seeds, baseSeeds = seeds }: PlannedSet): number {
  return seeds + (scenario.expect?.survival === undefined ? 0 : baseSeeds * listAddedFaults(scenario).length);
}

/** Selects the part of a shard. Cells with most runs are dealt out first, so every shard finds the same split. */
function selectShard(files: readonly PlannedFile[], { index, of }: Shard): readonly PlannedFile[] {
  const units = files.flatMap((file): { readonly key: PlannedFile | PlannedCase; readonly runs: number }[] =>
    file.error === null
      ? file.cases.map((each) => ({ key: each, runs: countRuns(each.plan) }))
      : [{ key: file, runs: 1 }],
  );
  const loads = Array.from({ length: of }, () => 0);
  const mine = new Set<PlannedFile | PlannedCase>();
  for (const { key, runs } of units.toSorted((a, b) => b.runs - a.runs)) {
    const shard = loads.indexOf(Math.min(...loads));
    loads[shard] = (loads[shard] ?? 0) + runs;
    if (shard === index - 1) mine.add(key);
  }
  return files.flatMap((file) => {
    const cases = file.cases.filter((each) => mine.has(each));
    return mine.has(file) || cases.length > 0 ? [{ ...file, cases }] : [];
  });
}

/** `*` stands for any text, `?` for one character. The search takes at most the product of both lengths. */
export function matchesName(pattern: string, text: string): boolean {
  let at = 0;
  return pattern.split('*').every((part) => {
    const search = new RegExp(
      part.replaceAll(/[\\^$.|+()[\]{}]/g, String.raw`\$&`).replaceAll('?', '.'),
      'gis',
    );
    search.lastIndex = at;
    const found = search.exec(text);
    at = search.lastIndex;
    return found !== null;
  });
}
