/** Compares two scenarios or saved results, seed by seed. */
import { measureAll, type Rounds } from '../../runner/rounds.ts';
import { type CommandOptions, type FeatureOptions, runFeature, type Session } from '../../runner/runner.ts';
import { toReaderOptions, type SetOptions } from '../../inputs/load-options.ts';
import { checkCount } from '../../runs/check-count.ts';
import type { DrawnConfiguration } from '../../output/document/stacked-runs.ts';
import type { RiskFinder } from '../../runs/setup-risks.ts';
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import { type ComparedPair, compareWithoutRun, pairProbe } from './compare-pair.ts';
import type { Comparison } from './differences.ts';
import { describeComparison } from './document.ts';
import {
  identifyConfiguration,
  judgeSeeds,
  listDrawnSides,
  readSideTraits,
  type SeedsVerdict,
} from './over-seeds.ts';
import { type RunPair, pairRuns, readSide, type ComparisonSide, checkOwnOverrides } from './sides.ts';
import { DrawableRuns } from '../../output/sweep/endings.ts';

export const SEEDS_MAX = 10_000;

export interface CompareRequest extends SetOptions {
  /** A scenario file, or a file with the output of `watership run --json`. The same holds for `b`. */
  readonly a: string;
  readonly b: string;
  /** Like `set`, but for one side only. They are applied after `set`. */
  readonly setA?: SetOptions['set'];
  readonly setB?: SetOptions['set'];
  /** The first seed; by default that of the scenario, or those of the saved results. */
  readonly seed?: number | undefined;
  /** The number of seeds. */
  readonly seeds?: number | undefined;
  /** Gets each comparison as soon as it and all earlier ones are known. */
  readonly onComparison?: (comparison: Comparison) => void;
}

export interface CompareResult {
  /** True if both sides are the same in all pairs. */
  readonly same: boolean;
  /** One for each pair of runs, as in the lines of `watership compare --json`. */
  readonly comparisons: readonly Comparison[];
  /** Renders the page that `--report` writes. It repeats the pair of runs that it draws. */
  report(options?: CommandOptions): Promise<string>;
}

/** Rejects with UsageError or ScenarioError if the request is wrong. */
export function compare(request: CompareRequest, options?: FeatureOptions): Promise<CompareResult> {
  return compareAndJudge(request, options);
}

/** For the command line, which prints one verdict for all seeds of a configuration. */
export interface CompareListener {
  /** A comparison that is not part of a verdict, as soon as that is known. */
  onSingle?(comparison: Comparison, sides: readonly DrawnConfiguration[]): void;
  /** Called after `onComparison` for every comparison, with the two runs for their timelines. */
  onPair?(comparison: Comparison, sides: readonly DrawnConfiguration[]): void;
  onVerdict?(verdict: SeedsVerdict): void;
}

export function compareAndJudge(
  request: CompareRequest,
  options?: FeatureOptions,
  listener: CompareListener = {},
): Promise<CompareResult> {
  return runFeature(async function* (session) {
    return yield* compareSides(request, session, listener, await session.loadRules?.());
  }, options);
}

