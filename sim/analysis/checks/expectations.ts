/**
 * Judges a run by the expectations of its scenario. All expectations of a block must hold. Of the blocks in `any_of`,
 * one must hold. Expectations that only a set of seeds can answer (`all_reached`, `sometimes`) are noted here for
 * `judge-seeds.ts`.
 */
import type { Observation, ObservedMoment } from '../../world/records/observation.ts';
import { NOTHING_NAMED } from '../../scenario/expect-model.ts';
import type { Expectations, ExpectBlock, HazardExpectation } from '../../scenario/model.ts';
import type { RunEvidence } from './evidence.ts';
import { checkCause, checkHazard, hazardShows } from './expect-causes.ts';
import { checkWithDoubts } from './doubts.ts';
import { checkColumns } from './expect-columns.ts';
import type { Scorecard } from '../scorecard/scorecard.ts';
import { checkGuarantee } from './expect-guarantee.ts';
import { checkMetrics, type MetricSet } from './expect-metrics.ts';
import { checkFlows } from './expect-flows.ts';
import { checkMoment } from './expect-moment.ts';
import { checkOutcomes } from './expect-outcomes.ts';
import { checkSeries } from './expect-series.ts';
import { checkTimeline } from './expect-timeline.ts';
import { checkUnwritten, foldUnwritten } from './passing-rule.ts';
import { checkServices } from './expect-services.ts';
import type { ExpectationCounts, Failure, Verdict, FailureFacts } from '../result/result.ts';
import { type JudgedCheck, prefixPaths, makeDemand, makeSighting } from './judged-check.ts';
import type { CheckedExpectation, ExpectedProblem } from '../result/checked-expectation.ts';

export interface JudgedRun {
  /** Every expectation that holds for each seed, in the order of the file. */
  readonly checked: readonly JudgedCheck[];

  /** For each block of `any_of`, true if this run satisfies it; empty if there are none. */
  readonly anyOf: readonly boolean[];
  /** True if the run satisfies the first block of `sometimes`; null if there is none. */
  readonly sometimes: boolean | null;
  /** For each further block of `sometimes`, true if the run satisfies it; absent if there are none. */
  readonly otherSometimes?: readonly boolean[];
  /** True if the hazard that the scenario is about shows; null if the scenario is about none. */
  readonly hazard: boolean | null;
}

/** The same with its words, as it leaves the engine. */
export interface Judgement extends JudgedRun {
  readonly checked: readonly CheckedExpectation[];
  /** One for each check that has not held, in their order. */
  readonly failures: readonly Failure[];
}

/** Makes all checks of `expect`: the written ones, and the implied ones of `passing-rule.ts`. */
export function judge(expect: Expectations | null, evidence: RunEvidence): JudgedRun {
  if (expect === null) return { checked: [], anyOf: [], sometimes: null, hazard: null };
  const blocks = expect.anyOf.map((block) => checkWithDoubts(evidence, (seen) => checkBlock(block, seen)));
  const anyOf = blocks.map(allHold);
  const ofSeeds = [expect.sometimes ?? [], expect.otherSometimes ?? []].flat();
  const sometimes = ofSeeds.map((block) => allHold(checkBlock(block, evidence)));
  const hazard = expect.hazard === undefined ? null : judgeHazard(expect.hazard, evidence);
  const matched = [
    ...expect.anyOf.filter((_, nth) => anyOf[nth]),
    ...ofSeeds.filter((_, nth) => sometimes[nth]),
    ...(hazard?.shown ? [toHazardBlock(expect.hazard!)] : []),
    ...(expect.namingBlocks ?? []),
  ];
  const ofFlows = checkFlows(expect, evidence);
  const checked = checkWithDoubts(evidence, (seen) => {
    const written = [...checkBlock(expect, seen), ...ofFlows];
    return prefixPaths(['expect'], [...written, ...checkUnwritten(expect, written, matched, seen)]);
  });
  if (blocks.length > 0) checked.push(checkAlternatives(expect.anyOf, blocks));
  if (hazard?.checked) checked.push(hazard.checked);
  return {
    checked: foldUnwritten(expect, checked),
    anyOf,
    sometimes: sometimes[0] ?? null,
    ...(expect.otherSometimes && { otherSometimes: sometimes.slice(1) }),
    hazard: hazard === null ? null : hazard.shown,
  };
}

/** What a hazard that shows has named. */
export function toHazardBlock({ shows, cause }: HazardExpectation): ExpectBlock {
  const block = shows ?? NOTHING_NAMED;
  return { ...block, causes: [...(block.causes ?? []), ...(cause === null ? [] : [cause])] };
}

function judgeHazard(
  expected: HazardExpectation,
  evidence: RunEvidence,
): { readonly shown: boolean; readonly checked: JudgedCheck | null } {
  const block = expected.shows === null ? [] : checkBlock(expected.shows, evidence);
  const shown = hazardShows(expected, evidence.causes, allHold(block), evidence.exercisedRules);
  return { shown, checked: checkHazard(expected, evidence.causes, shown) };
}

