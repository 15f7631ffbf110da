/** Reads the two sides of a comparison and pairs their runs. Two single scenarios or cells are always a pair. */
import * as z from 'zod';
import { RESULT_FORMAT } from '../../output/document/json/write-result.ts';
import { migrateResult } from './migrate-result.ts';
import type { SavedResult } from './saved-result.ts';
import { loadFile, type TextLoadOptions } from '../../scenario/load.ts';
import type { Scenario } from '../../scenario/model.ts';
import { readNamedFile } from '../../scenario/files/named-file.ts';
import { UnreadableError } from '../../scenario/files/ordinary-file.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { formatCellValues } from '../../runner/plan.ts';
import { tryParseJson } from '../../scenario/text/json.ts';
import { type SetOptions, toReaderOptions } from '../../inputs/load-options.ts';
import { headlineNames } from '../../output/words/headline-kinds.ts';

export type ComparedRun =
  | { readonly kind: 'scenario'; readonly scenario: Scenario }
  | { readonly kind: 'result'; readonly result: SavedResult };

const depthMax = 16;
/** Largest file of results in bytes. Node cannot read a larger file into one text. */
const resultsBytesMax = 500_000_000;

/** Run of one side: a scenario with its first seed, or a saved result. */
interface Run {
  readonly name: string;
  /** Configuration, as JSON. */
  readonly cell: string;
  readonly seed: number;
  readonly entry: ComparedRun;
}

export interface ComparisonSide {
  readonly file: string;
  /** True if the runs were made before. Scenarios can be run with any seed. */
  readonly isSaved: boolean;
  readonly runs: readonly Run[];
}

export interface RunPair {
  readonly seed: number;
  /** Name of the scenario on both sides; empty if each side has only one scenario. */
  readonly name: string;
  /** Configuration on both sides, as JSON; empty if each side has only one configuration. */
  readonly cell: string;
  /** Run of side A; null if only side B has it. The same holds for `b`. */
  readonly a: ComparedRun | null;
  readonly b: ComparedRun | null;
}

/** Reads a side. Throws ScenarioError for a wrong scenario, and UsageError for a file of results with a wrong line. */
export function readSide(file: string, options: TextLoadOptions): ComparisonSide {
  const text = readText(file);
  const isSaved = text !== null && looksLikeResults(text);
  const runs = isSaved
    ? readResults(file, text).map((result): Run => {
        const { scenario: name, matrix, seed } = result;
        return { name, cell: JSON.stringify(matrix), seed, entry: { kind: 'result', result } };
      })
    : loadFile(file, options).map((scenario): Run => {
        const { name, matrix, seed } = scenario;
        return {
          name,
          cell: JSON.stringify(formatCellValues(matrix)),
          seed,
          entry: { kind: 'scenario', scenario },
        };
      });
  return { file, isSaved, runs };
}

/** Throws UsageError if an override for one side would have no effect, or would also change the other side. */
export function checkOwnOverrides(
  option: string,
  set: SetOptions['set'],
  [own, other]: readonly [ComparisonSide, ComparisonSide],
  seed: number | null,
): void {
  const keys = toReaderOptions({ set }).overrides.map(([path]) => path.replace(/^matrix\./, ''));
  if (own.isSaved && keys.length > 0)
    throw new UsageError(
      `${option} cannot change ${own.file}, which holds saved results`,
      'compare its scenario instead',
    );
  const hasOwnSeed = own.runs.some((run) => run.seed !== (seed ?? other.runs[0]?.seed));
  if (keys.includes('seeds') || (keys.includes('seed') && hasOwnSeed))
    throw new UsageError(
      `${option} cannot choose seeds, because both sides run with the same ones`,
      'use --seed or --seeds; to see how seeds differ, use "watership run FILE --seeds 20"',
    );
}