function* compareSides(
  request: CompareRequest,
  session: Session,
  listener: CompareListener,
  findRisks: RiskFinder | undefined,
): Rounds<CompareResult, unknown> {
  const { seed = null, seeds = null, onComparison } = request;
  checkCount('seeds', seeds, SEEDS_MAX);
  const both = toReaderOptions(request);
  const side = (file: string, set: SetOptions['set'] = []): ComparisonSide =>
    readSide(file, { ...both, overrides: [...both.overrides, ...toReaderOptions({ set }).overrides] });
  const [sideA, sideB] = [side(request.a, request.setA), side(request.b, request.setB)];
  checkOwnOverrides('--set-a', request.setA, [sideA, sideB], seed);
  checkOwnOverrides('--set-b', request.setB, [sideB, sideA], seed);
  const pairs = pairRuns(sideA, sideB, seed, seeds);
  const known = pairs.map(compareWithoutRun);
  const traitsOf = new Map<string, ReturnType<typeof readSideTraits>>();
  const getTraits = (nth: number) =>
    getOrInsert(traitsOf, identifyConfiguration(pairs[nth]!), () => readSideTraits(pairs[nth]!, findRisks));
  const cases = pairs.flatMap(({ a, b, ...which }, nth) => {
    if (a === null || b === null) return [];
    const entry = a.kind === 'scenario' ? a : b;
    if (entry.kind !== 'scenario') return [];
    return [
      {
        nth,
        scenario: { ...entry.scenario, seed: which.seed },
        input: { a, b, traits: getTraits(nth), ...which },
      },
    ];
  });
  const comparisons: Comparison[] = [];
  const verdicts: SeedsVerdict[] = [];
  const configurations = groupBy([...pairs.keys()], (nth) => identifyConfiguration(pairs[nth]!));
  let different = 0;
  const drawableOf = new Map<string, Record<'a' | 'b', DrawableRuns>>();
  const getDrawable = (nth: number) =>
    getOrInsert(drawableOf, identifyConfiguration(pairs[nth]!), () => ({
      a: new DrawableRuns(),
      b: new DrawableRuns(),
    }));
  const conclude = (nth: number): void => {
    const seedsOfPair = configurations.get(identifyConfiguration(pairs[nth]!))!;
    if (nth !== seedsOfPair.at(-1)) return;
    const compared = seedsOfPair.map((each): ComparedPair => known[each]!);
    const ranked = compared.filter(({ runs }) => runs !== null);
    if (ranked.length > 1) {
      verdicts.push(judgeSeeds(ranked, getTraits(nth), getDrawable(nth)));
      listener.onVerdict?.(verdicts.at(-1)!);
    }
    const { a, b } = getDrawable(nth);
    for (const { comparison, runs } of compared)
      if (runs === null || ranked.length === 1)
        listener.onSingle?.(
          comparison,
          runs === null ? [] : listDrawnSides({ a: a.choose()!, b: b.choose()! }),
        );
  };
  const passOn = (): void => {
    for (let next = known[comparisons.length]; next; next = known[comparisons.length]) {
      const { comparison, runs, drawn } = next;
      const nth = comparisons.length;
      if (runs && drawn)
        for (const side of ['a', 'b'] as const) getDrawable(nth)[side].add(runs[side], drawn[side]);
      // The entry is stored without its timelines, because those of thousands of seeds would fill the memory.
      known[nth] = { comparison, runs };
      comparisons.push(comparison);
      if (!comparison.same) different += 1;
      onComparison?.(comparison);
      listener.onPair?.(comparison, drawn ? listDrawnSides(drawn) : []);
      conclude(nth);
    }
    session.announce({ status: `${different} different` });
  };
  passOn();
  yield* measureAll(pairProbe, cases, (compared, index) => {
    known[cases[index]!.nth] = compared;
    passOn();
  });
  return {
    same: different === 0,
    comparisons,
    report: (options) => writePage([request.a, request.b], pairs, comparisons, verdicts, options),
  };
}

/**
 * The page draws the first pair of runs that differs, or the seed that decided its verdict. `all` has an entry for each
 * of `pairs`.
 */
async function writePage(
  files: readonly [a: string, b: string],
  pairs: readonly RunPair[],
  all: readonly Comparison[],
  verdicts: readonly SeedsVerdict[],
  options?: FeatureOptions,
): Promise<string> {
  const { renderPage } = await import('../../../reports/page/render-page.ts');
  const { drawComparison } = await import('./figures.ts');
  const different = all.filter(({ same }) => !same);
  const first = different.find(({ only }) => only === null) ?? different[0] ?? all[0]!;
  const verdict = verdicts.find(({ comparisons }) => comparisons.includes(first));
  const loser = verdict?.cells.find((_, nth) => verdict.better !== null && nth !== verdict.better);
  const shown = verdict?.comparisons.find(({ seed }) => seed === loser?.worstRun?.seed) ?? first;
  const drawings = await drawComparison(shown, pairs[all.indexOf(shown)]!, files, options);
  return renderPage(describeComparison(shown, { files, all, verdict }), drawings);
}