function checkBlock(block: ExpectBlock, evidence: RunEvidence): JudgedCheck[] {
  const checked = [
    ...checkColumns(block.scorecard ?? [], includeMisrouted(block, evidence), evidence.services?.nodes),
    ...checkOutcomes(block.outcomes ?? [], evidence),
    ...checkGuarantee(block, evidence),
    ...prefixPaths(['messages'], checkMetrics(block.messages, evidence.messages)),
    ...prefixPaths(['availability'], checkMetrics(block.availability, evidence.availability)),
    ...block.workloads.flatMap(({ name, figures: expectations }) => {
      const workloadMetrics = evidence.byWorkload.get(name) ?? {};
      return prefixPaths(
        ['workloads', name],
        checkMetrics(expectations, workloadMetrics, { of: 'workload', name }),
      );
    }),
    ...checkServices(block.services ?? [], evidence.services),
    ...block.queues.flatMap(({ name, figures: expectations }) => {
      const queueMetrics = evidence.byQueue.get(name) ?? {};
      return prefixPaths(['queues', name], checkMetrics(expectations, queueMetrics, { of: 'queue', name }));
    }),
    ...(block.resources ?? []).flatMap(({ node, figures: expectations }) => {
      const all = Object.entries(evidence.resources?.[node] ?? {});
      const nodeMetrics = Object.fromEntries(
        all.filter(([, value]) => typeof value === 'number'),
      ) as MetricSet;
      return prefixPaths(
        ['resources', node],
        checkMetrics(expectations, nodeMetrics, { of: 'node', name: node }),
      );
    }),
    ...block.at.flatMap((row, nth) =>
      prefixPaths(['at', nth], checkMoment(row, findObservation(row.timeUs, evidence))),
    ),
    ...block.timeline.flatMap((row, nth) =>
      prefixPaths(['timeline', nth], [checkTimeline(row, evidence.timeline)]),
    ),
    ...(block.causes ?? []).flatMap((row, nth) =>
      prefixPaths(['causes', nth], [checkCause(row, evidence.causes)]),
    ),
    ...(block.series ?? []).flatMap((row, nth) =>
      prefixPaths(['series', nth], checkSeries(row, evidence.listSeries(), evidence.durationUs)),
    ),
  ];
  return checked.toSorted((a, b) => a.line - b.line);
}

/** Unroutable messages count as `dropped` if they are plainly a mistake. A lone limit on `unroutable` counts them. */
function includeMisrouted(block: ExpectBlock, { scorecard, work }: RunEvidence): Scorecard {
  const names = (column: string): boolean => block.scorecard?.some((each) => each.column === column) === true;
  const isStrict = 'otherDamage' in block && block.otherDamage === 'strict';
  if (!names('unroutable') || names('dropped') || isStrict) return scorecard;
  const misrouted = work.groups
    .filter(({ reason }) => reason === 'unroutable')
    .reduce((sum, { messages }) => sum + messages, 0);
  return { ...scorecard, unroutable: scorecard.unroutable + Math.min(misrouted, scorecard.dropped) };
}

function findObservation(timeUs: ObservedMoment, { observations }: RunEvidence): Observation | null {
  return observations.find((observation) => observation.timeUs === timeUs) ?? null;
}

function checkAlternatives(
  blocks: readonly ExpectBlock[],
  checks: readonly (readonly JudgedCheck[])[],
): JudgedCheck {
  const satisfied = checks.findIndex(allHold);
  const about = {
    line: blocks[0]!.line,
    path: ['expect', 'any_of', 0],
    expected: makeDemand('anyOf', blocks.length),
  };
  if (satisfied !== -1)
    return {
      ...about,
      observed: makeSighting('block', satisfied),
      held: true,
      problems: listExpectedProblems(checks[satisfied]!),
    };
  // The block with the fewest failed expectations explains best what is wrong.
  let nearest = 0;
  checks.forEach((check, index) => {
    if (countMisses(check) < countMisses(checks[nearest]!)) nearest = index;
  });
  const missed = checks[nearest]!.filter(({ held }) => !held);
  const observed = makeSighting('nearestBlock', nearest, missed);
  return { ...about, observed, held: false, problems: listExpectedProblems(missed) };
}

function listExpectedProblems(checks: readonly JudgedCheck[]): readonly ExpectedProblem[] {
  return checks.flatMap(({ problems = [] }) => problems);
}

function countMisses(checks: readonly JudgedCheck[]): number {
  return checks.filter(({ held }) => !held).length;
}

function allHold(checks: readonly JudgedCheck[]): boolean {
  return checks.every(({ held }) => held);
}

/** The results of expectations. `ofSeeds` is the number of expectations that only several seeds can answer. */
export function countExpectations(
  verdict: Verdict,
  { checked }: Pick<JudgedRun, 'checked'>,
  moreFailures: number,
  ofSeeds: number,
): ExpectationCounts {
  if (verdict === 'unknown') return { held: 0, failed: 0, undecided: checked.length + ofSeeds };
  const held = checked.filter((check) => check.held).length;
  return { held, failed: checked.length - held + moreFailures, undecided: ofSeeds };
}

/** What a result says of a check that has not held, besides its sentences. */
export function toFailureFacts(check: JudgedCheck): FailureFacts {
  const { line, gap, impliedBy, origins, column, brokenColumns = column ? [column] : [] } = check;
  return {
    line,
    ...(brokenColumns.length > 0 && { columns: brokenColumns }),
    ...(gap && { gap }),
    ...(impliedBy === 'default' && { by_default: true }),
    ...(origins && { origins }),
  };
}