/** Distinguishes results from scenarios, which can also be JSON. A truncated result is recognised by its first key. */
function looksLikeResults(text: string): boolean {
  return (
    /^\s*\{/.test(text) &&
    (text.includes('"trace_hash"') || /^\s*\{\s*"(?:format|scenario|answer)"\s*:/.test(text))
  );
}

/** Returns null if the file cannot be read. It is then loaded as a scenario, which reports the error. */
function readText(file: string): string | null {
  try {
    return readNamedFile(file, resultsBytesMax);
  } catch (error) {
    if (!(error instanceof UnreadableError)) throw error;
    return null;
  }
}

function readResults(file: string, text: string): readonly SavedResult[] {
  return text.split('\n').flatMap((line, index) => {
    if (line.trim() === '') return [];
    const result = tryParseJson(line);
    if (isResult(result)) return [migrateResult(result)];
    if (laterResult.safeParse(result).success)
      throw new UsageError(
        `${file}:${index + 1}: a later release of Watership wrote this result`,
        'upgrade Watership',
      );
    throw new UsageError(
      `${file}:${index + 1}: this line is not a run result`,
      'compare takes scenarios, or files saved from "watership run --json"',
    );
  });
}

/** The fields that are needed to pair and compare results. */
const storedResult = z.looseObject({
  format: z.literal(RESULT_FORMAT).optional(),
  scenario: z.string(),
  seed: z.number(),
  matrix: z.record(z.string(), z.unknown()),
  messages: z.record(z.string(), z.unknown()),
  timeline: z.array(z.looseObject({ time: z.number(), event: z.string() })),
  failures: z.array(z.unknown()),
  trace_hash: z.string(),
});

/** A result with a format has all of them. */
const resultParts = z.looseObject({
  headline: z.looseObject({ label: z.string(), sentence: z.string(), kind: z.enum(headlineNames) }),
  answer: z.looseObject({ problems: z.array(z.looseObject({})) }),
  scorecard: z.looseObject({ outage: z.looseObject({}), ends: z.array(z.string()) }),
  expectations: z.looseObject({}),
  nodes: z.record(z.string(), z.looseObject({ partitions: z.array(z.string()) })),
});

const laterResult = z.looseObject({ format: z.int().gt(RESULT_FORMAT) });

function isResult(value: unknown): value is object {
  const { data } = storedResult.safeParse(value);
  if (data === undefined) return false;
  return (data.format === undefined || resultParts.safeParse(data).success) && isShallow(value as object);
}

/** Checks that a value is not nested more deeply than results are, because the stack could overflow. */
function isShallow(value: object): boolean {
  const open: { readonly value: object; readonly depth: number }[] = [{ value, depth: 0 }];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (next.depth > depthMax) return false;
    for (const each of Object.values(next.value) as unknown[])
      if (typeof each === 'object' && each !== null) open.push({ value: each, depth: next.depth + 1 });
  }
  return true;
}

/** Pairs the runs of two sides, in the order of side A. Throws UsageError. */
export function pairRuns(
  a: ComparisonSide,
  b: ComparisonSide,
  seed: number | null,
  seeds: number | null,
): readonly RunPair[] {
  const isAnySeed = seed === null && seeds === null;
  const asked = chooseSeeds(a, b, seed, seeds);
  const severalCells = [a, b].some(({ runs }) => new Set(runs.map(({ cell }) => cell)).size > 1);
  const severalNames = [a, b].some(({ runs }) => new Set(runs.map(({ name }) => name)).size > 1);
  const keyed = ({ file, isSaved, runs }: ComparisonSide): ReadonlyMap<string, Run> => {
    const made = isSaved
      ? runs.filter((run) => isAnySeed || asked.includes(run.seed))
      : runs.flatMap((run) => asked.map((each) => ({ ...run, seed: each })));
    const byKey = new Map<string, Run>();
    for (const run of made) {
      const cell = severalCells ? run.cell : '';
      const name = severalNames ? run.name : '';
      const key = JSON.stringify([name, cell, run.seed]);
      if (byKey.has(key))
        throw new UsageError(`${file} has more than one result for seed ${run.seed} of "${run.name}"`);
      byKey.set(key, { ...run, cell, name });
    }
    return byKey;
  };
  const ofA = keyed(a);
  const ofB = keyed(b);
  return [...new Set([...ofA.keys(), ...ofB.keys()])].map((key) => {
    const { seed: own, name, cell } = (ofA.get(key) ?? ofB.get(key))!;
    return { seed: own, name, cell, a: ofA.get(key)?.entry ?? null, b: ofB.get(key)?.entry ?? null };
  });
}

/** Seeds with which scenarios are run: those asked for, of the other side's results, or of the first scenario. */
function chooseSeeds(
  a: ComparisonSide,
  b: ComparisonSide,
  seed: number | null,
  seeds: number | null,
): readonly number[] {
  const saved = [a, b].find(({ isSaved }) => isSaved);
  if (saved !== undefined && seed === null && seeds === null)
    return [...new Set(saved.runs.map((run) => run.seed))];
  const first = seed ?? a.runs[0]?.seed ?? 1;
  return Array.from({ length: seeds ?? 1 }, (_, nth) => first + nth);
}
